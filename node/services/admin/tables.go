package admin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator"
	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// maxEndReason is the length of the longest reason for ending a table, in characters.
const maxEndReason = 200

// maxPauseReasons bounds the reasons that are listed for the paused matches of a game version.
const maxPauseReasons = 3

// Shards is how the handlers reach tables.
type Shards struct {
	View func() coordinator.View
	// Call sends a request to a shard's leader until it has a definite answer.
	Call func(context.Context, game.GroupID, *linkpb.Request) (*linkpb.Response, error)
	// Owns reports whether a backend has created a table, and whether the table still has players.
	Owns func(owner string, table game.TableID) (owns, running bool)
	// GiveUp voids a match that waits for a restore. Optional.
	GiveUp func(ctx context.Context, match game.TableID, reason string) error
	// MatchTable returns the table of an open correspondence match; 0 = the match waits for a restore. Optional.
	MatchTable func(id game.TableID) (table game.TableID, open bool)
}

// endTable voids the round of a table or correspondence match.
func (s *Service) endTable(c service.Call[linkpb.EndTable]) {
	s.query(c.Reply, func(ctx context.Context) (proto.Message, error) {
		id, reason := game.TableID(c.Body.Table), strings.TrimSpace(c.Body.Reason)
		var table game.TableID
		var match bool
		if s.cfg.Shards.MatchTable != nil {
			table, match = s.cfg.Shards.MatchTable(id)
		}
		restored := match && table != id
		if restored && table != 0 {
			id = table
		}
		control := func(r rune) bool { return unicode.In(r, unicode.Cc, unicode.Zl, unicode.Zp, unicode.Bidi_Control) }
		switch {
		case reason == "" || utf8.RuneCountInString(reason) > maxEndReason || strings.ContainsFunc(reason, control):
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "the reason must be one line of 1 to %d characters", maxEndReason)
		case restored && table == 0 && s.cfg.Shards.GiveUp != nil:
			return &linkpb.EndTableReply{}, s.cfg.Shards.GiveUp(ctx, id, reason)
		case restored && table == 0:
			return nil, game.Errorf(wirepb.Code_UNAVAILABLE, "match %v is being restored: try again", id)
		case !slices.ContainsFunc(s.cfg.Shards.View().Shards, func(sh coordinator.Shard) bool { return sh.ID == id.Shard() }):
			return nil, game.Errorf(wirepb.Code_NOT_FOUND, "table %v is not running", id)
		}
		payload, err := proto.Marshal(&linkpb.EndTable{Table: uint64(id), Reason: reason})
		if err != nil {
			return nil, err
		}
		r, err := s.cfg.Shards.Call(ctx, id.Shard(), &linkpb.Request{Method: link.MethodAbort, Table: uint64(id), Payload: payload})
		switch {
		case errors.Is(err, game.ErrOutcomeUnknown):
			return nil, game.Errorf(wirepb.Code_OUTCOME_UNKNOWN, "the answer of shard %d was lost, so table %v may have ended: try again", id.Shard(), id)
		case err != nil:
			return nil, game.Errorf(wirepb.Code_UNAVAILABLE, "shard %d has not confirmed that table %v has ended: try again", id.Shard(), id)
		case r.Code == wirepb.Code_TABLE_GONE && match && s.hasLeft(game.TableID(c.Body.Table), table):
			return nil, game.Errorf(wirepb.Code_UNAVAILABLE, "match %v has just moved to another shard: try again", game.TableID(c.Body.Table))
		case r.Code == wirepb.Code_TABLE_GONE && restored:
			return nil, game.Errorf(wirepb.Code_UNAVAILABLE, "match %v is being restored: try again", game.TableID(c.Body.Table))
		case r.Code == wirepb.Code_TABLE_GONE:
			return nil, game.Errorf(wirepb.Code_NOT_FOUND, "table %v is not running", id)
		case r.Code != wirepb.Code_OK:
			return nil, game.Errorf(r.Code, "%s", r.Detail)
		}
		return &linkpb.EndTableReply{}, nil
	})
}

