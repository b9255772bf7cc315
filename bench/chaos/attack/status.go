package attack

import (
	"context"
	"math/rand/v2"
)

// Status lists the attacks on a process's status port.
func Status() []Attack {
	return []Attack{
		{"silent", "connect and say nothing", Silent},
		{"slow-headers", "send a request byte by byte", SlowHeaders},
		{"tokenless", "read and change everything, without the token", Tokenless},
		{"getters", "with the token, GET what only a POST may do", Getters},
	}
}

// doing lists the status endpoints that have side effects.
var doing = []string{"/gc", "/fault"}

// Tokenless requests the status endpoints, other than the probes, without a token.
func Tokenless(ctx context.Context, target Target) (Seen, error) {
	target.Token = ""
	return target.requests(ctx, func(ask asking) {
		asked := []string{"GET", "POST"}[rand.N(2)]
		paths := append([]string{"/", "/status", "/status?gc=1", "/debug/pprof/heap"}, doing...)
		ask(asked, paths[rand.N(len(paths))], nil, nil)
	})
}

// Getters sends GET to the endpoints with side effects, as a crawler or a link in an operator's browser would.
func Getters(ctx context.Context, target Target) (Seen, error) {
	return target.requests(ctx, func(ask asking) { ask("GET", doing[rand.N(len(doing))], nil, nil) })
}
