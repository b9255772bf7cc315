package systest

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/bench/load/swarm"
	"teahouse/deploy/cluster"
	"teahouse/node/host"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/delta"
	"teahouse/pkg/wire/wirepb"
)

// stall is how long the tables of TestLongMatches may make no progress.
const stall = time.Minute

// A slow client must not lose its turn, so that the test knows every move.
const longQueues = `{"queues": [
	{"name": "bench", "modes": [{"name": "classic", "game": "mahjong"}], "window": 10000},
	{"name": "compiled", "modes": [{"name": "compiled", "game": "compiled"}], "turn_limit": "1h", "auto_play": false},
	{"name": "scripted", "modes": [{"name": "scripted", "game": "scripted"}], "turn_limit": "1h", "auto_play": false}
]}`

// TestLongMatches plays 200 moves each of a Go game and a scripted game at the documented limits, beside a swarm that plays
// mahjong. Meanwhile clients reload, both games are upgraded, a node is added, the games are rolled back, and every process is
// killed. The rollback waits for the open tables of its version, which the operator ends.
func TestLongMatches(t *testing.T) {
	slow(t) // not parallel: it uses both processors of a small machine
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skipf("SKIPPED: long matches are NOT tested: %v", err)
	}
	dir := t.TempDir()
	state, queues := filepath.Join(dir, "state.json"), filepath.Join(dir, "queues.json")
	if err := os.WriteFile(queues, []byte(longQueues), 0o600); err != nil {
		t.Fatal(err)
	}
	data := t.TempDir()
	// The timeout lets a busy machine finish a step of either game.
	m := &longMatches{lossy: lossy{t, start(t, cluster.Config{
		Nodes: 3, Data: data, State: state, Queues: queues, Executable: releaseLargest(t, dir, 1),
		Scripts: host.Scripts{Commands: []string{fmt.Sprintf("python3 '%s/largest.py'", dir)}, Workers: 1, Timeout: 30 * time.Second},
	}), data}}
	crowd := startSwarm(t, swarm.Config{State: state, Players: 16, Pace: leisure})
	m.long = m.open()
	m.advance(game.MaxSeats, m.long)

	m.during("the upgrade", crowd, func(ctx context.Context) error { return m.Upgrade(ctx, releaseLargest(t, dir, 2), m.say) })
	finished := m.open()
	m.advance(2, finished)
	m.finish(finished, 2)
	for _, lt := range finished {
		m.replays(lt, 2)
	}
	withdrawn := m.open()
	m.advance(2, withdrawn)

	m.during("a new node", crowd, func(ctx context.Context) error {
		if _, err := m.Add(ctx, 1, ""); err != nil {
			return err
		}
		return m.AwaitRest(ctx, m.say)
	})
	m.advance(2, withdrawn)
	for _, lt := range withdrawn {
		lt.abandoned.Store(true)
	}

	const reason = "This version has a fault."
	m.during("the rollback", crowd, func(ctx context.Context) error {
		return m.Upgrade(ctx, releaseLargest(t, dir, 1), func(text string) {
			m.say(text)
			for _, lt := range withdrawn {
				if strings.Contains(text, lt.game+" version 2") {
					_, err := operator.EndLiveTables(ctx, operate(t, m.state()).Ask, lt.game, 2, reason)
					must(t, err)
				}
			}
		})
	})
	m.released(withdrawn)
	for _, lt := range withdrawn {
		for _, s := range lt.seats {
			if !s.voided || s.reason != reason {
				t.Fatalf("%s table %v of version 2: voided %v, reason %q", lt.game, lt.id, s.voided, s.reason)
			}
		}
	}

	m.during("a crash of every process", crowd, func(ctx context.Context) error {
		if err := m.Kill(ctx, cluster.Everything, syscall.SIGKILL); err != nil {
			return err
		}
		return m.Start(ctx, cluster.Everything)
	})
	m.finish(m.long, 1)
	crowd.audited(t)

	for _, lt := range m.long {
		m.replays(lt, 1)
	}
	for _, lt := range finished { // no node has their version any more
		m.replays(lt, 2)
	}
	logs, _ := filepath.Glob(filepath.Join(data, "logs", "node-*.log"))
	for _, log := range logs {
		for line := range strings.Lines(contents(log)) {
			if strings.Contains(line, "ALARM") || strings.Contains(line, "table voided") || strings.Contains(line, "quarantined") {
				t.Errorf("%s: %s", filepath.Base(log), line)
			}
		}
	}
}

// releaseLargest puts a version of the scripted game into dir, and returns the executable with that version of the Go game.
func releaseLargest(t *testing.T, dir string, version int) string {
	t.Helper()
	script := strings.Replace(contents("testdata/largest.py"), "VERSION = 1", fmt.Sprint("VERSION = ", version), 1)
	if err := os.WriteFile(filepath.Join(dir, "largest.py"), []byte(script), 0o600); err != nil {
		t.Fatal(err)
	}
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	executable := filepath.Join(dir, fmt.Sprint("largest-", version))
	if err := os.Symlink(self, executable); err != nil && !os.IsExist(err) {
		t.Fatal(err)
	}
	return executable
}

// longMatches is a cluster with the largest games.
type longMatches struct {
	lossy
	long []*largeTable // the tables that outlast every step
}

func (m *longMatches) say(text string) { m.Log(time.Now().Format(time.TimeOnly), text) }

// open returns a new table of the Go game and one of the scripted game.
func (m *longMatches) open() []*largeTable {
	m.Helper()
	addr := m.state().Address
	return []*largeTable{openLarge(m.T, addr, "compiled"), openLarge(m.T, addr, "scripted")}
}

