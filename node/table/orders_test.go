package table_test

import (
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func ordering(c *tablepb.Clocks) *tablepb.Command {
	return &tablepb.Command{Body: &tablepb.Command_Clocks{Clocks: c}}
}

func pausing(p *tablepb.Pause) *tablepb.Command {
	return &tablepb.Command{Body: &tablepb.Command_Pause{Pause: p}}
}

// save applies the leader's report that the database has all changes.
func (p *party) save() {
	latest, _ := p.table.Changes()
	p.apply(&tablepb.Command{Body: &tablepb.Command_Saved{Saved: &tablepb.Saved{Changes: latest}}})
}

// listing returns a seat's entry in its list of matches, with log time as Unix time.
func (p *party) listing(seat int) *wirepb.Match {
	return p.table.Listing(game.PlayerID(seat+1), table.Moment{Wall: time.UnixMilli(0)})
}

// kinds names the events that a seat has received, starting at index after.
func (p *party) kinds(seat, after int) (all []string) {
	for _, e := range p.events[seat][after:] {
		switch {
		case e.GetPaused().GetOver():
			all = append(all, "resumed")
		case e.GetPaused() != nil:
			all = append(all, "paused")
		case e.Body == nil:
			all = append(all, "turn")
		default:
			all = append(all, "own")
		}
	}
	return all
}

func TestOperatorsOrdersAtAMatch(t *testing.T) {
	p := newerMatch(t, relay(nil, 2), 2, 1, "")
	due := p.table.Deadline(0)
	orders := func(revision uint64, paused bool, days uint64) *linkpb.MatchClocks {
		return &linkpb.MatchClocks{Revision: revision, Paused: paused, AddedMs: days * dayMS}
	}
	for _, c := range []struct {
		name      string
		command   *tablepb.Clocks
		events    []string // expected events for the seat that has the turn
		days      uint64   // days added to the deadline so far
		paused    bool
		announced bool // the turn's webhook is sent again
	}{
		{name: "time from before the match", command: &tablepb.Clocks{Orders: orders(1, false, 5), Fresh: true}},
		{name: "added time", command: &tablepb.Clocks{Orders: orders(2, false, 6)}, events: []string{"turn", "own"}, days: 1, announced: true},
		{name: "the same again", command: &tablepb.Clocks{Orders: orders(2, false, 6)}, days: 1},
		{name: "an outage has ended", command: &tablepb.Clocks{Orders: orders(1, false, 5), Resumed: true}, events: []string{"turn", "own"}, days: 1},
		{name: "a pause", command: &tablepb.Clocks{Orders: orders(3, true, 6)}, events: []string{"paused"}, days: 1, paused: true},
		{name: "a second one", command: &tablepb.Clocks{Orders: orders(4, true, 6)}, events: []string{"turn", "own"}, days: 1, paused: true},
		{name: "its end", command: &tablepb.Clocks{Orders: orders(5, false, 6)}, events: []string{"resumed", "own"}, days: 1, announced: true},
		{name: "a missed pause", command: &tablepb.Clocks{Orders: orders(7, false, 6)}, events: []string{"turn", "own"}, days: 1, announced: true},
	} {
		p.save()
		seen, revision := len(p.events[0]), p.table.Revision()
		p.apply(ordering(c.command))
		if got := p.kinds(0, seen); !slices.Equal(got, c.events) || p.table.Revision() != max(revision, c.command.Orders.Revision) {
			t.Errorf("%s: the seat gets %v at revision %d, want %v", c.name, got, p.table.Revision(), c.events)
		}
		want, own, other := int64(due+c.days*dayMS), p.listing(0), p.listing(1)
		if c.paused {
			want = 0
		}
		if own.DeadlineUnixMs != want || other.DeadlineUnixMs != want || (own.State == wirepb.Match_PAUSED) != c.paused || (own.Reason != "") != c.paused {
			t.Errorf("%s: the players list %v and %v, want the deadline %d", c.name, own, other, want)
		}
		if turns := p.table.UnsavedTurns(0, table.Moment{}); !c.command.Fresh && (len(turns) == 1) != c.announced {
			t.Errorf("%s: the turns to announce are %+v", c.name, turns)
		}
	}
	if clocks := p.snapshot(1).GetTurn().GetClocks(); len(clocks) != 2 || clocks[0].LimitMs != 4*dayMS {
		t.Errorf("the opponent sees the clocks %v", clocks)
	}
	if p.wait(4*dayMS - 1); p.table.Over() {
		t.Fatal("the added day does not count")
	}
	p.apply(ordering(&tablepb.Clocks{Orders: orders(8, true, 6)}))
	p.resign(0)
	p.replays()
	p.apply(ordering(&tablepb.Clocks{Orders: orders(9, true, 7)}))
	if got := p.listing(0); got.State == wirepb.Match_PAUSED || p.table.Revision() != 8 {
		t.Errorf("a finished match is listed as %v at revision %d", got, p.table.Revision())
	}
}

// Added time must not reveal whether a phase with hidden clocks has a prompt.
func TestAddedTimeLengthensAPhaseThatIsATurn(t *testing.T) {
	for name, c := range map[string]struct {
		seats  []int
		hidden bool
		lasts  uint64
	}{
		"a turn":         {[]int{0}, false, 4 * dayMS},
		"a pause":        {[]int{}, false, 60_000},
		"a hidden pause": {[]int{}, true, 4 * dayMS},
	} {
		phase := stage{phase: time.Minute, prompt: game.Prompt{Optional: true}, seats: c.seats}
		p := newMatch(t, staged{stages: []stage{phase, phase}}, 2, 0, 1, &tablepb.Clock{HiddenClocks: c.hidden})
		p.apply(ordering(&tablepb.Clocks{Orders: &linkpb.MatchClocks{Revision: 1, AddedMs: dayMS}}))
		if due, _ := p.table.NextDeadline(); due-p.now != c.lasts {
			t.Errorf("%s lasts %d ms, want %d", name, due-p.now, c.lasts)
		}
	}
}

// The new shard pauses the match again if the cause remains, so its record must not leave the players in the old pause.
func TestRestoreEndsAPause(t *testing.T) {
	secret := stage{prompt: game.Prompt{Limit: time.Second, Secret: true}, seats: []int{0}} // secret, so that no Turn accompanies the pause events
	for name, pause := range map[string]*tablepb.Command{
		"by the game": pausing(&tablepb.Pause{}), "by an operator": ordering(&tablepb.Clocks{Orders: &linkpb.MatchClocks{Revision: 1, Paused: true}}),
	} {
		p := newMatch(t, staged{stages: []stage{secret}}, 2, 0, 1, &tablepb.Clock{})
		p.apply(pause)
		encode, _ := p.table.Checkpoint()
		create := &tablepb.Create{Spec: &linkpb.CreateTable{Table: uint64(tableID), Restores: uint64(tableID)}, Checkpoint: encode().State}
		var err error
		if p.table, err = table.Reopen(p.g, create, p.now); err != nil {
			t.Fatal(err)
		}
		p.move(0, 1, 0)
		p.step()
		streams, err := table.Replay(p.results[0].Archive, p.g, nil)
		if err != nil {
			t.Fatal(err)
		}
		var pauses []bool
		for _, e := range streams[1] {
			if m := event(t, e.Payload).GetPaused(); m != nil {
				pauses = append(pauses, !m.Over)
			}
		}
		if !slices.Equal(pauses, []bool{true, false}) {
			t.Errorf("%s: the record has the pauses %v", name, pauses)
		}
	}
}

func TestPauseEndsOnlyWithTheMoveThatFailed(t *testing.T) {
	p := newMatch(t, staged{stages: []stage{asks(time.Second, 0, 1), asks(time.Second, 0)}}, 2, 0, 1, &tablepb.Clock{})
	p.apply(pausing(&tablepb.Pause{Failed: &tablepb.Move{Player: 2}}))
	p.apply(pausing(&tablepb.Pause{})) // changes nothing
	if p.move(0, 1, 0); !p.table.Paused() {
		t.Error("another seat's move has ended the pause")
	}
	if p.move(1, 1, 0); p.table.Paused() {
		t.Error("the pause outlasts its cause")
	}
	if p.move(0, 1, 0); p.table.Pausable() {
		t.Error("a match without an open hand can be paused")
	}
}

func TestDrawOfferIsListedAndAnnouncedOnce(t *testing.T) {
	rounds := &tablepb.Rounds{DrawOffers: true, TracksPresence: true}
	p := modern(t, takebackGame(), 3, 0, 1, rounds, &tablepb.Clock{Correspondence: true, TurnMs: dayMS})
	p.save()
	p.act(0, offerDraw, accepted)
	p.act(1, acceptDraw, accepted)
	var told []int
	for _, turn := range p.table.UnsavedTurns(0, table.Moment{}) {
		if told = append(told, turn.Seat); turn.OfferedBy != 1 {
			t.Errorf("the webhook is %+v", turn)
		}
	}
	if !slices.Equal(told, []int{1, 2}) || p.listing(0).DrawOffered || p.listing(1).DrawOffered || !p.listing(2).DrawOffered {
		t.Errorf("seats %v are told, and the last one lists %v", told, p.listing(2))
	}
}

func TestRematchHasTheMatchsSettings(t *testing.T) {
	for name, c := range map[string]struct {
		edit func(*tablepb.Create)
		want *linkpb.Timers
	}{
		"a turn limit": {func(*tablepb.Create) {}, &linkpb.Timers{Correspondence: true, TurnMs: dayMS, Spectators: new(true)}},
		"a chess clock without spectators": {func(c *tablepb.Create) {
			c.Timing.Unwatched, c.Spec.Data = true, []byte("1")
			c.Timing.Clock.NoTurnLimit, c.Timing.Clock.ReserveMs, c.Timing.Clock.IncrementMs = true, 9, 2
		}, &linkpb.Timers{Correspondence: true, NoTurnLimit: true, ReserveMs: new(uint32(9)), IncrementMs: new(uint32(2))}},
		"a backend's data":      {func(c *tablepb.Create) { c.Spec.Owner, c.Spec.Data = "studio", []byte("1") }, nil},
		"a backend's seat data": {func(c *tablepb.Create) { c.Spec.Owner, c.Spec.Seats[0].Data = "studio", []byte("1") }, nil},
	} {
		p := newParty(t, relay(nil, 2), 2, 0, 1, &tablepb.Clock{Declared: true, Correspondence: true, TurnMs: dayMS}, c.edit)
		p.resign(0)
		spec := new(linkpb.CreateTable)
		if err := proto.Unmarshal(p.table.MatchResult(time.Time{}).Settings, spec); err != nil || !proto.Equal(spec.Timers, c.want) {
			t.Errorf("%s: the rematch has %v, %v", name, spec, err)
		}
	}
}

func TestOnlyASavedIdleMatchSleeps(t *testing.T) {
	p := newerMatch(t, relay(nil, 3), 3, 2, "")
	games := func(string) (game.Game, bool) { return p.g, true }
	sleeps := func(when string, want bool) {
		t.Helper()
		s, ok := p.table.Sleep(true)
		if ok != want {
			t.Fatalf("%s, the match sleeps: %t", when, ok)
		}
		if ok && !slices.Equal(state(t, s.Wake(games)), state(t, p.table)) {
			t.Fatalf("%s, the match wakes with another state", when)
		}
	}
	allLeave := func() {
		for _, a := range p.table.Attachments() {
			p.apply(detachCommand(uint32(a.Seat), a.Number))
		}
	}
	p.save()
	sleeps("with visitors", false)
	p.relayMoves(0)
	allLeave()
	sleeps("with an unsaved move", false)
	p.save()
	sleeps("at rest", true)

	s, _ := p.table.Sleep(false)
	if got := s.Outline(games, &linkpb.MatchClocks{Revision: 1, Paused: true}).Listing(1, table.Moment{}); got.State != wirepb.Match_PAUSED {
		t.Errorf("after an operator's pause, a sleeping match is listed as %v", got)
	}

	p.relayMoves(1, 2, 0, 1, 2, 0, 1, 2)
	allLeave()
	if p.table.Asleep() {
		t.Error("the match rests with an unsettled hand")
	}
	p.step()
	p.save()
	sleeps("between two hands", false)

	p = newerMatch(t, relay(skipping, 3), 3, 1, "")
	p.apply(forfeitCommand(3))
	allLeave()
	p.save()
	sleeps("before a player's release", false)
	p.step()
	p.save()
	sleeps("after it", true)
	if far := time.Now().AddDate(100, 0, 0); p.table.MayMiss(3, far, table.Moment{}) || !p.table.MayMiss(2, far, table.Moment{}) {
		t.Error("a player that is out may miss a deadline, or one that plays may not")
	}
}
