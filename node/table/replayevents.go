package table

import (
	"math"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Told is an ended hand with the events that its seats received.
type Told struct {
	Info    *wirepb.HandInfo
	Events  []*wirepb.HandEvent
	Players []game.PlayerID // by seat; 0 = a bot
}

// Retell replays the hand of an archive and returns its events. games finds a game by name.
func Retell(archive []byte, games func(name string) (game.Game, bool)) (*Told, error) {
	teller, err := NewTeller(archive, games)
	if err != nil {
		return nil, err
	}
	var all []*wirepb.HandEvent
	for {
		events, told, err := teller.Next()
		if err != nil {
			return nil, err
		}
		if all = append(all, events...); told != nil {
			told.Events = all
			return told, nil
		}
	}
}

// Teller replays an archived hand like Retell, but one step at a time, so that the hand's events need not all fit in memory.
type Teller struct {
	step   func() (*Told, error) // replays one step and appends its events to events
	events []*wirepb.HandEvent
}

// Next replays one step and returns its events. After the last step it also returns the hand, without its events. It must
// not be called after that, or after an error.
func (t *Teller) Next() ([]*wirepb.HandEvent, *Told, error) {
	t.events = nil
	told, err := t.step()
	return t.events, told, err
}

// NewTeller starts before the deal. Its arguments are those of Retell. An archive with a transcript needs no game.
func NewTeller(archive []byte, games func(name string) (game.Game, bool)) (*Teller, error) {
	if a := plain(archive); a != nil {
		return plainTeller(a, games)
	}
	if a := new(wirepb.HandArchive); proto.Unmarshal(archive, a) == nil && len(a.GetTranscript()) > 0 {
		return transcriptTeller(a.GetTranscript())
	}
	r, err := newReplayer(archive, games, witness{})
	if err != nil {
		return nil, err
	}
	t := r.t
	teller := &Teller{step: func() (*Told, error) {
		if e, err := r.next(); e != nil || err != nil {
			return nil, err
		}
		return t.told()
	}}
	var dealt *uint64 // log time of the first event
	add := func(e *wirepb.HandEvent) {
		if dealt == nil {
			dealt = new(t.cmd.now)
		}
		e.AtMs, e.Step = uint32(min(t.cmd.now+t.witness.skew-*dealt, math.MaxUint32)), uint32(r.applied)
		teller.events = append(teller.events, e)
	}
	t.events.onStep = func(s game.Step) {
		for _, e := range s.Events {
			add(&wirepb.HandEvent{Told: seatsTold(e)})
		}
	}
	t.events.onAuto = func(c *wirepb.AutoPlayChanged) { add(&wirepb.HandEvent{AutoPlay: c}) }
	return teller, nil
}

// told describes the hand that a replay has finished.
func (t *Table) told() (*Told, error) {
	result, _ := t.play.Result() // the replayer has checked that the hand is over
	earned, err := game.Scoring(t.scoring).Earned(result.Scores)
	if err != nil {
		return nil, err
	}
	info := &wirepb.HandInfo{
		Table: uint64(t.MatchID()), Hand: t.hand, Opened: t.opened, Dealer: uint32(t.dealer), Scores: t.results.staked(earned), Summary: slices.Clone(result.Summary),
		Totals: t.seats.totals(),
	}
	return &Told{Info: info, Players: t.Players()}, nil
}

// seatsTold groups the seats that received the same payload of an event.
func seatsTold(e game.Event) (all []*wirepb.SeatsTold) {
	for i, payload := range e.Seats {
		if payload == nil {
			continue
		}
		same := slices.IndexFunc(all, func(t *wirepb.SeatsTold) bool { return slices.Equal(t.Game, payload) })
		if same < 0 {
			same, all = len(all), append(all, &wirepb.SeatsTold{Game: slices.Clone(payload)}) // a view must not keep a script's whole frame in memory
		}
		all[same].Seats = append(all[same].Seats, uint32(i))
	}
	if len(all) == 1 && len(all[0].Seats) == len(e.Seats) {
		all[0].Seats = nil
	}
	return all
}

// Decision is a seat's move, with the information that the seat had at the time.
type Decision struct {
	Step                      uint32 // as in HandEvent
	Rules, View, Prompt, Move []byte // the input of game.Reviewer
}

// Decisions replays the hand of an archive and returns the moves of a seat's player or bot, without timeouts and auto-play.
func Decisions(archive []byte, games func(name string) (game.Game, bool), seat int) ([]Decision, error) {
	if a := plain(archive); a != nil {
		return decidedPlain(a, games, seat)
	}
	var all []Decision
	step := uint32(0)
	_, err := replay(archive, games, witness{
		before: func(t *Table, e *wirepb.ArchiveEntry, c *tablepb.Command) {
			move := c.GetMove().GetMove()
			if e.GetKind() == wirepb.ArchiveEntry_BOT {
				move = c.GetBot().GetMove()
			}
			if s := int(e.GetSeat()); len(move) > 0 && s == seat && s < len(t.seats) && t.play != nil && e.GetPrompt() != 0 {
				all = append(all, Decision{step, t.rules, t.play.View(s), t.play.Prompt(s).Payload, move})
			}
		},
	}, func(*wirepb.ArchiveEntry, *Table) { step++ })
	return all, err
}

// HandAt replays the hand of an archive and returns its state before the entry with the given number. It is an error if the hand had
// not begun by then, or had ended.
func HandAt(archive []byte, games func(name string) (game.Game, bool), step uint32) (game.Hand, error) {
	if a := plain(archive); a != nil {
		return plainAt(a, games, step)
	}
	var stood []byte
	var of game.Game
	n := uint32(0)
	_, err := replay(archive, games, witness{needsRules: true}, func(_ *wirepb.ArchiveEntry, t *Table) {
		if n++; n == step && t.phase == tablepb.Phase_PLAYING {
			stood, of = t.play.Snapshot(), t.game
		}
	})
	return standing(of, stood, err)
}

// standing restores a hand from the snapshot that a replay has taken. stood is nil if the hand was not open at that point.
func standing(of game.Game, stood []byte, err error) (game.Hand, error) {
	switch {
	case err != nil:
		return nil, err
	case stood == nil:
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "the hand was not being played then")
	}
	return of.Restore(stood)
}

// witness observes the entries of a replay. The zero value observes nothing.
type witness struct {
	before func(*Table, *wirepb.ArchiveEntry, *tablepb.Command) // called before each entry is applied

	late []Timeout // the prompts that have timed out since the last entry began; nil outside a replay
	skew uint64    // added to the log time, modulo 2⁶⁴, it gives a time that does not jump at a restore

	needsRules bool // the replay fails for a scripted game
}
