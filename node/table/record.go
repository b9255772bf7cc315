package table

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/movecodec"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/wire/wirepb"
)

// archiveVersion is the version of the HandArchive messages written here.
const archiveVersion = 1

// record collects what the archive of the open hand needs.
type record struct {
	deal    []byte // the table right before the deal, without secrets; nil = no open hand
	seed    []byte
	packed  packed
	entries []*wirepb.ArchiveEntry // after the packed ones; append only, and an entry is never modified

	measured, bytes int // cache for size: how many of entries it has counted, and their bytes plus those of the packed ones
}

func (r *record) begin(t *Table, seed [32]byte) {
	*r = record{deal: encode(t.withoutSecrets()), seed: seed[:]}
	command := &tablepb.Command{Table: uint64(t.id), Body: &tablepb.Command_Deal{Deal: &tablepb.Deal{}}}
	r.entries = append(r.entries, &wirepb.ArchiveEntry{
		Kind: wirepb.ArchiveEntry_OTHER, LogMs: t.cmd.now, Term: t.cmd.term, Command: encode(command),
	})
}

// add records a command that has changed the table.
func (r *record) add(t *Table, e Entry) {
	if r.deal == nil {
		return
	}
	a := &wirepb.ArchiveEntry{LogMs: e.NowMS, Term: e.Term, Command: e.Raw}
	if e.Command.GetOutcome() != nil { // players may read archives, and must not learn a script's state
		e.Command, a.Command = withoutState(e.Command, t.Scripted()), nil
	}
	switch b := e.Command.GetBody().(type) {
	case *tablepb.Command_Move:
		i, _, _ := t.seatOf(b.Move.GetPlayer())
		a.Kind, a.Seat, a.Number, a.Prompt = wirepb.ArchiveEntry_MOVE, uint32(i), b.Move.GetNumber(), b.Move.GetPrompt()
		m := b.Move
		if t.cmd.compact != nil {
			m = proto.CloneOf(m)
			m.Move = t.cmd.compact
		}
		if m != b.Move || m.GetLagMs() != 0 { // a player's network latency is private
			a.Command = withoutLag(uint64(t.id), m, e.Command.GetOutcome())
		}
	case *tablepb.Command_Deadline:
		a.Kind, a.Seat, a.Prompt = wirepb.ArchiveEntry_TIMER, b.Deadline.GetSeat(), b.Deadline.GetPrompt()
	case *tablepb.Command_Bot:
		a.Kind, a.Seat, a.Prompt = wirepb.ArchiveEntry_BOT, b.Bot.GetSeat(), b.Bot.GetPrompt()
	case *tablepb.Command_Attach:
		i, _, _ := t.seatOf(b.Attach.GetPlayer())
		a.Kind, a.Seat = wirepb.ArchiveEntry_ATTACH, uint32(i)
		// Players may read archives, and must not learn gateways and sessions.
		a.Command = encode(&tablepb.Command{Table: uint64(t.id), Body: &tablepb.Command_Attach{Attach: &tablepb.Attach{
			Player: b.Attach.GetPlayer(), Epoch: b.Attach.GetEpoch(), LastEvent: b.Attach.GetLastEvent(),
			Reattaches: t.policy.RecordsReattach && t.cmd.out.reattached,
		}}})
	case *tablepb.Command_Detach:
		i, _ := t.events.attached(b.Detach.GetSeat(), b.Detach.GetAttachment())
		a.Kind, a.Seat = wirepb.ArchiveEntry_DETACH, uint32(i)
		a.Command = encode(&tablepb.Command{Table: uint64(t.id), Body: &tablepb.Command_Detach{
			Detach: &tablepb.Detach{Seat: a.Seat},
		}})
	case *tablepb.Command_TookOver:
		a.Kind = wirepb.ArchiveEntry_TOOK_OVER
	case *tablepb.Command_Restored:
		a.Kind = wirepb.ArchiveEntry_RESTORED
	default:
		a.Kind = wirepb.ArchiveEntry_OTHER
	}
	if a.Command == nil {
		a.Command = encode(e.Command)
	}
	r.entries = append(r.entries, a)
}

// note records a command that results from the one being applied, when that one is not recorded itself.
func (t *Table) note(c *tablepb.Command) {
	c.Table = uint64(t.id)
	t.record.add(t, Entry{NowMS: t.cmd.now, Term: t.cmd.term, Command: c})
}

// withoutLag encodes a move's command for an archive.
func withoutLag(table uint64, m *tablepb.Move, outcome *tablepb.Outcome) []byte {
	if outcome == nil {
		return movecodec.EncodeWithoutLag(table, m)
	}
	m = proto.CloneOf(m)
	m.LagMs = 0
	return encode(&tablepb.Command{Table: table, Body: &tablepb.Command_Move{Move: m}, Outcome: outcome})
}

// size returns an upper bound on the bytes of the open hand's archive.
func (r *record) size() int {
	for _, e := range r.entries[r.measured:] {
		r.bytes += entryBytes + len(e.GetCommand())
	}
	r.measured = len(r.entries)
	return entryBytes + len(r.deal) + len(r.seed) + r.bytes
}

// finish returns the archive of the hand that ended and empties the record.
func (r *record) finish(t *Table) []byte {
	if t.secret == nil {
		*r = record{}
		return nil // a replay needs no archive
	}
	a := &wirepb.HandArchive{
		Version: archiveVersion, Table: uint64(t.MatchID()), Hand: t.hand,
		Snapshot: r.deal, Seed: r.seed, Entries: r.all(),
	}
	t.seeds.prove(a)
	*r = record{}
	return encode(a)
}

// maxPacked is the record size in bytes above which pack does nothing, because reading a record's entries decodes the packed part.
const maxPacked = 64 << 10

// packed holds the oldest entries of a record in a quarter of their memory, and without pointers for the garbage collector to follow.
// Replicas need not agree on it.
type packed struct {
	entries int
	data    []byte // a wirepb.HandArchive with only these entries
}

// pack moves the record's entries into its packed part.
func (r *record) pack() {
	if len(r.entries) == 0 || r.size() > maxPacked {
		return
	}
	r.packed = packed{r.count(), slices.Concat(r.packed.data, encode(&wirepb.HandArchive{Entries: r.entries}))}
	r.entries, r.measured = nil, 0
}

// unpack is the inverse of pack.
func (r *record) unpack() {
	if r.packed.entries > 0 {
		r.entries, r.measured, r.packed = r.all(), r.measured+r.packed.entries, packed{}
	}
}

// count returns the number of all entries.
func (r *record) count() int { return r.packed.entries + len(r.entries) }

// all returns all entries. Appending to the result does not change the record.
func (r *record) all() []*wirepb.ArchiveEntry {
	if r.packed.entries == 0 {
		return slices.Clip(r.entries)
	}
	var a wirepb.HandArchive
	_ = proto.Unmarshal(r.packed.data, &a) // cannot fail: the data is a known valid encoding
	return append(a.Entries, r.entries...)
}
