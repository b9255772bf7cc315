package state

import (
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func TestRoomShowsItsTimes(t *testing.T) {
	for _, c := range []struct {
		timers *linkpb.Timers
		turn   *uint32
	}{
		{&linkpb.Timers{ReserveMs: new(uint32(5))}, nil},
		{&linkpb.Timers{TurnMs: 9, IncrementMs: new(uint32(2)), OpenSeats: new(false)}, new(uint32(9))},
		{&linkpb.Timers{NoTurnLimit: true, ReserveMs: new(uint32(5))}, new(uint32(0))},
	} {
		p, play := newPeople(t, 1), plainPlay()
		p.one(tookOver(func(s *coordpb.Settings) { s.Games = []*coordpb.Declaration{{Game: "mahjong", UntimedRooms: true}} }))
		play.Timers = c.timers
		p.ask(0, create(play), ok)
		want := &wirepb.RoomPlay{
			Game: "mahjong", Rules: play.Rules, Hands: 2, Bots: true, Seats: 4, Untimed: new(false), Unwatched: true,
			TurnMs: c.turn, ReserveMs: c.timers.ReserveMs, IncrementMs: c.timers.IncrementMs, OpenSeats: c.timers.OpenSeats,
		}
		if got := p.Room(p.all[0].Player).Play; !proto.Equal(got, want) {
			t.Errorf("the room shows %v, want %v", got, want)
		}
	}
}

func TestChosenSeatLastsWhileItApplies(t *testing.T) {
	otherGame := plainPlay()
	otherGame.Game = "gomoku"
	for name, c := range map[string]struct {
		play  *coordpb.RoomPlay
		keeps bool
	}{
		"no bots":      {playing(4, false), true},
		"fewer seats":  {playing(3, true), false},
		"another game": {otherGame, false},
		"a queue":      {party("standard", ""), false},
	} {
		p := newPeople(t, 1)
		p.ask(0, create(plainPlay()), ok)
		p.ask(0, choose(3), ok)
		p.ask(0, choose(3), ok)
		p.ask(0, change(c.play), ok)
		if got := p.Room(p.all[0].Player).Members[0]; (got.Seat != nil) != c.keeps {
			t.Errorf("%s: the host is %v", name, got)
		}
	}
}

// A rematch has settings from its queue that no host can set. They last as long as its game.
func TestRoomKeepsInheritedSettingsForItsGame(t *testing.T) {
	for name, keeps := range map[string]bool{"mahjong": true, "gomoku": false} {
		p, play, next := newPeople(t, 1), plainPlay(), plainPlay()
		play.DesertedMs, play.Timers, next.Game = 9000, &linkpb.Timers{NoAuto: true}, name
		p.ask(0, create(play), ok)
		p.ask(0, change(next), ok)
		p.ask(0, start, ok)
		if table := p.seated().Create; table.GetTimers().GetNoAuto() != keeps || (table.DesertedMs == 9000) != keeps {
			t.Errorf("%s starts as %v", name, table)
		}
	}
}

func TestRoomWithATicketTakesNoGuest(t *testing.T) {
	c := newCasino(t, 2)
	for play, want := range map[*coordpb.RoomPlay]game.Code{
		plainPlay(): wirepb.Code_ROOM_FULL, party("cash", ""): wirepb.Code_ROOM_FULL, openPlay(3): wirepb.Code_BUSY,
	} {
		c.ask(0, create(play), ok)
		c.ask(0, start, ok)
		c.ask(1, enter(c.room(0).Code()), want)
		c.ask(0, leave, ok)
	}
}

func TestKickSparesAChairAtAnotherTable(t *testing.T) {
	c := newCasino(t, 3)
	c.starts(1, 2)
	c.ask(0, create(openPlay(3)), ok)
	c.ask(0, start, ok)
	c.seated()
	c.ask(0, kick(c.all[1].Player), wirepb.Code_NOT_FOUND)
	c.departs()
}

func TestChangedQueueSendsNoPlayerToItsOldTables(t *testing.T) {
	for name, edit := range map[string]func(*coordpb.Queue){
		"game":   func(q *coordpb.Queue) { q.Modes[0].Game = "gomoku" },
		"chairs": func(q *coordpb.Queue) { q.Modes[0].Seats = 4 },
		"times":  func(q *coordpb.Queue) { q.Timers.TurnMs = 9000 },
	} {
		c, queues := newCasino(t, 3), cashQueue("{}")
		c.starts(0, 1)
		edit(queues[0])
		c.one(setQueues(queues))
		c.joins(2, "cash", ok)
		if c.do(0, matchWith(1)); len(c.unconfirmed()) != 0 {
			t.Errorf("after a change of the %s, a newcomer gets %v", name, c.item())
		}
	}
}

func TestTicketEndsWithItsStakeOrHands(t *testing.T) {
	for name, edit := range map[string]func(*coordpb.Queue){
		"stake": func(q *coordpb.Queue) { q.Stakes = []uint32{7} },
		"hands": func(q *coordpb.Queue) { q.Hands = []uint32{7} },
	} {
		w := newWorld(t, nil)
		p, queue := w.queued(1, "standard")[0], proto.CloneOf(w.config.Queue("standard"))
		edit(queue)
		w.expect(setQueues([]*coordpb.Queue{queue}), ok)
		if got := w.Whereabouts(p.Player); got.GetUnqueued().GetCode() != wirepb.Code_QUEUE_CLOSED {
			t.Errorf("without its %s, the ticket is %v", name, got)
		}
		queue = proto.CloneOf(queue)
		queue.Modes = nil
		w.refuses(t, "a queue without modes", setQueues([]*coordpb.Queue{queue}), badRequest)
	}
}

func TestListCountsOnlyWhatCanBePaired(t *testing.T) {
	p := &people{world: newMatchWorld(t, nil), numbers: make([]uint64, 4)}
	p.all = p.guests(4)
	p.one(join(p.all[0], 1, "standard"))
	away := &coordpb.Holder{Ticket: p.one(join(p.all[1], 1, "standard")).Ticket, Epoch: p.all[1].Epoch}
	p.one(&coordpb.Command{Body: &coordpb.Command_Presence{Presence: &coordpb.Presence{Away: []*coordpb.Holder{away}}}})
	p.one(matchJoin(p.all[2], 1))
	list := p.Overview(nil, time.Time{}, 0).Reply()
	if live, matches := list.Queues[0].Modes[0].Waiting, list.Correspondence[0].Modes[0].Waiting; live != 1 || matches != 1 {
		t.Errorf("%d players wait for a table, and %d for a match", live, matches)
	}
}

func TestLongHelpIsListedOnce(t *testing.T) {
	help := strings.Repeat("h", repeatedHelp+1)
	w := newWorld(t, func(s *coordpb.Settings) { s.Games = []*coordpb.Declaration{{Game: "gomoku", Help: help}} })
	if list := w.Overview(nil, time.Time{}, 0).Reply(); strings.Count(list.String(), help) != 1 {
		t.Errorf("the list has the help %d times", strings.Count(list.String(), help))
	}
}

func TestTimersSurviveTheQueueFile(t *testing.T) {
	for _, keys := range []string{
		`"turn_limit": "0s", "reserve": "5m0s", "increment": "2s", "spectators": false,`,
		`"auto_play": true, "auto_play_after": 3,`,
	} {
		queues, err := readQueue(keys, "plain")
		if err != nil {
			t.Fatal(err)
		}
		want := QueueMessages(Settings{Queues: queues}.WithDefaults().Queues, newest)
		file, _ := QueuesFile(want)
		queues, err = ReadQueues(file, completeRounds)
		if got := QueueMessages(Settings{Queues: queues}.WithDefaults().Queues, newest); err != nil || !proto.Equal(got[0].Timers, want[0].Timers) {
			t.Errorf("%s is written as %s: %v", keys, file, err)
		}
	}
	if _, err := readQueue(`"auto_play_after": 0,`, "plain"); err == nil {
		t.Error("auto-play after 0 timeouts is accepted")
	}
}

func TestDefaultQueueFollowsItsGame(t *testing.T) {
	board := described{name: "board", traits: game.Traits{MinSeats: 4, Policy: &game.Policy{Hands: 7, PerfectInformation: true}}}
	long := described{name: "long", traits: game.Traits{MinSeats: 4, Policy: &game.Policy{Hands: 40, EndsRound: true}}}
	queues := WithGames(DefaultQueues(), []game.Game{board, long, board})
	named := func(name string) Queue {
		return queues[slices.IndexFunc(queues, func(q Queue) bool { return q.Name == name })]
	}
	if q := named("board"); len(q.Modes) != 1 || q.Modes[0].Hands != 7 || q.AbandonAfter == 0 || named("long").AbandonAfter != 0 {
		t.Errorf("the games have the queues %+v and %+v", q, named("long"))
	}
	if hands := named("bench").Hands; !slices.Contains(hands, 7) || slices.Contains(hands, 40) {
		t.Errorf("bench offers the hands %v", hands)
	}
	for _, p := range []*game.Policy{{Increment: time.Second}, {NoSpectators: true}} {
		if !queueconfig.NeedsPolicy(game.Traits{Policy: p}) {
			t.Errorf("a game with %+v is offered below level 11", p)
		}
	}
}

func TestGameWithAudiencesIsOfferedFromItsLevel(t *testing.T) {
	mode := queueconfig.Mode{Name: "wolves", Game: "wolves", Seats: 4}
	mode.SetTraits(game.Traits{MinSeats: 4, Policy: &game.Policy{Audiences: true}})
	queues := []Queue{{Name: "wolves", Hands: []uint32{1}, Modes: []queueconfig.Mode{mode}}}
	for level, want := range map[uint32]bool{17: false, 18: true} {
		offered := slices.ContainsFunc(queueconfig.QueueMessages(queues, level), func(q *coordpb.Queue) bool { return len(q.Modes) > 0 })
		if offered != want {
			t.Errorf("at level %d the game is offered: %v", level, offered)
		}
	}
}
