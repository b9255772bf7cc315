package shard

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"google.golang.org/protobuf/proto"

	"teahouse/node/shard/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// The most paused matches and the most live tables of a game version that a census lists, and the most reasons.
const (
	namedPaused  = 256
	namedLive    = 256
	namedReasons = 3
)

// Games counts this replica's open tables by game version, in no order.
func (s *Shard) Games() []*linkpb.GameUse { return s.census().Games }

// census counts the open tables, and the matches that this replica, as leader, has yet to check, pause or resume.
func (s *Shard) census() *linkpb.ListGamesReply {
	s.known.mu.RLock()
	defer s.known.mu.RUnlock()
	out := &linkpb.ListGamesReply{PendingMatches: new(uint32)}
	uses := make(map[gameVersion]*linkpb.GameUse)
	for id, t := range s.known.tables {
		f := t.facts.Value()
		if f.Over {
			continue
		}
		v := gameVersion{f.Game, f.Version}
		use := uses[v]
		if use == nil {
			use = &linkpb.GameUse{Game: v.name, Version: v.version, Oldest: []uint64{uint64(id)}}
			uses[v] = use
			out.Games = append(out.Games, use)
		}
		use.OpenTables++
		use.Oldest[0] = min(use.Oldest[0], uint64(id))
		if !f.Match {
			use.LiveTables++
			use.Live = append(use.Live, uint64(id))
			continue
		}
		why := s.obstacle(id, f)
		playable := why == ""
		awaitsCheck := playable && t.checked.pending()
		if awaitsCheck || playable == f.Paused {
			*out.PendingMatches++
		}
		if f.Paused {
			addPaused(use, id, why)
		}
	}
	for _, use := range out.Games {
		slices.Sort(use.Paused)
		use.Paused = use.Paused[:min(len(use.Paused), namedPaused)]
		slices.Sort(use.Live)
		use.Live = use.Live[:min(len(use.Live), namedLive)]
	}
	return out
}

// obstacle says why this replica cannot play a match, or returns "". The caller holds known.mu.
func (s *Shard) obstacle(id game.TableID, f state.Facts) string {
	switch g := s.cfg.Games[f.Game]; {
	case g == nil:
		return "the release does not have this game"
	case g.Version() < f.Version:
		return fmt.Sprintf("the release has only version %d of the game", g.Version())
	case f.Scripted && s.cfg.worker(gameVersion{f.Game, f.Version}) == nil:
		return "the script has no running worker"
	case s.known.checks.failed[id]:
		return s.known.checks.reasons[id]
	}
	return f.Failure
}

// addPaused counts a paused match. why is empty while the match is about to be checked or resumed.
func addPaused(use *linkpb.GameUse, id game.TableID, why string) {
	use.PausedMatches++
	use.Paused = append(use.Paused, uint64(id))
	if end := strings.IndexFunc(why, unicode.IsControl); end >= 0 { // cut off the stack trace
		why = why[:end]
	}
	why = fmt.Sprintf("%.300s", strings.ToValidUTF8(why, "?"))
	if why != "" && len(use.PauseReasons) < namedReasons && !slices.Contains(use.PauseReasons, why) {
		use.PauseReasons = append(use.PauseReasons, why)
	}
}

// handleCensus answers with the leader's census.
func (s *Shard) handleCensus(_ *linkpb.Request, reply func(*linkpb.Response)) error {
	if s.runtime.Status().Announced == 0 {
		return refused(wirepb.Code_NOT_LEADER)
	}
	payload, err := proto.Marshal(s.census())
	if err == nil {
		reply(&linkpb.Response{Payload: payload})
	}
	return err
}
