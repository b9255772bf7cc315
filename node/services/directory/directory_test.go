package directory

import (
	"errors"
	"log/slog"
	"path/filepath"
	"testing"
	"time"

	"teahouse/node/runtime/workers"
	"teahouse/pkg/game"
	"teahouse/pkg/store/gormstore"
)

func TestIsGuest(t *testing.T) {
	const guest, registered, deleted, banned = 1, 2, 3, 4
	ctx := t.Context()
	store, err := gormstore.Open(ctx, gormstore.Config{DSN: "sqlite:" + filepath.Join(t.TempDir(), "db")})
	if err != nil {
		t.Fatal(err)
	}
	defer store.Close()
	pools, err := workers.New(nil, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	defer pools.Close()
	register := func(player game.PlayerID, name string) error {
		return store.Register(ctx, game.Account{Player: player, Name: name, Key: name, Created: time.Now()})
	}
	err = errors.Join(
		store.Migrate(ctx), register(registered, "Ann"), register(deleted, "Bob"), store.Delete(ctx, deleted, "deleted"),
		store.Ban(ctx, game.Ban{Player: banned, Name: "Cy", Guest: true}),
	)
	if err != nil {
		t.Fatal(err)
	}
	players := Players{Store: store, Pool: pools["lookups"]}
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
		credit, _ := store.Inventory(ctx, player, "duel")
		credit.JSON, credit.Credit = []byte("{}"), true
		if _, err := store.WriteInventory(ctx, credit); err != nil {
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
	store.Close()
	if is, err := ask(guest); is || err == nil {
		t.Errorf("without the database: %v, %v", is, err)
	}
}
