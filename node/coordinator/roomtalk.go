package coordinator

import (
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// converse answers a call that takes no entry.
func converse(reply func(*linkpb.Response), call func() (proto.Message, error)) {
	m, err := call()
	var payload []byte
	if err == nil {
		payload, err = proto.Marshal(m)
	}
	if err != nil {
		reply(&linkpb.Response{Code: game.CodeOf(err, wirepb.Code_INTERNAL), Detail: err.Error()})
		return
	}
	reply(&linkpb.Response{Payload: payload})
}

// talked passes on what a player says in his room, or tells him again what he may have missed. As at tables, it takes no entry, and what was said lasts
// as long as the coordinator has this leader.
func (c *Coordinator) talked(req *linkpb.Request) (*wirepb.TalkReply, error) {
	m, answer := &wirepb.TalkRequest{}, &wirepb.TalkReply{}
	if err := decode(req, m); err != nil {
		return nil, err
	}
	if !c.leads() {
		return nil, game.Errorf(wirepb.Code_NOT_LEADER, "this node does not lead the coordinator")
	}
	id := game.PlayerID(req.GetPlayer())
	if m.Text != "" || m.Emote != 0 {
		var err error
		if answer.Line, err = c.cfg.Line(id, m.Text, m.Emote); err != nil {
			return nil, err
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	circle, err := c.state.Circle(id, req.GetEpoch())
	if err != nil {
		return nil, err
	}
	if answer.Line == nil {
		answer.Lines = c.said.After(circle.Code, id, m.After)
		return answer, nil
	}
	now := c.cfg.Now()
	answer.Line.Player, answer.Line.Name, answer.Line.Key, answer.Line.TimeMs = uint64(id), c.state.Who(id).Name, m.Key, now.UnixMilli()
	c.said.Keep(c.state.Counts().Rooms, c.state.HasRoom)
	line, fresh, err := c.said.Say(circle.Code, answer.Line, circle.Players, c.state.Now(), now)
	if answer.Line = line; err != nil || !fresh {
		return answer, err
	}
	c.push(circle.Tell(&wirepb.Notice{Body: &wirepb.Notice_Said{Said: &wirepb.Said{Line: line, Place: &wirepb.Said_Room{Room: circle.Code}}}}))
	return answer, nil
}
