package membership

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/placement"
	"teahouse/node/runtime/service"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	// loseWithin limits one attempt to abandon a shard. It is long, because stopping halfway is the worst case: players are freed,
	// and their table could come back.
	loseWithin = time.Minute
	// begunAfter is how long the operator waits for the result. After that, the reply only confirms that the work has begun.
	begunAfter = 2 * time.Second
	// losesAtOnce is how many tables are voided concurrently.
	losesAtOnce = 16
)

// refuseLost returns why a shard cannot be abandoned, or "". Its replicas may still come back with all acknowledged writes.
func (o *operations) refuseLost(id game.GroupID) string {
	leader, gone := o.peers.Leader(id), o.health.leaderlessFor(id)
	switch {
	case !slices.ContainsFunc(o.coord.View().Shards, func(s coordinator.Shard) bool { return s.ID == id }):
		return "" // already abandoned
	case leader != "":
		return fmt.Sprintf("shard %d is not lost: %s leads it", id, leader)
	case gone < o.giveUpAfter:
		return fmt.Sprintf("shard %d has had no leader for %v; it can be abandoned after %v without one", id, gone.Round(time.Second), o.giveUpAfter)
	}
	return ""
}

// startAbandon abandons a shard whose disks are gone, in a background job. done is called when that finishes, or after begunAfter.
func (o *operations) startAbandon(id game.GroupID, done func(*linkpb.Response)) {
	var once sync.Once
	answer := func(r *linkpb.Response) { once.Do(func() { done(r) }) }
	err := o.pool.Submit(func() {
		ctx, cancel := context.WithTimeout(context.Background(), loseWithin)
		defer cancel()
		defer time.AfterFunc(begunAfter, func() { answer(&linkpb.Response{}) }).Stop()
		if err := panics.Try(func() error { return o.abandonShard(ctx, id) }); err != nil {
			o.log.Error("cannot abandon a shard yet; repeat admin lost", "shard", id, "error", err)
			answer(&linkpb.Response{Code: wirepb.Code_BUSY, Detail: fmt.Sprintf("shard %d is not abandoned yet: %v", id, err)})
			return
		}
		o.log.Warn("shard abandoned", "shard", id)
		answer(&linkpb.Response{})
	})
	if err != nil {
		answer(&linkpb.Response{Code: wirepb.Code_BUSY, Detail: err.Error()})
	}
}

// previewLoss answers a dry run with the effects of abandoning a shard.
func (o *operations) previewLoss(id game.GroupID, group *raftgroup.Group, reply func(*linkpb.Response)) {
	err := o.lookup.Answer(reply, func(reply func(*linkpb.Response)) {
		ctx, cancel := context.WithTimeout(context.Background(), begunAfter)
		defer cancel()
		saved, unsaved, err := o.restorer.Preview(ctx, id)
		if err != nil {
			reply(service.Refuse(wirepb.Code_UNAVAILABLE, "cannot tell which matches of shard %d have a checkpoint: the database has not answered", id))
			return
		}
		out := o.placed(group)
		out.Loss = &linkpb.Loss{Voided: uint32(len(o.coord.Tables(id)) + unsaved), Restored: uint32(saved)}
		reply(service.OK(out))
	})
	if err != nil {
		reply(service.Refuse(wirepb.Code_BUSY, "%s", err.Error()))
	}
}

// abandonShard voids a shard's live tables, leaves its correspondence matches to the restore, and closes the shard. Each step is derived
// from the log, so the next leader can continue. If ctx ends, the error says what is left. The database is written first, so that
// returning replicas cannot settle a hand of a voided table.
func (o *operations) abandonShard(ctx context.Context, id game.GroupID) error {
	tick := time.NewTicker(arrangeEvery)
	defer tick.Stop()
	for {
		v := o.coord.View()
		i := slices.IndexFunc(v.Shards, func(s coordinator.Shard) bool { return s.ID == id })
		if i < 0 {
			return nil
		}
		tables := o.coord.Tables(id)
		err := o.abandonStep(ctx, v, v.Shards[i], tables)
		if err != nil {
			select {
			case <-tick.C:
			case <-ctx.Done():
			}
		}
		if ctx.Err() != nil || !o.groups.ServesCoordinator() {
			return fmt.Errorf("%d tables are left: %w", len(tables), cmp.Or(err, ctx.Err(), raftgroup.ErrNotLeader))
		}
	}
}

// abandonStep takes the next step of abandonShard.
func (o *operations) abandonStep(ctx context.Context, v coordinator.View, s coordinator.Shard, tables []game.TableID) error {
	plan, members := o.coord.Planned()
	open := slices.ContainsFunc(plan.Shards, func(p placement.Shard) bool { return p.ID == uint32(s.ID) && !p.Retiring })
	switch {
	case v.Replacing != nil && slices.Contains(v.Replacing.Groups, s.ID): // a disk replacement waits for this shard, and blocks others
		return logged(ctx, func(done func(*linkpb.Response)) { o.coord.Replaced(v.Replacing.Server, s.ID, done) })
	case s.Arranging != 0: // a reconfiguration is pending that the lost shard can never finish; log it as done
		return logged(ctx, func(done func(*linkpb.Response)) { o.coord.Arranged(s.ID, s.Arranging, done) })
	case open: // retire it, so that it gets no new tables
		return logged(ctx, func(done func(*linkpb.Response)) {
			o.coord.Arrange(placement.Step{Retire: uint32(s.ID)}, members, done)
		})
	case len(tables) > 0:
		return o.voidTables(ctx, tables)
	}
	if matches := o.coord.MatchesOn(s.ID); len(matches) > 0 {
		return o.coord.Strand(ctx, s.ID, matches)
	}
	return logged(ctx, func(done func(*linkpb.Response)) { o.coord.Arrange(placement.Step{Close: uint32(s.ID)}, members, done) })
}

// logged proposes a command through put and waits for its outcome. After an error, such as the end of ctx, it may still be applied.
func logged(ctx context.Context, put func(done func(*linkpb.Response))) error {
	outcome := make(chan *linkpb.Response, 1)
	put(func(r *linkpb.Response) { outcome <- r })
	select {
	case r := <-outcome:
		return service.Refusal("the coordinator's log", r)
	case <-ctx.Done():
		return ctx.Err()
	}
}

// voidTables voids tables, several at a time.
func (o *operations) voidTables(ctx context.Context, tables []game.TableID) error {
	var running errgroup.Group
	running.SetLimit(losesAtOnce)
	for _, id := range tables {
		running.Go(func() error {
			if err := o.void(ctx, o.cluster, id); err != nil {
				return err
			}
			return logged(ctx, func(done func(*linkpb.Response)) { o.coord.GiveUp(id, done) })
		})
	}
	return running.Wait()
}
