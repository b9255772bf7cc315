package table_test

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/wire/wirepb"
)

// declare returns a party at a table with a policy (see Table.Declared) that has dealt its hand.
func declare(t *testing.T, g game.Game, people int, clock *tablepb.Clock, change ...func(*tablepb.Create)) *party {
	clock.Declared = true
	return newParty(t, g, people, 0, 1, clock, append(change, func(c *tablepb.Create) { c.Timing.DesertedMs = 120_000 })...)
}

func (p *party) move(seat int, move byte, lag uint32) {
	p.Helper()
	p.numbers[seat]++
	prompt := p.table.Message().GetSeats()[seat].GetPrompt().GetNumber()
	if reply := p.apply(withLag(moveCommand(uint64(seat+1), 1, p.numbers[seat], prompt, move), lag)).Reply; reply.Code != wirepb.Code_OK {
		p.Fatalf("move of seat %d: %+v", seat, reply)
	}
}

// wait lets time pass, and applies the deadlines on the way.
func (p *party) wait(ms uint64) {
	until := p.now + ms
	for due, ok := p.table.NextDeadline(); ok && due <= until; due, ok = p.table.NextDeadline() {
		p.now = max(p.now, due)
		p.expire(p.table.Due(p.now)...)
	}
	p.now = until
}

func (p *party) expire(due ...*tablepb.Deadline) {
	for _, d := range due {
		p.apply(&tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: d}})
	}
}

// log returns what the staged game has logged since the deal.
func (p *party) log() string {
	log := slices.DeleteFunc(slices.Clone(p.table.Hand().(*stagedHand).Log), func(s string) bool { return strings.HasPrefix(s, "player") })
	return strings.Join(log, "; ")
}

func (p *party) wantLog(want string) {
	p.Helper()
	if got := p.log(); got != want {
		p.Fatalf("the game has seen %q, want %q", got, want)
	}
}

// turn describes the last Turn that a seat has received.
func (p *party) turn(seat int) string {
	for _, e := range slices.Backward(p.events[seat]) {
		if m := e.GetTurn(); m != nil {
			return describeTurn(m)
		}
	}
	return ""
}

func describeTurn(m *wirepb.Turn) string {
	text := fmt.Sprintf("%v %d+%d phase %d", m.GetSeats(), m.GetLimitMs(), m.GetReserveMs(), m.GetPhaseMs())
	for _, c := range m.GetClocks() {
		text += fmt.Sprintf(" | %d+%d %t", c.GetLimitMs(), c.GetReserveMs(), c.GetRunning())
	}
	return text
}

func (p *party) wantTurn(seat int, want string) {
	p.Helper()
	if got := p.turn(seat); got != want {
		p.Fatalf("seat %d has the turn %q, want %q", seat, got, want)
	}
}

// snapshot returns the view that a seat would get by attaching, and changes nothing.
func (p *party) snapshot(seat int) *wirepb.TableView {
	p.Helper()
	twin, err := table.Restore(state(p, p.table), func(string) (game.Game, bool) { return p.g, true })
	if err != nil {
		p.Fatal(err)
	}
	v := new(wirepb.TableView)
	if err := proto.Unmarshal(twin.Apply(table.Entry{NowMS: p.now, Command: attachCommand(uint64(seat+1), 1, 1<<40)}).Pushes[0].Payload, v); err != nil {
		p.Fatal(err)
	}
	return v
}

// replays finishes the round, and checks that its archive gives each seat the events that it has received.
func (p *party) replays() *wirepb.RoundEnded {
	p.Helper()
	end := p.finish()
	streams, err := table.Replay(p.results[0].Archive, p.g, nil)
	if err != nil {
		p.Fatal(err)
	}
	for seat, live := range p.events {
		for _, e := range streams[seat] {
			if i := slices.IndexFunc(p.stamps[seat], func(s stamp) bool { return s.number == e.Number }); i >= 0 && !proto.Equal(event(p, e.Payload), live[i]) {
				p.Fatalf("seat %d received %v, and the replay has %v", seat, live[i], event(p, e.Payload))
			}
		}
	}
	return end
}

func asks(limit time.Duration, seats ...int) stage {
	return stage{prompt: game.Prompt{Limit: limit}, seats: seats}
}

const day = 24 * time.Hour

