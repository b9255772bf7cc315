package admin

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const establishedHands = 5 // default number of hands that make a player "established" for public chat

func (s *Service) listMessages(c service.Call[linkpb.ListMessages]) {
	s.query(c.Reply, func(ctx context.Context) (proto.Message, error) {
		lines, _, err := s.cfg.Enforcement.Chat.Lines(ctx, 0, 0, 0, cmp.Or(c.Body.Before, math.MaxUint64), pageSize+1)
		out := new(linkpb.ListMessagesReply)
		if len(lines) > pageSize {
			lines, out.Next = lines[1:], lines[1].Number
		}
		for _, l := range slices.Backward(lines) {
			out.Messages = append(out.Messages, lineOf(l))
		}
		return out, err
	})
}

func (s *Service) removeMessages(c service.Call[linkpb.RemoveMessages]) {
	s.query(c.Reply, func(ctx context.Context) (proto.Message, error) {
		number, player := c.Body.Number, game.PlayerID(c.Body.Player)
		if (number == 0) == (player == 0) {
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "want either a message number or a player")
		}
		if player != 0 {
			return s.clearMessages(ctx, player)
		}
		err := s.cfg.Enforcement.Chat.RemoveMessage(ctx, number)
		if errors.Is(err, store.ErrNotFound) {
			return nil, game.Errorf(wirepb.Code_NOT_FOUND, "the lobby has no message %d; it may have been removed already", number)
		}
		if err == nil {
			s.retract(&wirepb.Removed{Lobby: number})
		}
		return &linkpb.RemoveMessagesReply{Removed: 1}, err
	})
}

// clearMessages takes down all of a player's messages except private ones, and counts the stored ones.
func (s *Service) clearMessages(ctx context.Context, player game.PlayerID) (*linkpb.RemoveMessagesReply, error) {
	if _, err := s.nameOf(ctx, player); game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_NOT_FOUND {
		return nil, err
	}
	defer s.retract(&wirepb.Removed{Player: uint64(player)}) // also after an error, because chat works without the database
	if err := s.cfg.Enforcement.Chat.WithdrawMessages(ctx, player); err != nil {
		return nil, err
	}
	removed, more := s.cleanUpBriefly(ctx, player)
	return &linkpb.RemoveMessagesReply{Removed: uint64(removed), More: more}, nil
}

func (s *Service) retract(r *wirepb.Removed) {
	s.cfg.Enforcement.Broadcast(&wirepb.Notice{Body: &wirepb.Notice_Removed{Removed: r}})
}

func (s *Service) removeName(c service.Call[linkpb.RemoveName]) {
	s.queryWithin(sanctionTimeout, c.Reply, func(ctx context.Context) (proto.Message, error) {
		player, e := game.PlayerID(c.Body.Player), s.cfg.Enforcement
		withdrawn, err := s.nameOf(ctx, player)
		if err != nil {
			return nil, err
		}
		match, _, err := s.identify(ctx, player)
		if err != nil {
			return nil, err
		}
		s.renaming.RLock()
		name, err := e.AssignName(ctx, player, func(name string, oldKeys []string) error {
			return e.Bans.WithdrawName(ctx, player, cmp.Or(match.Name, withdrawn), name, oldKeys)
		})
		s.renaming.RUnlock()
		if err != nil {
			return nil, err
		}
		renamed := &wirepb.Moderated_Renamed{Renamed: &wirepb.Person{Player: uint64(player), Name: name}}
		e.Broadcast(&wirepb.Notice{Body: &wirepb.Notice_Moderated{Moderated: &wirepb.Moderated{Action: renamed}}})
		// Revoke an offline account's tokens: they carry the old name, and would restore it once the coordinator has forgotten the player.
		if match.Account && !match.Banned && !e.Online(ctx, player) {
			err = s.revoke(ctx, player, token.Ban{})
		}
		s.cleanUpBriefly(ctx, player)
		return &linkpb.RemoveNameReply{Name: name}, err
	})
}

func (s *Service) listAnnouncements(c service.Call[linkpb.ListAnnouncements]) {
	s.query(c.Reply, func(ctx context.Context) (proto.Message, error) {
		all, err := s.cfg.Enforcement.News.News(ctx, time.Now(), math.MaxInt32) // all, because removing one needs its ID
		out := new(linkpb.ListAnnouncementsReply)
		for _, a := range all {
			out.Announcements = append(out.Announcements, &linkpb.StoredAnnouncement{
				Id: a.ID, En: a.En, Zh: a.Zh, AtUnixMs: unixMs(a.At), UntilUnixMs: unixMs(a.Until),
			})
		}
		return out, err
	})
}

func (s *Service) removeAnnouncement(c service.Call[linkpb.RemoveAnnouncement]) {
	s.query(c.Reply, func(ctx context.Context) (proto.Message, error) {
		err := s.cfg.Enforcement.News.RemoveAnnouncement(ctx, c.Body.Id)
		if errors.Is(err, store.ErrNotFound) {
			return nil, game.Errorf(wirepb.Code_NOT_FOUND, "no announcement has the ID %d", c.Body.Id)
		}
		if err == nil {
			s.retract(&wirepb.Removed{News: c.Body.Id})
		}
		return new(linkpb.RemoveAnnouncementReply), err
	})
}

func (s *Service) publicChat(c service.Call[linkpb.PublicChat]) {
	s.query(c.Reply, func(ctx context.Context) (proto.Message, error) {
		db, allow := s.cfg.Enforcement.Chat, c.Body.Allow
		limit, known := map[string]store.ChatLimit{
			"everyone": store.ChatForEveryone, "accounts": store.ChatForAccounts, "established": store.ChatLimit(cmp.Or(c.Body.Hands, establishedHands)),
		}[allow]
		var err error
		switch {
		case !known && allow != "":
			err = game.Errorf(wirepb.Code_BAD_REQUEST, "want everyone, established or accounts")
		case c.Body.Hands != 0 && limit <= 0:
			err = game.Errorf(wirepb.Code_BAD_REQUEST, `a number of hands applies only to "established"`)
		case allow == "established" && c.Body.Hands == 0: // keep the number of hands, if one is set
			var before store.ChatLimit
			before, _, err = db.ChatLimit(ctx)
			if before > 0 {
				limit = before
			} else if err == nil {
				err = db.SetChatLimit(ctx, limit)
			}
		case known:
			err = db.SetChatLimit(ctx, limit)
		default:
			limit, _, err = db.ChatLimit(ctx)
		}
		switch limit {
		case store.ChatForEveryone:
			return &linkpb.PublicChat{Allow: "everyone"}, err
		case store.ChatForAccounts:
			return &linkpb.PublicChat{Allow: "accounts"}, err
		}
		return &linkpb.PublicChat{Allow: "established", Hands: uint32(limit)}, err
	})
}
