package systest

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/game/typed/typedtest"
	"teahouse/pkg/wire/wirepb"
)

// The largest game has the most seats, and its state, views and moves are within 64 bytes of their limits. The seats take
// turns to replace the next cell of a map, until one sends the move "end". testdata/largest.py has the same rules.
const (
	cellBytes = 64
	mapBytes  = budget.State - cellBytes
)

// blankMap is the map at the deal, and playedMap the source of all moves. Neither can be compressed much.
var blankMap, playedMap = cells("blank"), cells("played")

func cells(seed string) func() string {
	return sync.OnceValue(func() string {
		var all []byte
		for i := range mapBytes / cellBytes {
			all = fmt.Appendf(all, "%x", sha256.Sum256(fmt.Append(nil, seed, i)))
		}
		return string(all)
	})
}

type mapState struct {
	Turn int
	Map  string
	Over bool
}

// bonusState is the state of version 2.
type bonusState struct {
	mapState
	Bonus int
}

type mapView struct {
	Seat int    `json:"seat"`
	Turn int    `json:"turn"`
	Map  string `json:"map"`
}

// ownGames returns the Go games of this process. The test binary stands for a release of the largest game if it is started
// under that release's name.
func ownGames() []game.Game {
	switch filepath.Base(os.Args[0]) {
	case withSprints:
		return sprints()
	case raceFirst, raceAdded, raceRenamed:
		return []game.Game{raceRelease(filepath.Base(os.Args[0]))}
	case onceFirst:
		return []game.Game{once(1)}
	case onceSecond:
		return []game.Game{once(2)}
	case withQuiz:
		return []game.Game{typedtest.Quiz()}
	case "largest-1":
		return []game.Game{typed.New(largestGame(func(s *mapState) *mapState { return s }))}
	case "largest-2":
		def := largestGame(func(s *bonusState) *mapState { return &s.mapState })
		def.Version, def.Options = 2, []game.Option{typed.Number("bonus", 1, 0, 9)}
		def.Setup = func(t typed.Table) bonusState {
			s := bonusState{mapState: mapState{Map: blankMap()}}
			if t.Version >= 2 {
				s.Bonus = t.Int("bonus")
			}
			return s
		}
		def.Result = func(s *bonusState) ([]int64, bool) { return mapScores(1 + s.Bonus), s.Over }
		return []game.Game{typed.New(def)}
	}
	return nil
}

// largestGame returns version 1 of the test game for the state type S. core returns the mapState within an S.
func largestGame[S any](core func(*S) *mapState) typed.Game[S, string, mapView] {
	return typed.Game[S, string, mapView]{
		Name: "compiled", MinSeats: game.MaxSeats, OpenReplays: true,
		Setup:  func(typed.Table) (s S) { core(&s).Map = blankMap(); return s },
		Active: func(s *S, seat int) bool { return core(s).Turn%game.MaxSeats == seat },
		Move: func(_ typed.Table, state *S, _ int, move string) error {
			s := core(state)
			if s.Over = move == "end"; !s.Over {
				at := s.Turn * cellBytes
				s.Map, s.Turn = s.Map[:at]+move[:cellBytes]+s.Map[at+cellBytes:], s.Turn+1
			}
			return nil
		},
		View:   func(s *S, seat int) mapView { return mapView{seat, core(s).Turn, core(s).Map} },
		Result: func(s *S) ([]int64, bool) { return mapScores(1), core(s).Over },
	}
}

func mapScores(first int) []int64 {
	return append([]int64{int64(first)}, make([]int64, game.MaxSeats-1)...)
}

// turnOf returns the turn of a view, and checks that the view is the seat's, with exactly the moves before that turn.
func turnOf(view []byte, seat int) (turn int, err error) {
	head, rest, _ := bytes.Cut(view, []byte(`"map":"`))
	if _, err := fmt.Sscanf(string(head), fmt.Sprintf(`{"seat":%d,"turn":%%d,`, seat), &turn); err != nil {
		return 0, fmt.Errorf("seat %d got the view %.40q", seat, view)
	}
	at := turn * cellBytes
	if len(rest) != mapBytes+len(`"}`) || string(rest[:at]) != playedMap()[:at] || string(rest[at:mapBytes]) != blankMap()[at:] {
		return 0, fmt.Errorf("seat %d got a wrong map at turn %d", seat, turn)
	}
	return turn, nil
}

// largeTable is a table of the largest game with a client at each seat.
type largeTable struct {
	game  string
	id    game.TableID
	seats []*largeSeat

	moves     atomic.Int64 // acknowledged moves
	allowed   atomic.Int64 // number of the first turn that the seats may not play yet
	pause     atomic.Int64 // pause before each move, as a time.Duration
	ending    atomic.Bool  // the move at turn number allowed ends the hand
	abandoned atomic.Bool  // no seat moves again
	playing   atomic.Int64 // seats that have not been released
}

// largeSeat belongs to its goroutine until the seat is released.
type largeSeat struct {
	*client.Client
	cfg      client.Config
	pushed   atomic.Int64           // bytes of the table's pushes since the last reload
	snapshot atomic.Uint64          // number of the latest snapshot since the last reload
	doing    atomic.Pointer[string] // current activity, reported if the table stalls

	voided bool
	reason string
	totals []int64
}

