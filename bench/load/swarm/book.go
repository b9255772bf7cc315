package swarm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"teahouse/bench/audit"
	"teahouse/bench/report"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/game"
)

const (
	// auditAfter is the wait after which a finished table is audited even though the run continues. It is checked when other tables
	// finish, and is shorter than any retention period.
	auditAfter = 5 * time.Minute
	// maxAttempts limits how often a table's records are requested, with attemptPause after each failure.
	maxAttempts, attemptPause = 3, time.Second
	// patience is how long the final audit continues without reading any records.
	patience = 30 * time.Second
	// closeWait replaces patience while records wait for an open table to close, which by default takes two minutes.
	closeWait = 3 * time.Minute
	// maxUnreachable limits the periods kept for timed-out prompts; the rest are only counted.
	maxUnreachable = 100_000
)

// book holds what the seats sent and received until it is audited: at the end of the run, after auditAfter, or, for the oldest
// tables, as soon as the book exceeds its size limit.
type book struct {
	ledger  records
	bound   int                               // size limit of the book, in bytes
	games   func(name string) game.Game       // returns a game's rules for the replay; see audit.Table.Games
	lost    func(audit.LostTurn)              // see Config.LostTurn
	audited func(game.PlayerID, audit.Result) // gets each table's result and one of its players, under mu; may be nil

	mu          sync.Mutex
	cond        sync.Cond // on mu: queue, size or finishing has changed
	open        map[game.TableID]*chapter
	queue       []*chapter // tables that all of the swarm's players have left; oldest first
	size        int        // bytes in open and queue
	ending      bool
	result      audit.Result
	spared      spared
	unreachable int       // prompts that timed out while the player was cut off, including those beyond maxUnreachable
	failure     error     // error of the latest audit attempt; nil = it succeeded
	progress    time.Time // time of the latest successful audit, or of the call of finish
	skipped     int       // tables that could not be audited
	err         error     // error of the first skipped table
	swept       time.Time // when stayed last looked for overdue batches
	samples     map[game.TableID]audit.Sample
}

// records reads the settlements and archives of a table at which player sat.
type records interface {
	take(ctx context.Context, table game.TableID, player game.PlayerID) (map[uint32]audit.Hand, error)
}

// chapter holds the recorded seats of one table.
type chapter struct {
	id         game.TableID
	seats      []*audit.Seat
	size       int
	companions int // seats to expect; 0 = unknown
	queued     time.Time
	attempts   int
	ending     ending
	stays      bool     // each seat records one player's visit (a "stay") to an open table
	releases   []func() // called after the audit, to release the hand records cached for these stays (see shelf)
}

func newBook(l records, bound int) *book {
	b := &book{ledger: l, bound: bound, open: make(map[game.TableID]*chapter), samples: make(map[game.TableID]audit.Sample)}
	b.cond.L = &b.mu
	return b
}

// start runs the auditors. They end after finish, or soon after ctx.
func (b *book) start(ctx context.Context, auditors int) *sync.WaitGroup {
	var wg sync.WaitGroup
	stop := context.AfterFunc(ctx, func() {
		b.mu.Lock() // so that no auditor is between checking ctx and waiting
		defer b.mu.Unlock()
		b.cond.Broadcast()
	})
	for range auditors {
		wg.Go(func() {
			defer stop()
			for c := b.next(ctx); c != nil; c = b.next(ctx) {
				if !b.audit(ctx, c) {
					retry.Sleep(ctx, attemptPause)
				}
			}
		})
	}
	return &wg
}

// next waits for a table to audit; nil = there will be none.
func (b *book) next(ctx context.Context) *chapter {
	b.mu.Lock()
	defer b.mu.Unlock()
	for {
		switch {
		case ctx.Err() != nil:
			return nil
		case len(b.queue) > 0 && b.ending && b.stalledLocked():
			b.skipped += len(b.queue)
			b.queue, b.err = nil, cmp.Or(b.err, b.failure)
			return nil
		case len(b.queue) > 0 && (b.ending || b.size > b.bound || time.Since(b.queue[0].queued) > auditAfter):
			c := b.queue[0]
			b.queue[0] = nil
			b.queue = b.queue[1:]
			return c
		case b.ending:
			return nil
		}
		b.cond.Wait()
	}
}

// stalledLocked reports whether the final audit has failed to read records for too long.
func (b *book) stalledLocked() bool {
	limit := patience
	if errors.Is(b.failure, errTableRuns) {
		limit = closeWait
	}
	return b.failure != nil && time.Since(b.progress) > limit
}

