// Package dbmonitor decides whether a node may use its database: it must be this cluster's, and lack nothing that the node has
// written or seen written.
//
//	record, err := dbmonitor.Load(data)
//	m, err := dbmonitor.Open(ctx, record, cfg) // from here on, every call of the store asks m
//	go m.Run(ctx)
//	// serve cluster.beacon with m.Handle
//
// In each round the node reads the database's evidence, and raises two numbers in it:
//
//   - Its stamp rises after its writes, and is copied to the data directory. A database without it has lost writes (record.go).
//     That needs no other node.
//   - Its beacon rises every time. The store's connections look for it, and so notice at once that they lead elsewhere. The other
//     members look for it too, which tells a complete copy from the original (peers.go, vote.go).
//
// The monitor also measures the path to the database (path.go). Only node/host, node/program and node/storage/backup import this package.
package dbmonitor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"time"

	"teahouse/node/runtime/duty"
	"teahouse/node/runtime/service"
	"teahouse/pkg/base/phase"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

const (
	// The pause between rounds: normally, without a confirmed database, and while calls wait for a verdict.
	roundEvery, doubtEvery, hurryEvery = 2 * time.Second, 500 * time.Millisecond, 100 * time.Millisecond
	// stampEvery is the pause between the stamps of a node that keeps writing. A single write is stamped at once.
	stampEvery = time.Second
	// aloneAfter is how long a node that has restarted on its usual database tries to hear the other members before it uses it.
	aloneAfter = 3 * time.Second
	// writeWithin limits a round's write whatever --db-timeout allows, so that one that hangs is soon reported. lastWithin limits
	// the one at shutdown.
	writeWithin, lastWithin = 5 * time.Second, 500 * time.Millisecond
	// AnswersWithin is how long a running node may take to answer the roll call by which `database renew` detects running nodes.
	AnswersWithin = 2*roundEvery + time.Second
)

// Store is the database; see gormstore.Store.
type Store interface {
	Inspect(context.Context, gormstore.Inquiry) (gormstore.Evidence, error)
	InspectPrimary(context.Context, gormstore.Inquiry) (gormstore.Evidence, error)
	Attest(context.Context, gormstore.Inquiry, func(gormstore.Evidence) gormstore.Attestation) error
	Probe(context.Context) (committed time.Time, err error)
	Diagnose(probe error) (problem string, cause error)
	Unwritable() (since time.Time, err error)
	SetGuard(gormstore.Guard)
	Redial()
	Location() string
	Shared() bool
}

// Config connects a Monitor to its node. All fields are required.
type Config struct {
	Node  string
	Disk  string // the data directory's id
	Birth store.Birth
	Store Store

	Members     func() []string // all members, with this node once it has joined
	Ask         func(ctx context.Context, node string, req *linkpb.Request) (*linkpb.Response, error)
	Settlements func() (failingSince time.Time, err error) // why they fail although probes may succeed
	Paused      func(within time.Duration) time.Duration   // for how long this process was paused
	Logger      *slog.Logger
}

// Monitor is safe for concurrent use.
type Monitor struct {
	cfg     Config
	path    path
	queries chan service.Call[linkpb.Beacon]
	// wrote and doubted wake Run. Each has room for one signal.
	wrote, doubted chan struct{}

	// owned by Run
	started, stamped time.Time
	unsaved          error // why the file lacks the record; nil = it does not

	mu            sync.Mutex
	record        Record
	first, beacon int64 // this process's first beacon, and the node's latest
	unstamped     bool  // the store has written since the last stamp
	loss          error // what the database lacks by the record; nil = nothing
	needsVote     bool  // the database may be another than the one last used, so the record alone does not prove it
	judge         judge
	sightings     map[string]sighting // by peer
	verdict       *verdict
	doubts        uint64 // calls of Doubt
}

