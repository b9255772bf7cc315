//go:build long && linux

package host

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"math"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/process/daemon"
	"teahouse/registry/embedded"
)

var (
	ceilingSessions = flag.Int("sessions", 10_000, "sessions of TestCeiling, a multiple of 4")
	ceilingHold     = flag.Duration("hold", 10*time.Second, "how long TestCeiling measures the steady load")
	ceilingDir      = flag.String("ceiling-data", "", "empty directory for TestCeiling's data, logs and figures.json (default: a temporary one)")
	ceilingProfile  = flag.Bool("ceiling-profile", false, "write the leader's CPU and heap profiles of the steady load to -ceiling-data")
)

const (
	voters = 3

	tableLasts  = 10 * time.Minute
	resumeEvery = time.Hour // of each session, under steady load
	mostResumes = 50_000    // at once

	sessionsPerGateway = 50_000
	sessionsPerHome    = 8192 * seatsPerTable // a node with full shards, at the default limit

	// ceilingPatience ends a step that takes too long. The figures are not checked against any limit.
	ceilingPatience = 30 * time.Minute
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// ceiling is one run of TestCeiling.
type ceiling struct {
	*population
	t       *testing.T
	dir     string
	db      *daemon.MariaDB
	voters  []*voter
	figures map[string]float64
	peaks   []uint64 // resident bytes of the voters that were killed
}

// TestCeiling measures the coordinator with many players, for the manual's capacity page. It fails if a player gets more tables than
// tickets, if a resume or the final reading of every binding names another table than the shard has, or if the three replicas end with
// different states. No figure fails it.
//
// The voters are three node processes with synced logs, mutual TLS and the default settings, except --max-tables. Their own shards stay
// empty, but they use group commit as if those were busy. Each is the home node of as many players as in a cluster with 8,192 tables per
// node, and keeps the same players when another voter fails. MariaDB holds every player's totals and ratings, but no hands or
// friendships. There is one gateway stand-in per 50,000 sessions, and at least two. They log in, resume, queue, report presence and poll
// for revocations, but check no tokens and pace no logins. One shard stand-in accepts tables in order, at once and without a log.
//
// Guests from distinct addresses, whose ratings lie within one matchmaking window, play in the queue bench through all steps:
//   - Steady load, for 36 s or, with a million sessions, three minutes. CPU and memory are those of one node's process, and peak memory
//     is its highest resident size. A login is a resume. Pairing lasts from a join until the gateway knows the table.
//   - 50,000 sessions, or half of all if that is less, resume at once. The time lasts until the last is answered, with retries after BUSY.
//   - The leader takes a snapshot. A probe sends calls through the log, 5 ms apart, during the snapshot and afterwards.
//   - The leader is killed and restarted. The pause lasts from the signal until the next leader has answered a call through the log.
//   - A follower restarts with an empty disk. The time lasts until it has applied the leader's log and votes.
func TestCeiling(t *testing.T) {
	if n := *ceilingSessions; n < 1000 || n > 1<<24 || n%seatsPerTable != 0 {
		t.Fatalf("-sessions %d: want a multiple of %d from 1000 to %d", n, seatsPerTable, 1<<24)
	}
	c := newCeiling(t, *ceilingSessions)
	c.step("log in and seat the players", c.fill)
	load, stopLoad := context.WithCancel(c.ctx)
	var loading sync.WaitGroup
	defer loading.Wait()
	defer c.fail(nil)
	loading.Go(func() { c.atRate(load, seatsPerTable*tableLasts, c.endOldest) })
	loading.Go(func() { c.atRate(load, resumeEvery, func() { c.resume(c.anySeated()) }) })
	c.step("hold", c.hold)
	c.step("resume at once", c.storm)
	c.step("take a snapshot", c.snapshot)
	c.step("kill the leader", c.killLeader)
	c.step("empty a voter's disk", c.wipeFollower)
	stopLoad()
	c.step("finish the pairings", loading.Wait)
	c.step("audit", c.auditAll)

	for name, value := range c.figures {
		c.figures[name] = math.Round(value*100) / 100
	}
	text, err := json.MarshalIndent(c.figures, "", "  ")
	must(t, err)
	must(t, os.WriteFile(filepath.Join(c.dir, "figures.json"), append(text, '\n'), 0o600))
	t.Logf("%s", text)
}

// newCeiling starts the database, the registry, the voters and the stand-ins.
func newCeiling(t *testing.T, sessions int) *ceiling {
	c := &ceiling{t: t, dir: *ceilingDir, figures: map[string]float64{"players": float64(sessions)}}
	if c.dir == "" {
		c.dir = t.TempDir()
	}
	c.population = &population{sessions: make([]session, sessions), arrived: make(map[game.TableID]int)}
	for i := range c.sessions {
		c.sessions[i].number = i
	}
	c.ctx, c.fail = context.WithCancelCause(t.Context())
	var running sync.WaitGroup
	t.Cleanup(running.Wait)

	var err error
	c.db, err = daemon.StartMariaDB(c.ctx, filepath.Join(c.dir, "db"))
	must(t, err)
	t.Cleanup(c.db.Kill)
	must(t, c.db.CreateDatabase(c.ctx, "teahouse"))

	authority, err := peer.NewAuthority("ceiling")
	must(t, err)
	must(t, token.GenerateKeyFiles(c.dir))
	issue := func(role, name string) string {
		dir := filepath.Join(c.dir, "certs", name)
		bundle, err := authority.Issue(role, name, peer.Life)
		must(t, err)
		must(t, bundle.Write(dir))
		return dir
	}
	linkOf := func(role, name string) link.Config {
		creds, err := peer.Load(issue(role, name), nil)
		must(t, err)
		transport, err := peer.New(peer.Config{Credentials: creds})
		must(t, err)
		return link.Config{Transport: transport}
	}

	secret, secretFile := rand.Text(), filepath.Join(c.dir, "registry.token")
	must(t, os.WriteFile(secretFile, []byte(secret), 0o600))
	registry, err := embedded.New(embedded.Config{Transport: linkOf(peer.RoleRegistry, "registry").Transport, Token: secret})
	must(t, err)
	running.Go(func() { c.fail(registry.Run(c.ctx)) })

	listener, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	var ports daemon.Ports
	t.Cleanup(ports.Close)
	addrs := make(map[string]string)
	for i := range voters {
		name := fmt.Sprint("node-", i+1)
		addrs[name], err = ports.Free("127.0.0.1")
		must(t, err)
		c.voters = append(c.voters, &voter{t: t, spec: voterSpec{
			Name: name, Certs: issue(peer.RoleNode, name), Data: filepath.Join(c.dir, name), Listen: addrs[name],
			TokenKey: filepath.Join(c.dir, token.SecretFile), Database: c.db.DSN("teahouse"), Registry: registry.Addr(), RegistryToken: secretFile,
			Shards: listener.Addr().String(), MaxTables: 2 * sessions / seatsPerTable,
		}})
		c.voters[i].start()
	}

	c.shards = &shardStandIn{last: make(map[game.GroupID]uint64), tables: make(map[game.TableID][]game.PlayerID), seats: make(map[game.PlayerID]int)}
	shardLink := linkOf(peer.RoleNode, shardsName)
	c.shards.uplink, err = newUplink(shardLink, addrs, nil)
	must(t, err)
	t.Cleanup(c.shards.pool.Close)
	port := shardLink.Transport.Port(listener)
	running.Go(func() { c.fail(port.Run(c.ctx)) })
	running.Go(func() { c.fail(link.Serve(c.ctx, port, shardLink, c.shards.handler())) })

	// Each voter is the home node of as many players as in a cluster with enough nodes for the tables.
	homes := make([]string, max(voters, sessions/sessionsPerHome))
	copy(homes, slices.Sorted(maps.Keys(addrs)))
	home := func(player game.PlayerID) string { return homes[uint64(player)%uint64(len(homes))] }
	for i := range max(2, sessions/sessionsPerGateway) {
		g, err := newGatewayStandIn(linkOf(peer.RoleGateway, fmt.Sprint("gateway-", i+1)), addrs, home)
		must(t, err)
		c.gateways = append(c.gateways, g)
		running.Go(func() { g.run(c.ctx) })
	}
	c.step("start the voters", func() { c.awaitCaughtUp(c.voters...) })
	return c
}

// step runs one part of the scenario, and stops the test after a violation.
func (c *ceiling) step(name string, f func()) {
	c.t.Helper()
	began := time.Now()
	stuck := time.AfterFunc(ceilingPatience, func() { c.fail(fmt.Errorf("not done after %v", ceilingPatience)) })
	defer stuck.Stop()
	f()
	if err := context.Cause(c.ctx); err != nil {
		c.t.Fatalf("%s: %v", name, err)
	}
	c.t.Logf("%s: %v", name, time.Since(began).Round(time.Millisecond))
}

// await polls until a condition holds.
func (c *ceiling) await(holds func() bool) {
	c.t.Helper()
	for !holds() {
		must(c.t, context.Cause(c.ctx))
		time.Sleep(50 * time.Millisecond)
	}
}

// leader waits for a voter that serves as the leader, and returns it with its report.
func (c *ceiling) leader() (leader *voter, report voterReport) {
	c.await(func() bool {
		return slices.ContainsFunc(c.voters, func(v *voter) bool {
			leader, report = v, v.do(justReport)
			return report.Serves
		})
	})
	return leader, report
}

// awaitCaughtUp waits until each of these nodes votes, and has applied what the leader had committed a moment before.
func (c *ceiling) awaitCaughtUp(all ...*voter) {
	for _, v := range all {
		c.await(func() bool {
			_, leader := c.leader()
			time.Sleep(raftgroup.DefaultTimings().Commit)
			r := v.do(justReport)
			return r.Group.Applied >= leader.Group.Applied && slices.Contains(leader.Group.Members, raftgroup.Member{ID: r.Server, Voter: true})
		})
	}
}

// fill seats all players, and gives each the rows that settled hands would have left. The ratings lie within one matchmaking window,
// so that no player waits for suitable opponents.
func (c *ceiling) fill() {
	began := time.Now()
	c.forAll(c.enter)
	c.figures["seated_s"] = time.Since(began).Seconds()
	for from := 0; from < len(c.sessions) && c.ctx.Err() == nil; from += 5000 {
		var players, skills []string
		for i := from; i < min(from+5000, len(c.sessions)); i++ {
			id, mu := c.sessions[i].player, 25+float64(i%100)/40
			players = append(players, fmt.Sprintf("(%d, 'guest-%[1]d', 0, 40)", id))
			skills = append(skills, fmt.Sprintf("(%d, '', %g, 7, 10, 0), (%[1]d, 'xuezhan', %[2]g, 7, 10, 0)", id, mu))
		}
		must(c.t, c.db.Exec(c.ctx,
			"INSERT INTO teahouse.players (player, name, score, hands) VALUES "+strings.Join(players, ","),
			"INSERT INTO teahouse.skills (player, mode, mu, sigma, rounds, reached_ms) VALUES "+strings.Join(skills, ",")))
	}
}

// counters are the totals at one moment.
type counters struct {
	at       time.Time
	voters   []voterReport
	standIns processUsage
	ended    int64
	database map[string]float64 // by the figure's name
}

func (c *ceiling) count() counters {
	own, err := ownUsage()
	must(c.t, err)
	now := counters{at: time.Now(), standIns: own, ended: c.ended.Load(), database: make(map[string]float64)}
	for _, v := range c.voters {
		now.voters = append(now.voters, v.do(justReport))
	}
	for figure, variable := range map[string]string{"db_queries_per_s": "QUESTIONS", "db_rows_read_per_s": "ROWS_READ"} {
		text, err := c.db.Value(c.ctx, "SELECT variable_value FROM information_schema.global_status WHERE variable_name = ?", variable)
		must(c.t, err)
		now.database[figure], err = strconv.ParseFloat(text, 64)
		must(c.t, err)
	}
	return now
}

// hold measures the steady load.
func (c *ceiling) hold() {
	if *ceilingProfile {
		leader, _ := c.leader()
		leader.do(startProfile)
		defer leader.do(stopProfile)
	}
	c.logins.take()
	c.pairings.take()
	before := c.count()
	c.await(func() bool { return time.Since(before.at) >= *ceilingHold })
	after := c.count()
	seconds := after.at.Sub(before.at).Seconds()
	c.noteLatency("login", c.logins.take())
	c.noteLatency("pairing", c.pairings.take())

	// The busiest voter is the leader. With elections, its figures cover only its own terms.
	var cores []float64
	for i, r := range after.voters {
		cores = append(cores, (r.CPU-before.voters[i].CPU).Seconds()/seconds)
	}
	i := slices.Index(cores, slices.Max(cores))
	slices.Sort(cores)
	c.figures["leader_cores"], c.figures["follower_cores"] = cores[voters-1], cores[voters-2]
	c.figures["leader_heap_mib"] = mebibytes(after.voters[i].LiveHeap)
	c.figures["leader_allocated_mib_per_s"] = mebibytes(after.voters[i].Allocated-before.voters[i].Allocated) / seconds
	c.figures["entries_per_s"] = float64(after.voters[i].Group.Applied-before.voters[i].Group.Applied) / seconds
	c.figures["elections"] = float64(after.voters[i].Group.Term - before.voters[i].Group.Term)
	c.figures["stand_in_cores"] = (after.standIns.CPU - before.standIns.CPU).Seconds() / seconds
	c.figures["tables_per_s"] = float64(after.ended-before.ended) / seconds
	for figure, total := range after.database {
		c.figures[figure] = (total - before.database[figure]) / seconds
	}
}

func mebibytes(bytes uint64) float64       { return float64(bytes) / (1 << 20) }
func milliseconds(d time.Duration) float64 { return d.Seconds() * 1000 }

func (c *ceiling) noteLatency(name string, sorted []time.Duration) {
	if len(sorted) == 0 {
		c.t.Fatalf("no %s was completed; use a longer -hold", name)
	}
	c.figures[name+"_p50_ms"] = milliseconds(sorted[len(sorted)/2])
	c.figures[name+"_p99_ms"] = milliseconds(sorted[len(sorted)*99/100])
}

// storm resumes many seated sessions at once, without a gateway's pacing.
func (c *ceiling) storm() {
	resuming := make([]*session, min(mostResumes, len(c.sessions)/2))
	for i := range resuming {
		resuming[i] = c.anySeated()
	}
	began := time.Now()
	c.resume(resuming...)
	c.figures["resumes"], c.figures["resumes_s"] = float64(len(resuming)), time.Since(began).Seconds()
}

// longestCall runs an event while one call after another goes through the log. It returns the longest of those calls in ms, and
// the event's duration.
func (c *ceiling) longestCall(event func()) (float64, time.Duration) {
	var calls durations
	var probing sync.WaitGroup
	ctx, stop := context.WithCancel(c.ctx)
	defer stop()
	probe := func() {
		began := time.Now()
		c.probe()
		calls.add(began)
	}
	probing.Go(func() {
		probe()
		every(ctx, 5*time.Millisecond, probe)
	})
	began := time.Now()
	event()
	took := time.Since(began)
	stop()
	probing.Wait()
	return milliseconds(slices.Max(calls.take())), took
}

// snapshot has the leader take a snapshot. An equally long time without one shows how much of the stall has other causes.
func (c *ceiling) snapshot() {
	c.awaitCaughtUp(c.voters...)
	leader, _ := c.leader()
	stall, took := c.longestCall(func() { leader.do(takeSnapshot) })
	c.figures["snapshot_stall_ms"], c.figures["snapshot_s"] = stall, took.Seconds()
	c.figures["calm_stall_ms"], _ = c.longestCall(func() { time.Sleep(took) })
}

// killLeader measures the time from SIGKILL until the next leader has answered a call through the log, and then the restart.
func (c *ceiling) killLeader() {
	leader, report := c.leader()
	c.peaks = append(c.peaks, report.PeakSize)
	c.figures["leader_peak_mib"] = mebibytes(report.PeakSize)
	var killing sync.WaitGroup
	began := time.Now()
	killing.Go(leader.kill) // the kernel takes a while to free a large process
	for _, g := range c.gateways {
		if conn := g.pool.Conn(leader.spec.Name); conn != nil {
			<-conn.Done() // no later answer can be the old leader's
		}
	}
	c.probe()
	c.figures["pause_ms"] = milliseconds(time.Since(began))
	killing.Wait()
	stall, took := c.longestCall(func() {
		leader.start()
		c.awaitCaughtUp(leader)
	})
	c.figures["restart_stall_ms"], c.figures["restart_s"] = stall, took.Seconds()
}

// wipeFollower measures the time from the start of a voter with an empty disk until it has caught up and votes.
func (c *ceiling) wipeFollower() {
	leader, _ := c.leader()
	follower := c.voters[(slices.Index(c.voters, leader)+1)%voters]
	c.peaks = append(c.peaks, follower.do(justReport).PeakSize)
	follower.kill()
	must(c.t, os.RemoveAll(follower.spec.Data))
	stall, took := c.longestCall(func() {
		follower.start()
		c.awaitCaughtUp(follower)
	})
	c.figures["catch_up_stall_ms"], c.figures["catch_up_s"] = stall, took.Seconds()
	c.figures["catch_up_peak_mib"] = mebibytes(follower.do(justReport).PeakSize)
}

// auditAll checks every session, and that the three replicas are equal.
func (c *ceiling) auditAll() {
	c.forAll(c.audit)
	var reports []voterReport
	c.await(func() bool { // again if an entry has come between the digests
		c.awaitCaughtUp(c.voters...)
		reports = nil
		for _, v := range c.voters {
			reports = append(reports, v.do(digestState))
		}
		return !slices.ContainsFunc(c.voters, func(v *voter) bool { return v.do(justReport).Group.Applied != reports[0].Group.Applied })
	})
	for i, r := range reports {
		c.peaks = append(c.peaks, r.PeakSize)
		if want := len(c.sessions) / seatsPerTable; r.Tables != want || r.Digest != reports[0].Digest {
			c.fail(fmt.Errorf("%s has %d tables and the state %s, want %d and %s", c.voters[i].spec.Name, r.Tables, r.Digest, want, reports[0].Digest))
		}
	}
	c.figures["voter_peak_mib"], c.figures["snapshot_mib"] = mebibytes(slices.Max(c.peaks)), mebibytes(uint64(reports[0].StateBytes))
	c.figures["expired_tickets"] = float64(c.expired.Load())
}
