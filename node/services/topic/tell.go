package topic

import (
	"context"
	"maps"
	"slices"
	"sync"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	maxPlayers = 1000 // in one call between nodes
	maxHomes   = 3    // nodes that are searched for one player
)

// find returns those of the players that are online, and sends them the notice, if there is one.
//
// A gateway that avoids or cannot reach a player's home node uses the next one on the ring, as may a gateway with an older member
// list. So a player is looked for on the first maxHomes nodes that answer.
func (t *Topics) find(ctx context.Context, players []game.PlayerID, notice []byte) (here []*linkpb.Follower) {
	left := make(map[uint64][]string, len(players)) // the nodes that have already answered without the player
	for _, id := range players {
		left[uint64(id)] = nil
	}
	silent := make(map[string]bool)
	for len(left) > 0 && ctx.Err() == nil {
		homes := make(map[string][]uint64)
		for _, id := range slices.Sorted(maps.Keys(left)) {
			home := t.home(id, func(node string) bool { return !slices.Contains(left[id], node) && !silent[node] })
			if home == "" {
				delete(left, id)
				continue
			}
			homes[home] = append(homes[home], id)
		}
		for _, a := range t.askAll(ctx, homes, notice) {
			if a.reply == nil {
				silent[a.node] = true
				continue
			}
			for _, id := range a.players {
				left[id] = append(left[id], a.node)
				if len(left[id]) == maxHomes {
					delete(left, id)
				}
			}
			for _, f := range a.reply.Here {
				delete(left, f.Player)
			}
			here = append(here, a.reply.Here...)
		}
	}
	return here
}

// home returns the first usable node on the ring, starting at a player's home node, or "".
func (t *Topics) home(player uint64, usable func(node string) bool) string {
	homes := t.homes.Load()
	if homes == nil {
		return ""
	}
	name, _ := homes.OwnerAmong(player, usable)
	return name
}

// answer is what a node has said about some players.
type answer struct {
	node    string
	players []uint64
	reply   *linkpb.TellReply // nil = the node is unreachable
}

func (t *Topics) askAll(ctx context.Context, homes map[string][]uint64, notice []byte) (answers []answer) {
	var mu sync.Mutex
	var asking sync.WaitGroup
	for node, players := range homes {
		asking.Go(func() {
			for some := range slices.Chunk(players, maxPlayers) {
				reply := t.reach(ctx, node, &linkpb.Tell{Players: some, Notice: notice})
				mu.Lock()
				answers = append(answers, answer{node, some, reply})
				mu.Unlock()
			}
		})
	}
	asking.Wait()
	return answers
}

// ask sends m over the link to a node, and returns nil if that fails.
func (t *Topics) ask(ctx context.Context, node string, m *linkpb.Tell) *linkpb.TellReply {
	payload, err := proto.Marshal(m)
	if err != nil {
		t.cfg.Logger.Error("topic: a notice cannot be encoded", "err", err)
		return nil
	}
	r, err := t.cfg.Ask(ctx, node, &linkpb.Request{Method: link.MethodTell, Payload: payload})
	reply := new(linkpb.TellReply)
	if err != nil || r.Code != wirepb.Code_OK || proto.Unmarshal(r.Payload, reply) != nil {
		t.cfg.Logger.Debug("topic: a node did not notify its players", "node", node, "err", err)
		return nil
	}
	return reply
}

// Told handles another node's notice for players whose home is this node, or a node that the sender cannot reach.
func (t *Topics) Told(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	m := new(linkpb.Tell)
	if err := proto.Unmarshal(req.Payload, m); err != nil || len(m.Players) > maxPlayers {
		reply(&linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: "no Tell"})
		return
	}
	if m.To != "" {
		t.queueRelay(m, reply)
		return
	}
	if t.isRepeat(m) {
		m.Notice = nil
	}
	respond(reply, &linkpb.TellReply{Here: t.deliver(m.Players, m.Notice)})
}

// deliver sends the notice to the players' gateways, once per gateway, and returns the players that are online.
func (t *Topics) deliver(players []uint64, notice []byte) (here []*linkpb.Follower) {
	t.mu.Lock()
	defer t.mu.Unlock()
	at := make(map[string][]uint64)
	for _, id := range players {
		p := t.players[game.PlayerID(id)]
		if p == nil {
			continue
		}
		if len(notice) == 0 && p.doing != p.told { // a list shows a presence that may be over before it is reported
			p.repeat = true
		}
		if p.doing != linkpb.Doing_AWAY {
			here = append(here, &linkpb.Follower{Player: id, Doing: p.doing})
			at[p.gateway] = append(at[p.gateway], id)
		}
	}
	if len(notice) == 0 {
		return here
	}
	for name, players := range at {
		if g := t.gateways[name]; g != nil {
			t.told.Add(uint64(len(players)))
			t.postLocked(g, &linkpb.Told{Players: players, Notice: notice})
		}
	}
	return here
}
