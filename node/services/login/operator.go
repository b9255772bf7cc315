package login

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"time"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// Close bans an account and its bots, or lifts the ban. A ban ends the bots' sessions and correspondence matches, but not those of the
// account itself. The error is store.ErrNotFound for a guest.
func (s *Service) Close(ctx context.Context, player game.PlayerID, closed bool) error {
	return s.setClosed(ctx, player, closed, s.resign)
}

// Suspend is Close for a ban with an end. It withdraws the bots' tickets, but leaves their correspondence matches to the caller.
func (s *Service) Suspend(ctx context.Context, player game.PlayerID) error {
	return s.setClosed(ctx, player, true, func(ctx context.Context, bot game.PlayerID, name string) error {
		return s.ask(ctx, &linkpb.Request{Method: link.MethodRename, Player: uint64(bot)}, &linkpb.Rename{Name: name, Resign: true, KeepsMatches: true}, nil)
	})
}

func (s *Service) setClosed(ctx context.Context, player game.PlayerID, closed bool, resign func(ctx context.Context, bot game.PlayerID, name string) error) error {
	close := func(a *store.Account) error {
		a.Banned = closed
		return nil
	}
	if _, err := s.change(ctx, player, close); err != nil {
		return err
	}
	bots, err := s.cfg.Accounts.Owned(ctx, player)
	for _, b := range bots {
		if b, err = s.change(ctx, b.Player, close); err == nil && closed {
			if err = s.end(ctx, b.Player, b.Logins...); err == nil {
				err = resign(ctx, b.Player, b.Name)
			}
		}
		if err != nil {
			return err
		}
	}
	return err
}

// resetLasts is how long a code from Reset is valid. It is short, because the code is sent by mail or chat, where it remains readable.
const resetLasts = 24 * time.Hour

// Reset creates a recovery code for a player who has lost the password and all codes. It works once, within a day, and only until
// the account gets new codes or a new password.
// The error is store.ErrNotFound for a guest.
func (s *Service) Reset(ctx context.Context, player game.PlayerID) (code string, err error) {
	code, hash := newCode()
	_, err = s.change(ctx, player, func(a *store.Account) error {
		a.Reset = store.Reset{Code: hash, Until: s.cfg.Now().Add(resetLasts)}
		return nil
	})
	return code, err
}

// newCode returns a new recovery code in its display form, and the hash to store.
func newCode() (code string, hash []byte) {
	text := rand.Text()[:codeLen]
	sum := sha256.Sum256([]byte(text))
	return text[:4] + "-" + text[4:8] + "-" + text[8:], sum[:]
}
