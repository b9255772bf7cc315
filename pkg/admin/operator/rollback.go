package operator

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// CheckLiveTables fails if a release lacks the game version of an open live table. newest has the release's version of each game.
func CheckLiveTables(running *linkpb.ListGamesReply, newest map[string]uint32) error {
	var lacking []string
	for _, g := range running.GetGames() {
		if g.LiveTables > 0 && newest[g.Game] < g.Version {
			lacking = append(lacking, fmt.Sprintf("%q version %d (%d open)", g.Game, g.Version, g.LiveTables))
		}
	}
	if len(lacking) == 0 {
		return nil
	}
	return fmt.Errorf("the release cannot play the live tables of %s. Stop new tables with admin maintenance on --in 0s, and try again when "+
		"these have ended. In an emergency, void them with admin end-table --game NAME --version N --reason TEXT", strings.Join(lacking, ", "))
}

// EndLiveTables voids the live tables of a game version, and returns how many it has voided. It stops after as many as were open at the
// start, because the cluster may go on creating them. ask is as in AwaitMatches.
func EndLiveTables(
	ctx context.Context, ask func(ctx context.Context, method string, req, reply proto.Message) error, name string, version uint32, reason string,
) (ended int, err error) {
	use, err := liveTables(ctx, ask, name, version)
	for left := int(use.GetLiveTables()); err == nil && left > 0 && len(use.GetLive()) > 0; use, err = liveTables(ctx, ask, name, version) {
		for _, id := range use.Live {
			left--
			err := ask(ctx, link.MethodEndTable, &linkpb.EndTable{Table: id, Reason: reason}, new(linkpb.EndTableReply))
			refusal, _ := errors.AsType[Refusal](err)
			switch {
			case err == nil:
				ended++
			case refusal.Code != wirepb.Code_NOT_FOUND: // else it has ended by itself
				return ended, err
			}
		}
	}
	return ended, err
}

func liveTables(
	ctx context.Context, ask func(ctx context.Context, method string, req, reply proto.Message) error, name string, version uint32,
) (*linkpb.GameUse, error) {
	games := new(linkpb.ListGamesReply)
	if err := ask(ctx, link.MethodGames, &linkpb.ListGames{}, games); err != nil {
		return nil, err
	}
	if len(games.UnreachableShards) > 0 {
		return nil, fmt.Errorf("the shards %v did not answer: try again", games.UnreachableShards)
	}
	for _, g := range games.Games {
		if g.Game == name && g.Version == version {
			return g, nil
		}
	}
	return nil, nil
}
