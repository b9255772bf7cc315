// Package archive returns finished hands to their players: the records (archive.hand), and the events for a replay viewer
// (archive.events).
//
//	s, err := archive.New(archive.Config{Cluster: id, Results: db.Results, Links: db.Links, Games: games, Pool: pool, Logger: log})
//	dispatch.Handle("archive.events", s.Events)
//
// A record holds all hidden state of its hand. So only players of that hand read it, and only once the last hand of the round is
// settled; the store decides both. Before that, archive.events can show the events of the caller's own seat. Afterwards a player
// still gets only that seat, unless the game has open replays (table.Private). The methods have scope SESSION.
//
// Each player of a hand may create a link (archive.share). With it, any client sees the same replay as that player (archive.shared).
//
// archive.analyse has the game's strong bot evaluate a seat's moves, within the compute limit of home.Thinkers.
// archive.again continues a hand against bots from any point. Each request carries all the player's moves since that point, so it
// needs no table, no log entry and no other node.
//
// archive.upload imports a hand from elsewhere. The hand is replayed by the rules, and only the deal and the moves are stored: no
// names, no player or table ids, and nothing else that the file claims. So it cannot be attributed to another player, and its id
// marks it as uploaded. Files are not compressed, and their replay shares the compute limit with analyses.
//
// Without the database the answer is UNAVAILABLE; Redis is not needed. A record is stored under its hash and never changes. The name
// of a player who has deleted their account is replaced when the record is served, and stays in the store until the record expires.
//
// Replays, downloads, analyses and continued hands each have a cache that is limited in bytes. node/host wires the package.
package archive

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"teahouse/node/runtime/home"
	"teahouse/node/runtime/memo"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// Results has the records of settled hands; gormstore.ResultStore describes the methods.
type Results interface {
	Archive(ctx context.Context, key store.HandKey, player game.PlayerID) ([]byte, error)
	SeatArchive(ctx context.Context, key store.HandKey, player game.PlayerID) (data []byte, seat int, err error)
	store.Uploads
}

// Daily has the records of daily hands, which are not played on a shard. Record returns ErrNotOver until the day's hand is public.
type Daily interface {
	Record(ctx context.Context, day int32, player game.PlayerID) ([]byte, error)
}

type Config struct {
	Cluster  string                // cluster id; required
	Results  Results               // required
	Links    store.Links           // required
	Restores func() store.Restores // explains missing hands; default none
	Daily    Daily                 // nil = there are no daily hands
	Games    map[string]game.Game  // by name; required
	Pool     home.Pool             // required
	Thinkers *home.Thinkers        // default: a limit that is not shared with other services
	Timeout  time.Duration         // limit for one call; default 3 s
	Logger   *slog.Logger          // default none
}

// Service is safe for concurrent use.
type Service struct {
	cluster  string
	results  Results
	links    store.Links
	restores func() store.Restores
	daily    Daily
	games    func(string) (game.Game, bool)
	names    []string // the games' names, sorted
	calls    *home.Calls
	retold   *memo.Cache[variant, replayed]
	long     *memo.Cache[variant, replayed]

	downloads *memo.Cache[reading, *download]

	analysed *memo.Cache[analysis, *wirepb.AnalyseReply]
	stands   *memo.Cache[string, []byte]
	thinkers *home.Thinkers

	reads atomic.Uint64 // records that were read for a replay
}

// New returns a Service, or an error if cfg is invalid.
func New(cfg Config) (*Service, error) {
	if cfg.Cluster == "" || cfg.Results == nil || cfg.Links == nil || len(cfg.Games) == 0 {
		return nil, errors.New("archive: cluster id, results, links and games are required")
	}
	if cfg.Restores == nil {
		cfg.Restores = func() store.Restores { return nil }
	}
	if cfg.Thinkers == nil {
		cfg.Thinkers = home.NewThinkers()
	}
	calls, err := home.New(home.Config{Pool: cfg.Pool, Timeout: cfg.Timeout, Logger: cfg.Logger})
	if err != nil {
		return nil, fmt.Errorf("archive: %w", err)
	}
	games := func(name string) (game.Game, bool) {
		g, ok := cfg.Games[name]
		if scripted, is := g.(*script.Game); is {
			return scripted.Current(), true
		}
		return g, ok
	}
	return &Service{
		cluster: cfg.Cluster, results: cfg.Results, links: cfg.Links, restores: cfg.Restores, daily: cfg.Daily, games: games, names: slices.Sorted(maps.Keys(cfg.Games)), calls: calls, retold: retellings(retoldBytes),
		long: retellings(longBytes), downloads: downloads(), analysed: analyses(), stands: continuedHands(), thinkers: cfg.Thinkers,
	}, nil
}

// Stats counts since the start of the process.
type Stats struct {
	Retold uint64 `json:"retold"` // records that were read and replayed because no replay was cached
}

func (s *Service) Stats() Stats { return Stats{s.reads.Load()} }
