package gormstore_test

import (
	"errors"
	"fmt"
	"reflect"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

func someone(player game.PlayerID, name string) store.Account {
	return store.Account{Player: player, Name: name, Key: "key of " + name, Password: "$argon2id$v=19$", Created: finished}
}

func testAccounts(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	ann := someone(1<<63+7, "Ann 安")
	ann.Logins = []store.Login{{Family: 1<<63 + 9, Device: "Chrome", Origin: 1<<64 - 1, Since: finished}}
	ann.Codes = [][]byte{{0, 255}, {1}}
	ann.Look, ann.Origins, ann.Reset = "key of Arn", []uint64{1<<64 - 1}, store.Reset{Code: []byte{7}, Until: finished}
	if err := s.Accounts.Register(ctx, ann); err != nil {
		t.Fatal(err)
	}
	other := open()
	for name, look := range map[string]func() (store.Account, error){
		"by name":   func() (store.Account, error) { return other.Accounts.Named(ctx, ann.Key) },
		"by player": func() (store.Account, error) { return other.Accounts.Account(ctx, ann.Player) },
	} {
		if a, err := look(); err != nil || !reflect.DeepEqual(a, ann) {
			t.Errorf("%s: %+v, %v; want %+v", name, a, err, ann)
		}
	}
	for what, err := range map[string]error{
		"a taken name":     s.Accounts.Register(ctx, someone(8, ann.Name)),
		"a second account": s.Accounts.Register(ctx, someone(ann.Player, "Bo")),
	} {
		want := map[string]error{"a taken name": store.ErrNameTaken, "a second account": store.ErrHasAccount}[what]
		if !errors.Is(err, want) {
			t.Errorf("%s: %v, want %v", what, err, want)
		}
	}
	double := someone(8, "Cy")
	double.Look = ann.Key
	wantError(t, "a name that looks like a taken one", s.Accounts.Register(ctx, double), store.ErrNameTaken)
	wantError(t, "a name that a taken one looks like", s.Accounts.Register(ctx, someone(8, "Arn")), store.ErrNameTaken)
	if _, err := s.Accounts.Account(ctx, 8); !errors.Is(err, store.ErrNotFound) {
		t.Errorf("who could not register has an account: %v", err)
	}
	if _, err := s.Accounts.Named(ctx, "key of Bo"); !errors.Is(err, store.ErrNotFound) {
		t.Errorf("a refused name leads somewhere: %v", err)
	}
	bot := someone(ann.Player+1, "bot-1")
	bot.Owner = ann.Player
	if err := s.Accounts.Register(ctx, bot); err != nil {
		t.Fatal(err)
	}
	if bots, err := other.Accounts.Owned(ctx, ann.Player); err != nil || !reflect.DeepEqual(bots, []store.Account{bot}) {
		t.Errorf("bots are %+v, %v", bots, err)
	}
	if bots, err := s.Accounts.Owned(ctx, bot.Player); err != nil || len(bots) != 0 {
		t.Errorf("a bot's bots are %+v, %v", bots, err)
	}
	refused := errors.New("no")
	if _, err := s.Accounts.Change(ctx, ann.Player, finished, func(a *store.Account) error { a.Banned = true; return refused }); !errors.Is(err, refused) {
		t.Errorf("a refused change: %v", err)
	}
	if a, err := s.Accounts.Account(ctx, ann.Player); err != nil || a.Banned {
		t.Errorf("a refused change was made: %+v, %v", a, err)
	}
	if _, err := s.Accounts.Change(ctx, 8, finished, func(*store.Account) error { return nil }); !errors.Is(err, store.ErrNotFound) {
		t.Errorf("a change of nobody: %v", err)
	}
}

// A former name stays reserved for its owner for a while.
func testRename(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	if err := errors.Join(s.Accounts.Register(ctx, someone(7, "Ann")), s.Accounts.Register(ctx, someone(8, "Bo"))); err != nil {
		t.Fatal(err)
	}
	rename := func(player game.PlayerID, name string, at time.Time) error {
		_, err := s.Accounts.Change(ctx, player, at, func(a *store.Account) error {
			a.Name, a.Key, a.Renamed = name, someone(0, name).Key, at
			return nil
		})
		return err
	}
	soon, late := finished.Add(store.NameKept-time.Millisecond), finished.Add(store.NameKept)
	for _, step := range []struct {
		player game.PlayerID
		name   string
		at     time.Time
		want   error
	}{
		{7, "Bo", finished, store.ErrNameTaken},
		{7, "Cy", finished, nil},
		{8, "Ann", soon, store.ErrNameTaken},
		{7, "Ann", finished, nil},
		{7, "Cy", finished, nil},
		{8, "Ann", late, nil},
		{7, "Ann", late, store.ErrNameTaken},
	} {
		if err := rename(step.player, step.name, step.at); !errors.Is(err, step.want) {
			t.Errorf("%+v: %v", step, err)
		}
	}
	for name, player := range map[string]game.PlayerID{"Ann": 8, "Cy": 7} {
		if a, err := s.Accounts.Named(ctx, someone(0, name).Key); err != nil || a.Player != player || a.Name != name {
			t.Errorf("%s is %+v, %v", name, a, err)
		}
	}
	if _, err := s.Accounts.Named(ctx, someone(0, "Bo").Key); !errors.Is(err, store.ErrNotFound) {
		t.Errorf("a name that was given up leads somewhere: %v", err)
	}
}

// A deleted account's name is removed from all records, and its scores stay.
func testDeleteAccount(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	hand := result(game.MakeTableID(1, 1), 1, 7, 8, 9, 10)
	hand.Last = true
	if err := errors.Join(s.Results.Settle(ctx, hand), s.Accounts.Register(ctx, someone(7, "Ann"))); err != nil {
		t.Fatal(err)
	}
	if p, err := s.Results.Profile(ctx, 7); err != nil || p.Name != "Ann" {
		t.Errorf("with an account, the profile is %+v, %v", p, err)
	}
	if err := s.Accounts.Delete(ctx, 7, "deleted"); err != nil {
		t.Fatal(err)
	}
	if _, err := s.Accounts.Account(ctx, 7); !errors.Is(err, store.ErrNotFound) {
		t.Errorf("the account is there: %v", err)
	}
	if p, err := s.Results.Profile(ctx, 7); err != nil || p.Name != "deleted" || p.Score != 6 {
		t.Errorf("the profile is %+v, %v", p, err)
	}
	if p, err := s.Results.Profile(ctx, 8); err != nil || p.Name != "player 8" {
		t.Errorf("somebody else's profile is %+v, %v", p, err)
	}
	if err := s.Accounts.Register(ctx, someone(8, "Ann")); err != nil {
		t.Errorf("the name is not free: %v", err)
	}
}

// Of concurrent registrations of a name, one succeeds. Of concurrent changes, none is lost.
func testAccountsAtOnce(t *testing.T, open handles) {
	stores, ctx := []*gormstore.Store{open(), open()}, t.Context()
	const n = 16
	var all sync.WaitGroup
	var got atomic.Int64
	for i := range n {
		all.Go(func() {
			player := game.PlayerID(i + 1)
			err := stores[i%2].Accounts.Register(ctx, someone(player, "Ann"))
			switch {
			case err == nil && !got.CompareAndSwap(0, int64(player)):
				t.Errorf("players %d and %d have one name", player, got.Load())
			case err != nil && !errors.Is(err, store.ErrNameTaken):
				t.Error(err)
			}
		})
	}
	all.Wait()
	player := game.PlayerID(got.Load())
	for i := range n {
		all.Go(func() {
			_, err := stores[i%2].Accounts.Change(ctx, player, finished, func(a *store.Account) error {
				a.Logins = append(a.Logins, store.Login{Family: uint64(i + 1), Device: fmt.Sprint(i)})
				return nil
			})
			if err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
	if a, err := stores[0].Accounts.Account(ctx, player); err != nil || len(a.Logins) != n {
		t.Errorf("%d of %d changes are left: %v", len(a.Logins), n, err)
	}
}

func testBotsAtOnce(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	bot := func(i int) error {
		b := someone(game.PlayerID(10+i), fmt.Sprint("bot-", i))
		b.Owner = 1
		return s.Accounts.Register(ctx, b)
	}
	wantError(t, "a bot of nobody", bot(0), store.ErrNotFound)
	if err := s.Accounts.Register(ctx, someone(1, "Ann")); err != nil {
		t.Fatal(err)
	}
	var making sync.WaitGroup
	for i := range 2 * store.MaxBots {
		making.Go(func() {
			if err := bot(i); err != nil && !errors.Is(err, store.ErrBotsFull) {
				t.Error(err)
			}
		})
	}
	making.Wait()
	if bots, err := s.Accounts.Owned(ctx, 1); err != nil || len(bots) != store.MaxBots {
		t.Errorf("%d bots, %v", len(bots), err)
	}
}

// NameHeld, if the store has it, finds an account's name by its Key and by its Look, and a former name for store.NameKept.
func testNameHeld(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	a := someone(1, "Ann")
	a.Key, a.Look = "former", "former"
	rename := func(a *store.Account) error { a.Key, a.Look = "key", "look"; return nil }
	if err := errors.Join(s.Accounts.Register(ctx, a), second(s.Accounts.Change(ctx, 1, finished, rename))); err != nil {
		t.Fatal(err)
	}
	for key, want := range map[string][2]bool{"key": {true, true}, "look": {true, true}, "former": {true, false}, "free": {}} {
		for i, at := range []time.Time{finished, finished.Add(store.NameKept)} {
			if held, err := s.Accounts.NameHeld(ctx, []string{"other", key}, at); err != nil || held != want[i] {
				t.Errorf("%q at %v: held = %v, %v", key, at, held, err)
			}
		}
	}
}
