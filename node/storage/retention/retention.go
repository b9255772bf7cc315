// Package retention deletes expired data: on one node at a time, in small batches, while the cluster is serving.
//
//	k, err := retention.New(retention.Config{Store: store, Leads: leads, Known: known, Limits: policy.InForce})
//	err = k.Run(ctx)          // on every node; only the coordinator's leader does the work
//	counts, err := k.Due(ctx) // what would be deleted now
//
// The retention periods belong to the cluster: a Policy derives them from the settings of all nodes.
//
// A pass covers all kinds of data once a day. Each batch is a transaction that first checks that no leader with a higher term has
// started deleting, which fences a replaced leader. If a leader dies during a batch, that is rolled back, and the next leader starts a
// new pass. Deleting never changes a player's points or rating, which are stored as separate sums.
//
// The first pass is delayed: shards repeat the settlements that they have not seen confirmed, and must still find those results.
//
// The package depends on no concrete database. node/host wires it.
package retention

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"strings"
	"sync"
	"time"

	"teahouse/node/runtime/duty"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// kind is a kind of data that expires. One without a default retention is deleted when its own lifetime ends.
type kind struct {
	what         string
	usual, least int // default and minimum retention, in days
	lasts        time.Duration
}

func kinds() []kind {
	return []kind{
		{what: store.OldArchives, usual: 90, least: 1},
		{what: store.OldHands, usual: 400, least: 30},                     // a shard that returns repeats its settlements, and must find them stored
		{what: store.OldDailies, usual: 90, least: 2},                     // today's hand may be finished tomorrow, and carries the streak
		{what: store.OldDays, usual: 400, least: 70},                      // leaderboards show at least the last month
		{what: store.OldVisits, lasts: token.GuestAbsence + 48*time.Hour}, // with a margin, because a visit is saved only once a day
		{what: store.OldRevocations, usual: 400, least: 1},                // a guest may still return to a correspondence match with an expired token
		{what: store.OldGuests, usual: 90, least: 31},                     // their tokens last for 30 days
		{what: store.OldLogins, lasts: token.AccountLifetime},
		{what: store.OldNames},
		{what: store.OldAccounts},
		{what: store.OldDeeds, usual: 400, least: 1},
		{what: store.OldReports, usual: 400, least: 1},
		{what: store.OldComplaints, usual: 400, least: 1},
		{what: store.OldLines, usual: 90, least: 1},
		{what: store.OldTalks, usual: 400, least: 91},  // message numbers then restart, so no client may still know one: a login lasts 90 days
		{what: store.OldMatches, usual: 90, least: 30}, // a shard that comes back must find that its match has ended
		{what: store.OldMutes},
		{what: store.OldAnnouncements},
	}
}

const (
	// lookEvery is how often a node checks whether it leads.
	lookEvery = 10 * time.Second
	// passEvery is the time from the end of one pass to the next.
	passEvery = 24 * time.Hour
	// again is the time from a failed pass to the next.
	again = 10 * time.Minute
	// batch is how many rows a transaction examines.
	batch = 200
	// rest is the pause after a batch, as a multiple of the batch's duration. So deleting takes at most a tenth of the time.
	rest = 9
)

type Config struct {
	Store store.Retention // required
	// Leads says whether this node leads the coordinator, and since which term. Required.
	Leads func() (term uint64, leading bool)
	// Known reports whether the cluster still remembers a guest, who is online or was recently. Required.
	Known func(game.PlayerID) bool
	// Limits returns the cluster's retention periods. Default: Defaults.
	Limits func(context.Context) (Limits, error)
	Delay  time.Duration    // from the start of a leadership term to the first pass, default 10 min
	Now    func() time.Time // default time.Now
	Logger *slog.Logger     // default none
}

// Keeper deletes the expired data.
type Keeper struct {
	cfg Config

	mu    sync.Mutex
	stats Stats
	tally *tally // the counts of the latest dry run; nil = there is none, or it has ended
}

// Stats counts since the start of the process.
type Stats struct {
	Gone   map[string]int64 `json:"gone"`   // deleted rows, by kind
	Passes uint64           `json:"passes"` // completed passes
	Failed uint64           `json:"failed"`
	Last   time.Time        `json:"last,omitzero"` // end of the last completed pass; zero = there was none
}

