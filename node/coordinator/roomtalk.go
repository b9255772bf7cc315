package coordinator

import (
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// talk answers room.talk.
func (c call) talk(m *wirepb.TalkRequest) error {
	if c.reportLine(m) {
		return nil
	}
	answer, err := c.say(m)
	if err == nil {
		c.reply(encoded(answer))
	}
	return err
}

// say sends a player's message to the room, or returns the messages that the player may have missed. As at tables, messages are not
// replicated, so they are lost when the coordinator's leader changes.
func (c call) say(m *wirepb.TalkRequest) (*wirepb.TalkReply, error) {
	id, answer := game.PlayerID(c.req.GetPlayer()), &wirepb.TalkReply{}
	if m.Text != "" || m.Emote != 0 {
		var err error
		if answer.Line, err = c.cfg.Line(id, m.Text, m.Emote); err != nil {
			return nil, err
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	circle, err := c.state.Circle(id, c.req.GetEpoch())
	if err != nil {
		return nil, err
	}
	if answer.Line == nil {
		answer.Lines = c.said.After(circle.Code, id, m.After)
		return answer, nil
	}
	circle.Omit(func(p game.PlayerID) bool {
		block := store.Block{Player: p, Other: id}
		return c.cfg.HasBlock(block) || c.cfg.HasBlock(block.Reversed())
	})
	now := c.cfg.Now()
	answer.Line.Player, answer.Line.Name, answer.Line.Key, answer.Line.TimeMs = uint64(id), c.state.Who(id).Name, m.Key, now.UnixMilli()
	c.said.Keep(c.state.Counts().Rooms, c.state.HasRoom)
	line, fresh, err := c.said.Say(circle.Code, answer.Line, circle.Players, c.state.Now(), now)
	answer.Line = line
	if err != nil || !fresh {
		return answer, err
	}
	c.push(circle.Tell(&wirepb.Notice{Body: &wirepb.Notice_Said{Said: &wirepb.Said{Line: line, Place: &wirepb.Said_Room{Room: c.state.Room(id).Code}}}}))
	return answer, nil
}