// audit checks a table and reports whether it could. If not, the table returns to the end of the queue until maxAttempts. Waiting for
// an open table to close is not an attempt.
func (b *book) audit(ctx context.Context, c *chapter) bool {
	var hands map[uint32]audit.Hand
	fetch := func() (_ map[uint32]audit.Hand, err error) {
		hands, err = b.ledger.take(ctx, c.id, c.seats[0].Player)
		return hands, err
	}
	_, unscored := b.ledger.(asked)
	var r audit.Result
	var err error
	switch {
	case c.stays:
		r, err = b.auditStays(ctx, c)
	case c.ending != resigned:
		r, err = audit.Check(audit.Table{ID: c.id, Seats: c.seats, Fetch: fetch, Unscored: unscored, Games: b.games})
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.failure = err
	if !errors.Is(err, errTableRuns) {
		c.attempts++
	}
	switch {
	case err == nil:
		b.progress = time.Now()
	case c.attempts < maxAttempts:
		b.enqueueLocked(c)
		return false
	default:
		b.skipped++
		b.err = cmp.Or(b.err, err)
	}
	switch c.ending {
	case inPlay:
		b.spared.excuse(&r)
	case resigned:
		b.spared.resigned++
		delete(b.samples, c.id)
	}
	if s, ok := b.samples[c.id]; ok && err == nil && !s.Matches(hands[s.Hand].Archive) {
		r.EventsWrong++
		r.Notes = append(r.Notes, fmt.Sprintf("table %v hand %d: archive.hand returned an archive that differs from the database", c.id, s.Hand))
	}
	r.Add(audit.CheckOrder(c.id, c.seats))
	delete(b.samples, c.id)
	for _, release := range c.releases {
		release()
	}
	if b.lost != nil {
		for _, turn := range r.LostTurns {
			b.lost(turn)
		}
	}
	b.unreachable += len(r.Unreachable)
	r.Unreachable = r.Unreachable[:min(len(r.Unreachable), maxUnreachable-len(b.result.Unreachable))]
	b.result.Add(r)
	if b.audited != nil {
		b.audited(c.seats[0].Player, r)
	}
	b.size -= c.size
	return err == nil
}

func (b *book) enqueueLocked(c *chapter) {
	c.queued = time.Now()
	b.queue = append(b.queue, c)
}

// left takes a seat whose player has left. companions is the number of the swarm's players at the table; 0 = unknown.
func (b *book) left(id game.TableID, s *audit.Seat, companions int, how ending) {
	b.mu.Lock()
	defer b.mu.Unlock()
	c := b.chapterLocked(id)
	c.ending = max(c.ending, how)
	b.addLocked(c, s, companions)
}

// stayed adds a player's finished stay at an open table to that table's audit batch. It also hands overdue batches to the auditors,
// because that of a closed table never fills. release, if not nil, is called after the stay's audit.
func (b *book) stayed(id game.TableID, s *audit.Seat, release func()) {
	b.mu.Lock()
	defer b.mu.Unlock()
	c := b.chapterLocked(id)
	c.stays, c.queued = true, time.Now()
	if release != nil {
		c.releases = append(c.releases, release)
	}
	b.addLocked(c, s, staysPerAudit)
	if time.Since(b.swept) < time.Second {
		return
	}
	b.swept = time.Now()
	for id, c := range b.open {
		if b.size > b.bound || time.Since(c.queued) > auditAfter {
			delete(b.open, id)
			b.enqueueLocked(c)
		}
	}
}

func (b *book) chapterLocked(id game.TableID) *chapter {
	if b.open[id] == nil {
		b.open[id] = &chapter{id: id}
	}
	return b.open[id]
}

func (b *book) addLocked(c *chapter, s *audit.Seat, companions int) {
	c.seats = append(c.seats, s)
	const seatBytes, moveBytes = 256, 48
	size := seatBytes + moveBytes*cap(s.Moves) + s.Stream.Size() + s.Signals.Size()
	c.size += size
	b.size += size
	if c.companions = max(c.companions, companions); c.companions > 0 && len(c.seats) >= c.companions {
		delete(b.open, c.id)
		b.enqueueLocked(c)
	}
	b.cond.Broadcast()
}

// stray counts an invalid or misdirected message as a wrong event.
func (b *book) stray(format string, args ...any) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.result.Add(audit.Result{Audit: report.Audit{EventsWrong: 1}, Notes: []string{fmt.Sprintf(format, args...)}})
}

// full reports that the auditors are falling behind, so that no new table should be started.
func (b *book) full() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.size > 2*b.bound
}

// sample keeps an archive that a player was given, for comparison.
func (b *book) sample(id game.TableID, hand uint32, player game.PlayerID, archive []byte) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.samples[id] = audit.NewSample(hand, player, archive)
}

// finish lets the auditors audit the rest and end. It may be called again.
func (b *book) finish() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.ending, b.progress = true, time.Now()
	for id, c := range b.open {
		b.queue = append(b.queue, c)
		delete(b.open, id)
	}
	b.cond.Broadcast()
}
