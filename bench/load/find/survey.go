package find

import (
	"context"
	"encoding/json"
	"sync"
	"time"

	"teahouse/bench/harness/cpu"
	"teahouse/deploy/cluster"
	"teahouse/gateway/edge"
	"teahouse/node/host"
	"teahouse/pkg/process/status"
)

const statusTimeout = 3 * time.Second

// survey reads the status of the nodes and gateways.
type survey struct {
	state string   // a local cluster's state file; "" = use pages
	pages []string // status endpoints
	token string

	pids    map[string]int // of a local cluster's processes, by name
	before  reading
	glances int
	stops   map[string]int // by name: the glances at which the process was stopped
}

// glance notes which local processes are stopped. A process cannot see the short stops with which a CPU limiter holds it back.
func (s *survey) glance() {
	s.glances++
	for name, pid := range s.pids {
		if cpu.Stopped(pid) {
			s.stops[name]++
		}
	}
}

// usage returns the usage since its last call, or nil if that is unknown.
func (s *survey) usage(ctx context.Context) *Usage {
	stopped := make(map[string]float64)
	for name, n := range s.stops {
		stopped[name] = float64(n) / float64(s.glances)
	}
	before := s.before
	s.before, s.glances, s.stops = s.read(ctx), 0, make(map[string]int)
	return usageBetween(before, s.before, stopped)
}

// read leaves out the processes that do not answer.
func (s *survey) read(ctx context.Context) reading {
	ctx, cancel := context.WithTimeout(ctx, statusTimeout)
	defer cancel()
	s.locate()
	r := reading{at: time.Now(), nodes: make(map[string]host.Status), gateways: make(map[string]edge.Status)}
	answers := make([]json.RawMessage, len(s.pages))
	var asking sync.WaitGroup
	for i, page := range s.pages {
		asking.Go(func() { _ = status.Client{Token: s.token}.Read(ctx, page, &answers[i]) })
	}
	asking.Wait()
	for _, text := range answers {
		var n host.Status
		var g edge.Status
		switch {
		case json.Unmarshal(text, &n) == nil && n.Node != "":
			r.nodes[n.Node] = n
		case json.Unmarshal(text, &g) == nil && g.Gateway != "":
			r.gateways[g.Gateway] = g
		}
	}
	return r
}

// locate takes the endpoints from the state file, if there is one. They change when a process restarts.
func (s *survey) locate() {
	if s.state == "" {
		return
	}
	state, err := cluster.ReadState(s.state)
	if err != nil {
		return // the earlier ones may still answer
	}
	s.pages, s.token, s.pids = nil, state.StatusToken, make(map[string]int)
	for _, p := range state.Processes {
		if p.Runs() && (p.Role == "node" || p.Role == "gateway") {
			s.pages = append(s.pages, p.Addresses["status"])
			s.pids[p.Name] = p.PID
		}
	}
}
