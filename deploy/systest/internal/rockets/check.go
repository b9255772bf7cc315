package rockets

import (
	"context"
	"errors"
	"testing"

	"teahouse/pkg/game"
)

// checker runs one player's steps, each of which must have the outcome that it names.
type checker struct {
	t testing.TB
	*Player
}

func (c checker) want(what string, got, want error) {
	c.t.Helper()
	if !errors.Is(got, want) {
		c.t.Fatalf("%s: %s: got %v, want %v", c.game, what, got, want)
	}
}

// dealt starts a table, and waits until it has read the inventory.
func (c checker) dealt(ctx context.Context, correspondence bool) game.TableID {
	c.t.Helper()
	id, err := c.Open(ctx, correspondence)
	c.want("a new table", err, nil)
	c.want("the deal", c.Play(ctx, id, func(bool) Action { return "" }), nil)
	return id
}

func (c checker) finish(ctx context.Context, id game.TableID, move Action, want error) {
	c.t.Helper()
	c.want("the move "+string(move), c.Play(ctx, id, func(bool) Action { return move }), want)
	c.want("the inventory", c.Audit(ctx), nil)
}

// Check tests who may write an inventory when, in a cluster where no hand of the game has been played. It calls newPlayer three times.
func Check(ctx context.Context, t testing.TB, newPlayer func() *Player) {
	checker{t, newPlayer()}.rewardsHoldNothing(ctx)
	checker{t, newPlayer()}.firstSpendingIsChecked(ctx)
	holder := checker{t, newPlayer()}
	holder.holds(ctx, true)
	holder.holds(ctx, false)
}

func (c checker) rewardsHoldNothing(ctx context.Context) {
	first, second := c.dealt(ctx, true), c.dealt(ctx, true)
	c.finish(ctx, c.dealt(ctx, false), Run, nil)
	for range game.MaxMatches - 2 {
		_, err := c.Open(ctx, true)
		c.want("one of 32 matches", err, nil)
	}
	c.want("a purchase", c.Shop(ctx, Buy), nil)
	c.finish(ctx, first, Run, nil)
	c.want("a backend's revocation", c.Write(ctx, Revoke), nil)
	c.finish(ctx, second, Run, nil)
}

// firstSpendingIsChecked plays the matches that have begun before the game's first hand has spent anything.
func (c checker) firstSpendingIsChecked(ctx context.Context) {
	first, second, third := c.dealt(ctx, true), c.dealt(ctx, true), c.dealt(ctx, true)
	c.want("a purchase", c.Shop(ctx, Buy), nil)
	c.finish(ctx, first, Rocket, nil)
	c.finish(ctx, second, Rocket, ErrForfeited)
	c.want("a purchase during the last match", c.Shop(ctx, Buy), ErrHeld)
	c.finish(ctx, third, Run, nil)
	c.want("a purchase after the matches", c.Shop(ctx, Buy), nil)
}

func (c checker) holds(ctx context.Context, correspondence bool) {
	c.want("a delivery", c.Write(ctx, Deliver), nil)
	id := c.dealt(ctx, correspondence)
	for _, other := range []bool{true, false} {
		_, err := c.Open(ctx, other)
		c.want("a second table", err, ErrHeld)
	}
	c.want("a sale", c.Shop(ctx, Sell), ErrHeld)
	c.want("a backend's revocation", c.Write(ctx, Revoke), ErrHeld)
	c.want("a bonus", c.Shop(ctx, Bonus), nil)
	c.want("a backend's coins", c.Write(ctx, Credit), nil)
	c.want("a backend's card", c.Write(ctx, Deliver), nil)
	c.finish(ctx, id, Rocket, nil)
	c.want("a sale after the round", c.Shop(ctx, Sell), nil)
	c.want("a revocation after the round", c.Write(ctx, Revoke), nil)
	c.want("a last delivery", c.Write(ctx, Deliver), nil)
	c.want("the inventory", c.Audit(ctx), nil)
}