// Open checks the database against the record, and makes itself the store's guard. It fails if the configuration must be wrong:
// the database is another cluster's, or a SQLite file that the node has left for MySQL.
func Open(ctx context.Context, record Record, cfg Config) (*Monitor, error) {
	now := time.Now()
	m := &Monitor{
		cfg: cfg, path: path{started: now}, queries: make(chan service.Call[linkpb.Beacon], maxQueries),
		wrote: make(chan struct{}, 1), doubted: make(chan struct{}, 1),
		record: record.continued(cfg.Disk, cfg.Birth), unstamped: true, sightings: make(map[string]sighting),
		verdict: &verdict{unproven, errUnproven, now, now.Add(waitWithin), make(chan struct{})},
	}
	found, err := cfg.Store.Inspect(ctx, m.inquiry(cfg.Node))
	if err != nil {
		return nil, err
	}
	loss := m.record.check(found, cfg.Store.Location())
	if loss != nil && (!m.record.sameBirth(found) || m.record.Shared && !cfg.Store.Shared()) {
		return nil, loss
	}
	m.beacon, m.needsVote = found.Beacons[cfg.Node], m.record.Database != cfg.Store.Location()
	m.noteLossLocked(loss)
	cfg.Store.SetGuard(m)
	return m, nil
}

func (m *Monitor) inquiry(nodes ...string) gormstore.Inquiry {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.record.inquiry(nodes...)
}

// Run works until ctx ends, and returns nil. It judges in one loop. Probes and peers' queries run beside it, because a write or a peer
// that hangs must delay neither.
func (m *Monitor) Run(ctx context.Context) error {
	var running sync.WaitGroup
	defer running.Wait()
	running.Go(func() { m.watchPath(ctx) })
	running.Go(func() { m.answer(ctx) })
	m.started = time.Now()
	m.prolongWait() // the node may have taken long to open its log
	var (
		round   = time.After(0)
		stamp   <-chan time.Time // nil = none is planned
		polling chan poll        // nil = no poll is under way
	)
	for {
		select {
		case <-ctx.Done():
			last, cancel := context.WithTimeout(context.WithoutCancel(ctx), lastWithin)
			defer cancel()
			m.attest(last)
			return nil
		case <-m.doubted:
			round = phase.Next(m.pause())
		case <-m.wrote:
			switch {
			case stamp != nil:
			case time.Since(m.stamped) > 2*stampEvery:
				stamp = time.After(0)
			default:
				stamp = phase.Next(stampEvery)
			}
		case <-stamp:
			stamp = nil
			if m.stampDue() {
				m.attest(ctx)
			}
		case <-round:
			attested := m.attest(ctx)
			members := m.cfg.Members()
			switch {
			case !slices.Contains(members, m.cfg.Node):
				m.prolongWait() // it serves nobody yet
			case polling != nil:
			case attested:
				result := make(chan poll, 1)
				polling = result
				own := m.newPoll()
				running.Go(func() { result <- m.poll(ctx, own, members) })
			default:
				m.concludeAlone()
			}
			round = phase.Next(m.pause())
			if polling != nil {
				round = phase.Next(roundEvery)
			}
		case p := <-polling:
			polling = nil
			if ctx.Err() == nil {
				m.conclude(p)
			}
			round = phase.Next(m.pause())
		}
	}
}

func (m *Monitor) pause() time.Duration {
	m.mu.Lock()
	defer m.mu.Unlock()
	switch {
	case m.judge.trust == confirmed:
		return roundEvery
	case m.verdict.problem == unproven && time.Since(m.verdict.since) < waitWithin:
		return hurryEvery
	}
	return doubtEvery
}

func (m *Monitor) stampDue() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.unstamped && m.verdict.reason == nil
}

