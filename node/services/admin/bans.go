package admin

import (
	"context"
	"errors"
	"sync"
	"time"

	"teahouse/node/runtime/duty"
	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// Enforcement holds the dependencies of bans and content takedowns.
type Enforcement struct {
	Bans       BanStore
	Chat       ChatStore
	News       NewsStore
	Revoke     func(game.PlayerID, token.Ban, service.Reply) // revokes all of a player's logins, or lifts a ban
	AssignName func(ctx context.Context, player game.PlayerID, record func(name string, oldKeys []string) error) (string, error)
	Online     func(context.Context, game.PlayerID) bool
	Broadcast  func(*wirepb.Notice) // sends to all clients; a removal also clears the nodes' caches
}

// BanStore is the part of the accounts that bans and takedowns use.
type BanStore interface {
	Ban(context.Context, store.Ban) error
	Unban(context.Context, game.PlayerID) error
	ExpiredBans(ctx context.Context, now time.Time, limit int) ([]game.PlayerID, error)
	Owned(ctx context.Context, owner game.PlayerID) ([]store.Account, error)
	WithdrawName(ctx context.Context, player game.PlayerID, withdrawn, replacement string, keys []string) error
	Cleanups(ctx context.Context, limit int) ([]game.PlayerID, error)
	CleanUp(context.Context, game.PlayerID) (deleted int, more bool, err error)
}

// ChatStore is the part of the chat that takedowns and limits use.
type ChatStore interface {
	Lines(ctx context.Context, player, with game.PlayerID, after, before uint64, limit int) ([]store.Line, uint64, error)
	Said(ctx context.Context, player game.PlayerID, from uint64, limit int) ([]store.Line, uint64, error)
	RemoveMessage(ctx context.Context, number uint64) error
	WithdrawMessages(context.Context, game.PlayerID) error
	ChatLimit(context.Context, ...game.PlayerID) (store.ChatLimit, []game.PlayerID, error)
	SetChatLimit(context.Context, store.ChatLimit) error
}

// NewsStore has the announcements.
type NewsStore interface {
	News(ctx context.Context, now time.Time, limit int) ([]store.Announcement, error)
	RemoveAnnouncement(ctx context.Context, id uint64) error
}

// expireEvery is how often the coordinator's leader looks for expired bans.
const expireEvery = 2 * time.Second

// impose bans a player; a zero until means indefinitely. Every step is idempotent, so an operator can repeat a ban that has failed.
func (s *Service) impose(ctx context.Context, player game.PlayerID, until time.Time) (*linkpb.BanReply, error) {
	s.bans.Lock()
	defer s.bans.Unlock()
	bots, err := s.cfg.Enforcement.Bans.Owned(ctx, player)
	if err != nil {
		return nil, err
	}
	banned := append(bots, store.Account{Player: player})
	seats := s.matchSeats(ctx, banned)
	if err := s.lockOut(ctx, player, until); err != nil {
		return nil, err
	}
	var authors []game.PlayerID
	for _, author := range banned {
		defer s.retract(&wirepb.Removed{Player: uint64(author.Player)}) // also after an error, because chat works without the database
		if err := s.cfg.Enforcement.Chat.WithdrawMessages(ctx, author.Player); err != nil {
			return nil, err
		}
		authors = append(authors, author.Player)
	}
	resigned := s.resignMatches(ctx, seats, until)
	s.cleanUpBriefly(ctx, authors...)
	return &linkpb.BanReply{UntilUnixMs: unixMs(until), MatchesResigned: uint32(resigned), MatchesKept: uint32(len(seats) - resigned)}, nil
}

// lockOut records a ban and revokes the player's logins. The caller holds s.bans.
func (s *Service) lockOut(ctx context.Context, player game.PlayerID, until time.Time) error {
	err := s.closeAccount(ctx, player, until)
	guest := errors.Is(err, store.ErrNotFound)
	if err != nil && !guest {
		return err
	}
	if !guest && s.cfg.RevokeIDTokens != nil {
		if err := s.cfg.RevokeIDTokens(ctx, player); err != nil {
			return err
		}
	}
	match, _, err := s.identify(ctx, player)
	if err != nil {
		return err
	}
	if err := s.cfg.Enforcement.Bans.Ban(ctx, store.Ban{Player: player, Name: match.Name, Guest: guest, Until: until}); err != nil {
		return err
	}
	ban := token.Ban{EndsUnixMs: token.Indefinite, Restorable: guest}
	if !until.IsZero() {
		ban.EndsUnixMs = until.UnixMilli()
	}
	err = s.revoke(ctx, player, ban)
	if game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_NOT_FOUND {
		return errors.Join(unknownPlayer(player), s.cfg.Enforcement.Bans.Unban(ctx, player)) // undo the ban: a future player may get this ID
	}
	return err
}

// unban lifts a ban for an operator.
func (s *Service) unban(ctx context.Context, player game.PlayerID) error {
	s.bans.Lock()
	defer s.bans.Unlock()
	match, _, err := s.identify(ctx, player)
	if err != nil {
		return err
	}
	if !match.Account && !match.Banned {
		return game.Errorf(wirepb.Code_NOT_FOUND, "no account and no banned guest has the ID %d", uint64(player))
	}
	return s.liftLocked(ctx, player)
}

// liftLocked lifts a ban. It deletes the ban's record last, so that Run retries after a failure. The caller holds s.bans.
func (s *Service) liftLocked(ctx context.Context, player game.PlayerID) error {
	if err := s.cfg.Accounts.Close(ctx, player, false); err != nil && !errors.Is(err, store.ErrNotFound) {
		return err
	}
	if err := s.revoke(ctx, player, token.Ban{Lift: true}); err != nil && game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_NOT_FOUND {
		return err
	}
	return s.cfg.Enforcement.Bans.Unban(ctx, player)
}

func (s *Service) revoke(ctx context.Context, player game.PlayerID, ban token.Ban) error {
	done := make(chan *linkpb.Response, 1)
	s.cfg.Enforcement.Revoke(player, ban, func(r *linkpb.Response) { done <- r })
	select {
	case r := <-done:
		if r.Code != wirepb.Code_OK {
			return &game.Error{Code: r.Code, Detail: r.Detail}
		}
		return nil
	case <-ctx.Done():
		return game.Errorf(wirepb.Code_OUTCOME_UNKNOWN, "the coordinator did not answer in time; repeat the command")
	}
}

// Run lifts expired bans and finishes cleanups while this node leads the coordinator, and stores postponed audit entries, until ctx ends.
func (s *Service) Run(ctx context.Context) error {
	var jobs sync.WaitGroup
	defer jobs.Wait()
	jobs.Go(func() { s.runCleanups(ctx) })
	jobs.Go(func() { s.runSpool(ctx) })
	return duty.Poll{
		Job: duty.BanExpiry, Every: expireEvery, Leads: s.cfg.Leads,
		Step:   func(ctx context.Context) error { return s.liftExpired(ctx, time.Now()) },
		Failed: func(err error) { s.cfg.Logger.Warn("cannot lift expired bans; retrying", "error", err) },
	}.Run(ctx)
}

func (s *Service) liftExpired(ctx context.Context, now time.Time) error {
	s.bans.Lock()
	defer s.bans.Unlock()
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	players, err := s.cfg.Enforcement.Bans.ExpiredBans(ctx, now, pageSize)
	for _, player := range players {
		err = errors.Join(err, s.liftLocked(ctx, player))
	}
	return err
}

func unknownPlayer(id game.PlayerID) error {
	return game.Errorf(wirepb.Code_NOT_FOUND, "no player has the ID %d", uint64(id))
}
