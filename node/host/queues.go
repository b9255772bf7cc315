package host

import (
	"errors"
	"fmt"
	"slices"

	"teahouse/node/coordinator/state"
	"teahouse/node/internal/guard"
	"teahouse/pkg/game"
	"teahouse/pkg/panics"
	"teahouse/pkg/textfile"
)

// queues returns the queues with which a cluster begins: those of the file, or the defaults. They stand in the
// coordinator's log from then on, and the cluster's own are changed by cluster.queues.
func (n *node) queues() ([]state.Queue, error) {
	if n.cfg.Queues != "" {
		file, err := textfile.Read(n.cfg.Queues, state.MaxQueueFile)
		if err != nil {
			return nil, fmt.Errorf("host: --queues: %w", err)
		}
		queues, err := state.ReadQueues(file, n.complete)
		if err != nil {
			return nil, fmt.Errorf("host: %s: %w", n.cfg.Queues, err)
		}
		return queues, nil
	}
	queues := state.WithCorrespondence(state.WithGames(state.DefaultQueues(), n.ownGames()))
	for i := range queues {
		queues[i].Modes = slices.DeleteFunc(queues[i].Modes, func(m state.Mode) bool { return n.gameOff(m.Game) })
	}
	queues = slices.DeleteFunc(queues, func(q state.Queue) bool { return len(q.Modes) == 0 })
	if len(queues) == 0 {
		return nil, errors.New("host: --disable leaves no game to play")
	}
	for i := range queues {
		q := &queues[i]
		if q.BotsAfter > 0 {
			q.BotsAfter = n.cfg.BotsAfter
		}
		for j := range q.Modes {
			if err := n.complete(&q.Modes[j]); err != nil {
				return nil, fmt.Errorf("host: queue %q: %w", q.Name, err)
			}
		}
	}
	return queues, nil
}

// warnUnqueued names the node's own games that no queue offers. A running cluster keeps its queues when a game is added.
func (n *node) warnUnqueued() {
	var own []string
	for _, g := range n.ownGames() {
		own = append(own, g.Name())
	}
	unqueued, known := n.coord.Unqueued(own)
	if !known { // only the coordinator's replicas have the queues
		return
	}
	for _, name := range unqueued {
		n.log.Warn("no queue offers this game; add one with admin queues set", "game", name)
		if notice := n.cfg.Scripts.Notice; notice != nil {
			notice(fmt.Sprintf("No queue offers the game %q, so only rooms and backends can start it. "+
				"A cluster keeps the queues of its first start: add one with \"admin queues set\", or use a new --data directory.", name))
		}
	}
}

// gameOff reports whether a built-in game is disabled. Its running tables and its replays still work.
func (n *node) gameOff(name string) bool {
	return (name == "mahjong" || name == "gomoku") && n.off(name)
}

// readOffer notes whether this node's queues offer mahjong. If none does, the features that consist of mahjong are off.
func (n *node) readOffer() error {
	queues, err := n.queues()
	n.noMahjongQueue = !slices.ContainsFunc(queues, func(q state.Queue) bool {
		return slices.ContainsFunc(q.Modes, func(m state.Mode) bool { return m.Game == "mahjong" })
	})
	return err
}

// complete fills in the whole rules of a mode, so that players and tables see all of them, and what its game says.
func (n *node) complete(m *state.Mode) error {
	g := n.games[m.Game]
	if g == nil || n.gameOff(m.Game) {
		return fmt.Errorf("mode %q: no game %q", m.Name, m.Game)
	}
	rules, err := guard.Rules(g, []byte(m.Rules))
	if err != nil {
		return fmt.Errorf("mode %q: %w", m.Name, err)
	}
	m.Rules, m.Seats, m.Version, m.Floor = string(rules), g.Seats(), g.Version(), 1
	if r, ok := g.(game.Risky); ok {
		if err := panics.Try(func() error { m.Floor = r.Risk(rules); return nil }); err != nil {
			return fmt.Errorf("mode %q: %w", m.Name, err)
		}
	}
	m.SetTraits(game.TraitsOf(g))
	return nil
}

// play reads the rules that people have agreed on for a room.
func (n *node) play(name string, overrides []byte) (rules []byte, seats int, err error) {
	g := n.game(name)
	if g == nil || n.gameOff(name) {
		return nil, 0, fmt.Errorf("no game %.64q", name)
	}
	rules, err = guard.Rules(g, overrides)
	if _, failed := errors.AsType[*panics.Panic](err); failed { // the stack is for the operator
		n.log.Error("game failed to read a room's rules", "game", name, "error", err)
		err = errors.New("the game failed to read these rules")
	}
	return rules, g.Seats(), err
}
