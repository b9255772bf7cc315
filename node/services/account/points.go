package account

import (
	"context"
	"errors"
	"time"

	"teahouse/pkg/base/panics"
	"teahouse/pkg/game"
	"teahouse/pkg/game/rating"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const (
	// pointsTimeout bounds one query for points and ratings. Players wait for a place in a queue meanwhile.
	pointsTimeout = time.Second
	// maxBatch limits the players in one query, and maxQueued the lookups that wait for a later query.
	maxBatch  = 256
	maxQueued = 16_384
	// downAfter is how many queries in a row must time out until the database counts as down rather than busy.
	downAfter = 3
)

// errBusy answers a lookup that failed for overload only.
var errBusy = game.Errorf(wirepb.Code_BUSY, "too many players are joining; retry shortly")

// lookup is one player's request for points and rating.
type lookup struct {
	player game.PlayerID
	mode   string // the game mode whose rating is wanted; "" = the rating over all modes
	least  int64
	done   func(points, rating int64, err error)
}

// Lookup finds a player's points and displayed rating. If the points are below least and a refill is due, it refills them first.
// Lookups that arrive together share one query. done is called exactly once, from any goroutine. Its error has the code BUSY if this
// node or the database is overloaded; any other error means that the database is down.
func (s *Service) Lookup(player game.PlayerID, least int64, done func(points, rating int64, err error)) {
	s.LookupIn(player, "", least, done)
}

// LookupIn is Lookup with the rating in one mode. A player who has no rated round of that mode is a newcomer.
func (s *Service) LookupIn(player game.PlayerID, mode string, least int64, done func(points, rating int64, err error)) {
	if l := (lookup{player, mode, least, done}); s.cfg.Profiles == nil {
		s.lookUpOne(l)
	} else if s.lookups.Add(l) != nil {
		done(0, 0, errBusy)
	}
}

// Points is Lookup for callers that need not know why it failed.
func (s *Service) Points(player game.PlayerID, least int64, done func(points, rating int64, known bool)) {
	s.Lookup(player, least, func(points, rating int64, err error) { done(points, rating, err == nil) })
}

func (s *Service) lookUpBatch(batch []lookup) {
	players := make([]game.PlayerID, len(batch))
	for i, l := range batch {
		players[i] = l.player
	}
	var profiles map[game.PlayerID]store.Profile
	var ratings map[game.PlayerID]map[string]int64
	err := s.query(time.Now(), func(ctx context.Context) (err error) {
		if profiles, err = s.cfg.Profiles(ctx, players); err == nil && len(profiles) > 0 && s.cfg.Ratings != nil {
			ratings, err = s.cfg.Ratings(ctx, players)
		}
		return err
	})
	if err != nil { // fail the queued lookups too, or each batch of them would wait for its own timeout
		for _, l := range append(batch, s.lookups.Take(maxQueued)...) {
			l.done(0, 0, err)
		}
		return
	}
	for _, l := range batch {
		if done := l.done; l.mode != "" && s.cfg.Ratings != nil {
			inMode, rated := ratings[l.player][l.mode]
			if !rated {
				inMode = rating.Newcomer().Shown()
			}
			l.done = func(points, _ int64, err error) { done(points, inMode, err) }
		}
		switch p, played := profiles[l.player]; {
		case !played:
			l.done(game.StartPoints, rating.Newcomer().Shown(), nil)
		case l.least > 0 && p.Points < min(l.least, game.StartPoints): // a refill may be due, which is a transaction of its own
			s.lookUpOne(l)
		default:
			l.done(p.Points, p.Rating, nil)
		}
	}
}

func (s *Service) lookUpOne(l lookup) {
	asked := time.Now()
	err := s.cfg.Pool.Submit(func() {
		var p store.Profile
		err := s.query(asked, func(ctx context.Context) (err error) {
			p, err = s.cfg.Results.Profile(ctx, l.player)
			if errors.Is(err, store.ErrNotFound) {
				p, err = store.Profile{Rating: rating.Newcomer().Shown()}, nil
			}
			if err == nil { // read the points again: a cached profile may be a minute old, and they decide which stakes are allowed
				p.Points, err = s.cfg.Results.Points(ctx, l.player, l.least, time.Now())
			}
			return err
		})
		l.done(p.Points, p.Rating, err)
	})
	if err != nil {
		l.done(0, 0, errBusy)
	}
}

// errDown answers a lookup that failed in the database.
var errDown = game.Errorf(wirepb.Code_UNAVAILABLE, "the database is unavailable")

// query runs f and returns nil, errBusy or errDown.
func (s *Service) query(asked time.Time, f func(context.Context) error) error {
	if time.Since(asked) > pointsTimeout { // the time was spent in the pool's queue, so it says nothing about the database
		return errBusy
	}
	ctx, cancel := context.WithTimeout(context.Background(), pointsTimeout)
	defer cancel()
	err := panics.Try(func() error { return f(ctx) })
	if err == nil {
		s.timeouts.Store(0)
		return nil
	}
	if slow := ctx.Err() != nil || game.CodeOf(err, wirepb.Code_INTERNAL) == wirepb.Code_BUSY; slow && s.timeouts.Add(1) < downAfter {
		return errBusy
	}
	s.cfg.Logger.Warn("cannot look up points; only the lowest stakes can be joined", "err", err)
	return errDown
}
