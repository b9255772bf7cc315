package cluster

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"teahouse/node/host"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/base/durable"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
)

// programFile, in the data directory, names the binary for new processes if that is not the supervisor's own.
const programFile = "program"

// program returns the binary for a cluster's new processes, or "" for the current one.
func program(data string) string {
	text, err := os.ReadFile(filepath.Join(data, programFile))
	if err != nil {
		return ""
	}
	return strings.TrimSpace(string(text))
}

// install checks a binary and uses it for all processes started from now on.
func (s *Supervisor) install(ctx context.Context, file string) error {
	ctx, cancel := context.WithTimeout(ctx, stopGrace)
	defer cancel()
	if _, err := probe(ctx, file, roleSpec{Role: roleProbe}); err != nil {
		return err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := durable.Replace(filepath.Join(s.data, programFile), []byte(file+"\n"), 0o600); err != nil {
		return err
	}
	s.cfg.Executable = file
	return nil
}

// Upgrade restarts all nodes and gateways with no downtime: each node once it is safe to stop, then the gateways with their
// clients. binary is the program that they run from then on; "" = the one on disk. say is as in operator.Await.
//
// It restarts nothing if a script does not start.
// It stops at the first node that does not become healthy, and leaves the others running. Another call restarts that node first.
// It also fails if, after all restarts, a correspondence match is paused that was not before.
//
// If the release lacks the game version of a live table, it waits for that table after the first node. With a single node, it refuses.
//
// An autoscaler pauses meanwhile, and the nodes that the cluster does without stay down.
func (c *Client) Upgrade(ctx context.Context, binary string, say func(string)) error {
	ctx, resumeAutoscaler := context.WithCancel(ctx)
	defer resumeAutoscaler()
	state, err := c.fixSize(ctx, say)
	if err != nil {
		return err
	}
	var nodes, gateways []string
	for _, p := range state.Processes {
		switch p.Role {
		case roleNode:
			nodes = append(nodes, p.Name)
		case roleGateway:
			gateways = append(gateways, p.Name)
		}
	}
	if binary != "" {
		binary, err = filepath.Abs(binary) // the supervisor has another working directory
		if err != nil {
			return err
		}
		if err := state.checkLevel(ctx, binary); err != nil {
			return fmt.Errorf("nothing was restarted: %w", err)
		}
	}
	if err := c.checkRelease(ctx, state, binary, len(nodes) == 1); err != nil {
		return fmt.Errorf("nothing was restarted: %w", err)
	}
	if binary != "" {
		if _, err := c.do(ctx, http.MethodPost, "/install", url.Values{"file": {binary}}); err != nil {
			return err
		}
	}
	before := state.pausedGames(ctx)
	if err := c.upgradeNodes(ctx, state, nodes, say); err != nil {
		// The error tells the operator to void the paused matches that `admin games` lists, so first let this release resume those that it can.
		_ = c.awaitResumed(ctx)
		return err
	}
	for _, name := range gateways {
		began := time.Now()
		if err := c.Restart(ctx, name); err != nil {
			return err
		}
		say(fmt.Sprintf("%s restarted with its clients in %v", name, time.Since(began).Round(time.Millisecond)))
	}
	if err := c.awaitMatches(ctx, before, say); err != nil {
		return err
	}
	return c.awaitResumed(ctx)
}

// fixSize keeps an autoscaler from changing the nodes until ctx ends, and returns the state with the processes that a rollout restarts.
func (c *Client) fixSize(ctx context.Context, say func(string)) (State, error) {
	state, err := c.State(ctx)
	if err != nil || state.Autoscale == (Range{}) {
		return state, err
	}
	say("pausing the autoscaler until the upgrade ends")
	if err := c.pauseAutoscaler(ctx); err != nil {
		return state, err
	}
	err = c.awaitStep(ctx, recoverWithin, say, func(_ context.Context, now State) (string, error) {
		state = now
		for _, p := range now.Processes {
			if p.Role == roleNode && p.Ending {
				return p.Name + " is " + p.Absence(), nil
			}
		}
		return "", nil
	})
	if err != nil {
		return state, err
	}
	statuses, replaced := state.Statuses(ctx), state.replaced(ctx)
	return state.withoutDown(func(name string) bool { return spared(name, statuses) || slices.Contains(replaced, name) }), nil
}

// replaced returns the unreachable members that no group needs. A broken cluster must remain upgradable, so one that does not answer has none.
func (s State) replaced(ctx context.Context) (names []string) {
	links, err := s.Operator()
	if err != nil || len(s.Statuses(ctx)) == 0 {
		return nil
	}
	now, _ := links.Nodes(ctx, nil)
	for _, m := range now.Nodes {
		if m.Silent && m.Keeps == 0 && !m.Votes {
			names = append(names, m.Name)
		}
	}
	return names
}

// withoutDown omits the nodes that are down and for which omit is true.
func (s State) withoutDown(omit func(name string) bool) State {
	s.Processes = slices.DeleteFunc(slices.Clone(s.Processes), func(p Process) bool { return p.Role == roleNode && p.PID == 0 && omit(p.Name) })
	return s
}

// pausedGames returns games if any match is paused.
func (s State) pausedGames(ctx context.Context) *linkpb.ListGamesReply {
	if pausedMatches(s.Statuses(ctx)) == 0 {
		return nil
	}
	return s.games(ctx)
}

// games returns what admin games shows. A broken cluster must remain upgradable, so a shard that does not answer counts as empty.
func (s State) games(ctx context.Context) *linkpb.ListGamesReply {
	links, err := s.Operator()
	if err != nil || len(s.Statuses(ctx)) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, gamesWithin)
	defer cancel()
	games := new(linkpb.ListGamesReply)
	_ = links.Ask(ctx, link.MethodGames, &linkpb.ListGames{}, games)
	return games
}

