package plan

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"teahouse/bench/harness/cpu"
	"teahouse/bench/harness/fresh"
	"teahouse/bench/load/idle"
	"teahouse/bench/load/swarm"
	"teahouse/bench/report"
	"teahouse/deploy/cluster"
	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/process/status"
)

// Config says how to measure.
type Config struct {
	Executable string        // see cluster.Config
	Players    int           // at the lower load; the higher one has three times as many
	Queue      string        // default "standard"
	Duration   time.Duration // of each round
	Rounds     int
	Began      func(what string) // called before each slow step
}

const (
	nodes       = 3
	heavier     = 3 // players at the higher load, relative to the lower
	idleClients = 2000
	calm        = 10 * time.Second // the wait after startup, and the length of the idle measurement
)

// Measure starts a cluster with MariaDB, runs several rounds of load, and returns the unit costs.
func Measure(ctx context.Context, cfg Config) (c Costs, err error) {
	if cfg.Players < 16 || cfg.Rounds < 1 || cfg.Duration <= 0 {
		return c, errors.New("plan: a measurement requires at least 16 players, a duration and one round")
	}
	dir, removeDir, err := durable.TempDir("plan")
	if err != nil {
		return c, err
	}
	defer func() { err = errors.Join(err, removeDir()) }()
	cfg.Queue = cmp.Or(cfg.Queue, "standard")
	c = Costs{Run: *report.Begin(), Rounds: cfg.Rounds, Players: cfg.Players, Queue: cfg.Queue}
	if err := c.play(ctx, cfg, filepath.Join(dir, "cluster")); err != nil {
		return c, err
	}
	cfg.Began(fmt.Sprintf("%d idle clients", idleClients))
	rows, err := idle.Run(ctx, idle.Config{Executable: cfg.Executable, Clients: idleClients, Duration: 20 * time.Second, Transports: []string{"tls"}})
	if err != nil {
		return c, err
	}
	c.ClientKB, c.ClientUS = max(0, rows[0].RSSBytes/1000), rows[0].CPUPercent/100*1e6/idleClients
	return c, nil
}

func (c *Costs) play(ctx context.Context, cfg Config, dir string) (err error) {
	cfg.Began("a temporary cluster")
	if err := os.Mkdir(dir, 0o700); err != nil {
		return err
	}
	home, err := fresh.Start(ctx, dir, cluster.Config{Executable: cfg.Executable, Nodes: nodes, Database: cluster.MariaDB, Sync: true})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, home.Stop()) }()
	values := make(map[*float64][]float64)
	note := func(to *float64, v float64) { values[to] = append(values[to], v) }

	if err := wait(ctx, calm); err != nil {
		return err
	}
	before, err := look(ctx, home.State)
	if err != nil {
		return err
	}
	if err := wait(ctx, calm); err != nil {
		return err
	}
	idle, err := look(ctx, home.State)
	if err != nil {
		return err
	}
	cores := func(role string) float64 {
		return (idle.cpu[role] - before.cpu[role]) / idle.at.Sub(before.at).Seconds()
	}
	c.GatewayIdle, c.NodeIdle, c.DatabaseIdle = cores("gateway"), cores("node")/nodes, cores("database")
	c.GatewayMB = idle.mb["gateway"]

	c.idleQueries = (idle.queries - before.queries) / idle.at.Sub(before.at).Seconds()

	heavy := *c
	heavy.Players *= heavier
	for _, costs := range []*Costs{c, &heavy} {
		cfg.Players = costs.Players
		for round := range cfg.Rounds {
			cfg.Began(fmt.Sprintf("%d players, round %d of %d", cfg.Players, round+1, cfg.Rounds))
			if err := costs.round(ctx, cfg, home, round, note); err != nil {
				return err
			}
		}
	}
	for to, all := range values {
		*to = report.SpreadOf(all).Median
	}
	c.Batched = Batched{heavy.Players, heavy.MovesPerS, heavy.NodesMoveUS, heavy.RaftBytes, heavy.LogBytes, heavy.Syncs}
	c.ArchiveBytes, err = archives(ctx, home.State.Database)
	return err
}

// round runs one swarm and records its steady-state costs. It excludes the logins and the wind-down, when players do not think.
func (c *Costs) round(ctx context.Context, cfg Config, home *fresh.Cluster, number int, note func(*float64, float64)) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	empty, err := live(ctx, home.State)
	if err != nil {
		return err
	}
	first, err := look(ctx, home.State)
	if err != nil {
		return err
	}
	s, err := swarm.New(swarm.Config{
		State: home.File, Players: cfg.Players, Queue: cfg.Queue, Duration: cfg.Duration, Pace: 200 * time.Millisecond, Hurry: true, Seed: uint64(number),
		Grace: 5 * time.Minute, // timing padding also applies while hands are played out
	})
	if err != nil {
		return err
	}
	type outcome struct {
		window
		err error
	}
	seen := make(chan outcome, 1)
	go func() { // ends with the round
		w, err := watch(ctx, cfg, home.State, s)
		seen <- outcome{w, err}
	}()
	sum, err := s.Run(ctx)
	last, lookErr := look(ctx, home.State)
	cancel()
	w := <-seen
	if err := errors.Join(err, w.err, lookErr); err != nil {
		return err
	}
	if !sum.Audit.Clean() || w.moves == 0 || sum.HandsFinished == 0 {
		return fmt.Errorf("this round is not a valid measurement: %v moves, %d hands, audit %v", w.moves, sum.HandsFinished, sum.Audit)
	}
	before, after, seconds := w.before, w.after, w.after.at.Sub(w.before.at).Seconds()
	took := func(role string, idle float64) float64 {
		return max(0, after.cpu[role]-before.cpu[role]-idle*seconds) * 1e6 / w.moves
	}
	hand := float64(sum.MovesAcked) / float64(sum.HandsFinished)
	note(&c.MovesPerS, w.moves/seconds)
	note(&c.GatewayMoveUS, took("gateway", c.GatewayIdle))
	note(&c.NodesMoveUS, took("node", nodes*c.NodeIdle))
	databaseUS, queries := c.databaseCosts(first, last, sum)
	note(&c.DatabaseMoveUS, databaseUS)
	note(&c.TableKB, 2*max(0, w.held-empty)*1000/float64(cfg.Players/4)) // the collector lets the heap grow to twice what is in use
	note(&c.NodeMB, after.mb["node"]/nodes)
	note(&c.DatabaseMB, after.mb["database"])
	note(&c.GatewayBytes, (after.moved["gateway"]-before.moved["gateway"])/w.moves)
	note(&c.RaftBytes, (after.raft-before.raft)/w.moves)
	note(&c.LogBytes, (after.log-before.log)/w.moves)
	note(&c.Syncs, (after.syncs-before.syncs)/w.moves)
	note(&c.Entries, (after.entries-before.entries)/nodes/w.moves)
	note(&c.MovesPerHand, hand)
	note(&c.QueriesPerHand, queries)
	return nil
}

