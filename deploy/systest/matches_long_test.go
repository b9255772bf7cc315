//go:build long

package systest

import (
	"cmp"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"teahouse/bench/chaos/failover"
	"teahouse/bench/load/swarm"
	"teahouse/bench/report"
	"teahouse/deploy/cluster"
	"teahouse/node/host"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/process/daemon"
	"teahouse/pkg/wire/wirepb"
)

var (
	manyCount   = flag.Int("matches", 200_000, "correspondence matches in TestManyMatches")
	manyData    = flag.String("matches-data", "", "directory that keeps the cluster of TestManyMatches, so that -run can select steps")
	manyProfile = flag.String("matches-profile", "", "directory for the CPU profiles of its processes")
)

const (
	playedMatches = 6  // matches that have moves and are checked after each step
	matchesEach   = 20 // matches per guest player, for the bulk of matches, which have no moves
	livePlayers   = 200
	kills         = 5
)

// TestManyMatches takes a cluster on MySQL through its life with very many correspondence matches. Each step starts the cluster from
// its disks. Times are reported, and fail nothing.
func TestManyMatches(t *testing.T) {
	if *manyCount < 100 {
		t.Fatal("-matches must be at least 100")
	}
	dir := cmp.Or(*manyData, t.TempDir())
	db, err := daemon.StartMySQL(t.Context(), filepath.Join(dir, "mysql"), daemon.MySQL84)
	must(t, err)
	t.Cleanup(func() {
		must(t, db.Exec(context.Background(), "FLUSH ENGINE LOGS"))
		db.Stop()
	})
	must(t, db.Exec(t.Context(), "SET GLOBAL innodb_buffer_pool_size = 1 << 30", "SET GLOBAL innodb_redo_log_capacity = 128 << 20"))
	for _, step := range []struct {
		name string
		run  func(*many)
	}{
		{"create", (*many).create}, {"kill", (*many).kill}, {"add-time", (*many).addTime}, {"scale", (*many).scale}, {"restore", (*many).restore},
	} {
		if !t.Run(step.name, func(t *testing.T) { step.run(&many{restoring: &restoring{T: t}, db: db, dir: dir}) }) {
			return
		}
	}
}

// many is the cluster of one step.
type many struct {
	*restoring
	db        *daemon.MySQL
	dir       string
	stateFile string
	ada, gus  *correspondent // the players of the few matches that have moves
}

const manyShardsPerNode = 2

// boot starts the cluster whose data directory and database have this name.
func (m *many) boot(name string) {
	m.Helper()
	m.must(m.db.CreateDatabase(m.Context(), name))
	m.stateFile = filepath.Join(m.TempDir(), "state.json")
	m.restoring = newRestoring(m.T, cluster.Config{
		Nodes: 3, Sync: true, Data: filepath.Join(m.dir, name), State: m.stateFile, Database: m.dsn(name), Profile: *manyProfile,
		MatchLimits: limitsFor(*manyCount), Commit: host.Commit{ShardsPerNode: manyShardsPerNode},
	})
	m.ctx = m.Context()
}

// limitsFor returns limits that allow this many matches: the defaults (the zero value) if they suffice.
func limitsFor(matches int) (l host.MatchLimits) {
	if matches > 200_000 {
		l.Cluster, l.Shard = matches, matches/2
	}
	return l
}

func (m *many) dsn(name string) string {
	file := filepath.Join(m.TempDir(), "dsn")
	m.must(os.WriteFile(file, []byte(m.db.URL(name)), 0o600))
	return "file:" + file
}

// resume starts the cluster that has the matches.
func (m *many) resume() {
	began := time.Now()
	m.boot("matches")
	m.took("the start", began)
	m.logIn(false)
}

func (m *many) logIn(register bool) {
	m.ada = &correspondent{cfg: client.Config{Name: "Ada", Password: "a long secret", Register: register}}
	m.gus = &correspondent{cfg: client.Config{Name: "Gus", Password: "another secret", Register: register}}
	m.login(m.ada)
	m.login(m.gus)
}

