package table

import (
	"errors"
	"fmt"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Replay replays the hand of an archive (a wirepb.HandArchive). It returns the events of each seat,
// from HandStarted to HandEnded, with their numbers in the seat's stream. An archive is correct if these
// are byte for byte the events that were pushed.
//
// hook, if not nil, is called after each entry with the table as it is then. It may read t.Hand and
// t.Events, but must not keep them.
func Replay(archive []byte, g game.Game, hook func(e *wirepb.ArchiveEntry, t *Table)) ([][]StreamEvent, error) {
	r, err := newReplayer(archive, func(string) (game.Game, bool) { return g, true }, witness{})
	if err != nil {
		return nil, err
	}
	r.keep = true
	streams := make([][]StreamEvent, len(r.t.seats))
	collect := func() {
		for i := range streams {
			streams[i] = append(streams[i], r.t.Events(i, 0)...) // an archive's streams start empty
		}
	}
	r.t.witness.before = func(_ *Table, _ *wirepb.ArchiveEntry, c *tablepb.Command) {
		if c.GetRestored() != nil { // a restore empties the streams, so save their events first
			collect()
		}
	}
	if err := r.run(hook); err != nil {
		return nil, err
	}
	collect()
	return streams, nil
}

// ReplayEach is Replay in bounded memory: t.Events has the events of the last entry, and may lack earlier ones.
func ReplayEach(archive []byte, g game.Game, hook func(e *wirepb.ArchiveEntry, t *Table)) error {
	return ReplayPublic(archive, g, nil, hook)
}

// ReplayPublic is like ReplayEach, and also calls hear with each public event.
func ReplayPublic(archive []byte, g game.Game, hear func(event []byte), hook func(e *wirepb.ArchiveEntry, t *Table)) error {
	r, err := newReplayer(archive, func(string) (game.Game, bool) { return g, true }, witness{})
	if err != nil {
		return err
	}
	r.t.events.onPublic = hear
	return r.run(hook)
}

// Timeout names a prompt that has timed out.
type Timeout struct {
	Seat   int
	Prompt uint64
}

// Timeouts returns the prompts that have timed out in the last entry of a replay. The entry itself names at most one of them.
func (t *Table) Timeouts() []Timeout { return t.witness.late }

// replay applies all entries of an archive, and returns the table as it is after the hand.
func replay(archive []byte, games func(string) (game.Game, bool), w witness, hook func(*wirepb.ArchiveEntry, *Table)) (*Table, error) {
	r, err := newReplayer(archive, games, w)
	if err != nil {
		return nil, err
	}
	return r.t, r.run(hook)
}

// replayer applies the entries of an archive to its table.
type replayer struct {
	t       *Table
	a       *wirepb.HandArchive
	applied int
	keep    bool // all events stay in the streams
}

func newReplayer(archive []byte, games func(string) (game.Game, bool), w witness) (*replayer, error) {
	var a wirepb.HandArchive
	if err := proto.Unmarshal(archive, &a); err != nil {
		return nil, fmt.Errorf("archive: %w", err)
	}
	if len(a.GetSeed()) == 0 && IsSeatRecord(archive) {
		return nil, ErrWithheld
	}
	if a.GetVersion() != archiveVersion || len(a.GetSeed()) != secretBytes {
		return nil, fmt.Errorf("archive: version %d, seed of %d bytes", a.GetVersion(), len(a.GetSeed()))
	}
	var m tablepb.Table
	if err := proto.Unmarshal(a.GetSnapshot(), &m); err != nil {
		return nil, fmt.Errorf("archive: table: %w", err)
	}
	t, err := FromMessage(&m, games)
	if err != nil {
		return nil, fmt.Errorf("archive: %w", err)
	}
	if uint64(t.MatchID()) != a.GetTable() || t.hand+1 != a.GetHand() || t.secret != nil {
		return nil, fmt.Errorf("archive of table %v hand %d has a snapshot of another hand", game.TableID(a.GetTable()), a.GetHand())
	}
	if m.GetDataWithheld() && !t.Scripted() {
		return nil, ErrWithheld
	}
	if w.needsRules && t.Scripted() {
		return nil, errNeedsRules
	}
	t.witness = w
	return &replayer{t: t, a: &a}, nil
}

// next applies one entry and returns it; nil = the hand has ended.
func (r *replayer) next() (*wirepb.ArchiveEntry, error) {
	if r.applied == len(r.a.Entries) {
		if r.t.phase == tablepb.Phase_PLAYING || r.t.hand != r.a.GetHand() {
			return nil, errors.New("archive: the hand does not end")
		}
		return nil, nil
	}
	if !r.keep {
		r.t.events.shrink()
	}
	e := r.a.Entries[r.applied]
	if err := r.t.replayEntry(e, [32]byte(r.a.GetSeed())); err != nil {
		return nil, fmt.Errorf("archive: entry %d: %w", r.applied, err)
	}
	r.applied++
	return e, nil
}

func (r *replayer) run(hook func(*wirepb.ArchiveEntry, *Table)) error {
	for {
		e, err := r.next()
		if e == nil {
			return err
		}
		if hook != nil {
			hook(e, r.t)
		}
	}
}

// replayEntry applies one entry of an archive.
func (t *Table) replayEntry(e *wirepb.ArchiveEntry, seed [32]byte) error {
	var c tablepb.Command
	if err := proto.Unmarshal(e.GetCommand(), &c); err != nil {
		return err
	}
	t.witness.late = []Timeout{}
	if c.GetRestored() != nil {
		t.witness.skew += t.cmd.now - e.GetLogMs()
	}
	if t.witness.before != nil {
		t.witness.before(t, e, &c)
	}
	_, deal := c.GetBody().(*tablepb.Command_Deal)
	if deal == (t.phase == tablepb.Phase_PLAYING) {
		return fmt.Errorf("%T in phase %v", c.GetBody(), t.phase)
	}
	var out Output
	if deal {
		t.cmd.now, t.cmd.term, t.cmd.out = e.GetLogMs(), e.GetTerm(), Output{}
		t.guard(func() { t.deal(seed) })
		out, t.cmd.out = t.cmd.out, Output{}
	} else {
		// Room is 0, so the hand after this one is not dealt.
		out = t.Apply(Entry{NowMS: e.GetLogMs(), Term: e.GetTerm(), Command: &c, Raw: e.GetCommand()})
	}
	switch {
	case out.Void != "":
		return fmt.Errorf("the table was voided: %s", out.Void)
	case out.Reply != nil && out.Reply.Code != wirepb.Code_OK && out.Reply.Code != wirepb.Code_RESUME_INVALID:
		return fmt.Errorf("refused: %v %s", out.Reply.Code, out.Reply.Detail)
	}
	return nil
}
