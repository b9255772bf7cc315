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

// find brings a notice, if there is one, to those of the players who are there, and returns them.
//
// A gateway that does not reach a player's home has taken the next one, and a gateway with an older member list may have too. So whoever is not
// at the first is looked for at the second.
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

// home is the first node from a player's own on that can be asked, but for one.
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

// Told takes another node's notice for players whose home is here.
func (t *Topics) Told(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	m := new(linkpb.Tell)
	if err := proto.Unmarshal(req.Payload, m); err != nil || len(m.Players) > maxPlayers {
		reply(&linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: "no Tell"})
		return
	}
	respond(reply, &linkpb.TellReply{Here: t.deliver(m.Players, m.Notice)})
}

// deliver gives the players' gateways the notice, once each.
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