func (m *many) took(what string, began time.Time) {
	m.Helper()
	m.Logf("%s took %v", what, time.Since(began).Round(100*time.Millisecond))
}

// create adds the matches that the cluster lacks, so an interrupted run can continue.
func (m *many) create() {
	m.boot("matches")
	m.reportMemory()
	if _, err := os.Stat(filepath.Join(m.dir, "positions.json")); err == nil {
		m.logIn(false)
		time.Sleep(10 * time.Second) // let the coordinator deliver the interrupted run's pending matches to the shards
	} else {
		m.playFirstMatches()
	}
	missing := *manyCount - sum(m.shardMatches())
	players := make([]string, max(missing*2/matchesEach, matchesEach))
	m.inParallel(len(players), func(ctx context.Context, i int) error {
		c, err := client.Dial(ctx, client.Config{Addr: m.state.Address, Name: fmt.Sprint("Guest", i)})
		if err == nil {
			players[i] = fmt.Sprint(uint64(c.Player()))
			c.Close()
		}
		return err
	})
	began, links := time.Now(), operate(m.T, m.state)
	defer links.Share()() // reuse one link per node, as a gateway does for a backend's requests
	m.inParallel(missing, func(ctx context.Context, i int) error {
		n := len(players)
		order := operator.TableOrder{Key: fmt.Sprint("match-", missing, "-", i), Game: "gomoku", Correspondence: true, Players: []string{players[i%n], players[(i+1+i/n)%n]}}
		for since := time.Now(); ; time.Sleep(100 * time.Millisecond) { // a backend repeats a request that gets no table yet
			if _, err := links.OpenTable(ctx, order); err == nil || ctx.Err() != nil || time.Since(since) > patience {
				return err
			}
		}
	})
	m.took(fmt.Sprintf("the creation of %d matches", missing), began)
	m.check(3)
	m.reportMemory()
}

// playFirstMatches opens playedMatches matches, makes three moves in each, and saves their positions for later checks.
func (m *many) playFirstMatches() {
	m.logIn(true)
	positions := make(map[uint64][]string)
	for range playedMatches {
		played := m.open("gomoku", 1, m.ada, m.gus)
		m.play(played, 3)
		positions[played.id] = m.positions(played)
		time.Sleep(time.Second) // attaches are rate limited
	}
	encoded, _ := json.Marshal(positions) // it has only numbers and text
	m.must(os.WriteFile(filepath.Join(m.dir, "positions.json"), encoded, 0o600))
}

func (m *many) inParallel(n int, f func(context.Context, int) error) {
	m.Helper()
	running, ctx := errgroup.WithContext(m.ctx)
	running.SetLimit(240)
	for i := 0; i < n && ctx.Err() == nil; i++ {
		running.Go(func() error { return f(ctx, i) })
		if (i+1)%20_000 == 0 {
			m.Logf("%s: %d of %d", time.Now().Format(time.TimeOnly), i+1, n)
		}
	}
	m.must(running.Wait())
}

// reportMemory forces two garbage collections on each node, and logs the heap size and the CPU time of the second.
func (m *many) reportMemory() {
	m.Helper()
	for _, p := range m.state.Processes {
		if p.Role != "node" {
			continue
		}
		var before, after host.Status
		pages, addr := m.state.Pages(), p.Addresses["status"]
		m.must(pages.Post(m.ctx, addr, "/gc", nil, nil))
		m.must(pages.Read(m.ctx, addr, &before))
		m.must(pages.Post(m.ctx, addr, "/gc", nil, nil))
		m.must(pages.Read(m.ctx, addr, &after))
		var inShards int64
		for _, g := range after.Replicas {
			inShards += g.MatchBytes
		}
		m.Logf("%s: a heap of %d MB, of which the shards' matches take %d MB, collected in %d ms of CPU time",
			p.Name, after.Process.HeapBytes/1e6, inShards/1e6, after.Process.CPUMS-before.Process.CPUMS)
	}
}

