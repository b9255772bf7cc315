package membership

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"

	"teahouse/node/membership/handover"
	"teahouse/node/membership/hosting"
	"teahouse/node/membership/roster"
	"teahouse/node/runtime/service"
	"teahouse/node/runtime/workers"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// aligner changes the members of the groups that this node leads.
type aligner struct {
	groups      *hosting.Groups
	raft        *raftgroup.Host
	roster      *roster.Roster
	leaderships *handover.Leaderships
	pool        *workers.Pool
	log         *slog.Logger

	aligning sync.Map // ids of the groups whose members are being changed
}

// align takes one step towards the wanted members in a group that this node leads.
func (a *aligner) align(ctx context.Context, id game.GroupID) (*linkpb.AlignReply, error) {
	group, ok := a.raft.Group(raftgroup.GroupID(id))
	if !ok {
		return nil, raftgroup.ErrNotLeader
	}
	// Only one call at a time may read the member list and take a step. A late step would undo the changes made for a newer list,
	// and no later check would notice.
	if _, busy := a.aligning.LoadOrStore(id, true); busy {
		return nil, raftgroup.ErrBusy
	}
	defer a.aligning.Delete(id)
	term := group.State().Term
	v := a.roster.View()
	want := v.Wanted(id)
	if len(want) == 0 {
		return nil, fmt.Errorf("host: no node is assigned to group %d", id)
	}
	if why := a.leaderships.UnpreparedMember(ctx, group, want, v.Members); why != "" {
		return &linkpb.AlignReply{Waiting: why}, nil
	}
	if group.State().Term != term { // another node may have led it meanwhile
		return nil, raftgroup.ErrNotLeader
	}
	change, err := group.Align(ctx, want)
	if err != nil {
		return nil, err
	}
	if change.Changes() {
		a.log.Info("members changed", "group", id, "change", change)
	}
	if change.Kind == raftgroup.MoveLeader {
		return &linkpb.AlignReply{Waiting: a.leaderships.TransferToRemaining(ctx, group, want)}, nil
	}
	reply := &linkpb.AlignReply{Done: change.Kind == raftgroup.NoChange, Waiting: change.Why}
	if sh := a.groups.Shard(id); sh != nil {
		st := sh.Status()
		reply.Busy = st.Tables > 0 || st.Matches > 0 || st.Unsettled > 0 || st.Waiting > 0
	}
	return reply, nil
}

// alignShard handles cluster.align for a shard. It refuses to act on a member list that is older than the
// caller's.
func (a *aligner) alignShard(c service.Call[linkpb.Align]) {
	m, reply := c.Body, c.Reply
	if a.roster.View().Members.GetNumber() < m.Members {
		reply(&linkpb.Response{Code: wirepb.Code_BUSY, Detail: "stale member list"})
		return
	}
	err := a.pool.Submit(func() {
		ctx, cancel := context.WithTimeout(context.Background(), alignTimeout)
		defer cancel()
		var out *linkpb.AlignReply
		err := panics.Try(func() (err error) {
			out, err = a.align(ctx, game.GroupID(c.Request.Group))
			return err
		})
		switch {
		case errors.Is(err, raftgroup.ErrNotLeader), errors.Is(err, raftgroup.ErrStopped):
			reply(&linkpb.Response{Code: wirepb.Code_NOT_LEADER})
		case err != nil:
			reply(&linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: err.Error()})
		default:
			reply(service.OK(out))
		}
	})
	if err != nil {
		reply(&linkpb.Response{Code: wirepb.Code_BUSY, Detail: err.Error()})
	}
}
