// Package failover repeatedly injects a fault into one process of a local cluster while a
// swarm plays, restores the process, and measures the effect on the players:
//
//	f, err := failover.New(failover.Config{State: file, Tries: 20, Fault: fault, Role: failover.Leader})
//	result, err := f.Run(ctx)
//
// Each try has its own swarm and audit. A fault counts only if moves were in flight
// on the victim; otherwise the try is repeated.
//
// Faults are injected through the supervisor of deploy/local, so the cluster must run on
// this machine. Disk faults are sent to the node itself, which must be built with
// the tag "faults". Only bench and system tests import it.
package failover

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"teahouse/bench/audit"
	"teahouse/bench/load/swarm"
	"teahouse/bench/report"
	"teahouse/deploy/cluster"
	"teahouse/pkg/base/value"
	"teahouse/pkg/game"
	"teahouse/pkg/process/status"
)

// Role says which process is the victim.
type Role string

// The roles.
const (
	Any         Role = "any"         // any node
	Leader      Role = "leader"      // a node that leads a shard with tables in play
	Coordinator Role = "coordinator" // the node that leads the coordinator's group
	Follower    Role = "follower"    // a node that leads nothing, but replicates tables in play
	Gateway     Role = "gateway"     // a gateway; its clients move to the others
	Database    Role = "database"    // the database that deploy/local runs
	Registry    Role = "registry"    // the registry that deploy/local runs; it loses all registrations
	All         Role = "all"         // every process at once; all clients must reconnect
)

// isExternal reports whether the role is an external service: the database or the registry.
func (r Role) isExternal() bool { return r == Database || r == Registry }

// node reports whether the victim is a node.
func (r Role) node() bool { return r != Gateway && r != All && !r.isExternal() }

// Fault is what is done to the victim.
type Fault struct {
	// Stop is how long the process is paused with SIGSTOP. With 0, it is killed
	// and restarted once play has resumed without it.
	Stop time.Duration
	// Term sends SIGTERM instead of SIGKILL.
	Term bool
	// Down is the minimum time for which a killed process stays down.
	Down time.Duration
	// Wipe deletes the data of a killed node, which returns as a new Raft server.
	// Once that has replaced the old server, another node is killed too.
	Wipe bool
	// Disk selects a fault of the node's log store instead of a signal. A stall lasts for Stop.
	Disk string
	// None injects no fault. It is the control: waits are not zero without a fault either,
	// so it shows the smallest effect that can be measured.
	None bool
}

// noFault is the text form of Fault.None.
const noFault = "none"

// ParseFault reads "term", "term:DURATION", "kill", "kill:DURATION", "stop:DURATION", "wipe", "disk-error",
// "disk-full", "disk-stall:DURATION" or "none".
func ParseFault(s string) (Fault, error) {
	switch s {
	case "kill":
		return Fault{}, nil
	case "term":
		return Fault{Term: true}, nil
	case "wipe":
		return Fault{Wipe: true}, nil
	case noFault:
		return Fault{None: true}, nil
	}
	if disk, ok := strings.CutPrefix(s, "disk-"); ok {
		return parseDisk(disk)
	}
	kind, text, _ := strings.Cut(s, ":")
	if d, err := value.Duration(text); err == nil && d > 0 {
		switch kind {
		case "kill":
			return Fault{Down: d}, nil
		case "term":
			return Fault{Term: true, Down: d}, nil
		case "stop":
			return Fault{Stop: d}, nil
		}
	}
	return Fault{}, fmt.Errorf("fault %q: want kill, kill:5s, term, term:5s, stop:5s, wipe, disk-error, disk-full, disk-stall:2s or none", s)
}

func (f Fault) signal() syscall.Signal {
	if f.Stop > 0 {
		return syscall.SIGSTOP
	}
	if f.Term {
		return syscall.SIGTERM
	}
	return syscall.SIGKILL
}

