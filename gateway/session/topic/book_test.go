package topic

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// told models the node's side (node/services/topic): what it knows of one gateway's players.
type told struct {
	run, number uint64
	players     map[game.PlayerID]linkpb.Doing
}

// call applies a call, and reports whether the node needs all players to be reported again.
func (n *told) call(m *linkpb.Follow) (anew bool) {
	if m.Number == 1 && m.Run != n.run {
		*n = told{run: m.Run, players: make(map[game.PlayerID]linkpb.Doing)}
	}
	if m.Run != n.run || m.Number != n.number+1 {
		return true
	}
	n.number++
	for _, f := range m.Followers {
		if f.Doing == linkpb.Doing_AWAY {
			delete(n.players, game.PlayerID(f.Player))
		} else {
			n.players[game.PlayerID(f.Player)] = f.Doing
		}
	}
	return false
}

func TestEarlyCallsNeedANodeThatAnswers(t *testing.T) {
	b := NewBook(func() uint64 { return 1 })
	expect := func(when string, want bool) {
		t.Helper()
		if _, ready := b.Ready(7); ready != want {
			t.Errorf("%s: ready is %v", when, ready)
		}
	}
	expect("for an unknown player", false)
	b.Set(7, 1, linkpb.Doing_IDLE)
	expect("without a home node", false)
	b.Homes(func(game.PlayerID) string { return "a" })
	for open := range maxOpen {
		expect(fmt.Sprint("with open calls: ", open), open > 0)
		b.Set(7, 1, linkpb.Doing_IDLE)
		b.Next("a")
	}
	expect("at the limit", false)
	b.Answered("a", 1, false)
	expect("after an answer", true)
	b.Answered("a", 1, true)
	expect("after a failure", false)
}

// After any player activity, changes of home nodes and lost calls, each node eventually knows exactly the players that it is home to.
func TestNodesKnowTheirs(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var random uint64
		b := NewBook(func() uint64 { random++; return random })
		nodes := map[string]*told{"a": {}, "b": {}, "c": {}}
		names := []string{"a", "b", "c"}
		homeBy := func(turn int) func(game.PlayerID) string {
			return func(id game.PlayerID) string {
				if turn%5 == 4 && id%3 == 0 {
					return "" // no home node is reachable
				}
				return names[(int(id)+turn)%3]
			}
		}
		home := homeBy(0)
		b.Homes(home)
		want := make(map[game.PlayerID]linkpb.Doing)
		epochs := make(map[game.PlayerID]uint64)
		ask := func(name string) (called bool) {
			m, _ := b.Next(name)
			if m == nil {
				return false
			}
			b.Answered(name, m.Run, nodes[name].call(m))
			return true
		}
		t.Repeat(map[string]func(*rapid.T){
			"set": func(t *rapid.T) {
				id := game.PlayerID(rapid.Uint64Range(1, 9).Draw(t, "player"))
				want[id] = linkpb.Doing(rapid.IntRange(1, 3).Draw(t, "doing"))
				epochs[id]++
				b.Set(id, epochs[id], want[id])
			},
			"gone": func(t *rapid.T) {
				id := game.PlayerID(rapid.Uint64Range(1, 9).Draw(t, "player"))
				older := rapid.Bool().Draw(t, "older session")
				if older {
					b.Gone(id, epochs[id]-1)
					return
				}
				b.Gone(id, epochs[id])
				delete(want, id)
			},
			"homes": func(t *rapid.T) {
				home = homeBy(rapid.IntRange(0, 9).Draw(t, "turn"))
				b.Homes(home)
			},
			"ask": func(t *rapid.T) { ask(rapid.SampledFrom(names).Draw(t, "node")) },
			"lost": func(t *rapid.T) { // the call arrives or not, and the link breaks
				name := rapid.SampledFrom(names).Draw(t, "node")
				if m, _ := b.Next(name); m != nil {
					if rapid.Bool().Draw(t, "arrived") {
						nodes[name].call(m)
					}
					b.Answered(name, m.Run, true)
				}
			},
			"restart": func(t *rapid.T) { *nodes[rapid.SampledFrom(names).Draw(t, "node")] = told{} },
			"": func(t *rapid.T) {
				for _, name := range names {
					ask(name) // a restarted node asks for a full report, which the second call sends
					ask(name)
					have := nodes[name].players
					theirs := make(map[game.PlayerID]linkpb.Doing)
					for id, doing := range want {
						if home(id) == name {
							theirs[id] = doing
						}
					}
					if !maps.Equal(have, theirs) {
						t.Fatalf("%s knows %v, want %v", name, have, theirs)
					}
				}
			},
		})
	})
}

