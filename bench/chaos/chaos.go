// Package chaos runs a swarm on a cluster while injecting the network and process faults of a plan:
//
//	result, err := chaos.Run(ctx, chaos.Config{Executable: executable, Dir: dir, Plan: plan, Players: 200})
//
// Each cluster process gets its own simulated host, and the players share another, all in this process's network lab
// (call netlab.Enter first). It requires Linux, root and MariaDB. Only bench and system tests import it.
//
// Extra clients join and cancel queues during the swarm, and their history must be linearizable. The archive fixes the order of
// moves for the audit. Every prompt that a player could not answer must fall within a planned fault or before the plan began. The
// plan's clock ends the run, so a slow start skips no step.
package chaos

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/netip"
	"os/exec"
	"slices"
	"sync"
	"time"

	"teahouse/bench/audit/history"
	"teahouse/bench/harness/fresh"
	"teahouse/bench/harness/target"
	"teahouse/bench/load/objects"
	"teahouse/bench/load/queue"
	"teahouse/bench/load/swarm"
	"teahouse/bench/report"
	"teahouse/deploy/cluster"
	"teahouse/deploy/systest/netlab"
	nodehost "teahouse/node/host"
)

// Config describes the load and the faults. Executable, Dir and Plan must be set.
type Config struct {
	Executable string // binary that runs the cluster's processes; see cluster.Config
	Dir        string // an empty directory
	Plan       Plan
	Play       swarm.Play
	Games      []string // commands of scripted games for the cluster
	Queues     string   // the cluster's queues.json; see cluster.Config

	Front           string        // how the gateways share one address, such as FrontProxy; "" = players get every gateway's address
	Nodes, Gateways int           // default 3 and 2
	Players         int           // default 200
	Pace            time.Duration // mean think time; 0 = no delay
	Seed            uint64        // seeds the network and the think times
	Objects         bool          // also run an S3 client that writes and reads objects at the first gateway

	Report func(Second) // called every second and at each step; may be nil
	// Progress receives the swarm's progress about once a second; may be nil.
	Progress func(swarm.Progress)
	Logger   *slog.Logger // default: none
}

// Second reports on the interval since the previous report.
type Second struct {
	At     time.Duration
	Moves  int           // moves acknowledged in the interval
	Outage time.Duration // longest outage of any player since the last step
	Step   string        // the plan step about to be taken, if any; the other fields describe the time before it
	Replicas
}

// Result is the outcome of a run.
type Result struct {
	Plan     string         `json:"plan"`
	Sections []Section      `json:"sections"`
	Summary  report.Summary `json:"summary"`
	Moving   string         `json:"moving"` // why the cluster had not converged a minute after the last player left; "" = it had
	// TicketsSkipped says that the cluster had no queue for the audit of tickets.
	TicketsSkipped bool          `json:"tickets_skipped,omitempty"`
	Objects        objects.Audit `json:"objects,omitzero"`
	// Tickets audits the extra clients that joined and cancelled queues (see package history). Stuck counts their tickets that were
	// still waiting at the end despite enough players for a table.
	Tickets history.Result `json:"tickets"`
	Stuck   int            `json:"tickets_stuck"`
	// Unexplained counts the prompts since the plan began that a player could not answer although no fault was in force.
	Unexplained int `json:"prompts_unexplained"`
	// Interrupted reports that the run was cut short. Moving and Objects are then meaningless.
	Interrupted bool `json:"interrupted,omitzero"`
}

// Section is the time between two steps of the plan.
type Section struct {
	After    string  `json:"after"`
	Seconds  float64 `json:"seconds"`
	Moves    int     `json:"moves"`
	OutageMS float64 `json:"longest_outage_ms"` // longest time for which a player could not act or receive events
	GapMS    float64 `json:"longest_gap_ms"`    // longest wait for a move's reply
	Terms    int     `json:"terms"`             // new Raft terms, summed over all groups
	Behind   int     `json:"behind"`            // entries that the slowest replica lacked at the end
}

