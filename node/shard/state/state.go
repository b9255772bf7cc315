// Package state is the replicated state of a shard: its tables, and which table creations it has applied.
//
//	s := state.New(group, games)
//	batch, commands, unknown := games.Read(entry)
//	s.Begin(batch)
//	s.Apply(term, &commands[0], batch.Commands[0], false, deliver)
//
// It is pure: equal entries give equal states. It has no lock, and does none of the leader's work. Only node/shard may import it.
package state

import (
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/creation"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	// keptRefusals is how many refused creations are remembered, to give the same answer to a
	// repetition. The coordinator has far fewer unconfirmed creations at a time.
	keptRefusals = 1024

	// maxDueMatches bounds the matches that Due decodes, so that thousands with one deadline do not hold up the live tables.
	maxDueMatches = 128

	// MaxAdvanceMS bounds what one entry can add to log time.
	MaxAdvanceMS = 60_000
)

// State is one replica's state.
type State struct {
	group game.GroupID
	games Games
	build func() string // identifies this executable; may be nil

	executable  uint64   // see Executable; 0 = not computed yet
	leader      uint64   // the executable that proposed the current entry; 0 = the entry names none
	executables []uint64 // the executables that have led the shard, by first appearance; never modified

	now      uint64                        // log time, milliseconds
	stopped  uint64                        // ms of log time during which the match clocks were stopped
	orders   *linkpb.MatchClocks           // the operators' orders for match clocks; never modified
	created  uint64                        // sequence number of the last creation
	refused  []uint64                      // sequence numbers of the last refused creations, ascending
	parts    []byte                        // the pieces of a checkpoint that have arrived since the last creation
	bound    int                           // limit on unsettled hands, from the last TookOver
	tables   map[game.TableID]*table.Table // all tables except the sleeping matches
	load                                   // the load of all tables
	pinned   load                          // the load of the pinned tables, which a replica may follow without their game
	declared load                          // the leader's value of pinned, as the current entry states it
	hands    int                           // number of unsettled hands, not weighted by size
	refusals uint64                        // creations refused since the process started; not in snapshots

	live map[game.TableID]bool // the tables that are not correspondence matches
	// The live tables and the matches whose round is over. They stay until their players have read the result, and never sleep.
	ended, endedMatches map[game.TableID]bool
	awake               map[game.TableID]bool // the matches that are not table.Table.Asleep on this replica
	kept                map[game.TableID]*kept

	sleepers   map[game.TableID]*sleeper
	revisions  map[uint64]int       // number of sleeping matches by the revision of their clock orders; no entry is 0
	sizes      map[game.TableID]int // sizes of the decoded matches, in bytes
	matchBytes int64                // estimated memory of all correspondence matches
	stirred    []game.TableID       // matches that the next call of Rest may put to sleep

	transfers Transfers

	snapshot  *snapshot      // the newest snapshot; nil = none was taken
	deadlines deadlines      // index over the live tables
	turns     deadlines      // index over the matches, in match time
	came      []game.TableID // the added, removed and changed tables that Came will return
	faults    []Fault        // found since the last call of Faults
	pushes    []table.Push   // the buffer for each command's output
}

// New makes the state before the first entry.
func New(group game.GroupID, games Games) *State {
	return &State{
		group: group, games: games, tables: make(map[game.TableID]*table.Table), deadlines: newDeadlines(), turns: newDeadlines(),
		ended: make(map[game.TableID]bool), endedMatches: make(map[game.TableID]bool),
		live: make(map[game.TableID]bool), awake: make(map[game.TableID]bool), kept: make(map[game.TableID]*kept),
		sleepers: make(map[game.TableID]*sleeper), revisions: make(map[uint64]int), sizes: make(map[game.TableID]int),
	}
}

// Now is the log time, in milliseconds.
func (st *State) Now() uint64 { return st.now }

// Created returns the sequence number of the last table creation that the shard has applied, even if it was refused.
func (st *State) Created() uint64 { return st.created }

// IDs lists all tables in order, including the sleeping matches, which may be very many.
func (st *State) IDs() []game.TableID { return slices.Sorted(st.all) }

// Came returns the tables that, since the last call, were created or removed, had an arrival, or changed status (see tableFlags).
// The list is valid until the next entry.
func (st *State) Came() []game.TableID {
	came := st.came
	st.came = came[:0]
	return came
}

// NextDeadline returns the log time of the earliest deadline.
func (st *State) NextDeadline() (due uint64, ok bool) {
	due, ok = st.deadlines.next()
	turn, some := st.turns.next()
	if sooner := !ok || turn+st.stopped < due; some && sooner {
		return turn + st.stopped, true
	}
	return due, ok
}

