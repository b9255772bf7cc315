package siege

import (
	"fmt"
	"slices"
	"strings"

	"teahouse/bench/chaos/attack"
)

// The doors (listeners), in the order in which they are attacked.
const (
	client   = "client"   // the gateways' client port
	overHTTP = "http"     // the client port, over HTTP
	socket   = "socket"   // the client port, over WebSocket
	player   = "player"   // the client port, for attacks on another player's data
	inner    = "inner"    // the nodes' port for links and Raft
	registry = "registry" // the embedded service registry
	page     = "status"
	admin    = "admin" // the gateways' admin port
)

func listeners() []string {
	return []string{client, overHTTP, socket, player, inner, registry, page, admin}
}

// The facts that attacks must not change.
const (
	conns     = "connections" // client connections at the gateways
	members   = "members"     // cluster membership and version (level)
	links     = "links"       // links between cluster processes
	instances = "instances"   // entries in the registry
	pages     = "pages"       // the status endpoints answer requests with the token
)

// trial is an attack and what is expected of it.
type trial struct {
	attack.Attack
	listener  string
	from      string   // its own source address, so that it does not hit another attack's rate limits
	refusals  []string // all must be seen: response codes, "closed", or status counters (with a dot)
	barred    bool     // none of its requests may succeed
	unchanged []string
}

func (t trial) name() string { return t.listener + "/" + t.Name }

// table returns all attacks with their expectations.
func table() []trial {
	type row struct {
		attack    string
		refusals  string
		barred    bool
		unchanged []string
	}
	rows := []row{
		{"client/connections", "Door.AddressTooOften", false, []string{conns, links}},
		{"client/silent", "closed Door.Silent", true, []string{conns, links}},
		{"client/beginnings", "closed Door.Silent", true, []string{conns, links}},
		{"client/half-handshakes", "closed", true, []string{conns, links}},
		{"client/handshakes", "Door.AddressTooOften", false, []string{conns, links}},
		{"client/proxy-headers", "BAD_FRAME Door.ProxiesRefused", true, []string{conns, links}},
		{"client/half-frames", "HANDSHAKE_TIMEOUT", false, []string{conns, links}},
		{"client/unnamed", "HANDSHAKE_TIMEOUT", false, []string{conns, links}},
		{"client/guests", "TOO_OFTEN Door.LoginsRefused", false, []string{conns, links}},
		{"client/tokens", "TOKEN_INVALID", true, []string{conns, links}},
		{"client/passwords", "LOGIN_WRONG TOO_OFTEN", true, []string{conns, links}},
		{"client/altered-tokens", "TOKEN_INVALID", true, []string{conns, links}},
		{"client/replayed-tokens", "LOGGED_OUT", true, []string{conns, links}},
		{"client/expired-tokens", "TOKEN_EXPIRED", true, []string{conns, links}},
		{"client/chatter", "TOO_OFTEN", false, []string{conns, links}},
		{"client/pings", "TOO_OFTEN", false, []string{conns, links}},
		{"client/calls", "TOO_OFTEN", false, []string{conns, links}},
		{"client/deaf", "closed", false, []string{conns, links}},
		{"client/long-frames", "IDLE_TIMEOUT", false, []string{conns, links}},

		{"http/slow-headers", "closed", true, []string{conns, links}},
		{"http/requests", "429 Door.RequestsRefused", false, []string{conns, links}},
		{"http/guests", "429 Door.LoginsRefused", false, []string{conns, links}},
		{"http/passwords", "409 429", true, []string{conns, links}},
		{"http/injections", "400", true, []string{conns, links}},
		{"http/slow-bodies", "closed", true, []string{conns, links}},
		{"http/long-headers", "431", true, []string{conns, links}},
		{"http/long-bodies", "413", true, []string{conns, links}},
		{"http/smuggling", "400", true, []string{conns, links}},
		{"http/cross-site", "403 HTTP.Foreign", true, []string{conns, links}},
		{"http/foreign-sockets", "403 HTTP.Foreign", true, []string{conns, links}},
		{"http/objects", "403", true, []string{conns, links}},
		{"http/bad-upgrades", "400 426", true, []string{conns, links}},

		{"socket/bad-frames", "BAD_FRAME", true, []string{conns, links}},
		{"socket/unmasked", "BAD_FRAME", true, []string{conns, links}},
		{"socket/fragments", "TOO_OFTEN", true, []string{conns, links}},
		{"socket/pings", "TOO_OFTEN", true, []string{conns, links}},
		{"socket/unclosed", "closed", true, []string{conns, links}},

		{"player/others-numbers", "NOT_SEATED NOT_FOUND", false, []string{conns, links}},
		{"player/one-code", "LOGIN_WRONG TOO_OFTEN", false, []string{conns, links}},

		{"inner/silent", "closed port.refused", true, []string{members, links}},
		{"inner/half-handshakes", "closed port.refused", true, []string{members, links}},
		{"inner/forgers", "STRANGER port.refused", true, []string{members, links}},
		{"inner/rogue-gateway", "UNKNOWN_METHOD", true, []string{members, links}},
		{"inner/rogue-node", "UNKNOWN_METHOD", true, []string{members, links}},

		{"registry/names", "closed", true, []string{instances, members, links}},
		{"registry/entries", "closed", true, []string{instances, members, links}},
		{"registry/watchers", "closed", true, []string{instances, members, links}},
		{"registry/long-bodies", "closed", true, []string{instances, members, links}},
		{"registry/slow-headers", "closed", true, []string{instances, members, links}},
		{"registry/forgers", "STRANGER Strangers.refused", true, []string{instances, members, links}},

		{"status/silent", "closed", true, []string{pages, links}},
		{"status/slow-headers", "closed", true, []string{pages, links}},
		{"status/tokenless", "401 page.refused", true, []string{pages, links}},
		{"status/getters", "405", true, []string{pages, links}},

		{"admin/silent", "closed", true, []string{pages, members}},
		{"admin/slow-headers", "closed", true, []string{pages, members}},
		{"admin/tokenless", "401 admin.refused", true, []string{pages, members}},
		{"admin/guesses", "401 admin.refused", true, []string{pages, members}},
		{"admin/rebound", "421 admin.refused", true, []string{pages, members}},
		{"admin/cross-site", "403 admin.refused", true, []string{pages, members}},
		{"admin/forms", "415", true, []string{pages, members}},
		{"admin/long-bodies", "413", true, []string{pages, members}},
		{"admin/slow-bodies", "closed", true, []string{pages, members}},
	}
	attacks := map[string][]attack.Attack{client: attack.Client(), overHTTP: attack.HTTP(), socket: attack.Socket(), player: attack.Player(), inner: attack.Inner(), registry: attack.Registry(), page: attack.Status(), admin: attack.Admin()}
	var all []trial
	for i, r := range rows {
		door, name, _ := strings.Cut(r.attack, "/")
		at := slices.IndexFunc(attacks[door], func(a attack.Attack) bool { return a.Name == name })
		all = append(all, trial{attacks[door][at], door, fmt.Sprintf("127.1.0.%d", i+1), strings.Fields(r.refusals), r.barred, r.unchanged})
	}
	return all
}

