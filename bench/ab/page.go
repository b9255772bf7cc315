package ab

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"time"

	"teahouse/pkg/status"
)

// These types are the subset of the state file and status JSON that every comparable revision provides.
// Keys are only ever added to those formats.

type state struct {
	StatusToken string `json:"status_token"` // "" = the status endpoints need no token
	Processes   []struct {
		Name      string            `json:"name"`
		Role      string            `json:"role"` // such as "gateway" or "node"
		PID       int               `json:"pid"`
		Addresses map[string]string `json:"addresses"` // by purpose, such as "status"
	} `json:"processes"`
}

// readState reads the supervisor's state file.
func readState(file string) (s state, err error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return s, err
	}
	return s, json.Unmarshal(text, &s)
}

// page is a node's or a gateway's status. A counter that it lacks is nil.
type page struct {
	role string

	Groups   int `json:"groups"` // groups in the whole cluster, from nodes only; 0 = not known yet
	Replicas []struct {
		Group     uint32 `json:"group"` // 0 = the coordinator's
		Serving   bool   `json:"serving"`
		Preferred bool   `json:"preferred"` // this node is the group's preferred leader
		Applied   uint64 `json:"applied"`
	} `json:"replicas"`
	Process struct {
		Mallocs    *float64 `json:"mallocs"`
		AllocBytes *float64 `json:"alloc_bytes"`
	} `json:"process"`
	Raft struct {
		AppendRPCs *float64 `json:"append_rpcs"`
		SentBytes  *float64 `json:"sent_bytes"`
		LogBytes   *float64 `json:"log_bytes"`
		Syncs      *float64 `json:"syncs"`
	} `json:"raft"`
}

// lookFor is the timeout of one status request.
const lookFor = 5 * time.Second

// pages fetches the status of every gateway and node in the state file.
func pages(ctx context.Context, file string) ([]page, error) {
	s, err := readState(file)
	if err != nil {
		return nil, err
	}
	var all []page
	for _, p := range s.Processes {
		if p.Role != "gateway" && p.Role != "node" {
			continue
		}
		if p.PID == 0 || p.Addresses["status"] == "" {
			return nil, fmt.Errorf("%s is not running", p.Name)
		}
		one := page{role: p.Role}
		if err := get(ctx, p.Addresses["status"], s.StatusToken, &one); err != nil {
			return nil, fmt.Errorf("%s is unreachable: %w", p.Name, err)
		}
		all = append(all, one)
	}
	return all, nil
}

func get(ctx context.Context, addr, token string, to *page) error {
	ctx, cancel := context.WithTimeout(ctx, lookFor)
	defer cancel()
	// No keep-alive: the next cluster may reuse this address.
	once := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	return status.Client{Token: token, HTTP: once}.Read(ctx, addr, to)
}

// unready returns why the cluster cannot be measured yet, or "". Every group must be led by its preferred node:
// a run with all leaders on one node would not be comparable with the others.
func unready(all []page) string {
	nodes, gateways, groups := 0, 0, 0
	serving := make(map[uint32]bool)
	for _, p := range all {
		if p.role == "gateway" {
			gateways++
			continue
		}
		nodes++
		groups = max(groups, p.Groups)
		for _, r := range p.Replicas {
			serving[r.Group] = serving[r.Group] || r.Serving
			if r.Preferred && !r.Serving {
				return fmt.Sprintf("group %d is not led by its preferred node", r.Group)
			}
		}
	}
	switch {
	case nodes == 0 || gateways == 0:
		return "not all processes are running"
	case groups == 0:
		return "no node knows the groups yet"
	case len(serving) < groups:
		return fmt.Sprintf("%d of %d groups run", len(serving), groups)
	}
	for group, served := range serving {
		if !served {
			return fmt.Sprintf("group %d has no serving leader", group)
		}
	}
	return ""
}

// counters are sums over the processes of a role, by the name of the figure.
type counters map[string]float64

// count sums the counters. It omits a counter that any of the processes lacks.
func count(all []page) counters {
	sums, told, of := make(counters), make(map[string]int), make(map[string]int)
	add := func(name string, v *float64) {
		of[name]++
		if v != nil {
			told[name]++
			sums[name] += *v
		}
	}
	applied := make(map[uint32]uint64)
	for _, p := range all {
		if p.role == "gateway" {
			add("allocs_gateway", p.Process.Mallocs)
			add("alloc_bytes_gateway", p.Process.AllocBytes)
			continue
		}
		add("allocs_nodes", p.Process.Mallocs)
		add("alloc_bytes_nodes", p.Process.AllocBytes)
		add("append_rpcs", p.Raft.AppendRPCs)
		add("raft_bytes", p.Raft.SentBytes)
		add("log_bytes", p.Raft.LogBytes)
		add("syncs", p.Raft.Syncs)
		for _, r := range p.Replicas {
			applied[r.Group] = max(applied[r.Group], r.Applied)
		}
	}
	for name := range sums {
		if told[name] < of[name] {
			delete(sums, name)
		}
	}
	// Count each entry once, not once per replica.
	for _, index := range applied {
		sums["raft_entries"] += float64(index)
	}
	return sums
}