// hasLeft reports whether a match is now played at another table.
func (s *Service) hasLeft(match, table game.TableID) bool {
	now, _ := s.cfg.Shards.MatchTable(match)
	return now != 0 && now != table
}

// cancelTable is endTable for the backend that has created the table.
func (s *Service) cancelTable(c service.Call[linkpb.OwnTable]) {
	if owns, running := s.cfg.Shards.Owns(c.Body.Owner, game.TableID(c.Body.Table)); !owns || !running {
		c.Reply(&linkpb.Response{Code: wirepb.Code_NOT_FOUND, Detail: fmt.Sprintf("this backend has no running table %d", c.Body.Table)})
		return
	}
	end := &linkpb.EndTable{Table: c.Body.Table, Reason: cmp.Or(c.Body.Reason, "The table was cancelled.")}
	s.endTable(service.Call[linkpb.EndTable]{Body: end, Reply: c.Reply})
}

// listGames combines the game versions that the members have reported with the counts of running tables on all shards.
func (s *Service) listGames(c service.Call[linkpb.ListGames]) {
	s.query(c.Reply, func(ctx context.Context) (proto.Message, error) {
		view, out := s.cfg.Shards.View(), new(linkpb.ListGamesReply)
		counts := make([]*linkpb.ListGamesReply, len(view.Shards))
		var asking sync.WaitGroup
		for i, sh := range view.Shards {
			asking.Go(func() { counts[i] = s.census(ctx, sh.ID) })
		}
		asking.Wait()
		out.PendingMatches = pendingMatches(counts)
		for i, count := range counts {
			if count == nil {
				out.UnreachableShards = append(out.UnreachableShards, uint32(view.Shards[i].ID))
			}
			for _, g := range count.GetGames() {
				use := gameUse(out, g.Game, g.Version)
				use.OpenTables += g.OpenTables
				use.LiveTables += g.LiveTables
				use.Live = append(use.Live, g.Live...)
				use.PausedMatches += g.PausedMatches
				use.Paused = append(use.Paused, g.Paused...)
				reasons := slices.Compact(slices.Sorted(slices.Values(append(use.PauseReasons, g.PauseReasons...))))
				use.PauseReasons = reasons[:min(len(reasons), maxPauseReasons)]
				use.Oldest = append(use.Oldest, g.Oldest...)
			}
		}
		for _, m := range view.Members.GetMembers() {
			for _, g := range m.GetVersions().GetGames() {
				use := gameUse(out, g.Name, g.Newest)
				use.Nodes = append(use.Nodes, m.Name)
			}
		}
		return out, nil
	})
}

// pendingMatches adds up the matches that the shards have yet to check, pause or resume. It returns nil unless all have answered.
func pendingMatches(counts []*linkpb.ListGamesReply) *uint32 {
	var sum uint32
	for _, count := range counts {
		if count == nil {
			return nil
		}
		sum += count.GetPendingMatches()
	}
	return &sum
}

// census returns a shard's counts of running tables by game version, or nil if the call to its leader fails.
func (s *Service) census(ctx context.Context, shard game.GroupID) *linkpb.ListGamesReply {
	count := new(linkpb.ListGamesReply)
	r, err := s.cfg.Shards.Call(ctx, shard, &linkpb.Request{Method: link.MethodCensus, Group: uint32(shard)})
	if err != nil || r.Code != wirepb.Code_OK || proto.Unmarshal(r.Payload, count) != nil {
		return nil
	}
	return count
}

// gameUse finds or inserts a row of a sorted reply.
func gameUse(r *linkpb.ListGamesReply, name string, version uint32) *linkpb.GameUse {
	use := &linkpb.GameUse{Game: name, Version: version}
	i, found := slices.BinarySearchFunc(r.Games, use, func(a, b *linkpb.GameUse) int {
		return cmp.Or(cmp.Compare(a.Game, b.Game), cmp.Compare(a.Version, b.Version))
	})
	if !found {
		r.Games = slices.Insert(r.Games, i, use)
	}
	return r.Games[i]
}
