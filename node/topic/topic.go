package topic

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/link"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/phase"
	"teahouse/pkg/ring"
	"teahouse/pkg/wire/wirepb"
)

// Topics that gateways follow.
const (
	News  = "news"  // for everybody who is logged in
	Lobby = "lobby" // for whoever has entered it
)

// Config has no defaults for Node, Ask and Linked.
type Config struct {
	Node string
	// Ask has another node answer a request; Linked reports whether it could be asked.
	Ask    func(ctx context.Context, node string, req *linkpb.Request) (*linkpb.Response, error)
	Linked func(node string) bool
	// Changed is told what a player does now whose home this node is. Who has gone for Grace is away; who comes back before has not been. It
	// is called on one goroutine, and must not wait for anything. A new home tells what the one before has told already. May be nil.
	Changed func(player game.PlayerID, doing linkpb.Doing)
	// Grace is how long a player may be gone before he is away. Default 5 s.
	Grace time.Duration
	// MaxPending bounds the bytes that wait for one gateway. Default 4 MiB.
	MaxPending int
	Logger     *slog.Logger // default none
}

// Stats counts since the start of the process.
type Stats struct {
	Players   int    `json:"players"`   // that are there now, and have their home here
	Gateways  int    `json:"gateways"`  // that follow
	Published uint64 `json:"published"` // notices for topics
	Told      uint64 `json:"told"`      // notices for players, counted once a player
	Dropped   uint64 `json:"dropped"`   // times that a gateway did not keep up
}

// Topics is safe for concurrent use.
type Topics struct {
	cfg   Config
	homes atomic.Pointer[ring.Ring] // nil = no member list yet

	published, told, dropped atomic.Uint64

	mu       sync.Mutex
	gateways map[string]*gateway
	players  map[game.PlayerID]*player
	news     map[game.PlayerID]time.Time // whose state may have to be told, and when
}

// New checks cfg.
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
	}, nil
}

// SetMembers takes in a member list, which says whose home is where.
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

// Publish brings a notice to everybody who follows a topic. It does not wait.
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

// Tell brings a notice to those of the players who are connected, and returns them.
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

// Here says what those of the players do who are connected.
func (t *Topics) Here(ctx context.Context, players []game.PlayerID) map[game.PlayerID]linkpb.Doing {
	here := make(map[game.PlayerID]linkpb.Doing)
	for _, f := range t.find(ctx, players, nil) {
		here[game.PlayerID(f.Player)] = f.Doing
	}
	return here
}

// sweepEvery is how soon a change is told.
const sweepEvery = 250 * time.Millisecond

// Run tells what players do until ctx ends.
func (t *Topics) Run(ctx context.Context) error {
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