// Due lists at most n tables with a deadline at now or before.
func (st *State) Due(now uint64, n int) (due []*table.Table) {
	ids := st.deadlines.due(now, n)
	for _, id := range append(ids, st.turns.due(now-min(st.stopped, now), min(n-len(ids), maxDueMatches))...) {
		due = append(due, st.Table(id))
	}
	return due
}

// Counts describe a State.
type Counts struct {
	Tables, Deserted int    // the numbers of live tables and of deserted ones
	Unsettled        int    // finished hands that are not known to be in the database
	Delayed          bool   // the limit on unsettled hands is reached
	Refusals         uint64 // refused creations, since the process started
	Matches          int    // correspondence matches

	Ended, EndedMatches int // those of Tables and of Matches whose round is over
}

// Counts returns the current counts.
func (st *State) Counts() Counts {
	return Counts{
		len(st.live), st.deserted, st.hands, st.bound > 0 && st.unsettled >= st.bound, st.refusals, len(st.sizes) + len(st.sleepers),
		len(st.ended), len(st.endedMatches),
	}
}

// Advance moves log time forward by ms, at most MaxAdvanceMS.
func (st *State) Advance(ms uint64) { st.now += min(ms, MaxAdvanceMS) }

// Apply applies one command, to a single table or to all live ones, and calls done for each table. unheard omits the reply and the
// pushes from the output, for a replica that will not send them. The slice of pushes is valid only until done returns.
func (st *State) Apply(term uint64, c *tablepb.Command, raw []byte, unheard bool, done func(*table.Table, table.Output)) {
	switch b := c.GetBody().(type) {
	case *tablepb.Command_TookOver:
		if c.GetTable() != 0 {
			break
		}
		st.bound = int(b.TookOver.GetUnsettledBound())
		if b.TookOver.GetDeferred() {
			return
		}
		// In a fixed order, because the tables share one limit on how many more hands may be dealt.
		for _, id := range st.Live() {
			st.applyTable(st.tables[id], term, c, raw, unheard, done)
		}
		return
	case *tablepb.Command_Clocks:
		if c.GetTable() == 0 {
			st.adoptOrders(b.Clocks.GetOrders())
			done(nil, table.Output{Reply: &table.Reply{}})
			return
		}
	case *tablepb.Command_Part:
		st.addPart(b.Part)
		done(nil, table.Output{Reply: &table.Reply{}})
		return
	case *tablepb.Command_Transfer:
		done(nil, st.applyTransfer(term, b.Transfer))
		return
	case *tablepb.Command_Create:
		if creation.KindOf(b.Create.GetSpec()).IsArrival() {
			done(st.arrive(term, game.TableID(c.GetTable()), b.Create))
			return
		}
		t, out := st.create(game.TableID(c.GetTable()), b.Create)
		if t != nil {
			st.catchUp(t, term, true)
		}
		done(t, out)
		return
	}
	id := game.TableID(c.GetTable())
	if st.transfers.Awaits(id) {
		done(nil, refusal(wirepb.Code_MOVED, "the match is frozen for a transfer"))
		return
	}
	if t := st.Table(id); t != nil {
		st.applyTable(t, term, c, raw, unheard, done)
		return
	}
	refusal := table.Reply{Code: wirepb.Code_TABLE_GONE, Detail: "the table is over"}
	if id.Seq() > st.created {
		refusal = table.Reply{Code: wirepb.Code_TABLE_UNAVAILABLE, Detail: "the table is not here yet"}
	}
	done(nil, table.Output{Reply: &refusal})
}

// tableFlags holds a table's status flags. Came reports a table when they change.
type tableFlags struct{ over, quarantined, unplayable, incompatible, paused bool }

func flagsOf(t *table.Table) tableFlags {
	return tableFlags{t.Over(), t.Quarantined(), t.Unplayable(), t.Incompatible(), pausedInLog(t)}
}

func (st *State) applyTable(t *table.Table, term uint64, c *tablepb.Command, raw []byte, unheard bool, done func(*table.Table, table.Output)) {
	if st.snapshot != nil {
		st.snapshot.copy(t.ID())
	}
	before := flagsOf(t)
	shared := st.shared()
	if t.Deserted() {
		shared.deserted = max(shared.deserted-1, 0)
	}
	st.count(t, -1)
	e := table.Entry{NowMS: st.timeFor(t.Correspondence()), Term: term, Room: st.bound - shared.unsettled, Others: shared.deserted, Command: c, Raw: raw, Unheard: unheard}
	e.Leader = st.lineage(st.leader)
	lent := e
	lent.Pushes = st.pushes
	out := t.Apply(lent)
	st.keepCommand(t, e, st.leader)
	st.noteFault(t)
	st.count(t, 1)
	if flagsOf(t) != before {
		st.came = append(st.came, t.ID())
	}
	if t.Phase() == tablepb.Phase_GONE {
		st.remove(t.ID())
	} else {
		st.index(t)
	}
	done(t, out)
	if len(out.Pushes) > 0 {
		clear(out.Pushes)
		st.pushes = out.Pushes[:0]
	}
}

