package people

import (
	"context"
	"maps"
	"slices"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// Presence changes wait in several queues (lanes). Each lane takes at most one worker, and a player always uses the same lane, so
// friends see the changes in order.
const (
	presenceLanes  = 7 // a prime number, so that ids with a regular stride spread over all lanes
	maxMoves       = 64
	maxQueuedMoves = 16_384 // per lane
)

type move struct {
	player game.PlayerID
	now    wirepb.Friend_Presence
}

// Moved notifies a player's friends of the player's new presence. It does not wait.
func (s *Service) Moved(player game.PlayerID, now wirepb.Friend_Presence) {
	if err := s.moves[player%presenceLanes].Add(move{player, now}); err != nil {
		s.cfg.Logger.Debug("presence update postponed", "player", player, "error", err)
		s.cfg.Unannounced(player)
	}
}

// announce sends only the latest of each player's changes in a batch. One query finds the friends of the whole batch: when a node
// fails or returns, all players whose home changes are announced at once.
func (s *Service) announce(moves []move) {
	latest := make(map[game.PlayerID]wirepb.Friend_Presence, len(moves))
	for _, m := range moves {
		latest[m.player] = m.now
	}
	ctx, cancel := context.WithTimeout(context.Background(), withinPush)
	defer cancel()
	friends, err := s.friendsOf(ctx, slices.Collect(maps.Keys(latest)))
	if err != nil {
		s.cfg.Logger.Debug("presence updates postponed", "players", len(latest), "error", err)
		for player := range latest {
			s.cfg.Unannounced(player)
		}
		return
	}
	for player, now := range latest {
		if len(friends[player]) > 0 {
			s.notify(friends[player], move{player, now})
		}
	}
}

func (s *Service) notify(friends []game.PlayerID, m move) {
	ctx, cancel := context.WithTimeout(context.Background(), withinPush)
	defer cancel()
	if m.now == wirepb.Friend_AWAY && len(s.cfg.Here(ctx, []game.PlayerID{m.player})) > 0 {
		return // the player has another home node, which announces the presence
	}
	friend := &wirepb.Friend{Player: uint64(m.player), Name: s.cfg.Names.Of(ctx, m.player)[m.player], State: wirepb.Friend_FRIENDS, Presence: m.now}
	s.seat(ctx, friend)
	s.cfg.Tell(ctx, friends, &wirepb.Notice{Body: &wirepb.Notice_Friend{Friend: friend}})
}

// friendsOf calls Config.FriendsOf, or without it asks for each player.
func (s *Service) friendsOf(ctx context.Context, players []game.PlayerID) (map[game.PlayerID][]game.PlayerID, error) {
	if s.cfg.FriendsOf != nil {
		return s.cfg.FriendsOf(ctx, players)
	}
	friends := make(map[game.PlayerID][]game.PlayerID)
	for _, player := range players {
		all, err := s.cfg.People.Friends(ctx, player)
		if err != nil {
			return friends, err
		}
		for _, f := range all {
			if f.State == store.Friends {
				friends[player] = append(friends[player], f.Player)
			}
		}
	}
	return friends, nil
}