// choose returns the attacks with these names; none = all.
func choose(names []string) ([]trial, error) {
	all := table()
	if len(names) == 0 {
		return all, nil
	}
	var chosen []trial
	for _, name := range names {
		at := slices.IndexFunc(all, func(t trial) bool { return t.name() == name })
		if at < 0 {
			var known []string
			for _, t := range all {
				known = append(known, t.name())
			}
			return nil, fmt.Errorf("siege: no attack %q; there are %s", name, strings.Join(known, ", "))
		}
		chosen = append(chosen, all[at])
	}
	return chosen, nil
}

// expected is what must happen, in words.
func (t trial) expected() string {
	text := strings.Join(t.refusals, " and ")
	if t.barred {
		text += ", no success"
	}
	return text
}

func isCounter(refusal string) bool { return strings.Contains(refusal, ".") }

// counted reports whether any expected rejection is a status counter.
func (t trial) counted() bool { return slices.ContainsFunc(t.refusals, isCounter) }

// evidence counts each expected rejection that was seen.
func (t trial) evidence(s attack.Seen, before, now map[string]float64) map[string]int {
	found := make(map[string]int)
	for _, refusal := range t.refusals {
		n := s.Ends[refusal]
		for code, times := range s.Refused {
			if first, _, _ := strings.Cut(code, " "); first == refusal { // an HTTP status also has text, as in "403 Forbidden"
				n += times
			}
		}
		if isCounter(refusal) {
			n = int(now[refusal] - before[refusal])
		}
		if n > 0 {
			found[refusal] = n
		}
	}
	return found
}
