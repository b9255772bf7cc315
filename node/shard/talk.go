package shard

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// handleTalk delivers a player's chat message, or returns the messages that the player may have missed. It needs no log entry: a
// replaced leader reaches no gateway that knows the new one. Messages are kept only until the table changes leader.
func (s *Shard) handleTalk(req *linkpb.Request, reply func(*linkpb.Response)) error {
	if s.cfg.TalkInMatch != nil && s.known.isMatch(game.TableID(req.GetTable())) {
		return s.talkInMatch(req, reply)
	}
	var m wirepb.TalkRequest
	if err := decode(req, &m); err != nil {
		return err
	}
	player := game.PlayerID(req.GetPlayer())
	answer := &wirepb.TalkReply{}
	if id := game.TableID(req.GetTable()); m.Report != 0 && s.cfg.ReportLine != nil {
		if err := s.talk(id, player, req.GetEpoch(), &wirepb.TalkRequest{}, answer); err != nil {
			return err
		}
		s.cfg.ReportLine(req, id, 0, answer.Lines, reply)
		return nil
	}
	if m.Text != "" || m.Emote != 0 {
		line, err := s.cfg.Line(player, m.Text, m.Emote)
		if err != nil {
			return err
		}
		answer.Line = line
	}
	if err := s.talk(game.TableID(req.GetTable()), player, req.GetEpoch(), &m, answer); err != nil {
		return err
	}
	payload, err := proto.Marshal(answer)
	if err != nil {
		return err
	}
	reply(&linkpb.Response{Payload: payload})
	return nil
}

// talk sends answer.Line to all players that may receive it now. Without a line, it fills in those that the player may have missed.
func (s *Shard) talk(id game.TableID, player game.PlayerID, epoch uint64, m *wirepb.TalkRequest, answer *wirepb.TalkReply) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	t := s.state.Table(id)
	if t == nil {
		return game.Errorf(wirepb.Code_TABLE_GONE, "the table is over")
	}
	var name string
	var hearers []game.PlayerID
	err := s.inspectLocked(t, func() (err error) {
		name, hearers, err = t.Hearers(player, epoch)
		return err
	})
	if err != nil {
		return err
	}
	if answer.Line == nil {
		answer.Lines = s.said.After(id, player, m.After)
		return nil
	}
	hearers = slices.DeleteFunc(hearers, func(p game.PlayerID) bool {
		block := store.Block{Player: p, Other: player}
		return s.cfg.HasBlock(block) || s.cfg.HasBlock(block.Reversed())
	})
	now := s.cfg.Now()
	answer.Line.Player, answer.Line.Name, answer.Line.Key, answer.Line.TimeMs = uint64(player), name, m.Key, now.UnixMilli()
	s.said.Keep(s.state.Counts().Tables+s.state.Counts().Matches, s.state.Has)
	line, fresh, err := s.said.Say(id, answer.Line, hearers, s.state.Now(), now)
	if answer.Line = line; err != nil || !fresh {
		return err
	}
	payload, err := proto.Marshal(&wirepb.Notice{Body: &wirepb.Notice_Said{
		Said: &wirepb.Said{Line: line, Place: &wirepb.Said_Table{Table: uint64(id)}},
	}})
	if err != nil {
		return err
	}
	for _, a := range t.Attachments() {
		if a.Player != player && slices.Contains(hearers, a.Player) {
			s.cfg.Push(a.Gateway, &linkpb.Push{Session: a.Session, Epoch: a.Epoch, Kind: wirepb.Push_NOTICE, Payload: payload})
		}
	}
	return nil
}
