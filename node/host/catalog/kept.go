package catalog

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"

	"teahouse/node/coordinator/state"
	"teahouse/node/table/policy"
	"teahouse/pkg/game"
)

// Start is the configuration with which this node would bootstrap a new cluster.
type Start struct {
	Level  uint32
	File   string        // the path of the queue file; "" = the default queues
	Queues []state.Queue // as Games.Queues returns them
	Own    []game.Game
}

// Differences tells a game's author how an existing cluster, with the given level and queues.json, differs from one that s would
// bootstrap. Each admin command that removes a difference has an indented line of its own.
func (s Start) Differences(level uint32, queues []byte) (all []string) {
	if level < s.Level {
		all = append(all, fmt.Sprintf("The cluster runs at level %d, so some features and fixes stay off. "+
			"To raise the level to %d, which cannot be undone:\n  admin level raise", level, s.Level))
	}
	if s.File == "" {
		return append(all, s.keptHands(queues)...)
	}
	initial, _ := state.QueuesFile(state.QueueMessages(s.Queues, level)) // cannot fail: the games have checked that their rules are JSON
	if !bytes.Equal(initial, queues) {
		all = append(all, fmt.Sprintf("The cluster keeps its stored queues, which differ from what the queue file and the games' defaults now give. "+
			"To replace them:\n  admin queues set %q", s.File))
	}
	return all
}

// keptHands names the games' default queues that do not offer the number of hands that the game now declares.
func (s Start) keptHands(queues []byte) (all []string) {
	var kept struct {
		Queues []struct {
			Name  string
			Hands []uint32
		}
	}
	_ = json.Unmarshal(queues, &kept) // the coordinator has encoded it
	for _, g := range s.Own {
		hands := policy.DefaultHands(game.TraitsOf(g).Policy, false)
		for _, q := range kept.Queues {
			if q.Name == g.Name() && hands != 0 && !slices.Contains(q.Hands, hands) {
				all = append(all, fmt.Sprintf("The queue %q keeps its stored hands %v, but the game's default is now %d. "+
					"To apply that, remove the queue's \"hands\" keys between these commands:\n  admin queues > stored.json\n  admin queues set stored.json", q.Name, q.Hands, hands))
			}
		}
	}
	return all
}
