package shard

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"teahouse/node/relay"
	"teahouse/node/table"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/process/tracing"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// Pool runs functions that block or need much CPU, a bounded number at a time. An error means that f
// will not run.
type Pool interface {
	Go(f func()) error
}

// QueueConfig is how the tables of a queue behave. Nodes need not agree on the times: a table keeps
// those of the leader that creates it.
type QueueConfig struct {
	Intermission time.Duration // log time between two hands
	Nonces       time.Duration // how long the first deal waits for the seats' nonces
	Reserve      time.Duration // a seat's time bank per hand, used once a public prompt's limit has passed
	Bots         game.Strength // how well bots play; default game.Middle
	Pace         Pace          // how long bots take to answer
	// Conceal pads the game's holds to the time that players take to answer, so that timing does not reveal whether a seat got a
	// secret prompt. Hands take about a seventh longer.
	Conceal bool
	// Deserted is how long a table must be without players before its round is played out without delays; 0 = never.
	Deserted time.Duration
}

// People returns the settings for tables with human players.
func People() QueueConfig {
	return QueueConfig{
		Intermission: 3 * time.Second, Nonces: time.Second, Reserve: 20 * time.Second, Bots: game.Strong, Pace: PaceHuman, Conceal: true, Deserted: 2 * time.Minute,
	}
}

