// Package directory looks up players in the database for the coordinator.
package directory

import (
	"cmp"
	"context"
	"errors"
	"time"

	"teahouse/node/runtime/home"
	"teahouse/node/services/login"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// identifyWithin limits the database lookup, so that a backend's order has time left to continue without it.
const identifyWithin = 1500 * time.Millisecond

// Players looks up players' names and accounts. It is safe for concurrent use. All fields are required.
type Players struct {
	Accounts interface {
		Account(context.Context, game.PlayerID) (store.Account, error)
		Identities(context.Context, []game.PlayerID) (names map[game.PlayerID]string, banned map[game.PlayerID]bool, err error)
		Departed(context.Context, []game.PlayerID) ([]game.PlayerID, error)
	}
	Credited   func(context.Context, game.PlayerID) (bool, error) // whether a backend has written one of the player's inventories
	Pool       home.Pool
	Remembered func(game.PlayerID) string // the name that the coordinator has; "" = none
}

// Identify implements coordinator.Config.Identify. While the database is down, only remembered players can be seated.
func (p Players) Identify(ctx context.Context, players []game.PlayerID) (map[game.PlayerID]string, error) {
	ctx, cancel := context.WithTimeout(ctx, identifyWithin)
	defer cancel()
	stored, banned, err := p.Accounts.Identities(ctx, players)
	names := make(map[game.PlayerID]string, len(players))
	for _, id := range players {
		names[id] = cmp.Or(p.Remembered(id), stored[id])
		switch {
		case banned[id]:
			return nil, game.Errorf(wirepb.Code_BANNED, "player %d is banned", uint64(id))
		case names[id] == login.DeletedName || stored[id] == login.DeletedName:
			return nil, game.Errorf(wirepb.Code_NOT_FOUND, "the account of player %d has been deleted", uint64(id))
		case names[id] == "" && err != nil:
			return nil, game.Errorf(wirepb.Code_UNAVAILABLE, "the database is needed to find player %d and does not answer; retry later", uint64(id))
		}
	}
	return names, nil
}

// IsGuest implements coordinator.Config.IsGuest.
func (p Players) IsGuest(player game.PlayerID, done func(bool, error)) {
	p.check(func(ctx context.Context) (bool, error) { return p.isGuest(ctx, player) }, done)
}

// IsCreditedGuest implements coordinator.Config.IsCreditedGuest.
func (p Players) IsCreditedGuest(player game.PlayerID, done func(bool, error)) {
	p.check(func(ctx context.Context) (bool, error) {
		credited, err := p.Credited(ctx, player)
		if err != nil || !credited {
			return false, err
		}
		return p.isGuest(ctx, player)
	}, done)
}

func (p Players) isGuest(ctx context.Context, player game.PlayerID) (bool, error) {
	if _, err := p.Accounts.Account(ctx, player); !errors.Is(err, store.ErrNotFound) {
		return false, err
	}
	gone, err := p.Accounts.Departed(ctx, []game.PlayerID{player})
	return err == nil && len(gone) == 0, err
}

// check runs a query in the pool, and calls done once.
func (p Players) check(query func(context.Context) (bool, error), done func(bool, error)) {
	err := p.Pool.Submit(func() {
		ctx, cancel := context.WithTimeout(context.Background(), identifyWithin)
		defer cancel()
		holds := false
		err := panics.Try(func() (err error) {
			holds, err = query(ctx)
			return err
		})
		done(holds, err)
	})
	if err != nil {
		done(false, err)
	}
}