// takeNumber consumes the sequence number of a creation or an arrival, which must come in the coordinator's order. If fresh is false,
// out is the reply: an error, or for a duplicate the original decision.
func (st *State) takeNumber(id game.TableID, spec *linkpb.CreateTable) (out table.Output, fresh bool) {
	switch seq := id.Seq(); {
	case id.Shard() != st.group || uint64(id) != spec.GetTable():
		return refusal(wirepb.Code_BAD_REQUEST, "table of another shard"), false
	case seq <= st.created:
		_, was := slices.BinarySearch(st.refused, seq)
		return created(was, "refused before", false), false
	case previous(spec) != st.created:
		return refusal(wirepb.Code_NUMBER_GAP, "an earlier creation is missing"), false
	}
	st.created = id.Seq()
	return out, true
}

// refuse remembers that a fresh creation or arrival was refused, and returns its answer.
func (st *State) refuse(id game.TableID, why string, permanent bool) table.Output {
	st.refused = append(st.refused, id.Seq())
	st.refused = st.refused[max(0, len(st.refused)-keptRefusals):]
	return created(true, why, permanent)
}

// create makes a table. A refused creation uses up its number too.
func (st *State) create(id game.TableID, c *tablepb.Create) (*table.Table, table.Output) {
	c, st.parts = withParts(c, st.parts), nil
	if out, fresh := st.takeNumber(id, c.GetSpec()); !fresh {
		return nil, out
	}
	why, permanent := c.GetRefuse(), c.GetPermanent()
	kind := creation.KindOf(c.GetSpec())
	if kind == creation.Reservation && why == "" {
		if st.reserve(id, c.GetSpec().GetReserves()) {
			return nil, created(false, "", false)
		}
		why = "another transfer is open"
	}
	if why == "" && st.shared().unsettled >= st.bound && !c.GetTiming().GetClock().GetCorrespondence() {
		why = "too many unsettled hands"
	}
	var t *table.Table
	now := st.timeFor(c.GetTiming().GetClock().GetCorrespondence() || kind == creation.Restore)
	if why == "" {
		var err error
		if t, err = newTable(st.games.forTable(c.GetSpec().GetGame(), c.GetScript())[c.GetSpec().GetGame()], c, now); err != nil {
			why, permanent = err.Error(), kind != creation.Restore // a restore may succeed later: another leader may be able to read the checkpoint
		}
	}
	if why != "" {
		st.refusals++
		return nil, st.refuse(id, why, permanent)
	}
	st.keepCreation(t, c, now)
	st.insert(t)
	return t, created(false, "", false)
}

// previous returns the number of the shard's creation before this one. Numbers are derived from the coordinator's time, so that
// they do not reveal how many tables there are.
func previous(spec *linkpb.CreateTable) uint64 {
	if spec != nil && spec.After != nil {
		return spec.GetAfter()
	}
	return game.TableID(spec.GetTable()).Seq() - 1
}

// newTable makes a table. It turns a panic of the game into an error, because it would otherwise end the
// process on every replica.
func newTable(g game.Game, c *tablepb.Create, now uint64) (t *table.Table, err error) {
	defer func() {
		if p := recover(); p != nil {
			t, err = nil, fmt.Errorf("panicked with a %T", p) // omit the panic's text, which may reveal secrets
		}
	}()
	if creation.KindOf(c.GetSpec()) == creation.Restore {
		return table.Reopen(g, c, now)
	}
	return table.New(g, c, now)
}

func created(refused bool, why string, permanent bool) table.Output {
	r := &linkpb.CreateTableReply{Refused: refused, Permanent: permanent}
	if refused {
		r.Why = why
	}
	payload, err := proto.Marshal(r)
	if err != nil { // why is not valid UTF-8
		payload, _ = proto.Marshal(&linkpb.CreateTableReply{Refused: refused, Permanent: permanent})
	}
	return table.Output{Reply: &table.Reply{Payload: payload}}
}

func refusal(code game.Code, detail string) table.Output {
	return table.Output{Reply: &table.Reply{Code: code, Detail: detail}}
}
