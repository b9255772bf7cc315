package typed_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/game/typed/typedtest"
)

type purse struct {
	Coins int    `json:"coins"`
	Hat   string `json:"hat,omitempty"`
}

// tipping is over after one move, and fails unless its player has an inventory and its table an origin.
func tipping(inventory *typed.Inventory) game.Game {
	return typed.New(typed.Game[[]int64, int, struct{}]{
		Name: "tipping", MinSeats: 1, Hands: 2, Inventory: inventory,
		Setup: func(t typed.Table) []int64 {
			if t.Origin == "" || !strings.Contains(string(t.Players[0].Inventory), "coins") {
				panic("no inventory")
			}
			return nil
		},
		Active: func(*[]int64, int) bool { return true },
		Moves:  func(*[]int64, int) []int { return []int{1} },
		Move:   func(_ typed.Table, s *[]int64, _, _ int) error { *s = []int64{1}; return nil },
		View:   func(*[]int64, int) struct{} { return struct{}{} },
		Result: func(s *[]int64) ([]int64, bool) { return *s, *s != nil },
		AfterHand: func(typed.Table, *[]int64, game.Ending) typed.Outcome {
			return typed.Outcome{Changes: []typed.InventoryChange{{Add: map[string]int64{"coins": 1}}}}
		},
	})
}

func TestSuiteDealsInventories(t *testing.T) {
	typedtest.Run(t, tipping(&typed.Inventory{Initial: purse{}}))
}

func TestRulesGiveInventoriesAndChangesInStoredForm(t *testing.T) {
	g := tipping(&typed.Inventory{Initial: map[string]string{"coins": "<1>"}})
	initial := game.TraitsOf(g).Policy.Inventory.Initial
	h, err := g.Deal(game.Setup{Seats: 1, Rules: []byte("{}"), Origin: game.FromQueue, Players: []game.Player{{Inventory: initial}}})
	if err != nil {
		t.Fatal(err)
	}
	c, err := game.Conclude(h, game.Ending{})
	if got := fmt.Sprintf("%s %s", initial, c.InventoryChanges); got != `{"coins":"<1>"} [{"add":{"coins":1}}]` {
		t.Errorf("got %s, %v", got, err)
	}
}

func TestChangeFuncNeedsATypeThatIsAnObject(t *testing.T) {
	change := typed.ChangeFunc(func(own *any, _ int) error { *own = nil; return nil })
	defer func() { _ = recover() }() // a panic refuses the change too
	if _, err := change([]byte(`{"coins":1}`), []byte("7")); err == nil {
		t.Error("null has replaced the inventory")
	}
}

func TestChangeFunc(t *testing.T) {
	g := tipping(&typed.Inventory{Initial: purse{}, Change: typed.ChangeFunc(func(own *purse, r struct{ Hat string }) error {
		if own.Coins == 0 {
			return errors.New("too poor")
		}
		own.Coins, own.Hat = own.Coins-1, r.Hat
		return nil
	})}).(game.InventoryChanger)
	for _, c := range []struct{ inventory, request, want string }{
		{`{"coins":2,"order":17}`, `{"hat":"cap"}`, `{"coins":1,"hat":"cap","order":17} OK`},
		{`{"coins":2,"hat":"cap"}`, `{}`, `{"coins":1} OK`},
		{`{"coins":2.0,"order":1234567890123456789}`, `{}`, `{"coins":1,"order":1234567890123456789} OK`},
		{`{"coins":0}`, `{}`, " APP_REFUSED"},
		{`{"coins":2}`, `{"shoes":1}`, " BAD_REQUEST"},
		{`{"coins":"many"}`, `{}`, " INTERNAL"},
	} {
		changed, err := g.ChangeInventory([]byte(c.inventory), []byte(c.request))
		if got := fmt.Sprintf("%s %v", changed, game.CodeOf(err, 0)); got != c.want {
			t.Errorf("%s with %s: got %s (%v), want %s", c.inventory, c.request, got, err, c.want)
		}
	}
	if _, err := tipping(&typed.Inventory{Initial: purse{}}).(game.InventoryChanger).ChangeInventory(nil, nil); !errors.Is(err, errors.ErrUnsupported) {
		t.Errorf("without a function: %v", err)
	}
}

func TestChangeFuncReadsARequestByValue(t *testing.T) {
	change := typed.ChangeFunc(func(own *purse, coins int) error { own.Coins = coins; return nil })
	if changed, err := change([]byte(`{}`), []byte("7.0")); string(changed) != `{"coins":7}` {
		t.Errorf("got %s, %v", changed, err)
	}
}

// Replicas and replays of a release without the key must deal the same hand.
func TestFillLeavesTheCopyOfAnOlderTable(t *testing.T) {
	g := tipping(&typed.Inventory{Initial: purse{}, Fill: true})
	defer func() {
		if got := fmt.Sprint(recover()); !strings.Contains(got, "no inventory") {
			t.Errorf("the rules have seen coins: %s", got)
		}
	}()
	_, _ = g.Deal(game.Setup{Seats: 1, Rules: []byte("{}"), Origin: game.FromQueue, Players: []game.Player{{Inventory: []byte("{}")}}})
}
