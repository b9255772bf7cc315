package host

import (
	"cmp"
	"fmt"
	"strconv"
	"time"

	"github.com/spf13/pflag"

	"teahouse/node/load"
	"teahouse/node/load/decide"
	"teahouse/node/load/measure"
	"teahouse/pkg/game"
)

// DefaultFullAt is the default of Capacity.FullAt.
const DefaultFullAt = load.DefaultFull

// Capacity says how much a node can carry.
type Capacity struct {
	// FullAt is the utilization from which a node takes no new tables; 0 = DefaultFullAt. That of the coordinator's leader applies.
	FullAt float64
	// Cores is how many cores the node and its workers may use, if that is less than they can see; 0 = all of those.
	Cores float64
}

var errFullAt = fmt.Errorf("must be a fraction from 0.1 to 1, such as %v", DefaultFullAt)

// AddFullAtFlag adds --full-at.
func (c *Capacity) AddFullAtFlag(f *pflag.FlagSet, usage string) {
	c.FullAt = DefaultFullAt
	f.Var((*fullAtFlag)(&c.FullAt), "full-at", usage)
}

// fullAtFlag refuses 0, which Check would take for the default.
type fullAtFlag float64

func (f *fullAtFlag) String() string { return fmt.Sprint(float64(*f)) }
func (f *fullAtFlag) Type() string   { return "float64" }

func (f *fullAtFlag) Set(text string) error {
	full, err := strconv.ParseFloat(text, 64)
	if err != nil || full == 0 {
		return errFullAt
	}
	*f = fullAtFlag(full)
	return nil
}

// Check validates the settings.
func (c Capacity) Check() error {
	full := c.fullAt()
	if !(full >= 0.1 && full <= 1) {
		return fmt.Errorf("--full-at %v: %w", c.FullAt, errFullAt)
	}
	if c.Cores != 0 && !(c.Cores >= 0.01 && c.Cores <= 1<<16) {
		return fmt.Errorf("--cores %v: must be a number of cores from 0.01, such as 1.5", c.Cores)
	}
	return nil
}

func (c Capacity) fullAt() float64 { return cmp.Or(c.FullAt, DefaultFullAt) }

// limit applies Cores to a measure.Config.CPU.
func (c Capacity) limit(cpu func() (used, waited time.Duration, cores float64)) func() (used, waited time.Duration, cores float64) {
	return func() (used, waited time.Duration, cores float64) {
		used, waited, cores = cpu()
		return used, waited, min(cores, cmp.Or(c.Cores, cores))
	}
}

// Load says how busy a node is.
type Load struct {
	Utilization float64            `json:"utilization" help:"Use of the node's busiest resource, from 0 to 1: CPU, CPU wait, commit pipeline or a scripted game's workers. A node takes no new tables from about --full-at."`
	FullAt      float64            `json:"full_at" metric:"-"`
	Resource    string             `json:"resource" metric:"-"`  // the name of the busiest resource
	Contended   bool               `json:"contended" metric:"-"` // it is CPU wait, although the node has little work of its own
	Workers     map[string]float64 `json:"workers,omitempty" metric:"label=game" help:"Use of a scripted game's workers on this node, from 0 to 1."`
}

func (n *node) loadStatus() *Load {
	u := n.meter.Report()
	if u == nil {
		return nil
	}
	l := &Load{FullAt: n.cfg.Capacity.fullAt(), Workers: make(map[string]float64)}
	for _, r := range u.Resources {
		if r.Busy > l.Utilization {
			l.Utilization, l.Resource = r.Busy, r.Name
			l.Contended = r.Contended
		}
		if r.Game != "" {
			l.Workers[r.Game] = r.Busy
		}
	}
	return l
}

func (n *node) newMeter() *measure.Meter {
	cfg := measure.Config{
		CPU: n.cfg.Machine.CPU, Scripts: make(map[string]measure.Workers), Waits: make(map[string]func() time.Duration),
		Paused: func(within time.Duration) time.Duration { return n.transport.Pauses().Within(within) }, // the transport is made later
		Stored: n.stored,
	}
	if cfg.CPU == nil {
		cfg.CPU = measure.ProcessCPU(n.scripts.processes)
	}
	cfg.CPU = n.cfg.Capacity.limit(cfg.CPU)
	for _, pool := range n.scripts {
		cfg.Scripts[pool.Describe().Name] = pool
		cfg.Waits[pool.Describe().Name] = measure.WorkerWaits(pool.Processes)
	}
	if w, measured := n.cfg.Machine.Worker.(measure.Workers); measured {
		cfg.Scripts[n.cfg.Machine.Worker.Describe().Name] = w
	}
	return measure.New(cfg)
}

// stored implements measure.Config.Stored.
func (n *node) stored() measure.Stored {
	s := measure.Stored{MatchMemory: make(map[uint32]float64)}
	for _, r := range n.member.Replicas() {
		if part := r.Shard.MatchMemory(); part > 0 {
			s.MatchMemory[uint32(r.Group.ID())] = part
		}
	}
	if n.objects != nil {
		bytes := n.objects.Stats().Bytes
		space := bytes + max(0, int64(n.space.Free())-2*n.cfg.MinFree) // as in openRing
		s.ObjectBytes, s.ObjectSpace = uint64(bytes), uint64(min(space, cmp.Or(n.objectQuota, space)))
	}
	return s
}

func (n *node) newLoad() *load.Service {
	return load.New(load.Config{
		Settings:    decide.Settings{Full: n.cfg.Capacity.fullAt(), Overcommit: n.cfg.Overcommit, ShrinkAfter: n.cfg.ShrinkAfter},
		Coordinator: n.coord, Leads: n.member.ServesCoordinator, Logger: n.log,
		Leader:     func(id game.GroupID) string { return n.peers.Leader(id) }, // the links are made later
		InRegistry: func() bool { return !n.proposals().Degraded },
	})
}

// nodesWanted returns the number of nodes that the cluster wants, or nil if this node does not know it.
func (n *node) nodesWanted() *uint32 {
	wanted := n.load.Wanted()
	if wanted == nil {
		return nil
	}
	return new(wanted.Count)
}

func (all scripts) processes() (pids []int) {
	for _, pool := range all {
		pids = append(pids, pool.Processes()...)
	}
	return pids
}
