package inventory

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// oneRow stores one inventory, whose version is the number of its writes.
type oneRow struct {
	row       store.StoredInventory
	writes    int
	intrusion int   // how many of the next writes another writer precedes
	lostReply error // the result of the next write, which takes effect
	// outdated is the result of the next read, as from a replica or during a commit.
	outdated *store.StoredInventory
}

func (o *oneRow) Inventory(context.Context, game.PlayerID, string) (store.StoredInventory, error) {
	if old := o.outdated; old != nil {
		o.outdated = nil
		return *old, nil
	}
	o.row.Version = fmt.Sprint(o.writes)
	return o.row, nil
}

func (o *oneRow) ConfirmInventory(_ context.Context, v store.StoredInventory) error {
	if v.Version != fmt.Sprint(o.writes) {
		return game.Errorf(wirepb.Code_INVENTORY_CHANGED, "")
	}
	return nil
}

func (o *oneRow) WriteInventory(_ context.Context, v store.StoredInventory) (string, error) {
	if o.intrusion > 0 {
		o.intrusion--
		o.writes++
		o.row.JSON, _ = new(game.Inventory).Apply(o.row.JSON, []byte(`{"add":{"coins":100}}`))
	}
	if v.Version != fmt.Sprint(o.writes) {
		return "", game.Errorf(wirepb.Code_INVENTORY_CHANGED, "")
	}
	err := o.lostReply
	o.row, o.writes, o.lostReply = v, o.writes+1, nil
	return fmt.Sprint(o.writes), err
}

// shop is a game that applies each request as a change.
type shop struct{ game.Game }

func (shop) Seats() int { return 2 }

func (shop) Traits() game.Traits {
	return game.Traits{Policy: &game.Policy{Inventory: &game.Inventory{Initial: []byte(`{"coins":5}`)}}}
}

func (shop) ChangeInventory(inventory, request []byte) ([]byte, error) {
	switch string(request) {
	case `"panic"`:
		panic("secret")
	case `"grow"`:
		return json.Marshal(map[string]string{"a": strings.Repeat("x", game.MaxInventory)})
	case `"no"`:
		return nil, game.Errorf(wirepb.Code_APP_REFUSED, "too poor")
	case `"none"`:
		return nil, errors.ErrUnsupported
	}
	return new(game.Inventory).Apply(inventory, request)
}

// fixed is a game without a change function.
type fixed struct {
	game.Game
	inventory *game.Inventory
}

func (fixed) Seats() int { return 2 }

func (f fixed) Traits() game.Traits { return game.Traits{Policy: &game.Policy{Inventory: f.inventory}} }

type noPool struct{}

func (noPool) Submit(func()) error { return errors.New("not used") }

func start(t *testing.T) (*Service, *oneRow) {
	store := new(oneRow)
	s, err := New(Config{
		Store: store, Games: map[string]game.Game{"shop": shop{}, "plain": fixed{}}, Pool: noPool{}, Level: func() uint32 { return 15 }, Logger: slog.New(slog.DiscardHandler),
		Names: func(context.Context, ...game.PlayerID) map[game.PlayerID]string {
			return map[game.PlayerID]string{1: "Ann"}
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	return s, store
}

const coin = `{"add":{"coins":1}}`

// expect makes a request of player 1. want is the inventory, or the code of the error.
func expect(t *testing.T, s *Service, key, request, want string) {
	t.Helper()
	changed, err := s.change(t.Context(), 1, &wirepb.InventoryChangeRequest{Game: "shop", Json: request, IdempotencyKey: key})
	got := string(changed)
	if err != nil {
		got = game.CodeOf(err, wirepb.Code_OUTCOME_UNKNOWN).String()
	}
	if got != want || strings.Contains(fmt.Sprint(err), "secret") {
		t.Errorf("request %.20s %s: got %s (%v), want %s", key, request, got, err, want)
	}
}

func TestRequestTakesEffectOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, store := start(t)
		store.lostReply = game.ErrOutcomeUnknown
		expect(t, s, "a", coin, "OUTCOME_UNKNOWN")
		expect(t, s, "a", " "+coin, `{"coins":6}`)
		expect(t, s, "a", `{"add":{"coins":2}}`, "BAD_REQUEST")
		expect(t, s, "A", `{"add":{"coins":2}}`, `{"coins":8}`)
		store.intrusion = maxTries - 1
		expect(t, s, "b", coin, `{"coins":309}`)
		store.intrusion = maxTries
		expect(t, s, "c", coin, "BUSY")
		if _, err := s.Write(t.Context(), 1, "shop", []byte(`{"coins": 0}`), fmt.Sprint(store.writes)); err != nil {
			t.Fatal(err)
		}
		for n := 1; n < keptRequests; n++ {
			time.Sleep(time.Second)
			expect(t, s, fmt.Sprint(n), coin, fmt.Sprintf(`{"coins":%d}`, n))
		}
		expect(t, s, "b", coin, `{"coins":15}`)
		if len(store.row.Requests) != keptRequests {
			t.Errorf("%d requests are kept", len(store.row.Requests))
		}
	})
}

