package table

import (
	"fmt"
	"math"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// Recording is the record of a hand so far. It is immutable, and contains the hand's secret seed.
type Recording struct {
	hand       uint32 // the hand's number; 0 = no recording
	over       bool
	deal, seed []byte
	entries    []*wirepb.ArchiveEntry
	offset     uint64 // the entries' times minus log time; set only for an open hand
}

// spectators is what this replica keeps for those who watch its table. It is not replicated.
type spectators struct {
	watching bool      // a hand's recording is kept when it ends
	ended    Recording // the last one kept
}

// handEnded keeps the recording of a hand that has just ended, if the table is watched.
func (s *spectators) handEnded(r *record, hand uint32) {
	if s.watching {
		s.ended = r.recording(hand)
		s.ended.over = true
	}
}

// Watch returns the recordings of the last ended hand and of the open one. The table keeps an ended hand only after the first call.
func (t *Table) Watch() (ended, open Recording) {
	t.spectators.watching = true
	t.record.unpack()
	if t.phase == tablepb.Phase_PLAYING {
		open = t.record.recording(t.hand)
		open.offset = t.match.offset()
	}
	return t.spectators.ended, open
}

// Unwatch undoes Watch: the table no longer keeps the last ended hand.
func (t *Table) Unwatch() {
	t.spectators = spectators{}
	if t.policy.Sleeps {
		t.record.pack()
	}
}

func (r *record) recording(hand uint32) Recording {
	return Recording{hand: hand, deal: r.deal, seed: r.seed, entries: r.entries[:len(r.entries):len(r.entries)]}
}

// Opened returns the table's Opened event, which must not be modified, and the number of its current or last hand; 0 = none yet.
func (t *Table) Opened() (opened *wirepb.Opened, hand uint32) { return t.opened, t.hand }

const (
	// showBytes bounds the bytes of the seats' events that one call of Show.Play computes.
	showBytes = 16 * budget.Position
	// viewAfter is the number of event bytes after which spectators get a full view, so that the earlier events can be dropped.
	viewAfter = 64 << 10
)

// Show replays the hands of a table from their recordings, for spectators. It is not safe for concurrent use.
type Show struct {
	game     game.Game
	hands    []Recording // still to be shown, in the order of play
	t        *Table      // replays hands[0]; nil = not started
	applied  int         // entries of hands[0] that t has applied
	hand     uint32      // the hand that items belong to
	items    []*wirepb.WatchedItem
	finished bool

	// In the time of the recording's entries:
	now    uint64 // how far Play has advanced
	turnAt uint64 // when the latest item with a Turn happened; 0 = the hand has none

	fresh  int // bytes of the items since the last compact
	worked int // bytes of the seats' events in this call of Play
}

// Open returns nil if the table allows spectators. For a practice table or a private one, it returns NOT_SEATED.
func (t *Table) Open() error {
	if t.clock.practice() {
		return game.Errorf(wirepb.Code_NOT_SEATED, "somebody practises here")
	}
	// Release 0.9.0 did not mark the table of a room or a challenge as unwatched if its host had chosen nothing.
	unopened := t.queue == privateQueue && t.key == "" && t.Delay() == 0
	if unopened || t.timing.GetUnwatched() {
		return game.Errorf(wirepb.Code_NOT_SEATED, "these people play among themselves")
	}
	return nil
}

// Delay returns how far spectators lag behind the table; 0 = the shard's default.
func (t *Table) Delay() time.Duration { return time.Duration(t.timing.GetWatchS()) * time.Second }

// NewShow starts right before the deal of the open hand or, between hands, with the table's public view. It fails if Open does.
func NewShow(t *Table) (*Show, error) {
	if err := t.Open(); err != nil {
		return nil, err
	}
	s := &Show{game: t.game, hand: t.hand}
	if _, open := t.Watch(); open.hand != 0 {
		s.hands = []Recording{open}
		return s, s.begin(open)
	}
	s.items = []*wirepb.WatchedItem{{Body: &wirepb.WatchedItem_View{View: t.PublicView()}}}
	return s, nil
}

// Hear adds the recordings that Table.Watch has returned.
func (s *Show) Hear(ended, open Recording) {
	for _, r := range []Recording{ended, open} {
		last := len(s.hands) - 1
		switch {
		case r.hand == 0 || r.hand < s.hand || last >= 0 && r.hand < s.hands[last].hand:
		case last >= 0 && r.hand == s.hands[last].hand:
			s.hands[last] = r
		case last < 0 && r.hand == s.hand: // this hand has already been shown
		default:
			s.hands = append(s.hands, r)
		}
	}
}

// Play advances the show to a log time. A hand that has ended is shown to its end, because spectators can no longer help a player.
// Play returns at the end of each hand, so that the next one does not replace it unseen. A large game may need several calls.
func (s *Show) Play(until uint64) error {
	restored := 0 // index of the last restore entry, whose time stands in for that of earlier entries, which is another shard's
	if len(s.hands) > 0 {
		for i, e := range s.hands[0].entries[s.applied:] {
			if e.GetKind() == wirepb.ArchiveEntry_RESTORED {
				restored = s.applied + i
			}
		}
	}
	for s.worked = 0; len(s.hands) > 0 && s.worked < showBytes; {
		r := s.hands[0]
		s.now = until + r.offset
		if s.applied == len(r.entries) {
			if r.over {
				s.hands, s.t, s.applied = s.hands[1:], nil, 0
			}
			return nil
		}
		e := r.entries[s.applied]
		if r.entries[max(s.applied, restored)].GetLogMs() > s.now && !r.over {
			return nil
		}
		if s.t == nil {
			if err := s.begin(r); err != nil {
				return err
			}
		}
		known := len(s.items)
		if err := s.t.replayEntry(e, [32]byte(r.seed)); err != nil {
			return fmt.Errorf("table: hand %d, entry %d: %w", r.hand, s.applied, err)
		}
		s.applied++
		s.t.events.shrink()
		if s.fresh > viewAfter {
			s.compact()
		}
		if slices.ContainsFunc(s.items[known:], hasTurn) {
			s.turnAt = e.GetLogMs()
		}
	}
	return nil
}

func hasTurn(item *wirepb.WatchedItem) bool {
	return item.GetEvent().GetTurn() != nil || item.GetView().GetTurn() != nil
}

// compact empties the items that a later view makes obsolete.
func (s *Show) compact() {
	if t := s.t; !t.opened.GetJson() && t.Budgeted() && t.phase == tablepb.Phase_PLAYING { // all leaders must number the items alike
		v := t.PublicView()
		v.Game, v.Turn = t.play.View(game.Public), t.clock.Message(t.cmd.now)
		s.items = append(s.items, &wirepb.WatchedItem{Body: &wirepb.WatchedItem_View{View: v}})
	}
	s.items, s.fresh = wire.ThinWatched(&wirepb.Watched{Items: s.items}, s.items).Items, 0
}

// begin starts replaying a recording. The first item for spectators is the table's public view right before the deal.
func (s *Show) begin(r Recording) error {
	if len(r.seed) != secretBytes {
		return fmt.Errorf("table: a recording with a seed of %d bytes", len(r.seed))
	}
	t, err := Restore(r.deal, func(string) (game.Game, bool) { return s.game, true })
	if err != nil {
		return err
	}
	s.t, s.hand, s.fresh, s.turnAt = t, r.hand, 0, 0
	s.items = []*wirepb.WatchedItem{{Body: &wirepb.WatchedItem_View{View: t.PublicView()}}}
	t.events.onStep = func(step game.Step) {
		for _, e := range step.Events {
			for _, payload := range e.Seats {
				s.worked += len(payload)
			}
		}
	}
	t.events.onPublic = func(event []byte) {
		s.fresh += len(event)
		e := new(wirepb.TableEvent)
		if err := proto.Unmarshal(event, e); err != nil {
			broken("an event cannot be read: %v", err)
		}
		s.items = append(s.items, &wirepb.WatchedItem{Body: &wirepb.WatchedItem_Event{Event: e}})
	}
	return nil
}

// End adds the table's final view, once all recordings have been shown. It reports whether the show is over.
func (s *Show) End(last *wirepb.TableView) bool {
	// The last hand of a voided table never ends, so its recording stays in hands.
	if shown := len(s.hands) == 0 || len(s.hands) == 1 && s.applied == len(s.hands[0].entries); shown && !s.finished {
		s.finished = true
		s.items = append(s.items, &wirepb.WatchedItem{Body: &wirepb.WatchedItem_View{View: last}})
	}
	return s.finished
}

// After returns the new items for a spectator who already has the first seen items of hand. If the show is at another hand, it
// returns all of that hand's items.
func (s *Show) After(hand, seen uint32) *wirepb.Watched {
	if hand != s.hand {
		seen = 0
	}
	seen = min(seen, uint32(len(s.items)))
	m := &wirepb.Watched{Hand: s.hand, From: seen, Items: s.items[seen:len(s.items):len(s.items)], Over: s.finished}
	if s.turnAt != 0 && s.turnAt <= s.now { // a hand that has ended is shown ahead of its time
		m.TurnAgeMs = uint32(min(max(s.now-s.turnAt, 1), math.MaxUint32))
	}
	return m
}
