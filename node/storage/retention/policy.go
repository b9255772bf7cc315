package retention

import (
	"context"
	"crypto/sha256"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"teahouse/node/runtime/duty"
)

// Marks is the database; gormstore.MarkStore describes the methods.
type Marks interface {
	Marks(ctx context.Context, prefix string) (map[string]int64, error)
	SaveMarks(ctx context.Context, replace, raise map[string]int64) error
}

// A limit is stored as the mark keep:OWNER:NAME. OWNER is "cluster", or a digest of a node's name, which may be too long for a mark.
const (
	allMarks     = "keep:"
	clusterMarks = allMarks + "cluster:"
)

func marksOf(node string) string {
	return fmt.Sprintf("%s%.8x:", allMarks, sha256.Sum256([]byte(node)))
}

// PolicyConfig describes a Policy. All fields are required.
type PolicyConfig struct {
	Store    Marks
	Node     string
	Settings Settings
	Members  func() []string // the names of the cluster's nodes, reachable or not
	Leads    func() bool     // whether this node serves as the coordinator's leader
	// StoreEvents is told whether any node of the cluster sends webhooks, so that this one must store the events of its tables.
	StoreEvents func(bool)
	Logger      *slog.Logger
}

// Policy keeps the cluster's limits in the database, which outlives the nodes and is restored together with the data that they protect.
// Every node records its settings there, and raises the cluster's limits to them. Only the leader lowers one, by the rule of decide.
type Policy struct {
	cfg   PolicyConfig
	own   limits
	known atomic.Pointer[limits] // the cluster's, as last read
	mu    sync.Mutex             // orders the changes of known with the calls of StoreEvents
}

// NewPolicy validates the settings. Until Load, it takes them for the cluster's.
func NewPolicy(cfg PolicyConfig) (*Policy, error) {
	if err := CheckKeep(cfg.Settings.Keep); err != nil {
		return nil, err
	}
	p := &Policy{cfg: cfg, own: cfg.Settings.limits()}
	p.known.Store(new(highest(p.own)))
	return p, nil
}

// Load reads the cluster's limits, and writes nothing. It must precede the node's first settlement.
func (p *Policy) Load(ctx context.Context) error {
	stored, err := p.cfg.Store.Marks(ctx, clusterMarks)
	if err == nil {
		p.adopt(under(clusterMarks, stored))
	}
	return err
}

func (p *Policy) adopt(cluster limits) {
	p.mu.Lock()
	defer p.mu.Unlock()
	cluster = highest(cluster, p.own)
	p.known.Store(&cluster)
	p.cfg.StoreEvents(cluster[webhooks] > 0)
}

// Run records this node's settings and follows the cluster's limits until ctx ends. It keeps checking the record, because a restore
// can take it back.
func (p *Policy) Run(ctx context.Context) error {
	first := make(chan struct{}, 1)
	first <- struct{}{}
	return duty.Poll{Job: duty.KeepSettings, Every: lookEvery, Wake: first, Step: p.look}.Run(ctx)
}

func (p *Policy) look(ctx context.Context) error {
	if err := p.record(ctx); err != nil || !p.cfg.Leads() {
		return err
	}
	_, err := p.InForce(ctx)
	return err
}

func (p *Policy) record(ctx context.Context) error {
	own := marksOf(p.cfg.Node)
	recorded, err := p.cfg.Store.Marks(ctx, own)
	if err != nil {
		return err
	}
	stored, err := p.cfg.Store.Marks(ctx, clusterMarks)
	if err != nil {
		return err
	}
	cluster := under(clusterMarks, stored)
	p.adopt(cluster)
	return p.cfg.Store.SaveMarks(ctx, changes(own, recorded, p.own), changes(clusterMarks, stored, highest(cluster, p.own)))
}

// InForce returns the limits by which the leader may delete now. It reads them each time, so that a longer one takes effect at once.
func (p *Policy) InForce(ctx context.Context) (Limits, error) {
	stored, err := p.cfg.Store.Marks(ctx, allMarks)
	if err != nil {
		return Limits{}, err
	}
	members := p.cfg.Members()
	stated := []limits{p.own}
	var awaited []string
	for _, name := range members {
		settings := under(marksOf(name), stored)
		switch {
		case name == p.cfg.Node:
		case len(settings) == 0:
			awaited = append(awaited, name)
		default:
			stated = append(stated, settings)
		}
	}
	if len(awaited) > 0 || len(members) == 0 {
		return Limits{WebhookBacklog: MaxBacklog, Awaited: awaited}, nil
	}
	old := under(clusterMarks, stored)
	decided := decide(old, stated)
	if err := p.cfg.Store.SaveMarks(ctx, changes(clusterMarks, stored, decided), nil); err != nil {
		return Limits{}, err
	}
	for _, name := range slices.Sorted(maps.Keys(decided)) {
		if decided[name] < old[name] {
			p.cfg.Logger.Info("all nodes agree on a lower limit", "was", flag(name, old[name]), "is", flag(name, decided[name]))
		}
	}
	p.adopt(decided)
	return decided.inForce(), nil
}

// Days returns the cluster's retention of a kind of data as last read; 0 = forever. Nothing may be deleted by it.
func (p *Policy) Days(what string) int { return p.known.Load().inForce().Days[what] }

// Difference describes the settings of this node that the cluster does not follow; "" = there are none.
func (p *Policy) Difference() string {
	cluster, own := *p.known.Load(), highest(p.own)
	var asked, kept []string
	for _, name := range slices.Sorted(maps.Keys(own)) {
		if own[name] != cluster[name] {
			asked, kept = append(asked, flag(name, own[name])), append(kept, flag(name, cluster[name]))
		}
	}
	if len(asked) == 0 {
		return ""
	}
	return fmt.Sprintf("the cluster's retention is %s, but this node's settings or defaults are %s", strings.Join(kept, " "), strings.Join(asked, " "))
}

// under returns the limits of one owner.
func under(prefix string, marks map[string]int64) limits {
	found := make(limits)
	for mark, value := range marks {
		if name, has := strings.CutPrefix(mark, prefix); has {
			found[name] = value
		}
	}
	return found
}

// changes returns the marks to write, so that an owner's limits become want.
func changes(prefix string, marks map[string]int64, want limits) map[string]int64 {
	changed := make(map[string]int64)
	for name, value := range want {
		if stored, has := marks[prefix+name]; !has || stored != value {
			changed[prefix+name] = value
		}
	}
	return changed
}
