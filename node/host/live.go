package host

import (
	"context"
	"time"

	"teahouse/node/membership/hosting"
	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/process/status"
	"teahouse/pkg/wire/wirepb"
)

// maxLiveTables is the most tables per shard that live returns, whatever the request asks for.
const maxLiveTables = 100

// live reports this node's state to a gateway's dashboard. Each gateway with an open dashboard asks at most once a second.
func (n *node) live(c service.Call[linkpb.Live]) {
	err := n.lookup.Answer(c.Reply, func(reply func(*linkpb.Response)) {
		reply(service.OK(n.lively(min(int(c.Body.Tables), maxLiveTables))))
	})
	if err != nil {
		c.Reply(service.Refuse(wirepb.Code_BUSY, "too many lookups in progress: retry shortly"))
	}
}

func (n *node) lively(tables int) *linkpb.LiveReply {
	process, raft := status.Now(), n.raft.Counters()
	out := &linkpb.LiveReply{
		CpuMs: uint64(process.CPUMS), HeapBytes: process.HeapBytes, Syncs: raft.Syncs, SyncedUs: raft.Synced.SumUS, FreeBytes: n.space.Free(),
		Stores: n.stores(), Gateways: n.traffic.Live(),
	}
	live := func(group *raftgroup.Group) *linkpb.LiveGroup {
		st := group.Status()
		return &linkpb.LiveGroup{
			Group: uint32(st.ID), Term: st.Term, Applied: st.Applied, Last: st.LastIndex, Serves: st.Leading && n.member.Serves(group), Votes: hosting.Votes(st, n.server), Halted: st.Halted != "",
		}
	}
	if group, ok := n.raft.Group(raftgroup.Coordinator); ok {
		g := live(group)
		if out.Groups = append(out.Groups, g); g.Serves {
			out.Waiting, out.Nodes = uint32(n.coord.Counts().Waiting), n.member.Placed(group)
		}
	}
	for _, r := range n.member.Replicas() {
		g, own := live(r.Group), r.Shard.Status()
		g.Tables, g.Matches, g.Unsettled = uint32(own.Tables-own.Ended), uint32(own.Matches-own.EndedMatches), uint32(own.Unsettled)
		if out.Groups = append(out.Groups, g); g.Serves {
			out.Tables = append(out.Tables, r.Shard.Live(tables)...)
		}
	}
	return out
}

func (n *node) stores() *linkpb.Stores {
	out := &linkpb.Stores{Database: n.db.Problem(), DatabaseBehind: n.db.Behind()}
	if n.redis != nil {
		out.Redis = n.redis.Stats().Problem
	}
	return out
}

// relayWithin limits how long a node tries to relay a presence report; the gateway sends another soon.
const relayWithin = time.Second

// present handles a gateway's report of which players are connected. A gateway that cannot reach the coordinator's leader sends it to
// any other node, which relays it: players must not lose their tickets because of one broken link.
func (n *node) present(from string, req *linkpb.Request, reply func(*linkpb.Response)) {
	n.coord.Handle(from, req, func(refusal *linkpb.Response) {
		if refusal.Code != wirepb.Code_NOT_LEADER {
			reply(refusal)
			return
		}
		err := n.pool.Answer(reply, func(reply func(*linkpb.Response)) {
			ctx, cancel := context.WithTimeout(context.Background(), relayWithin)
			defer cancel()
			r, err := n.peers.Call(ctx, game.Coordinator, &linkpb.Request{Method: link.MethodRelay, Payload: req.Payload})
			if err != nil {
				r = refusal
			}
			reply(&linkpb.Response{Code: r.Code, Detail: r.Detail, Payload: r.Payload})
		})
		if err != nil {
			reply(refusal)
		}
	})
}
