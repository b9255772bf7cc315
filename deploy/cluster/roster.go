package cluster

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/invocation"
	"teahouse/pkg/base/keyfile"
)

// rosterFile is in the data directory of every cluster that has started.
const rosterFile = "nodes.json"

// maxRoster limits the size of rosterFile, in bytes.
const maxRoster = 64 << 10

// roster lists the nodes that run here. They are called node-1, node-2 and so on. Names are never reused, because a
// certificate may outlive its node.
type roster struct {
	First int          `json:"first"` // number of nodes that bootstrapped the cluster; they have the lowest numbers
	Last  int          `json:"last"`  // highest number ever assigned
	Nodes []rosterNode `json:"nodes"` // sorted by number
}

type rosterNode struct {
	Number int    `json:"number"`
	Zone   string `json:"zone,omitempty"`
}

func (n rosterNode) name() string { return nodeName(n.Number - 1) }

// newRoster returns the roster of a new cluster of n nodes.
func newRoster(n int) roster {
	r := roster{First: n, Last: n}
	for i := range n {
		r.Nodes = append(r.Nodes, rosterNode{Number: i + 1})
	}
	return r
}

// readRoster returns the nodes of a data directory. wanted is their expected number; 0 = any, or the default for a new cluster.
// If an earlier build left no roster file, the highest-numbered node directory gives the count, because others may be lost.
func readRoster(data string, wanted int) (roster, error) {
	var r roster
	text, err := keyfile.ReadPrivate(filepath.Join(data, rosterFile), maxRoster)
	switch {
	case err == nil:
		if err := json.Unmarshal(text, &r); err != nil {
			return r, fmt.Errorf("%s: %w", filepath.Join(data, rosterFile), err)
		}
	case !errors.Is(err, os.ErrNotExist):
		return r, err
	default:
		had := 0
		for i := range MaxNodes {
			if _, err := os.Stat(filepath.Join(data, nodeName(i))); err == nil {
				had = i + 1
			}
		}
		if had == 0 {
			if wanted == 0 {
				wanted = defaultNodes
			}
			return newRoster(wanted), nil
		}
		r = newRoster(had)
	}
	if had := len(r.Nodes); wanted != 0 && wanted != had {
		return r, fmt.Errorf("%s holds a cluster of %d nodes, not %d: start it with that number or without --nodes; "+
			"unless it autoscales, then resize it with: %s scale %d", data, had, wanted, invocation.Local(), wanted)
	}
	return r, nil
}

// expect returns the number of nodes that bootstrap the cluster, or 0 if n joins a running one.
func (r roster) expect(n rosterNode) int {
	if n.Number > r.First {
		return 0
	}
	return r.First
}

// add appends a node with the next unused number.
func (r *roster) add(zone string) rosterNode {
	r.Last++
	n := rosterNode{Number: r.Last, Zone: zone}
	r.Nodes = append(r.Nodes, n)
	return n
}

func (r *roster) remove(name string) {
	r.Nodes = slices.DeleteFunc(r.Nodes, func(n rosterNode) bool { return n.name() == name })
}

func (r roster) write(data string) error {
	text, err := json.MarshalIndent(r, "", "  ")
	if err != nil {
		return err
	}
	return durable.Replace(filepath.Join(data, rosterFile), append(text, '\n'), 0o600)
}

// keepRoster saves the roster once the cluster has started.
func (s *Supervisor) keepRoster() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.nodes.write(s.data)
}