// Try is one fault and its outcome. Times count from the fault.
type Try struct {
	Victim      string       `json:"victim"`
	Fault       string       `json:"fault"`
	DetectionMS *float64     `json:"detection_ms"`             // until another node lost its link to the victim; null if none did, as for a gateway
	LeaderMS    *float64     `json:"leader_ms"`                // until one of the victim's groups (Coordinator: group 0) had a new leader; null = none did
	AllMS       *float64     `json:"all_leaders_ms"`           // until all groups that the victim led had a new leader
	GapMS       float64      `json:"gap_ms"`                   // longest wait for a move's reply in the whole try
	FaultGapMS  float64      `json:"fault_gap_ms"`             // longest wait for a move's reply, from the fault until the victim was restored
	HealGapMS   float64      `json:"heal_gap_ms"`              // longest wait for a move's reply until the cluster had healed, without the wind-down
	BackGapMS   float64      `json:"return_gap_ms"`            // longest wait for a move's reply, from the victim's return until the cluster had healed
	OutageMS    float64      `json:"longest_outage_ms"`        // longest outage of a player in the whole try; see package outage
	FaultOutMS  float64      `json:"fault_longest_outage_ms"`  // longest outage from the fault until the victim was restored
	HealOutMS   float64      `json:"heal_longest_outage_ms"`   // longest outage until the cluster had healed
	BackOutMS   float64      `json:"return_longest_outage_ms"` // longest outage from the victim's return until the cluster had healed
	OutageCause string       `json:"longest_outage_cause"`
	Felt        int          `json:"players_1s"` // players with an outage of 1 s or more
	Unreachable int          `json:"prompts_unreachable"`
	InFlight    int          `json:"in_flight"` // unanswered moves and fresh signals on the victim; for a follower, those that it replicates
	Moves       int          `json:"moves_acked"`
	Hands       int          `json:"hands_finished"`
	Disconnects int          `json:"disconnects"`
	Resumes     int          `json:"resumes"`    // fewer than Disconnects = a client did not reconnect
	Departures  int          `json:"departures"` // planned migrations to another gateway
	Snapshots   int          `json:"snapshots"`  // snapshots that clients received in place of events
	Audit       report.Audit `json:"audit"`
	NotAudited  string       `json:"not_audited,omitempty"` // checks that could not be made, one per line

	// As in report.Summary.
	Turnout        report.Turnout `json:"turnout,omitzero"`
	GeneratorShort bool           `json:"generator_short_of_cpu,omitempty"`
	ScriptLimit    string         `json:"script_limit,omitempty"`
	Signals        report.Signals `json:"signals,omitzero"`

	Outage *Outage `json:"outage,omitempty"` // only for the Database role
}

// Result is what failover prints with --json.
type Result struct {
	Role      Role      `json:"role"`
	Fault     string    `json:"fault"`
	Tries     []Try     `json:"tries"`
	Repeated  []Try     `json:"repeated"` // tries that missed their target and do not count
	Detection Quantiles `json:"detection_ms"`
	Leader    Quantiles `json:"leader_ms"`
	All       Quantiles `json:"all_leaders_ms"`
	Gap       Quantiles `json:"gap_ms"`
	Longest   Quantiles `json:"longest_outage_ms"`
	FaultGap  Quantiles `json:"fault_gap_ms"`
	BackGap   Quantiles `json:"return_gap_ms"`
	Turns     []Turn    `json:"turns,omitempty"` // results per fault, if Config.Turns is set

	// Interrupted says that the run ended before its last try.
	Interrupted bool `json:"interrupted,omitempty"`
	// Signals has the counts of all tries, their mean rates, and the worst try's delay.
	Signals report.Signals `json:"signals,omitzero"`

	Latency  report.Millis    `json:"move_latency_ms"` // over the moves of all tries
	Run      *report.Run      `json:"run,omitempty"`
	Timeline *report.Timeline `json:"timeline,omitempty"` // covers all tries
}

// Held reports whether every guarantee held in every try, including the repeated ones.
func (r Result) Held() bool {
	for _, tries := range [][]Try{r.Tries, r.Repeated} {
		for _, t := range tries {
			if !t.Audit.Clean() || t.Resumes < t.Disconnects || t.Disconnects > 0 && !t.disconnects(r.Role) {
				return false
			}
		}
	}
	return true
}

