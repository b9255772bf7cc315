package swarm

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os/exec"
	"slices"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/pkg/game"
	"teahouse/pkg/game/gamepipe"
)

// Play says what a swarm plays, for commands that run one.
type Play struct {
	Queue, Mode, Binary string // the queue, its mode, and the node binary of a third-party game; Config has the defaults
	Player              string // as in Config
}

// binaryTimeout bounds the wait for a binary's list of games.
const binaryTimeout = 10 * time.Second

var errNoGame = errors.New("it has no game")

// findGames gets the rules of third-party games from the cluster's binary, which runs until stop is called. Without a
// binary the swarm plays on, and the summary names the checks that it could not make.
func (s *Swarm) findGames(ctx context.Context) (stop func(), err error) {
	var names []string
	for _, l := range s.lanes {
		if name := l.mode.GetGame(); s.builtIn(name) == nil {
			names = append(names, name)
		}
	}
	if names == nil {
		return func() {}, nil
	}
	binary := s.cfg.Binary
	if binary == "" && s.cfg.State != "" {
		state, err := cluster.ReadState(s.cfg.State)
		if err != nil {
			return nil, err
		}
		binary = state.Binary
	}
	if binary == "" {
		return func() {}, nil
	}
	ctx, cancel := context.WithCancel(ctx)
	cmd := exec.CommandContext(ctx, binary, cluster.GamesArgument)
	stop = func() {
		cancel()
		_ = cmd.Wait() // it was killed, or never started
	}
	slow := time.AfterFunc(binaryTimeout, cancel)
	defer slow.Stop()
	own, err := gamesOf(cmd, names)
	if err == nil {
		s.own = own
		return stop, nil
	}
	stop()
	if s.cfg.Binary != "" {
		return nil, fmt.Errorf("--binary %s: %w; its main must pass the game to cluster.Main", binary, err)
	}
	if !errors.Is(err, errNoGame) { // errNoGame needs no warning: the game is then a scripted one
		s.cfg.Logger.Warn("cannot use the game of the cluster's binary", "binary", binary, "err", err)
	}
	return func() {}, nil
}

// gamesOf returns those of the named games that a binary has. It fails if it has none.
func gamesOf(cmd *exec.Cmd, names []string) (map[string]game.Game, error) {
	in, inErr := cmd.StdinPipe()
	out, outErr := cmd.StdoutPipe()
	if err := cmp.Or(inErr, outErr); err != nil {
		return nil, err
	}
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	games, err := gamepipe.Connect(out, in)
	if err != nil {
		return nil, err
	}
	found := make(map[string]game.Game)
	for _, g := range games {
		if slices.Contains(names, g.Name()) {
			found[g.Name()] = g
		}
	}
	if len(found) == 0 {
		return nil, fmt.Errorf("%w %q", errNoGame, names[0])
	}
	return found, nil
}

// games returns the rules of a game, or nil.
func (s *Swarm) games(name string) game.Game {
	if closed(s.begun) && s.own[name] != nil {
		return s.own[name]
	}
	return s.builtIn(name)
}

// listedMove picks one of the moves that the prompt of a JSON game lists; nil if it lists none.
func listedMove(r *rand.Rand, prompt []byte) []byte {
	var p struct {
		Moves []json.RawMessage `json:"moves"`
	}
	if json.Unmarshal(prompt, &p) != nil || len(p.Moves) == 0 {
		return nil
	}
	return p.Moves[r.IntN(len(p.Moves))]
}

// ownNotAudited names the audit checks that cannot be made because a lane's game is not a built-in one.
func (s *Swarm) ownNotAudited(l *lane) (not []string) {
	name, r := l.mode.GetGame(), l.audited
	if s.builtIn(name) != nil {
		return nil
	}
	not = append(not, fmt.Sprintf("that %s shows no seat hidden information (only the game's own tests can)", name))
	if r.Scripted {
		not = append(not, fmt.Sprintf("that the recorded positions follow the rules of %s (the audit does not run its script)", name))
	} else if s.own[name] == nil && r.WithheldTables == 0 && r.HandsFinished > 0 { // no binary can replay a withheld record, or one that is not there
		not = append(not, fmt.Sprintf("that events and views equal a replay of each hand (needs --binary FILE with the game %s)", name))
	}
	if l.autoPlayed.Load() {
		not = append(not, "moves and timeouts of seats left to auto-play (needs prompts that list their moves, --player COMMAND, or --binary FILE with a bot)")
	}
	return not
}
