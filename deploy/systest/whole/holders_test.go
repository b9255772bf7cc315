package whole

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"teahouse/deploy/systest/internal/rockets"
	"teahouse/node/host"
	"teahouse/pkg/game"
)

func withRockets(c *host.Config) { c.Games = []game.Game{rockets.New()} }

// TestScriptsHoldInventories in package systest does the same for JavaScript and Python.
func TestInventoryHasOneHolder(t *testing.T) {
	simulate(t, 1, 1, 1, withRockets, func(w *world) {
		ctx, cancel := context.WithTimeout(w.t.Context(), patience)
		defer cancel()
		guests, leave := w.guests(3)
		defer leave()
		rockets.Check(ctx, w.t, func() *rockets.Player {
			defer func() { guests = guests[1:] }()
			return rockets.NewPlayer(guests[0], w.operator, "rockets")
		})
	})
}

// writers is what the writers of one run share.
type writers struct {
	t     *testing.T
	ctx   context.Context
	stop  atomic.Bool
	holds atomic.Bool // a match has been refused while the player had only matches, so the game's matches hold inventories

	mu       sync.Mutex
	outcomes map[string]int
}

// note counts an outcome, and fails the test unless it is a success or one of the allowed refusals.
func (ws *writers) note(what any, err error, allowed ...error) {
	if err != nil && !slices.Contains(allowed, err) {
		ws.t.Errorf("%s: %v", what, err)
		ws.stop.Store(true)
	}
	ws.mu.Lock()
	defer ws.mu.Unlock()
	ws.outcomes[fmt.Sprint(what, ": ", err)]++
}

func pause(r *rand.Rand) { time.Sleep(time.Duration(r.IntN(2500)) * time.Millisecond) }

// trade draws the actions of the shop or of a backend. The first adding of them only add, so they must never be refused.
func (ws *writers) trade(r *rand.Rand, write func(context.Context, rockets.Action) error, adding int, actions ...rockets.Action) {
	for !ws.stop.Load() {
		pause(r)
		i := r.IntN(len(actions))
		if i < adding {
			ws.note(actions[i], write(ws.ctx, actions[i]))
		} else {
			ws.note(actions[i], write(ws.ctx, actions[i]), rockets.ErrHeld, rockets.ErrRejected)
		}
	}
}

// play starts and finishes tables in random order. Only a rocket at a table that had no hold may forfeit its round.
func (ws *writers) play(r *rand.Rand, p *rockets.Player, matches []game.TableID) {
	held := make(map[game.TableID]bool)
	finish := func(kind string, id game.TableID) {
		var move rockets.Action
		err := p.Play(ws.ctx, id, func(rocket bool) rockets.Action {
			pause(r)
			move = []rockets.Action{rockets.Walk, rockets.Run}[r.IntN(2)]
			if rocket && r.IntN(4) > 0 {
				move = rockets.Rocket
			}
			return move
		})
		if move == rockets.Rocket && !held[id] {
			ws.note(kind+" "+string(move), err, rockets.ErrForfeited)
		} else {
			ws.note(kind+" "+string(move), err)
		}
	}
	for !ws.stop.Load() || len(matches) > 0 {
		pause(r)
		if len(matches) > 0 && (ws.stop.Load() || r.IntN(2) == 0) {
			i := r.IntN(len(matches))
			finish("match", matches[i])
			matches = slices.Delete(matches, i, i+1)
			continue
		}
		correspondence, holds := r.IntN(2) == 0, ws.holds.Load()
		id, err := p.Open(ws.ctx, correspondence)
		ws.note(fmt.Sprint("start, correspondence ", correspondence), err, rockets.ErrHeld)
		held[id] = holds
		switch {
		case errors.Is(err, rockets.ErrHeld) && len(matches) == 0:
			ws.t.Error("an inventory is held without a table")
		case err != nil:
			ws.holds.Store(true)
		case holds && len(matches) > 0:
			ws.t.Error("an inventory has two holders")
		case correspondence:
			matches = append(matches, id)
		default:
			finish("table", id)
		}
	}
}

// write lets all four writers loose on the inventories of a few players, while each node and the database fail in turn.
func (w *world) write(seed uint64) map[string]int {
	ctx, cancel := context.WithTimeout(w.t.Context(), 10*time.Minute)
	defer cancel()
	guests, leave := w.guests(4)
	defer leave()
	ws := &writers{t: w.t, ctx: ctx, outcomes: make(map[string]int)}
	var players []*rockets.Player
	early := make([][]game.TableID, len(guests)) // these begin before any hand has spent
	for i, c := range guests {
		players = append(players, rockets.NewPlayer(c, w.operator, "rockets"))
		for range 3 {
			id, err := players[i].Open(ctx, true)
			w.must(err)
			early[i] = append(early[i], id)
		}
	}
	var writing sync.WaitGroup
	for i, p := range players {
		source := func(writer int) *rand.Rand { return rand.New(rand.NewPCG(seed, uint64(3*i+writer))) }
		writing.Go(func() { ws.play(source(0), p, early[i]) })
		writing.Go(func() { ws.trade(source(1), p.Shop, 1, rockets.Bonus, rockets.Sell, rockets.Sell, rockets.Buy) })
		writing.Go(func() {
			ws.trade(source(2), p.Write, 3, rockets.Credit, rockets.Credit, rockets.Deliver, rockets.Revoke, rockets.Revoke)
		})
	}
	victims := append(slices.Clone(w.nodes), databaseHost)
	for _, i := range w.rand.Perm(len(victims)) {
		time.Sleep(4*time.Second + time.Duration(w.rand.Int64N(int64(2*time.Second))))
		w.kill(victims[i])
		time.Sleep(4 * time.Second)
		w.start(victims[i])
		w.rest()
	}
	ws.stop.Store(true)
	writing.Wait()
	for _, p := range players {
		w.must(p.Write(ctx, rockets.Credit))
		w.must(p.Shop(ctx, rockets.Buy)) // no hold is left
		w.must(p.Audit(ctx))
	}
	return ws.outcomes
}

// Each inventory ends as the sum of the writes that were accepted, and no rocket is spent twice.
func TestFourWritersThroughFailovers(t *testing.T) {
	seeds := uint64(1)
	if os.Getenv("TEAHOUSE_SLOW") != "" {
		seeds = 3
	}
	outcomes := make(map[string]int)
	for seed := range seeds {
		simulate(t, seed, 3, 1, withRockets, func(w *world) { maps.Copy(outcomes, w.write(seed)) })
	}
	t.Log(outcomes)
	held := ": " + rockets.ErrHeld.Error()
	for _, outcome := range []string{"match rocket: <nil>", "bonus: <nil>", "deliver: <nil>", "sell" + held, "revoke" + held} {
		if outcomes[outcome] == 0 {
			t.Errorf("no writer has met %q", outcome)
		}
	}
}
