package table

import (
	"encoding/binary"
	"fmt"
	"slices"

	"github.com/cespare/xxhash/v2"

	"teahouse/node/table/tablepb"
)

// Compatible builds of a game may encode one position differently, and a hand keeps such differences across a restart. So
// replicas always compare a table's outcome, and compare the game's state only if the same build has computed it on both sides.

// maxShownState bounds the bytes of Check.state.
const maxShownState = 32 << 10

// Checked reports whether the replicas compare checksums of this table.
func (t *terms) Checked() bool { return t.timing.GetChecked() }

// Changed reports whether a checked table has had commands since its last Check.
func (t *Table) Changed() bool {
	return t.supervision.commands != t.supervision.verified && t.phase < tablepb.Phase_ENDED
}

// Confirmed reports whether a finished hand may be settled: at a checked table, only after its checksum is in the log.
func (t *Table) Confirmed(hand uint32) bool { return !t.Checked() || hand <= t.supervision.confirmed }

// Unconfirmed reports whether a settlement is waiting for a Check.
func (t *Table) Unconfirmed() bool {
	return !t.Confirmed(t.pending.last())
}

// Doubted reports whether the last Check had the format of cluster level 10 and did not match, possibly only because the builds differ.
func (t *Table) Doubted() bool { return t.supervision.doubted }

// Checking returns the command with which a leader has the replicas compare their table with its own. It calls the game.
// Below cluster level 11, only Commands and Sum may be logged, and State needs level 13.
func (t *Table) Checking() *tablepb.Command {
	outcome, sum, state := t.checksums()
	c := &tablepb.Check{Commands: t.supervision.commands, Sum: sum, Outcome: outcome, Build: t.playingBuild(), Inherited: t.supervision.inherited}
	if t.Correspondence() && t.phase == tablepb.Phase_PLAYING && len(state) <= maxShownState {
		c.State = state
	}
	if t.Pinned() && t.Unconfirmed() {
		c.Checkpoint = t.checkpoint()
	}
	return &tablepb.Command{Table: uint64(t.id), Body: &tablepb.Command_Check{Check: c}}
}

// playingBuild returns the newest version of the game that this replica has, or 0 if the replica only copies the leader's results.
func (t *Table) playingBuild() uint32 {
	if t.Abstains() {
		return 0
	}
	return t.game.Version()
}

// Dispute quarantines the leader's table because its followers do not confirm a hand. Voiding then discards the results from
// that hand on.
func (t *Table) Dispute(hand uint32) {
	t.supervision.confirmed = min(t.supervision.confirmed, hand-1)
	t.diverge(fmt.Sprintf("no majority of the replicas has computed the leader's state for hand %d: the game is not deterministic, or its builds are not compatible", hand))
}

// verify compares the table with the leader's.
func (t *Table) verify(c *tablepb.Check) {
	if t.supervision.following() {
		t.supervision.blameForCheck(c, t.cmd.leader)
		t.followCheck(c)
		return
	}
	defer t.supervision.blameForCheck(c, t.cmd.leader)
	if t.Quarantined() {
		t.diverge("the leader continues a table that this replica has quarantined: " + string(t.supervision.quarantine.GetWhy()))
		return
	}
	var outcome, sum uint64
	if c.GetCommands() != t.supervision.commands || !t.Inspect(func() { outcome, sum, _ = t.checksums() }) {
		return // other commands came in between, or the table is quarantined now
	}
	own := &t.supervision
	own.doubted = false
	anonymous := !t.Pinned() && c.GetBuild() == 0 // the Check names no build: any build may have written it, at cluster level 10
	sameBuild := c.GetBuild() == t.playingBuild() && !t.cmd.leader.foreign()
	bothFresh := !own.inherited && !c.GetInherited()
	sameOrigin := sameBuild && (bothFresh || own.agreed == t.cmd.term)
	switch {
	case sum == c.GetSum():
		if sameBuild {
			own.agreed = t.cmd.term
		}
		t.supervision.accept(t.pending.last())
	case anonymous && t.game.Version() > t.GameVersion():
		own.doubted = true
	case anonymous, sameOrigin:
		t.diverge(fmt.Sprintf("hand %d has the checksum %016x on this replica and %016x on the leader: "+
			"the game is not deterministic, or it was changed without raising its version", t.hand, sum, c.GetSum()))
	case outcome == c.GetOutcome():
		t.supervision.accept(t.pending.last())
		t.adoptState(c)
	default:
		t.diverge(fmt.Sprintf("hand %d of a version %d table has other turns or scores on this replica (version %d) than on the leader (version %d): "+
			"a change to the game is not compatible, or the game is not deterministic", t.hand, t.GameVersion(), t.playingBuild(), c.GetBuild()))
	}
}

// checksums covers what the game has computed. outcome covers its results, its open prompts and the number of its events, and
// sum also its audiences and its state, which is returned too. Both leave out the events' bytes, which another build may encode differently.
func (t *Table) checksums() (outcome, sum uint64, play []byte) {
	numbers := []uint64{uint64(t.phase), uint64(t.hand), uint64(t.next)}
	for _, s := range t.seats {
		numbers = append(numbers, uint64(s.total), s.stream.last(), s.Prompt.Number)
	}
	for _, p := range t.pending.list {
		for _, score := range p.GetScores() {
			numbers = append(numbers, uint64(score))
		}
		for _, change := range p.GetInventoryChanges() {
			numbers = append(numbers, xxhash.Sum64(change))
		}
	}
	var state []byte
	for _, n := range numbers {
		state = binary.AppendUvarint(state, n)
	}
	outcome = xxhash.Sum64(state)
	if t.play != nil {
		play = t.play.Snapshot()
	}
	audiences := t.audiences()
	for _, a := range slices.Concat(audiences.Signals, audiences.Chat) {
		state = binary.AppendUvarint(state, uint64(a))
	}
	return outcome, xxhash.Sum64(append(state, play...)), play
}
