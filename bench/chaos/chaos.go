// Package chaos plays on a cluster whose network is broken by a plan:
//
//	result, err := chaos.Run(ctx, chaos.Config{Executable: executable, Dir: dir, Plan: plan, Players: 200})
//
// Each process of the cluster is on a host of its own, and so are the players, all in this process's lab (netlab.Enter comes
// first). It takes Linux, root and MariaDB. Only bench and system tests import it.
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

	"teahouse/bench/fresh"
	"teahouse/bench/history"
	"teahouse/bench/objects"
	"teahouse/bench/queue"
	"teahouse/bench/report"
	"teahouse/bench/swarm"
	"teahouse/bench/target"
	"teahouse/deploy/cluster"
	"teahouse/deploy/systest/netlab"
)

// Config says what to play and what to break. Executable, Dir and Plan must be set.
type Config struct {
	Executable string // see cluster.Config
	Dir        string // an empty folder
	Plan       Plan
	Play       swarm.Play
	Queues     string // see cluster.Config

	Front           string        // what gives the gateways one address, such as FrontProxy; "" = nothing, and players know all of them
	Nodes, Gateways int           // default 3 and 2
	Players         int           // default 200
	Pace            time.Duration // mean thinking time; 0 = at once
	Seed            uint64        // of the network and of thinking times
	Objects         bool          // a client of S3 puts and reads objects meanwhile, at the first gateway

	Report func(Second) // called for each second of the play, and for each step; nil = nobody
	// Progress is as in swarm.Config.
	Progress func(swarm.Progress)
	Logger   *slog.Logger // default: none
}

// Second is what has happened since the one before it.
type Second struct {
	At     time.Duration
	Moves  int           // acknowledged
	Outage time.Duration // the longest so far of any player since the last step
	Step   string        // of the plan; the rest is of the time before it
	Replicas
}

// Result is what came of it.
type Result struct {
	Plan     string         `json:"plan"`
	Sections []Section      `json:"sections"`
	Summary  report.Summary `json:"summary"`
	Moving   string         `json:"moving"` // why nodes and shards had not come to rest a minute after the last player had left; "" = they had
	// TicketsSkipped says that the cluster had no queue for the audit of tickets.
	TicketsSkipped bool          `json:"tickets_skipped,omitempty"`
	Objects        objects.Audit `json:"objects,omitzero"`
	// Tickets is what became of those who joined queues and cancelled meanwhile, see package history; Stuck is as in queue.Summary.
	Tickets history.Result `json:"tickets"`
	Stuck   int            `json:"tickets_stuck"`
	// Unexplained counts the prompts since the plan began that a player could not answer although no fault was in force.
	Unexplained int `json:"prompts_unexplained"`
	// Interrupted says that the run was not made to its end. Then Moving and Objects say nothing.
	Interrupted bool `json:"interrupted,omitzero"`
}

// Section is the time between two steps of the plan.
type Section struct {
	After    string  `json:"after"`
	Seconds  float64 `json:"seconds"`
	Moves    int     `json:"moves"`
	OutageMS float64 `json:"longest_outage_ms"` // see package outage
	GapMS    float64 `json:"longest_gap_ms"`    // of answered moves
	Terms    int     `json:"terms"`             // that began, of all groups
	Behind   int     `json:"behind"`            // entries that the slowest replica lacked at the end
}

// Calm is how long the play goes on after the last step.
const Calm = 10 * time.Second

// patience bounds each wait for the cluster: for the first moves, for a replica to move, and for nodes and shards to come to rest at the end.
const patience = time.Minute

// Held says whether every promise held: the audits are clean, everybody plays again, and all nodes have what they should.
func (r Result) Held() bool {
	return r.Summary.Audit.Clean() && r.Summary.Outages.Open == 0 && r.Moving == "" && r.Objects.Clean() &&
		r.Tickets.Audit.Clean() && r.Stuck == 0 && r.Unexplained == 0 && !r.Interrupted
}

// The players of a run have rounds of different lengths, so that they do not meet: the swarm of one hand, the crowd of two, and who only queues of more.
const crowdHands = 2

// Run plays the plan on a cluster of its own. If ctx ends while the plan is played, no further step is taken: the network is mended,
// the play ends in order and is audited, and the result is Interrupted. With an error there is no result.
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
		GatewayFlags: front.flags, Queues: cfg.Queues,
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
		Timeline: timeline, Progress: cfg.Progress, Queue: cfg.Play.Queue, Mode: cfg.Play.Mode, Binary: cfg.Play.Binary,
		State: c.File, Addr: front.addr, Players: cfg.Players, Pace: cfg.Pace, Seed: cfg.Seed, Duration: last + Calm, UntilStop: true, Logger: cfg.Logger,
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
	ctx, cancel := context.WithCancelCause(context.WithoutCancel(ctx)) // the audits outlast an interruption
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
	if cfg.Queues != "" || cmp.Or(cfg.Play.Queue, "bench") != "bench" {
		p.crowd.cfg.Hands = 1 // as the players: other queues need not offer longer rounds
	}
	go func() {
		defer close(broken)
		defer s.Stop() // by the plan's clock: on the swarm's own, a slow start would cost the plan its last steps
		switch r.Sections, err = p.run(steps); {
		case parent.Err() != nil:
			err = nil // of a step that was under way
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
		return r, cmp.Or(parent.Err(), errors.New("chaos: too few moves were made to start injecting faults"))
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
		r.Objects = objects.Audit{} // half an audit would call the rest lost
	}
	return r, nil
}

// hosts are those of the lab, one for each process.
type hosts struct{ lab *netlab.Lab }

func (h hosts) Addr(name string) string {
	host, err := h.lab.Host(name)
	if err != nil {
		return "" // Start says why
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

// failure is why the parts of a run have ended. One that fails cancels the others, whose errors would only hide its own.
func failure(errs ...error) error {
	own := slices.DeleteFunc(slices.Clone(errs), func(err error) bool { return errors.Is(err, context.Canceled) })
	return cmp.Or(errors.Join(own...), errors.Join(errs...))
}
