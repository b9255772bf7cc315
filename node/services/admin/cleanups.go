package admin

import (
	"context"
	"errors"
	"slices"
	"time"

	"teahouse/node/runtime/duty"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/game"
)

// A takedown or the deletion of an account changes a player's whole history. The database records that work with a cursor, so a
// command need not wait for it, and the next leader continues it.

const (
	cleanUpEvery = 2 * time.Second  // how often the coordinator's leader looks for unfinished cleanups
	cleanUpFor   = queryTimeout / 2 // how long a command works on its own cleanup, which suffices for most histories
)

// cleanUpBriefly works on players' cleanups for a part of a command's time, and counts the deleted messages. more reports whether it
// leaves work to runCleanups, which also reports a lasting error.
func (s *Service) cleanUpBriefly(ctx context.Context, players ...game.PlayerID) (deleted int, more bool) {
	ctx, cancel := context.WithTimeout(ctx, cleanUpFor)
	defer cancel()
	for len(players) > 0 {
		some, more, err := s.cfg.Enforcement.Bans.CleanUp(ctx, players[0])
		if err != nil {
			return deleted, true
		}
		deleted += some
		if !more {
			players = players[1:]
		}
	}
	return deleted, false
}

// runCleanups finishes cleanups while this node leads the coordinator, until ctx ends.
func (s *Service) runCleanups(ctx context.Context) {
	duty.Poll{
		Job: duty.Cleanups, Every: cleanUpEvery, Leads: s.cfg.Leads, Step: s.finishCleanups,
		Failed: func(err error) {
			s.cfg.Logger.Warn("cannot remove a name or messages from a player's history; retrying", "error", err)
		},
	}.Run(ctx)
}

// finishCleanups runs a batch for each player in turn, so that a long or a failing cleanup does not hold up the others.
func (s *Service) finishCleanups(ctx context.Context) error {
	for s.cfg.Leads() {
		players, err := s.cfg.Enforcement.Bans.Cleanups(ctx, pageSize)
		for _, player := range slices.Compact(players) {
			began := time.Now()
			err = errors.Join(err, s.cleanUpInBackground(ctx, player))
			retry.Sleep(ctx, time.Since(began)) // SQLite has one writer, which settlement needs too
		}
		if err != nil || len(players) == 0 {
			return err
		}
	}
	return nil
}

func (s *Service) cleanUpInBackground(ctx context.Context, player game.PlayerID) error {
	s.renaming.Lock()
	defer s.renaming.Unlock()
	_, _, err := s.cfg.Enforcement.Bans.CleanUp(ctx, player)
	return err
}