func TestAbsentSeatsKeepTheirTime(t *testing.T) {
	for name, c := range map[string]struct {
		forfeits bool
		clock    *tablepb.Clock
	}{"a game without a bot": {true, &tablepb.Clock{}}, "no auto-play": {false, &tablepb.Clock{NoAuto: true}}} {
		t.Run(name, func(t *testing.T) {
			p := declare(t, staged{stages: []stage{asks(day, 0)}, traits: game.Traits{Forfeits: c.forfeits}}, 2, c.clock)
			if c.forfeits {
				p.apply(autoCommand(1, 1, wirepb.AutoPlay_AUTO_ON))
			}
			p.apply(detachCommand(0, 0))
			p.apply(detachCommand(1, 0))
			p.wait(uint64(day.Milliseconds()) - 1)
			p.wantLog("")
			p.wait(1)
			p.wantLog("late [0]")
			p.finish()
			if timeout := p.results[0].Ending == wirepb.Ending_ENDING_TIMEOUT; timeout != c.forfeits || !p.events[0][0].GetOpened().GetWaits() {
				t.Errorf("ending %v after %v", p.results[0].Ending, p.events[0][0])
			}
		})
	}
}

func TestTimeoutsIgnoreSeatOrderAndLag(t *testing.T) {
	for want, own := range map[string]map[int]time.Duration{
		"late [0 1 2]": nil,
		"late [2]":     {2: 999 * time.Millisecond},
		"late [0 2]":   {1: 1001 * time.Millisecond},
	} {
		for first := range 3 {
			race := asks(time.Second, 0, 1, 2)
			race.own = own
			p := declare(t, staged{stages: []stage{asks(time.Second, first), race}, traits: game.Traits{Forfeits: true}}, 3, &tablepb.Clock{})
			p.apply(withLag(attachCommand(uint64(first+1), 1, uint64(len(p.events[first]))), 400))
			p.move(first, 0, 400)
			if p.wait(1398); strings.Contains(p.log(), "late") {
				t.Fatal("a seat with less lag has timed out first")
			}
			p.now += 100 // the leader is late, and its commands come in any order
			p.expire(p.table.Due(p.now)[first])
			p.wantLog(fmt.Sprintf("seat %d moved after 0s; %s", first, want))
			p.replays()
		}
	}
}

// A game that takes timeouts one by one gets them in an order that differs between hands.
func TestSingleTimeoutsComeInRandomOrder(t *testing.T) {
	firsts := map[int]bool{}
	for secret := range byte(24) {
		r := newRig(t, ``, 1)
		r.spec.Spec.Secret[0] = secret
		r.withClock(&tablepb.Clock{Declared: true}).attachAll()
		r.now += 1000
		r.apply(&tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: r.table.Due(r.now)[0]}})
		firsts[r.out.Pushes[0].Seat] = true
	}
	if len(firsts) != 4 {
		t.Errorf("only the seats %v ever time out first", firsts)
	}
}

func TestChessClocks(t *testing.T) {
	g := staged{stages: []stage{asks(0, 0), asks(0, 1), asks(0, 0), asks(0, 1)}, traits: game.Traits{Forfeits: true}}
	p := declare(t, g, 2, &tablepb.Clock{ReserveMs: 60_000, IncrementMs: 2000})
	p.wantTurn(1, "[0] 0+60000 phase 0 | 0+60000 true | 0+60000 false")
	p.wait(10_300)
	p.move(0, 1, 100)
	p.wantTurn(0, "[1] 0+60000 phase 0 | 0+51700 false | 0+60000 true")
	p.wait(200)
	p.move(1, 1, 0)
	p.wantTurn(1, "[0] 0+51700 phase 0 | 0+51700 true | 0+61800 false")
	p.wait(51_799)
	if got := describeTurn(p.snapshot(1).Turn); got != "[0] 1+0 phase 0 | 1+0 true | 0+61800 false" {
		t.Errorf("the snapshot has %q", got)
	}
	p.wait(1)
	p.wantLog("seat 0 moved after 10.3s; seat 1 moved after 200ms; late [0]")
	end, view := p.replays(), p.table.Hand().View(game.Public)
	v, r := p.snapshot(1), p.results[0]
	for _, got := range []*wirepb.RoundEnded{end, {Ending: v.Ending, View: v.FinalView}, {Ending: r.Ending, View: r.View}} {
		if got.Ending != wirepb.Ending_ENDING_TIMEOUT || !bytes.Equal(got.View, view) {
			t.Errorf("the round has ended with %v", got)
		}
	}

	p = declare(t, g, 2, &tablepb.Clock{ReserveMs: 60_000, HiddenClocks: true})
	p.wait(10_000)
	p.move(0, 1, 0)
	p.move(1, 1, 0)
	p.wantTurn(1, "[0] 0+60000 phase 0")
}

