package login

import (
	"context"
	"errors"
	"strings"
	"unicode"
	"unicode/utf8"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// Find returns the player or bot whose account has a name, ignoring case. Otherwise the error is store.ErrNotFound.
func (s *Service) Find(ctx context.Context, name string) (game.PlayerID, error) {
	a, err := s.named(ctx, lookup(name))
	return a.Player, err
}

// lookup normalizes a name for a search. The name policy does not apply, so an account keeps a name that a later rule forbids.
func lookup(name string) string {
	const nobody = "\x01" // matches no account; "" cannot be used, because it is the rate-limit key of addresses
	if name = normalize(name); keyOf(name) == "" || utf8.RuneCountInString(name) > maxKey || strings.ContainsFunc(name, unicode.IsControl) {
		return nobody
	}
	return name
}

// typed is lookup for a person's login. It maps a bot's name to one that no account has.
func typed(name string) string {
	name = lookup(name)
	if bot := keyOf(store.BotName); strings.HasPrefix(keyOf(name), bot) || strings.HasPrefix(lookOf(name), bot) {
		return lookup("")
	}
	return name
}

// named returns the account with a normalized name. An account is stored under keyOf(name), or under lookOf(name) if an earlier release
// made it. The second key is looked up even if the first has matched, so that timing reveals nothing.
func (s *Service) named(ctx context.Context, name string) (store.Account, error) {
	key, look := keyOf(name), lookOf(name)
	a, err := s.cfg.Accounts.Named(ctx, key)
	if look != key {
		switch older, failed := s.cfg.Accounts.Named(ctx, look); {
		case errors.Is(failed, store.ErrNotFound):
		case failed != nil, older.Name == name, older.Look == "" && errors.Is(err, store.ErrNotFound):
			return older, failed
		}
	}
	return a, err
}