// kill measures how long live players wait when a shard leader is killed, and compares that with a cluster without matches.
func (m *many) kill() {
	m.resume()
	m.check(3)
	m.reportMemory()
	killed, back := m.pauses()
	m.check(3)
	m.must(m.Stop(m.ctx))
	m.boot("baseline")
	killedEmpty, backEmpty := m.pauses()
	m.Logf("median pause after a kill: %.1f ms with the matches, %.1f ms without: ratio %.2f (target 1.5)", killed, killedEmpty, killed/killedEmpty)
	m.Logf("median pause while the node returns: %.1f ms with the matches, %.1f ms without: ratio %.2f", back, backEmpty, back/backEmpty)
}

// pauses kills shard leaders under play. It returns the medians of the longest waits after a kill, and from the restart until the
// node has caught up.
func (m *many) pauses() (killed, back float64) {
	var afterKill, afterRestart []float64
	f, err := failover.New(failover.Config{
		State: m.stateFile, Tries: kills, Role: failover.Leader, Players: livePlayers, Pace: 200 * time.Millisecond, Seed: 1, Heal: patience, Logger: warnings(m.T),
		Report: func(try failover.Try, counts bool) {
			if counts {
				afterKill, afterRestart = append(afterKill, max(try.FaultGapMS, try.FaultOutMS)), append(afterRestart, max(try.BackGapMS, try.BackOutMS))
			}
		},
	})
	m.must(err)
	result, err := f.Run(m.ctx)
	m.must(err)
	if !result.Held() {
		m.Errorf("a guarantee was broken: %+v", result.Tries)
	}
	m.Logf("pauses in ms after the kills %.0f, and while the nodes return %.0f", afterKill, afterRestart)
	_, m.state = ready(m.T, m.Client) // the nodes have new ports
	return report.SpreadOf(afterKill).Median, report.SpreadOf(afterRestart).Median
}

// addTime lengthens the turns of all matches beside live play.
func (m *many) addTime() {
	m.resume()
	before, err := m.ada.Matches(m.ctx)
	m.must(err)
	written := m.countRows("SELECT MAX(saved_ms) FROM matches.matches")
	crowd := startSwarm(m.T, swarm.Config{State: m.stateFile, Players: livePlayers, Pace: 4 * time.Second})
	crowd.Lap()
	began := time.Now()
	m.admin("matches", "add-time", "6h")
	for _, old := range before.Matches {
		added := time.Duration(m.listed(m.ada, &pairing{id: old.Id}).GetDeadlineUnixMs()-old.DeadlineUnixMs) * time.Millisecond
		if (added - 6*time.Hour).Abs() > patience {
			m.Errorf("match %d has got %v", old.Id, added)
		}
	}
	m.awaitZero("matches without a new checkpoint", func() int {
		return m.countRows(fmt.Sprint("SELECT COUNT(*) FROM matches.matches WHERE saved_ms <= ", written))
	})
	m.took("adding time", began)
	m.Logf("the longest wait of a live player was %v", crowd.LongestGap().Round(time.Millisecond))
	crowd.audited(m.T)
	m.check(3)
}

func (m *many) countRows(query string) (n int) {
	m.Helper()
	text, err := m.db.Value(m.ctx, query)
	m.must(err)
	_, err = fmt.Sscan(text, &n)
	m.must(err)
	return n
}

// scale goes to five nodes and back, waiting as `add --wait` and `drain --wait` do.
func (m *many) scale() {
	m.resume()
	lines, said := 0, time.Now()
	say := func(progress string) {
		if lines++; time.Since(said) > 20*time.Second {
			said = time.Now()
			m.Log(said.Format(time.TimeOnly), progress)
		}
	}
	for _, nodes := range []int{5, 3} {
		began := time.Now()
		_, leave, err := m.Scale(m.ctx, nodes, "", say)
		m.must(err)
		for _, name := range leave {
			m.must(m.AwaitGone(m.ctx, name, say))
		}
		m.must(m.AwaitRest(m.ctx, say))
		m.took(fmt.Sprintf("the way to %d nodes, with %d lines of progress,", nodes, lines), began)
		lines = 0
		_, m.state = ready(m.T, m.Client)
		counts := m.check(nodes)
		if spread := slices.Max(counts) - slices.Min(counts); spread > max(*manyCount/len(counts)/50, playedMatches) {
			m.Errorf("the shards have %v matches", counts)
		}
		m.reportMemory()
	}
}