// gamesWithin is the timeout for listing the games before a rollout.
const gamesWithin = 15 * time.Second

// awaitMatches fails if the upgrade has paused a correspondence match (see operator.AwaitMatches). It skips the check if the cluster
// has no matches.
func (c *Client) awaitMatches(ctx context.Context, before *linkpb.ListGamesReply, say func(string)) error {
	state, err := c.State(ctx)
	if err != nil || state.withoutMatches(ctx) {
		return err
	}
	links, err := state.Operator()
	if err != nil {
		return err
	}
	return operator.AwaitMatches(ctx, links.Ask, before, say)
}

// withoutMatches reports whether every node says that it has no correspondence match.
func (s State) withoutMatches(ctx context.Context) bool {
	statuses := s.Statuses(ctx)
	for _, p := range s.Processes {
		status, answers := statuses[p.Name]
		mayHave := !answers || slices.ContainsFunc(status.Replicas, func(g host.GroupStatus) bool { return g.Matches > 0 })
		if p.Role == roleNode && mayHave {
			return false
		}
	}
	return true
}

// resumeWithin is how long to wait for one more paused match to resume, before concluding that the rest stay paused.
const resumeWithin = 5 * time.Second

// awaitResumed waits while paused matches resume, so that Warnings counts only those that remain paused.
func (c *Client) awaitResumed(ctx context.Context) error {
	fewest, since := math.MaxInt, time.Now()
	for fewest > 0 && time.Since(since) < resumeWithin {
		state, err := c.State(ctx)
		if err != nil {
			return err
		}
		if n := pausedMatches(state.Statuses(ctx)); n < fewest {
			fewest, since = n, time.Now()
		}
		time.Sleep(pollEvery)
	}
	return nil
}

// recoverWithin is how long a rollout waits for the cluster to be healthy, and for a node to be safe to stop.
const recoverWithin = 2 * time.Minute