func TestClockStopsWhenOneOfSeveralSeatsAnswers(t *testing.T) {
	for hidden, want := range map[bool]string{
		false: "[0 2] 0+7000 phase 0 | 0+7000 true | 0+7500 false | 0+7000 true",
		true:  "[0 1 2] 1000+9000 phase 0",
	} {
		p := declare(t, staged{stages: []stage{asks(time.Second, 0, 1, 2)}}, 3, &tablepb.Clock{ReserveMs: 9000, HiddenClocks: hidden})
		p.wait(3000)
		p.move(1, 1, 0)
		p.wantTurn(0, want)
		if got := describeTurn(p.snapshot(2).Turn); !hidden && got != want {
			t.Errorf("the snapshot has %q", got)
		}
		p.replays()
	}
}

// If the game plays on after a timeout, an empty bank must not lock the player out of all later prompts.
func TestTimeoutEarnsTheIncrement(t *testing.T) {
	p := declare(t, staged{stages: []stage{asks(0, 0), asks(0, 0)}}, 2, &tablepb.Clock{ReserveMs: 5000, IncrementMs: 2000})
	p.wait(5000)
	p.wantTurn(1, "[0] 0+2000 phase 0 | 0+2000 true | 0+5000 false")
	p.replays()
}

func TestAutoPlayWithoutAnAnswerLeavesTheDeadline(t *testing.T) {
	type state struct{ Lost bool }
	g := typed.New(typed.Game[state, int, state]{
		Name: "slow", MinSeats: 2, Limit: day,
		Setup:   func(typed.Table) state { return state{} },
		Active:  func(_ *state, seat int) bool { return seat == 0 },
		Move:    func(typed.Table, *state, int, int) error { return nil },
		Moves:   func(*state, int) []int { return []int{1} },
		Timeout: func(_ typed.Table, s *state, _ int) { s.Lost = true },
		View:    func(s *state, _ int) state { return *s },
		Result:  func(s *state) ([]int64, bool) { return []int64{0, 1}, s.Lost },
	})
	p := declare(t, g, 2, &tablepb.Clock{})
	p.wait(23 * 3_600_000)
	p.apply(detachCommand(0, 0))
	p.apply(detachCommand(1, 0))
	if p.wait(3_600_000 - 1); p.table.Over() {
		t.Fatal("the seat has lost before its deadline")
	}
	if p.wait(1); !p.table.Over() {
		t.Fatal("the deadline has moved")
	}
}

func TestMovesDoNotExtendAPhase(t *testing.T) {
	for _, untimed := range []bool{false, true} {
		vote := stage{phase: 6 * time.Second, prompt: game.Prompt{Limit: time.Second, Optional: true}, seats: []int{0, 1}}
		p := declare(t, staged{stages: []stage{vote, {phase: 2 * time.Second, seats: []int{}}, asks(time.Second, 1)}}, 2, &tablepb.Clock{Untimed: untimed})
		if prompt := p.last(1).GetPrompt(); !prompt.GetOptional() || prompt.GetLimitMs() != 0 || !strings.HasPrefix(p.turn(1), "[] 0+0 phase 6000") {
			t.Fatalf("prompt %v, turn %s", prompt, p.turn(1))
		}
		for range 2 {
			p.wait(2500)
			p.move(0, 1, 0)
		}
		if v := p.snapshot(0); v.Turn.GetPhaseMs() != 1000 || !v.Prompt.GetPrompt().GetOptional() {
			t.Fatalf("snapshot %v", v)
		}
		p.wait(2999)
		p.wantLog("seat 0 moved after 2.5s; seat 0 moved after 2.5s; expired")
		if p.last(0).GetClosed() == nil {
			t.Errorf("the optional prompt stays open in the pause: %v", p.last(0))
		}
		p.wait(1)
		if p.wait(3_000_000); p.table.Over() == untimed {
			t.Errorf("untimed %t: %s", untimed, p.log())
		}
		if end := p.replays(); end.Ending != wirepb.Ending_ENDING_PLAYED {
			t.Errorf("ending %v", end.Ending)
		}
	}
}

func TestBotAnswersOneOptionalPromptPerPhase(t *testing.T) {
	vote := stage{phase: time.Hour, prompt: game.Prompt{Optional: true}, seats: []int{0, 1}}
	p := newParty(t, staged{stages: []stage{vote, vote}}, 1, 1, 1, &tablepb.Clock{Declared: true}, func(c *tablepb.Create) { c.Timing.DesertedMs = 1000 })
	p.apply(detachCommand(0, 0))
	for range 100 {
		for _, b := range p.table.BotPrompts() {
			p.apply(&tablepb.Command{Body: &tablepb.Command_Bot{Bot: &tablepb.Bot{Seat: 1, Prompt: b.Number, Move: []byte{1}}}})
		}
		p.wait(20)
	}
	p.wantLog("seat 1 moved after 0s; expired; seat 1 moved after 15ms; expired") // the table is deserted, so it skips the hours
	p.replays()
}