// New validates cfg and returns a Keeper.
func New(cfg Config) (*Keeper, error) {
	if cfg.Store == nil || cfg.Leads == nil || cfg.Known == nil {
		return nil, errors.New("retention: store, leads and known are required")
	}
	if cfg.Delay == 0 {
		cfg.Delay = 10 * time.Minute
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	if cfg.Limits == nil {
		cfg.Limits = func(context.Context) (Limits, error) { return Defaults(), nil }
	}
	return &Keeper{cfg: cfg, stats: Stats{Gone: make(map[string]int64)}}, nil
}

// Stats returns the current counters.
func (k *Keeper) Stats() Stats {
	k.mu.Lock()
	defer k.mu.Unlock()
	s := k.stats
	s.Gone = maps.Clone(s.Gone)
	return s
}

// Run deletes expired data while this node leads, until ctx ends.
func (k *Keeper) Run(ctx context.Context) error {
	var term, ledIn uint64 // Raft terms: the current one, and the one that the store was last told of
	var due time.Time      // when the next pass is due, by the monotonic clock
	leads := func() (leading bool) {
		term, leading = k.cfg.Leads()
		return leading
	}
	step := func(ctx context.Context) error {
		if ledIn != term {
			err := k.cfg.Store.Reign(ctx, term)
			duty.Retention.End(ctx, err)
			if err != nil {
				k.cfg.Logger.Debug("expired data is not deleted yet", "error", err)
				return err
			}
			ledIn, due = term, time.Now().Add(k.cfg.Delay)
		}
		if time.Now().Before(due) {
			return nil
		}
		err := duty.Retention.Do(ctx, func(ctx context.Context) error { return k.pass(ctx, term) })
		due = time.Now().Add(passEvery)
		if err != nil && ctx.Err() == nil && !errors.Is(err, store.ErrReplaced) {
			due = time.Now().Add(again)
			k.cfg.Logger.Warn("cannot delete all expired data; will retry", "after", again, "error", err)
		}
		return err
	}
	idle := func() {
		ledIn = 0
		duty.Retention.Forget(ctx)
	}
	return duty.Poll{Every: lookEvery, Leads: leads, Step: step, Idle: idle}.Run(ctx)
}

// pass deletes all data that has expired.
func (k *Keeper) pass(ctx context.Context, term uint64) error {
	err := k.each(ctx, store.Expiry{Term: term}, func(what string, out store.Expired, took time.Duration) error {
		k.mu.Lock()
		k.stats.Gone[what] += out.Gone
		k.mu.Unlock()
		if now, leading := k.cfg.Leads(); !leading || now != term {
			return store.ErrReplaced
		}
		retry.Sleep(ctx, rest*took)
		return ctx.Err()
	})
	k.mu.Lock()
	defer k.mu.Unlock()
	if err != nil {
		k.stats.Failed++
		return err
	}
	k.stats.Passes++
	k.stats.Last = k.cfg.Now()
	k.cfg.Logger.Info("expired data deleted", "since the start", k.stats.Gone)
	return nil
}

// Count is how much of one kind of data would be deleted now.
type Count struct {
	What string
	Days int // its retention; 0 = until its own lifetime ends
	Due  int64
	More bool // the count is incomplete
}

// Kept lists the kinds of data that expire, without counting them.
func (k *Keeper) Kept(ctx context.Context) ([]Count, error) {
	limits, err := k.cfg.Limits(ctx)
	return expiring(limits), err
}

func expiring(l Limits) (all []Count) {
	for _, one := range kinds() {
		if one.expires(l) {
			all = append(all, Count{What: one.what, Days: l.Days[one.what]})
		}
	}
	return all
}

func (k kind) expires(l Limits) bool { return k.usual == 0 || l.Days[k.what] != 0 }

// walk is a position in the batches of all kinds.
type walk struct {
	now    time.Time
	expiry store.Expiry
	kinds  []kind // those that are left; the first has the next batch
}

func (k *Keeper) newWalk(e store.Expiry) *walk {
	e.Limit, e.Known = batch, k.cfg.Known
	return &walk{now: k.cfg.Now(), expiry: e, kinds: kinds()}
}

// advance runs the next batch of a walk that has not ended, or skips a kind that is kept forever. After an error the walk is where it was.
func (k *Keeper) advance(ctx context.Context, w *walk, l Limits) (out store.Expired, err error) {
	one := w.kinds[0]
	w.expiry.What, w.expiry.Before = one.what, w.now.AddDate(0, 0, -l.Days[one.what]).Add(-one.lasts)
	if one.expires(l) {
		out, err = k.cfg.Store.Expire(ctx, w.expiry)
	}
	switch {
	case err != nil:
	case out.More:
		w.expiry.After = out.After
	default:
		w.expiry.After, w.kinds = 0, w.kinds[1:]
	}
	return out, err
}

// each runs all batches, each by the limits of its moment, and passes their outcomes to f.
func (k *Keeper) each(ctx context.Context, e store.Expiry, f func(what string, out store.Expired, took time.Duration) error) (incomplete error) {
	for w := k.newWalk(e); len(w.kinds) > 0; {
		began := time.Now()
		limits, err := k.cfg.Limits(ctx)
		if err != nil {
			return err
		}
		if len(limits.Awaited) > 0 {
			incomplete = fmt.Errorf("the --keep of %s is unknown; upgrade, start or drain each such node", strings.Join(limits.Awaited, ", "))
		}
		out, err := k.advance(ctx, w, limits)
		if err != nil {
			return err
		}
		if err := f(w.expiry.What, out, time.Since(began)); err != nil {
			return err
		}
	}
	return incomplete
}