// restore loses the disks of all nodes, and continues from the database.
func (m *many) restore() {
	m.resume()
	m.check(3)
	m.must(m.Kill(m.ctx, cluster.Everything, syscall.SIGKILL))
	m.must(m.Stop(m.ctx))
	lost, _ := filepath.Glob(filepath.Join(m.dir, "matches", "node*")) // includes nodes.json
	for _, path := range lost {
		m.must(os.RemoveAll(path))
	}
	m.node("database", "renew", "--db", m.dsn("matches"), "--all-nodes-have-ended")
	began := time.Now()
	m.boot("matches")
	m.awaitZero("matches without a table", func() int { return *manyCount - sum(m.shardMatches()) })
	m.took("the restore", began)
	m.logIn(false)
	m.check(3)
	for id := range m.savedPositions() {
		m.finish(&pairing{id: id, game: "gomoku", hands: 1, players: []*correspondent{m.ada, m.gus}})
		time.Sleep(time.Second)
	}
}

func sum(counts []int) (total int) {
	for _, n := range counts {
		total += n
	}
	return total
}

// shardMatches counts the matches of each shard that has some, at its leader.
func (m *many) shardMatches() []int {
	counts := make(map[uint32]int)
	for _, s := range m.state.Statuses(m.ctx) {
		for _, g := range s.Replicas {
			if g.Serving && g.Matches > 0 {
				counts[g.Group] = g.Matches
			}
		}
	}
	return slices.Collect(maps.Values(counts))
}

// awaitZero polls until left returns 0. It fails the test if the value stays the same for longer than patience.
func (m *many) awaitZero(what string, left func() int) {
	m.Helper()
	said := time.Now()
	for last, since := left(), time.Now(); last != 0; {
		if time.Since(since) > patience {
			m.Fatalf("%d %s for %v\n%s", last, what, patience, m.admin("members"))
		}
		if time.Since(said) > 30*time.Second {
			said = time.Now()
			m.Log(said.Format(time.TimeOnly), last, what)
		}
		time.Sleep(2 * time.Second)
		if now := left(); now != last {
			last, since = now, time.Now()
		}
	}
}

func (m *many) savedPositions() (positions map[uint64][]string) {
	m.must(json.Unmarshal([]byte(contents(filepath.Join(m.dir, "positions.json"))), &positions))
	return positions
}

// check verifies that every match exists once, with three replicas and a database row, that all shards of this many nodes hold some,
// and that the matches with moves have their saved positions. It returns the number of matches on each shard.
func (m *many) check(nodes int) (counts []int) {
	m.Helper()
	m.awaitZero("missing, surplus or unsaved copies", func() (wrong int) {
		copies := 0
		for _, s := range m.state.Statuses(m.ctx) {
			for _, g := range s.Replicas {
				copies, wrong = copies+g.Matches, wrong+g.Unsaved
			}
		}
		counts = m.shardMatches()
		for _, difference := range []int{copies - 3**manyCount, sum(counts) - *manyCount, len(counts) - nodes*manyShardsPerNode} {
			wrong += max(difference, -difference)
		}
		return wrong
	})
	if stored := m.countRows("SELECT COUNT(*) FROM matches.matches"); stored != *manyCount {
		m.Errorf("the database has %d matches", stored)
	}
	if warnings := m.state.Warnings(m.ctx); len(warnings) > 0 {
		m.Errorf("warnings: %q", warnings)
	}
	for id, want := range m.savedPositions() {
		played := &pairing{id: id, game: "gomoku", hands: 1, players: []*correspondent{m.ada, m.gus}}
		if listed := m.listed(m.ada, played); listed.GetState() != wirepb.Match_OPEN {
			m.Errorf("match %v is listed as %v", game.TableID(id), listed)
		}
		if got := m.positions(played); !slices.Equal(got, want) {
			m.Errorf("match %v shows\n%v\nwant\n%v", game.TableID(id), got, want)
		}
		time.Sleep(500 * time.Millisecond) // attaches are rate limited
	}
	return counts
}
