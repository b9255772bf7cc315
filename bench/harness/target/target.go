// Package target locates the cluster that a bench command runs against: a local one by its state
// file, or any cluster by its gateways' address, as in client.Config.Addr.
//
//	t := target.Target{Addr: "10.0.0.7:7700", Status: []string{"http://10.0.0.8:7800"}}
//	addr, db, err := t.Find()
//
// Process ids and fault injection require the state file and its supervisor. Only bench
// imports this package.
package target

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"teahouse/bench/harness/cpu"
	"teahouse/deploy/cluster"
	"teahouse/node/host"
	"teahouse/pkg/client/endpoint"
	"teahouse/pkg/process/status"
)

// Target says where a cluster is. State or Addr must be set.
type Target struct {
	State  string   // state file of a local cluster; "" = none
	Addr   string   // gateway address; overrides the state file's
	DB     string   // database DSN; overrides the state file's; optional
	Status []string // the processes' status endpoints, if there is no state file
	// StatusToken is the token for the Status endpoints, if they need one.
	StatusToken string
}

// Check validates the target. The error is prefixed with who.
func (t Target) Check(who string) error {
	if t.State == "" && t.Addr == "" {
		return fmt.Errorf("%s: no cluster given: pass --addr HOST:PORT of a gateway, or --state FILE", who)
	}
	if t.Addr != "" {
		if _, err := endpoint.New(t.Addr, endpoint.Config{}); err != nil {
			return fmt.Errorf("%s: %w", who, err)
		}
	}
	return nil
}

// Find returns the gateways' address and the database DSN, without any network request.
func (t Target) Find() (addr, db string, err error) {
	if t.State == "" {
		return t.Addr, t.DB, nil
	}
	state, err := cluster.ReadState(t.State)
	if err != nil {
		return "", "", err
	}
	addr, db = state.Address, state.Database
	if t.Addr != "" {
		addr = t.Addr
	}
	if t.DB != "" {
		db = t.DB
	}
	return addr, db, nil
}

// Visible reports whether the processes' status can be read.
func (t Target) Visible() bool { return t.State != "" || len(t.Status) > 0 }

// Look is a sample of one process.
type Look struct {
	Key   string // the process id or, without a state file, the status URL
	Name  string
	Addr  string        // status address; only without a state file
	State string        // the state file that lists the process; "" = none
	Role  string        // node or gateway
	CPU   time.Duration // CPU time since it started
	// Memory is the resident size in bytes. Stopped reports a process paused as by SIGSTOP, and needs a state file.
	Memory  uint64
	Stopped bool
	Node    host.Status // set for a node that answers
}

// lookTimeout is the timeout of one status request.
const lookTimeout = 2 * time.Second

// Look samples all processes, omitting those that cannot be read.
func (t Target) Look(ctx context.Context) (all []Look) {
	if t.State == "" {
		for _, page := range t.Status {
			if l, err := t.ask(ctx, page); err == nil {
				all = append(all, l)
			}
		}
		return all
	}
	state, err := cluster.ReadState(t.State)
	if err != nil {
		return nil // a later call may succeed
	}
	statuses := t.Statuses(ctx)
	for _, p := range state.Processes {
		took, err := cpu.Process(p.PID)
		if p.PID == 0 || err != nil {
			continue
		}
		all = append(all, Look{Key: fmt.Sprint(p.PID), Name: p.Name, State: t.State, Role: p.Role, CPU: took, Node: statuses[p.Name]})
	}
	return all
}

// Descriptors counts the open files of a process of this machine.
func Descriptors(pid int) (int, error) {
	entries, err := os.ReadDir(fmt.Sprintf("/proc/%d/fd", pid))
	return len(entries), err
}

// CPU is like Look, but with a state file it reads only /proc, which puts no load on the nodes and leaves Node empty.
func (t Target) CPU(ctx context.Context) (all []Look) {
	if t.State == "" {
		return t.Look(ctx)
	}
	state, err := cluster.ReadState(t.State)
	if err != nil {
		return nil
	}
	for _, p := range state.Processes {
		if took, err := cpu.Process(p.PID); p.PID != 0 && err == nil {
			memory, _ := cpu.Memory(p.PID) // fails if the process has just exited
			all = append(all, Look{
				Key: fmt.Sprint(p.PID), Name: p.Name, State: t.State, Role: p.Role, CPU: took, Memory: memory, Stopped: cpu.Stopped(p.PID),
			})
		}
	}
	return all
}

// Statuses returns the nodes' status, by name.
func (t Target) Statuses(ctx context.Context) map[string]host.Status {
	if t.State != "" {
		state, err := cluster.ReadState(t.State)
		if err != nil {
			return nil
		}
		return state.Statuses(ctx)
	}
	all := make(map[string]host.Status)
	for _, l := range t.Look(ctx) {
		if l.Role == "node" {
			all[l.Name] = l.Node
		}
	}
	return all
}

// Unanswered returns an error for each configured status endpoint that does not answer.
func (t Target) Unanswered(ctx context.Context) error {
	var all error
	for _, page := range t.Status {
		if _, err := t.ask(ctx, page); err != nil {
			all = errors.Join(all, fmt.Errorf("status page %s: %w", page, err))
		}
	}
	return all
}

func (t Target) ask(ctx context.Context, page string) (l Look, err error) {
	ctx, cancel := context.WithTimeout(ctx, lookTimeout)
	defer cancel()
	var said struct {
		Gateway string `json:"gateway"`
		host.Status
	}
	if err := (status.Client{Token: t.StatusToken}).Read(ctx, page, &said); err != nil {
		return l, err
	}
	l = Look{Key: page, Addr: hostOf(page), CPU: time.Duration(said.Process.CPUMS) * time.Millisecond, Memory: said.Process.RSSBytes}
	switch {
	case said.Node != "":
		l.Name, l.Role, l.Node = said.Node, "node", said.Status
	case said.Gateway != "":
		l.Name, l.Role = said.Gateway, "gateway"
	default:
		return l, errors.New("the response is not from a node or a gateway")
	}
	return l, nil
}

// hostOf returns the host and port of a status URL.
func hostOf(page string) string {
	if _, rest, found := strings.Cut(page, "://"); found {
		page = rest
	}
	page, _, _ = strings.Cut(page, "/")
	return page
}
