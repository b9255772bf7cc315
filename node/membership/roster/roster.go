// Package roster is a node's cached copy of the coordinator's metadata: members and shards, revoked logins, and players. A voter reads
// it from its own replica. The other nodes have no replica and fetch it from the coordinator's leader, so that the cost
// of a log entry does not grow with the cluster.
//
//	r, err := roster.Open(roster.Config{Server: server, File: file, Replica: replica, Call: call})
//	go r.Run(ctx)
//	<-r.Changed()
//	view, err := r.Take()
//
// A node's view never goes back, even across a restart: the node acts only on a view that is on its disk. So it can also start its
// shards while the coordinator has no leader.
//
// The package starts and stops no replica. node/host wires it.
package roster

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/node/storage/revocation"
	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/base/phase"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

const (
	// fetchEvery is how often a node fetches. A revoked login stays valid for that long on a node without a replica, as on a gateway.
	fetchEvery = 500 * time.Millisecond
	// fetchWithin bounds one call.
	fetchWithin = 2 * time.Second
	// maxFile limits the bytes of the view file. It is far more than the view of a thousand nodes needs.
	maxFile = 16 << 20
)

// Replica is this node's replica of the coordinator, such as a *coordinator.Coordinator. It is empty on a node that runs none.
type Replica interface {
	View() coordinator.View
	Ended(player, family uint64) bool
	Who(game.PlayerID) state.Who
	PublicQueues() []string
}

// Config describes a Roster. All of it is required.
type Config struct {
	Node, Server string // this node's name, and its Raft server id
	File         string // path of the file in the data directory that stores the view
	Level        uint32 // the cluster's level at bootstrap
	Levels       versions.Range
	Replica      Replica
	// Call calls the coordinator's leader. An error means that it has not answered, or has refused.
	Call   func(ctx context.Context, method string, ask, answer proto.Message) error
	Logger *slog.Logger
}

// Roster is safe for concurrent use.
type Roster struct {
	cfg     Config
	revoked revocation.Copy
	changed chan struct{} // changed and due both have capacity 1
	due     chan struct{}

	mu       sync.Mutex
	level    uint32
	newest   coordinator.View
	lastView uint64 // number of the last view that Take returned
	queues   []string
	names    map[game.PlayerID]string // cache of recently fetched player names
}

// Open returns a Roster that starts with the view in the file, if this server has written it.
func Open(cfg Config) (*Roster, error) {
	r := &Roster{cfg: cfg, level: cfg.Level, changed: make(chan struct{}, 1), due: make(chan struct{}, 1), names: make(map[game.PlayerID]string)}
	data, err := keyfile.ReadPublic(cfg.File, maxFile)
	if errors.Is(err, fs.ErrNotExist) {
		return r, nil
	}
	if err != nil {
		return nil, fmt.Errorf("roster: %w", err)
	}
	kept := new(coordpb.KeptView)
	if err := proto.Unmarshal(data, kept); err != nil {
		return nil, fmt.Errorf("roster: %s is damaged; start the node with an empty data directory and it recovers from the other nodes: %w", cfg.File, err)
	}
	if kept.GetServer() == cfg.Server {
		r.take(kept.GetView())
	}
	return r, nil
}

func signal(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// take offers a view from another process, unless it has a level or fields that this binary does not support.
func (r *Roster) take(m *coordpb.View) {
	r.mu.Lock()
	r.level = max(r.level, state.Level(m.GetMembers()))
	r.mu.Unlock()
	if r.cfg.Levels.Holds(state.Level(m.GetMembers())) && versions.Unknown(m) == "" {
		r.Offer(coordinator.ViewOf(m))
	}
}

// Offer adopts a view unless a newer one is known: a replica that replays its log passes through old ones. It does not block.
func (r *Roster) Offer(v coordinator.View) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if v.Cluster != "" && v.Members.GetNumber() > r.newest.Members.GetNumber() {
		r.newest, r.level = v, max(r.level, state.Level(v.Members))
		signal(r.changed)
	}
}

// Heard handles a member list from a link. If the node's view is older, it triggers a fetch.
func (r *Roster) Heard(m *linkpb.Members) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.level = max(r.level, state.Level(m)); m.GetNumber() > r.newest.Members.GetNumber() {
		signal(r.due)
	}
}

// View returns the newest view. Its Cluster is "" while there is none.
func (r *Roster) View() coordinator.View {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.newest
}

// Level returns the highest cluster level that the node knows of.
func (r *Roster) Level() uint32 {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.level
}

// Changed has a value when there is a view to Take.
func (r *Roster) Changed() <-chan struct{} { return r.changed }

// Take writes the newest view to disk and returns it. A view below versions.BaseLevel is not written, so that the
// release that the node had can go on. Only one goroutine may call it.
func (r *Roster) Take() (coordinator.View, error) {
	v := r.View()
	if state.Level(v.Members) >= versions.BaseLevel {
		data, err := proto.Marshal(&coordpb.KeptView{Server: r.cfg.Server, View: v.Message})
		if err == nil {
			err = durable.Replace(r.cfg.File, data, 0o600)
		}
		if err != nil {
			return v, fmt.Errorf("roster: %w", err)
		}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.lastView = v.Members.GetNumber()
	return v, nil
}

// Run fetches until ctx ends. Voters fetch too, because a node that loses its vote receives no more log entries.
func (r *Roster) Run(ctx context.Context) error {
	stale := time.NewTicker(keepNames)
	defer stale.Stop()
	for {
		if err := r.fetch(ctx); err != nil && ctx.Err() == nil {
			r.cfg.Logger.Debug("no updates from the coordinator", "error", err)
		}
		select {
		case <-ctx.Done():
			return nil
		case <-phase.Next(fetchEvery):
		case <-r.due:
		case <-stale.C:
			r.mu.Lock()
			clear(r.names)
			r.mu.Unlock()
			r.revoked.Expire()
		}
	}
}

func (r *Roster) fetch(ctx context.Context) error {
	r.mu.Lock()
	level, ask := r.level, &coordpb.Fetch{Server: r.cfg.Server, Members: r.lastView, Revoked: r.revoked.Last()}
	r.mu.Unlock()
	if !r.cfg.Levels.Holds(level) { // a halted node must not report itself present
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, fetchWithin)
	defer cancel()
	answer := new(coordpb.FetchReply)
	if err := r.cfg.Call(ctx, link.MethodFetch, ask, answer); err != nil {
		return err
	}
	if answer.View != nil {
		r.take(answer.View)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.revoked.Update(answer.GetRevoked())
	r.queues = answer.PublicQueues
	if answer.GetRevoked().GetMore() {
		signal(r.due)
	}
	return nil
}
