package revocation

import (
	"context"
	"errors"
	"log/slog"
	"sync/atomic"
	"time"

	"teahouse/node/runtime/duty"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/store"
)

// The keys under which this package stores numbers (marks) in the database.
const (
	// savedMark is the number up to which all revocations are saved.
	savedMark = "revocations_saved"
	// sinceMark is the Unix time in ms from which the coordinator keeps every revocation until it is saved; 0 = it does not yet.
	sinceMark = "revocations_since"
)

const (
	saveEvery  = 200 * time.Millisecond
	saveWithin = 10 * time.Second // timeout for one batch
	// flushWithin limits how long a logout waits for a database that hangs.
	flushWithin = time.Second
	maxFlushes  = 1 << 14
)

var errNotSaved = errors.New("revocation: the database is too slow")

// KeeperConfig describes a Keeper. All fields are required.
type KeeperConfig struct {
	Marks  store.Marks
	Save   func(ctx context.Context, mark string, list []token.Revocation) error // stores revocations, and raises the mark
	List   func(after uint64) *linkpb.RevokedReply                               // the next revocations in this node's replica of the coordinator
	Leads  func() bool                                                           // whether this node serves as the coordinator's leader
	Logger *slog.Logger
}

// Keeper saves the coordinator's revocations to the database. It is safe for concurrent use.
type Keeper struct {
	cfg     KeeperConfig
	saved   atomic.Uint64
	flushes chan func(error)
	wake    chan struct{} // capacity 1; signaled after a send to flushes
	sealed  bool          // sinceMark is set; owned by Run
}

// NewKeeper makes a Keeper.
func NewKeeper(cfg KeeperConfig) *Keeper {
	return &Keeper{cfg: cfg, flushes: make(chan func(error), maxFlushes), wake: make(chan struct{}, 1)}
}

// Saved returns a number up to which the database has all revocations.
func (k *Keeper) Saved() uint64 { return k.saved.Load() }

// Flush calls done exactly once, from any goroutine: when all revocations so far are saved, or else within flushWithin with an
// error. It does not block.
func (k *Keeper) Flush(done func(error)) {
	timer := time.AfterFunc(flushWithin, func() { done(errNotSaved) })
	select {
	case k.flushes <- func(err error) {
		if timer.Stop() {
			done(err)
		}
	}:
	default: // the queue is full, so the timer will call done
	}
	select {
	case k.wake <- struct{}{}:
	default:
	}
}

// Run works until ctx ends, and returns nil.
func (k *Keeper) Run(ctx context.Context) error {
	return duty.Poll{
		Every: saveEvery, Wake: k.wake, Leads: k.cfg.Leads, Step: k.flush,
		Failed: func(err error) {
			k.cfg.Logger.Warn("cannot save revoked logins to the database; retrying", "error", err)
		},
	}.Run(ctx)
}

// flush saves, and answers the calls of Flush that were made before it began.
func (k *Keeper) flush(ctx context.Context) error {
	waiting := len(k.flushes)
	err := k.save(ctx)
	for range waiting {
		done := <-k.flushes
		done(err)
	}
	return err
}

// save brings the database up to date.
func (k *Keeper) save(ctx context.Context) error {
	for more := len(k.cfg.List(k.Saved()).Revocations) > 0; more; {
		var err error
		if more, err = k.saveBatch(ctx); err != nil {
			return err
		}
	}
	if k.sealed {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, saveWithin)
	defer cancel()
	since, err := k.cfg.Marks.Mark(ctx, sinceMark)
	if err == nil && since == 0 {
		err = k.cfg.Marks.RaiseMark(ctx, sinceMark, time.Now().UnixMilli())
	}
	k.sealed = err == nil
	return err
}

// saveBatch continues from the database's mark, so it also repeats what a failover of the database has lost.
func (k *Keeper) saveBatch(ctx context.Context) (more bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, saveWithin)
	defer cancel()
	mark, err := k.cfg.Marks.Mark(ctx, savedMark)
	if err != nil {
		return false, err
	}
	saved := uint64(mark)
	next := k.cfg.List(saved)
	var list []token.Revocation
	for _, m := range next.Revocations {
		list, saved = append(list, decode(m, uint64(time.Now().UnixMilli()))), m.Number
	}
	if err := k.cfg.Save(ctx, savedMark, list); err != nil {
		return false, err
	}
	k.saved.Store(saved)
	return next.More, nil
}
