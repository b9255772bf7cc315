package playground

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/game/gamepipe"
	"teahouse/pkg/game/typed"
)

const serveArgument = "serve-test-games"

// The test binary is also the author's program.
func TestMain(m *testing.M) {
	if len(os.Args) == 2 && os.Args[1] == serveArgument {
		_ = gamepipe.Serve(os.Stdin, os.Stdout, []game.Game{bidding(1)})
		return
	}
	os.Exit(m.Run())
}

type bids struct {
	Secrets []int   // by seat
	Totals  []int64 // by seat
	Moves   int
	Pause   bool
	Elapsed time.Duration
	Data    string
	Earlier []int64 // the totals of the round's earlier hands
	Carried string
}

// bidding is a game in which the seats take turns to add 1 to 3, times a factor, to their totals. There is a pause after the
// fourth move, and the sixth ends it. With the factor 0, a bid of 3 is rejected. Bids above 3 are faults.
func bidding(factor int64) game.Game {
	return typed.New(typed.Game[bids, int64, map[string]any]{
		Name: "bidding", MinSeats: 2, MaxSeats: game.MaxSeats, Limit: time.Hour, Reserve: time.Hour,
		Setup: func(t typed.Table) bids {
			s := bids{Totals: make([]int64, t.Seats), Data: string(t.Data) + string(t.Players[1].Data)}
			s.Earlier, s.Carried = t.Totals, string(t.Carried)
			for range t.Seats {
				s.Secrets = append(s.Secrets, 1e8+t.Rand.IntN(1e8))
			}
			return s
		},
		Validate: func(t typed.Table) error {
			if string(t.Data) == `"bad"` {
				return errors.New("bad data")
			}
			return nil
		},
		Active: func(s *bids, seat int) bool { return !s.Pause && s.Moves%len(s.Totals) == seat },
		Move: func(t typed.Table, s *bids, seat int, bid int64) error {
			switch {
			case bid < 1, bid == 3 && factor == 0:
				return errors.New("too low")
			case bid == 4:
				panic("four is unlucky")
			case bid == 5:
				time.Sleep(time.Hour)
			case bid == 6:
				os.Exit(3)
			}
			s.Totals[seat] += bid * factor
			s.Moves++
			s.Pause, s.Elapsed = s.Moves == 4, t.Elapsed
			return nil
		},
		Bot: func(map[string]any, []int64, *rand.Rand) int64 { return 2 },
		Phase: func(s *bids) typed.Phase {
			if s.Pause {
				return typed.Phase{Key: "pause", Limit: time.Minute}
			}
			return typed.Phase{}
		},
		Expire: func(_ typed.Table, s *bids) { s.Pause = false },
		View: func(s *bids, seat int) map[string]any {
			if seat == game.Public {
				return map[string]any{"totals": s.Totals}
			}
			return map[string]any{"totals": s.Totals, "secret": fmt.Sprint(s.Secrets[seat])}
		},
		Result: func(s *bids) ([]int64, bool) { return s.Totals, s.Moves == 6 },

		SignalTo: func(s *bids, seat int) []int {
			return [][]int{{1, game.Public}, nil}[min(1, seat+s.Moves%2)] // only seat 0 signals, and only after an even number of moves
		},
		Carry:     func(t typed.Table, _ *bids) any { return t.Hand },
		RoundOver: func(t typed.Table, _ *bids) bool { return t.Totals[0] >= 18 },
		Finished:  func(s *bids, seat int) bool { return s.Earlier[seat]+s.Totals[seat] >= 18 },
	})
}

// edited is the source of a game whose factor the author changes.
type edited struct{ factor atomic.Int64 }

func (e *edited) Build() string { return strconv.FormatInt(e.factor.Load(), 10) }
func (e *edited) Close() error  { return nil }

func (e *edited) Games(context.Context) ([]game.Game, error) {
	return []game.Game{bidding(e.factor.Load())}, nil
}

func original() *edited {
	e := new(edited)
	e.factor.Store(1)
	return e
}
