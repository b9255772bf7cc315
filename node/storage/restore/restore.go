// Package restore brings correspondence matches back from their checkpoints: all of them after `database renew`, and those of a
// shard after `admin lost`.
//
//	r := restore.New(restore.Config{Cluster: id, Matches: db.Matches, Accounts: db.Accounts, Coordinator: coord, …})
//	err := r.Run(ctx) // on every node; the coordinator's leader works
//
// The coordinator's log says what is left to do, so the next leader continues. Only the reasons of failures and the pauses
// between attempts are lost with a leader. It reads no checkpoint's state: the leader of the new table's shard does.
//
// node/host wires it.
package restore

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/node/runtime/duty"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const (
	lookEvery = 200 * time.Millisecond
	// stepWithin bounds one call of the database or the coordinator.
	stepWithin = 10 * time.Second
	// fullPause is the wait for room in a shard's outbox.
	fullPause = 50 * time.Millisecond
	page      = 500 // checkpoints in one query
	atOnce    = 32  // matches that are given tables concurrently
	// boundAtOnce is how many matches the search for checkpoints registers with the coordinator concurrently. No player can list matches
	// during the search.
	boundAtOnce = 256
	// attemptPage is the most matches whose attempts share their queries. GiveUp waits for them.
	attemptPage = 128
)

// Lost is the reason that players get for a match that was lost before its first checkpoint.
const Lost = "The match was lost in a server failure."

// Matches has the checkpoints and results of correspondence matches; see store.Checkpoints.
type Matches interface {
	OpenMatches(ctx context.Context, cluster string, after game.TableID, limit int) ([]store.Checkpoint, error)
	FinishMatch(ctx context.Context, cluster string, result store.MatchResult) error
}

// Accounts knows which players cannot continue their matches.
type Accounts interface {
	// Departed returns the deleted and the banned players among these, and Suspended those whose ban has an end.
	Departed(ctx context.Context, players []game.PlayerID) ([]game.PlayerID, error)
	Suspended(ctx context.Context, players []game.PlayerID) ([]game.PlayerID, error)
}

// Coordinator is this node's replica of the coordinator. coordinator.Coordinator documents the methods.
type Coordinator interface {
	Searching() bool
	Unrestored() (waiting, ordered []game.TableID)
	CountUnrestored() int
	MatchTable(game.TableID) (table game.TableID, open bool)
	MatchesOn(game.GroupID) []game.TableID
	Stranded(game.TableID) (state.Stranded, bool)
	RestoreMatch(context.Context, *coordpb.RestoreMatch) error
}

// Config describes a Restorer. All fields but Carry are required.
type Config struct {
	Cluster     string
	Matches     Matches
	Accounts    Accounts
	VoidRound   func(context.Context, store.VoidedRound) error
	Coordinator Coordinator
	Leads       func() bool // whether this node serves the coordinator as its leader
	Logger      *slog.Logger
	// Carry restores the tickets and challenges, as the last step of the search for checkpoints. It must be idempotent.
	Carry func(context.Context) error
}

// Restorer restores matches while its node leads the coordinator. It is safe for concurrent use.
type Restorer struct {
	cfg      Config
	giving   sync.RWMutex // write-locked by GiveUp, read-locked by attempt
	progress progress
}

// New makes a Restorer.
func New(cfg Config) *Restorer { return &Restorer{cfg: cfg} }

// Run works until ctx ends, and returns nil.
func (r *Restorer) Run(ctx context.Context) error {
	return duty.Poll{
		Job: duty.MatchRestore, Every: lookEvery, Leads: r.cfg.Leads, Idle: r.forget,
		Step:  func(ctx context.Context) error { return r.report(r.pass(ctx)) },
		Pause: retry.Backoff{Min: time.Second, Max: time.Second}.After,
		Failed: func(err error) {
			r.cfg.Logger.Warn("the restore of correspondence matches is held up; will retry", "error", err)
		},
	}.Run(ctx)
}

// pass makes one attempt at everything that is due.
func (r *Restorer) pass(ctx context.Context) error {
	if r.cfg.Coordinator.Searching() {
		if err := r.search(ctx); err != nil {
			return err
		}
	}
	for due := r.due(); len(due) > 0; {
		done, err := r.attempt(ctx, due[:min(len(due), attemptPage)])
		if err != nil {
			return err
		}
		due = due[done:]
	}
	return nil
}

