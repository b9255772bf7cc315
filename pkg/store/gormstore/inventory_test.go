package gormstore_test

import (
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/wire/wirepb"
)

func TestInventories(t *testing.T) { testInventories(t, sqliteDSN(t)) }

type inventories struct {
	*testing.T
	*gormstore.Store
}

const noCoins = `{"coins":0}`

func (s inventories) seat(players ...game.PlayerID) map[game.PlayerID][]byte {
	all, err := s.Inventories.SeatInventories(s.Context(), "duel", players, []byte(noCoins))
	must(s.T, err)
	return all
}

func (s inventories) read(player game.PlayerID) store.StoredInventory {
	v, err := s.Inventories.Inventory(s.Context(), player, "duel")
	must(s.T, err)
	return v
}

func (s inventories) want(player game.PlayerID, text string) {
	s.Helper()
	if got := s.read(player).JSON; string(got) != text {
		s.Errorf("player %d has %s, want %s", player, got, text)
	}
}

func (s inventories) write(v store.StoredInventory, text string, want game.Code) {
	s.Helper()
	v.JSON = []byte(text)
	version, err := s.Inventories.WriteInventory(s.Context(), v)
	if game.CodeOf(err, 0) != want || (err == nil) != (want == wirepb.Code_OK) || err == nil && version != s.read(v.Player).Version {
		s.Errorf("writing %s: version %q, %v; want %v", text, version, err, want)
	}
}

// changing returns a hand of the players from first on, with a change for each.
func changing(table uint64, first game.PlayerID, changes ...string) store.HandResult {
	r := handOf(1)
	r.Key.Table, r.Game, r.Practice = game.MakeTableID(1, table), "duel", true
	r.Players, r.InventoryChanges = []game.PlayerID{first, first + 1, first + 2, first + 3}, make([][]byte, 4)
	for seat, change := range changes {
		r.InventoryChanges[seat] = []byte(change)
	}
	return r
}

