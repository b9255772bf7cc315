package topic

import (
	"context"
	"slices"
	"sync"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/link"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// maxPlayers bounds the players in one call between nodes.
const maxPlayers = 1000

// find returns those of the players that are online, and sends them the notice, if there is one.
//
// A gateway that cannot reach a player's home node uses the next one on the ring, as may a gateway with an older member list. So a
// player that is not found on the first node is looked for on the second.
func (t *Topics) find(ctx context.Context, players []game.PlayerID, notice []byte) (here []*linkpb.Follower) {
	tried := make(map[game.PlayerID]string)
	left := slices.Clone(players)
	slices.Sort(left)
	left = slices.Compact(left)
	for range 2 {
		homes := make(map[string][]uint64)
		for _, id := range left {
			if home := t.home(id, tried[id]); home != "" {
				tried[id] = home
				homes[home] = append(homes[home], uint64(id))
			}
		}
		found := t.askAll(ctx, homes, notice)
		here = append(here, found...)
		left = slices.DeleteFunc(left, func(id game.PlayerID) bool {
			return slices.ContainsFunc(found, func(f *linkpb.Follower) bool { return f.Player == uint64(id) })
		})
	}
	return here
}

// home returns the first reachable node on the ring, starting at a player's home node and skipping the node named but.
func (t *Topics) home(id game.PlayerID, but string) string {
	homes := t.homes.Load()
	if homes == nil {
		return ""
	}
	name, _ := homes.OwnerAmong(uint64(id), func(name string) bool {
		return name != but && (name == t.cfg.Node || t.cfg.Linked(name))
	})
	return name
}

func (t *Topics) askAll(ctx context.Context, homes map[string][]uint64, notice []byte) (here []*linkpb.Follower) {
	var mu sync.Mutex
	var asking sync.WaitGroup
	for node, players := range homes {
		if node == t.cfg.Node {
			found := t.deliver(players, notice)
			mu.Lock()
			here = append(here, found...)
			mu.Unlock()
			continue
		}
		asking.Go(func() {
			for some := range slices.Chunk(players, maxPlayers) {
				found := t.ask(ctx, node, &linkpb.Tell{Players: some, Notice: notice})
				mu.Lock()
				here = append(here, found...)
				mu.Unlock()
			}
		})
	}
	asking.Wait()
	return here
}

func (t *Topics) ask(ctx context.Context, node string, m *linkpb.Tell) []*linkpb.Follower {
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
	return reply.Here
}

// Told handles another node's notice for players whose home is this node.
func (t *Topics) Told(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	m := new(linkpb.Tell)
	if err := proto.Unmarshal(req.Payload, m); err != nil || len(m.Players) > maxPlayers {
		reply(&linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: "no Tell"})
		return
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
		if p != nil && p.doing != linkpb.Doing_AWAY {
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