// disconnects reports whether the fault may disconnect clients. Killing a gateway may; stopping it with SIGTERM must not.
func (t Try) disconnects(role Role) bool {
	return t.Fault != noFault && (role == All || role == Gateway && !strings.HasPrefix(t.Fault, "term"))
}

// Config selects the victim and the fault. Only State must be set.
type Config struct {
	State string // state file of the cluster
	Addr  string // overrides the state file's address

	Tries int   // default 20
	Fault Fault // default: kill
	// Turns lists faults to alternate between, instead of Fault. Each gets Tries tries.
	Turns []Fault
	Role  Role // default Any

	Play    swarm.Play
	Players int           // default 200
	Hands   uint32        // per round; default 1. A round cannot end while the database is down
	Pace    time.Duration // mean think time; 0 = no delay
	Seed    uint64        // seeds the choice of victims and the think times

	Warmup time.Duration // play before the fault; default 1.5 s
	Calm   time.Duration // play without the victim, and again after healing; default 1 s
	Heal   time.Duration // timeout of each wait for the cluster; default 60 s

	Report   func(try Try, counts bool) // called after each try; may be nil
	Progress func(swarm.Progress)       // receives the swarm's progress about once a second; may be nil
	// Acknowledged is called for each acknowledged move, as in swarm.Config; may be nil.
	Acknowledged func(game.TableID, game.PlayerID, audit.Move)
	Logger       *slog.Logger // default: none
}

func (c Config) withDefaults() (Config, error) {
	if len(c.Turns) > 0 {
		return c.turnsWithDefaults()
	}
	if c.State == "" {
		return c, errors.New("failover: set --state FILE to the cluster's state file")
	}
	if c.Tries < 0 || c.Fault.Stop < 0 || c.Fault.Down < 0 || c.Players < 0 || c.Pace < 0 || c.Warmup < 0 || c.Calm < 0 || c.Heal < 0 {
		return c, errors.New("failover: values must not be negative")
	}
	switch c.Role {
	case "":
		c.Role = Any
	case Any, Leader, Coordinator, Follower, Gateway, Database, Registry, All:
	default:
		return c, fmt.Errorf("role %q: want any, leader, coordinator, follower, gateway, database, registry or all", c.Role)
	}
	if c.Fault.Wipe && !c.Role.node() {
		return c, fmt.Errorf("role %s: only a node's data can be wiped", c.Role)
	}
	if c.Fault.Disk != "" && !c.Role.node() {
		return c, fmt.Errorf("role %s: only a node has a log store that can fail", c.Role)
	}
	if c.Tries == 0 {
		c.Tries = 20
	}
	if c.Players == 0 {
		c.Players = 200
	}
	for _, d := range []struct {
		value *time.Duration
		usual time.Duration
	}{{&c.Warmup, 1500 * time.Millisecond}, {&c.Calm, time.Second}, {&c.Heal, time.Minute}} {
		if *d.value == 0 {
			*d.value = d.usual
		}
	}
	if c.Report == nil {
		c.Report = func(Try, bool) {}
	}
	c.Logger = cmp.Or(c.Logger, slog.New(slog.DiscardHandler))
	return c, nil
}

// Failover is one run.
type Failover struct {
	cfg    Config
	client *cluster.Client
	pages  status.Client // client for the processes' status endpoints; set by Run
	rand   *rand.Rand
	stop   chan struct{} // closed by Stop
	once   sync.Once

	timeline report.Recorder
}

// New validates cfg and opens the cluster's state file.
func New(cfg Config) (*Failover, error) {
	cfg, err := cfg.withDefaults()
	if err != nil {
		return nil, err
	}
	client, err := cluster.Open(cfg.State)
	if err != nil {
		return nil, err
	}
	return &Failover{
		cfg: cfg, client: client, rand: rand.New(rand.NewPCG(cfg.Seed, 0)), stop: make(chan struct{}),
	}, nil
}

