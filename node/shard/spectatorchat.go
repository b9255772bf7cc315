package shard

import (
	"cmp"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/chat"
	"teahouse/pkg/wire/wirepb"
)

// watchers is the audience of spectator chat: player 0 stands for all spectators.
var watchers = []game.PlayerID{0}

// handleSpectatorChat posts to a table's spectator chat. Gateways fetch the messages for their spectators, and withhold them from
// the table's players. They last until the table changes leader.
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

// RemoveMessages drops a player's messages up to a time from the chat of all tables and their spectators.
func (s *Shard) RemoveMessages(player game.PlayerID, until time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.said.Remove(player, until)
	s.spectatorChat.Remove(player, until)
}

// forgetChat drops all messages when the leadership ends. The node may have lost it because it was paused or cut off, and so have
// missed a takedown.
func (s *Shard) forgetChat() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.said, s.spectatorChat = chat.Circles[listener]{}, chat.Circles[game.TableID]{}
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

// readSpectatorChat returns a table's spectator chat together with the players who sit there at the same moment, so that no message
// reaches a player who has just sat down. shown stands in for a table that the shard has removed.
func (s *Shard) readSpectatorChat(id game.TableID, shown *table.Table) ([]*wirepb.ChatLine, *linkpb.SpectatorChat) {
	s.mu.Lock()
	defer s.mu.Unlock()
	t, about := cmp.Or(s.state.Table(id), shown), new(linkpb.SpectatorChat)
	lines := s.spectatorChat.After(id, watchers[0], 0)
	if len(lines) == 0 || t.Open() != nil {
		return nil, about
	}
	for _, line := range lines {
		about.Numbers = append(about.Numbers, line.Number)
	}
	for _, player := range t.Guests() {
		if t.Holds(player) {
			about.Players = append(about.Players, uint64(player))
		}
	}
	return lines, about
}
