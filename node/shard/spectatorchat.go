package shard

import (
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// watchers is the audience of spectator chat: player 0 stands for all spectators.
var watchers = []game.PlayerID{0}

// handleSpectatorChat posts to a table's spectator chat. Gateways fetch the messages for their spectators, so none reaches a seat. They last
// until the table changes leader.
func (s *Shard) handleSpectatorChat(req *linkpb.Request, reply func(*linkpb.Response)) error {
	var m wirepb.TalkRequest
	if err := decode(req, &m); err != nil {
		return err
	}
	player, id := game.PlayerID(req.GetPlayer()), game.TableID(req.GetTable())
	line, err := s.cfg.Line(player, m.Text, m.Emote)
	if err != nil {
		return err
	}
	post := func(name string) {
		line.Player, line.Name, line.Key, line.TimeMs = uint64(player), name, m.Key, s.cfg.Now().UnixMilli()
		payload, err := s.postSpectatorChat(id, player, line, func(known *wirepb.ChatLine) ([]byte, error) { return proto.Marshal(&wirepb.TalkReply{Line: known}) })
		if replyIfError(err, reply); err == nil {
			reply(&linkpb.Response{Payload: payload})
		}
	}
	if s.cfg.MayCheer == nil {
		s.cfg.Name(player, post)
		return nil
	}
	s.cfg.MayCheer(player, func(err error) {
		if replyIfError(err, reply); err == nil {
			s.cfg.Name(player, post)
		}
	})
	return nil
}

// RemoveMessages drops a player's recent messages from the chat of all tables and their spectators.
func (s *Shard) RemoveMessages(player game.PlayerID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.said.Remove(player)
	s.spectatorChat.Remove(player)
}

func (s *Shard) postSpectatorChat(id game.TableID, player game.PlayerID, line *wirepb.ChatLine, encode func(*wirepb.ChatLine) ([]byte, error)) ([]byte, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	t := s.state.Table(id)
	if t == nil {
		return nil, game.Errorf(wirepb.Code_TABLE_GONE, "the table is over")
	}
	if err := t.Open(); err != nil {
		return nil, err
	}
	if t.Holds(player) {
		return nil, game.Errorf(wirepb.Code_AT_TABLE, "players cannot post to spectator chat")
	}
	s.spectatorChat.Keep(s.state.Counts().Tables+s.state.Counts().Matches, s.state.Has)
	known, _, err := s.spectatorChat.Say(id, line, watchers, s.state.Now(), s.cfg.Now())
	if err != nil {
		return nil, err
	}
	return encode(known)
}

// spectatorChatAfter returns the messages of a table's spectator chat after the given number.
func (s *Shard) spectatorChatAfter(id game.TableID, number uint64) []*wirepb.ChatLine {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.spectatorChat.After(id, watchers[0], number)
}
