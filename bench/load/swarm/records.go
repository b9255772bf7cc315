package swarm

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"teahouse/bench/audit"
	"teahouse/bench/report"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// records opens the source of hand records: the database or, without access to it, downloads through the gateways.
func (s *Swarm) records(ctx context.Context) (r records, done func(), err error) {
	_, dsn, err := s.target.Find()
	if err != nil {
		return nil, nil, err
	}
	if dsn == "" {
		s.unscored = true
		return asked{s}, func() {}, nil
	}
	l, err := openLedger(ctx, s.target, dsn, s.download)
	if err != nil {
		return nil, nil, err
	}
	return l, l.close, nil
}

// followRecords fills the ledger's shelf if the swarm plays at open tables, until stop is called.
func (s *Swarm) followRecords(ctx context.Context) (stop func()) {
	l, hasDatabase := s.book.ledger.(*ledger)
	if !hasDatabase {
		return func() {}
	}
	ctx, cancel := context.WithCancel(ctx)
	var following sync.WaitGroup
	following.Go(func() {
		select {
		case <-s.begun:
			if s.churns() {
				l.follow(ctx)
			}
		case <-ctx.Done():
		}
	})
	return func() {
		cancel()
		following.Wait()
	}
}

// notAudited names the checks that could not be made.
func (s *Swarm) notAudited(r audit.Result) []string {
	not := []string{}
	if s.unscored {
		not = append(not, "that each hand is in the database once, with its scores (needs --db DSN)")
	}
	if s.unscored && s.churns() {
		not = append(not, "moves, events and views at open tables (needs --db DSN)")
	}
	if !s.target.Visible() {
		not = append(not, report.NoStatus)
	}
	if r.NewerTables > 0 {
		not = append(not, fmt.Sprintf("events and views of %d tables of a later release or version of the game (needs the bench of that release, or --binary FILE with that version)", r.NewerTables))
	}
	if r.WithheldTables > 0 {
		not = append(not, fmt.Sprintf("events and views of %d tables with private replays or setup data (needs the database)", r.WithheldTables))
	}
	if r.Anonymous > 0 {
		not = append(not, fmt.Sprintf("the identities of bystanders in %d events, whose records had to be downloaded (needs a longer --archive-after)", r.Anonymous))
	}
	for _, l := range s.lanes {
		for _, what := range s.ownNotAudited(l) {
			if !slices.Contains(not, what) {
				not = append(not, what)
			}
		}
	}
	return not
}

// asked downloads archives with archive.hand.
type asked struct{ s *Swarm }

// askTimeout is the timeout for reading one archive.
const askTimeout = 20 * time.Second

func (a asked) take(ctx context.Context, table game.TableID, player game.PlayerID) (map[uint32]audit.Hand, error) {
	hands := make(map[uint32]audit.Hand)
	l := a.s.ours.get(player).lane
	for hand := uint32(1); hand <= l.hands; hand++ {
		archive, err := a.s.download(ctx, player, table, hand)
		switch {
		case err == nil:
			hands[hand] = audit.Hand{Archive: archive}
		case !absent(err):
			return nil, fmt.Errorf("archive of table %v hand %d: %w", table, hand, err)
		case l.mode.GetOpenEnded(): // the round has ended before this hand
			return hands, nil
		}
	}
	return hands, nil
}

// absent reports whether err means that an archive is missing or that its round is still running. The audit judges both cases.
func absent(err error) bool {
	code := game.CodeOf(err, wirepb.Code_OK)
	return code == wirepb.Code_NOT_FOUND || code == wirepb.Code_NOT_OVER || errors.Is(err, store.ErrNotFound) || errors.Is(err, store.ErrNotOver)
}

// errNotOurs means that a download needs the connection of a bot, or of another swarm's player.
var errNotOurs = errors.New("only a player of the hand can download it, and none is in this swarm")

// download gets a hand's archive through the connection of one of its players. If the game's replays are private, it joins the records
// of all the swarm's players in the hand.
func (s *Swarm) download(ctx context.Context, player game.PlayerID, id game.TableID, hand uint32) ([]byte, error) {
	return audit.Download(player, func(player game.PlayerID) ([]byte, error) { return s.downloadOwn(ctx, player, id, hand) },
		func(player game.PlayerID) bool { return s.ours.get(player) != nil })
}

// downloadOwn calls archive.hand as a player.
func (s *Swarm) downloadOwn(ctx context.Context, player game.PlayerID, table game.TableID, hand uint32) ([]byte, error) {
	p := s.ours.get(player)
	if p == nil {
		return nil, errNotOurs
	}
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	c, err := p.downloader(ctx)
	if err != nil {
		return nil, err
	}
	return c.Archive(ctx, table, hand)
}
