package matches

import (
	"context"
	"slices"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// The coordinator unbinds a player who is out of a match, so that the match counts toward none of the player's limits. match.list finds
// such matches in the database.

// maxLeft limits the matches in a list that continue without the player.
const maxLeft = 100

// locate returns the ids and tables of the open ones among some matches.
func (s *Service) locate(ctx context.Context, player game.PlayerID, ids []uint64) ([]*wirepb.Match, error) {
	var open linkpb.PlayerMatchesReply
	err := s.call(ctx, game.Coordinator, link.MethodPlayerMatches, &linkpb.PlayerMatches{Player: uint64(player), Ids: ids}, &open)
	return open.Matches, err
}

// readLeft describes the matches that the player is out of but that others still play, except those already in listed.
func (s *Service) readLeft(ctx context.Context, player game.PlayerID, left map[game.TableID]wirepb.Out, listed []*wirepb.Match) []*wirepb.Match {
	for _, m := range listed {
		delete(left, game.TableID(m.GetId()))
	}
	if len(left) == 0 {
		return nil
	}
	var ids []uint64
	var all []*wirepb.Match
	for id := range left {
		ids, all = append(ids, uint64(id)), append(all, &wirepb.Match{Id: uint64(id)})
	}
	found, _ := s.locate(ctx, player, ids) // a match that is not found is listed as unreachable
	for _, m := range found {
		all[slices.Index(ids, m.GetId())] = m
	}
	all = s.readOpen(ctx, player, all)
	for _, m := range all {
		m.Out = left[game.TableID(m.GetId())]
	}
	return all
}
