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

	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/operator"
	"teahouse/pkg/peer"
)

// Add starts n more nodes, each with a name, a certificate and a folder of its own, and waits until they serve. Their zone may
// be empty. Those that never came to serve are gone again if there is an error.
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
				s.takeBack(ctx, c)
			}
		})
	}
	starting.Wait()
	return names, errors.Join(failed...)
}

// admit lets a new node in if the cluster wants an operator's word for it: who starts nodes here is one.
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

// enter lists n new nodes, which do not run yet.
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
	if err := s.nodes.write(s.data); err != nil { // first, so that no name is used twice
		return nil, err
	}
	s.children = slices.Insert(s.children, after, added...)
	s.writeStateLocked()
	return added, nil
}

// takeBack forgets a new node that has not come to serve, unless the cluster has taken it already: then it stays, and can be started again.
func (s *Supervisor) takeBack(ctx context.Context, c *child) {
	s.mu.Lock()
	c.respawning = false
	var last *run
	if c.condition() == ending {
		last = c.run
		c.signal(syscall.SIGKILL) // so that nobody starts it again
	}
	s.mu.Unlock()
	if last != nil && last.awaitEnd(ctx, c.name) != nil || !s.settleGone(ctx, c) { // nobody can say it now
		s.Release(c.name)
	}
}

// forgetLocked takes a node that is down, and no member any more, off the list, with all that it had on the disk but its log;
// s.mu is held.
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

// goneEvery is how often the cluster is asked whether it has let a dead node go.
const goneEvery = time.Second

// Release takes a node off the list once the cluster has let it go, which may be in a while. One that runs ends by itself
// then; for a dead one the member list is asked.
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

// awaitGone ends with the node, with the cluster, or when the node is to stay after all.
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

// settleGone forgets c if it is down and no member, and reports whether nothing is left to be awaited.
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
		return false // nobody leads, or the leader is about to be found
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
