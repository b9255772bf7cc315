package settings

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/spf13/pflag"
	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link/linkpb"
)

// Ask calls another node.
type Ask func(ctx context.Context, node string, req *linkpb.Request) (*linkpb.Response, error)

// Config describes a node to the Service. The functions other than Declare are not called before Run.
type Config struct {
	Node, Data string
	// Given has the cluster's flags that the node is given itself; see Given.
	Given map[string][]string
	// Seeds makes those flags the cluster's settings if this node bootstraps the cluster.
	Seeds bool
	// Declare returns a new set of the node's flags, with their defaults.
	Declare func() *pflag.FlagSet
	// Check reports why the node could not start with the flags that fill sets. It may contact the servers that the changed ones name.
	Check func(ctx context.Context, fill func(*pflag.FlagSet) error, changed []string) error

	Others   func() []string // the other members
	Ask      Ask
	Leads    func() bool // whether this node serves the coordinator as its leader
	Database func() Database
	Logger   *slog.Logger
}

// Service keeps a running node's settings. It is safe for concurrent use.
type Service struct {
	// Immutable after Open.
	cfg     Config
	flags   *pflag.FlagSet
	started map[string]running
	opened  map[string]uint64 // the stamps at Open

	changes chan service.Call[linkpb.Settings]
	syncs   chan service.Call[linkpb.SyncSettings]

	mu      sync.Mutex // also guards the files in sources.dir
	sources sources    // stored is replaced, never changed
	invalid string     // as in linkpb.NodeSettings

	report atomic.Pointer[report] // replaced under mu
}

// Open loads a node's settings, and gives them to the cluster's flags in flags. A map among those must be empty.
func Open(cfg Config, flags *pflag.FlagSet) (*Service, error) {
	dir, err := directory(cfg.Data)
	if err != nil {
		return nil, err
	}
	s := &Service{
		cfg: cfg, flags: cfg.Declare(), started: make(map[string]running), sources: sources{dir: dir, given: cfg.Given, seeds: cfg.Seeds},
		changes: make(chan service.Call[linkpb.Settings], maxQueued), syncs: make(chan service.Call[linkpb.SyncSettings], maxQueued),
	}
	if s.sources.stored, err = load(dir); err != nil {
		return nil, err
	}
	next := s.sources.clone()
	maps.DeleteFunc(next.seeded, func(name string, _ []byte) bool { _, given := cfg.Given[name]; return !given }) // if it returns, it is meant to win
	if len(next.seeded) != len(s.sources.seeded) {
		if err := s.storeLocked(next); err != nil {
			return nil, err
		}
	}
	files, err := s.sources.fill(flags)
	if err != nil {
		return nil, err
	}
	if s.Stored() { // otherwise the directory may be somebody else's
		if err := removeUnused(dir, s.flags, files); err != nil {
			return nil, fmt.Errorf("settings: %w", err)
		}
	}
	for f := range clusterFlags(s.flags) {
		s.started[f.Name] = runningOf(f, s.sources.choose(f))
	}
	s.opened = s.sources.stamps()
	s.report.Store(new(report))
	return s, s.refreshLocked()
}

func (s *Service) storeLocked(next stored) error {
	if err := next.save(s.sources.dir); err != nil {
		return err
	}
	s.sources.stored = next
	return nil
}

func (s *Service) current() sources {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.sources
}

// adopt stores those of the settings that are newer than the node's, and applies what needs no restart.
func (s *Service) adopt(settings []*linkpb.Setting) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	next, changed := s.sources.with(settings)
	if !changed {
		return nil
	}
	var names []string
	for _, one := range next.newerThan(s.sources.stamps()) {
		names = append(names, one.Name)
	}
	if err := s.storeLocked(next); err != nil {
		return err
	}
	s.cfg.Logger.Info("cluster settings stored", "names", strings.Join(names, ","))
	return s.refreshLocked()
}

// handOverLocked makes the flags of a seeding node that equal the cluster's settings follow those from now on.
func (s *Service) handOverLocked() error {
	next := s.sources.clone()
	for f := range clusterFlags(s.flags) {
		cluster := next.settings[f.Name]
		if cluster.GetStamp() == 0 {
			continue
		}
		if c := s.sources.choose(f); c.own && c.copied != nil && bytes.Equal(f.fingerprint(c.copied), f.fingerprint(cluster)) {
			next.seeded[f.Name] = f.fingerprint(cluster)
		}
	}
	if maps.EqualFunc(next.seeded, s.sources.seeded, bytes.Equal) {
		return nil
	}
	return s.storeLocked(next)
}

// Export returns everything that a new node needs, for Import: the cluster's settings, and this node's value of each other one. The
// result has secrets, and at most 4 MiB.
func (s *Service) Export() ([]byte, error) {
	own := s.current()
	out := stored{settings: own.settings}.clone()
	for f := range clusterFlags(s.flags) {
		values, given := own.given[f.Name]
		if !given || out.settings[f.Name].GetStamp() != 0 {
			continue
		}
		one, err := f.read(values)
		if err != nil {
			return nil, fmt.Errorf("settings: %w", err)
		}
		out.settings[f.Name] = one
	}
	data, err := proto.Marshal(out.message())
	if err != nil {
		return nil, fmt.Errorf("settings: %w", err)
	}
	if len(data) > maxStored {
		return nil, fmt.Errorf("settings: with their files, the cluster's settings exceed %d bytes", maxStored)
	}
	return data, nil
}

// Stored reports whether the node has any settings of its cluster.
func (s *Service) Stored() bool { return len(s.current().settings) > 0 }

// Changed reports whether the node has stored other settings since Open.
func (s *Service) Changed() bool { return !maps.Equal(s.current().stamps(), s.opened) }

// Compared returns the values in force that admin health compares between nodes, by flag. It does not block.
func (s *Service) Compared() map[string]string { return maps.Clone(s.report.Load().compared) }

// Problems calls add for each way in which the node does not follow the cluster's settings. It does not block.
func (s *Service) Problems(add func(about, text string)) {
	node := s.report.Load().node
	flags := func(names []string) string { return "--" + strings.Join(slices.Sorted(slices.Values(names)), ", --") }
	switch {
	case node.Invalid != "":
		add("restart", "could not start with the cluster's settings: "+node.Invalid)
	case len(node.Restart) > 0:
		add("restart", "needs a restart to apply "+flags(node.Restart))
	}
	if len(node.Overriding) > 0 {
		add("own", "is given "+flags(node.Overriding)+" itself, which overrides another value of the cluster")
	}
}