// upgradeNodes restarts the nodes. Those that are down or need another binary go first, because the cluster cannot become
// healthy before. Those that lack the game version of a live table come next, because this release may have it.
func (c *Client) upgradeNodes(ctx context.Context, state State, nodes []string, say func(string)) error {
	broken, lacking := state.brokenNodes(ctx), state.withdrawn(ctx)
	spared := len(nodes) >= replicas // with fewer than three nodes, none is ever safe to stop
	order := slices.Sorted(maps.Keys(broken))
	runs := func(name string) bool {
		return slices.ContainsFunc(state.Processes, func(p Process) bool { return p.Name == name && p.Runs() })
	}
	down := slices.DeleteFunc(slices.Clone(order), runs) // first, because a stopping node may wait for them
	for _, name := range append(down, slices.DeleteFunc(order, func(name string) bool { return !runs(name) })...) {
		if err := c.restartNode(ctx, name, spared && len(broken) == 1, say); err != nil {
			return err
		}
	}
	able := slices.DeleteFunc(slices.Clone(nodes), func(name string) bool { return lacking[name] != "" })
	for _, name := range append(slices.Sorted(maps.Keys(lacking)), able...) {
		if broken[name] != "" {
			continue
		}
		if err := c.awaitRecovery(ctx, nodes, say); err != nil {
			return err
		}
		if lacking[name] == "" {
			if err := c.awaitWithdrawn(ctx, tablesWithin, say); err != nil {
				return err
			}
		}
		if err := c.restartNode(ctx, name, spared, say); err != nil {
			return err
		}
	}
	if err := c.awaitRecovery(ctx, nodes, say); err != nil {
		return err
	}
	return c.awaitWithdrawn(ctx, gamesWithin, say) // no node is left to play such tables to their end
}

// brokenNodes says by name what is wrong with the nodes that will not recover by themselves.
func (s State) brokenNodes(ctx context.Context) map[string]string {
	broken, statuses := make(map[string]string), s.Statuses(ctx)
	for _, p := range s.Processes {
		if p.Role == roleNode && p.PID == 0 {
			broken[p.Name] = p.Name + " is down" + needsOtherBuild
		} else if what := defect(p.Name, statuses[p.Name]); what != "" {
			broken[p.Name] = what
		}
	}
	return broken
}

// awaitRecovery waits until the cluster is healthy. It fails at once if one of nodes is broken.
func (c *Client) awaitRecovery(ctx context.Context, nodes []string, say func(string)) error {
	return c.awaitStep(ctx, recoverWithin, say, func(ctx context.Context, state State) (string, error) {
		omitted := func(name string) bool { return !slices.Contains(nodes, name) }
		state = state.withoutDown(omitted)
		broken := state.brokenNodes(ctx)
		maps.DeleteFunc(broken, func(name, _ string) bool { return omitted(name) })
		if len(broken) > 0 {
			return "", errors.New(strings.Join(slices.Sorted(maps.Values(broken)), "; "))
		}
		return state.Unhealthy(ctx), nil
	})
}

// restartNode restarts a node; with check, only once it is safe to stop.
func (c *Client) restartNode(ctx context.Context, name string, check bool, say func(string)) error {
	err := c.awaitStep(ctx, recoverWithin, say, func(ctx context.Context, state State) (string, error) {
		if !check {
			return "", nil
		}
		links, err := state.Operator()
		if err != nil {
			return "", err
		}
		result, err := links.Check(ctx, name)
		return strings.Join(result.Stops, "; "), err
	})
	if err != nil {
		return err
	}
	began := time.Now()
	if err := c.Kill(ctx, name, syscall.SIGTERM); err != nil && !errors.Is(err, ErrNotRunning) {
		return err
	}
	if err := c.Start(ctx, name); err != nil {
		return err
	}
	say(fmt.Sprintf("%s restarted in %v", name, time.Since(began).Round(time.Millisecond)))
	return nil
}

// awaitStep polls missing until it returns "". After limit, it fails with an error that says that the rollout has stopped.
func (c *Client) awaitStep(ctx context.Context, limit time.Duration, say func(string), missing func(context.Context, State) (string, error)) error {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	err := operator.Await(ctx, say, func(ctx context.Context) (string, error) {
		state, err := c.State(ctx)
		if err != nil {
			return "", err
		}
		return missing(ctx, state)
	})
	if err != nil {
		return fmt.Errorf("the rollout has stopped: %w", err)
	}
	return nil
}
