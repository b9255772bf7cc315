// Package reach redirects the clients of a gateway that is cut off from some leaders to a gateway that is not. Each gateway
// publishes in its registry entry which groups it cannot reach, and reads the entries of the others:
//
//	entry, err := reach.Register(ctx, reach.Config{Registry: reg, Instance: self, Unreached: up.Unreached, Divert: hub.Divert})
//	defer entry.Close(ctx)
//
// If no gateway reaches a group, its players stay and wait. A gateway that has also lost the registry uses the entries that
// it read last, because its own network is the likely fault. No traffic is relayed. Only gateway/edge imports this package.
package reach

import (
	"context"
	"log/slog"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"teahouse/pkg/game"
	"teahouse/registry"
)

// Delays are counted in checks (looks) rather than in wall time, so a pause of this process does not count.
const (
	lookEvery = 500 * time.Millisecond
	// tellAfter is how many checks a group must fail before it is published as unreachable, so that elections cause no registry write.
	tellAfter = 3
	// divertAfter is how many checks a group must fail before clients are diverted. It leaves time for leadership to move to a node that
	// this gateway reaches, and for other gateways to publish that they cannot reach the group either.
	divertAfter = 10
)

// The value of metaKey in an entry (its "word") is a comma-separated list of the unreachable groups, or none, or all.
// A gateway whose entry lacks the key is not assumed to reach any group.
const (
	metaKey   = "unreached"
	none, all = "none", "all"
)

// acceptingKey is part of Config.Meta. A gateway that sets it to "false" takes no clients, so none are diverted to it. Once it takes
// them again, divertAfter restarts, which keeps a briefly free slot from causing a diversion.
const acceptingKey = "accepting"

// The keys that grade a gateway's faults.
const (
	failedKey   = "failed"   // the groups of metaKey that the gateway does not reach at all, in the same form. The others are suspect
	commonKey   = "faults"   // common of Config.Faults
	fallbackKey = "fallback" // part of Config.Meta: "true" if the gateway would accept clients, were it not for Config.Divert
)

// Config configures Register. Faults, CutOff, Stalled, Meta, Complete and Peers are optional.
type Config struct {
	Registry registry.Registry
	Instance registry.Instance // this gateway
	// Unreached returns the groups whose leader this gateway does not know or reach, in order.
	Unreached func() []game.GroupID
	// Faults returns those of the Unreached groups that have failed; the others are behind suspect links. worst is the severity of
	// those links' faults, and common the severity that most of this gateway's links have had lately. By default, all have failed.
	Faults func() (failed []game.GroupID, worst, common int)
	// CutOff reports whether this gateway has lost every source of entries. The faults in the last ones may be long over.
	CutOff func() bool
	// Stalled reports whether the cluster knows that a group has no leader. That overrules the entries of other gateways, which
	// outlive a dead gateway and do not change while the registry is down.
	Stalled func(game.GroupID) bool
	// Divert is called twice a second with the groups whose clients should move to another gateway, and whether new clients
	// should be refused.
	Divert func(groups []game.GroupID, newcomers bool)
	// Meta returns further pairs for this gateway's entry. It is called twice a second, and each change is a write to the registry.
	Meta func() map[string]string
	// Complete adds other sources to the registry. Twice a second it gets this gateway's metadata and the registry's entries of the
	// others, and returns the entries to go by. It must modify neither.
	Complete func(own map[string]string, listed []registry.Instance) []registry.Instance
	// Peers receives the last known entries of the other gateways, twice a second. It must not modify them.
	Peers  func([]registry.Instance)
	Logger *slog.Logger
}

// Register registers a gateway, like registry.Registry.Register, and watches the other gateways until the entry is closed.
func Register(ctx context.Context, cfg Config) (registry.Registration, error) {
	life, stop := context.WithCancel(context.WithoutCancel(ctx))
	if cfg.Faults == nil {
		cfg.Faults = func() ([]game.GroupID, int, int) { return cfg.Unreached(), 0, 0 }
	}
	e := &entry{cfg: cfg, stop: stop, done: make(chan struct{}), lacks: streaks{}, failed: streaks{}}
	snapshots, err := cfg.Registry.Watch(life, registry.RoleGateway)
	if err == nil {
		for _, g := range cfg.Unreached() { // publish these at once: they were unreachable from the start, not lost briefly in an election
			e.lacks[g], e.failed[g] = tellAfter, tellAfter
		}
		err = e.tell(ctx)
	}
	if err != nil {
		stop()
		return nil, err
	}
	go e.run(life, snapshots)
	return e, nil
}

// entry is a gateway's registration. The goroutine of run owns it until done is closed.
type entry struct {
	cfg  Config
	stop context.CancelFunc
	done chan struct{}

	registration  registry.Registration
	told          map[string]string
	listed        []registry.Instance // the other gateways in the registry
	lacks, alone  streaks             // groups that this gateway does not reach; those of them that another gateway reaches
	failed        streaks             // those of lacks that are not merely suspect
	worst, common int                 // from Config.Faults
}

