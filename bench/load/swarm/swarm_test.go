package swarm

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/bench/harness/cpu"
	"teahouse/bench/harness/target"
	"teahouse/bench/report"
	"teahouse/deploy/cluster"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

func TestConfig(t *testing.T) {
	for _, c := range []Config{{}, {State: "x", Players: -1}, {State: "x", Pace: -1}, {State: "x", SpawnRate: -1},
		{State: "x", Ranked: true}, {State: "x", ArrivalRate: -1}, {State: "x", ArrivalRate: 1, SpawnRate: 1}, {State: "x", ArrivalRate: 1, Rate: 1},
		{State: "x", Stages: []Stage{{1, 1}}, Players: 1}, {State: "x", Stages: []Stage{{1, 1}}, Rate: 1}, {State: "x", Drop: 30}, {State: "x", DropEvery: 1},
		{State: "x", Mix: []Share{{"a", 1}, {"b", 1}}, Players: 1},
		{State: "x", Mix: []Share{{"a", 1}}, Mode: "b"}, {State: "x", Mix: []Share{{"bench/b", 1}}, Ranked: true}} {
		if _, err := c.withDefaults(); err == nil {
			t.Errorf("%+v is accepted", c)
		}
	}
	c, err := Config{State: "x"}.withDefaults()
	if err != nil || c.Players != 200 || c.Queue != "bench" || c.Hands != 1 || c.Pace != 0 {
		t.Errorf("%+v, %v", c, err)
	}
}

func TestEndOfPlay(t *testing.T) {
	for untilStop, want := range map[bool]time.Duration{false: time.Minute, true: time.Hour} {
		synctest.Test(t, func(t *testing.T) {
			s := &Swarm{cfg: Config{Duration: time.Minute, UntilStop: untilStop}, ended: make(chan struct{})}
			defer time.AfterFunc(time.Hour, s.Stop).Stop()
			began := time.Now()
			if s.await(t.Context()); time.Since(began) != want {
				t.Errorf("until Stop %v: it has lasted %v", untilStop, time.Since(began))
			}
		})
	}
}

func TestNoCluster(t *testing.T) {
	_, err := New(Config{State: filepath.Join(t.TempDir(), "none.json")})
	if err == nil || !strings.Contains(err.Error(), "deploy/local") {
		t.Errorf("the error should tell how to start a cluster: %v", err)
	}
}

func TestMeter(t *testing.T) {
	var m meter
	for i := range 20 {
		m.move(i, wirepb.Code_OK, time.Duration(i+1)*time.Millisecond)
	}
	m.freeze()
	m.move(3, wirepb.Code_OK, 2*time.Millisecond) // answered in the wind-down
	m.move(3, wirepb.Code_PROMPT_GONE, 90*time.Millisecond)
	m.failed(game.Errorf(wirepb.Code_BUSY, "x"))
	m.failed(errors.New("x"))
	sum := report.Summary{DurationS: 2}
	m.into(&sum)
	if sum.MovesAcked != 21 || sum.MovesPerS != 10 {
		t.Errorf("%d moves, %v a second", sum.MovesAcked, sum.MovesPerS)
	}
	// The wait for a rejected move counts towards the longest gap, but not towards latency.
	if sum.LongestGapMS != 90 || sum.MoveLatencyMS.Max > 21 {
		t.Errorf("gap %v, latency %+v", sum.LongestGapMS, sum.MoveLatencyMS)
	}
	if sum.Errors["PROMPT_GONE"] != 1 || sum.Errors["BUSY"] != 1 || len(sum.Errors) != 3 {
		t.Errorf("%v", sum.Errors)
	}
}

func writeState(t *testing.T, s cluster.State) string {
	t.Helper()
	text, err := json.Marshal(s)
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "state.json")
	if err := os.WriteFile(file, text, 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// The test process is listed as node-1, so its CPU time must count both for the nodes and for the swarm.
func TestCPUMeter(t *testing.T) {
	file := writeState(t, cluster.State{Processes: []cluster.Process{
		{Name: "node-1", Role: "node", PID: os.Getpid()}, {Name: "node-2", Role: "node"}, {Name: "gateway-1", Role: "gateway", PID: 1 << 30},
	}})
	m := newCPUMeter(target.Target{State: file}, func([]target.Look) {})
	m.begin()
	for until := cpu.Self() + 50*time.Millisecond; cpu.Self() < until; {
	}
	m.end()
	c := m.perMove(1000)
	if c.Nodes < 30 || c.Swarm < 50 || c.Gateway != 0 { // a clock tick is 10 ms
		t.Errorf("%+v", c)
	}
	if m.perMove(0) != (report.CPU{}) {
		t.Error("no moves, but a time for each")
	}
}

// emptyDatabase returns the DSN of a SQLite file without tables.
func emptyDatabase(t *testing.T) string {
	file := filepath.Join(t.TempDir(), "t.db")
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	return "sqlite:" + file
}

func TestTheAuditCreatesNoDatabase(t *testing.T) {
	dir := t.TempDir()
	_, err := openLedger(t.Context(), target.Target{}, "sqlite:"+filepath.Join(dir, "t.db"), nil)
	if files, _ := os.ReadDir(dir); !errors.Is(err, os.ErrNotExist) || len(files) > 0 {
		t.Errorf("%v; created %v", err, files)
	}
}

func TestLedger(t *testing.T) {
	ctx := t.Context()
	db, err := openStore(ctx, emptyDatabase(t))
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if err := db.Schema.Migrate(ctx); err != nil {
		t.Fatal(err)
	}
	settle := func(table game.TableID, hand uint32, last bool) {
		t.Helper()
		err := db.Results.Settle(ctx, store.HandResult{
			Key: store.HandKey{Cluster: "c", Table: table, Hand: hand}, Hash: [32]byte{byte(hand)}, Game: "mahjong",
			Players: []game.PlayerID{11, 12, 13, 14}, Names: []string{"a", "b", "c", "d"}, Scores: []int64{3, -1, -1, -1},
			Archive: []byte{byte(table), byte(hand)}, Last: last, Finished: time.Unix(1, 0),
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	downloads := 0
	l := &ledger{store: db, cluster: "c", download: func(_ context.Context, _ game.PlayerID, table game.TableID, hand uint32) ([]byte, error) {
		downloads++
		return []byte{byte(table), byte(hand)}, nil
	}}
	settle(1, 1, false)
	settle(2, 1, false)
	// The first record moves to the archive store.
	if err := db.Packs.Packed(ctx, 1, store.Pack{Object: [32]byte{1}, Size: 2, Place: "folder", Made: time.Unix(2, 0)}, []store.InPack{{ID: 1, Length: 2}}); err != nil {
		t.Fatal(err)
	}
	settle(1, 2, true)
	hands, err := l.take(ctx, 1, 12)
	if err != nil || len(hands) != 2 || downloads != 1 {
		t.Fatalf("%v, %v", hands, err)
	}
	for hand, h := range hands {
		if len(h.Scores) != 1 || h.Scores[0][0] != 3 || string(h.Archive) != string([]byte{1, byte(hand)}) {
			t.Errorf("hand %d: %+v", hand, h)
		}
	}
	// Table 2's round is still running: its hand is settled, but the archive is not readable yet.
	hands, err = l.take(ctx, 2, 12)
	if err != nil || len(hands[1].Scores) != 1 || hands[1].Archive != nil {
		t.Errorf("%+v, %v", hands, err)
	}
	if hands, err = l.take(ctx, 3, 12); err != nil || len(hands) != 0 {
		t.Errorf("%+v, %v", hands, err)
	}
}
