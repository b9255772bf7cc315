package shard

import (
	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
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
	var unheard bool
	err := s.inspectLocked(t, func() (err error) {
		name, hearers, err = t.Hearers(player, epoch)
		unheard = t.Unheard(player)
		return err
	})
	if err != nil {
		return err
	}
	own := listener{id, player}
	if answer.Line == nil {
		answer.Lines = s.said.After(own, player, m.After)
		return nil
	}
	now, line := s.cfg.Now(), answer.Line
	line.Player, line.Name, line.Key, line.TimeMs, line.Unheard = uint64(player), name, m.Key, now.UnixMilli(), unheard
	if answer.Line = s.said.Find(own, line); answer.Line != nil {
		return nil
	}
	if err := t.CheckSeen(player, m.Seen); err != nil {
		return err
	}
	s.said.Keep(game.MaxSeats*(s.state.Counts().Tables+s.state.Counts().Matches), s.listensLocked)
	if answer.Line, _, err = s.said.Say(own, line, []game.PlayerID{player}, s.state.Now(), now); err != nil {
		return err
	}
	attached := t.Attachments()
	for _, to := range hearers {
		block := store.Block{Player: to, Other: player}
		if to == player || s.cfg.HasBlock(block) || s.cfg.HasBlock(block.Reversed()) {
			continue
		}
		if err := s.deliverLocked(listener{id, to}, proto.CloneOf(line), attached); err != nil {
			return err
		}
	}
	return nil
}

// listener is a player at a live table. Each has a chat history and numbers of its own, so that a message leaves no trace with those
// who do not receive it.
type listener struct {
	table  game.TableID
	player game.PlayerID
}

// listensLocked reports whether a player is still at its table. The caller holds mu.
func (s *Shard) listensLocked(l listener) bool {
	t := s.state.Table(l.table)
	return t != nil && t.Holds(l.player)
}

// deliverLocked numbers a message and adds it to a player's history, and pushes it if the player is attached. The caller holds mu.
func (s *Shard) deliverLocked(to listener, line *wirepb.ChatLine, attached []table.Attachment) error {
	s.said.Add(to, line, []game.PlayerID{to.player}, s.state.Now())
	payload, err := proto.Marshal(&wirepb.Notice{Body: &wirepb.Notice_Said{
		Said: &wirepb.Said{Line: line, Place: &wirepb.Said_Table{Table: uint64(to.table)}},
	}})
	if err != nil {
		return err
	}
	for _, a := range attached {
		if a.Player == to.player {
			s.cfg.Push(a.Gateway, &linkpb.Push{Session: a.Session, Epoch: a.Epoch, Kind: wirepb.Push_NOTICE, Payload: payload})
		}
	}
	return nil
}
