package host

import (
	"cmp"
	"context"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// named calls the callback with a player's name, or "" if it is unknown. It does so at once, or from a worker after a lookup.
func (n *node) named(player game.PlayerID, then func(name string)) {
	name, known := n.roster.Name(player)
	ask := func() {
		defer func() { then(name) }() // deferred, so that the callback also runs after a panic
		name = n.roster.Names(context.Background(), player)[player]
	}
	if known || n.lookup.Submit(ask) != nil {
		then(name)
	}
}

// goesOn returns OK for a valid login, LOGGED_OUT for a revoked one, and UNAVAILABLE until the node has the list of revocations.
func (n *node) goesOn(player, family uint64) game.Code {
	switch {
	case n.roster.Ended(player, family):
		return wirepb.Code_LOGGED_OUT
	case !n.roster.Informed():
		return wirepb.Code_UNAVAILABLE
	}
	return wirepb.Code_OK
}

// renew answers cluster.renew.
func (n *node) renew(from string, req *linkpb.Request, reply func(*linkpb.Response)) {
	if req.GetFamily().GetLapsed() != 0 {
		n.coord.Readmit(req, reply, func(req *linkpb.Request) { n.renew(from, req, reply) })
		return
	}
	family := req.Family.GetNumber()
	if why := cmp.Or(n.coord.RevocationReason(req.Player, family), n.roster.RevocationReason(req.Player, family)); why != "" {
		reply(&linkpb.Response{Code: wirepb.Code_LOGGED_OUT, Detail: why})
		return
	}
	if !n.roster.Informed() {
		reply(&linkpb.Response{Code: wirepb.Code_UNAVAILABLE})
		return
	}
	n.named(game.PlayerID(req.Player), func(name string) { reply(n.coord.Renew(req, name)) })
}