// slowRow is oneRow with reads that take a while to arrive.
type slowRow struct {
	mu sync.Mutex
	oneRow
}

func (s *slowRow) Inventory(ctx context.Context, player game.PlayerID, name string) (store.StoredInventory, error) {
	defer time.Sleep(10 * time.Millisecond)
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.oneRow.Inventory(ctx, player, name)
}

func (s *slowRow) WriteInventory(ctx context.Context, v store.StoredInventory) (string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.oneRow.WriteInventory(ctx, v)
}

func TestParallelRequestsOfAPlayerAllSucceed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, _ := start(t)
		store := new(slowRow)
		s.cfg.Store = store
		for burst := range 2 { // the first one frees every place in the queue again
			var all sync.WaitGroup
			for n := range changeBurst {
				all.Go(func() {
					request := &wirepb.InventoryChangeRequest{Game: "shop", Json: coin, IdempotencyKey: fmt.Sprint(burst, n)}
					if _, err := s.change(t.Context(), 1, request); err != nil {
						t.Error(err)
					}
				})
			}
			all.Wait()
			time.Sleep(time.Minute)
		}
		if got := string(store.row.JSON); got != `{"coins":25}` {
			t.Errorf("the inventory is %s", got)
		}
	})
}

func TestRefusedRequestsChangeNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, store := start(t)
		expect(t, s, "", coin, "BAD_REQUEST")
		expect(t, s, strings.Repeat("k", maxKey+1), coin, "BAD_REQUEST")
		for request, want := range map[string]string{"{": "BAD_REQUEST", `"panic"`: "INTERNAL", `"grow"`: "APP_REFUSED", `"none"`: "NOT_FOUND"} {
			expect(t, s, strings.Repeat("k", maxKey), request, want)
		}
		for range changeBurst - 4 {
			expect(t, s, "k", `"no"`, "APP_REFUSED")
		}
		expect(t, s, "k", coin, "TOO_OFTEN")
		if store.writes != 0 {
			t.Errorf("the inventory is %s", store.row.JSON)
		}
		time.Sleep(time.Second / changesPerSecond)
		expect(t, s, "k", coin, `{"coins":6}`)
	})
}

func TestBackendWrites(t *testing.T) {
	s, store := start(t)
	for _, c := range []struct {
		player              game.PlayerID
		game, text, version string
		want                game.Code
	}{
		{2, "shop", "{}", "0", wirepb.Code_NOT_FOUND},
		{1, "chess", "{}", "0", wirepb.Code_NOT_FOUND},
		{1, "plain", "{}", "0", wirepb.Code_NOT_FOUND},
		{1, "shop", "[]", "0", wirepb.Code_BAD_REQUEST},
		{1, "shop", "{}", "", wirepb.Code_BAD_REQUEST},
		{1, "shop", "{}", "0", wirepb.Code_OK},
		{1, "shop", "{}", "0", wirepb.Code_INVENTORY_CHANGED},
		{2, "shop", "{}", "1", wirepb.Code_OK}, // a stored inventory shows that the player exists
	} {
		_, err := s.Write(t.Context(), c.player, c.game, []byte(c.text), c.version)
		if game.CodeOf(err, 0) != c.want || (err == nil) != (c.want == wirepb.Code_OK) {
			t.Errorf("%+v: %v", c, err)
		}
	}
	if !store.row.Credit {
		t.Error("a backend's write is no credit")
	}
}

func TestGameWithoutAChangeFunction(t *testing.T) {
	s, _ := start(t)
	s.cfg.Games["shop"] = fixed{inventory: &game.Inventory{Initial: []byte("{}")}}
	expect(t, s, "a", coin, "NOT_FOUND")
}

// saved is a worker whose script is reloaded.
type saved struct {
	script.Worker
	description script.Description
}

func (s *saved) Describe() *script.Description { return &s.description }

func (s *saved) save(t *testing.T, build, initial string) {
	s.description = script.Description{}
	text := fmt.Sprintf(`{"protocol":2,"name":"shop","min_seats":2,"inventory":{"initial":%s}}`, initial)
	if err := json.Unmarshal([]byte(text), &s.description); err != nil {
		t.Fatal(err)
	}
	s.description.Build = build
}

func TestReloadedScriptGivesTheInitialInventory(t *testing.T) {
	s, _ := start(t)
	worker := new(saved)
	worker.save(t, "first", "{}")
	g, err := script.New(worker)
	if err != nil {
		t.Fatal(err)
	}
	s.cfg.Games["shop"] = g
	worker.save(t, "second", `{"gems":1}`)
	if v, err := s.Read(t.Context(), 1, "shop"); string(v.JSON) != `{"gems":1}` {
		t.Errorf("got %s, %v", v.JSON, err)
	}
}

