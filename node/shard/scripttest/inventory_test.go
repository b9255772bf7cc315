package scripttest

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"teahouse/node/shard/scriptpool"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/gamecase"
)

// In the game rockets, each hand spends a rocket and writes the key order again. The shop buys all rockets, and drops their key.
// testdata/rockets.js and testdata/rockets.py are the same game.
func rocketsGame() game.Game {
	type wallet struct {
		Rockets int64 `json:"rockets,omitempty"`
		Coins   int64 `json:"coins"`
		Order   int64 `json:"order,omitempty"`
	}
	own := func(t typed.Table) (w wallet) {
		_ = json.Unmarshal(t.Players[0].Inventory, &w) // the test has written it
		return w
	}
	sellAll := func(w *wallet, _ int) error {
		w.Coins, w.Rockets = w.Coins+7*w.Rockets, 0
		return nil
	}
	return typed.New(typed.Game[[]int64, int64, struct{}]{
		Name: "rockets", MinSeats: 1, Hands: 3,
		Inventory: &typed.Inventory{Initial: wallet{Rockets: 2}, Change: typed.ChangeFunc(sellAll)},
		Setup:     func(t typed.Table) []int64 { return []int64{own(t).Rockets} },
		Active:    func(s *[]int64, _ int) bool { return len(*s) == 1 },
		Moves:     func(*[]int64, int) []int64 { return []int64{0} },
		Move:      func(_ typed.Table, s *[]int64, _ int, move int64) error { *s = append(*s, move); return nil },
		View:      func(*[]int64, int) struct{} { return struct{}{} },
		Result:    func(s *[]int64) ([]int64, bool) { return []int64{0}, len(*s) > 1 },
		AfterHand: func(t typed.Table, s *[]int64, _ game.Ending) typed.Outcome {
			change := typed.InventoryChange{Add: map[string]int64{"rockets": -min((*s)[0], 1)}, Set: map[string]any{"order": own(t).Order}}
			return typed.Outcome{Changes: []typed.InventoryChange{change}}
		},
	})
}

func scriptedRockets(interpreter, file string) func(*testing.T) game.Game {
	return func(t *testing.T) game.Game {
		pool, err := scriptpool.Start(t.Context(), worker(t, interpreter, file))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { pool.Close() })
		g, err := script.New(pool)
		if err != nil {
			t.Fatal(err)
		}
		return direct{g, t.Context()}
	}
}

// rocketsDealt plays a round, and returns the rockets that each hand has started with.
func rocketsDealt(g game.Game, inventory string) (dealt string, err error) {
	r, err := (&gamecase.Case{Game: "rockets", Seats: 1, Inventories: []json.RawMessage{[]byte(inventory)}}).Round(g)
	if err != nil {
		return "", err
	}
	for range 3 {
		h, err := r.Deal(g)
		if err != nil {
			return "", err
		}
		dealt += string(gamecase.State(h))
		if _, err := r.Apply(h, gamecase.Step{Op: gamecase.Move, Seat: new(0), Move: []byte("0")}); err != nil {
			return "", err
		}
		if _, err := r.Next(h); err != nil {
			return "", err
		}
	}
	return dealt, nil
}

func TestInventoriesInEveryLanguage(t *testing.T) {
	for language, start := range map[string]func(*testing.T) game.Game{
		"Go":         func(*testing.T) game.Game { return rocketsGame() },
		"JavaScript": scriptedRockets("node", "./testdata/rockets.js"),
		"Python":     scriptedRockets("python3", "testdata/rockets.py"),
	} {
		t.Run(language, func(t *testing.T) {
			g := start(t)
			sell := func(stored string) (string, error) {
				declared := game.TraitsOf(g).Policy.Inventory
				before := declared.Complete([]byte(stored))
				result, err := g.(game.InventoryChanger).ChangeInventory(before, []byte("1"))
				if err != nil {
					t.Fatal(err)
				}
				after, err := declared.AfterRequest(before, []byte("1"), result)
				return string(after), err
			}
			for _, order := range []string{"9007199254740991", "9007199254740993017"} {
				old := `{"order":` + order + "}" // from before the game had rockets and coins
				dealt, played := rocketsDealt(g, old)
				sold, refused := sell(old)
				if language == "JavaScript" && len(order) > 16 {
					if got := fmt.Sprint(played, refused); strings.Count(got, "have rounded an integer") != 2 {
						t.Errorf("a hand and the shop give %s", got)
					}
					continue
				}
				if dealt != "[2][1][0]" {
					t.Errorf("the hands start with %s rockets, %v", dealt, played)
				}
				want := `{"coins":14,"order":` + order + `,"rockets":0}`
				if again, _ := sell(sold); sold != want || again != want {
					t.Errorf("two sales leave %s and %s, %v", sold, again, refused)
				}
			}
		})
	}
}