// Config describes a Shard. A field is required unless it has a default or is marked optional.
type Config struct {
	Group   game.GroupID // not 0
	Cluster string       // cluster id, part of the key of settled hands
	Node    string       // this node's name
	Games   map[string]game.Game

	// Results settles hands; called in Pool.
	Results store.Results
	// Inventories is required for games that declare an inventory; called in Pool.
	Inventories store.Inventories
	// Spends tells the coordinator that the hands of a game's version spend from inventories; called in Pool. Optional.
	Spends func(ctx context.Context, game string, version uint32) error
	// Checkpoints stores correspondence matches; called in Pool. Default: they are stored nowhere, and leave no result.
	Checkpoints store.Checkpoints
	// Notify tells a player of a turn or the end of a correspondence match. It must neither block nor call the Shard. Optional.
	Notify func(game.PlayerID, *wirepb.MatchChanged)
	// TalkInMatch answers table.talk at a correspondence match. It must not block. Default: a match has the chat of a live table.
	TalkInMatch func(req *linkpb.Request, a *linkpb.Audience, reply func(*linkpb.Response))
	// Tell sends a notice to a player, if online. It must neither block nor call the Shard. Optional.
	Tell func(game.PlayerID, *wirepb.Notice)
	// Reports stores players' reports about each other; called in Pool.
	Reports store.Reports
	// Ended tells the coordinator that it can free a table's players. Called in Pool, and retried until it returns nil.
	Ended func(context.Context, *linkpb.TableEnded) error
	// Push sends to the session on a gateway. Called in order, while the state is locked: it
	// must neither block nor call the Shard, nor keep p.
	Push func(gateway string, p *linkpb.Push)
	// Outlet sends the messages about signals that no signal has caused. Default: tables have no signals.
	Outlet relay.Outlet
	// Signals holds the limits and counters of the node's signals; required with Outlet.
	Signals *relay.Node
	// Silent returns for how long each gateway has been silent whose link is open but overdue. It must not block. Optional.
	Silent func() map[string]time.Duration
	// Announce reports that this node leads the group in term or, if withdrawn is set, that it no longer does.
	// It must neither block nor call the Shard.
	Announce func(term uint64, withdrawn bool)
	// Level returns the cluster's level, at least versions.BaseLevel, which bounds what may be written into the log. It must not
	// block. Default: the highest that this binary knows.
	Level func() uint32
	// Build identifies this executable, or returns "". With it, snapshots are compact; replicas with equal
	// states may then write different bytes. Optional.
	Build func() string
	// Voters returns the shard's other voting replicas, which confirm the results of third-party games. Called in Pool. Default: none.
	Voters func() []Voter
	// Refuse returns a reason to accept no new tables now, or "". It must not block. Optional.
	Refuse func() string
	// Site reports whether players can reach the cluster; while they cannot, the clocks of correspondence matches stop. It also returns the
	// operators' orders to pause or extend those clocks, which may be nil. It must not block. Optional.
	Site func() (reachable bool, orders *linkpb.MatchClocks)
	// Line returns a player's chat message as others will see it, or why it is rejected. It must not block. Default: chat is disabled.
	Line func(player game.PlayerID, text string, emote wirepb.ChatLine_Emote) (*wirepb.ChatLine, error)
	// HasBlock reports whether a player has blocked another, so that neither gets the other's messages. It must not wait. Default: no blocks.
	HasBlock func(store.Block) bool
	// ReportLine answers a request that reports one of lines, the messages that its player has received. It must not block. Optional.
	ReportLine func(req *linkpb.Request, table game.TableID, room uint32, lines []*wirepb.ChatLine, reply func(*linkpb.Response))
	// MayCheer calls then once, from any goroutine, with nil if the player may post to spectator chat. It must not block. Optional.
	MayCheer func(player game.PlayerID, then func(error))
	// Name looks up the name of a player without a seat, and calls then once, from any goroutine. It must not block.
	// Default: names are empty.
	Name func(player game.PlayerID, then func(name string))
	// Pacer is shared by the node's shards, and makes them batch moves under load. Default: every command is proposed at once.
	Pacer *raftgroup.Pacer
	Meter Meter // measures the node's load; optional
	Pool  Pool
	// Lanes runs the next command of a table whose moves are computed before the log. Default: on a new goroutine.
	Lanes  func(run func())
	Tracer *tracing.Tracer  // default: no traces
	Logger *slog.Logger     // default: discard
	Now    func() time.Time // monotonic; default time.Now

	// Queues by name; DefaultQueue is for all others. Default: one queue, "bench", without pauses.
	Queues       map[string]QueueConfig
	DefaultQueue QueueConfig // default: People

	// WatchDelay is how far spectators lag behind an open hand; default 3 min.
	WatchDelay time.Duration

	AttachWait   time.Duration // the first deal waits for seats to attach; default 10 s
	AutoDelay    time.Duration // auto-play answers a prompt after this; default 500 ms
	Retention    time.Duration // how long a released table stays readable; default 2 min
	DetachAfter  time.Duration // a seat whose session is gone is detached after this, or later in a crowd or with a time credit; default 10 s
	MaxDoze      time.Duration // the longest sleep of a leader with only matches (see dozeShare); below state.MaxAdvanceMS; default 10 s
	Unsettled    int           // with this many unsettled hands, no live table is created or deals a hand; default 256
	MaxTables    int           // live tables; more are refused; default 4096
	Mailbox      int           // requests waiting for a batch; more get BUSY; default 8192
	BatchItems   int           // commands in one entry; default 1024
	BatchBytes   int           // bytes of commands in one entry; default 1 MiB
	TakeAtOnce   int           // tables that a new leader takes over in one entry; default 64
	SettleAtOnce int           // settlements and outbox calls running at a time; default 8
	JobTimeout   time.Duration // limit for one settlement or outbox call; default 5 s
	RetryMin     time.Duration // pause after a settlement or outbox call first fails, doubled up to RetryMax; default 100 ms
	RetryMax     time.Duration // default 5 s
	// ConflictPause is the pause between tries to settle a hand for which the database holds a
	// different result; default 30 s.
	ConflictPause time.Duration
	// MaxMatchBytes is the memory of correspondence matches at which the leader refuses new and transferred ones; default 512 MiB.
	MaxMatchBytes int64
}