// Stop ends the run after the current try.
func (f *Failover) Stop() { f.once.Do(func() { close(f.stop) }) }

// maxRepeats limits, per requested try, the tries that are repeated because the fault missed its target (see Try.struck).
const maxRepeats = 3

// minNodes is the number of running nodes required for a node fault.
const minNodes = 3

// Run executes the tries. The result is complete even if a guarantee was violated: see Held.
// An error means that the run could not continue.
func (f *Failover) Run(ctx context.Context) (r Result, err error) {
	r = Result{Role: f.cfg.Role, Fault: f.cfg.faultNames()}
	defer func() {
		r.Interrupted = len(r.Tries) < f.cfg.Tries
		r.summarize()
		r.sumSignals()
		r.summarizeTurns(f.cfg.Turns)
		r.Latency, r.Timeline = f.timeline.Latency(), f.timeline.Timeline()
	}()
	state, err := f.client.State(ctx)
	if err != nil {
		return r, err
	}
	f.pages = state.Pages()
	if n := len(running(state, roleGateway)); f.cfg.Role == Gateway && n < 2 {
		return r, fmt.Errorf("gateway failover needs a second gateway, but %d is running: start the cluster with --gateways 2", n)
	}
	if f.cfg.Role.isExternal() && len(running(state, string(f.cfg.Role))) == 0 {
		return r, fmt.Errorf("the cluster does not run its own %s: for a database start it with --db mariadb, for a registry without --registry or with --registry consul", f.cfg.Role)
	}
	if n := len(running(state, roleNode)); f.cfg.Role.node() && n < minNodes {
		return r, fmt.Errorf("surviving the loss of a node requires %d nodes, and %d are running", minNodes, n)
	}
	if f.cfg.Fault.Disk != "" {
		if err := checkDiskFaultSupport(ctx, state); err != nil {
			return r, err
		}
	}
	for len(r.Tries) < f.cfg.Tries && !f.stopped() {
		if len(r.Repeated) > maxRepeats*f.cfg.Tries {
			return r, fmt.Errorf("%d faults hit no move in flight, or hit a node that had just given up leadership: use more players or a shorter --pace", len(r.Repeated))
		}
		f.turn(len(r.Tries))
		try, err := f.try(ctx, uint64(len(r.Tries)+len(r.Repeated)))
		if err != nil {
			return r, err
		}
		counts := try.struck(f.cfg.Role)
		if counts {
			r.Tries = append(r.Tries, try)
		} else {
			r.Repeated = append(r.Repeated, try)
		}
		f.cfg.Report(try, counts)
	}
	return r, nil
}

func (r *Result) sumSignals() {
	tries := slices.Concat(r.Tries, r.Repeated)
	for _, t := range tries {
		r.Signals.Add(t.Signals)
		if t.Signals.DelayMS.P99 > r.Signals.DelayMS.P99 {
			r.Signals.DelayMS = t.Signals.DelayMS
		}
	}
	r.Signals.SentPerS /= float64(max(1, len(tries)))
	r.Signals.ReceivedPerS /= float64(max(1, len(tries)))
}

// struck reports whether the fault hit moves in flight and, if the role requires it, a leader. The victim may have
// lost all its leaderships while aim was waiting.
func (t Try) struck(role Role) bool {
	leader := (role == Leader || role == Coordinator) && t.Fault != noFault
	return t.InFlight > 0 && (!leader || t.LeaderMS != nil)
}

func (f *Failover) stopped() bool {
	select {
	case <-f.stop:
		return true
	default:
		return false
	}
}

// String returns the form that ParseFault reads.
func (f Fault) String() string {
	switch {
	case f.None:
		return noFault
	case f.Disk != "":
		return f.diskString()
	case f.Stop > 0:
		return "stop:" + f.Stop.String()
	case f.Term && f.Down > 0:
		return "term:" + f.Down.String()
	case f.Term:
		return "term"
	case f.Down > 0:
		return "kill:" + f.Down.String()
	case f.Wipe:
		return "wipe"
	}
	return "kill"
}
