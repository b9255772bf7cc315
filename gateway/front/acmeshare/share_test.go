package acmeshare

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// cluster fakes nodes that store one challenge each. A node that is named after a fault shows that fault instead.
type cluster struct {
	mu    sync.Mutex
	held  map[string]string // key authorizations by node
	calls int
}

func newCluster() *cluster { return &cluster{held: make(map[string]string)} }

// links are the nodes that one gateway knows.
type links struct {
	*cluster
	addresses map[string]string
}

func (c *cluster) gateway(nodes ...string) *Client {
	l := links{c, make(map[string]string)}
	for _, node := range nodes {
		l.addresses[node] = ""
	}
	return New(l, slog.New(slog.DiscardHandler))
}

func (l links) Addresses() map[string]string { return l.addresses }

func (c *cluster) Ask(node string, req *linkpb.Request, done func(*linkpb.Response, error)) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.calls++
	switch node {
	case "dead":
		return link.ErrClosed
	case "dying":
		done(nil, link.ErrBroken)
	case "frozen":
	case "old":
		done(&linkpb.Response{Code: wirepb.Code_UNKNOWN_METHOD}, nil)
	default:
		m := new(linkpb.AcmeChallenge)
		proto.Unmarshal(req.Payload, m)
		if c.held[node] == "" {
			c.held[node] = m.KeyAuthorization
		}
		if m.Withdraw && c.held[node] == m.KeyAuthorization {
			delete(c.held, node)
		}
		payload, err := proto.Marshal(challenge(c.held[node]))
		done(&linkpb.Response{Payload: payload}, err)
	}
	return nil
}

func challenge(key string) *linkpb.AcmeChallenge {
	return &linkpb.AcmeChallenge{Domain: "play.test", KeyAuthorization: key}
}

func publish(t *testing.T, c *Client, key string) func() {
	t.Helper()
	withdraw, err := c.Publish(t.Context(), challenge(key))
	if err != nil {
		t.Fatal(err)
	}
	return withdraw
}

// finds checks that a lookup has the wanted result without waiting.
func finds(t *testing.T, c *Client, want string) {
	t.Helper()
	began := time.Now()
	if got := c.Pending("play.test").GetKeyAuthorization(); got != want || time.Since(began) > 0 {
		t.Errorf("found %q after %v, want %q at once", got, time.Since(began), want)
	}
}

func TestOneCommonNodeIsEnough(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster()
		withdraw := publish(t, c.gateway("dead", "dying", "frozen", "old", "working"), "one")
		other := c.gateway("dead", "dying", "empty", "frozen", "old", "working")
		finds(t, other, "one")

		c.mu.Lock()
		clear(c.held) // the node restarts
		c.mu.Unlock()
		time.Sleep(2 * offerEvery)
		finds(t, other, "one")

		withdraw()
		finds(t, c.gateway("dead", "dying", "old", "working"), "")
	})
}

func TestGatewaysTakeTurns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster()
		withdraw := publish(t, c.gateway("b"), "one")
		second := c.gateway("a", "b")
		if _, err := second.Publish(t.Context(), challenge("two")); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("a turn that never comes ends with %v", err)
		}
		finds(t, second, "one")
		time.AfterFunc(time.Minute, withdraw)
		defer publish(t, second, "two")()
		finds(t, c.gateway("b"), "two")
	})
}

func TestOrderContinuesWithoutNodes(t *testing.T) {
	for node, warns := range map[string]bool{"old": true, "dead": true, "working": false} {
		var log strings.Builder
		c := newCluster().gateway(node)
		c.log = slog.New(slog.NewTextHandler(&log, nil))
		publish(t, c, "one")()
		if strings.Contains(log.String(), "no node took") != warns {
			t.Errorf("with a node that is %s, the log has %q", node, &log)
		}
	}
}

func TestConcurrentLookupsShareOneCall(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster()
		gateway := c.gateway("frozen")
		var visitors sync.WaitGroup
		for range 100 {
			visitors.Go(func() { gateway.Pending("play.test") })
		}
		visitors.Wait()
		if c.calls != 1 {
			t.Errorf("%d calls, want 1", c.calls)
		}
	})
}