func (c Config) withDefaults() (Config, error) {
	switch {
	case c.Group == game.Coordinator:
		return c, errors.New("shard: Config.Group is the coordinator's")
	case len(c.Games) == 0:
		return c, errors.New("shard: Config.Games is empty")
	case c.Cluster == "" || c.Node == "":
		return c, errors.New("shard: Config.Cluster or Config.Node is empty")
	case c.Results == nil || c.Reports == nil || c.Ended == nil || c.Push == nil || c.Announce == nil || c.Pool == nil:
		return c, errors.New("shard: Results, Reports, Ended, Push, Announce and Pool are required")
	}
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
	c.Logger = c.Logger.With("shard", uint32(c.Group))
	if c.Now == nil {
		c.Now = time.Now
	}
	if c.Level == nil {
		c.Level = func() uint32 { return versions.Levels().Max }
	}
	if c.Voters == nil {
		c.Voters = func() []Voter { return nil }
	}
	if c.Silent == nil {
		c.Silent = func() map[string]time.Duration { return nil }
	}
	if c.Notify == nil {
		c.Notify = func(game.PlayerID, *wirepb.MatchChanged) {}
	}
	if c.Tell == nil {
		c.Tell = func(game.PlayerID, *wirepb.Notice) {}
	}
	if c.Name == nil {
		c.Name = func(_ game.PlayerID, then func(string)) { then("") }
	}
	if c.HasBlock == nil {
		c.HasBlock = func(store.Block) bool { return false }
	}
	if c.Line == nil {
		c.Line = func(game.PlayerID, string, wirepb.ChatLine_Emote) (*wirepb.ChatLine, error) {
			return nil, game.Errorf(wirepb.Code_UNKNOWN_METHOD, "chat is not available here")
		}
	}
	if c.MaxMatchBytes == 0 {
		c.MaxMatchBytes = 512 << 20
	}
	if c.Queues == nil {
		c.Queues = map[string]QueueConfig{"bench": {}}
	}
	if c.DefaultQueue == (QueueConfig{}) {
		c.DefaultQueue = People()
	}
	for _, f := range []struct {
		field *time.Duration
		value time.Duration
	}{
		{&c.WatchDelay, 3 * time.Minute}, {&c.AttachWait, 10 * time.Second}, {&c.AutoDelay, 500 * time.Millisecond},
		{&c.Retention, 2 * time.Minute}, {&c.DetachAfter, 10 * time.Second}, {&c.MaxDoze, maxDoze},
		{&c.JobTimeout, 5 * time.Second}, {&c.RetryMin, 100 * time.Millisecond}, {&c.RetryMax, 5 * time.Second}, {&c.ConflictPause, 30 * time.Second},
	} {
		if *f.field == 0 {
			*f.field = f.value
		}
		if *f.field < 0 {
			return c, fmt.Errorf("shard: a negative duration: %v", *f.field)
		}
	}
	for _, f := range []struct {
		field *int
		value int
	}{
		{&c.Unsettled, 256}, {&c.MaxTables, 4096}, {&c.Mailbox, 8192}, {&c.BatchItems, 1024},
		{&c.BatchBytes, 1 << 20}, {&c.TakeAtOnce, 64}, {&c.SettleAtOnce, 8},
	} {
		if *f.field == 0 {
			*f.field = f.value
		}
		if *f.field < 0 {
			return c, fmt.Errorf("shard: a negative limit: %d", *f.field)
		}
	}
	return c, nil
}

// queue is the configuration of a queue's tables.
func (c *Config) queue(name string) QueueConfig {
	if q, ok := c.Queues[name]; ok {
		return q
	}
	return c.DefaultQueue
}

// allows reports whether the cluster's level allows a feature.
func (c *Config) allows(f versions.Feature) bool { return f.At(c.Level()) }

// table returns the configuration of a new table. Settings in spec override this node's.
func (c *Config) table(spec *linkpb.CreateTable) QueueConfig {
	q := c.queue(spec.GetQueue())
	if spec.Conceal != nil {
		q.Conceal = *spec.Conceal
	}
	if spec.DesertedMs != 0 {
		q.Deserted = time.Duration(spec.DesertedMs) * time.Millisecond
	}
	return q
}

// lagStep is the granularity of a client's round-trip time, in ms. A shorter round trip does not extend a deadline.
const lagStep = 20

// lag returns the round-trip time that came with a request, in ms, capped at table.MaxGrace and rounded down to lagStep.
func (c *Config) lag(req *linkpb.Request) uint32 {
	return min(req.GetLagMs(), table.MaxGrace) / lagStep * lagStep
}

// recheckMS is how often a table retries a deal that the limit on unsettled hands has blocked. It is long, because each try is a
// command in the log.
const recheckMS = 500
