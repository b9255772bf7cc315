package table_test

import (
	"slices"
	"testing"
	"time"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/gomoku"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const dayMS = 24 * 3_600_000

// newMatch returns a party at a correspondence match that has dealt its first hand. The clock's turn defaults to three days.
func newMatch(t *testing.T, g game.Game, people, bots int, hands uint32, c *tablepb.Clock) *party {
	if c.Declared, c.Correspondence, c.NoAuto = true, true, true; c.TurnMs == 0 {
		c.TurnMs = 3 * dayMS
	}
	return newParty(t, g, people, bots, hands, c, func(c *tablepb.Create) { c.Timing.Budgeted, c.Timing.DesertedMs = true, 120_000 })
}

// relay is a game of nine moves in turn, whose default timeout is a random move. Its state lists the seats that have moved.
func relay(change func(*typed.Game[[]int, int, struct{ Moved []int }]), seats int) game.Game {
	g := typed.Game[[]int, int, struct{ Moved []int }]{
		Name: "relay", MinSeats: seats,
		Setup:  func(typed.Table) []int { return nil },
		Active: func(s *[]int, seat int) bool { return len(*s)%seats == seat },
		Moves:  func(*[]int, int) []int { return []int{1, 2} },
		Move:   func(_ typed.Table, s *[]int, seat, _ int) error { *s = append(*s, seat); return nil },
		View:   func(s *[]int, _ int) struct{ Moved []int } { return struct{ Moved []int }{*s} },
		Result: func(s *[]int) ([]int64, bool) { return make([]int64, seats), len(*s) >= 9 },
	}
	if change != nil {
		change(&g)
	}
	return typed.New(g)
}

type relayGame = typed.Game[[]int, int, struct{ Moved []int }]

func skipping(g *relayGame) { g.Timeout = func(_ typed.Table, s *[]int, _ int) { *s = append(*s, -1) } }

func forfeitCommand(player uint64) *tablepb.Command {
	return &tablepb.Command{Body: &tablepb.Command_Forfeit{Forfeit: &linkpb.Forfeit{Player: player}}}
}

func TestMissedDeadlines(t *testing.T) {
	const resigned, played, late = wirepb.Ending_ENDING_RESIGNATION, wirepb.Ending_ENDING_PLAYED, wirepb.Ending_ENDING_TIMEOUT
	together := func(g *relayGame) { g.Active = func(*[]int, int) bool { return true } }
	for name, c := range map[string]struct {
		g      game.Game
		seats  int
		days   uint64 // days until the match ends
		ending wirepb.Ending
		places []uint32
		view   string
	}{
		"no timeout":      {relay(nil, 2), 2, 3, resigned, []uint32{2, 1}, `{"Moved":null}`},
		"no bot":          {relay(func(g *relayGame) { g.Moves = nil }, 2), 2, 3, resigned, []uint32{2, 1}, `{"Moved":null}`},
		"both are late":   {relay(together, 2), 2, 3, resigned, []uint32{1, 1}, `{"Moved":null}`},
		"16 are late":     {relay(together, 16), 16, 3, resigned, slices.Repeat([]uint32{1}, 16), `{"Moved":null}`},
		"others play on":  {relay(nil, 3), 3, 6, resigned, []uint32{3, 2, 1}, `{"Moved":[0]}`},
		"its own timeout": {relay(skipping, 2), 2, 27, played, []uint32{1, 1}, `{"Moved":[-1,-1,-1,-1,-1,-1,-1,-1,-1]}`},
		"gomoku":          {gomoku.New(), 2, 3, late, nil, ""},
	} {
		t.Run(name, func(t *testing.T) {
			p := newMatch(t, c.g, c.seats, 0, 1, &tablepb.Clock{})
			if p.wait(c.days*dayMS - 1); p.table.Over() {
				t.Fatal("the match is over before the deadline")
			}
			if p.wait(1); !p.table.Over() {
				t.Fatal("the match goes on")
			}
			end := p.replays()
			if end.Ending != c.ending || !slices.Equal(end.Places, c.places) || c.view != "" && string(end.View) != c.view {
				t.Errorf("the match ends with %v", end)
			}
			if e := p.table.Ended(); len(e.Abandoned) > 0 {
				t.Errorf("players are barred: %v", e)
			}
		})
	}
}

// Mahjong's timeout rule can move for every seat, even in a claim. That must not keep an abandoned match open for years.
func TestForgottenMatchEnds(t *testing.T) {
	g, err := tablegame.New(tablegame.Config{})
	if err != nil {
		t.Fatal(err)
	}
	p := newMatch(t, g, 4, 0, 16, &tablepb.Clock{TurnMs: 14 * dayMS})
	p.wait(84 * dayMS)
	for _, e := range slices.Concat(p.events...) {
		if q := e.GetPrompt(); e.GetAutoPlay() != nil || e.GetResigned() != nil || q != nil && q.LimitMs != 14*dayMS {
			t.Fatalf("after 12 weeks there is %v", e)
		}
	}
	for p.step() {
	}
	if ending, _, _ := p.table.Conclusion(); ending != wirepb.Ending_ENDING_RESIGNATION || len(p.results) != 1 {
		t.Errorf("the match ends with %v after %d hands", ending, len(p.results))
	}
}

func TestVisitsLeaveNoTrace(t *testing.T) {
	p := newMatch(t, relay(nil, 2), 2, 0, 2, &tablepb.Clock{})
	p.move(0, '1', 0)
	due, entries, events := p.table.Deadline(1), len(p.table.Message().Entries), len(p.events[0])
	for range 50 {
		p.apply(detachCommand(1, 0))
		p.wait(3_600_000)
		p.apply(tookOver)
		if out := p.apply(attachCommand(2, 1, 0)); len(out.Pushes) != 1 || out.Pushes[0].Kind != wirepb.Push_SNAPSHOT {
			t.Fatalf("a visit gets %v", out.Pushes)
		}
	}
	v := p.snapshot(1)
	if len(p.table.Message().Entries) != entries || len(p.events[0]) != events || p.table.Deadline(1) != due ||
		v.Prompt.Prompt.LimitMs != 22*3_600_000 || v.Opened.Match != uint64(tableID) {
		t.Errorf("%d entries instead of %d, and the view %v", len(p.table.Message().Entries), entries, v)
	}
	if code := p.apply(autoCommand(2, 1, wirepb.AutoPlay_AUTO_ON)).Reply.Code; code != wirepb.Code_NOT_OFFERED {
		t.Errorf("auto-play: %v", code)
	}
	for move := 1; move < 9; move++ {
		p.move(move%2, '2', 40)
	}
	p.apply(detachCommand(0, 0))
	p.apply(detachCommand(1, 0))
	if p.wait(3000); p.table.Deadline(0) != p.now+3*dayMS || len(p.table.Events(0, 0)) != 0 {
		t.Fatalf("the second hand is due at %d, and %d events are kept", p.table.Deadline(0), len(p.table.Events(0, 0)))
	}
	if p.step(); !p.table.Asleep() {
		t.Error("the match does not sleep")
	}
	p.replays()
}

func TestMatchClocks(t *testing.T) {
	second := game.Prompt{Limit: time.Second, OwnLimit: true}
	p := newMatch(t, staged{stages: []stage{
		{prompt: second, seats: []int{0}},
		{prompt: game.Prompt{Limit: time.Second, Secret: true}, seats: []int{1}},
		{phase: time.Minute, prompt: game.Prompt{Optional: true}, seats: []int{0, 1}},
		{phase: time.Minute, seats: []int{}},
		{phase: time.Minute, prompt: second, seats: []int{0}},
	}}, 2, 0, 1, &tablepb.Clock{TurnMs: 14 * dayMS, ReserveMs: 14 * dayMS, IncrementMs: 14 * dayMS})
	for i, want := range []uint64{28 * dayMS, 14 * dayMS, 14 * dayMS, 60_000, 14 * dayMS} {
		if due, _ := p.table.NextDeadline(); due-p.now != want {
			t.Fatalf("stage %d lasts %d ms, want %d", i, due-p.now, want)
		}
		if own := p.table.Deadline(0); i == 4 && own != p.now+want || i == 1 && p.table.Deadline(game.Public) != 0 {
			t.Errorf("stage %d: seat 0 is due at %d, the turn at %d", i, own, p.table.Deadline(game.Public))
		}
		p.wait(want)
	}
	p.replays()

	p = newMatch(t, relay(nil, 2), 2, 0, 1, &tablepb.Clock{TurnMs: 14 * dayMS, ReserveMs: 14 * dayMS, IncrementMs: 14 * dayMS})
	for move := range 8 {
		p.move(move%2, '1', 0)
	}
	if q := p.snapshot(0).Prompt.Prompt; q.LimitMs != 14*dayMS || q.ReserveMs != 30*dayMS || p.table.Deadline(0) != p.now+44*dayMS {
		t.Errorf("a full time bank shows as %v", q)
	}
	create := &tablepb.Create{
		Spec:   &linkpb.CreateTable{Secret: make([]byte, 32), Hands: 1, Seats: make([]*linkpb.Seat, 2)},
		Timing: &tablepb.Timing{Clock: &tablepb.Clock{Correspondence: true, TurnMs: 14*dayMS + 1}},
	}
	if _, err := table.New(gomoku.New(), create, 1); game.CodeOf(err, 0) != wirepb.Code_BAD_REQUEST {
		t.Errorf("a turn of over 14 days: %v", err)
	}
}

func TestForfeit(t *testing.T) {
	p := newMatch(t, relay(nil, 3), 3, 0, 4, &tablepb.Clock{})
	for _, player := range []uint64{2, 2, 77} {
		if code := p.apply(forfeitCommand(player)).Reply.Code; code != wirepb.Code_OK {
			t.Fatal(code)
		}
	}
	if free := p.table.Resigners(); len(free) != 1 || free[0].Players[0] != 2 || free[0].Abandoned != nil || p.table.Over() {
		t.Fatalf("the table frees %v", free)
	}
	p.apply(forfeitCommand(3))
	p.apply(forfeitCommand(1)) // no effect: the match is already decided
	if end := p.replays(); !slices.Equal(end.Places, []uint32{1, 3, 2}) || len(p.results) != 1 {
		t.Errorf("the match ends with %v", end)
	}
}

// Spectators and archives read a record whose entries were packed.
func TestWatchingASleepingMatch(t *testing.T) {
	p := newMatch(t, relay(nil, 2), 2, 0, 1, &tablepb.Clock{})
	for move := range 3 {
		p.wait(dayMS)
		p.move(move%2, '1', 0)
	}
	show, err := table.NewShow(p.table)
	if err != nil {
		t.Fatal(err)
	}
	p.move(1, '1', 0)
	show.Hear(p.table.Watch())
	if err := show.Play(p.now); err != nil {
		t.Fatal(err)
	}
	if !slices.ContainsFunc(show.After(0, 0).Items, func(i *wirepb.WatchedItem) bool { return string(i.GetEvent().GetGame()) == `{"Moved":[0,1,0,1]}` }) {
		t.Errorf("a spectator gets %v", show.After(0, 0))
	}
	p.table.Unwatch()
	p.move(0, '1', 0)
	p.replays()
}

// Neither secret prompts nor phases, which end their prompts before these time out, keep a forgotten match open.
func TestLongAbsence(t *testing.T) {
	required, secret, optional := game.Prompt{Limit: time.Second}, game.Prompt{Limit: time.Second, Secret: true}, game.Prompt{Optional: true}
	for name, c := range map[string]struct {
		phase   time.Duration
		prompt  game.Prompt
		present bool // seat 0 moves in each stage
		places  []uint32
	}{
		"required":           {time.Minute, required, true, []uint32{1, 2}},
		"required, all gone": {time.Minute, required, false, []uint32{1, 1}},
		"optional":           {time.Minute, optional, true, nil},
		"optional, all gone": {time.Minute, optional, false, []uint32{1, 1}},
		"secret":             {0, secret, true, []uint32{1, 2}},
		"secret in a phase":  {time.Minute, secret, true, []uint32{1, 2}},
	} {
		t.Run(name, func(t *testing.T) {
			stages := slices.Repeat([]stage{{phase: c.phase, prompt: c.prompt, seats: []int{0, 1}}}, 20)
			p := newMatch(t, staged{stages: stages}, 2, 0, 1, &tablepb.Clock{TurnMs: 10 * dayMS})
			for turn := range 10 {
				if p.table.Over() {
					t.Fatalf("the match is over after %d turns", turn)
				}
				if c.present {
					p.move(0, 1, 0)
				}
				p.wait(10 * dayMS)
			}
			if p.table.Over() != (c.places != nil) {
				t.Fatalf("after 100 days the match is in phase %v", p.table.Phase())
			}
			if end := p.replays(); c.places != nil && (end.Ending != wirepb.Ending_ENDING_RESIGNATION || !slices.Equal(end.Places, c.places)) {
				t.Errorf("the match ends with %v", end)
			}
		})
	}

	p := newMatch(t, staged{stages: slices.Repeat([]stage{{prompt: secret, seats: []int{1}}}, 30)}, 2, 0, 1, &tablepb.Clock{TurnMs: 10 * dayMS})
	for range 2 {
		p.wait(90 * dayMS)
		p.move(1, 1, 0)
	}
	if p.table.Over() {
		t.Error("a secret move does not end an absence")
	}
}

// The player may have left after a refused move, and must learn that the clock runs again.
func TestResumedTurnIsAnnouncedAgain(t *testing.T) {
	p := newMatch(t, relay(nil, 2), 2, 0, 1, &tablepb.Clock{})
	first := p.table.UnsavedTurns(0, table.Moment{})[0]
	p.apply(&tablepb.Command{Body: &tablepb.Command_Pause{Pause: &tablepb.Pause{}}})
	p.wait(5 * dayMS)
	paused, _ := p.table.Changes()
	p.apply(&tablepb.Command{Body: &tablepb.Command_Pause{Pause: &tablepb.Pause{Over: true}}})
	first.Deadline = first.Deadline.Add(5 * 24 * time.Hour)
	if again := p.table.UnsavedTurns(paused, table.Moment{}); !slices.Equal(again, []store.Turn{first}) {
		t.Errorf("the turns after the pause are %+v, want %+v", again, first)
	}
}

// The last player to resign is not freed early: the coordinator would forget the match, and could not restore it.
func TestLastResignerStaysBound(t *testing.T) {
	p := newMatch(t, relay(nil, 4), 2, 2, 4, &tablepb.Clock{})
	p.apply(forfeitCommand(1))
	if free := p.table.Resigners(); len(free) != 1 {
		t.Fatalf("after one resignation the table frees %v", free)
	}
	p.apply(&tablepb.Command{Body: &tablepb.Command_Freed{Freed: &tablepb.Freed{Player: 1}}})
	p.apply(forfeitCommand(2))
	if free := p.table.Resigners(); len(free) != 0 || !p.table.Deserted() {
		t.Errorf("the table frees %v; the bots play on: %v", free, p.table.Deserted())
	}
}