// during runs a step while the long tables play, and then has each of their seats move once more.
func (m *longMatches) during(what string, crowd *crowd, step func(context.Context) error) {
	m.Helper()
	m.say(what)
	for _, lt := range m.long {
		lt.pause.Store(int64(300 * time.Millisecond)) // spreads the moves over the step
		lt.allowed.Add(30)
	}
	ctx, cancel := context.WithTimeout(m.Context(), 2*patience)
	defer cancel()
	if err := step(ctx); err != nil {
		m.Fatalf("%s: %v\n%v", what, err, m.long)
	}
	for _, lt := range m.long {
		lt.pause.Store(0)
	}
	m.advance(game.MaxSeats, m.long)
	crowd.plays(m.T)
}

// advance waits for n more moves at each table.
func (m *longMatches) advance(n int64, tables []*largeTable) {
	m.Helper()
	for _, lt := range tables {
		lt.allowed.Add(n)
	}
	m.drain(tables, func(lt *largeTable) int64 { return lt.allowed.Load() - lt.moves.Load() })
}

func (m *longMatches) released(tables []*largeTable) {
	m.Helper()
	m.drain(tables, func(lt *largeTable) int64 { return lt.playing.Load() })
}

// drain waits until left, the work that remains at a table, has reached 0 for every table. It fails if one of them stalls.
func (m *longMatches) drain(tables []*largeTable, left func(*largeTable) int64) {
	m.Helper()
	for _, lt := range tables {
		for last, since := left(lt), time.Now(); last > 0; time.Sleep(20 * time.Millisecond) {
			if now := left(lt); now != last {
				last, since = now, time.Now()
			}
			if m.Failed() || time.Since(since) > stall || lt.playing.Load() == 0 && left(lt) > 0 {
				m.Fatalf("%v\nno progress for %v; the cluster's problem: %q", lt, time.Since(since), m.state().Unhealthy(m.Context()))
			}
		}
	}
}

// finish ends the hands, and checks that they were scored by the rules of a version.
func (m *longMatches) finish(tables []*largeTable, version int) {
	m.Helper()
	for _, lt := range tables {
		lt.ending.Store(true)
	}
	m.released(tables)
	for _, lt := range tables {
		for _, s := range lt.seats {
			if s.voided || !slices.Equal(s.totals, mapScores(version)) {
				m.Fatalf("%s table %v: voided %v, reason %q, totals %v", lt.game, lt.id, s.voided, s.reason, s.totals)
			}
		}
	}
}

// downloads checks that the hand's record has every acknowledged move once.
func (m *longMatches) downloads(lt *largeTable) {
	m.Helper()
	ctx, cancel := context.WithTimeout(m.Context(), stall)
	defer cancel()
	var archive wirepb.HandArchive
	record, err := lt.seats[0].Archive(ctx, lt.id, 1)
	if err == nil {
		err = proto.Unmarshal(record, &archive)
	}
	moves := slices.DeleteFunc(archive.Entries, func(e *wirepb.ArchiveEntry) bool { return e.Kind != wirepb.ArchiveEntry_MOVE })
	if err != nil || int64(len(moves)) != lt.moves.Load() {
		m.Fatalf("%s table %v: a record with %d of %d moves: %v", lt.game, lt.id, len(moves), lt.moves.Load(), err)
	}
	m.say(fmt.Sprintf("%s: %d moves in a record of %d bytes", lt.game, len(moves), len(record)))
}

// replays checks that the hand can be downloaded, and that its replay shows each seat every view.
func (m *longMatches) replays(lt *largeTable, version int) {
	m.Helper()
	m.downloads(lt)
	var views [game.MaxSeats][]byte
	var seen [game.MaxSeats]int64
	for from, total := uint32(0), uint32(1); from < total; {
		page, err := m.page(lt, from)
		if err != nil || len(page.Events) == 0 || from == 0 && !slices.Equal(page.Hand.Scores, mapScores(version)) {
			m.Fatalf("%s table %v: the replay from event %d has the scores %v: %v", lt.game, lt.id, from, page.GetHand().GetScores(), err)
		}
		from, total = from+uint32(len(page.Events)), page.Total
		for _, e := range page.Events {
			for _, told := range e.Told {
				seat, view := told.Seats[0], told.Game
				if told.Delta != nil {
					if view, err = delta.Patch(views[seat], told.Delta, budget.View); err != nil {
						m.Fatal(err)
					}
				}
				if turn, err := turnOf(view, int(seat)); err != nil || int64(turn) != seen[seat] {
					m.Fatalf("%s table %v: view %d of the replay shows turn %d: %v", lt.game, lt.id, seen[seat], turn, err)
				}
				views[seat] = view
				seen[seat]++
			}
		}
	}
	if slices.Min(seen[:]) != lt.moves.Load() { // the deal adds a view, and the last move none
		m.Errorf("%s table %v: the replay of %d moves has %v views", lt.game, lt.id, lt.moves.Load(), seen)
	}
}

// page reads a part of the hand's replay. The node answers BUSY while it plays the hand again.
func (m *longMatches) page(lt *largeTable, from uint32) (*wirepb.EventsReply, error) {
	ctx, cancel := context.WithTimeout(m.Context(), patience)
	defer cancel()
	page := new(wirepb.EventsReply)
	want := &wirepb.EventsRequest{Table: uint64(lt.id), Hand: 1, From: from, Deltas: new(uint32(1))}
	return page, lt.seats[0].Repeat(ctx, "archive.events", 0, want, page)
}
