// Package archive returns finished hands to who played them: their records (archive.hand), and what happened in them for whoever shows them
// again (archive.events).
//
//	s, err := archive.New(archive.Config{Cluster: id, Results: store, Games: games, Pool: pool, Logger: log})
//	dispatch.Handle("archive.events", s.Events)
//
// A record holds every hidden tile of its hand. So only players of that hand get it, and only once
// the last hand of the round is settled; the store decides both. Before that, archive.events can show what the caller's own seat was
// told. The methods have scope SESSION.
//
// Each of them may make a link (archive.share), by which anybody watches as he does: archive.shared.
//
// archive.analyse has the game's strong bot judge what a seat has answered, as home.Thinkers lets it.
// archive.again plays a hand on from any moment, by all that its player has answered since: so no table, no log and no other node has to know of it.
//
// archive.upload takes a hand from elsewhere. It is played by the rules, and what is kept is the deal and the answers alone: neither names nor ids, of players or of
// tables, nor anything else that a file may claim. So it can pass as nobody's but the uploader's, and its id says that it was uploaded. Files are not compressed, and play again
// on the processors that analyses have.
//
// Without the database the answer is UNAVAILABLE; Redis is not needed. A record is kept under its hash and never changes: the name of
// who has deleted his account is replaced on its way out, and stays in the store until retention ends the record.
//
// Replays, downloads, analyses and hands that are played on each have a cache that is bounded in bytes. node/host wires the package.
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

	"teahouse/node/home"
	"teahouse/node/internal/memo"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Results is the part of game.Results that this package reads.
type Results interface {
	Archive(ctx context.Context, key game.HandKey, player game.PlayerID) ([]byte, error)
	game.Uploads
}

// Daily has the records of hands that were played at no table. It is ErrNotOver until everybody may see them.
type Daily interface {
	Record(ctx context.Context, day int32, player game.PlayerID) ([]byte, error)
}

type Config struct {
	Cluster  string               // cluster id; required
	Results  Results              // required
	Links    game.Links           // required
	Daily    Daily                // nil = there are no daily hands
	Games    map[string]game.Game // by name; required
	Pool     home.Pool            // required
	Thinkers *home.Thinkers       // default: nobody else's
	Timeout  time.Duration        // of one look-up, default 3 s
	Logger   *slog.Logger         // default none
}

// Service is safe for concurrent use.
type Service struct {
	cluster string
	results Results
	links   game.Links
	daily   Daily
	games   func(string) (game.Game, bool)
	names   []string // of games, sorted
	calls   *home.Calls
	retold  *memo.Cache[variant, replayed]
	long    *memo.Cache[variant, replayed]

	downloads *memo.Cache[reading, *download]

	analysed *memo.Cache[analysis, *wirepb.AnalyseReply]
	stands   *memo.Cache[string, []byte]
	thinkers *home.Thinkers

	reads atomic.Uint64 // records that were retold
}

// New checks cfg.
func New(cfg Config) (*Service, error) {
	if cfg.Cluster == "" || cfg.Results == nil || cfg.Links == nil || len(cfg.Games) == 0 {
		return nil, errors.New("archive: cluster id, results, links and games are required")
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
		return g, ok
	}
	return &Service{
		cluster: cfg.Cluster, results: cfg.Results, links: cfg.Links, daily: cfg.Daily, games: games, names: slices.Sorted(maps.Keys(cfg.Games)), calls: calls, retold: retellings(retoldBytes),
		long: retellings(longBytes), downloads: downloads(), analysed: analyses(), stands: stands(), thinkers: cfg.Thinkers,
	}, nil
}

// Stats counts since the start of the process.
type Stats struct {
	Retold uint64 `json:"retold"` // records that were read and played again for archive.events
}

func (s *Service) Stats() Stats { return Stats{s.reads.Load()} }
