package login

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"errors"
	"strings"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// newBots is the rate-limit key for the bots that an account creates. No name can collide with it, because of the control character.
const newBots = "\x00new bots"

// botKeyPrefix is the prefix of a bot's stored key. Keys are random, so a fast hash is enough, and bots use none of the hashing slots.
const botKeyPrefix = "sha256:"

// botName returns the name of a bot account. It starts with store.BotName, so that players can recognize bots.
func botName(name string) (shown, key string, err error) {
	name = strings.TrimSpace(strings.TrimPrefix(strings.TrimSpace(name), store.BotName))
	return readName(store.BotName + name)
}

func newBotKey() (key, stored string) {
	key = rand.Text()
	return key, keep(key)
}

func keep(key string) string {
	sum := sha256.Sum256([]byte(key))
	return botKeyPrefix + hex.EncodeToString(sum[:])
}

// bot logs in a client that has a bot's key.
func (s *Service) bot(ctx context.Context, v visit, want *wirepb.LoginRequest) (*wirepb.LoginReply, error) {
	name := lookup(want.Name)
	key := keyOf(name)
	a, err := s.named(ctx, name)
	if err != nil && !errors.Is(err, store.ErrNotFound) {
		return nil, err
	}
	w := from(v, key, a)
	if !s.attempts.take(ctx, w, s.cfg.Now()) {
		return nil, game.Errorf(wirepb.Code_TOO_OFTEN, "too many wrong keys for this bot: wait a minute")
	}
	if subtle.ConstantTimeCompare([]byte(keep(want.Password)), []byte(a.Password)) != 1 {
		return nil, wrong()
	}
	s.attempts.succeeded(ctx, w)
	if a.Banned {
		return nil, s.banned(ctx, a)
	}
	return s.admit(ctx, v, a)
}

func (s *Service) bots(ctx context.Context, req *linkpb.Request, _ *wirepb.BotsRequest) (*wirepb.BotsReply, error) {
	a, err := s.own(ctx, req)
	if err != nil {
		return nil, err
	}
	all, err := s.cfg.Accounts.Owned(ctx, a.Player)
	out := new(wirepb.BotsReply)
	for _, b := range all {
		out.Bots = append(out.Bots, &wirepb.Bot{Player: uint64(b.Player), Name: b.Name, CreatedUnix: b.Created.Unix(), Programs: uint32(len(s.good(b)))})
	}
	return out, err
}

// makeBot creates a bot. For an existing bot of the player, it replaces the key and revokes the bot's logins.
func (s *Service) makeBot(ctx context.Context, req *linkpb.Request, want *wirepb.MakeBotRequest) (*wirepb.MakeBotReply, error) {
	owner, err := s.own(ctx, req)
	if err != nil {
		return nil, err
	}
	name, key, err := botName(want.Name)
	if err != nil {
		return nil, err
	}
	secret, stored := newBotKey()
	out := &wirepb.MakeBotReply{Name: name, Key: secret}
	switch b, err := s.named(ctx, name); {
	case err == nil && b.Owner == owner.Player:
		_, err = s.secure(ctx, b, b.Logins, func(b *store.Account) error { b.Password = stored; return nil })
		return out, err
	case err == nil:
		return nil, taken()
	case !errors.Is(err, store.ErrNotFound):
		return nil, err
	}
	if _, _, err := s.unblocked(name, key, nil); err != nil { // only a new bot's name is checked against the blocklist
		return nil, err
	}
	full := game.Errorf(wirepb.Code_BOTS_FULL, "an account can have at most %d bots; delete one first", store.MaxBots)
	if all, err := s.cfg.Accounts.Owned(ctx, owner.Player); err != nil {
		return nil, err
	} else if len(all) >= store.MaxBots {
		return nil, full
	}
	// Each bot is a new player, which may displace another from the coordinator's memory.
	if !s.attempts.take(ctx, limitKey{newBots, uint64(owner.Player)}, s.cfg.Now()) {
		return nil, game.Errorf(wirepb.Code_TOO_OFTEN, "too many new bots: wait a minute")
	}
	// The coordinator assigns a player id only with a login. This login's token is discarded.
	b := store.Account{Name: name, Key: key, Look: lookOf(name), Password: stored, Owner: owner.Player, Created: s.cfg.Now()}
	in, err := s.enter(ctx, visit{Request: &linkpb.Request{Origin: req.Origin}}, b)
	if err != nil {
		return nil, err
	}
	b.Player = game.PlayerID(in.Player)
	if err := s.leave(ctx, b.Player, in.Epoch); err != nil {
		return nil, err
	}
	switch err := s.cfg.Accounts.Register(ctx, b); {
	case errors.Is(err, store.ErrNameTaken):
		return nil, taken()
	case errors.Is(err, store.ErrBotsFull):
		return nil, full
	case err != nil:
		return nil, err
	}
	return out, nil
}

func (s *Service) dropBot(ctx context.Context, req *linkpb.Request, want *wirepb.DropBotRequest) (*wirepb.DropBotReply, error) {
	owner, err := s.own(ctx, req)
	if err != nil {
		return nil, err
	}
	b, err := s.cfg.Accounts.Account(ctx, game.PlayerID(want.Player))
	switch {
	case errors.Is(err, store.ErrNotFound), err == nil && b.Owner != owner.Player:
		return nil, game.Errorf(wirepb.Code_NOT_FOUND, "this account has no such bot")
	case err != nil:
		return nil, err
	}
	return new(wirepb.DropBotReply), s.remove(ctx, b)
}
