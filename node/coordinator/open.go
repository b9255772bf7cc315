package coordinator

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/wire/wirepb"
)

const (
	// openPoll is how often OpenTable checks whether the shard has confirmed the table.
	openPoll = 10 * time.Millisecond
	// A call that has waited long polls at a quarter of its waiting time, up to slowestPoll, so that hundreds of them do not slow a
	// busy leader further.
	slowestPoll = 100 * time.Millisecond
	// releaseWithin is how long OpenTable waits for a player's previous table. A backend that reacts to a result can be
	// faster than the release of the players.
	releaseWithin = time.Second
)

// OpenTable seats players (0 = a bot) at a new table, or one player at m.Table, at most once per token name and key, and waits until the
// shard has confirmed that. It ignores m.Players. Errors carry the codes that linkpb.OpenTable lists, or NOT_LEADER.
func (c *Coordinator) OpenTable(ctx context.Context, m *linkpb.OpenTable, players []uint64) (*linkpb.OpenTableReply, error) {
	if !c.leads() {
		return nil, game.Errorf(wirepb.Code_NOT_LEADER, "")
	}
	if m.Correspondence && c.Searching() { // the idempotency key may belong to a match that the restore has not found yet
		return nil, game.Errorf(wirepb.Code_UNAVAILABLE, stillSearching)
	}
	read := c.readOrder
	if m.Table != 0 {
		read = c.readArrival
	}
	play, err := read(m, players)
	if err != nil {
		return nil, err
	}
	purses, err := c.prepareOrder(ctx, play)
	if err != nil {
		return nil, err
	}
	if m.Table != 0 { // a player joins an existing table: drop the fields that only the game's validation needed
		play = &coordpb.RoomPlay{Game: play.Game, Open: true, Order: play.Order}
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
		receipt, confirmed := c.state.Receipt(play.Order.Key, play.Order.Owner)
		reminders, refusal := c.state.Reminders(receipt), c.state.RefusePlay(play)
		impossible := c.orders[play.Order]
		c.mu.Unlock()
		switch {
		case !c.leads():
			return nil, game.Errorf(wirepb.Code_NOT_LEADER, "")
		case !state.SameBackend(receipt.GetOwner(), play.Order.Owner):
			return nil, game.Errorf(wirepb.Code_NUMBER_REUSED, "another backend has used the idempotency key; each has its own keys from cluster level %d on", versions.OwnKeys)
		case receipt.GetDigest() != 0 && receipt.Digest != play.Order.Digest: // the receipt of a match that was restored from the database has no digest
			return nil, game.Errorf(wirepb.Code_NUMBER_REUSED, "the idempotency key was already used for a different request")
		case confirmed:
			c.push(reminders)
			return &linkpb.OpenTableReply{Table: receipt.Table, Created: created}, nil
		case receipt != nil:
		case impossible != nil:
			return nil, impossible
		case refusal == nil: // log the order; this repeats if a shard had no room for the table
			code := c.order(ctx, play, purses)
			created = created || code == wirepb.Code_OK
			if code == wirepb.Code_QUEUE_FULL {
				return nil, game.Errorf(wirepb.Code_UNAVAILABLE, "no shard accepts a table of this game now, as when the cluster is full; retry later")
			}
		case game.CodeOf(refusal, 0) != wirepb.Code_AT_TABLE || time.Since(began) > releaseWithin:
			// Confirm the refusal through the log: a new leader may not have applied the entry that created this key's table yet.
			if code := c.order(ctx, play, purses); code == game.CodeOf(refusal, 0) {
				return nil, refusal
			} else if code == wirepb.Code_OK {
				created = true
			}
		}
		select {
		case <-tick.C:
			tick.Reset(min(max(time.Since(began)/4, openPoll), slowestPoll))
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
		if r, _ := c.state.Receipt(order.Key, order.Owner); r.GetTable() == uint64(table) && r.GetDigest() == order.Digest {
			c.orders[order] = game.Errorf(wirepb.Code_RULES_INVALID, "the table cannot be created with these settings: %s", why)
		}
	}
}

// readOrder validates the parts of an order that do not depend on the state.
func (c *Coordinator) readOrder(m *linkpb.OpenTable, players []uint64) (*coordpb.RoomPlay, error) {
	from := fromBackend
	from.autoPlay, from.spectators, from.timeCredit = m.AutoPlay, m.Spectators, m.TimeCredit
	from.aborts, from.closeAfterMs, from.rated = m.Aborts, m.CloseAfterMs, m.Rated
	play, err := c.readPrivate(&wirepb.RoomPlay{
		Game: m.Game, Rules: m.Rules, Hands: m.Hands, Bots: slices.Contains(players, 0), Data: m.Data,
		Untimed: &m.Untimed, TurnMs: m.TurnMs, ReserveMs: m.ReserveMs, IncrementMs: m.IncrementMs, Correspondence: m.Correspondence,
		OpenSeats: m.OpenSeats,
	}, from)
	if err != nil {
		return nil, err
	}
	if err := readTableSize(play, m, uint32(len(players))); err != nil {
		return nil, err
	}
	play.Order = &coordpb.Order{Key: state.KeyHash(m.Key), Seats: players, Rated: m.Rated}
	if err := readBackendSettings(play, m); err != nil {
		return nil, err
	}
	request := fmt.Appendf(nil, "%d %q %q %d %t", players, play.Game, play.Rules, play.Hands, m.Rated)
	if play.Untimed || play.Timers != nil || play.Data != nil || play.Order.SeatData != nil {
		timers, _ := json.Marshal(play.Timers) // JSON, because protobuf encodings may differ between builds
		request = fmt.Appendf(request, " %t %s %q %q", play.Untimed, timers, play.Data, play.Order.SeatData)
	}
	if play.Open {
		request = fmt.Appendf(request, " open %d", play.Seats)
	}
	digest := sha256.Sum256(request)
	play.Order.Digest = binary.BigEndian.Uint64(digest[:])
	play.Order.KeyText, play.Order.Owner = m.Key, state.OwnerAt(c.level(), m)
	return play, nil
}

// readTableSize sets the seats of a backend's table: one for each listed player, or the chairs of an open table.
func readTableSize(play *coordpb.RoomPlay, m *linkpb.OpenTable, listed uint32) error {
	least := cmp.Or(play.MinSeats, play.Seats)
	want, chairs := fmt.Sprint(least), cmp.Or(m.Seats, play.Seats)
	if least < play.Seats {
		want += fmt.Sprint(" to ", play.Seats)
	}
	switch hasOpenSettings := m.Seats != 0 || m.CloseAfterMs != 0; {
	case hasOpenSettings && !play.Open:
		return game.Errorf(wirepb.Code_BAD_REQUEST, "seats and close_after apply only to an open table; set open_seats")
	case !play.Open && (listed < least || listed > play.Seats):
		return game.Errorf(wirepb.Code_BAD_REQUEST, `%s has %s seats, but %d players are listed; "bot" fills a seat`, play.Game, want, listed)
	case !play.Open:
		play.Seats, play.MinSeats = listed, 0
	case m.GetAborts():
		return invalid("aborts: not allowed at an open table")
	case chairs < least || chairs > play.Seats:
		return game.Errorf(wirepb.Code_BAD_REQUEST, "seats is %d, and %s has %s", chairs, play.Game, want)
	case listed > chairs:
		return game.Errorf(wirepb.Code_BAD_REQUEST, "%d players are listed for %d seats", listed, chairs)
	default:
		play.Seats, play.MinSeats = chairs, least
	}
	return nil
}

// readBackendSettings validates the settings that only a backend has: the rated flag and the per-seat data, which it copies to play.
func readBackendSettings(play *coordpb.RoomPlay, m *linkpb.OpenTable) error {
	switch {
	case m.Rated && m.Untimed:
		return invalid("an untimed table cannot be rated")
	case len(m.SeatData) != 0 && len(m.SeatData) != len(play.Order.Seats):
		return game.Errorf(wirepb.Code_BAD_REQUEST, "seat_data has %d entries for %d players; write null for a seat without data", len(m.SeatData), len(play.Order.Seats))
	}
	size := len(play.Data)
	for seat, given := range m.SeatData {
		data, err := readData(given)
		if err == nil && play.Open {
			err = checkChairData(play, play.Order.Seats[seat], data)
		}
		if err != nil {
			return err
		}
		play.Order.SeatData, size = append(play.Order.SeatData, data), size+len(data)
	}
	if err := budget.Check("the data of the table and its seats", size, budget.Setup); err != nil {
		return invalid("%v", err)
	}
	return nil
}

// prepareOrder has the game validate a backend's order for a table, and looks up the players' names and ratings. It skips all that
// if the order already has its table.
func (c *Coordinator) prepareOrder(ctx context.Context, play *coordpb.RoomPlay) ([]*coordpb.Purse, error) {
	order := play.Order
	setup := game.Setup{Rules: play.Rules, Seats: len(order.Seats), Data: play.Data}
	start := state.Start{Game: play.Game, Rules: play.Rules}
	var teams []uint32
	if c.cfg.Traits != nil && order.Table == 0 {
		teams = cmp.Or(c.cfg.Traits(play.Game).Policy, &game.Policy{}).SeatTeams()
	}
	c.mu.Lock()
	receipt, _ := c.state.Receipt(order.Key, order.Owner)
	c.mu.Unlock()
	if receipt != nil {
		return nil, nil
	}
	var err error
	if play.Timers.GetCorrespondence() {
		err = c.identify(ctx, order)
	} else {
		order.Names, err = c.namesToRecall(ctx, order.Seats)
	}
	if err != nil {
		return nil, err
	}
	c.mu.Lock()
	for seat, id := range order.Seats {
		player := game.Player{ID: game.PlayerID(id), Name: c.state.Who(game.PlayerID(id)).Name}
		if order.Names != nil {
			player.Name = cmp.Or(player.Name, order.Names[seat])
		}
		if seat < len(teams) {
			player.Team = int(teams[seat])
		}
		if order.SeatData != nil {
			player.Data = order.SeatData[seat]
		}
		if setup.Players = append(setup.Players, player); id != 0 {
			start.Players = append(start.Players, player.ID)
		}
	}
	c.mu.Unlock()
	var purses []*coordpb.Purse
	done := make(chan error, 1)
	c.validateOrder(play, setup, func(err error) {
		if err != nil {
			done <- err
			return
		}
		c.purses(start, func(known []*coordpb.Purse, _ bool) { purses = known; done <- nil })
	})
	select {
	case err := <-done:
		return purses, err
	case <-ctx.Done():
		return nil, game.Errorf(wirepb.Code_UNAVAILABLE, "%s has not checked the table's settings in time; retry later", play.Game)
	}
}

// BackendKey returns the idempotency key of a backend's table that has players, or "".
func (c *Coordinator) BackendKey(table game.TableID) string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.BackendKey(table)
}

// Owns reports whether a backend has created a table, and whether the table still has players. An empty owner stands for all backends.
func (c *Coordinator) Owns(owner string, table game.TableID) (owns, running bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	creator, running := c.state.Owner(table)
	return creator != "" && (owner == "" || owner == creator), running
}

// order puts an OpenTable command into the log and returns its code.
func (c *Coordinator) order(ctx context.Context, play *coordpb.RoomPlay, purses []*coordpb.Purse) wirepb.Code {
	seed := make([]byte, state.SeedLen)
	if _, err := io.ReadFull(c.cfg.Rand, seed); err != nil {
		return wirepb.Code_UNAVAILABLE
	}
	done := make(chan wirepb.Code, 1)
	c.command(&coordpb.Command{Body: &coordpb.Command_Open{Open: &coordpb.OpenTable{Play: play, Seed: seed, Purses: purses}}}, func(r *linkpb.Response) { done <- r.Code })
	select {
	case code := <-done:
		return code
	case <-ctx.Done():
		return wirepb.Code_OUTCOME_UNKNOWN
	}
}
