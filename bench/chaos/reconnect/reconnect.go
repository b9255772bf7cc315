// Package reconnect repeatedly cuts one player's connection and checks for resource
// leaks in the client, the gateways and the nodes:
//
//	r, err := reconnect.Run(ctx, reconnect.Config{State: file, Times: 100})
//	if !r.Held() { … }
//
// The player sits at a table with three other idle clients. The cuts alternate
// between a plain close, a reset, and a reset in the middle of a frame. The client
// reconnects by itself; if several gateways share the address, the kernel picks one.
//
// Resource use is compared after a warm-up and at the end, once the cluster is quiet.
// Goroutines and descriptors must not grow at all, and the heap only within a limit, so
// the cluster should have no other load. Descriptors are checked only on a local cluster.
// Only bench and tests import it.
package reconnect

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"teahouse/bench/harness/greet"
	"teahouse/bench/harness/origin"
	"teahouse/bench/harness/outage"
	"teahouse/bench/harness/target"
	"teahouse/deploy/cluster"
)

// Config says what to do. Only State or Addr must be set.
type Config struct {
	State       string        // state file of the cluster; "" = it has none
	Addr        string        // gateway address; overrides the state file's
	Status      []string      // status endpoints of nodes and gateways, if there is no state file
	StatusToken string        // token for the Status endpoints, if they need one
	Times       int           // measured cuts; default 100
	Warmup      int           // cuts before the measurement starts; default 20
	Quiet       time.Duration // timeout of each wait for resource use to settle; default 30 s

	From *origin.Addresses // source addresses, one per player; nil = chosen by the OS
}

func (c Config) withDefaults() (Config, error) {
	if err := (target.Target{State: c.State, Addr: c.Addr}).Check("reconnect"); err != nil {
		return c, err
	}
	if c.Times < 0 || c.Warmup < 0 || c.Quiet < 0 {
		return c, errors.New("reconnect: counts and durations must not be negative")
	}
	if c.Times == 0 {
		c.Times = 100
	}
	if c.Warmup == 0 {
		c.Warmup = 20
	}
	if c.Quiet == 0 {
		c.Quiet = 30 * time.Second
	}
	return c, nil
}

// Result is what was found.
type Result struct {
	Times     int       `json:"times"`
	Resumes   int       `json:"resumes"`  // cuts that the session survived
	Switches  int       `json:"switches"` // reconnects through another gateway
	Wrong     int       `json:"wrong"`    // duplicate events and gaps
	TookMS    float64   `json:"took_ms"`  // the mean time from a cut to the first answer
	Processes []Process `json:"processes"`

	LongestOutageMS float64  `json:"longest_outage_ms"` // longest time for which the player could not act or receive events
	NotAudited      []string `json:"not_audited"`       // checks that could not be made
}

// Process is the resource use of the client, of all gateways, or of all nodes: before the cuts,
// and the minimum seen after them.
type Process struct {
	Name   string `json:"name"`
	Before Usage  `json:"before"`
	After  Usage  `json:"after"`
}

// Usage is a process's resource use.
type Usage struct {
	Goroutines  int    `json:"goroutines"`
	Descriptors int    `json:"descriptors"`
	HeapBytes   uint64 `json:"heap_bytes"` // after a collection
}

func (u Usage) String() string {
	return fmt.Sprintf("%d goroutines, %d descriptors, %d KiB", u.Goroutines, u.Descriptors, u.HeapBytes>>10)
}

// Allowed heap growth, in bytes. A leaked session costs more than perCut; caches allows for a
// process's own caches filling up.
const (
	perCut = 2 << 10
	caches = 1 << 20
)

// held reports whether nothing leaked in that many cuts.
func (p Process) held(cuts int) bool {
	return p.After.Goroutines <= p.Before.Goroutines && p.After.Descriptors <= p.Before.Descriptors &&
		p.After.HeapBytes <= p.Before.HeapBytes+caches+uint64(cuts)*perCut
}

// Held says whether the session survived every cut and nothing was left behind.
func (r Result) Held() bool {
	for _, p := range r.Processes {
		if !p.held(r.Times) {
			return false
		}
	}
	return r.Times > 0 && r.Resumes == r.Times && r.Wrong == 0 && len(r.Processes) > 0
}

// find returns the gateways' address and the processes that can be inspected.
func (c Config) find(ctx context.Context) (addr string, state cluster.State, err error) {
	if c.State != "" {
		control, err := cluster.Open(c.State)
		if err != nil {
			return "", state, err
		}
		if state, err = control.State(ctx); err != nil {
			return "", state, err
		}
		addr = state.Address
	}
	if c.Addr != "" {
		addr = c.Addr
	}
	t := target.Target{State: c.State, Addr: c.Addr, Status: c.Status, StatusToken: c.StatusToken}
	if err := t.Unanswered(ctx); err != nil {
		return "", state, err
	}
	if c.State == "" {
		state.StatusToken = c.StatusToken
		for _, l := range t.Look(ctx) {
			state.Processes = append(state.Processes, cluster.Process{Name: l.Name, Role: l.Role, Addresses: map[string]string{"status": l.Addr}})
		}
	}
	return addr, state, nil
}

// notAudited lists the checks that this configuration does not allow, given the processes that were sampled.
func (c Config) notAudited(sampled []usage) []string {
	all := []string{}
	for _, role := range []string{"nodes", "gateways"} {
		if !slices.ContainsFunc(sampled, func(u usage) bool { return u.name == role }) {
			all = append(all, "resource leaks in "+role+" (needs --status URL,…)")
		}
	}
	if c.State == "" && len(c.Status) > 0 {
		all = append(all, "descriptors of nodes and gateways (need the state file of a local cluster)")
	}
	return all
}

// Run executes the test. An error means that it could not be completed.
func Run(ctx context.Context, cfg Config) (Result, error) {
	cfg, err := cfg.withDefaults()
	if err != nil {
		return Result{}, err
	}
	addr, state, err := cfg.find(ctx)
	if err != nil {
		return Result{}, err
	}
	if err := greet.Await(ctx, addr); err != nil {
		return Result{}, err
	}
	v, err := sit(ctx, addr, cfg.From)
	if err != nil {
		return Result{}, err
	}
	defer v.close()

	if err := v.cuts(ctx, cfg.Warmup); err != nil {
		return Result{}, fmt.Errorf("warm-up: %w", err)
	}
	before, err := settled(ctx, state, cfg.Quiet)
	if err != nil {
		return Result{}, err
	}
	resumes, switches, wrong := v.counts()
	began := time.Now()
	v.watch(func(k *outage.Keeper, now time.Time) { k.Forget(now) })
	if err := v.cuts(ctx, cfg.Times); err != nil {
		return Result{}, err
	}
	took := time.Since(began)
	var longest time.Duration
	v.watch(func(k *outage.Keeper, now time.Time) { longest = k.Longest(now).Length() })
	after, err := again(ctx, state, before, cfg.Quiet)
	if err != nil {
		return Result{}, err
	}
	r := Result{Times: cfg.Times, TookMS: took.Seconds() * 1000 / float64(cfg.Times), LongestOutageMS: longest.Seconds() * 1000}
	r.NotAudited = cfg.notAudited(before)
	r.Resumes, r.Switches, r.Wrong = v.counts()
	r.Resumes, r.Switches, r.Wrong = r.Resumes-resumes, r.Switches-switches, r.Wrong-wrong
	for i, p := range before {
		r.Processes = append(r.Processes, Process{Name: p.name, Before: p.Usage, After: after[i].Usage})
	}
	return r, nil
}
