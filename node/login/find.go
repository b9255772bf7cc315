package login

import (
	"context"
	"errors"
	"strings"
	"unicode"
	"unicode/utf8"

	"teahouse/pkg/game"
)

// Find returns the person or the bot whose account has a name, in whatever case; else the error is game.ErrNotFound.
func (s *Service) Find(ctx context.Context, name string) (game.PlayerID, error) {
	a, err := s.named(ctx, lookup(name))
	return a.Player, err
}

// lookup is a name as it is searched for. The policy does not apply, so an account keeps a name that a later rule forbids.
func lookup(name string) string {
	const nobody = "\x01" // not "": that key counts the attempts of an address
	if name = normalize(name); keyOf(name) == "" || utf8.RuneCountInString(name) > maxKey || strings.ContainsFunc(name, unicode.IsControl) {
		return nobody
	}
	return name
}

// typed is the name that a person logs in with. A bot's name leads to nobody.
func typed(name string) string {
	name = lookup(name)
	if bot := keyOf(game.BotName); strings.HasPrefix(keyOf(name), bot) || strings.HasPrefix(lookOf(name), bot) {
		return lookup("")
	}
	return name
}

// named returns the account of a clean name. Those that were made before names had two keys are kept under the second one; it is
// looked up whatever the first has brought, so that the time tells nothing.
func (s *Service) named(ctx context.Context, name string) (game.Account, error) {
	key, look := keyOf(name), lookOf(name)
	a, err := s.cfg.Accounts.Named(ctx, key)
	if look != key {
		switch older, failed := s.cfg.Accounts.Named(ctx, look); {
		case errors.Is(failed, game.ErrNotFound):
		case failed != nil, older.Name == name, older.Look == "" && errors.Is(err, game.ErrNotFound):
			return older, failed
		}
	}
	return a, err
}
