package cluster

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
	"time"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
)

// Add starts n more nodes, each with its own name, certificate and directory, and waits until they serve. zone may be empty.
// A node that fails to start is removed again, unless it has already joined the cluster.
func (s *Supervisor) Add(ctx context.Context, n int, zone string) (names []string, err error) {
	added, err := s.enter(n, zone)
	if err != nil {
		return nil, err
	}
	failed := make([]error, len(added))
	var starting sync.WaitGroup
	for i, c := range added {
		names = append(names, c.name)
		starting.Go(func() {
			asking, served := context.WithCancel(ctx)
			starting.Go(func() { s.admit(asking, c.name) })
			defer served()
			if _, failed[i] = s.ensureServing(ctx, c); failed[i] != nil {
				s.removeFailedNode(ctx, c)
			}
		})
	}
	starting.Wait()
	return names, errors.Join(failed...)
}

// admit approves a new node if admission is manual. A caller that can start nodes here counts as an operator.
func (s *Supervisor) admit(ctx context.Context, name string) {
	links, err := s.State().Operator()
	if err == nil {
		err = operator.Await(ctx, nil, func(ctx context.Context) (missing string, err error) {
			now, err := links.Nodes(ctx, nil)
			if err != nil || !now.Manual {
				return "", err
			}
			if !slices.ContainsFunc(now.Joins, func(j operator.Join) bool { return j.Name == name }) {
				return name + " has not asked to join yet", nil
			}
			_, err = links.Nodes(ctx, &linkpb.Nodes{Admit: name})
			return "", err
		})
	}
	if err != nil && ctx.Err() == nil {
		fmt.Fprintf(s.cfg.Output, "cannot admit %s: %v\n", name, err)
	}
}

// enter registers n new nodes without starting them.
func (s *Supervisor) enter(n int, zone string) (added []*child, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if has := len(s.nodes.Nodes); n < 1 || has+n > MaxNodes {
		return nil, fmt.Errorf("cannot add %d nodes: %d are running, and a local cluster supports at most %d", n, has, MaxNodes)
	}
	after := slices.IndexFunc(s.children, func(c *child) bool { return c.role == roleGateway })
	for range n {
		node := s.nodes.add(zone)
		if err := Keys(s.data).Issue(peer.RoleNode, node.name(), peer.Life); err != nil {
			return nil, err
		}
		spec := s.complete(s.nodeSpec(node))
		added = append(added, &child{name: spec.Name, role: spec.Role, spec: spec})
	}
	if err := s.nodes.write(s.data); err != nil { // save the roster before any node starts, so that no name is used twice
		return nil, err
	}
	s.children = slices.Insert(s.children, after, added...)
	s.writeStateLocked()
	return added, nil
}

// removeFailedNode removes a new node that failed to start. If it has already joined the cluster, it stays and can be started again.
func (s *Supervisor) removeFailedNode(ctx context.Context, c *child) {
	s.mu.Lock()
	c.respawning = false
	var last *run
	if c.condition() == ending {
		last = c.run
		c.signal(syscall.SIGKILL) // prevents a respawn
	}
	s.mu.Unlock()
	if last != nil && last.awaitEnd(ctx, c.name) != nil || !s.settleGone(ctx, c) { // the outcome is not known yet
		s.Release(c.name)
	}
}

// forgetLocked removes a node that is down and no longer a member, and deletes its files except the log; s.mu is held.
func (s *Supervisor) forgetLocked(c *child) {
	i := slices.Index(s.children, c)
	if i < 0 {
		return
	}
	s.children = slices.Delete(s.children, i, i+1)
	s.nodes.remove(c.name)
	err := errors.Join(
		s.nodes.write(s.data),
		os.RemoveAll(filepath.Join(s.data, c.name)),
		os.RemoveAll(Keys(s.data).Certs(c.name)),
	)
	if err != nil {
		fmt.Fprintf(s.cfg.Output, "%s left the cluster, but cleanup failed: %v\n", c.name, err)
	}
	if !s.ended {
		s.writeStateLocked()
	}
}

// goneEvery is the interval for checking whether a dead node has left the cluster.
const goneEvery = time.Second

// Release removes a node from the supervisor once it has left the cluster, which may take a while. A running node then exits
// by itself; for a dead one, the member list is polled.
func (s *Supervisor) Release(name string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.findLocked(name)
	if err != nil || c.releasing || s.ended {
		return err
	}
	c.releasing = true
	s.watchers.Go(func() { s.awaitGone(c) })
	return nil
}

// awaitGone returns when the node is removed, its drain is cancelled, or the cluster stops.
func (s *Supervisor) awaitGone(c *child) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	go func() {
		select {
		case <-s.ending:
			cancel()
		case <-ctx.Done():
		}
	}()
	tick := time.NewTicker(goneEvery)
	defer tick.Stop()
	for over := false; !over; {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
		over = s.settleGone(ctx, c)
	}
}

// settleGone removes c if it is down and no longer a member. It reports whether the wait is over.
func (s *Supervisor) settleGone(ctx context.Context, c *child) (over bool) {
	s.mu.Lock()
	state, isDown, listed := s.stateLocked(), c.condition() == down && !c.respawning, slices.Contains(s.children, c)
	s.mu.Unlock()
	if !listed || !isDown {
		return !listed
	}
	links, err := state.Operator()
	if err != nil {
		return false
	}
	now, err := links.Nodes(ctx, nil)
	if err != nil {
		return false // no reachable leader at the moment
	}
	node, member := now.Find(c.name)
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case member && node.Draining:
		return false
	case member:
		c.releasing = false
	case c.condition() == down:
		s.forgetLocked(c)
	}
	return true
}