func TestFillServesPlayersAndBackends(t *testing.T) {
	s, store := start(t)
	s.cfg.Games["shop"] = filling{}
	store.row.JSON = []byte(`{"coins":505.0}`)
	expect(t, s, "a", `{"add":{"lamps":-1}}`, `{"coins":505,"lamps":4}`)
	written, err := s.Write(t.Context(), 1, "shop", []byte(`{"lamps":0}`), "1")
	if string(written.JSON) != `{"coins":5,"lamps":0}` {
		t.Errorf("a write gives %s, %v", written.JSON, err)
	}
	for _, text := range []string{"null", `{"lamps":null}`, `{"order":9007199254740992}`, `{"a":"` + strings.Repeat("x", game.MaxInventory-8) + `"}`} {
		if _, err := s.Write(t.Context(), 1, "shop", []byte(text), "2"); game.CodeOf(err, 0) != wirepb.Code_BAD_REQUEST {
			t.Errorf("writing %.20s: %v", text, err)
		}
	}
}

// filling is a shop that has gained lamps.
type filling struct{ shop }

func (filling) Traits() game.Traits {
	return game.Traits{Policy: &game.Policy{Inventory: &game.Inventory{Initial: []byte(`{"coins":5,"lamps":5}`)}}}
}

func TestARepeatIsNotRejectedOnAnOutdatedRead(t *testing.T) {
	s, db := start(t)
	const buy = `{"add":{"coins":-1}}`
	expect(t, s, "a", buy, `{"coins":4}`)
	s.cfg.Games["shop"] = soldOut{}
	db.outdated = &store.StoredInventory{Version: "0"}
	expect(t, s, "a", buy, `{"coins":4}`)
}

// soldOut is a shop that rejects every request.
type soldOut struct{ shop }

func (s soldOut) ChangeInventory(inventory, _ []byte) ([]byte, error) {
	return s.shop.ChangeInventory(inventory, []byte(`"no"`))
}

func TestShopIsClosedDuringALiveRound(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, store := start(t)
		var answer func() error
		s.cfg.Level = versions.CurrentInventories.Level
		s.cfg.Playing = func(context.Context, *linkpb.Inventory) error { return answer() }
		free := func() error { return nil }
		seated := func() error { return game.Errorf(wirepb.Code_AT_TABLE, "") }
		answer = free
		expect(t, s, "a", coin, `{"coins":6}`)

		answer = func() error { // a table reads the inventory just after this answer
			store.writes++
			answer = seated
			return nil
		}
		expect(t, s, "b", coin, "AT_TABLE")
		expect(t, s, "a", coin, `{"coins":6}`)
		if _, err := s.Write(t.Context(), 1, "shop", []byte(`{"coins":100}`), fmt.Sprint(store.writes)); err != nil {
			t.Errorf("a backend's credit: %v", err)
		}
		answer = func() error { return game.ErrOutcomeUnknown }
		expect(t, s, "b", coin, "UNAVAILABLE")

		answer = func() error { // the players have just been told of the round's end
			answer = free
			return seated()
		}
		expect(t, s, "b", coin, `{"coins":101}`)
	})
}

func TestOnlyAdditionsPassAHolder(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, store := start(t)
		held := game.Errorf(wirepb.Code_AT_TABLE, "")
		var answer error = held
		s.cfg.Level = versions.Holders.Level
		s.cfg.Playing = func(context.Context, *linkpb.Inventory) error { return answer }
		write := func(text string, version int, want game.Code) {
			t.Helper()
			if _, err := s.Write(t.Context(), 1, "shop", []byte(text), fmt.Sprint(version)); game.CodeOf(err, wirepb.Code_OK) != want {
				t.Errorf("writing %s: %v, want %v", text, err, want)
			}
		}
		const fee = `{"add":{"coins":-1}}`
		expect(t, s, "a", coin, `{"coins":6}`)
		expect(t, s, "b", fee, "AT_TABLE")
		expect(t, s, "c", `"no"`, "AT_TABLE")
		write(`{"coins":106,"order":"1"}`, store.writes, wirepb.Code_OK)
		write(`{"coins":105,"order":"2"}`, store.writes, wirepb.Code_AT_TABLE)

		outdated := store.row // against it, the write would only add
		outdated.JSON, outdated.Version = []byte(`{"coins":6}`), "old"
		store.outdated = &outdated
		write(`{"coins":7,"order":"2"}`, store.writes, wirepb.Code_INVENTORY_CHANGED)

		answer = game.ErrOutcomeUnknown
		write(`{"coins":206,"order":"2"}`, store.writes, wirepb.Code_OK)
		write(`{"coins":1,"order":"3"}`, store.writes, wirepb.Code_UNAVAILABLE)
		answer = nil
		write(`{"coins":1,"order":"3"}`, store.writes, wirepb.Code_OK)
		expect(t, s, "b", fee, `{"coins":0,"order":"3"}`)

		answer, s.cfg.Level = held, versions.CurrentInventories.Level // nodes that do not merge may still settle hands
		expect(t, s, "d", coin, "AT_TABLE")
		write(`{"coins":0}`, store.writes, wirepb.Code_OK)
	})
}
