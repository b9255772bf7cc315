package coordinator

import (
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/chat"
	"teahouse/pkg/wire/wirepb"
)

// Seated lists the players who are bound to a table, as this replica has them.
func (c *Coordinator) Seated(table game.TableID) (players []game.PlayerID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if _, open := c.state.MatchTable(table); open {
		return c.state.MatchPlayers(table)
	}
	for _, id := range c.state.Ending(table).GetEnded().GetPlayers() {
		players = append(players, game.PlayerID(id))
	}
	return players
}

// MatchOf returns the id of the open correspondence match that is played at a table, or else the table's own id.
func (c *Coordinator) MatchOf(table game.TableID) game.TableID {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.MatchOf(table)
}

// RemoveMessages drops a player's messages up to a time from all rooms.
func (c *Coordinator) RemoveMessages(player game.PlayerID, until time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.said.Remove(player, until)
}

// forgetChat drops all messages when the leadership ends. The node may have lost it because it was paused or cut off, and so have
// missed a takedown.
func (c *Coordinator) forgetChat() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.said = chat.Circles[uint32]{}
}

// reportLine handles a room.talk request that reports a message for moderation. It returns false if it has not handled the request.
func (c call) reportLine(m *wirepb.TalkRequest) bool {
	if m.Report == 0 || c.cfg.ReportLine == nil {
		return false
	}
	id := game.PlayerID(c.req.GetPlayer())
	c.mu.Lock()
	circle, err := c.state.Circle(id, c.req.GetEpoch())
	lines := c.said.After(circle.Code, id, 0)
	c.mu.Unlock()
	if err == nil {
		c.cfg.ReportLine(c.req, 0, circle.Code, lines, c.reply)
	}
	return err == nil
}
