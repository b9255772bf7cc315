package systest

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"

	"golang.org/x/sync/errgroup"

	"teahouse/bench/load/swarm"
	"teahouse/deploy/balance"
	"teahouse/deploy/cluster"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// loopbackHosts gives each gateway its own address in a /24 of 127.0.0.0/8, so that a load balancer can tell them apart.
type loopbackHosts struct{ prefix string }

func (h loopbackHosts) Addr(name string) string {
	if number, is := strings.CutPrefix(name, "gateway-"); is {
		return h.prefix + number
	}
	return h.prefix + "100"
}

func (loopbackHosts) Start(_ string, cmd *exec.Cmd) error { return cmd.Start() }

// startHAProxy runs the shipped configuration in front of two gateways, until the test ends.
func startHAProxy(t *testing.T, program string, gateways []string) (addr string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "haproxy.cfg")
	if err := os.WriteFile(file, balance.HAProxy, 0o600); err != nil {
		t.Fatal(err)
	}
	addr = freeAddress(t)
	haproxy := exec.Command(program, "-db", "-f", file)
	haproxy.Env = append(os.Environ(), "PLAYERS="+addr, "GATEWAY_1="+gateways[0], "GATEWAY_2="+gateways[1])
	haproxy.Stderr = t.Output()
	if err := haproxy.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		haproxy.Process.Kill()
		haproxy.Wait()
	})
	awaitReadyAt(t, addr)
	return addr
}

func awaitReadyAt(t *testing.T, addr string) {
	t.Helper()
	eventually(t, "/readyz at "+addr, func() bool {
		resp, err := (&http.Client{Timeout: patience}).Get("http://" + addr + "/readyz")
		if err != nil {
			return false
		}
		defer resp.Body.Close()
		return resp.StatusCode == http.StatusOK
	})
}

// stallingPair chooses two followers of a shard without which the coordinator keeps its quorum. The shard's leader
// then still appends the next creations to its log. It also returns all shards that stall.
func stallingPair(t *testing.T, now operator.Nodes) (pair []string, stalled []game.GroupID) {
	t.Helper()
	stalls := func(s operator.Shard) bool {
		return slices.Contains(s.Replicas, pair[0]) && slices.Contains(s.Replicas, pair[1])
	}
	for _, s := range now.Shards[1:] {
		pair = slices.DeleteFunc(slices.Clone(s.Replicas), func(name string) bool { return name == s.Leader })
		if stalls(now.Shards[0]) {
			continue
		}
		for _, other := range now.Shards[1:] {
			if stalls(other) {
				stalled = append(stalled, game.GroupID(other.Group))
			}
		}
		return pair, stalled
	}
	t.Fatalf("no shard can stall alone: %+v", now.Shards)
	return nil, nil
}