func TestLeaderChangeGivesAShortGrace(t *testing.T) {
	p := declare(t, staged{stages: []stage{asks(day, 0), {phase: time.Minute, seats: []int{}}}}, 2, &tablepb.Clock{})
	p.wait(3_600_000)
	before := state(t, p.table)
	if out := p.apply(tookOver); len(out.Pushes) > 0 || !bytes.Equal(before, state(t, p.table)) {
		t.Fatal("a distant deadline has changed")
	}
	p.wait(23*3_600_000 - 100)
	p.apply(tookOver)
	p.wantTurn(1, "[0] 3000+0 phase 0 | 3000+0 true | 0+0 false")
	if got := p.events[0][len(p.events[0])-2].GetProlonged(); got.GetLimitMs() != 3000 {
		t.Fatalf("the seat is told %v", got)
	}
	p.wait(2999)
	p.wantLog("")
	p.wait(1 + 59_000)
	p.apply(tookOver)
	p.wantTurn(1, "[] 0+0 phase 3000 | 0+0 false | 0+0 false")
	p.wait(2999)
	p.wantLog("late [0]")
	p.replays()
}

// Whatever the wolf does at night, a villager and a spectator receive the same bytes at the same times.
func TestVillagerCannotTellTheWolf(t *testing.T) {
	night := stage{phase: 8 * time.Second, prompt: game.Prompt{Limit: 4 * time.Second, Secret: true}}
	all := asks(3*time.Second, 0, 1, 2, 3)
	whisper := night
	whisper.prompt.Optional = true
	g := staged{stages: []stage{night, all, night, all, whisper, all, night, all}}
	play := func(seed uint64, wolf int) (received []string) {
		p := declare(t, g, 4, &tablepb.Clock{ReserveMs: 2000, IncrementMs: 500}, func(c *tablepb.Create) { c.Spec.Seats[wolf].Data = []byte(`"wolf"`) })
		show, err := table.NewShow(p.table)
		if err != nil {
			t.Fatal(err)
		}
		public, secret := rand.New(rand.NewPCG(seed, 0)), rand.New(rand.NewPCG(seed, uint64(wolf)))
		for heard := 0; !p.table.Over(); p.wait(700) {
			seats := p.table.Message().GetSeats()
			switch seat, what := public.IntN(4), public.IntN(24); {
			case what == 0:
				p.apply(tookOver)
			case what == 1 && seat != 0:
				p.apply(detachCommand(uint32(seat), 0))
			case what < 4:
				p.apply(attachCommand(uint64(seat+1), 1, seats[seat].GetDropped()+uint64(len(seats[seat].GetEvents()))))
			case what < 10 && seats[seat].GetPrompt().GetNumber() != 0 && !seats[seat].GetPrompt().GetSecret():
				p.move(seat, 0, 0)
			}
			if seats[wolf].GetPrompt().GetSecret() && secret.IntN(6) == 0 {
				p.move(wolf, 0, 20*secret.Uint32N(25))
			}
			for ; heard < len(p.events[0]); heard++ {
				received = append(received, fmt.Sprintf("%+v: %v", p.stamps[0][heard], p.events[0][heard]))
			}
			show.Hear(p.table.Watch())
			if err := show.Play(p.now); err != nil {
				t.Fatal(err)
			}
			if seed < 3 {
				received = append(received, fmt.Sprint("snapshot ", p.snapshot(0)))
			}
			received = append(received, fmt.Sprint("spectator has ", len(show.After(0, 0).Items)))
		}
		return append(received, fmt.Sprint(show.After(0, 0)), fmt.Sprint(p.replays()))
	}
	for seed := range uint64(8) {
		want := play(seed, 1)
		for wolf := 2; wolf < 4; wolf++ {
			got := play(seed, wolf)
			for i := range min(len(got), len(want)) {
				if got[i] != want[i] {
					t.Fatalf("seed %d, with the wolf at seat 1:\n%s\nand at seat %d:\n%s", seed, want[i], wolf, got[i])
				}
			}
		}
	}
}

