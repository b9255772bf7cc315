package chat

import (
	"context"
	"slices"
	"time"

	"teahouse/pkg/base/panics"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// Restrictions reads what moderators have decided about chat.
type Restrictions interface {
	// ChatLimit returns the requirement for posting to public chat, such as a number of finished hands, and the players who meet it.
	ChatLimit(ctx context.Context, players ...game.PlayerID) (store.ChatLimit, []game.PlayerID, error)
	// MutedUntil returns the zero time for a player who is not muted.
	MutedUntil(ctx context.Context, player game.PlayerID, now time.Time) (time.Time, error)
}

// Mute mutes a player until the given time, and notifies the player. The zero time lifts a mute.
func (s *Service) Mute(ctx context.Context, player game.PlayerID, until time.Time) error {
	if err := s.cfg.Talks.Mute(ctx, player, until); err != nil {
		return err
	}
	on := until.After(s.cfg.Now())
	s.NoteMute(player, on)
	if s.cfg.MuteChanged != nil {
		s.cfg.MuteChanged(player, on)
	}
	ctx, cancel := context.WithTimeout(ctx, tellWithin)
	defer cancel()
	action := &wirepb.Moderated{Action: &wirepb.Moderated_MutedUntilMs{MutedUntilMs: s.wireEnd(until)}}
	s.cfg.Tell(ctx, []game.PlayerID{player}, &wirepb.Notice{Body: &wirepb.Notice_Moderated{Moderated: action}})
	return nil
}

// NoteMute applies a stored mute, or its end, before this node reads it: the database may fail first.
func (s *Service) NoteMute(player game.PlayerID, on bool) {
	s.lobby.mu.Lock()
	defer s.lobby.mu.Unlock()
	if on {
		s.lobby.muted[player] = true
	} else {
		delete(s.lobby.muted, player)
	}
}

// wireEnd converts a mute's end to Moderated.muted_until_ms. An indefinite mute is stored as lasting a century.
func (s *Service) wireEnd(until time.Time) int64 {
	switch {
	case until.IsZero():
		return 0
	case until.After(s.cfg.Now().AddDate(50, 0, 0)):
		return token.Indefinite
	}
	return until.UnixMilli()
}

func (s *Service) muteEnd(ctx context.Context, player game.PlayerID) (int64, error) {
	if s.cfg.Restrictions == nil {
		return 0, nil
	}
	until, err := s.cfg.Restrictions.MutedUntil(ctx, player, s.cfg.Now())
	return s.wireEnd(until), err
}

// mutedUntil is the refusal for a muted player, with the mute's end if the database answers.
func (s *Service) mutedUntil(ctx context.Context, player game.PlayerID) error {
	if s.lobby.databaseDown.Load() {
		return muted()
	}
	ctx, cancel := context.WithTimeout(ctx, keepWithin)
	defer cancel()
	switch end, err := s.muteEnd(ctx, player); {
	case err != nil:
		s.lobby.lost(err)
	case end == token.Indefinite:
		return game.Errorf(wirepb.Code_MUTED, "muted indefinitely")
	case end != 0:
		return game.Errorf(wirepb.Code_MUTED, "muted until %s", time.UnixMilli(end).UTC().Format(time.RFC3339))
	}
	return muted()
}

// admission returns a function that refuses those of the players who may not post to public chat. While the database is down,
// the last known requirement (store.ChatLimit) applies, and no player can be shown to meet it.
func (s *Service) admission(ctx context.Context, players ...game.PlayerID) func(game.PlayerID) error {
	limit, checked := store.ChatLimit(s.limit.Load()), false
	var admitted []game.PlayerID
	if s.cfg.Restrictions != nil && !s.lobby.databaseDown.Load() {
		ctx, cancel := context.WithTimeout(ctx, keepWithin)
		defer cancel()
		if stored, found, err := s.cfg.Restrictions.ChatLimit(ctx, players...); err != nil {
			s.lobby.lost(err)
		} else {
			limit, admitted, checked = stored, found, true
			s.limit.Store(int64(limit))
		}
	}
	return func(player game.PlayerID) error {
		switch {
		case limit == store.ChatForEveryone || slices.Contains(admitted, player):
			return nil
		case !checked:
			return game.Errorf(wirepb.Code_UNAVAILABLE, "public chat is limited, and the database is unavailable")
		case limit == store.ChatForAccounts:
			return game.Errorf(wirepb.Code_NO_ACCOUNT, "public chat is limited to accounts")
		}
		return game.Errorf(wirepb.Code_NO_ACCOUNT, "public chat is limited to accounts and established guests; hands required: %d", limit)
	}
}

// MayPost calls the callback once, with nil if the player may post to public chat. It does not block.
func (s *Service) MayPost(player game.PlayerID, then func(error)) {
	if store.ChatLimit(s.limit.Load()) == store.ChatForEveryone {
		then(nil)
		return
	}
	check := func() error { return s.admission(context.Background(), player)(player) }
	if s.cfg.Pool.Submit(func() { then(panics.Try(check)) }) != nil {
		then(game.Errorf(wirepb.Code_BUSY, "too many concurrent requests: retry shortly"))
	}
}

// Forget drops removed lobby messages from this node's memory. Of a player's messages, it drops those up to a time.
func (s *Service) Forget(r *wirepb.Removed, until time.Time) {
	l := s.lobby
	l.mu.Lock()
	defer l.mu.Unlock()
	l.newest = nil
	l.recent = slices.DeleteFunc(l.recent, func(line store.Line) bool {
		byAuthor := uint64(line.Player) == r.Player && !line.At.After(until)
		byNumber := r.Lobby != 0 && line.Number == r.Lobby
		return byAuthor || byNumber
	})
}
