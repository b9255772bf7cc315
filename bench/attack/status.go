package attack

import (
	"context"
	"math/rand/v2"
)

// Status lists the attacks on the port of a status page.
func Status() []Attack {
	return []Attack{
		{"silent", "connect and say nothing", Silent},
		{"slow-headers", "send a request byte by byte", SlowHeaders},
		{"tokenless", "read and change everything, without the token", Tokenless},
		{"getters", "with the token, GET what only a POST may do", Getters},
	}
}

// doing are the pages that do something.
var doing = []string{"/gc", "/fault"}

// Tokenless asks for everything that a page may have but the probes.
func Tokenless(ctx context.Context, target Target) (Seen, error) {
	target.Token = ""
	return target.requests(ctx, func(ask asking) {
		asked := []string{"GET", "POST"}[rand.N(2)]
		paths := append([]string{"/", "/status", "/status?gc=1", "/debug/pprof/heap"}, doing...)
		ask(asked, paths[rand.N(len(paths))], nil, nil)
	})
}

// Getters is a link in a web page, or a crawler, that an operator's browser follows.
func Getters(ctx context.Context, target Target) (Seen, error) {
	return target.requests(ctx, func(ask asking) { ask("GET", doing[rand.N(len(doing))], nil, nil) })
}
