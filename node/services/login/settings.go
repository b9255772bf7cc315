package login

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"
	"unicode"

	"golang.org/x/text/width"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// DeletedName replaces the name of a deleted account in the records of others. No player can choose it.
const DeletedName = "deleted"

const (
	// codes is how many recovery codes an account gets; each has codeLen letters, 60 bits.
	codes   = 8
	codeLen = 12
	// renameEvery is how often an account may change its name.
	renameEvery = 24 * time.Hour
	deleted     = DeletedName
)

// setting makes the handler of a method about the player's own account.
func setting[Q any, P interface {
	*Q
	proto.Message
}, A proto.Message](s *Service, f func(context.Context, *linkpb.Request, P) (A, error)) Handler {
	return func(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
		want := P(new(Q))
		s.calls.Answer(req, want, reply, func(ctx context.Context) (proto.Message, error) { return f(ctx, req, want) })
	}
}

// own returns the caller's account.
func (s *Service) own(ctx context.Context, req *linkpb.Request) (store.Account, error) {
	a, err := s.cfg.Accounts.Account(ctx, game.PlayerID(req.Player))
	if errors.Is(err, store.ErrNotFound) {
		return a, game.Errorf(wirepb.Code_NO_ACCOUNT, "a guest has no account; register first")
	}
	if err == nil && a.Owner != 0 {
		return a, game.Errorf(wirepb.Code_NO_ACCOUNT, "only a bot's owner can manage its account")
	}
	return a, err
}

// reauthenticate returns the caller's account if the password is right, so that an unattended session is not enough to take the account over.
// An account without a password needs a recent login instead.
func (s *Service) reauthenticate(ctx context.Context, req *linkpb.Request, password string) (store.Account, error) {
	a, err := s.own(ctx, req)
	if err != nil {
		return a, err
	}
	if passwordless(a) {
		return a, s.recent(a, req)
	}
	clean, err := cleanPassword(password, "")
	if err != nil {
		return a, wrong()
	}
	if _, err := s.verifyPassword(ctx, visit{Request: req}, a.Name, clean); err != nil {
		return a, err
	}
	return a, nil
}

func (s *Service) settings(ctx context.Context, req *linkpb.Request, _ *wirepb.SettingsRequest) (*wirepb.SettingsReply, error) {
	a, err := s.own(ctx, req)
	if err != nil {
		return nil, err
	}
	revoked, err := s.revokedLogins(ctx, a)
	if err != nil {
		return nil, err
	}
	out := &wirepb.SettingsReply{Name: a.Name, CreatedUnix: a.Created.Unix(), Codes: uint32(len(a.Codes)), External: passwordless(a)}
	for _, l := range slices.Backward(without(s.good(a), revoked)) {
		out.Devices = append(out.Devices, &wirepb.Device{
			Id: l.Family, Name: l.Device, SinceUnix: l.Since.Unix(), Here: l.Family == req.Family.GetNumber(),
		})
	}
	return out, nil
}

func (s *Service) rename(ctx context.Context, req *linkpb.Request, want *wirepb.RenameRequest) (*wirepb.RenameReply, error) {
	name, key, err := s.personName(want.Name)
	if err != nil {
		return nil, err
	}
	a, err := s.reauthenticate(ctx, req, want.Password)
	if err != nil {
		return nil, err
	}
	now := s.cfg.Now()
	a, err = s.change(ctx, a.Player, func(a *store.Account) error {
		if a.Name == name {
			return nil
		}
		if now.Sub(a.Renamed) < renameEvery {
			return game.Errorf(wirepb.Code_TOO_OFTEN, "the name was changed less than 24 hours ago; try again later")
		}
		a.Name, a.Key, a.Look, a.Renamed = name, key, lookOf(name), now
		return nil
	})
	if errors.Is(err, store.ErrNameTaken) {
		return nil, taken()
	}
	if err != nil {
		return nil, err
	}
	if err := s.setName(ctx, a.Player, a.Name); err != nil {
		return nil, err
	}
	// A concurrent deletion may have reached the coordinator first.
	if _, err := s.cfg.Accounts.Account(ctx, a.Player); errors.Is(err, store.ErrNotFound) {
		return nil, errors.Join(game.Errorf(wirepb.Code_NO_ACCOUNT, "the account has been deleted"), s.setName(ctx, a.Player, deleted))
	}
	return &wirepb.RenameReply{Name: a.Name}, nil
}

// setName changes the name that the coordinator has for a player.
func (s *Service) setName(ctx context.Context, player game.PlayerID, name string) error {
	return s.ask(ctx, &linkpb.Request{Method: link.MethodRename, Player: uint64(player)}, &linkpb.Rename{Name: name}, nil)
}

