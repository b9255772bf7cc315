package hosting

import (
	"context"
	"errors"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator"
	"teahouse/node/membership/roster"
	"teahouse/node/runtime/remote"
	"teahouse/node/runtime/service"
	"teahouse/node/shard"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/process/tracing"
	"teahouse/pkg/wire/wirepb"
)

// coordinatorGroup adapts the coordinator to the ingress.
type coordinatorGroup struct {
	*coordinator.Coordinator
	groups *Groups
}

func (g coordinatorGroup) Request(from string, req *linkpb.Request, reply func(*linkpb.Response)) {
	if handle := g.groups.handlers[req.Method]; handle != nil {
		handle(from, req, reply)
		return
	}
	g.Handle(from, req, reply)
}

// SessionClosed does nothing: gateways report their connected players to the coordinator with cluster.present.
func (g coordinatorGroup) SessionClosed(string, *linkpb.SessionClosed) {}

// shardGroup adapts a shard to the ingress.
type shardGroup struct {
	*shard.Shard
	groups *Groups
}

func (g shardGroup) Request(from string, req *linkpb.Request, reply func(*linkpb.Response)) {
	if handle := g.groups.handlers[req.Method]; handle != nil {
		handle(from, req, reply)
		return
	}
	g.Handle(from, req, reply)
}

// ToShard passes a request to this node's replica of the shard that it addresses.
func (g *Groups) ToShard(from string, req *linkpb.Request, reply service.Reply) {
	id := game.GroupID(req.Group)
	if req.Table != 0 {
		id = game.TableID(req.Table).Shard()
	}
	if sh := g.Shard(id); sh != nil {
		sh.Handle(from, req, reply)
		return
	}
	reply(service.Refuse(wirepb.Code_NOT_LEADER, "no such group on this node"))
}

func (g shardGroup) SessionClosed(_ string, m *linkpb.SessionClosed) { g.Shard.SessionClosed(m) }

// Local returns a group's handler on this node, for calls that need no link; nil if there is none.
func (g *Groups) Local(group game.GroupID) remote.Handler {
	if group == game.Coordinator {
		return coordinatorGroup{g.coord, g}.Request
	}
	if sh := g.Shard(group); sh != nil {
		return shardGroup{sh, g}.Request
	}
	return nil
}

// Call sends a request to a group's leader and decodes the answer.
func (g *Groups) Call(ctx context.Context, group game.GroupID, method string, table uint64, req, resp proto.Message) error {
	return g.CallInOrder(ctx, group, method, table, req, resp, func() {})
}

// CallInOrder is Call for pipelined requests. It calls sent each time the request has been handed to a leader; see
// remote.Peers.CallInOrder.
func (g *Groups) CallInOrder(ctx context.Context, group game.GroupID, method string, table uint64, req, resp proto.Message, sent func()) error {
	payload, err := proto.Marshal(req)
	if err != nil {
		return err
	}
	r, err := g.peers.CallInOrder(ctx, group, &linkpb.Request{Method: method, Table: table, Group: uint32(group), Payload: payload, Trace: tracing.From(ctx)}, sent)
	if err != nil {
		return err
	}
	if err := service.Refusal(method, r); err != nil {
		return err
	}
	return proto.Unmarshal(r.Payload, resp)
}

// Transfer implements coordinator.Config.Transfer.
func (g *Groups) Transfer(ctx context.Context, shard game.GroupID, step *linkpb.Transfer, done func(*linkpb.TransferReply, error)) {
	go func() { // ends with ctx
		reply := new(linkpb.TransferReply)
		err := g.Call(ctx, shard, link.MethodTransfer, 0, step, reply)
		done(reply, err)
	}()
}

// OtherVoters returns the voters of a group apart from this node. A voter that has left the member list counts, and never answers.
func (g *Groups) OtherVoters(id game.GroupID) (voters []shard.Voter) {
	unreachable := func(context.Context, *linkpb.Request) (*linkpb.Response, error) {
		return nil, errors.New("the voter is not a member of the cluster")
	}
	group, ok := g.raft.Group(raftgroup.GroupID(id))
	if !ok { // the replica is stopping, and must not count as a majority by itself
		return []shard.Voter{unreachable}
	}
	names := make(map[raftgroup.ServerID]string)
	for name, server := range roster.Servers(g.View().Members) {
		names[server] = name
	}
	for _, m := range group.Status().Members {
		switch name, listed := names[m.ID]; {
		case !m.Voter || m.ID == g.server:
		case !listed:
			voters = append(voters, unreachable)
		default:
			voters = append(voters, func(ctx context.Context, req *linkpb.Request) (*linkpb.Response, error) {
				return g.peers.Ask(ctx, name, req)
			})
		}
	}
	return voters
}
