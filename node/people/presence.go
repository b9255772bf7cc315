package people

import (
	"context"
	"slices"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Changes of presence wait in lanes. Each lane takes one worker at most, and a player always uses the same one, so friends see the changes in order.
const (
	presenceLanes  = 7 // a prime spreads ids of any stride
	maxMoves       = 64
	maxQueuedMoves = 16_384 // per lane
)

type move struct {
	player game.PlayerID
	now    wirepb.Friend_Presence
}

// Moved notifies a player's friends of the player's new presence. It does not wait; a friend who misses the notice sees it in the list.
func (s *Service) Moved(player game.PlayerID, now wirepb.Friend_Presence) {
	if err := s.moves[player%presenceLanes].Add(move{player, now}); err != nil {
		s.cfg.Logger.Debug("presence update dropped", "player", player, "error", err)
	}
}

// announce sends only the latest of each player's changes in a batch.
func (s *Service) announce(moves []move) {
	for i, m := range moves {
		if !slices.ContainsFunc(moves[i+1:], func(later move) bool { return later.player == m.player }) {
			s.notifyFriends(m)
		}
	}
}

func (s *Service) notifyFriends(m move) {
	ctx, cancel := context.WithTimeout(context.Background(), withinPush)
	defer cancel()
	all, err := s.cfg.People.Friends(ctx, m.player)
	if err != nil {
		s.cfg.Logger.Warn("cannot notify friends of a player's presence", "player", m.player, "error", err)
		return
	}
	var friends []game.PlayerID
	for _, f := range all {
		if f.State == game.Friends {
			friends = append(friends, f.Player)
		}
	}
	if len(friends) > 0 {
		friend := &wirepb.Friend{Player: uint64(m.player), Name: s.cfg.Names.Of(ctx, m.player)[m.player], State: wirepb.Friend_FRIENDS, Presence: m.now}
		s.seat(ctx, friend)
		s.cfg.Tell(ctx, friends, &wirepb.Notice{Body: &wirepb.Notice_Friend{Friend: friend}})
	}
}
