package playground

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/gamecase"
	"teahouse/pkg/wire/wirepb"
)

// author drives a session as a game's author would. No timer runs; wait advances the time.
type author struct {
	*testing.T
	s *session
}

func newAuthor(t *testing.T, from Source, log *console) author {
	s, err := newSession(t.Context(), []Source{from}, log, "")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.close() })
	return author{t, s}
}

func (a author) do(c command) string {
	a.Helper()
	path, err := a.s.do(a.Context(), c)
	if err != nil {
		a.Fatalf("%+v: %v", c, err)
	}
	return path
}

func (a author) try(seat int, bid any) error {
	return a.s.playLocked(a.Context(), action{op: gamecase.Move, seat: seat, move: fmt.Append(nil, bid)}, false)
}

// bid makes moves for the seats in turn.
func (a author) bid(all ...int) {
	a.Helper()
	for _, bid := range all {
		if err := a.try(a.state().Moves%a.s.setup.Seats, bid); err != nil {
			a.Fatal(err)
		}
	}
}

// wait lets time pass.
func (a author) wait(d time.Duration) {
	a.s.run.since = a.s.run.since.Add(-d)
	a.s.tick(a.Context())
}

func (a author) state() (s bids) {
	a.Helper()
	if err := json.Unmarshal([]byte(a.s.overview().State), &s); err != nil {
		a.Fatal(err, a.s.failure)
	}
	return s
}

func (a author) expect(position, moves int, totals ...int64) {
	a.Helper()
	if o := a.s.overview(); o.Position != position || len(o.Moves) != moves || !slices.Equal(a.state().Totals, totals) {
		a.Fatalf("got position %d of %+v and the state %s, want %d of %d and the totals %v", o.Position, o.Moves, o.State, position, moves, totals)
	}
}

// save saves the position, and replays it with the given rules.
func (a author) save(name string, g game.Game) (*gamecase.Case, error) {
	a.Helper()
	c, err := gamecase.Read(a.do(command{Do: "save", Name: name}))
	if err != nil {
		a.Fatal(err)
	}
	return c, c.Replay(g)
}

