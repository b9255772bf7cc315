package scale

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"syscall"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/node/host"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/base/retry"
)

// Victim says which node is killed.
type Victim string

// The victims.
const (
	Any         Victim = "any"         // any member, including joining and leaving ones
	Mover       Victim = "mover"       // a node that has just joined or is draining
	Coordinator Victim = "coordinator" // the one that leads the coordinator's group
)

func (v Victim) check() error {
	switch v {
	case "", Any, Mover, Coordinator:
		return nil
	}
	return fmt.Errorf("scale: victim %q: want any, mover or coordinator", string(v))
}

const (
	// strikeWithin is the window from the start of a step in which the kill happens, since most replicas move then. A Mover is
	// killed as soon as it is seen, because it may be gone soon.
	strikeWithin = 4 * time.Second
	// awayFor is the longest time for which a killed node stays down.
	awayFor = 3 * time.Second
)

// kill kills a node at a random moment, at the latest when moving is done, and restarts it a little later. It returns the node's
// name, or "" if no node was eligible.
func (s *Scale) kill(ctx, moving context.Context) (name string, err error) {
	if s.cfg.Kill == "" {
		return "", nil
	}
	before, err := s.client.Nodes(ctx, nil)
	if err != nil {
		return "", err
	}
	strike, away := s.upTo(strikeWithin), s.upTo(awayFor)
	for began, over := time.Now(), false; ; {
		name, err = s.victim(ctx, before)
		if err == nil && name != "" && (over || s.cfg.Kill == Mover || time.Since(began) >= strike) {
			if err = s.client.Kill(ctx, name, syscall.SIGKILL); err == nil {
				break
			}
		}
		if err != nil { // the node has just left, or the coordinator has no leader
			s.cfg.Logger.Info("no node has been killed yet", "node", name, "err", err)
		}
		if over && err == nil {
			return "", nil
		}
		if over {
			retry.Sleep(ctx, pollEvery)
		} else {
			over = !retry.Sleep(moving, pollEvery)
		}
		if ctx.Err() != nil {
			return "", ctx.Err()
		}
	}
	s.cfg.Logger.Warn("killed", "node", name)
	if !retry.Sleep(ctx, away) {
		return name, ctx.Err()
	}
	return name, s.restart(ctx, name)
}

// restart starts a killed node, unless the supervisor has done so or the node's drain has ended meanwhile.
func (s *Scale) restart(ctx context.Context, name string) error {
	err := s.client.Start(ctx, name)
	if err == nil || errors.Is(err, cluster.ErrRunning) || errors.Is(err, cluster.ErrUnknownProcess) {
		return nil
	}
	now, listErr := s.client.Nodes(ctx, nil)
	if _, member := now.Find(name); listErr == nil && !member {
		return nil
	}
	return err
}

func (s *Scale) upTo(d time.Duration) time.Duration { return time.Duration(s.rand.Int64N(int64(d))) }

// victim picks a random eligible running node, or returns "" if there is none yet.
func (s *Scale) victim(ctx context.Context, before operator.Nodes) (string, error) {
	state, err := s.client.State(ctx)
	if err != nil {
		return "", err
	}
	now, err := s.client.Nodes(ctx, nil)
	if err != nil {
		return "", err
	}
	statuses := state.Statuses(ctx)
	var fit []string
	for _, p := range state.Processes {
		node, member := now.Find(p.Name)
		if !member || !p.Runs() {
			continue
		}
		_, old := before.Find(p.Name)
		leads := slices.ContainsFunc(statuses[p.Name].Replicas, func(g host.GroupStatus) bool { return g.Group == 0 && g.Leading })
		if s.cfg.Kill == Any || s.cfg.Kill == Mover && (!old || node.Draining) || s.cfg.Kill == Coordinator && leads {
			fit = append(fit, p.Name)
		}
	}
	if len(fit) == 0 {
		return "", nil
	}
	return fit[s.rand.IntN(len(fit))], nil
}
