package login

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/link"
	"teahouse/pkg/link/linkpb"
)

// Close keeps an account and its bots out, or no longer. It ends no session or correspondence match but the bots'. The error is game.ErrNotFound for a guest.
func (s *Service) Close(ctx context.Context, player game.PlayerID, closed bool) error {
	return s.setClosed(ctx, player, closed, s.resign)
}

// Suspend is Close for a ban with an end. It withdraws the bots' tickets, but leaves their correspondence matches to the caller. It
// needs cluster level 12.
func (s *Service) Suspend(ctx context.Context, player game.PlayerID) error {
	return s.setClosed(ctx, player, true, func(ctx context.Context, bot game.PlayerID, name string) error {
		return s.ask(ctx, &linkpb.Request{Method: link.MethodRename, Player: uint64(bot)}, &linkpb.Rename{Name: name, Resign: true, KeepsMatches: true}, nil)
	})
}

func (s *Service) setClosed(ctx context.Context, player game.PlayerID, closed bool, resign func(ctx context.Context, bot game.PlayerID, name string) error) error {
	close := func(a *game.Account) error {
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

// resetLasts is short, because such a code is sent by mail or chat, and stays there.
const resetLasts = 24 * time.Hour

// Reset makes a recovery code for whoever has lost his password and all codes. It is good once, for a day, and until the account has other codes or another password.
// The error is game.ErrNotFound for a guest.
func (s *Service) Reset(ctx context.Context, player game.PlayerID) (code string, err error) {
	code, hash := newCode()
	_, err = s.change(ctx, player, func(a *game.Account) error {
		a.Reset = game.Reset{Code: hash, Until: s.cfg.Now().Add(resetLasts)}
		return nil
	})
	return code, err
}

// newCode makes a recovery code as people read it, and what is kept of it.
func newCode() (code string, hash []byte) {
	text := rand.Text()[:codeLen]
	sum := sha256.Sum256([]byte(text))
	return text[:4] + "-" + text[4:8] + "-" + text[8:], sum[:]
}
