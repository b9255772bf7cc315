package shard

import (
	"cmp"
	"context"
	"slices"
	"time"

	"teahouse/node/table"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// settle writes a finished hand to the database; it is idempotent. transcribed, if not nil, is stored instead of the archive.
func (s *Shard) settle(ctx context.Context, r store.HandResult, transcribed []byte) error {
	if r.Hash = table.Hash(r); transcribed != nil {
		r.Archive = transcribed
	}
	r.Finished = s.cfg.Now()
	err := s.cfg.Results.Settle(ctx, r)
	if game.CodeOf(err, wirepb.Code_INTERNAL) == wirepb.Code_TABLE_GONE { // no retry can succeed, and the table must be able to end
		s.cfg.Logger.Info("hand discarded: the coordinator has voided its table", "table", r.Key.Table.String(), "hand", r.Key.Hand)
		return nil
	}
	return err
}

// ratingChanges reads what a settled hand has done to the ratings, for its Settled command. It asks the database because an earlier
// leader may have settled the hand.
func (s *Shard) ratingChanges(ctx context.Context, r store.HandResult) (all []*wirepb.RatingChange, err error) {
	if len(r.Totals) == 0 {
		return nil, nil
	}
	changes, err := s.cfg.Results.RatingChanges(ctx, r.Key)
	if !slices.ContainsFunc(changes, func(c *store.RatingChange) bool { return c != nil }) {
		return nil, err
	}
	for _, c := range changes {
		c = cmp.Or(c, &store.RatingChange{})
		all = append(all, &wirepb.RatingChange{Before: c.Before, After: c.After})
	}
	return all, nil
}

// voidedRound describes, for the database, a voided round or an open table that has closed. For any other table it returns nil.
func voidedRound(cluster string, t *table.Table) *store.VoidedRound {
	closed := t.Closing()
	if !t.Voided() && closed == nil {
		return nil
	}
	v := t.Summary()
	r := &store.VoidedRound{Cluster: cluster, Table: t.MatchID(), Reason: v.GetReason(), JSON: game.TraitsOf(t.Game()).JSON, Aborted: v.GetAborted(), Closed: closed}
	r.Ending, r.View, r.BackendKey = t.Conclusion()
	return r
}

// outage is a series of failures. It is logged only when it begins and when it ends, because the
// database may be down for an hour with hundreds of hands waiting.
type outage struct {
	what     string
	failures int
	since    time.Time
}

func (t *outage) failed(cfg *Config, key jobKey, err error) {
	if t.failures++; t.failures == 1 {
		t.since = cfg.Now()
		cfg.Logger.Warn(t.what+" failed; will retry", "table", key.table.String(), "hand", key.hand, "error", err)
	}
}

// over ends the series, after a success. It reports whether the series was long enough to indicate an outage of the
// callee, rather than a few sporadic failures.
func (t *outage) over(cfg *Config) bool {
	if t.failures == 0 {
		return false
	}
	cfg.Logger.Info(t.what+" recovered", "failures", t.failures, "after", cfg.Now().Sub(t.since))
	long := t.failures >= cfg.SettleAtOnce
	t.failures = 0
	return long
}