func (e *entry) Close(ctx context.Context) error {
	e.stop()
	<-e.done
	return e.registration.Close(ctx)
}

func (e *entry) run(ctx context.Context, snapshots <-chan registry.Snapshot) {
	defer close(e.done)
	tick := time.NewTicker(lookEvery)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
			e.look(ctx)
		case s, open := <-snapshots:
			if !open {
				return
			}
			e.listed = slices.DeleteFunc(slices.Clone(s.Instances), func(i registry.Instance) bool { return i.Name == e.cfg.Instance.Name })
		}
	}
}

// others returns the entries of the other gateways.
func (e *entry) others(own map[string]string) []registry.Instance {
	peers := e.listed
	if e.cfg.Complete != nil {
		peers = e.cfg.Complete(own, peers)
	}
	if e.cfg.Peers != nil {
		e.cfg.Peers(peers)
	}
	return peers
}

func (e *entry) look(ctx context.Context) {
	unreached := e.cfg.Unreached()
	failed, worst, common := e.cfg.Faults()
	e.lacks, e.failed = e.lacks.next(unreached), e.failed.next(failed)
	e.worst, e.common = worst, common
	others := e.others(e.meta())
	before := e.alone.atLeast(divertAfter)
	e.alone = e.alone.leak(unreached, func(g game.GroupID) bool {
		stalled := e.cfg.Stalled != nil && e.cfg.Stalled(g)
		return !stalled && !e.needed(g, others) && slices.ContainsFunc(others, func(o registry.Instance) bool { return e.servesBetter(o, g) })
	})
	diverted := e.alone.atLeast(divertAfter)
	if len(diverted) > 0 && !slices.Equal(diverted, before) {
		e.cfg.Logger.Warn("diverting clients to other gateways because this one cannot reach some leaders; check its network path to the nodes, whether its process keeps pausing, and whether its cluster certificate is revoked or expired", "groups", diverted)
	}
	e.cfg.Divert(diverted, slices.ContainsFunc(others, func(o registry.Instance) bool { return e.surpassedBy(o, diverted) }))

	first, cancel := context.WithTimeout(ctx, lookEvery) // limit only the first attempt; the registry client then retries by itself
	defer cancel()
	_ = e.tell(first) // on an error, either the registry is closed or the next look retries
}

// meta returns the metadata of this gateway's entry.
func (e *entry) meta() map[string]string {
	meta := map[string]string{metaKey: word(e.lacks.atLeast(tellAfter)), failedKey: word(e.failed.atLeast(tellAfter)), commonKey: strconv.Itoa(e.common)}
	maps.Copy(meta, e.cfg.Instance.Meta)
	if e.cfg.Meta != nil {
		maps.Copy(meta, e.cfg.Meta())
	}
	return meta
}

// tell writes this gateway's registry entry, if it has changed.
func (e *entry) tell(ctx context.Context) error {
	i := e.cfg.Instance
	i.Meta = e.meta()
	if maps.Equal(i.Meta, e.told) {
		return nil
	}
	registration, err := e.cfg.Registry.Register(ctx, i)
	if err == nil {
		e.registration, e.told = registration, i.Meta
	}
	return err
}

func word(unreached []game.GroupID) string {
	var numbers []string
	for _, g := range unreached {
		numbers = append(numbers, strconv.Itoa(int(g)))
	}
	switch list := strings.Join(numbers, ","); {
	case list == "":
		return none
	case len(list) > registry.MaxMetaValueLen:
		return all
	default:
		return list
	}
}

func reaches(word string, g game.GroupID) bool {
	return word != "" && word != all && !slices.Contains(strings.Split(word, ","), strconv.Itoa(int(g)))
}

// streaks counts, for each group, the checks at which a condition held.
type streaks map[game.GroupID]int

// next counts consecutive checks.
func (s streaks) next(groups []game.GroupID) streaks {
	next := make(streaks, len(groups))
	for _, g := range groups {
		next[g] = s[g] + 1
	}
	return next
}

// leak is like next, but a good check takes only one bad one back, so that a group which is mostly unreachable adds up. It drops the
// groups for which counts is false.
func (s streaks) leak(bad []game.GroupID, counts func(game.GroupID) bool) streaks {
	next := make(streaks)
	for g, checks := range s {
		next[g] = checks - 1
	}
	for _, g := range bad {
		next[g] = min(s[g]+1, divertAfter)
	}
	maps.DeleteFunc(next, func(g game.GroupID, checks int) bool { return checks == 0 || !counts(g) })
	return next
}

func (s streaks) atLeast(looks int) []game.GroupID {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(s)), func(g game.GroupID) bool { return s[g] < looks })
}
