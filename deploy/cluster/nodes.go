package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link/linkpb"
)

// Nodes applies change, if it is not nil, and returns the members and the placement of shards.
func (c *Client) Nodes(ctx context.Context, change *linkpb.Nodes) (operator.Nodes, error) {
	state, err := c.State(ctx)
	if err != nil {
		return operator.Nodes{}, err
	}
	links, err := state.Operator()
	if err != nil {
		return operator.Nodes{}, err
	}
	links.Insist = c.Insist
	return links.Nodes(ctx, change)
}

// Add starts n more nodes on this machine, and waits until they have joined. It returns their names. zone is their failure
// domain, which may be empty.
func (c *Client) Add(ctx context.Context, n int, zone string) (names []string, err error) {
	body, err := c.doWhileAlive(ctx, "/add", url.Values{"number": {strconv.Itoa(n)}, "zone": {zone}})
	if err == nil {
		err = json.Unmarshal(body, &names)
	}
	if err != nil {
		return nil, err
	}
	return names, c.await(ctx, nil, func(_ State, now operator.Nodes) (missing string, err error) {
		for _, name := range names {
			if _, ok := now.Find(name); !ok {
				return name + " has not joined", nil
			}
		}
		return "", nil
	})
}

// Drain starts an online drain of the node change.Drain. Once empty, the node leaves the cluster and exits, and its data is
// deleted. Drain returns immediately; AwaitGone waits for completion.
func (c *Client) Drain(ctx context.Context, change *linkpb.Nodes) (operator.Nodes, error) {
	now, err := c.Nodes(ctx, change)
	if err != nil || change.DryRun {
		return now, err
	}
	_, err = c.do(ctx, http.MethodPost, "/release", url.Values{"name": {change.Drain}})
	if errors.Is(err, ErrUnknownProcess) { // the node runs elsewhere, or was empty and has already left
		err = nil
	}
	return now, err
}

// Scale adds nodes, or drains the newest ones one at a time, until n remain. With fewer than three nodes, shards lose replicas.
// It returns the added and the leaving nodes once the last drain has started. say, if not nil, receives progress messages.
func (c *Client) Scale(ctx context.Context, n int, zone string, say func(string)) (came, leave []string, err error) {
	state, err := c.State(ctx)
	if err == nil {
		err = state.Autoscale.refuseResize()
	}
	if err != nil {
		return nil, nil, err
	}
	now, err := c.Nodes(ctx, nil)
	if err != nil {
		return nil, nil, err
	}
	stay := slices.DeleteFunc(now.Nodes, func(n operator.Node) bool { return n.Draining })
	if n < 1 || n > MaxNodes {
		return nil, nil, fmt.Errorf("%d nodes: a local cluster supports 1 to %d", n, MaxNodes)
	}
	if n > len(stay) {
		came, err = c.Add(ctx, n-len(stay), zone)
		return came, nil, err
	}
	for left := len(stay); left > n; left-- {
		if len(leave) > 0 {
			if err := c.AwaitGone(ctx, leave[len(leave)-1], say); err != nil {
				return nil, leave, err
			}
		}
		name := stay[left-1].Name
		if _, err := c.Drain(ctx, &linkpb.Nodes{Drain: name, Shrink: left-1 < replicas, Force: c.Force}); err != nil {
			return nil, leave, fmt.Errorf("%s: %w", name, err)
		}
		leave = append(leave, name)
	}
	return nil, leave, nil
}

// replicas is the number of replicas per shard, given enough nodes.
const replicas = 3

// AwaitGone waits until a drained node has left the cluster and its process has exited. say, if not nil, receives progress messages.
func (c *Client) AwaitGone(ctx context.Context, name string, say func(string)) error {
	return c.await(ctx, say, func(state State, now operator.Nodes) (missing string, err error) {
		if missing, err = now.Gone(name); missing != "" || err != nil {
			return missing, err
		}
		if slices.ContainsFunc(state.Processes, func(p Process) bool { return p.Name == name }) {
			return "waiting for " + name + " to exit", nil
		}
		return "", nil
	})
}

// AwaitRest waits until the cluster is balanced. say, if not nil, receives progress messages.
func (c *Client) AwaitRest(ctx context.Context, say func(string)) error {
	return c.await(ctx, say, func(_ State, now operator.Nodes) (missing string, err error) { return now.Missing(), nil })
}

func (c *Client) await(ctx context.Context, say func(string), look func(State, operator.Nodes) (missing string, err error)) error {
	return operator.Await(ctx, say, func(ctx context.Context) (missing string, err error) {
		state, err := c.State(ctx)
		if err != nil {
			return "", err
		}
		links, err := state.Operator()
		if err != nil {
			return "", err
		}
		now, err := links.Nodes(ctx, nil)
		if err != nil {
			return "", err
		}
		return look(state, now)
	})
}