func TestNextHand(t *testing.T) {
	a := newAuthor(t, original(), new(console))
	a.s.cases = t.TempDir()
	refused := func(want string) {
		t.Helper()
		if _, err := a.s.do(t.Context(), command{Do: "next"}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
	playHand := func() {
		a.bid(3, 1, 3, 1)
		a.do(command{Do: "timeout"})
		a.bid(3, 1)
	}
	refused("not over")
	playHand()
	a.do(command{Do: "next"})
	if s := a.state(); !slices.Equal(s.Earlier, []int64{9, 3}) || s.Carried != "1" || a.s.setup.Dealer != 1 {
		t.Errorf("the second hand starts with %+v and the dealer %d", s, a.s.setup.Dealer)
	}
	playHand()
	if seats := a.s.overview().Seats; seats[0].Status != "finished, score 9" || seats[1].Status != "score 3" {
		t.Errorf("the seats are %+v", seats)
	}
	refused("the round is over")
	if c, err := a.save("last", bidding(1)); err != nil || string(c.Carry) != "2" || c.RoundOver == nil || !*c.RoundOver {
		t.Errorf("the case is %+v: %v", c, err)
	}
}

func TestGoingBackAndSavedRules(t *testing.T) {
	rules := original()
	a := newAuthor(t, rules, new(console))
	secrets := a.state().Secrets
	a.wait(90 * time.Minute)
	a.bid(1, 3, 2)
	reserve := func() uint32 { return a.s.run.publicView().GetTurn().GetClocks()[0].GetReserveMs() }
	a.do(command{Do: "go", Position: 1})
	a.expect(1, 3, 1, 0)
	if left := time.Duration(reserve()) * time.Millisecond; left > 31*time.Minute || left < 20*time.Minute || a.state().Elapsed < 90*time.Minute {
		t.Errorf("going back has left a reserve of %v after a move that took %v", left, a.state().Elapsed)
	}

	if err := a.try(1, 0); !rejected(err) {
		t.Errorf("an illegal move gives %v", err)
	}
	a.do(command{Do: "bot", Seat: 1, On: true})
	a.wait(3 * time.Hour)
	a.expect(1, 3, 1, 0) // neither the illegal move nor the bot has dropped the later moves
	a.do(command{Do: "go", Position: 3})
	a.expect(3, 3, 3, 3)

	rules.factor.Store(0)
	a.wait(0)
	a.expect(1, 3, 0, 0)
	if got := a.s.overview().Moves[1].Failure; !strings.Contains(got, "too low") {
		t.Errorf("the move that is now illegal has the failure %q", got)
	}
	rules.factor.Store(10)
	a.wait(0)
	a.expect(3, 3, 30, 30)

	a.do(command{Do: "go", Position: 1})
	a.do(command{Do: "continue"})
	a.wait(time.Second)
	a.expect(2, 2, 10, 20)
	if !slices.Equal(a.state().Secrets, secrets) {
		t.Error("the random numbers have changed")
	}
}

func TestDeadlinesWaitForTheAuthor(t *testing.T) {
	t.Chdir(t.TempDir())
	a := newAuthor(t, original(), new(console))
	a.wait(3 * time.Hour)
	a.expect(0, 0, 0, 0)
	a.do(command{Do: "timeout"})
	a.expect(1, 1, 2, 0)
	a.do(command{Do: "enforce", On: true})
	a.wait(time.Hour)
	a.expect(1, 1, 2, 0) // the seat is using its time bank
	a.wait(time.Hour + time.Minute)
	a.expect(2, 2, 2, 2)
	a.do(command{Do: "enforce"})
	a.bid(1, 1)
	a.wait(2 * time.Minute) // no seat has a prompt in the pause
	a.bid(3, 1)
	a.expect(7, 7, 6, 4)
	if o := a.s.overview(); !o.Over || o.Seats[0].Status != "score 6" || o.Moves[0].Text != "seat 0 times out" || o.Moves[4].Text != "the phase ends" {
		t.Errorf("at the end: %+v", o)
	}
	if c, err := a.save("whole", bidding(1)); err != nil || !slices.Equal(c.Scores, []int64{6, 4}) {
		t.Errorf("%+v: %v", c, err)
	}
	if _, err := a.save("other-rules", bidding(2)); err == nil {
		t.Error("the case passes with other rules")
	}
}

func TestLargestTableWithDataAndAResignation(t *testing.T) {
	t.Chdir(t.TempDir())
	a := newAuthor(t, original(), new(console))
	setup := gamecase.Case{Game: "bidding", Seats: game.MaxSeats, Data: []byte(`"bad"`), SeatData: make([]json.RawMessage, game.MaxSeats)}
	if _, err := a.s.do(t.Context(), command{Do: "new", Setup: setup}); err == nil || a.s.setup.Seats != 2 {
		t.Fatalf("a refused setup gives %v", err)
	}
	setup.Data, setup.SeatData[1] = []byte("1"), []byte("2")
	a.do(command{Do: "new", Setup: setup})
	if err := a.s.playLocked(t.Context(), action{op: gamecase.Resign, seat: 0}, false); err != nil {
		t.Fatal(err)
	}
	a.wait(time.Second)
	a.do(command{Do: "go", Position: 2})
	if o := a.s.overview(); a.state().Data != "12" || o.Moves[1].Text != "auto-play answers for seat 0" || o.Seats[1].Status != "to move" {
		t.Errorf("%+v", o)
	}
	if c, err := a.save("resigned", bidding(1)); err != nil || len(c.Steps) != 2 {
		t.Errorf("%+v: %v", c, err)
	}
}

func TestGoProgramSurvivesItsFaults(t *testing.T) {
	binary, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	log := new(console)
	p := watchProgram(Config{Binary: binary, Argument: serveArgument}, log)
	p.timeout = time.Minute
	a := newAuthor(t, p, log)
	a.wait(time.Minute)
	a.bid(1)
	if err := a.try(1, 0); !rejected(err) || detailOf(err) != "too low" || a.state().Elapsed < time.Minute {
		t.Errorf("an illegal move gives %v in the state %+v", err, a.state())
	}
	for _, fault := range []struct {
		bid  int
		want string
	}{{5, "did not answer"}, {6, "exit status 3"}, {4, "panic: four is unlucky\n" + "teahouse/deploy/internal/playground.bidding"}} {
		if fault.bid == 5 {
			p.process.timeout = 50 * time.Millisecond // only for this process; its replacement gets the default
		}
		err := a.try(1, fault.bid)
		a.expect(1, 2, 1, 0)
		if got := a.s.overview().Moves[1].Failure; err == nil || !strings.Contains(got, fault.want) {
			t.Errorf("the bid %d gives %v and the failure %q", fault.bid, err, got)
		}
	}
	if c, err := a.save("panic", bidding(1)); err == nil || !strings.Contains(err.Error(), "step 2, seat 1 plays 4: panic") || c.State != nil {
		t.Errorf("the case of a fault is %+v and gives %v", c, err)
	}
	a.do(command{Do: "timeout"})
	a.bid(1, 1)
	a.do(command{Do: "timeout"})
	a.expect(5, 5, 2, 3)
	if _, err := a.save("pause", bidding(1)); err != nil {
		t.Error(err)
	}
}

const counterSource = `package main

import (
	"os"

	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/game/gamepipe"
)

type state struct{ Totals []int64 }

func main() {
	gamepipe.Serve(os.Stdin, os.Stdout, []game.Game{typed.New(typed.Game[state, int64, state]{
		Name: "counter", MinSeats: 1,
		Setup:  func(typed.Table) state { return state{[]int64{0}} },
		Active: func(*state, int) bool { return true },
		Move:   func(_ typed.Table, s *state, _ int, n int64) error { s.Totals[0] += %s; return nil },
		View:   func(s *state, _ int) state { return *s },
		Result: func(*state) ([]int64, bool) { return nil, false },
	})})
}
`

func TestSavedGoSourceIsCompiled(t *testing.T) {
	if os.Getenv("TEAHOUSE_SLOW") == "" {
		t.Skip("TEAHOUSE_SLOW is not set")
	}
	binary, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	teahouse, dir := moduleRoot("."), t.TempDir()
	write := func(name, content string) {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	version := strings.TrimPrefix(runtime.Version(), "go")
	write("go.mod", "module counter\ngo 1.27\n")
	write("go.work", fmt.Sprintf("go %s\nuse .\nuse %q\n", version, teahouse))
	log := new(console)
	p := watchProgram(Config{Binary: binary, Argument: serveArgument, Build: dir}, log)
	p.timeout = time.Minute
	a := newAuthor(t, p, log)
	save := func(expression, want string) {
		t.Helper()
		mark := log.mark()
		write("main.go", fmt.Sprintf(counterSource, expression))
		for ; ; time.Sleep(tickInterval) {
			a.s.tick(t.Context())
			if lines := log.since(mark); len(lines) > 1 { // the first announces the build
				if !strings.Contains(lines[1].Text, want) {
					t.Fatalf("after saving %s: %+v", expression, lines)
				}
				return
			}
		}
	}
	save("n", "Loaded")
	a.do(command{Do: "new", Setup: gamecase.Case{Game: "counter", Seats: 1}})
	a.bid(1, 2)
	save("m", "undefined: m")
	a.bid(3)
	a.expect(3, 3, 6)
	save("n * 100", "Loaded")
	a.expect(3, 3, 600)
	if got, want := a.do(command{Do: "save", Name: "a"}), filepath.Join(dir, "testdata/a.case.json"); got != want {
		t.Errorf("the case is %s, want %s", got, want)
	}
}

func TestKeptSignalsHaveALimitUntilTheyAreCleared(t *testing.T) {
	s := newAuthor(t, original(), new(console)).s
	stroke := &wirepb.Signal{Value: []byte(strings.Repeat("1", maxSignal)), Keep: true}
	for n := range maxKept / maxSignal {
		if reason := s.signalLocked(0, stroke); reason != 0 {
			t.Fatalf("signal %d is dropped: %v", n, reason)
		}
	}
	if full, live := s.signalLocked(0, stroke), s.signalLocked(0, &wirepb.Signal{Value: stroke.Value}); full != wirepb.SignalsDropped_KEPT_FULL || live != 0 {
		t.Errorf("at a full table a kept signal gets %v, and a live one %v", full, live)
	}
	s.signalLocked(0, &wirepb.Signal{Clear: true})
	if reason := s.signalLocked(0, stroke); reason != 0 {
		t.Errorf("after a clear: %v", reason)
	}
}
