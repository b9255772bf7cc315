package dashboard

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"teahouse/gateway/upstream"
	"teahouse/pkg/game"
)

func TestPlannedChangesAreNoFaults(t *testing.T) {
	type turns = []upstream.Turn
	var (
		lost     = upstream.Turn{Kind: upstream.LinkLost}
		leader   = upstream.Turn{Kind: upstream.LinkLost, Without: []game.GroupID{1}}
		shutdown = upstream.Turn{Kind: upstream.LinkLost, Planned: true}
		back     = upstream.Turn{Kind: upstream.LinkBack}
		restart  = upstream.Turn{Kind: upstream.LinkBack, Restarted: true}
		drain    = upstream.Turn{Kind: upstream.Draining}
		left     = upstream.Turn{Kind: upstream.Left}
		joined   = upstream.Turn{Kind: upstream.Joined}
	)
	for _, c := range []struct {
		name   string
		turns  turns
		apart  time.Duration
		events string
		node   string // how the dashboard must show the node once its link is down
	}{
		{"a drain", turns{drain, left, lost}, 0, "[drained left]", "absent"},
		{"a drain whose link ends first", turns{drain, lost, left}, removalLag, "[drained left]", "absent"},
		{"a crash during a drain", turns{drain, lost, left}, time.Minute, "[drained link lost left]", "absent"},
		{"a leader that is removed", turns{leader, left}, 0, "[link lost left]", "absent"},
		{"a removed node that still led", turns{left, leader}, 0, "[left link lost]", "absent"},
		{"a shutdown", turns{shutdown}, 0, "[stopped]", "stopped"},
		{"a crash after a restart", turns{shutdown, restart, lost}, 0, "[stopped restarted link lost]", "down"},
		{"a network fault", turns{lost, back, lost}, 0, "[link lost link back link lost]", "down"},
		{"a crash after a return", turns{left, joined, lost}, 0, "[left joined link lost]", "down"},
	} {
		t.Run(c.name, func(t *testing.T) {
			nodes, b := three()
			nodes.contacts[2].Linked = false
			for i, turn := range c.turns {
				turn.Number, turn.Node, turn.At = uint64(i+1), "node-3", time.Unix(1, 0).Add(time.Duration(i)*c.apart)
				nodes.turns = append(nodes.turns, turn)
			}
			view := b.View()
			var events []string
			for _, h := range slices.Backward(view.Events) {
				events = append(events, h.Kind)
			}
			node := "absent"
			if len(view.Nodes) == 3 {
				node = map[bool]string{true: "stopped", false: "down"}[view.Nodes[2].Stopped]
			}
			if fmt.Sprint(events) != c.events || node != c.node {
				t.Errorf("the events are %v and the node is %s, want %s and %s", events, node, c.events, c.node)
			}
		})
	}
}