// Calm is how long play continues after the last step.
const Calm = 10 * time.Second

// patience is the timeout of each wait for the cluster: for the first moves, for a replica to move, and for final convergence.
const patience = time.Minute

// Held reports whether every guarantee held: the audits are clean, all players have recovered, and the cluster has converged.
func (r Result) Held() bool {
	return r.Summary.Audit.Clean() && r.Summary.Outages.Open == 0 && r.Moving == "" && r.Objects.Clean() &&
		r.Tickets.Audit.Clean() && r.Stuck == 0 && r.Unexplained == 0 && !r.Interrupted
}

// crowdHands is the round length of the overload crowd. Different lengths keep a run's groups of players from being matched
// together: the swarm plays one hand, the crowd two, and the queue-only clients ask for more.
const crowdHands = 2

// Run executes the plan on a new cluster. If ctx is done during the plan, no further step is taken: the network is healed,
// the swarm stops gracefully and is audited, and the result is Interrupted. The result is invalid if there is an error.
func Run(ctx context.Context, cfg Config) (r Result, err error) {
	if cfg.Nodes == 0 {
		cfg.Nodes = 3
	}
	if cfg.Gateways == 0 {
		cfg.Gateways = 2
	}
	if cfg.Players == 0 {
		cfg.Players = 200
	}
	if cfg.Report == nil {
		cfg.Report = func(Second) {}
	}
	r.Plan = cfg.Plan.Name
	lab, err := netlab.New(cfg.Seed)
	if err != nil {
		return r, err
	}
	defer lab.Close()
	here, err := lab.Host(netlab.Here)
	if err != nil {
		return r, err
	}
	front, err := newFront(lab, cfg.Front)
	if err != nil {
		return r, err
	}
	c, err := fresh.Start(ctx, cfg.Dir, cluster.Config{
		GatewayFlags: front.flags, Queues: cfg.Queues, Scripts: nodehost.Scripts{Commands: cfg.Games},
		Executable: cfg.Executable, Nodes: cfg.Nodes, Gateways: cfg.Gateways, Database: cluster.MariaDB, Sync: true,
		Hosts: hosts{lab}, Trust: []netip.Prefix{netip.PrefixFrom(here.Addr(), 32)},
	})
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, c.Stop()) }()
	stop, err := front.start(ctx, cfg.Dir)
	if err != nil {
		return r, err
	}
	defer stop()
	client, err := cluster.Open(c.File)
	if err != nil {
		return r, err
	}
	last := cfg.Plan.Steps[len(cfg.Plan.Steps)-1].At
	timeline := new(report.Recorder)
	s, err := swarm.New(swarm.Config{
		Timeline: timeline, Progress: cfg.Progress, Queue: cfg.Play.Queue, Mode: cfg.Play.Mode, Binary: cfg.Play.Binary, Player: cfg.Play.Player,
		State: c.File, Addr: front.addr, Players: cfg.Players, Pace: cfg.Pace, Hurry: true, Seed: cfg.Seed, Duration: last + Calm, UntilStop: true, Logger: cfg.Logger,
	})
	if err != nil {
		return r, err
	}
	queuers, err := queue.New(queue.Config{
		State: c.File, Addr: front.addr, Players: cfg.Players / 2, Cancel: 0.7, Queues: 2, MinHands: crowdHands + 1, Seed: cfg.Seed, Duration: last + Calm/2, Logger: cfg.Logger,
	})
	if err != nil {
		return r, err
	}
	parent := ctx
	ctx, cancel := context.WithCancelCause(context.WithoutCancel(ctx)) // the audits must still run after an interruption
	defer cancel(nil)
	steps, interrupt := context.WithCancel(ctx)
	defer interrupt()
	defer context.AfterFunc(parent, interrupt)()
	var keeper *objects.Keeper
	var keeping sync.WaitGroup
	if cfg.Objects {
		if keeper, err = objects.NewKeeper(ctx, c.State); err != nil {
			return r, err
		}
		keeping.Go(func() { keeper.Run(ctx) })
	}
	broken, watched := make(chan struct{}), make(chan struct{})
	var watch watch
	go func() {
		defer close(watched)
		watch.run(ctx, target.Target{State: c.File})
	}()
	var queued queue.Summary
	var unqueued error
	var queueing sync.WaitGroup
	queueing.Go(func() { queued, unqueued = queuers.Run(ctx) })
	p := play{cfg: cfg, lab: lab, client: client, swarm: s, watch: &watch, timeline: timeline}
	p.crowd.cfg = swarm.Config{State: c.File, Addr: front.addr, Players: 9 * cfg.Players, Hands: crowdHands, Pace: cfg.Pace, Duration: last + Calm}
	p.crowd.cfg.Queue, p.crowd.cfg.Mode, p.crowd.cfg.Binary = cfg.Play.Queue, cfg.Play.Mode, cfg.Play.Binary
	p.crowd.cfg.Player = cfg.Play.Player
	if cfg.Queues != "" || cmp.Or(cfg.Play.Queue, "bench") != "bench" {
		p.crowd.cfg.Hands = 1 // like the swarm: other queues may not offer longer rounds
	}
	go func() {
		defer close(broken)
		defer s.Stop() // the plan's end stops the swarm: with a fixed duration, a slow start would cut off the last steps
		switch r.Sections, err = p.run(steps); {
		case parent.Err() != nil:
			err = nil // ignore the error of an interrupted step
			lab.Mend()
			queuers.Stop()
		case err != nil:
			cancel(err)
		}
	}()
	summary, failed := s.Run(ctx)
	if failed != nil {
		cancel(nil)
	}
	queueing.Wait()
	cancel(nil)
	<-broken
	<-watched
	keeping.Wait()
	r.Summary, r.Tickets, r.Stuck, r.Unexplained = summary, queued.Tickets, queued.Stuck, p.faults.unexplained(summary.Unreachable)
	r.Summary.RecoveryMS = float64(p.crowd.recovery().Milliseconds())
	if errors.Is(unqueued, queue.ErrNotOffered) {
		unqueued, r.TicketsSkipped = nil, true
		r.Summary.NotAudited = append(r.Summary.NotAudited, "ticket histories (need a queue named bench with a four-seat mode and long rounds)")
	}
	if err := failure(err, failed, unqueued); err != nil {
		return r, err
	}
	if len(r.Sections) == 0 {
		return r, cmp.Or(parent.Err(), summary.Incomplete(), errors.New("chaos: too few moves were made to start injecting faults"))
	}
	lab.Mend()
	resting, over := context.WithTimeout(parent, patience)
	defer over()
	if err := client.AwaitRest(resting, nil); err != nil && parent.Err() == nil {
		r.Moving = err.Error()
	}
	if keeper != nil && parent.Err() == nil {
		r.Objects = keeper.Audit(parent)
	}
	if r.Interrupted = parent.Err() != nil; r.Interrupted {
		r.Objects = objects.Audit{} // a partial audit would report the unchecked objects as lost
	}
	return r, nil
}

// hosts places each cluster process on its own lab host.
type hosts struct{ lab *netlab.Lab }

func (h hosts) Addr(name string) string {
	host, err := h.lab.Host(name)
	if err != nil {
		return "" // Start reports the error
	}
	return host.Addr().String()
}

func (h hosts) Start(name string, cmd *exec.Cmd) error {
	host, err := h.lab.Host(name)
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return host.Start(cmd)
}

// failure joins the errors of a run's parts. A failing part cancels the others, so cancellation errors are dropped unless
// there is no other error.
func failure(errs ...error) error {
	own := slices.DeleteFunc(slices.Clone(errs), func(err error) bool { return errors.Is(err, context.Canceled) })
	return cmp.Or(errors.Join(own...), errors.Join(errs...))
}
