package cluster

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"syscall"
	"time"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/base/invocation"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/base/value"
	"teahouse/pkg/cluster/versions"
)

const (
	autoscaleEvery = time.Second
	// restartWithin is how long a node that somebody else has stopped or killed may be down before it is replaced.
	restartWithin = 10 * time.Second
)

// Range limits the nodes of a cluster that scales itself. It is the flag MIN:MAX. With the zero value the cluster does not scale.
type Range struct{ Min, Max int }

func (r Range) String() string {
	if r == (Range{}) {
		return ""
	}
	return fmt.Sprintf("%d:%d", r.Min, r.Max)
}

func (r *Range) Type() string { return "MIN:MAX" }

// Set parses and checks MIN:MAX.
func (r *Range) Set(text string) error {
	first, second, _ := strings.Cut(value.Narrow(text), ":")
	least, badMin := strconv.Atoi(strings.TrimSpace(first))
	most, badMax := strconv.Atoi(strings.TrimSpace(second))
	switch {
	case badMin != nil || badMax != nil:
		return fmt.Errorf("want two numbers of nodes as MIN:MAX, such as %d:8", replicas)
	case least < replicas:
		return fmt.Errorf("MIN must be at least %d, for as many replicas of every shard", replicas)
	case most < least:
		return fmt.Errorf("MAX must be at least MIN, which is %d", least)
	case most > MaxNodes:
		return fmt.Errorf("MAX must be at most %d, the limit of a local cluster", MaxNodes)
	}
	*r = Range{least, most}
	return nil
}

// refuseResize returns an error if the cluster scales itself, because it would undo a change by hand at once.
func (r Range) refuseResize() error {
	if r == (Range{}) {
		return nil
	}
	return fmt.Errorf("the cluster sets its own size (--autoscale %v); start it with another range, or without that flag", r)
}

// autoscaler follows the number of nodes that the cluster wants as an ordinary autoscaler does: it starts processes and sends SIGTERM.
type autoscaler struct {
	*Supervisor
	stopped   map[*run]bool      // the processes that it has sent SIGTERM
	downSince map[*run]time.Time // when it first saw each node's latest process down
	denied    int                // the number wanted that it has last reported as above the range; 0 = none is
}

func newAutoscaler(s *Supervisor) *autoscaler {
	return &autoscaler{Supervisor: s, stopped: make(map[*run]bool), downSince: make(map[*run]time.Time)}
}

// autoscale runs until ctx ends.
func (s *Supervisor) autoscale(ctx context.Context) {
	a := newAutoscaler(s)
	a.say("all %d nodes have started, and %d to %d will run, as the players need; admin members shows the number wanted",
		len(s.ofRole(roleNode)), s.cfg.Autoscale.Min, s.cfg.Autoscale.Max)
	for said := ""; retry.Sleep(ctx, autoscaleEvery); {
		err := s.lockSize(ctx, func() error { return a.step(ctx) })
		if err == nil || ctx.Err() != nil {
			said = ""
			continue
		}
		if err.Error() != said {
			said = err.Error()
			a.say("%s", said)
		}
		retry.Sleep(ctx, restartWithin)
	}
}

// lockSize runs do while nobody else changes the number of nodes. It returns without that if ctx ends first.
func (s *Supervisor) lockSize(ctx context.Context, do func() error) error {
	select {
	case s.resizing <- struct{}{}:
		defer func() { <-s.resizing }()
		return do()
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (a *autoscaler) say(format string, args ...any) {
	fmt.Fprintf(a.cfg.Output, "%s autoscale: %s\n", time.Now().Format(time.TimeOnly), fmt.Sprintf(format, args...))
}

func (a *autoscaler) step(ctx context.Context) error {
	links, err := a.State().Operator()
	if err != nil {
		return err
	}
	now, err := links.Nodes(ctx, nil)
	switch {
	case err != nil:
		return fmt.Errorf("waiting for the coordinator's leader; see %s ps%s", invocation.Local(), stateFlag(a.cfg.State))
	case !versions.Autoscaling.At(now.Level):
		return fmt.Errorf("the cluster runs at level %d, and this needs level %d: run admin level raise", now.Level, versions.Autoscaling)
	case now.Wanted == nil: // the leader has just started
		return nil
	}
	missing := a.adjust(now, time.Now())
	if missing == 0 {
		return nil
	}
	names, err := a.Add(ctx, missing, "")
	if err == nil {
		a.say("started %s", strings.Join(names, ", "))
	}
	return err
}

// adjust stops the newest node that its zone can spare if too many run, and returns how many are missing. It removes a node that
// it has stopped once the cluster has forgotten that.
func (a *autoscaler) adjust(now operator.Nodes, at time.Time) (missing int) {
	nodes := a.ofRole(roleNode)
	a.mu.Lock()
	defer a.mu.Unlock()
	var serve []*child
	expected, stopping := 0, false // expected nodes are starting or restarting
	for _, c := range nodes {
		member, isMember := now.Find(c.name)
		condition := c.condition()
		if condition == down && a.downSince[c.run].IsZero() {
			a.downSince[c.run] = at
		}
		staysDown := condition == down && (a.stopped[c.run] || at.Sub(a.downSince[c.run]) >= restartWithin)
		stopping = stopping || condition == ending
		switch {
		case staysDown && a.stopped[c.run] && !isMember: // the disk of a node that has failed is left to the operator
			a.say("the cluster has forgotten %s, so its data is deleted", c.name)
			delete(a.stopped, c.run)
			delete(a.downSince, c.run)
			a.forgetLocked(c)
		case staysDown, a.stopped[c.run], member.Draining:
		case condition == serving:
			serve = append(serve, c)
		default:
			expected++
		}
	}

	limits, wanted := a.cfg.Autoscale, now.Wanted
	target := min(max(wanted.Count, limits.Min), limits.Max)
	running := len(serve) + expected
	if wanted.Count <= limits.Max {
		a.denied = 0
	}
	switch {
	case running == target && wanted.Count > limits.Max && wanted.Count != a.denied:
		a.denied = wanted.Count
		a.say("staying at %d nodes: %s", running, limits.explain(wanted))
	case running < target:
		a.say("%d to %d nodes: %s", running, target, limits.explain(wanted))
		return target - running
	case running > target && expected == 0 && !stopping:
		newest := serve[len(serve)-1]
		for _, c := range serve {
			if member, _ := now.Find(c.name); member.ZoneRisk == "" {
				newest = c
			}
		}
		if newest.signal(syscall.SIGTERM) == nil { // otherwise it has just died
			a.stopped[newest.run] = true
			a.say("%d to %d nodes, stopping %s: %s", running, running-1, newest.name, limits.explain(wanted))
			a.writeStateLocked()
		}
	}
	return 0
}

// explain says why the autoscaler acts. It does not use Wanted.Why, which mostly says what keeps the number from falling further.
func (r Range) explain(w *operator.Wanted) string {
	why := fmt.Sprintf("the cluster wants %d", w.Count)
	if w.Count < r.Min || w.Count > r.Max {
		why += fmt.Sprintf(", but --autoscale is %v", r)
	}
	switch w.Reason {
	case "measuring":
		return why
	case "demand":
		return why + "; " + w.Why
	}
	return fmt.Sprintf("%s; the players need %.1f nodes", why, w.Seated+w.Waiting)
}