func testInventories(t *testing.T, dsn string) {
	db, ctx := open(t, dsn), t.Context()
	must(t, db.Schema.Migrate(ctx))
	const coin = `{"add":{"coins":1}}`

	t.Run("Settlement", func(t *testing.T) {
		var log strings.Builder
		logging, err := gormstore.Open(ctx, gormstore.Config{DSN: dsn, Logger: slog.New(slog.NewTextHandler(&log, nil))})
		must(t, err)
		defer logging.Close()
		s := inventories{t, logging}
		s.seat(1, 2, 4)
		untouched := s.read(4).Version
		hand := changing(1, 1, `{"add":{"coins":7},"set":{"hat":"斗笠"}}`, `{"add":{"coins":"secret"}}`, coin)
		must(t, s.Results.Settle(ctx, hand))
		must(t, s.Results.Settle(ctx, hand))
		if got := s.seat(1, 2); string(got[1]) != `{"coins":7,"hat":"斗笠"}` || string(got[2]) != noCoins {
			t.Errorf("the next table reads %s and %s", got[1], got[2])
		}
		s.want(3, "")
		if why := fmt.Sprint(s.Inventories.SkippedChange(time.Time{})); why != "game duel, player 3: the player has no inventory" || s.Inventories.SkippedChange(time.Now()) != nil {
			t.Errorf("the last skipped change: %s", why)
		}
		skipped := strings.Count(log.String(), "skipped a hand's change")
		if skipped != 2 || !strings.Contains(log.String(), "has no inventory") || strings.Contains(log.String(), "secret") || s.read(4).Version != untouched {
			t.Errorf("the log has\n%s", &log)
		}
		_, err = s.Inventories.SeatInventories(ctx, "Duel", []game.PlayerID{1}, []byte("{}"))
		must(t, err)
		if all, err := s.Inventories.InventoriesOf(ctx, 1); len(all) != 2 || all["Duel"] != "{}" || err != nil {
			t.Errorf("two games: %q, %v", all, err)
		}
	})
	t.Run("Overdrawn", func(t *testing.T) {
		s := inventories{t, db}
		const read, sold, rocket = `{"cards":[],"rockets":1}`, `{"cards":["paid"],"rockets":0}`, `{"add":{"rockets":-1},"set":{"cards":["prize"]}}`
		s.seat(101, 102)
		s.write(s.read(101), sold, wirepb.Code_OK)
		s.write(s.read(102), `{"cards":["paid"],"rockets":1}`, wirepb.Code_OK)
		hand := changing(101, 101, rocket, rocket)
		hand.InventoriesRead = [][]byte{[]byte(read), []byte(read), nil, nil}
		for _, c := range []struct{ scores, totals []int64 }{
			{[]int64{3, 0, 0, 0}, nil}, {[]int64{1, 2, 0, 0}, nil}, {[]int64{0, 0, 0, 0}, nil}, {[]int64{0, 3, 0, 0}, []int64{9, 3, 0, 0}},
		} {
			hand.Scores, hand.RoundTotals = c.scores, c.totals
			if err := s.Results.Settle(ctx, hand); !errors.Is(err, store.Overdraft{Seat: 0}) || !errors.Is(err, store.ErrOverdrawn) {
				t.Errorf("scores %v, totals %v: %v", c.scores, c.totals, err)
			}
		}
		must(t, s.Results.Rehearse(ctx, hand))
		s.want(102, `{"cards":["paid"],"rockets":1}`)

		hand.RoundTotals = nil // the first player has lost, which a sale must not undo
		for range 2 {
			must(t, s.Results.Settle(ctx, hand))
		}
		s.want(101, sold)
		s.want(102, `{"cards":["prize","paid"],"rockets":0}`)
		if err := s.Inventories.SkippedChange(time.Time{}); !errors.Is(err, game.ErrNotOwned) {
			t.Errorf("the last skipped change: %v", err)
		}
	})
	t.Run("Fill", func(t *testing.T) {
		declared := &game.Inventory{Initial: []byte(`{"coins":0,"lamps":5}`)}
		upgraded, err := gormstore.Open(ctx, gormstore.Config{DSN: dsn, Inventory: func(string) *game.Inventory { return declared }})
		must(t, err)
		defer upgraded.Close()
		old, s := inventories{t, db}, inventories{t, upgraded}
		const burn = `{"add":{"lamps":-1}}`
		full := `{"a":"` + strings.Repeat("x", game.MaxInventory-8) + `"}`
		old.seat(5, 6)
		old.write(old.read(7), `{"coins":505.0}`, wirepb.Code_OK)
		old.write(old.read(8), full, wirepb.Code_OK)
		if all, err := s.Inventories.InventoriesOf(ctx, 5); all["duel"] != string(declared.Initial) {
			t.Errorf("an operator reads %q, %v", all, err)
		}
		must(t, s.Results.Settle(ctx, changing(4, 5, burn))) // of a table that has read before the upgrade
		if got := s.seat(6, 8); string(got[6]) != string(declared.Initial) || !strings.HasSuffix(string(got[8]), `"lamps":5}`) {
			t.Errorf("a table reads %s and %.20s", got[6], got[8])
		}
		must(t, old.Results.Settle(ctx, changing(5, 6, burn))) // on a node that has yet to be upgraded
		s.want(5, `{"coins":0,"lamps":4}`)
		s.want(6, `{"coins":0,"lamps":4}`)
		must(t, s.Results.Settle(ctx, changing(6, 8, `{"add":{"coins":-10,"gems":null},"set":{"last":"lost"}}`)))
		s.want(8, strings.TrimSuffix(full, "}")+`,"coins":-10,"lamps":5,"last":"lost"}`)
		older := changing(111, 111, `{"set":{"lamps":4}}`) // a worker has given the rules the five lamps that its table's copy lacks
		older.InventoriesRead = [][]byte{old.seat(111)[111], nil, nil, nil}
		must(t, s.Results.Settle(ctx, older))
		s.want(111, `{"coins":0,"lamps":4}`)
		if got := old.seat(7)[7]; string(got) != `{"coins":505}` {
			t.Errorf("without a declaration, a table reads %s", got)
		}
	})
	t.Run("SeatingStopsAnEarlierRequest", func(t *testing.T) {
		s := inventories{t, db}
		for range 2 { // without a row, and with one
			before := s.read(10)
			s.seat(10)
			s.write(before, `{"sold":1}`, wirepb.Code_INVENTORY_CHANGED)
		}
		if credited, err := s.Inventories.Credited(ctx, 10); credited || err != nil {
			t.Errorf("a table's read is a credit: %t, %v", credited, err)
		}
	})
	t.Run("Confirm", func(t *testing.T) {
		s := inventories{t, db}
		missing := s.read(9)
		must(t, s.Inventories.ConfirmInventory(ctx, missing))
		s.write(missing, `{}`, wirepb.Code_OK)
		must(t, s.Inventories.ConfirmInventory(ctx, s.read(9)))
		if err := s.Inventories.ConfirmInventory(ctx, missing); game.CodeOf(err, 0) != wirepb.Code_INVENTORY_CHANGED {
			t.Errorf("an outdated version: %v", err)
		}
	})
	t.Run("Versions", func(t *testing.T) {
		s := inventories{t, db}
		missing := s.read(11)
		missing.Requests = []uint64{1 << 63, 2}
		s.write(missing, `{"coins":1}`, wirepb.Code_OK)
		s.write(missing, `{"coins":2}`, wirepb.Code_INVENTORY_CHANGED)
		stale := s.read(11)
		must(t, s.Results.Settle(ctx, changing(2, 11, coin)))
		s.write(stale, `{"coins":3}`, wirepb.Code_INVENTORY_CHANGED)
		s.want(11, `{"coins":2}`)
		if got := s.read(11).Requests; !slices.Equal(got, missing.Requests) {
			t.Errorf("the requests after a settlement: %v", got)
		}
	})
	t.Run("Concurrent", func(t *testing.T) {
		s, other := inventories{t, db}, open(t, dsn)
		s.seat(21, 22)
		const each = 8
		var all sync.WaitGroup
		for i := range uint64(each) {
			all.Go(func() { must(t, other.Results.Settle(ctx, changing(10+i, 21, coin, coin))) })
			all.Go(func() {
				for err := error(game.Errorf(wirepb.Code_INVENTORY_CHANGED, "")); game.CodeOf(err, 0) == wirepb.Code_INVENTORY_CHANGED; {
					v := s.read(21)
					v.JSON, _ = new(game.Inventory).Apply(v.JSON, []byte(`{"add":{"coins":100}}`))
					_, err = s.Inventories.WriteInventory(ctx, v)
				}
			})
		}
		all.Wait()
		s.want(21, fmt.Sprintf(`{"coins":%d}`, 101*each))
	})
	t.Run("Deletion", func(t *testing.T) {
		s := inventories{t, db}
		s.write(s.read(31), `{"coins":9}`, wirepb.Code_OK)
		must(t, s.Accounts.Register(ctx, store.Account{Player: 31, Name: "Ann", Key: "ann"}))
		s.want(31, `{"coins":9}`)
		must(t, s.Accounts.Delete(ctx, 31, "deleted"))
		must(t, s.Results.Settle(ctx, changing(3, 31, coin)))
		s.write(s.read(31), noCoins, wirepb.Code_NOT_FOUND)
		if got := s.seat(31); string(got[31]) != noCoins {
			t.Errorf("a deleted account is seated with %s", got[31])
		}
		s.want(31, "")
	})
	t.Run("Guests", func(t *testing.T) {
		s := inventories{t, db}
		const absent, ranked, registered, visiting, known, recentlyRanked = 41, 42, 43, 44, 45, 46
		s.seat(absent, ranked, registered, visiting, known, recentlyRanked)
		for player, finished := range map[game.PlayerID]time.Time{ranked: time.Unix(1e9, 0), recentlyRanked: time.Now().AddDate(0, 0, 9)} {
			hand := changing(uint64(player), 0)
			hand.Players, hand.Practice, hand.Finished = []game.PlayerID{player, 0, 0, 0}, false, finished
			must(t, s.Results.Settle(ctx, hand))
		}
		must(t, s.Accounts.Register(ctx, store.Account{Player: registered, Name: "Bo", Key: "bo"}))
		must(t, s.Accounts.SaveVisits(ctx, map[game.PlayerID]string{visiting: "Cy"}, time.Now()))
		expire := func(before time.Time) {
			e := store.Expiry{What: store.OldGuests, Before: before, After: 40, Limit: 2, Known: func(p game.PlayerID) bool { return p == known }}
			for more := true; more; {
				out, err := s.Retention.Expire(ctx, e)
				must(t, err)
				e.After, more = out.After, out.More
			}
		}
		expire(time.Now().Add(-time.Hour))
		s.want(absent, noCoins)
		s.want(ranked, "")
		expire(time.Now().Add(time.Hour))
		for player, want := range map[game.PlayerID]string{absent: "", registered: noCoins, visiting: noCoins, known: noCoins, recentlyRanked: noCoins} {
			s.want(player, want)
		}
	})
	t.Run("CreditedGuests", func(t *testing.T) {
		s := inventories{t, db}
		const unranked, ranked, byEarlierRelease, shopper = 51, 52, 53, 54
		all := []game.PlayerID{unranked, ranked, byEarlierRelease, shopper}
		s.seat(all[1:]...)
		for _, player := range all[:2] {
			credit := s.read(player)
			credit.Credit = true
			s.write(credit, noCoins, wirepb.Code_OK)
		}
		_, err := look(t, dsn).Exec("UPDATE inventories SET revision = 5 WHERE player = ?", byEarlierRelease)
		must(t, err)
		for _, player := range all { // later changes by the player and by hands
			s.write(s.read(player), noCoins, wirepb.Code_OK)
			hand := changing(uint64(player), 0, coin)
			hand.Players, hand.Practice, hand.Finished = []game.PlayerID{player, 0, 0, 0}, player == unranked, time.Unix(1e9, 0)
			hand.Names = []string{"Di", "", "", ""}
			must(t, s.Results.Settle(ctx, hand))
			must(t, s.Accounts.SaveVisits(ctx, map[game.PlayerID]string{player: "Di"}, hand.Finished))
			must(t, s.Accounts.LinkGuest(ctx, player, store.ExternalLogin{Issuer: "i", Subject: fmt.Sprint(player)}))
			must(t, s.Accounts.SaveRevocations(ctx, "revoked", []token.Revocation{{Number: 1, Player: uint64(player), Family: 8, Until: 1e12}}))
		}
		for _, what := range []string{store.OldVisits, store.OldRevocations, store.OldGuests} {
			_, err := s.Retention.Expire(ctx, store.Expiry{What: what, Before: time.Now().Add(time.Hour), After: 50, Limit: 100})
			must(t, err)
		}
		for _, player := range all {
			guest, _ := s.Accounts.ExternalGuest(ctx, store.ExternalLogin{Issuer: "i", Subject: fmt.Sprint(player)})
			revoked, err := s.Accounts.RevokedFamilies(ctx, player, []uint64{8})
			must(t, err)
			credited, err := s.Inventories.Credited(ctx, player)
			must(t, err)
			got := []bool{credited, string(s.read(player).JSON) == `{"coins":1}`, guest.Player == player, guest.Name != "", len(revoked) == 1}
			if slices.Contains(got, player == shopper) {
				t.Errorf("player %d: credited, and has the inventory, login, name and revocation: %v", player, got)
			}
		}
	})
	t.Run("Restore", func(t *testing.T) {
		s := inventories{t, db}
		bear := func() {
			_, err := s.History.Bear(ctx, store.Birth{Cluster: "c", Voters: []store.Server{{Name: "a", Level: 15}}, Created: time.Now()})
			must(t, err)
		}
		bear()
		before := s.read(11)
		_, err := s.History.Renew(ctx, time.Now())
		must(t, err)
		bear()
		s.write(before, noCoins, wirepb.Code_INVENTORY_CHANGED)
		s.want(11, string(before.JSON))
		s.write(s.read(11), noCoins, wirepb.Code_OK)
	})
}
