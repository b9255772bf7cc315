package operator

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	// checksStallAfter is how long AwaitMatches waits without progress.
	checksStallAfter = 2 * time.Minute
	// pauseLasts is how long AwaitMatches waits before a newly paused match fails the deploy. A match also pauses briefly if its
	// game worker restarts during a call.
	pauseLasts = 3 * time.Second
	// shownPaused is the most match IDs that DescribePaused lists.
	shownPaused = 10
)

// AwaitMatches verifies a deploy. It waits until the shards' leaders have checked all correspondence matches, and fails if one is newly
// paused compared with before, the listing from before the deploy (may be nil). ask is Links.Ask or its equivalent; say is as in Await.
func AwaitMatches(
	ctx context.Context, ask func(ctx context.Context, method string, req, reply proto.Message) error, before *linkpb.ListGamesReply, say func(string),
) error {
	w := matchWatch{before: before, fewest: math.MaxUint32, progressed: time.Now(), unsettled: time.Now()}
	return Await(ctx, say, func(ctx context.Context) (string, error) {
		ctx, cancel := context.WithTimeout(ctx, checksStallAfter)
		defer cancel()
		now := new(linkpb.ListGamesReply)
		switch err := ask(ctx, link.MethodGames, &linkpb.ListGames{}, now); {
		case err == nil:
			return w.judge(now)
		case transient(err):
			return w.wait(err.Error())
		default:
			return "", err
		}
	})
}

// transient reports whether a query may succeed when it is repeated.
func transient(err error) bool {
	if refusal, is := errors.AsType[Refusal](err); is {
		return refusal.Code == wirepb.Code_BUSY || refusal.Code == wirepb.Code_UNAVAILABLE
	}
	return errors.Is(err, ErrNoLeader) || errors.Is(err, game.ErrOutcomeUnknown)
}

// matchWatch is the progress of AwaitMatches.
type matchWatch struct {
	before     *linkpb.ListGamesReply
	fewest     uint32    // the lowest number of pending matches so far
	progressed time.Time // when fewest last fell
	unsettled  time.Time // when a leader was last missing or had pending matches
}

// judge evaluates one poll of AwaitMatches. It returns what is still awaited ("" = done), or an error if the deploy has failed.
func (w *matchWatch) judge(now *linkpb.ListGamesReply) (missing string, err error) {
	if len(now.UnreachableShards) > 0 {
		return w.wait(fmt.Sprintf("shard %d does not answer", now.UnreachableShards[0]))
	}
	if pending := now.GetPendingMatches(); pending > 0 {
		if pending < w.fewest {
			w.fewest, w.progressed = pending, time.Now()
		}
		return w.wait(checkingMatches)
	}
	settled, paused := time.Since(w.unsettled), newlyPaused(w.before, now)
	switch {
	case len(paused) == 0:
		return "", nil
	case settled < pauseLasts:
		return checkingMatches, nil
	}
	return "", fmt.Errorf("%s\nTheir clocks have stopped. Deploy the release that ran before, or a corrected one. "+
		"If the break is intended, void each match with admin end-table TABLE --reason TEXT",
		strings.Join(paused, "\n"))
}

const checkingMatches = "the nodes are checking the open matches"

func (w *matchWatch) wait(why string) (missing string, err error) {
	w.unsettled = time.Now()
	if time.Since(w.progressed) >= checksStallAfter {
		return "", fmt.Errorf("cannot tell whether the matches are playable, after %v without progress: %s; see admin games and the nodes' logs", checksStallAfter, why)
	}
	return why, nil
}

// newlyPaused returns a line for each game version with matches that are paused now and were not before.
func newlyPaused(before, now *linkpb.ListGamesReply) (lines []string) {
	for _, g := range now.Games {
		was := new(linkpb.GameUse)
		if i := slices.IndexFunc(before.GetGames(), func(b *linkpb.GameUse) bool { return b.Game == g.Game && b.Version == g.Version }); i >= 0 {
			was = before.Games[i]
		}
		added := proto.CloneOf(g)
		added.Paused = slices.DeleteFunc(added.Paused, func(id uint64) bool { return mayBePaused(was, id) })
		added.PausedMatches = uint32(max(len(added.Paused), int(g.PausedMatches)-int(was.PausedMatches)))
		if added.PausedMatches > 0 {
			lines = append(lines, "newly "+DescribePaused(added))
		}
	}
	return lines
}

// mayBePaused reports whether g lists match id as paused, or could have omitted it: each shard lists only its oldest paused matches.
func mayBePaused(g *linkpb.GameUse, id uint64) bool {
	var newest uint64
	for _, named := range g.Paused {
		if game.TableID(named).Shard() == game.TableID(id).Shard() {
			newest = max(newest, named)
		}
	}
	beyondList := len(g.Paused) < int(g.PausedMatches) && newest != 0 && id > newest
	return beyondList || slices.Contains(g.Paused, id)
}

// DescribePaused names the paused matches of a game version and their reasons, on one line.
func DescribePaused(g *linkpb.GameUse) string {
	var ids []string
	for _, id := range g.Paused[:min(len(g.Paused), shownPaused)] {
		ids = append(ids, game.TableID(id).String())
	}
	if len(ids) < int(g.PausedMatches) {
		ids = append(ids, "...")
	}
	text := fmt.Sprintf("paused matches of %s version %d: %d (%s)", g.Game, g.Version, g.PausedMatches, strings.Join(ids, " "))
	return strings.Join(append([]string{text}, g.PauseReasons...), "; reason: ")
}