func TestStalledShardBehindHAProxy(t *testing.T) {
	slow(t)
	if runtime.GOOS != "linux" {
		t.Skip("needs Linux, which routes all of 127.0.0.0/8 to loopback")
	}
	program, err := exec.LookPath("haproxy")
	if err != nil {
		if program, err = exec.LookPath("/usr/sbin/haproxy"); err != nil {
			t.Skip("haproxy is not installed")
		}
	}
	t.Parallel()
	stateFile := filepath.Join(t.TempDir(), "state.json")
	l := lossy{T: t, data: t.TempDir()}
	l.Client = start(t, cluster.Config{
		Nodes: 5, Gateways: 2, Data: l.data, State: stateFile, GatewayFlags: []string{"--proxy-from=127.0.0.1"},
		Hosts: loopbackHosts{fmt.Sprintf("127.%d.%d.", 1+rand.N(254), rand.N(256))},
	})
	ctx, state := ready(t, l.Client)
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	check(l.AwaitRest(ctx, nil))
	addr := startHAProxy(t, program, strings.Split(state.Address, ","))
	links := operate(t, state)
	now, err := links.Nodes(ctx, nil)
	check(err)
	frozen, stalled := stallingPair(t, now)
	signal := func(signal syscall.Signal) {
		for _, name := range frozen {
			check(l.Kill(ctx, name, signal))
		}
	}
	guest := func() *client.Client {
		c, err := client.Dial(ctx, client.Config{Addr: addr})
		check(err)
		t.Cleanup(func() { c.Close() })
		return c
	}
	practice := func(c *client.Client) (game.TableID, error) {
		if _, err := c.Join(ctx, &wirepb.JoinRequest{Queue: "practice"}); err != nil {
			return 0, err
		}
		return c.WaitMatched(ctx)
	}
	sitOnStalled := func() {
		for {
			c := guest()
			id, err := practice(c)
			check(err)
			if slices.Contains(stalled, id.Shard()) {
				_, err := c.Attach(ctx, id)
				check(err)
				return
			}
		}
	}
	sitOnStalled()

	t.Log("tables that are requested as the shard stalls start elsewhere:", frozen, stalled)
	var requests []func() (game.TableID, error)
	for i := range 45 {
		c := guest()
		order := operator.TableOrder{Key: fmt.Sprint(i), Game: "gomoku", Players: []string{fmt.Sprint(uint64(c.Player())), "bot"}, Correspondence: i%3 == 2}
		requests = append(requests, func() (game.TableID, error) {
			if i%3 == 0 {
				return practice(c)
			}
			return orderUntilAnswered(ctx, links, order)
		})
	}
	signal(syscall.SIGSTOP)
	var requesting errgroup.Group
	for _, request := range requests {
		requesting.Go(func() error {
			id, err := request()
			if err == nil && slices.Contains(stalled, id.Shard()) {
				err = fmt.Errorf("table %v is on a stalled shard", id)
			}
			return err
		})
	}
	check(requesting.Wait())

	t.Log("gateways start and hot-restart")
	check(l.Kill(ctx, "gateway-1", syscall.SIGTERM))
	l.start("gateway-1")
	check(l.Restart(ctx, "gateway-2"))
	for _, name := range []string{"gateway-1", "gateway-2"} {
		eventually(t, name+" to be ready", func() bool { return l.isReady(name) })
	}
	awaitReadyAt(t, addr)

	t.Log("new players finish their hands")
	crowd := startSwarm(t, swarm.Config{Addr: addr, DB: state.Database, Players: 40})
	crowd.plays(t)
	crowd.audited(t)

	t.Log("the shard recovers and gets new tables")
	signal(syscall.SIGCONT)
	l.whole()
	sitOnStalled() // after the tombstones, because creations are applied in order
}

// orderUntilAnswered repeats a backend's order while its outcome is unknown, as the guide says.
func orderUntilAnswered(ctx context.Context, links *operator.Links, order operator.TableOrder) (game.TableID, error) {
	for {
		opened, err := links.OpenTable(ctx, order)
		if !errors.Is(err, game.ErrOutcomeUnknown) || ctx.Err() != nil {
			return opened.Table, err
		}
	}
}

func TestDeadEmptyMemberBlocksNoLevel(t *testing.T) {
	slow(t)
	t.Parallel()
	newest := versions.Levels().Max
	l := lossy{T: t, data: t.TempDir()}
	l.Client = start(t, cluster.Config{Nodes: 1, Data: l.data, MaxLevels: map[string]uint32{"node-1": newest - 1}})
	ctx := t.Context()
	if _, err := l.Nodes(ctx, &linkpb.Nodes{Hold: new(true)}); err != nil { // so that the new member gets no replica
		t.Fatal(err)
	}
	added, err := l.Add(ctx, 1, "")
	if err != nil {
		t.Fatal(err)
	}
	l.kill(added[0])
	if err := l.SetMaxLevel(ctx, "node-1", newest); err != nil {
		t.Fatal(err)
	}
	l.kill("node-1")
	l.start("node-1")
	eventually(t, "the raise", func() bool {
		now, err := operate(t, l.state()).Level(ctx, newest, nil, false)
		return err == nil && now.Level == newest
	})
}