// One long poll is open at each node, and another call is made only if there is a change to report.
func TestOneCallIsOpen(t *testing.T) {
	b := NewBook(func() uint64 { return 7 })
	b.Homes(func(game.PlayerID) string { return "a" })
	next := func() *linkpb.Follow { m, _ := b.Next("a"); return m }
	first := next()
	if first == nil || first.Number != 1 || next() != nil {
		t.Fatalf("got %v first, and then another one: want one", first)
	}
	b.Set(1, 1, linkpb.Doing_IDLE)
	if m := next(); m == nil || len(m.Followers) != 1 || m.Number != 2 {
		t.Fatalf("a player has come, and the node gets %v", m)
	}
	b.Topics([]string{"lobby"})
	if m := next(); m == nil || len(m.Topics) != 1 {
		t.Fatalf("a topic is followed, and the node gets %v", m)
	}
	if m := next(); m != nil {
		t.Fatalf("there is no news, and the node gets %v", m)
	}
	for range 3 {
		b.Answered("a", 7, false)
	}
	if m := next(); m == nil || len(m.Followers) != 0 {
		t.Fatalf("no call is open, and the node gets %v", m)
	}
}

// A player that has to be reported to a node again may have missed notices, and is listed as such once. A new player is not.
func TestMissed(t *testing.T) {
	var random uint64
	b := NewBook(func() uint64 { random++; return random })
	at := func(name string) func(game.PlayerID) string { return func(game.PlayerID) string { return name } }
	next := func(name, want string) *linkpb.Follow {
		t.Helper()
		m, missed := b.Next(name)
		slices.Sort(missed)
		if fmt.Sprint(missed) != want {
			t.Errorf("with the call to %s, %v may have missed something, want %s", name, missed, want)
		}
		return m
	}
	b.Homes(at("a"))
	b.Set(1, 1, linkpb.Doing_IDLE)
	m := next("a", "[]")
	b.Set(2, 2, linkpb.Doing_IDLE)
	b.Answered("a", m.Run, true)
	next("a", "[1]")
	next("a", "[]")
	b.Homes(at("")) // no node is reachable
	b.Homes(at("b"))
	b.Answered("a", m.Run, true) // a late failure of an earlier series of calls, which must be ignored
	next("a", "[]")
	next("b", "[1 2]")
}

// More players than fit into one call come with the next ones.
func TestManyFollowers(t *testing.T) {
	b := NewBook(func() uint64 { return 7 })
	b.Homes(func(game.PlayerID) string { return "a" })
	for id := range 2*maxFollowers + 5 {
		b.Set(game.PlayerID(id+1), 1, linkpb.Doing_IDLE)
	}
	node := new(told)
	for m, _ := b.Next("a"); m != nil; m, _ = b.Next("a") {
		if len(m.Followers) > maxFollowers || node.call(m) {
			t.Fatalf("call %d has %d players, or is refused", m.Number, len(m.Followers))
		}
	}
	if len(node.players) != 2*maxFollowers+5 {
		t.Errorf("the node knows %d players", len(node.players))
	}
}

func TestAdoptedPlayerLearnsOfMissedNoticesAfterAFailedCall(t *testing.T) {
	b := NewBook(func() uint64 { return 7 })
	b.Homes(func(game.PlayerID) string { return "a" })
	failing, _ := b.Next("a")
	b.Behind(1, 1)
	b.Set(1, 1, linkpb.Doing_IDLE)
	b.Answered("a", failing.Run, true)
	if _, missed := b.Next("a"); !slices.Equal(missed, []game.PlayerID{1}) {
		t.Errorf("players %v are told of missed notices, want player 1", missed)
	}
}