// openLarge seats new players at a table of a game. They play as far as the table's fields allow.
func openLarge(t *testing.T, addr, name string) *largeTable {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), stall)
	defer cancel()
	lt := &largeTable{game: name}
	for i := range game.MaxSeats {
		s := &largeSeat{cfg: client.Config{Addr: addr, WholeViews: i%2 != 0, BackoffMax: time.Second}}
		s.cfg.Hooks.Received = s.countPush
		s.does("attaches")
		if err := s.dial(ctx); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { s.Close() })
		if _, err := s.Join(ctx, &wirepb.JoinRequest{Queue: name}); err != nil {
			t.Fatal(err)
		}
		lt.seats = append(lt.seats, s)
	}
	var all sync.WaitGroup
	t.Cleanup(all.Wait)
	for _, s := range lt.seats {
		id, err := s.WaitMatched(ctx)
		if err != nil || lt.id != 0 && id != lt.id {
			t.Fatalf("%s: matched to %v beside %v: %v", name, id, lt.id, err)
		}
		lt.id = id
	}
	lt.playing.Store(game.MaxSeats)
	for _, s := range lt.seats {
		all.Go(func() {
			if err := s.play(t.Context(), lt); err != nil && t.Context().Err() == nil {
				t.Errorf("%s table %v, a client that %s: %v", name, lt.id, *s.doing.Load(), err)
			}
			lt.playing.Add(-1)
		})
	}
	return lt
}

func (lt *largeTable) String() string {
	lines := []string{fmt.Sprintf("%s table %v has %d of %d moves", lt.game, lt.id, lt.moves.Load(), lt.allowed.Load())}
	for _, s := range lt.seats {
		lines = append(lines, *s.doing.Load())
	}
	return strings.Join(lines, "\n\t")
}

func (s *largeSeat) does(format string, args ...any) {
	s.doing.Store(new(fmt.Sprintf(format, args...)))
}

// countPush adds a push to the cost of the last reload, unless it repeats a snapshot. The gateway attaches a second time if the
// leader changes during an attach, and both answers bring a snapshot. Another seat's event may lie between them.
func (s *largeSeat) countPush(e *wirepb.Envelope) {
	push := e.GetPush()
	if push.GetKind() == wirepb.Push_SNAPSHOT {
		previous := s.snapshot.Swap(push.Number)
		if previous != 0 {
			return
		}
	}
	s.pushed.Add(int64(len(push.GetPayload())))
}

func (s *largeSeat) dial(ctx context.Context) error {
	c, err := client.Dial(ctx, s.cfg)
	if err == nil {
		s.Client = c
	}
	return err
}

// errReload ends a connection's play, as if the player reloaded the page.
var errReload = errors.New("reload")

// play returns when the table has released the seat.
func (s *largeSeat) play(ctx context.Context, lt *largeTable) error {
	for reloaded := -1; ; {
		table, err := s.Attach(ctx, lt.id)
		if err != nil {
			return err
		}
		if reloaded, err = s.follow(ctx, lt, table, reloaded); err != errReload {
			return err
		}
		s.does("reloads at turn %d", reloaded)
		s.cfg.Token = s.Token()
		s.Close()
		s.pushed.Store(0)
		s.snapshot.Store(0)
		if err := s.dial(ctx); err != nil {
			return err
		}
	}
}

// follow checks every view and answers the prompts. At every fifth turn it first returns errReload.
func (s *largeSeat) follow(ctx context.Context, lt *largeTable, table *client.Table, reloaded int) (turn int, err error) {
	var answered uint64
	for {
		e, err := table.Receive(ctx)
		if err != nil {
			return turn, err
		}
		view, prompt := e.Event.GetGame(), uint64(0)
		switch ended := e.Event.GetRoundEnded(); {
		case e.View != nil:
			view, prompt = e.View.Game, e.View.GetPrompt().GetNumber()
			s.voided, s.reason, s.totals = e.View.Voided, e.View.Reason, e.View.Totals
		case ended != nil:
			s.voided, s.reason, s.totals = ended.Voided, ended.Reason, ended.Totals
		case e.Event.GetPrompt() != nil:
			prompt = e.Number
		}
		if e.View.GetReleased() || e.Event.GetReleased() != nil {
			s.does("is released")
			return turn, table.Leave(ctx)
		}
		if len(view) > 0 {
			before := turn
			if turn, err = turnOf(view, table.Seat()); err != nil {
				return turn, err
			} else if turn < max(before, reloaded) {
				return turn, fmt.Errorf("the turn went back to %d", turn)
			}
		}
		s.does("has seat %d and waits at turn %d after event %d (%T)", table.Seat(), turn, e.Number, e.Event.GetBody())
		if prompt <= answered {
			continue
		}
		if bytes := s.pushed.Load(); turn == reloaded && bytes > 2*budget.View {
			return turn, fmt.Errorf("the reload took %d bytes", bytes)
		}
		s.does("has seat %d and is prompted at turn %d", table.Seat(), turn)
		for int64(turn) >= lt.allowed.Load() && !lt.ending.Load() && !lt.abandoned.Load() && ctx.Err() == nil {
			time.Sleep(20 * time.Millisecond)
		}
		if lt.abandoned.Load() {
			continue
		}
		if turn%5 == 1 && turn != reloaded {
			return turn, errReload
		}
		time.Sleep(time.Duration(lt.pause.Load()))
		move := playedMap()[turn*cellBytes:][:budget.Move-len(`""`)]
		if int64(turn) >= lt.allowed.Load() {
			move = "end"
		}
		s.does("has seat %d and moves at turn %d", table.Seat(), turn)
		if _, err := table.Move(ctx, prompt, []byte(`"`+move+`"`)); err != nil {
			return turn, err
		}
		answered = prompt
		lt.moves.Add(1)
	}
}
