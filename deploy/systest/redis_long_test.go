//go:build long

package systest

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/pkg/client"
	"teahouse/pkg/process/daemon"
)

const redisPassword = "sesame"

// redises are the servers of a test, by their addresses.
type redises struct {
	t       *testing.T
	running map[string]*daemon.Daemon
}

func (r redises) start(lines ...string) string {
	addr := freeAddress(r.t)
	server, err := daemon.StartRedis(r.t.Context(), r.t.TempDir(), addr, redisPassword, append(lines, "masterauth "+redisPassword, "repl-diskless-sync-delay 0")...)
	must(r.t, err)
	r.t.Cleanup(server.Stop)
	r.running[addr] = server
	return addr
}

func (r redises) try(addr string, command ...string) (string, error) {
	cmd := exec.CommandContext(r.t.Context(), "redis-cli", append([]string{"-u", "redis://" + addr}, command...)...)
	cmd.Env = append(os.Environ(), "REDISCLI_AUTH="+redisPassword)
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func (r redises) ask(addr string, command ...string) string {
	out, err := r.try(addr, command...)
	if err != nil {
		r.t.Fatalf("%v: %v\n%s", command, err, out)
	}
	return out
}

func (r redises) await(addr, want string, command ...string) {
	eventually(r.t, want+" at "+addr, func() bool {
		out, err := r.try(addr, command...) // Sentinel closes the client connections of the server that it promotes
		return err == nil && strings.Contains(out, want)
	})
}

// sentinels starts a master, a replica and three Sentinels.
func (r redises) sentinels() (url string) {
	master := r.start()
	at := strings.Replace(master, ":", " ", 1)
	r.await(r.start("replicaof "+at), "master_link_status:up", "info")
	var all []string
	for range 3 {
		addr := freeAddress(r.t)
		s, err := daemon.StartSentinel(r.t.Context(), r.t.TempDir(), addr, "sentinel monitor boards "+at+" 2", "sentinel auth-pass boards "+redisPassword,
			"sentinel down-after-milliseconds boards 2000", "sentinel failover-timeout boards 5000")
		must(r.t, err)
		r.t.Cleanup(s.Stop)
		all = append(all, addr)
	}
	for _, addr := range all {
		r.await(addr, "slaves=1,sentinels=3", "info")
	}
	return "redis-sentinel://boards@" + strings.Join(all, ",")
}

// cluster starts three masters with a replica each.
func (r redises) cluster() (url string) {
	var all []string
	for range 6 {
		_, bus, _ := strings.Cut(freeAddress(r.t), ":")
		all = append(all, r.start("cluster-enabled yes", "cluster-port "+bus, "cluster-node-timeout 2000"))
	}
	r.ask(all[0], append(append([]string{"--cluster", "create"}, all...), "--cluster-replicas", "1", "--cluster-yes")...)
	for _, addr := range all {
		r.await(addr, "cluster_state:ok", "cluster", "info")
	}
	return "redis-cluster://" + strings.Join(all, ",")
}

// holder waits for a Redis server in the role ("master" or "slave") that has the leaderboards, and returns its address.
func (r redises) holder(role string) (found string) {
	eventually(r.t, "a "+role+" with the boards", func() bool {
		for found = range r.running {
			if strings.HasPrefix(r.ask(found, "role"), role) && strings.Contains(r.ask(found, "keys", "*:mark"), "teahouse") {
				return true
			}
		}
		return false
	})
	return found
}

// TestRedisFailover kills the leaderboards' Redis master during play on MariaDB, while its replica lacks the last writes. Play and logins
// are unaffected, and the leaderboards converge to the database without an operator.
func TestRedisFailover(t *testing.T) {
	t.Run("Sentinel", func(t *testing.T) { testRedisFailover(t, redises.sentinels) })
	t.Run("Cluster", func(t *testing.T) { testRedisFailover(t, redises.cluster) })
}

func testRedisFailover(t *testing.T, form func(redises) string) {
	r := redises{t, make(map[string]*daemon.Daemon)}
	state, password := filepath.Join(t.TempDir(), "state.json"), filepath.Join(t.TempDir(), "password")
	must(t, os.WriteFile(password, []byte(redisPassword), 0o600))
	now, err := start(t, cluster.Config{Nodes: 3, State: state, Database: cluster.MariaDB, Redis: form(r), RedisPasswordFile: password, Queues: rankedQueues(t)}).State(t.Context())
	must(t, err)
	enter := func(register bool) {
		ctx, cancel := context.WithTimeout(t.Context(), patience)
		defer cancel()
		c, err := client.Dial(ctx, client.Config{Addr: now.Address, Name: "Ann", Password: "correct horse", Register: register})
		must(t, err)
		c.Close()
	}
	enter(true)
	shown, even := watchBoard(t, now)
	whole := func() bool { reply, err := shown(); return err == nil && len(reply.Lines) > 0 && !reply.Partial }
	leaving, staying := startRanked(t, state), startRanked(t, state)
	eventually(t, "a board", whole)

	// Break replication, so that the departing players' last results reach only the master, and no later hand corrects their scores.
	master, replica := r.holder("master"), r.holder("slave")
	r.ask(replica, "config", "set", "masterauth", "wrong")
	r.ask(master, "client", "kill", "type", "replica")
	leaving.audited(t)
	key := strings.TrimSpace(r.ask(master, "keys", "*:mark"))
	for range 2 {
		mark := r.ask(master, "get", key)
		eventually(t, "another write", func() bool { return r.ask(master, "get", key) != mark })
	}

	staying.ForgetGap()
	r.running[master].Kill()
	killed := time.Now()
	enter(false)
	staying.plays(t)
	r.await(replica, "role:master", "info")
	promoted := time.Since(killed)
	eventually(t, "boards from the replica", whole)
	t.Logf("another master after %v, boards after %v; longest outage of a player %v", promoted, time.Since(killed), staying.LongestOutage())
	enter(false)
	if sum := staying.audited(t); sum.Disconnects != 0 {
		t.Errorf("%d disconnects", sum.Disconnects)
	}
	eventually(t, "boards that say what the database knows", even)
}
