package directory

import (
	"errors"
	"log/slog"
	"path/filepath"
	"testing"
	"time"

	"teahouse/node/runtime/workers"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

func TestIsGuest(t *testing.T) {
	const guest, registered, deleted, banned = 1, 2, 3, 4
	ctx := t.Context()
	db, err := gormstore.Open(ctx, gormstore.Config{DSN: "sqlite:" + filepath.Join(t.TempDir(), "db")})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	pools, err := workers.New(nil, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	defer pools.Close()
	register := func(player game.PlayerID, name string) error {
		return db.Accounts.Register(ctx, store.Account{Player: player, Name: name, Key: name, Created: time.Now()})
	}
	err = errors.Join(
		db.Schema.Migrate(ctx), register(registered, "Ann"), register(deleted, "Bob"), db.Accounts.Delete(ctx, deleted, "deleted"),
		db.Accounts.Ban(ctx, store.Ban{Player: banned, Name: "Cy", Guest: true}),
	)
	if err != nil {
		t.Fatal(err)
	}
	players := Players{Accounts: db.Accounts, Credited: db.Inventories.Credited, Pool: pools["lookups"]}
	ask := func(player game.PlayerID) (is bool, err error) {
		done := make(chan struct{})
		players.IsGuest(player, func(answer bool, failed error) { is, err = answer, failed; close(done) })
		<-done
		return is, err
	}
	for _, player := range []game.PlayerID{guest, registered, deleted, banned} {
		if is, err := ask(player); is != (player == guest) || err != nil {
			t.Errorf("player %d: %v, %v", player, is, err)
		}
	}
	for _, player := range []game.PlayerID{guest, registered, banned} {
		credit, _ := db.Inventories.Inventory(ctx, player, "duel")
		credit.JSON, credit.Credit = []byte("{}"), true
		if _, err := db.Inventories.WriteInventory(ctx, credit); err != nil {
			t.Fatal(err)
		}
	}
	const uncredited = 5
	for _, player := range []game.PlayerID{guest, registered, deleted, banned, uncredited} {
		answer := make(chan bool)
		players.IsCreditedGuest(player, func(is bool, _ error) { answer <- is })
		if is := <-answer; is != (player == guest) {
			t.Errorf("player %d is a credited guest: %v", player, is)
		}
	}
	db.Close()
	if is, err := ask(guest); is || err == nil {
		t.Errorf("without the database: %v, %v", is, err)
	}
}
