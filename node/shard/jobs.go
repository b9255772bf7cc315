package shard

import (
	"context"
	"errors"
	"time"

	"teahouse/node/runtime/duty"
	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// jobs are the settlements, inventory reads and outbox calls that this leader has found in the state. Each is retried until it succeeds; after a
// conflict, at a slow rate. A job ends with a command that removes its cause from the state.
type jobs struct {
	known map[jobKey]bool // from when a job is found until its command is applied

	// Correspondence matches have their own queue, so that their backlog does not delay live tables.
	live, matches *jobLine

	settling, reading, ending outage
}

type jobLine struct {
	queue  []*job            // to be started
	sender duty.Sender[*job] // queues a failed job again after its pause
}

// jobKey identifies a job. hand is set only for a settlement, and a key with only table is the report of that table's end.
type jobKey struct {
	table game.TableID
	hand  uint32
	// player, if not 0, has resigned or left, and is freed ahead of the others. At an open table, ticket names the stay.
	player, ticket uint64
	// stays marks the job that stores the arrivals and departures of an open table's players.
	stays bool
	// attendance marks the job that reports which of an open table's players can play.
	attendance bool
	// inventories marks the job that reads the players' inventories, or at an open table that of player.
	inventories bool
}

type job struct {
	key    jobKey
	result store.HandResult
	// ratings is what the settlement of result has done to the players' ratings, by seat.
	ratings []*wirepb.RatingChange
	// overdrawn is the seat of the store.Overdraft with which the database has refused result, or nil.
	overdrawn *uint32
	version   uint32 // of the game that has played result

	ended  *linkpb.TableEnded
	voided *store.VoidedRound // not nil if the ended table was voided, or is an open table that has closed
	// finished is not nil if the ended table is a correspondence match.
	finished *store.MatchResult
	// exit is not nil if key.player leaves a correspondence match.
	exit *store.MatchExit
	// results are for the players that have left a finished seat of the ended table.
	results map[game.PlayerID]*wirepb.RoundResult
	// stays are an open table's arrivals and departures. news is the sequence number up to which the Reported command marks them as stored.
	stays []store.StayEvent
	news  uint64
	// query is set if key.inventories is.
	query *inventoryQuery
	// unconfirmed: a majority of the replicas has yet to confirm the result.
	unconfirmed bool
	// conflict: the last try found a different result in the database.
	conflict bool

	transcribe  game.Game // if not nil, the game with which the archive's transcript must still be made
	transcribed []byte    // the archive to store; nil = the result's own
}

func (l *leadership) newJobs() jobs {
	pause := func(one *job, failures int) time.Duration {
		if one.conflict { // only an operator can correct the database
			return l.s.cfg.ConflictPause
		}
		return l.s.cfg.retryPause(failures)
	}
	newLine := func() *jobLine {
		line := &jobLine{sender: duty.Sender[*job]{Post: l.Post, After: l.after, Pause: pause}}
		line.sender.Retry = func(one *job) { line.queue = append(line.queue, one) }
		return line
	}
	return jobs{
		known: make(map[jobKey]bool), live: newLine(), matches: newLine(),
		settling: outage{what: "settlement"}, reading: outage{what: "reading inventories"}, ending: outage{what: "reporting ended tables"},
	}
}

func (c *Config) retryPause(failures int) time.Duration {
	return retry.Backoff{Min: c.RetryMin, Max: c.RetryMax}.After(failures)
}

// findJobs queues the jobs of table t that are not known yet. The caller holds Shard.mu.
func (l *leadership) findJobs(t *table.Table) {
	j, cluster := &l.jobs, l.s.cfg.Cluster
	if t.Unsettled() > 0 {
		for _, hand := range t.PendingHands() {
			if !t.Confirmed(hand) || !l.saver.stored(t, hand) || t.UnreportedBefore(hand) {
				break
			}
			key := jobKey{table: t.ID(), hand: hand}
			if r, ok := t.Result(hand); ok && !j.known[key] {
				r.Key.Cluster, r.JSON = cluster, game.TraitsOf(t.Game()).JSON
				one := &job{key: key, result: r, version: t.GameVersion(), unconfirmed: t.Checked()}
				if t.NeedsTranscript() {
					one.transcribe = t.Game()
				}
				j.add(t, one)
			}
			if t.SettlesInOrder() {
				break
			}
		}
	}
	j.findInventoryReads(t)
	for _, e := range t.Resigners() {
		key := jobKey{table: t.ID(), player: e.GetPlayers()[0]}
		if len(e.GetTickets()) > 0 {
			key.ticket = e.GetTickets()[0]
		}
		if !j.known[key] && l.saver.stored(t, 0) {
			j.add(t, &job{key: key, ended: e, exit: t.Exit(game.PlayerID(key.player))})
		}
	}
	if key := (jobKey{table: t.ID(), stays: true}); t.Unreported() && !j.known[key] {
		if stays, news := t.Stays(); len(stays) > 0 {
			j.add(t, &job{key: key, stays: stays, news: news})
		}
	}
	if key := (jobKey{table: t.ID(), attendance: true}); !j.known[key] {
		if e := t.Attendance(); e != nil {
			j.add(t, &job{key: key, ended: e})
		}
	}
	if key := (jobKey{table: t.ID()}); !j.known[key] {
		if e := t.Ended(); e != nil && l.saver.stored(t, 0) && !t.Unreported() {
			one := &job{key: key, ended: e, voided: voidedRound(cluster, t), results: t.RoundResults()}
			if t.Correspondence() {
				one.finished = new(t.MatchResult(l.Now()))
			}
			j.add(t, one)
		}
	}
}

func (j *jobs) add(t *table.Table, one *job) {
	line := j.live
	if t.Correspondence() {
		line = j.matches
	}
	j.known[one.key] = true
	line.queue = append(line.queue, one)
}

// startJobs keeps a limited number of jobs running. They end with the leadership term.
func (l *leadership) startJobs() {
	l.startLine(l.jobs.live, l.s.cfg.SettleAtOnce)
	l.startLine(l.jobs.matches, max(l.s.cfg.SettleAtOnce/2, 1))
}

func (l *leadership) startLine(line *jobLine, atOnce int) {
	for l.ctx.Err() == nil && line.sender.Open() < atOnce && len(line.queue) > 0 {
		one := line.queue[0]
		line.queue[0] = nil
		line.queue = line.queue[1:]
		do := func(ctx context.Context) error { return l.s.do(ctx, one) }
		line.sender.Send(l.ctx, one, l.inPool(do), func(err error) bool { return l.finishJob(one, err) })
	}
}

// inPool adapts blocking work for duty.Sender by running it in the pool. If the work panics or the pool is full, the call fails.
func (l *leadership) inPool(work func(context.Context) error) func(context.Context, func(error)) {
	return func(ctx context.Context, done func(error)) {
		err := l.pooled(func() { done(panics.Try(func() error { return work(ctx) })) })
		if err != nil {
			done(err)
		}
	}
}

// do tries a job once, in the pool.
func (s *Shard) do(ctx context.Context, one *job) error {
	s.transcribe(ctx, one)
	ctx, cancel := context.WithTimeout(ctx, s.cfg.JobTimeout)
	defer cancel()
	if one.unconfirmed {
		if err := s.confirm(ctx, one.key); err != nil {
			return err
		}
		one.unconfirmed = false
	}
	if one.key.inventories {
		return s.readInventories(ctx, one.query)
	}
	if one.key.stays {
		return s.cfg.Results.RecordStays(ctx, s.cfg.Cluster, one.stays)
	}
	if one.ended != nil {
		// The database first: players are freed only once their table is marked void there.
		if one.voided != nil {
			if err := s.cfg.Results.VoidRound(ctx, *one.voided); err != nil {
				return err
			}
		}
		if one.finished != nil && s.cfg.Checkpoints != nil {
			if err := s.cfg.Checkpoints.FinishMatch(ctx, s.cfg.Cluster, *one.finished); err != nil {
				return err
			}
		}
		if err := s.recordExit(ctx, one.exit); err != nil {
			return err
		}
		return s.cfg.Ended(ctx, one.ended)
	}
	s.prepareChanges(ctx, one)
	err := s.settle(ctx, one.result, one.transcribed)
	if overdraft, is := errors.AsType[store.Overdraft](err); is {
		one.overdrawn = new(uint32(overdraft.Seat))
		return nil
	}
	if err == nil {
		one.ratings, err = s.ratingChanges(ctx, one.result)
	}
	return err
}

// finishJob handles a job's outcome, on the loop.
func (l *leadership) finishJob(one *job, err error) (again bool) {
	id := one.key.table
	outage := &l.jobs.settling
	if one.ended != nil {
		outage = &l.jobs.ending
	} else if one.key.inventories {
		outage = &l.jobs.reading
	}
	switch {
	case one.unconfirmed && l.dropUnconfirmed(one, err):
	case errors.Is(err, store.ErrResultConflict):
		// A retry succeeds only once an operator has corrected the database; until then the hand stays
		// unsettled. Only the first conflict is logged, not every retry.
		if !one.conflict {
			one.conflict = true
			l.s.conflicts.Add(1)
			l.s.cfg.Logger.Error("ALARM: the database holds a different result for this hand; will retry",
				"table", id.String(), "hand", one.key.hand, "every", l.s.cfg.ConflictPause)
		}
		return true
	case err != nil:
		if one.key.hand != 0 {
			l.s.failures.Add(1)
		}
		outage.failed(&l.s.cfg, one.key, err)
		return true // one.conflict stays: an unreachable database does not disprove the conflict
	default:
		if outage.over(&l.s.cfg) { // an outage has ended, so retry the other jobs at once
			sameCallee := func(j *job) bool { return (j.ended == nil) == (one.ended == nil) }
			l.jobs.live.sender.Resume(sameCallee)
			l.jobs.matches.sender.Resume(sameCallee)
		}
		if one.conflict {
			l.s.cfg.Logger.Info("the result is now in the database", "table", id.String(), "hand", one.key.hand)
		}
		if one.finished != nil {
			l.announceResult(one.finished)
		}
		if e := one.exit; e != nil {
			news := &wirepb.MatchNews{Id: uint64(e.Table), Body: &wirepb.MatchNews_Out{Out: e.Out}}
			l.s.cfg.Tell(e.Player, &wirepb.Notice{Body: &wirepb.Notice_MatchNews{MatchNews: news}})
		}
		for player, r := range one.results {
			l.s.cfg.Tell(player, &wirepb.Notice{Body: &wirepb.Notice_RoundResult{RoundResult: r}})
		}
		l.command(one.done(), func(l *leadership) { delete(l.jobs.known, one.key) })
	}
	return false
}

// done returns the command that removes a finished job's cause from the state.
func (one *job) done() *tablepb.Command {
	c := &tablepb.Command{Table: uint64(one.key.table)}
	switch {
	case one.key.inventories:
		c.Body = &tablepb.Command_Inventories{Inventories: one.query.command}
	case one.key.stays:
		c.Body = &tablepb.Command_Reported{Reported: &tablepb.Reported{News: one.news}}
	case one.key.attendance:
		c.Body = &tablepb.Command_Reported{Reported: &tablepb.Reported{Attendance: one.ended.GetAttendance().GetRevision()}}
	case one.ended != nil:
		c.Body = &tablepb.Command_Freed{Freed: &tablepb.Freed{Player: one.key.player, Ticket: one.key.ticket, Unsettled: one.ended.GetUnsettled()}}
	default:
		c.Body = &tablepb.Command_Settled{Settled: &tablepb.Settled{Hand: one.key.hand, Ratings: one.ratings, Overdrawn: one.overdrawn}}
	}
	return c
}

// pooled runs f in the pool; Run waits for f before it returns.
func (l *leadership) pooled(f func()) error {
	l.s.workers.Add(1)
	err := l.s.cfg.Pool.Go(func() {
		defer l.s.workers.Done()
		f()
	})
	if err != nil {
		l.s.workers.Done()
	}
	return err
}
