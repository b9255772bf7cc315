package systest

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"teahouse/bench/load/swarm"
	"teahouse/deploy/cluster"
	"teahouse/pkg/process/daemon"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/store/redisstore"
)

// TestRealStack runs a swarm over wss through nginx, on two gateways and three nodes that use Consul, MySQL 8.4 and
// Redis over TLS. During play a node is killed and both stores switch primary. Then all machines are replaced and a zone
// is lost. The cluster heals with no admin command, no player is disconnected, every hand is settled once on the new
// primary, and the leaderboard agrees with it.
func TestRealStack(t *testing.T) {
	slow(t)
	t.Parallel()
	ctx, cancel := context.WithTimeout(t.Context(), 3*patience)
	defer cancel()
	must := func(err error) {
		t.Helper()
		if errors.Is(err, daemon.ErrNotInstalled) {
			t.Skipf("SKIPPED: the real stack is NOT tested: %v", err)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	consul := startConsul(t, t.TempDir(), freeAddress(t))
	mysql, err := daemon.StartMySQLPair(ctx, t.TempDir(), daemon.MySQL84)
	must(err)
	t.Cleanup(mysql.Stop)
	must(mysql.Primary.CreateDatabase(ctx, "teahouse"))
	dsnFile := filepath.Join(t.TempDir(), "dsn")
	must(os.WriteFile(dsnFile, []byte(mysql.URL("teahouse")), 0o600))
	redis, err := daemon.StartRedisPair(ctx, t.TempDir())
	must(err)
	t.Cleanup(redis.Stop)

	stateFile := filepath.Join(t.TempDir(), "state.json")
	l := lossy{t, start(t, cluster.Config{
		Nodes: 3, Gateways: 2, State: stateFile, Queues: rankedQueues(t), Sync: true, Registry: consul.Addr(), Database: "file:" + dsnFile,
		Redis: redis.URL, RedisPasswordFile: redis.PasswordFile, RedisAccess: redisstore.Access{CAFile: redis.CAFile},
		GatewayFlags: []string{"--trusted-proxy=127.0.0.1"},
	}), ""}
	state := l.state()
	proxy, ca := startNginx(t, state.Address, state.Address) // the gateways share one address
	crowd := startSwarm(t, swarm.Config{State: stateFile, Addr: "wss://" + proxy + "?ca=" + ca, Players: 24, Pace: leisure / 8, Queue: "ranked", Ranked: true})

	// The test reads the future primary directly, so that only the nodes' connections depend on the switchover.
	store, err := gormstore.Open(ctx, gormstore.Config{DSN: mysql.Replica.URL("teahouse")})
	must(err)
	defer store.Close()
	clusterID := l.status("node-1").Cluster
	settlesMore := func(when string) {
		t.Helper()
		before := len(settlements(t, store, clusterID))
		eventually(t, "a hand to be settled "+when, func() bool { return len(settlements(t, store, clusterID)) > before })
	}
	settlesMore("before any fault")

	first := l.leads(0)
	l.kill(first)
	crowd.plays(t)
	must(mysql.Switchover(ctx, daemon.SuperReadOnly))
	must(redis.Switchover(ctx))
	settlesMore("on the new primary")
	eventually(t, "both surviving nodes to report healthy stores", func() bool {
		healthy := 0
		for _, s := range l.statuses() {
			if !s.Database.Degraded && !s.Redis.Degraded && s.Redis.Failovers > 0 {
				healthy++
			}
		}
		return healthy == 2
	})

	others := slices.DeleteFunc([]string{"node-1", "node-2", "node-3"}, func(name string) bool { return name == first })
	l.replaceMachines(crowd, append([]string{first}, others...))

	if sum := crowd.audited(t); sum.Disconnects != 0 || len(sum.NotAudited) > 0 {
		t.Errorf("%d disconnects; not audited: %q", sum.Disconnects, sum.NotAudited)
	}
	_, boardAgrees := watchBoard(t, l.state())
	eventually(t, "the leaderboard to agree with the database", boardAgrees)
}
