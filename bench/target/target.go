// Package target is the cluster that a bench command plays on: one of this machine, by its state
// file, or any, by the address of its gateways, which is that of client.Config.Addr.
//
//	t := target.Target{Addr: "10.0.0.7:7700", Status: []string{"http://10.0.0.8:7800"}}
//	addr, err := t.Open(ctx)
//
// Only the state file tells process ids, and only its supervisor breaks anything. Only bench
// imports it.
package target

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"teahouse/bench/cpu"
	"teahouse/deploy/cluster"
	"teahouse/node/host"
	"teahouse/pkg/client/endpoint"
	"teahouse/pkg/status"
)

// Target says where a cluster is. State or Addr must be set.
type Target struct {
	State  string   // state file of a cluster on this machine; "" = it has none
	Addr   string   // of the gateways; overrides that of the state file
	DB     string   // DSN of its database; overrides that of the state file; "" = nobody can ask it
	Status []string // addresses of its processes' status pages, where there is no state file
	// StatusToken is what these pages want to see, if anything.
	StatusToken string
}

// Check says what is missing. The error begins with the name of whoever asks.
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

// Find is the address of the gateways and the database. It asks nobody.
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

// Visible says whether the processes can be looked at.
func (t Target) Visible() bool { return t.State != "" || len(t.Status) > 0 }

// Look is a process as it says of itself.
type Look struct {
	Key  string // of this process, not of the next one under its name
	Name string
	Addr string        // of its status page, without a state file
	Role string        // node or gateway
	CPU  time.Duration // used since it began
	// Memory are the bytes that it has of the system. Stopped says that it was told to stand still; only a state file tells.
	Memory  uint64
	Stopped bool
	Node    host.Status // of a node that answers
}

// lookTimeout bounds asking one process.
const lookTimeout = 2 * time.Second

// Look asks all processes; those that do not answer are left out.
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
		return nil // the next look may do better
	}
	statuses := t.Statuses(ctx)
	for _, p := range state.Processes {
		took, err := cpu.Process(p.PID)
		if p.PID == 0 || err != nil {
			continue
		}
		all = append(all, Look{Key: fmt.Sprint(p.PID), Name: p.Name, Role: p.Role, CPU: took, Node: statuses[p.Name]})
	}
	return all
}

// Descriptors counts the open files of a process of this machine.
func Descriptors(pid int) (int, error) {
	entries, err := os.ReadDir(fmt.Sprintf("/proc/%d/fd", pid))
	return len(entries), err
}

// CPU is Look without what nodes say, which costs them nothing where there is a state file.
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
			memory, _ := cpu.Memory(p.PID) // it has just ended
			all = append(all, Look{Key: fmt.Sprint(p.PID), Name: p.Name, Role: p.Role, CPU: took, Memory: memory, Stopped: cpu.Stopped(p.PID)})
		}
	}
	return all
}

// Statuses is what the nodes say of themselves, by name.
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

// Unanswered are the status pages that do not answer.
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

// hostOf is the host and port in a page's address.
func hostOf(page string) string {
	if _, rest, found := strings.Cut(page, "://"); found {
		page = rest
	}
	page, _, _ = strings.Cut(page, "/")
	return page
}
