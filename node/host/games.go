package host

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"teahouse/node/coordinator/state"
	"teahouse/node/host/catalog"
	"teahouse/node/shard/guard"
	"teahouse/node/shard/scriptpool"
	"teahouse/pkg/base/phase"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/gomoku"
	"teahouse/pkg/mahjong/tablegame"
)

// gamesWith returns the games that tables can run, by name: the built-in ones, and the program's own. Programs that replay hands
// need the same games with the same settings. limit is passed to guard.WrapWithin.
func gamesWith(own []game.Game, limit time.Duration) (map[string]game.Game, error) {
	cfg, err := mahjongConfig()
	if err != nil {
		return nil, err
	}
	mahjong, err := tablegame.New(cfg)
	if err != nil {
		return nil, err
	}
	all := make(map[string]game.Game)
	games := []game.Game{mahjong, gomoku.New()}
	for _, g := range own {
		guarded, err := guard.WrapWithin(g, limit)
		if err != nil {
			return nil, fmt.Errorf("host: %w", err)
		}
		games = append(games, guarded)
	}
	for _, g := range games {
		if all[g.Name()] != nil {
			return nil, fmt.Errorf("host: two games are named %q", g.Name())
		}
		if err := game.CheckTraits(g); err != nil {
			return nil, fmt.Errorf("host: %w", err)
		}
		all[g.Name()] = g
	}
	return all, nil
}

// versions returns the cluster levels and game versions that this binary supports, as reported to other nodes.
func (n *node) versions() *linkpb.Versions {
	v := &linkpb.Versions{MinLevel: versions.BaseLevel, MaxLevel: n.cfg.levels().Max}
	for _, name := range slices.Sorted(maps.Keys(n.games)) {
		v.Games = append(v.Games, &linkpb.GameVersion{Name: name, Newest: n.games[name].Version()})
	}
	return v
}

// readOffer reads the queues of a new cluster.
func (n *node) readOffer() (err error) {
	off := slices.DeleteFunc([]string{"mahjong", "gomoku"}, func(name string) bool { return !n.off(name) })
	n.catalog = catalog.Games{All: n.games, Disabled: off, Logger: n.log}
	n.queues, err = n.catalog.Queues(n.cfg.Queues, n.ownGames(), n.cfg.BotsAfter)
	n.noMahjongQueue = !slices.ContainsFunc(n.queues, func(q state.Queue) bool {
		return slices.ContainsFunc(q.Modes, func(m state.Mode) bool { return m.Game == "mahjong" })
	})
	return err
}

// warnUnqueued names the node's own games that no queue offers. A running cluster keeps its queues when a game is added.
func (n *node) warnUnqueued() {
	var own []string
	for _, g := range n.ownGames() {
		own = append(own, g.Name())
	}
	unqueued, _ := n.coord.Unqueued(own)
	for _, name := range unqueued {
		n.log.Warn("no queue offers this game; add one with admin queues set", "game", name)
		if notice := n.cfg.Scripts.Notice; notice != nil {
			notice(fmt.Sprintf("No queue offers the game %q, so only rooms and backends can start it. "+
				"A cluster keeps the queues of its first start: add one with \"admin queues set\", or use a new --data directory.", name))
		}
	}
}

// missingGames returns the games that a queue offers and this node lacks.
func (n *node) missingGames() []string {
	return slices.DeleteFunc(n.coord.QueuedGames(), func(name string) bool { return n.games[name] != nil })
}

// adviseOnStart warns once of games without a queue. It also tells a local cluster's console of outdated worker libraries and of what
// the cluster has kept from an earlier start. It waits until this node leads the coordinator, because other replicas may be behind.
func (n *node) adviseOnStart(ctx context.Context) error {
	for !n.member.ServesCoordinator() || len(n.coord.QueuedGames()) == 0 {
		select {
		case <-ctx.Done():
			return nil
		case <-phase.Next(500 * time.Millisecond):
		}
	}
	n.warnUnqueued()
	if n.cfg.Scripts.Notice == nil {
		return nil
	}
	for _, pool := range n.scripts {
		if d := pool.Describe(); !d.Checks {
			n.cfg.Scripts.Notice(d.Name + ": warning: " + scriptpool.OutdatedLibrary)
		}
	}
	queues, _ := n.coord.QueuesFile() // cannot fail: the games have checked that their rules are JSON
	start := catalog.Start{Level: n.cfg.levels().Max, File: n.cfg.Queues, Queues: n.queues, Own: n.ownGames()}
	for _, text := range start.Differences(n.clusterLevel(), queues) {
		n.cfg.Scripts.Notice(text)
	}
	return nil
}
