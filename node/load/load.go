// Package load is everything that follows from how busy the nodes are. A measurement passes through its packages in this order:
//
//   - measure: each node reports its resources, the work of each table, and what it stores.
//   - price: the coordinator's leader learns what each kind of table costs.
//   - admit: it derives each node's allowance of new tables, and moves busy shards.
//   - size: it derives the number of nodes that the cluster wants.
//
// Package decide joins the last three into one pure function. The Service in this package gives that function the facts, and writes
// its decisions to the coordinator's log. The coordinator's state keeps only those records, and seats the line by them.
package load

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"sync"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/ledger"
	"teahouse/node/coordinator/placement"
	"teahouse/node/load/decide"
	"teahouse/node/load/measure"
	"teahouse/node/load/size"
	"teahouse/node/runtime/duty"
	"teahouse/node/runtime/service"
	"teahouse/pkg/admin/health"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

const (
	// DefaultFull is the utilization from which a node takes no new tables. Above it, waits grow quickly.
	DefaultFull = 0.8
	// logTimeout bounds the wait for one log entry.
	logTimeout = 5 * time.Second
)

// Coordinator is this node's replica of the coordinator.
type Coordinator interface {
	View() coordinator.View
	Planned() (placement.Cluster, uint64)
	Admission() coordinator.Admission
	Census(shard uint32) map[ledger.Kind]int
	KindOf(table uint64) (ledger.Kind, bool)
	Offers(ledger.Kind) bool

	SetHeadroom(*coordpb.Headroom, func(*linkpb.Response))
	SetNodesWanted(*coordpb.NodesWanted, func(*linkpb.Response))
	Arrange(step placement.Step, members uint64, done func(*linkpb.Response))
}

// Config describes a Service. All fields are required.
type Config struct {
	decide.Settings
	Coordinator Coordinator
	Leads       func() bool               // whether this node serves as the coordinator's leader
	Leader      func(game.GroupID) string // of a shard; "" = none
	InRegistry  func() bool               // whether the registry is reachable and lists this node
	Logger      *slog.Logger
}

// Service decides while this node leads the coordinator, and otherwise keeps a copy of the number of nodes wanted. Its methods are
// safe for concurrent use.
type Service struct {
	cfg    Config
	wanted wanted

	mu      sync.Mutex
	survey  Survey // the latest
	planner *decide.Planner
	latest  decide.Decisions
}

// New returns a service that has no reports yet.
func New(cfg Config) *Service {
	return &Service{cfg: cfg, planner: decide.New(cfg.Settings)}
}

// Run works until ctx ends.
func (s *Service) Run(ctx context.Context) error {
	return duty.Poll{Every: measure.Period, Leads: s.cfg.Leads, Step: s.lead, Idle: s.follow}.Run(ctx)
}

// Surveyed takes in the members' reports.
func (s *Service) Surveyed(survey Survey) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.survey = survey
}

// follow forgets what this node has seen as the leader.
func (s *Service) follow() {
	if s.cfg.InRegistry() {
		s.wanted.renew()
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.survey, s.planner, s.latest = Survey{}, decide.New(s.cfg.Settings), decide.Decisions{}
}

// lead makes and logs the decisions of one second.
func (s *Service) lead(ctx context.Context) error {
	s.mu.Lock()
	survey := s.survey
	s.mu.Unlock()
	view := s.cfg.Coordinator.View()
	facts := s.gather(view, survey)

	s.mu.Lock()
	d := s.planner.Decide(time.Now(), facts)
	s.latest = d
	s.mu.Unlock()

	err := logged(ctx, func(done func(*linkpb.Response)) { s.cfg.Coordinator.SetHeadroom(d.Headroom, done) })
	if facts.Counting {
		return err
	}
	return errors.Join(err, s.publishWanted(ctx, view, facts.Wanted, d))
}

// logged proposes a command through put and waits for its outcome. After an error it may still be applied.
func logged(ctx context.Context, put func(done func(*linkpb.Response))) error {
	ctx, cancel := context.WithTimeout(ctx, logTimeout)
	defer cancel()
	outcome := make(chan *linkpb.Response, 1)
	put(func(r *linkpb.Response) { outcome <- r })
	select {
	case r := <-outcome:
		return service.Refusal("the coordinator's log", r)
	case <-ctx.Done():
		return ctx.Err()
	}
}

// MarkOverloads sets Overloads in the shards of c.
func (s *Service) MarkOverloads(c placement.Cluster) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.planner.Shards.MarkOverloads(c)
}

// Relieve moves a shard off a busy node, and returns that step, which is empty if no move would help. members is the number of the
// member list that c is based on. It waits for the log, because the next move depends on the outcome.
func (s *Service) Relieve(ctx context.Context, c placement.Cluster, members uint64, mayCopy bool) placement.Step {
	s.mu.Lock()
	planner := s.planner
	move := planner.Shards.Move(time.Now(), c, mayCopy)
	s.mu.Unlock()
	if move == nil {
		return placement.Step{}
	}
	err := logged(ctx, func(done func(*linkpb.Response)) { s.cfg.Coordinator.Arrange(move.Step, members, done) })
	if err != nil {
		return move.Step // the next one is planned from the current list
	}
	s.cfg.Logger.Info("balancing by load", "step", move.Step.Why)
	s.mu.Lock()
	defer s.mu.Unlock()
	planner.Shards.Moved(time.Now(), move)
	return move.Step
}

// demand returns what the cluster needs. While a new leader does not know that, it returns the previous leader's last figures.
func (s *Service) demand() size.Demand {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.latest.Known {
		return s.latest.Demand
	}
	last := s.Wanted()
	return size.Demand{Seated: last.GetSeated(), Waiting: last.GetWaiting()}
}

// RefuseShrink says why a number of nodes cannot carry the seated players and the stored data, or returns "".
func (s *Service) RefuseShrink(remain int) string {
	need := s.demand().Seated
	if need <= float64(remain) {
		return ""
	}
	return fmt.Sprintf("the other nodes lack the capacity: the seated players and the stored data need %.1f nodes, and %d would remain; "+
		"add a node first, or use --force", math.Ceil(10*need)/10, remain)
}

// Describe adds the members' usage, the full resources and the number of nodes wanted to a reply.
func (s *Service) Describe(out *linkpb.NodesReply) {
	s.mu.Lock()
	defer s.mu.Unlock()
	out.Wanted, out.Usage = s.Wanted(), make(map[string]*linkpb.Usage)
	for name, u := range s.survey.usage() {
		brief := new(linkpb.Usage)
		for _, r := range u.Resources {
			brief.Resources = append(brief.Resources, &linkpb.Resource{Game: r.Game, Name: r.Name, Busy: r.Busy})
		}
		out.Usage[name] = brief
	}
	for _, short := range s.latest.Shortages {
		if short.Full {
			out.Full = append(out.Full, "the cluster "+short.Text)
		}
	}
}

// Observe adds the cluster's shortages. A full cluster also lacks spare capacity, so that condition lasts while it comes and goes.
func (s *Service) Observe(c *health.Conditions) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, short := range s.latest.Shortages {
		if short.Full {
			c.Add(health.ClusterFull, short.Game, "%s", short.Text)
		}
		c.Add(health.NoSpareCapacity, short.Game, "%s", short.Text)
	}
}
