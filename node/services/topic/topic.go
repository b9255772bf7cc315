package topic

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/base/phase"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/ring"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Topics that gateways follow.
const (
	News  = "news"  // for all logged-in players
	Lobby = "lobby" // for the players that have entered the lobby
)

// Config configures Topics. Node, Ask and Linked are required.
type Config struct {
	Node string
	// Ask sends a request to another node. Linked reports whether there is a link to it.
	Ask    func(ctx context.Context, node string, req *linkpb.Request) (*linkpb.Response, error)
	Linked func(node string) bool
	// Changed receives the presence changes of the players whose home is this node. A player counts as away after Grace offline; a
	// shorter absence is reported only if Here has seen it. A new home node repeats what the previous one has reported. Changed is called on one goroutine,
	// and must not block. May be nil.
	Changed func(player game.PlayerID, doing linkpb.Doing)
	// Grace is how long a player may be disconnected before counting as away. Default 5 s.
	Grace time.Duration
	// MaxPending bounds the bytes that wait for one gateway. Default 4 MiB.
	MaxPending int
	Logger     *slog.Logger // default none
}

// Stats has the current numbers of players and gateways, and counters since the start of the process.
type Stats struct {
	Players   int    `json:"players"`   // online players whose home is this node
	Gateways  int    `json:"gateways"`  // subscribed gateways
	Published uint64 `json:"published"` // notices for topics
	Told      uint64 `json:"told"`      // notices for players, counted once per player
	Dropped   uint64 `json:"dropped"`   // times that a gateway did not keep up
}

// Topics delivers one node's notices and tracks its players' presence. It is safe for concurrent use.
type Topics struct {
	cfg   Config
	homes atomic.Pointer[ring.Ring] // nil = no member list yet

	relays chan relayed

	published, told, dropped atomic.Uint64

	mu       sync.Mutex
	gateways map[string]*gateway
	players  map[game.PlayerID]*player
	news     map[game.PlayerID]time.Time // when to report each player's pending presence change
	recent   recentNotices
}

// New validates cfg, fills in its defaults and returns a Topics.
func New(cfg Config) (*Topics, error) {
	if cfg.Node == "" || cfg.Ask == nil || cfg.Linked == nil {
		return nil, errors.New("topic: Node, Ask and Linked are required")
	}
	if cfg.Changed == nil {
		cfg.Changed = func(game.PlayerID, linkpb.Doing) {}
	}
	if cfg.Grace == 0 {
		cfg.Grace = 5 * time.Second
	}
	if cfg.MaxPending == 0 {
		cfg.MaxPending = 4 << 20
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	return &Topics{
		cfg: cfg, gateways: make(map[string]*gateway), players: make(map[game.PlayerID]*player), news: make(map[game.PlayerID]time.Time),
		relays: make(chan relayed, maxQueuedRelays),
	}, nil
}

// SetMembers sets the member list, which determines the players' home nodes.
func (t *Topics) SetMembers(list *linkpb.Members) {
	homes, err := link.Homes(list)
	if err != nil {
		t.cfg.Logger.Error("topic: cannot build the hash ring from this member list", "err", err)
		return
	}
	t.homes.Store(homes)
}

// Stats returns the counters.
func (t *Topics) Stats() Stats {
	t.mu.Lock()
	defer t.mu.Unlock()
	return Stats{
		Players: len(t.players), Gateways: len(t.gateways), Published: t.published.Load(), Told: t.told.Load(), Dropped: t.dropped.Load(),
	}
}

// Publish sends a notice to all subscribers of a topic. It does not block.
func (t *Topics) Publish(topic string, n *wirepb.Notice) {
	notice, err := proto.Marshal(n)
	if err != nil {
		t.cfg.Logger.Error("topic: a notice cannot be encoded", "err", err)
		return
	}
	t.published.Add(1)
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, g := range t.gateways {
		if g.follows(topic) {
			t.postLocked(g, &linkpb.Told{Topic: topic, Notice: notice})
		}
	}
}

// Tell sends a notice to the given players that are connected, and returns those.
func (t *Topics) Tell(ctx context.Context, players []game.PlayerID, n *wirepb.Notice) (reached []game.PlayerID) {
	notice, err := proto.Marshal(n)
	if err != nil || len(notice) == 0 {
		t.cfg.Logger.Error("topic: a notice is empty or cannot be encoded", "err", err)
		return nil
	}
	for _, f := range t.find(ctx, players, notice) {
		reached = append(reached, game.PlayerID(f.Player))
	}
	return reached
}

// Here returns the activity of the given players that are connected.
func (t *Topics) Here(ctx context.Context, players []game.PlayerID) map[game.PlayerID]linkpb.Doing {
	here := make(map[game.PlayerID]linkpb.Doing)
	for _, f := range t.find(ctx, players, nil) {
		here[game.PlayerID(f.Player)] = f.Doing
	}
	return here
}

// sweepEvery is how often presence changes are reported.
const sweepEvery = 200 * time.Millisecond

// Run reports presence changes to Config.Changed, and relays other nodes' notices, until ctx ends.
func (t *Topics) Run(ctx context.Context) error {
	var relaying sync.WaitGroup
	defer relaying.Wait()
	for range relayWorkers {
		relaying.Go(func() { t.relay(ctx) })
	}
	for {
		select {
		case <-ctx.Done():
			return nil
		case now := <-phase.Next(sweepEvery):
			for id, doing := range t.changes(now) {
				t.cfg.Changed(id, doing)
			}
		}
	}
}
