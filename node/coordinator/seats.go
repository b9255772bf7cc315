package coordinator

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/wire/wirepb"
)

// The leader's part in seating players at open tables and removing them.

// openDetail explains the refusal of a client that does not understand open tables.
func openDetail(code game.Code) string {
	if code != wirepb.Code_VERSION_UNSUPPORTED {
		return ""
	}
	return "players come and go at this table, which every player's client must support; it may need an update"
}

// remind resends the notice that a ticket has seated a player at an open table, in case a leader failure lost it. Ticket 0 is ignored.
func (c *Coordinator) remind(player game.PlayerID, ticket uint64) {
	if ticket == 0 {
		return
	}
	c.mu.Lock()
	again := c.state.Reminder(player, ticket)
	c.mu.Unlock()
	c.push(again)
}

// ownOpenTable returns what a backend's open table plays, and the table's owner. The spec is nil if the table has ended.
func (c *Coordinator) ownOpenTable(caller string, table game.TableID) (spec *linkpb.CreateTable, owner string, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	owner, running := c.state.Owner(table)
	spec, _ = c.state.OpenSpec(table, 0)
	switch {
	case owner == "", caller != "" && caller != owner:
		return nil, "", game.Errorf(wirepb.Code_NOT_FOUND, "this backend has no table %d", uint64(table))
	case running && spec == nil:
		return nil, "", game.Errorf(wirepb.Code_BAD_REQUEST, "table %d was not created with open_seats", uint64(table))
	}
	return spec, owner, nil
}

// readArrival is readOrder for a player who comes to a running table. Its digest does not depend on that table, so a retry is
// recognized after the table's end too.
func (c *Coordinator) readArrival(m *linkpb.OpenTable, players []uint64) (*coordpb.RoomPlay, error) {
	spec, owner, err := c.ownOpenTable(m.Owner, game.TableID(m.Table))
	if err != nil {
		return nil, err
	}
	if len(players) != 1 || players[0] == 0 {
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "one player who is not a bot is required")
	}
	play := &coordpb.RoomPlay{
		Game: spec.GetGame(), Rules: spec.GetRules(), Data: spec.GetData(), Open: spec != nil,
		Seats: spec.GetOpen().GetChairs(), MinSeats: spec.GetOpen().GetMinSeats(),
		Order: &coordpb.Order{Key: state.KeyHash(m.Key), KeyText: m.Key, Owner: owner, Seats: players, Table: m.Table},
	}
	if err := readBackendSettings(play, &linkpb.OpenTable{SeatData: m.SeatData}); err != nil {
		return nil, err
	}
	digest := sha256.Sum256(fmt.Appendf(nil, "arrival %d %d %q", m.Table, players, play.Order.SeatData))
	play.Order.Digest = binary.BigEndian.Uint64(digest[:])
	return play, nil
}

// checkChairData gives each chair of an open table an equal share of the budget, so that no player's data depends on the others'.
func checkChairData(play *coordpb.RoomPlay, player uint64, data []byte) error {
	if player == 0 && data != nil {
		return invalid("a bot at an open table takes no seat_data")
	}
	if err := budget.Check("the data of one seat", len(data), max(0, budget.Setup-len(play.Data))/int(play.Seats)); err != nil {
		return invalid("%v", err)
	}
	return nil
}

// validateOrder has the game validate a backend's order for a table. At an open table the players of the first hand are not known yet,
// so copies of the order's players fill the minimum number of seats. A table without players and data is validated when its first
// player arrives.
func (c *Coordinator) validateOrder(play *coordpb.RoomPlay, s game.Setup, done func(error)) {
	nothingToCheck := len(s.Players) == 0 && s.Data == nil
	if ended := play.Game == ""; ended || nothingToCheck {
		done(nil)
		return
	}
	if play.Open {
		s.OpenSeats, s.Seats = true, max(s.Seats, int(play.MinSeats))
		for i := 0; len(s.Players) > 0 && len(s.Players) < s.Seats; i++ {
			s.Players = append(s.Players, s.Players[i])
		}
		for i := range s.Players {
			s.Players[i].Chair = i + 1
		}
	}
	c.validate(play.Game, s, fromBackend, done)
}

// refuseArrival fails the OpenTable calls that wait to seat a player at an open table, if the shard has no free seat now. Those calls
// learn of permanent refusals from the replicated state.
func (c *Coordinator) refuseArrival(a answer) {
	if !a.refused || a.permanent || a.item.Key == "" {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for order := range c.orders {
		if order.KeyText == a.item.Key {
			c.orders[order] = game.Errorf(wirepb.Code_TABLE_FULL, "the table has no seat for the player now: %s", a.why)
		}
	}
}

// RemovePlayer has a player leave a backend's open table, and waits until the player is free. removed is false if the player was not
// there. An empty owner stands for all backends. Errors carry the codes that linkpb.RemovePlayer lists, or NOT_LEADER.
func (c *Coordinator) RemovePlayer(ctx context.Context, owner string, table game.TableID, player game.PlayerID) (removed bool, err error) {
	if spec, _, err := c.ownOpenTable(owner, table); spec == nil {
		return false, err
	}
	unknown := game.Errorf(wirepb.Code_OUTCOME_UNKNOWN, "the table has not released the player yet; retry")
	done := make(chan *linkpb.Response, 1)
	unseat := &coordpb.Unseat{Table: uint64(table), Player: uint64(player)}
	command := &coordpb.Command{Body: &coordpb.Command_Unseat{Unseat: unseat}}
	c.put(request{command: command, encode: (*Coordinator).unseatReply, reply: func(r *linkpb.Response) { done <- r }})
	var stay coordpb.Stay
	select {
	case r := <-done:
		if r.Code != wirepb.Code_OK {
			return false, game.Errorf(r.Code, "%s", r.Detail)
		}
		if err := proto.Unmarshal(r.Payload, &stay); err != nil || stay.Id == 0 {
			return false, err
		}
	case <-ctx.Done():
		return false, unknown
	}
	for tick := time.Tick(2 * openPoll); ; {
		c.mu.Lock()
		_, current := c.state.OpenSpec(table, player)
		c.mu.Unlock()
		if current != stay.Id {
			return true, nil
		}
		select {
		case <-tick:
		case <-ctx.Done():
			return false, unknown
		}
	}
}
