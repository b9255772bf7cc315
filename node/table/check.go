package table

import (
	"encoding/binary"
	"fmt"

	"github.com/cespare/xxhash/v2"

	"teahouse/node/table/tablepb"
)

// Checked reports whether the replicas compare checksums of this table.
func (t *Table) Checked() bool { return t.timing.GetChecked() }

// Changed reports whether a checked table has had commands since its last Check.
func (t *Table) Changed() bool { return t.commands != t.verified && t.phase < tablepb.Phase_ENDED }

// Confirmed reports whether a finished hand may be settled: at a checked table, only after its checksum is in the log.
func (t *Table) Confirmed(hand uint32) bool { return !t.Checked() || hand <= t.confirmed }

// Unconfirmed reports whether a settlement is waiting for a Check.
func (t *Table) Unconfirmed() bool {
	return len(t.pending) > 0 && !t.Confirmed(t.pending[len(t.pending)-1].GetHand())
}

// Checking returns the command with which a leader has the replicas compare their table with its own. It calls the game.
func (t *Table) Checking() *tablepb.Command {
	return &tablepb.Command{Table: uint64(t.id), Body: &tablepb.Command_Check{Check: &tablepb.Check{Commands: t.commands, Sum: t.checksum()}}}
}

// Dispute quarantines the leader's table because its followers do not confirm a hand. Voiding then discards the results from
// that hand on.
func (t *Table) Dispute(hand uint32) {
	t.confirmed = min(t.confirmed, hand-1)
	t.diverge(fmt.Sprintf("no majority of the replicas has computed the leader's state for hand %d: the game is not deterministic", hand))
}

// verify compares the table with the leader's.
func (t *Table) verify(c *tablepb.Check) {
	if t.quarantine != nil {
		t.diverge("the leader continues a table that this replica has quarantined")
		return
	}
	var sum uint64
	if c.GetCommands() != t.commands || !t.Inspect(func() { sum = t.checksum() }) {
		return // other commands came in between, or the table is quarantined now
	}
	if sum != c.GetSum() {
		t.diverge(fmt.Sprintf("hand %d has the checksum %016x on this replica and %016x on the leader: the game is not deterministic", t.hand, sum, c.GetSum()))
		return
	}
	t.verified = t.commands
	for _, p := range t.pending {
		t.confirmed = max(t.confirmed, p.GetHand())
	}
}

// checksum covers what the game has computed: its state, its results and the number of its events. It leaves out the
// events' bytes, which a newer build may encode differently.
func (t *Table) checksum() uint64 {
	numbers := []uint64{uint64(t.phase), uint64(t.hand), uint64(t.next)}
	for _, s := range t.seats {
		numbers = append(numbers, uint64(s.total), s.stream.last(), s.prompt.number)
	}
	for _, p := range t.pending {
		for _, score := range p.GetScores() {
			numbers = append(numbers, uint64(score))
		}
	}
	var state []byte
	for _, n := range numbers {
		state = binary.AppendUvarint(state, n)
	}
	if t.play != nil {
		state = append(state, t.play.Snapshot()...)
	}
	return xxhash.Sum64(state)
}
