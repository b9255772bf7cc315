package cluster

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"teahouse/node/host"
	"teahouse/pkg/process/status"
)

// maxLag is how many entries a replica may be behind its leader and still count as up to date: as many as
// one append request carries.
const maxLag = 64

// pollEvery is the polling interval of this package's waits.
const pollEvery = 50 * time.Millisecond

// Statuses asks every running node for its status. A node that does not answer has no entry, and neither
// has one that is ending, because its status will soon be wrong.
func (s State) Statuses(ctx context.Context) map[string]host.Status {
	statuses := make(map[string]host.Status)
	for _, p := range s.Processes {
		if p.Role != roleNode || !p.Runs() || p.Addresses["status"] == "" {
			continue
		}
		if said, err := nodeStatus(ctx, s.Pages(), p.Addresses["status"]); err == nil {
			statuses[p.Name] = said
		}
	}
	return statuses
}

func nodeStatus(ctx context.Context, pages status.Client, addr string) (said host.Status, err error) {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	err = pages.Read(ctx, addr, &said)
	return said, err
}

// hangs reports whether a process that runs does not answer: one that was stopped, or is stuck.
func (s State) hangs(ctx context.Context, p Process) bool {
	if p.Addresses["status"] == "" {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	return s.Pages().Read(ctx, p.Addresses["status"], new(struct{})) != nil
}

// Unhealthy returns "" if every process has started, every group has one leader and all its replicas are up to date; otherwise it says
// what is missing.
func (s State) Unhealthy(ctx context.Context) string {
	statuses := s.Statuses(ctx)
	for _, p := range s.Processes {
		_, ok := statuses[p.Name]
		switch {
		case len(p.Addresses) == 0:
			return p.Name + " has not started yet"
		case p.Role == roleGateway && p.Runs() && s.hangs(ctx, p):
			return p.Name + " is unreachable"
		case p.Role != roleNode || ok, p.PID == 0 && spared(p.Name, statuses):
		case !p.Runs():
			return p.Name + " is " + p.Absence()
		default:
			return p.Name + " is unreachable"
		}
	}
	return unhealthy(statuses)
}

// spared reports whether the running nodes agree that the cluster does without a node: it has stopped gracefully, or is no member.
func spared(name string, statuses map[string]host.Status) bool {
	for _, status := range statuses {
		expected := slices.ContainsFunc(status.Members, func(m host.MemberStatus) bool { return m.Node == name && !m.Spared })
		if expected || len(status.Members) == 0 {
			return false
		}
	}
	return len(statuses) > 0
}

// needsOtherBuild is the remedy for a node that does not start or has a halted group.
const needsOtherBuild = "; upgrade to a binary and scripts that support the cluster's level and its open tables"

// defect says what is wrong with a node that only another binary can fix, or returns "".
func defect(name string, status host.Status) string {
	for _, g := range status.Replicas {
		if g.Halted != "" {
			return fmt.Sprintf("group %d on %s is halted: %s", g.Group, name, g.Halted) + needsOtherBuild
		}
		if g.Incompatible > 0 && !g.CatchingUp { // a replica that is catching up may yet apply entries that end these tables
			return fmt.Sprintf("shard %d on %s cannot continue %d of its tables of %s with this build; roll back, or deploy a corrected release. "+
				"If this build is the right one, void the tables that a wrong one started with admin end-table TABLE --reason TEXT "+
				"(the node's log names them, and admin games once they pause), and upgrade again",
				g.Group, name, g.Incompatible, g.IncompatibleGames)
		}
	}
	return ""
}

// unhealthy returns the first problem that the nodes' statuses show, or "". It is the part of State.Unhealthy that checks the groups.
func unhealthy(statuses map[string]host.Status) string {
	for _, name := range slices.Sorted(maps.Keys(statuses)) {
		if what := defect(name, statuses[name]); what != "" {
			return what
		}
	}
	leaders := make(map[uint32]host.GroupStatus)
	groups := make(map[uint32]int)
	want := 0
	for name, status := range statuses {
		want = max(want, status.Groups)
		if status.Replacing != "" {
			return fmt.Sprintf("%s reports that %s is not a member of all its groups yet", name, status.Replacing)
		}
		for _, g := range status.Replicas {
			groups[g.Group]++
			if g.Leading && g.Term >= leaders[g.Group].Term {
				leaders[g.Group] = g
			}
		}
	}
	if want == 0 {
		return "no node knows the groups yet"
	}
	if len(groups) < want {
		return fmt.Sprintf("%d of %d groups are running", len(groups), want)
	}
	for _, name := range slices.Sorted(maps.Keys(statuses)) { // in order, so that a wait does not print one problem after another
		for _, g := range statuses[name].Replicas {
			leader, ok := leaders[g.Group]
			switch {
			case !ok:
				return fmt.Sprintf("group %d has no leader", g.Group)
			case !leader.Serving:
				return fmt.Sprintf("the leader of group %d has not taken over yet", g.Group)
			case g.CatchingUp || g.Term != leader.Term || g.Applied+maxLag < leader.Applied:
				return fmt.Sprintf("group %d on %s is behind", g.Group, name)
			case g.Checking:
				return fmt.Sprintf("group %d on %s is checking its matches", g.Group, name)
			case groups[g.Group] < g.Members:
				return fmt.Sprintf("group %d has %d of %d replicas", g.Group, groups[g.Group], g.Members)
			}
		}
	}
	return ""
}

// Degraded reports whether any node has a problem with the database or with Redis. Unhealthy ignores that, because play continues.
func (s State) Degraded(ctx context.Context) bool {
	for _, status := range s.Statuses(ctx) {
		if status.Database.Degraded || status.Redis.Degraded {
			return true
		}
	}
	return false
}

// Warnings returns the problems that an operator should look at: results that conflict with the database,
// tables whose game broke or is missing, paused matches, backlogs at their bound, degraded stores.
func (s State) Warnings(ctx context.Context) []string {
	return warnings(s.Statuses(ctx))
}

func warnings(statuses map[string]host.Status) (lines []string) {
	for _, name := range slices.Sorted(maps.Keys(statuses)) {
		if tables := withdrawnOn(name, statuses[name]); tables != "" {
			lines = append(lines, tables+"; if no node can, they are voided after 10 minutes"+withdrawnRemedy)
		}
		if s := statuses[name].Database; s.Degraded {
			lines = append(lines, fmt.Sprintf("the database is degraded on %s: %s", name, s.Problem))
		}
		if s := statuses[name].Redis; s.Degraded {
			lines = append(lines, fmt.Sprintf("Redis is degraded on %s: %s", name, s.Problem))
		}
		for _, g := range statuses[name].Replicas {
			where := fmt.Sprintf("shard %d on %s: ", g.Group, name)
			if g.Conflicts > 0 {
				lines = append(lines, fmt.Sprintf("ALARM %s%d settlement conflicts: the database held a different result for a hand", where, g.Conflicts))
			}
			if g.Voided > 0 {
				lines = append(lines, fmt.Sprintf("ALARM %sa fault in a game has voided %d of its tables", where, g.Voided))
			}
			if g.Diverged > 0 {
				lines = append(lines, fmt.Sprintf("ALARM %s%d of its tables differed from the leader's: a game is not deterministic, or its builds are not compatible", where, g.Diverged))
			}
			if g.Serving && g.Delayed {
				lines = append(lines, fmt.Sprintf("%s%d hands are waiting for the database, so dealing is paused", where, g.Unsettled))
			}
		}
	}
	if n := pausedMatches(statuses); n > 0 {
		count := fmt.Sprintf("%d matches remain", n)
		if n == 1 {
			count = "1 match remains"
		}
		lines = append(lines, count+" paused because a game is failing, missing or incompatible; see admin games, and deploy a release that plays them")
	}
	return lines
}

// pausedMatches counts the matches that wait for their game, as the shards' leaders report them.
func pausedMatches(statuses map[string]host.Status) (n int) {
	for _, status := range statuses {
		for _, g := range status.Replicas {
			if g.Serving {
				n += g.Paused
			}
		}
	}
	return n
}

// AwaitHealthy waits until Unhealthy returns ""; the error contains what it returned last.
func (c *Client) AwaitHealthy(ctx context.Context) error {
	return awaitHealthy(ctx, func() (State, error) { return c.State(ctx) })
}

func (c *control) awaitHealthy(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, readyTimeout)
	defer cancel()
	return awaitHealthy(ctx, func() (State, error) { return c.sup.State(), nil })
}

func awaitHealthy(ctx context.Context, read func() (State, error)) error {
	tick := time.NewTicker(pollEvery)
	defer tick.Stop()
	for {
		state, err := read()
		if err != nil {
			return err
		}
		missing := state.Unhealthy(ctx)
		if missing == "" {
			return nil
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("the cluster is not healthy: %s: %w", missing, ctx.Err())
		case <-tick.C:
		}
	}
}