func (s *Service) password(ctx context.Context, req *linkpb.Request, want *wirepb.PasswordRequest) (*wirepb.PasswordReply, error) {
	a, err := s.reauthenticate(ctx, req, want.Password)
	if err != nil {
		return nil, err
	}
	if passwordless(a) {
		return nil, noPassword()
	}
	next, err := cleanPassword(want.Next, a.Name)
	if err != nil {
		return nil, err
	}
	hash, err := s.hasher.hash(ctx, next)
	if err != nil {
		return nil, err
	}
	_, err = s.secure(ctx, a, others(a, req), func(a *store.Account) error {
		a.Password, a.Reset = hash, store.Reset{}
		return nil
	})
	return new(wirepb.PasswordReply), err
}

// others returns the account's logins except the caller's.
func others(a store.Account, req *linkpb.Request) []store.Login {
	return slices.DeleteFunc(slices.Clone(a.Logins), func(l store.Login) bool { return l.Family == req.Family.GetNumber() })
}

func (s *Service) signOut(ctx context.Context, req *linkpb.Request, want *wirepb.SignOutRequest) (*wirepb.SignOutReply, error) {
	a, err := s.own(ctx, req)
	if err != nil {
		return nil, err
	}
	if want.Device == 0 {
		_, err := s.secure(ctx, a, others(a, req), func(*store.Account) error { return nil })
		return new(wirepb.SignOutReply), err
	}
	i := slices.IndexFunc(a.Logins, func(l store.Login) bool { return l.Family == want.Device })
	if i < 0 {
		return nil, game.Errorf(wirepb.Code_NOT_FOUND, "the account has no such login")
	}
	return new(wirepb.SignOutReply), s.expel(ctx, a.Player, a.Logins[i])
}

func (s *Service) codes(ctx context.Context, req *linkpb.Request, want *wirepb.CodesRequest) (*wirepb.CodesReply, error) {
	a, err := s.reauthenticate(ctx, req, want.Password)
	if err != nil {
		return nil, err
	}
	if passwordless(a) {
		return nil, noPassword()
	}
	out := new(wirepb.CodesReply)
	var hashes [][]byte
	for range codes {
		code, hash := newCode()
		hashes = append(hashes, hash)
		out.Codes = append(out.Codes, code)
	}
	_, err = s.change(ctx, a.Player, func(a *store.Account) error {
		a.Codes, a.Reset = hashes, store.Reset{}
		return nil
	})
	return out, err
}

// cleanCode normalizes a recovery code as a user has typed it.
func cleanCode(code string) string {
	return strings.Map(func(r rune) rune {
		if r == '-' || unicode.IsSpace(r) {
			return -1
		}
		if i := strings.IndexRune("018", r); i >= 0 { // base32 has no 0, 1 or 8, so read them as the letters that they resemble
			return rune("OIB"[i])
		}
		return r
	}, strings.ToUpper(width.Fold.String(code)))
}

func (s *Service) delete(ctx context.Context, req *linkpb.Request, want *wirepb.DeleteRequest) (*wirepb.DeleteReply, error) {
	a, err := s.reauthenticate(ctx, req, want.Password)
	if err != nil {
		return nil, err
	}
	return new(wirepb.DeleteReply), s.removeWithBots(ctx, a)
}

// Delete deletes an account and its bots for an operator. The error is store.ErrNotFound for a guest.
func (s *Service) Delete(ctx context.Context, player game.PlayerID) error {
	a, err := s.cfg.Accounts.Account(ctx, player)
	if err != nil {
		return err
	}
	return s.removeWithBots(ctx, a)
}

func (s *Service) removeWithBots(ctx context.Context, a store.Account) error {
	bots, err := s.cfg.Accounts.Owned(ctx, a.Player)
	if err != nil {
		return err
	}
	for _, b := range append(bots, a) {
		if err := s.remove(ctx, b); err != nil {
			return err
		}
	}
	// No bot can be made from now on, but one may have been made since the list was read.
	if bots, err = s.cfg.Accounts.Owned(ctx, a.Player); err != nil {
		return err
	}
	for _, b := range bots {
		if err := s.remove(ctx, b); err != nil {
			return err
		}
	}
	return nil
}

// resign is setName for a deleted or banned player, and also resigns the player's correspondence matches.
func (s *Service) resign(ctx context.Context, player game.PlayerID, name string) error {
	return s.ask(ctx, &linkpb.Request{Method: link.MethodRename, Player: uint64(player)}, &linkpb.Rename{Name: name, Resign: true}, nil)
}

// remove revokes an account's logins, resigns its matches, and deletes the account last, so that the player can retry after a failure.
func (s *Service) remove(ctx context.Context, a store.Account) error {
	if err := s.end(ctx, a.Player, a.Logins...); err != nil {
		return err
	}
	if err := s.resign(ctx, a.Player, a.Name); err != nil {
		return err
	}
	if err := s.cfg.Accounts.Delete(ctx, a.Player, deleted); err != nil {
		return err
	}
	s.cfg.Logger.Info("account deleted", "player", uint64(a.Player)) // the only trace of the deletion if an older backup is restored
	return s.resign(ctx, a.Player, deleted)                          // resign again: a backend may have created a match meanwhile
}