// search registers the match of every checkpoint, with its players, at the coordinator. It waits for no shard, so that players find their
// matches within moments.
func (r *Restorer) search(ctx context.Context) error {
	err := r.list(ctx, func(ctx context.Context, found []store.Checkpoint) error {
		bound := func(c store.Checkpoint) bool { // true if the coordinator knows the match already, as after an unfinished search
			_, open := r.cfg.Coordinator.MatchTable(c.Match)
			return open
		}
		steps, err := r.steps(ctx, slices.DeleteFunc(slices.Clone(found), bound))
		if err != nil {
			return err
		}
		return each(ctx, boundAtOnce, steps, func(ctx context.Context, step *coordpb.RestoreMatch) error {
			if err := r.cfg.Coordinator.RestoreMatch(ctx, step); !full(err) {
				return err
			}
			return nil
		})
	})
	if err == nil && r.cfg.Carry != nil {
		err = r.cfg.Carry(ctx)
	}
	if err != nil {
		return err
	}
	return r.cfg.Coordinator.RestoreMatch(ctx, &coordpb.RestoreMatch{Finished: true})
}

// list calls f with each page of the checkpoints.
func (r *Restorer) list(ctx context.Context, f func(context.Context, []store.Checkpoint) error) error {
	for after := game.TableID(0); ; {
		ctx, cancel := context.WithTimeout(ctx, stepWithin)
		found, err := r.cfg.Matches.OpenMatches(ctx, r.cfg.Cluster, after, page)
		if err == nil && len(found) > 0 {
			err = f(ctx, found)
		}
		if cancel(); err != nil || len(found) == 0 {
			return err
		}
		after = found[len(found)-1].Match
	}
}

// steps returns the commands that restore these matches. The command for a damaged checkpoint has no spec.
func (r *Restorer) steps(ctx context.Context, found []store.Checkpoint) (steps []*coordpb.RestoreMatch, err error) {
	var players []game.PlayerID
	for _, c := range found {
		step := &coordpb.RestoreMatch{Match: uint64(c.Match), Spec: new(linkpb.CreateTable)}
		// A field of a newer release would halt the coordinator's replicas. The shard judges the checkpoint's state.
		err := proto.UnmarshalOptions{DiscardUnknown: true}.Unmarshal(c.Spec, step.Spec)
		if seats := len(step.Spec.Seats); err != nil || step.Spec.Restores != step.Match || seats == 0 || seats > game.MaxSeats {
			step.Spec = nil
		}
		for _, s := range step.Spec.GetSeats() {
			players = append(players, game.PlayerID(s.Player))
		}
		steps = append(steps, step)
	}
	gone, err := r.departed(ctx, players)
	for _, step := range steps {
		for _, s := range step.Spec.GetSeats() {
			if slices.Contains(gone, game.PlayerID(s.Player)) {
				step.Gone = append(step.Gone, s.Player)
			}
		}
	}
	return steps, err
}

// departed returns the players that resign at a restore. Those with a timed ban may return before their deadlines.
func (r *Restorer) departed(ctx context.Context, players []game.PlayerID) ([]game.PlayerID, error) {
	gone, err := r.cfg.Accounts.Departed(ctx, players)
	if err != nil {
		return gone, err
	}
	suspended, err := r.cfg.Accounts.Suspended(ctx, gone)
	return slices.DeleteFunc(gone, func(p game.PlayerID) bool { return slices.Contains(suspended, p) }), err
}

// attempt requests tables for as long a prefix of the sorted matches as one query covers, and returns its length. It voids the matches
// without a checkpoint. A shard's refusal arrives later, through Refused.
func (r *Restorer) attempt(ctx context.Context, matches []game.TableID) (done int, err error) {
	r.giving.RLock()
	defer r.giving.RUnlock()
	reading, cancel := context.WithTimeout(ctx, stepWithin)
	defer cancel()
	found, err := r.cfg.Matches.OpenMatches(reading, r.cfg.Cluster, matches[0]-1, len(matches))
	if err != nil {
		return 0, err
	}
	if len(found) == len(matches) { // the page is full, so it may not cover the later matches
		reached, _ := slices.BinarySearch(matches, found[len(found)-1].Match+1)
		matches = matches[:reached]
	}
	steps, err := r.steps(reading, slices.DeleteFunc(found, func(c store.Checkpoint) bool { return !has(matches, c.Match) }))
	if err != nil {
		return 0, err
	}
	return len(matches), each(ctx, atOnce, matches, func(ctx context.Context, match game.TableID) error {
		ctx, cancel := context.WithTimeout(ctx, stepWithin)
		defer cancel()
		i := slices.IndexFunc(steps, func(step *coordpb.RestoreMatch) bool { return step.Match == uint64(match) })
		if i < 0 {
			return r.void(ctx, match, Lost)
		}
		return r.order(ctx, steps[i])
	})
}

