package coordinator

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"io"
	"slices"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

const (
	// openPoll is how often OpenTable looks whether the shard has confirmed the table.
	openPoll = 10 * time.Millisecond
	// releaseWithin is how long OpenTable waits for a player's previous table. A backend that reacts to a result can be
	// faster than the release of the players.
	releaseWithin = time.Second
)

// OpenTable seats players (0 = a bot) at a new table, at most once per key, and waits until its shard has confirmed it.
// It ignores m.Players. Errors carry the codes that linkpb.OpenTable lists, or NOT_LEADER.
func (c *Coordinator) OpenTable(ctx context.Context, m *linkpb.OpenTable, players []uint64) (*linkpb.OpenTableReply, error) {
	if !c.leads() || state.Level(c.View().Members) < versions.LevelOpen {
		return nil, c.levelLow("creating a table", versions.LevelOpen)
	}
	play, err := c.readOrder(m, players)
	if err != nil {
		return nil, err
	}
	c.mu.Lock()
	c.orders[play.Order] = nil
	c.mu.Unlock()
	defer func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		delete(c.orders, play.Order)
	}()
	tick := time.NewTicker(openPoll)
	defer tick.Stop()
	for began, created := time.Now(), false; ; {
		c.mu.Lock()
		receipt, confirmed := c.state.Receipt(play.Order.Key)
		reminders, refusal := c.state.Reminders(receipt), c.state.RefuseOrder(play.Order)
		impossible := c.orders[play.Order]
		c.mu.Unlock()
		switch {
		case !c.leads():
			return nil, game.Errorf(wirepb.Code_NOT_LEADER, "")
		case receipt != nil && receipt.Digest != play.Order.Digest:
			return nil, game.Errorf(wirepb.Code_NUMBER_REUSED, "the idempotency key was already used for a different request")
		case confirmed:
			c.push(reminders)
			return &linkpb.OpenTableReply{Table: receipt.Table, Created: created}, nil
		case receipt != nil:
		case impossible != nil:
			return nil, impossible
		case refusal == nil: // also after a shard had no room for the table
			code := c.order(ctx, play)
			created = created || code == wirepb.Code_OK
			if code == wirepb.Code_QUEUE_FULL {
				return nil, game.Errorf(wirepb.Code_UNAVAILABLE, "no shard accepts a table of this game now; retry later")
			}
		case game.CodeOf(refusal, 0) != wirepb.Code_AT_TABLE || time.Since(began) > releaseWithin:
			// A new leader may not have applied this key's table yet. The log's answer is current.
			if code := c.order(ctx, play); code == game.CodeOf(refusal, 0) {
				return nil, refusal
			} else if code == wirepb.Code_OK {
				created = true
			}
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return nil, game.Errorf(wirepb.Code_OUTCOME_UNKNOWN, "the table is not confirmed yet; retry with the same idempotency key")
		}
	}
}

// refuseOrders ends the OpenTable calls that wait for a table which no shard would create.
func (c *Coordinator) refuseOrders(table game.TableID, why string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for order := range c.orders {
		if r, _ := c.state.Receipt(order.Key); r.GetTable() == uint64(table) && r.GetDigest() == order.Digest {
			c.orders[order] = game.Errorf(wirepb.Code_RULES_INVALID, "the table cannot be created with these settings: %s", why)
		}
	}
}

// readOrder checks what does not depend on the state.
func (c *Coordinator) readOrder(m *linkpb.OpenTable, players []uint64) (*coordpb.RoomPlay, error) {
	play, err := c.readPlay(&wirepb.RoomPlay{Game: m.Game, Rules: m.Rules, Hands: cmp.Or(m.Hands, 1), Bots: slices.Contains(players, 0)})
	if err != nil {
		return nil, err
	}
	seats, least := uint32(len(players)), cmp.Or(play.MinSeats, play.Seats)
	if seats < least || seats > play.Seats {
		want := fmt.Sprint(least)
		if least < play.Seats {
			want += fmt.Sprint(" to ", play.Seats)
		}
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, `%s has %s seats, but %d players are listed; "bot" fills a seat`, play.Game, want, seats)
	}
	play.Seats, play.MinSeats = seats, 0
	key := sha256.Sum256([]byte(m.Key))
	digest := sha256.Sum256(fmt.Appendf(nil, "%d %q %q %d %t", players, play.Game, play.Rules, play.Hands, m.Rated))
	play.Order = &coordpb.Order{Key: key[:16], Digest: binary.BigEndian.Uint64(digest[:]), Seats: players, Rated: m.Rated}
	return play, nil
}

// order puts an OpenTable command into the log and returns its code.
func (c *Coordinator) order(ctx context.Context, play *coordpb.RoomPlay) wirepb.Code {
	seed := make([]byte, state.SeedLen)
	if _, err := io.ReadFull(c.cfg.Rand, seed); err != nil {
		return wirepb.Code_UNAVAILABLE
	}
	done := make(chan wirepb.Code, 1)
	c.command(&coordpb.Command{Body: &coordpb.Command_Open{Open: &coordpb.OpenTable{Play: play, Seed: seed}}}, func(r *linkpb.Response) { done <- r.Code })
	select {
	case code := <-done:
		return code
	case <-ctx.Done():
		return wirepb.Code_OUTCOME_UNKNOWN
	}
}