func TestSetupDataStaysOnTheServer(t *testing.T) {
	g := staged{stages: []stage{asks(time.Second, 0)}}
	p := declare(t, g, 2, &tablepb.Clock{}, func(c *tablepb.Create) {
		c.Spec.Data, c.Spec.Seats[1].Data, c.Spec.Key = []byte(`"hush table"`), []byte(`"hush seat"`), "hush key"
	})
	p.wantLog("12 bytes of data")
	p.replays()
	r := p.results[0]
	download, err := table.Withhold(r.Archive)
	if err != nil {
		t.Fatal(err)
	}
	sent := fmt.Sprint(p.events, p.snapshot(0), p.snapshot(1), p.table.PublicView(), string(download))
	if strings.Contains(sent, "hush") || bytes.Contains(r.Archive, []byte("hush key")) || r.BackendKey != "hush key" {
		t.Errorf("key %q; sent: %q", r.BackendKey, sent)
	}
	if _, err := table.Replay(download, g, nil); !errors.Is(err, table.ErrWithheld) {
		t.Errorf("the download replays with %v", err)
	}
	if _, _, err := table.Recorded(r.Archive, func(string) (game.Game, bool) { return g, true }); err == nil {
		t.Error("the hand can be uploaded without its table")
	}
}

func TestTeamsShareTheirPlace(t *testing.T) {
	for name, c := range map[string]struct {
		teams   []uint32
		resign  []int
		scores  []byte
		places  []uint32
		ending  wirepb.Ending
		unrated bool
	}{
		"the best seat loses":   {teams: []uint32{1, 2, 1, 2}, scores: []byte{9, 5, 0, 5}, places: []uint32{3, 1, 3, 1}},
		"uneven teams":          {teams: []uint32{1, 2, 2, 2}, scores: []byte{2, 1, 1, 1}, places: []uint32{1, 2, 2, 2}},
		"a partner plays on":    {teams: []uint32{1, 2, 1, 2}, resign: []int{0}, scores: []byte{0, 1, 9, 1}, places: []uint32{4, 2, 1, 2}},
		"a whole team resigns":  {teams: []uint32{1, 2, 1, 2}, resign: []int{0, 2}, places: []uint32{3, 1, 3, 1}, ending: wirepb.Ending_ENDING_RESIGNATION},
		"one team plays on":     {teams: []uint32{1, 1, 1, 1}, resign: []int{0}, scores: []byte{0, 1, 2, 3}, places: []uint32{4, 1, 1, 1}},
		"the game says unrated": {teams: []uint32{1, 2, 1, 2}, scores: []byte{255, 0, 0, 0}, places: []uint32{1, 3, 1, 3}, unrated: true},
	} {
		t.Run(name, func(t *testing.T) {
			p := declare(t, staged{stages: []stage{asks(time.Minute, 0, 1, 2, 3)}}, 4, &tablepb.Clock{}, func(create *tablepb.Create) {
				for seat, team := range c.teams {
					create.Spec.Seats[seat] = &linkpb.Seat{Player: uint64(seat + 1), Team: team}
				}
			})
			for _, seat := range c.resign {
				p.resign(seat)
			}
			for seat, score := range c.scores {
				if !slices.Contains(c.resign, seat) {
					p.move(seat, score, 0)
				}
			}
			p.finish()
			end, r := p.last(1).GetRoundEnded(), p.results[0]
			if !slices.Equal(end.Places, c.places) || !slices.Equal(p.snapshot(1).Places, c.places) || end.Ending != max(c.ending, wirepb.Ending_ENDING_PLAYED) {
				t.Errorf("%v, want the places %v", end, c.places)
			}
			if fmt.Sprint(r.Places, r.Teams) != fmt.Sprint(c.places, c.teams) || r.Practice != c.unrated || end.Unrated != c.unrated {
				t.Errorf("settled with the places %v and teams %v, unrated %t", r.Places, r.Teams, r.Practice)
			}
			if want := fmt.Sprintf("player 2 of team %d", c.teams[1]); !strings.Contains(string(end.View), want) {
				t.Errorf("the rules have not seen %q: %s", want, end.View)
			}
		})
	}
}

func TestCanceledRoundHasItsLastView(t *testing.T) {
	p := declare(t, staged{stages: []stage{{phase: time.Minute, seats: []int{0}}}}, 2, &tablepb.Clock{})
	view := p.table.Hand().View(game.Public)
	p.apply(&tablepb.Command{Body: &tablepb.Command_End{End: &tablepb.End{Reason: "canceled"}}})
	_, due := p.table.NextDeadline()
	if end := p.last(0).GetRoundEnded(); end.GetEnding() != wirepb.Ending_ENDING_VOIDED || !bytes.Equal(end.View, view) || due {
		t.Errorf("%v, a deadline remains: %t", end, due)
	}
}
