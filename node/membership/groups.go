package membership

import (
	"teahouse/node/coordinator"
	"teahouse/node/runtime/remote"
	"teahouse/node/runtime/service"
	"teahouse/node/shard"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// coordinatorGroup adapts the coordinator to the ingress.
type coordinatorGroup struct {
	*coordinator.Coordinator
	node *Node
}

func (g coordinatorGroup) Request(from string, req *linkpb.Request, reply func(*linkpb.Response)) {
	if handle := g.node.handlers[req.Method]; handle != nil {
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
	node *Node
}

func (g shardGroup) Request(from string, req *linkpb.Request, reply func(*linkpb.Response)) {
	if handle := g.node.handlers[req.Method]; handle != nil {
		handle(from, req, reply)
		return
	}
	g.Handle(from, req, reply)
}

// ToShard passes a request to this node's replica of the shard that it addresses.
func (n *Node) ToShard(from string, req *linkpb.Request, reply service.Reply) {
	id := game.GroupID(req.Group)
	if req.Table != 0 {
		id = game.TableID(req.Table).Shard()
	}
	if sh := n.shard(id); sh != nil {
		sh.Handle(from, req, reply)
		return
	}
	reply(service.Refuse(wirepb.Code_NOT_LEADER, "no such group on this node"))
}

func (n *Node) shard(id game.GroupID) *shard.Shard {
	n.mu.Lock()
	defer n.mu.Unlock()
	if r := n.shards[id]; r != nil {
		return r.Shard
	}
	return nil
}

func (g shardGroup) SessionClosed(_ string, m *linkpb.SessionClosed) { g.Shard.SessionClosed(m) }

// Local returns a group's handler on this node, for calls that need no link; nil if there is none.
func (n *Node) Local(group game.GroupID) remote.Handler {
	if group == game.Coordinator {
		return coordinatorGroup{n.coord, n}.Request
	}
	if sh := n.shard(group); sh != nil {
		return shardGroup{sh, n}.Request
	}
	return nil
}