// databaseCosts returns the database's CPU time per move and the nodes' queries per hand, without the idle load. It takes a whole
// round, with its logins and audit, because hands are settled only after the window of watch.
func (c *Costs) databaseCosts(first, last counted, sum report.Summary) (moveUS, queries float64) {
	seconds := last.at.Sub(first.at).Seconds()
	moveUS = max(0, last.cpu["database"]-first.cpu["database"]-c.DatabaseIdle*seconds) * 1e6 / float64(sum.MovesAcked)
	queries = max(0, last.queries-first.queries-c.idleQueries*seconds) / float64(sum.HandsFinished)
	return moveUS, queries
}

// window holds the measurements of a steady-state interval.
type window struct {
	before, after counted
	moves, held   float64
}

// watch measures from 20 % to 90 % of the round's duration.
func watch(ctx context.Context, cfg Config, state cluster.State, s *swarm.Swarm) (w window, err error) {
	select {
	case <-s.Playing():
	case <-ctx.Done():
		return w, ctx.Err()
	}
	if err := wait(ctx, cfg.Duration/5); err != nil {
		return w, err
	}
	if w.held, err = live(ctx, state); err != nil {
		return w, err
	}
	if w.before, err = look(ctx, state); err != nil {
		return w, err
	}
	moves := s.Moves()
	if err := wait(ctx, cfg.Duration*7/10); err != nil {
		return w, err
	}
	w.moves = float64(s.Moves() - moves)
	w.after, err = look(ctx, state)
	return w, err
}

func wait(ctx context.Context, d time.Duration) error {
	retry.Sleep(ctx, d)
	return ctx.Err()
}

// counted holds cumulative counters, summed over the processes of each role.
type counted struct {
	at    time.Time
	cpu   map[string]float64 // seconds
	mb    map[string]float64 // current resident memory
	moved map[string]float64 // bytes read and written

	raft, log, syncs, entries, queries float64
}

func look(ctx context.Context, state cluster.State) (counted, error) {
	c := counted{at: time.Now(), cpu: make(map[string]float64), mb: make(map[string]float64), moved: make(map[string]float64)}
	for _, p := range state.Processes {
		pids, err := cpu.Members(p.PID) // the database runs as a child of its watchdog process
		for _, pid := range pids {
			used, failed := cpu.Process(pid)
			memory, none := cpu.Memory(pid)
			moved, untold := cpu.Moved(pid)
			err = errors.Join(err, failed, none, untold)
			c.cpu[p.Role] += used.Seconds()
			c.mb[p.Role] += float64(memory) / 1e6
			c.moved[p.Role] += float64(moved)
		}
		if err != nil || len(pids) == 0 {
			return c, fmt.Errorf("%s not found: %w", p.Name, err)
		}
	}
	said := state.Statuses(ctx)
	if len(said) != nodes {
		return c, fmt.Errorf("only %d of %d nodes reported their status", len(said), nodes)
	}
	for _, s := range said {
		c.entries += float64(s.Raft.LogEntries)
		c.raft, c.log, c.syncs, c.queries = c.raft+float64(s.Raft.SentBytes), c.log+float64(s.Raft.LogBytes), c.syncs+float64(s.Raft.Syncs), c.queries+float64(s.Database.Queries)
	}
	return c, nil
}

// live forces garbage collection and returns the total live heap of all nodes, in MB.
func live(ctx context.Context, state cluster.State) (mb float64, err error) {
	pages := state.Pages()
	for _, p := range state.Processes {
		if p.Role != "node" {
			continue
		}
		var said struct {
			Process status.Process `json:"process"`
		}
		if err := errors.Join(pages.Post(ctx, p.Addresses["status"], "/gc", nil, nil), pages.Read(ctx, p.Addresses["status"], &said)); err != nil {
			return 0, fmt.Errorf("%s: %w", p.Name, err)
		}
		mb += float64(said.Process.HeapBytes) / 1e6
	}
	return mb, nil
}

// archives returns the mean size of a hand's record, in the database or in the archive store.
func archives(ctx context.Context, dsn string) (bytes float64, err error) {
	db, err := sql.Open("mysql", strings.TrimPrefix(dsn, "mysql:")) // gormstore registers the driver
	if err != nil {
		return 0, err
	}
	defer db.Close()
	err = db.QueryRowContext(ctx, "SELECT AVG(IF(pack = 0, LENGTH(data), length)) FROM archives").Scan(&bytes)
	return bytes, err
}
