package whole

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"teahouse/node/host"
	"teahouse/pkg/admin/health"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/wire/wirepb"
)

// lamplight has one move, which burns that many lamps. A request replaces the inventory.
func lamplight() game.Game {
	return typed.New(typed.Game[[]int64, int64, struct{}]{
		Name: "lamplight", MinSeats: 1, Hands: 1,
		Inventory: &typed.Inventory{
			Initial: map[string]int{"lamps": 5}, Fill: true,
			Change: func(_, request json.RawMessage) (json.RawMessage, error) { return request, nil },
		},
		Setup:  func(typed.Table) []int64 { return nil },
		Active: func(*[]int64, int) bool { return true },
		Moves:  func(*[]int64, int) []int64 { return []int64{1, 2} },
		Move:   func(_ typed.Table, s *[]int64, _ int, lamps int64) error { *s = []int64{lamps}; return nil },
		View:   func(*[]int64, int) struct{} { return struct{}{} },
		Result: func(s *[]int64) ([]int64, bool) { return *s, *s != nil },
		AfterHand: func(_ typed.Table, _ *[]int64, e game.Ending) typed.Outcome {
			return typed.Outcome{Changes: []typed.InventoryChange{{Add: map[string]int64{"lamps": -e.Scores[0]}}}}
		},
	})
}

func TestValuesAreFilledJudgedByValueOrReported(t *testing.T) {
	simulate(t, 1, 1, 1, func(c *host.Config) { c.Games = []game.Game{lamplight()} }, func(w *world) {
		ctx := w.t.Context()
		players, leave := w.guests(1)
		defer leave()
		ann := players[0]
		store, err := gormstore.Open(ctx, gormstore.Config{DSN: w.database()})
		w.must(err)
		defer store.Close()
		burnTwo := func(before, want string) {
			w.t.Helper()
			w.must(ann.ChangeInventory(ctx, "lamplight", struct{}{}, nil))
			stored, err := store.Inventories.Inventory(ctx, ann.Player(), "lamplight")
			w.must(err)
			stored.JSON = []byte(before) // as an earlier version has stored it
			_, err = store.Inventories.WriteInventory(ctx, stored)
			w.must(err)
			_, err = ann.Join(ctx, &wirepb.JoinRequest{Queue: "lamplight"})
			w.must(err)
			table := w.sit(ann)
			prompt := w.until(table, func(e client.Event) bool { return e.Event.GetPrompt() != nil })
			_, err = table.Move(ctx, prompt.Number, []byte("2.0"))
			w.must(err)
			w.until(table, func(e client.Event) bool { return e.Event.GetReleased() != nil })
			w.must(table.Leave(ctx))
			var after json.RawMessage
			w.must(ann.Inventory(ctx, "lamplight", &after))
			if string(after) != want {
				w.t.Errorf("%s has become %s, want %s", before, after, want)
			}
		}
		burnTwo(`{}`, `{"lamps":3}`)
		burnTwo(`{"lamps":505.0}`, `{"lamps":503}`)
		burnTwo(`{"lamps":2.5}`, `{"lamps":0.5}`)
		w.becomesHealthy()
		burnTwo(`{"lamps":"many"}`, `{"lamps":-2}`)
		time.Sleep(5 * time.Second)
		found := w.health("operator").Problems
		if len(found) != 1 || found[0].Runbook != health.InventoryChangeSkipped || !strings.Contains(found[0].What, `"lamps"`) {
			w.t.Errorf("admin health: %+v", found)
		}
	})
}
