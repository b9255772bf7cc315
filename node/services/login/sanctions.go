package login

import (
	"context"
	"errors"
	"fmt"

	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// banned returns the refusal for a banned account, with the ban's end if it has one.
func (s *Service) banned(ctx context.Context, a store.Account) error {
	ban, err := s.cfg.Accounts.BanOf(ctx, a.Player)
	if err == nil && ban.Player == 0 && a.Owner != 0 {
		ban, err = s.cfg.Accounts.BanOf(ctx, a.Owner)
	}
	if err != nil {
		return err
	}
	ends := int64(token.Indefinite)
	if !ban.Until.IsZero() {
		ends = ban.Until.UnixMilli()
	}
	return game.Errorf(wirepb.Code_BANNED, "%s", token.BanDetail(ends))
}

// AssignName gives a guest or an account a generated name. It first calls record with that name and the keys of an account's
// previous one, so that a repetition after any failure has not lost them.
func (s *Service) AssignName(ctx context.Context, player game.PlayerID, record func(name string, oldKeys []string) error) (string, error) {
	name := fmt.Sprintf("player-%08d", fresh()%100_000_000) // random, so that no account can take it in advance
	var oldKeys []string
	old, err := s.cfg.Accounts.Account(ctx, player)
	if err == nil {
		oldKeys = []string{old.Key, old.Look}
	} else if !errors.Is(err, store.ErrNotFound) {
		return "", err
	}
	if old.Owner != 0 {
		name = store.BotName + name
	}
	if err := record(name, oldKeys); err != nil {
		return "", err
	}
	_, err = s.change(ctx, player, func(a *store.Account) error {
		a.Name, a.Key, a.Look, a.Renamed = name, keyOf(name), lookOf(name), s.cfg.Now()
		return nil
	})
	if err != nil && !errors.Is(err, store.ErrNotFound) {
		return "", err
	}
	return name, s.setName(ctx, player, name)
}