// order has the coordinator give a match a table, once a shard has room.
func (r *Restorer) order(ctx context.Context, step *coordpb.RestoreMatch) error {
	if step.Spec == nil {
		r.Refused(game.TableID(step.Match), "the checkpoint's list of players is damaged")
		return nil
	}
	for {
		if err := r.cfg.Coordinator.RestoreMatch(ctx, step); !full(err) {
			return err
		}
		if !retry.Sleep(ctx, fullPause) {
			return errors.New("no shard accepts a table")
		}
	}
}

func full(err error) bool {
	return err != nil && game.CodeOf(err, wirepb.Code_INTERNAL) == wirepb.Code_QUEUE_FULL
}

// GiveUp voids a match that waits for a restore, and deletes its checkpoint. The code is UNAVAILABLE if the match has a table.
func (r *Restorer) GiveUp(ctx context.Context, match game.TableID, reason string) error {
	r.giving.Lock()
	defer r.giving.Unlock()
	if _, ok := r.cfg.Coordinator.Stranded(match); !ok {
		return game.Errorf(wirepb.Code_UNAVAILABLE, "match %v is being restored: try again", match)
	}
	return r.void(ctx, match, reason)
}

// void ends a match without a table. The database comes first, so that nothing settles after the players have been freed.
// A match that has its result keeps it.
func (r *Restorer) void(ctx context.Context, match game.TableID, reason string) error {
	m, ok := r.cfg.Coordinator.Stranded(match)
	if !ok {
		return nil
	}
	if err := r.storeVoid(ctx, match, m, reason); err != nil {
		return err
	}
	return r.cfg.Coordinator.RestoreMatch(ctx, &coordpb.RestoreMatch{Match: uint64(match), Finished: true})
}

// storeVoid writes a voided match's event for the backend and its result for the players.
func (r *Restorer) storeVoid(ctx context.Context, match game.TableID, m state.Stranded, reason string) error {
	now := time.Now()
	result := store.MatchResult{Match: match, Ended: now}
	for _, s := range m.Seats {
		result.Players = append(result.Players, game.PlayerID(s.Player))
	}
	totals := make([]int64, len(m.Seats))
	var summary, view error
	result.Summary, summary = proto.Marshal(&wirepb.Match{
		Id: uint64(match), State: wirepb.Match_FINISHED, Game: m.Game, Queue: m.Queue, Seats: m.Seats, Totals: totals,
		Ending: wirepb.Ending_ENDING_VOIDED, Reason: reason, EndedUnixMs: now.UnixMilli(),
	})
	result.View, view = proto.Marshal(&wirepb.TableView{
		Opened: &wirepb.Opened{Game: m.Game, Seats: m.Seats, Match: uint64(match)}, Totals: totals, AutoPlay: make([]bool, len(m.Seats)),
		RoundEnded: true, Released: true, Voided: true, Ending: wirepb.Ending_ENDING_VOIDED, Reason: reason,
	})
	if err := errors.Join(summary, view); err != nil {
		return fmt.Errorf("restore: the result of match %d: %w", uint64(match), err)
	}
	if err := r.cfg.VoidRound(ctx, store.VoidedRound{Cluster: r.cfg.Cluster, Table: match, BackendKey: m.Key, Reason: reason}); err != nil {
		return err
	}
	if err := r.cfg.Matches.FinishMatch(ctx, r.cfg.Cluster, result); err != nil {
		return err
	}
	r.cfg.Logger.Warn("correspondence match voided instead of restored", "match", uint64(match), "reason", reason)
	return nil
}

// Preview counts the matches of a shard that have a checkpoint, and those that lack one.
func (r *Restorer) Preview(ctx context.Context, shard game.GroupID) (saved, unsaved int, err error) {
	matches := r.cfg.Coordinator.MatchesOn(shard)
	if len(matches) == 0 {
		return 0, 0, nil
	}
	err = r.list(ctx, func(_ context.Context, found []store.Checkpoint) error {
		for _, c := range found {
			if _, is := slices.BinarySearch(matches, c.Match); is {
				saved++
			}
		}
		return nil
	})
	return saved, len(matches) - saved, err
}

// each calls f for up to limit items at a time, until the first error.
func each[T any](ctx context.Context, limit int, items []T, f func(context.Context, T) error) error {
	running, ctx := errgroup.WithContext(ctx)
	running.SetLimit(limit)
	for _, item := range items {
		running.Go(func() error {
			if err := ctx.Err(); err != nil {
				return err
			}
			return f(ctx, item)
		})
	}
	return running.Wait()
}