// attest judges the database by the record, and raises the beacon and, if due, the stamp. It reports whether the beacon has risen.
// The path reports a database error.
func (m *Monitor) attest(ctx context.Context) bool {
	writing, cancel := context.WithTimeout(ctx, writeWithin)
	defer cancel()
	m.mu.Lock()
	due := m.unstamped
	m.unstamped = false
	m.mu.Unlock()

	var found gormstore.Evidence
	var made gormstore.Attestation
	err := m.cfg.Store.Attest(writing, m.inquiry(m.cfg.Node), func(e gormstore.Evidence) gormstore.Attestation {
		found, made = e, m.examine(e, due)
		return made
	})
	if err != nil {
		made = gormstore.Attestation{}
	}

	m.mu.Lock()
	m.unstamped = m.unstamped || due && made.Stamp.Ms == 0
	m.first, m.beacon = cmp.Or(m.first, made.Beacon), cmp.Or(made.Beacon, m.beacon)
	before := m.record
	if made.Stamp.Ms != 0 {
		m.stamped = time.Now()
		m.record.StampMs, m.record.Database, m.record.Shared = made.Stamp.Ms, m.cfg.Store.Location(), m.cfg.Store.Shared()
	}
	if err == nil && m.verdict.reason == nil && found.Newest.Disk != m.record.Disk && found.Newest.Ms > m.record.Seen.Ms {
		m.record.Seen = found.Newest
	}
	record := m.record
	m.mu.Unlock()

	if record != before || m.unsaved != nil {
		m.save(record)
	}
	duty.DatabaseStamp.End(ctx, cmp.Or(err, m.unsaved))
	return made.Beacon != 0
}

// examine takes in the evidence of a round, and returns what to write. Only a proven database gets a stamp, because one in a copy
// would later make the original look behind.
func (m *Monitor) examine(found gormstore.Evidence, stampDue bool) (a gormstore.Attestation) {
	m.mu.Lock()
	defer m.mu.Unlock()
	held := found.Beacons[m.cfg.Node]
	if held < m.beacon {
		m.doubtLocked()
	}
	acceptedSince := m.loss != nil && found.AcceptedMs >= m.verdict.since.UnixMilli()
	if acceptedSince && m.record.sameBirth(found) { // that covers all earlier writes, also those stamped by a clock that was ahead
		m.record.StampMs, m.record.Seen = 0, gormstore.Stamp{}
		m.unstamped = true
	}
	m.noteLossLocked(m.record.check(found, m.cfg.Store.Location()))
	if !m.record.sameBirth(found) {
		return a
	}
	now := time.Now().UnixMilli()
	a.Node, a.Beacon = m.cfg.Node, max(held+1, m.beacon+1, now)
	if stampDue && m.verdict.reason == nil {
		a.Stamp = gormstore.Stamp{Disk: m.record.Disk, Ms: max(found.Holds(m.record.Disk)+1, now)}
	}
	return a
}

func (m *Monitor) save(r Record) {
	err := r.save()
	if err != nil && m.unsaved == nil {
		m.cfg.Logger.Warn("cannot record the database's stamp; will retry", "error", err)
	}
	m.unsaved = err
}

func (m *Monitor) noteLossLocked(loss error) {
	m.loss = loss
	if loss != nil {
		m.judge = judge{}
		m.decideLocked(behind, loss)
	}
}

// conclude turns a poll into the verdict.
func (m *Monitor) conclude(p poll) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.loss != nil || p.doubts != m.doubts { // the poll is about the database of before
		return
	}
	if len(p.lost) > 0 {
		m.judge = judge{}
		m.decideLocked(behind, fmt.Errorf("%s lacks writes of %s. %s", m.cfg.Store.Location(), p.lost.names(), remedy))
		return
	}
	m.judge.decide(p, time.Now())
	if m.judge.trust == undecided && p.missed {
		m.needsVote = true
	}
	switch {
	case m.judge.trust == suspended:
		others := cmp.Or(p.other.names(), "nodes that do not answer now")
		m.decideLocked(diverged, fmt.Errorf("%s is not the database of %s", m.cfg.Store.Location(), others))
	case m.judge.trust == confirmed, m.provenAloneLocked():
		m.needsVote = false
		m.decideLocked("", nil)
	default:
		m.decideLocked(unproven, errUnproven)
	}
}

// concludeAlone lets a node that has restarted while its database takes no writes read from it.
func (m *Monitor) concludeAlone() {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.verdict.problem == unproven && m.provenAloneLocked() {
		m.decideLocked("", nil)
	}
}

func (m *Monitor) provenAloneLocked() bool {
	return !m.needsVote && time.Since(m.started) >= aloneAfter
}

var errUnproven = errors.New("the database is new to this node, or lacks a recent test write; waiting until most nodes, or one that already uses it, confirm it")
