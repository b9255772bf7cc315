// Package chat implements the methods chat.*: lobby chat, private messages and blocking.
//
//	s, err := chat.New(chat.Config{Talks: store, Blocks: store, Pool: pool, Names: names, Tell: tell, Publish: publish, Logger: log})
//	handler := s.Handlers()["chat.say"]
//	err = s.Run(ctx)
//
// A player's home node handles the player's messages. Lobby messages are stored in batches, and published once they have their
// numbers. Without the database they are published without numbers and are not stored, and each node remembers its own. A private
// message is stored before it is delivered, so it is rejected without the database. Redis is not needed. Pushes may be lost: message
// numbers have no gaps, so that clients can detect what they lack.
//
// Chat at tables and in rooms is delivered elsewhere; this package only checks and reports its messages. Only node/host imports it.
package chat

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync/atomic"
	"time"
	"unicode/utf8"

	"golang.org/x/time/rate"
	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/home"
	"teahouse/node/runtime/memo"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/chat"
	"teahouse/pkg/wire/wirepb"
)

// Limits on players' messages and requests.
const (
	freeLines    = 6
	linesEvery   = 2 * time.Second
	maxSpeakers  = 50_000 // limit on per-player rate limiters; the least active are evicted
	freeLooks    = 10     // burst of table and room messages that Line checks for one player; delivery has its own limits
	looksEvery   = time.Second
	defaultLines = 50
	maxLines     = 100
	maxTalks     = 100
	maxBlocked   = 500
	maxReason    = 500

	tellWithin = time.Second // timeout for pushing a private message or a mute notice; the caller waits, and the recipient can fetch a lost one

	newest = 1<<64 - 1 // a number above that of every message
)

// Blocks stores the players that each player has blocked. It is a part of store.People.
type Blocks interface {
	Block(ctx context.Context, player, other game.PlayerID, on bool, most int, now time.Time) error
	Blocked(context.Context, game.PlayerID) ([]game.PlayerID, error)
}

type Config struct {
	Talks  store.Talks // required
	Blocks Blocks      // required
	Pool   home.Pool   // required; runs the database calls
	Names  home.Names  // required
	// Restrictions is optional. Without it, public chat has no limit and refusals do not say when a mute ends.
	Restrictions Restrictions
	// ComplainNearby stores reports of messages at tables and in rooms. Default: they are refused.
	ComplainNearby func(context.Context, store.NearbyComplaint) error
	// Enforce applies a stored block to pending challenges. After an error the player is asked to retry. Optional.
	Enforce func(ctx context.Context, player, other game.PlayerID) error
	// BlockChanged and MuteChanged are told of each block or mute that is stored or lifted. They must not block. Optional.
	BlockChanged func(b store.Block, on bool)
	MuteChanged  func(player game.PlayerID, on bool)
	// LastBlocked lists the players that a player blocks, for when Blocks fails. Optional.
	LastBlocked func(game.PlayerID) (others []game.PlayerID, known bool)
	// File keeps the mutes and the limit on public chat across a restart. Default: they apply once the database has answered.
	File string
	// Words returns the chat blocklist. It is called for each message. Default: none.
	Words func() *chat.Words
	// Tell sends a notice to the players that are online. Publish sends one to all subscribers of a topic, and must not block.
	// Default: nothing is pushed, and clients must poll.
	Tell    func(ctx context.Context, players []game.PlayerID, n *wirepb.Notice) []game.PlayerID
	Publish func(topic string, n *wirepb.Notice)
	Now     func() time.Time // default time.Now
	Logger  *slog.Logger     // default none
}

// Stats holds counters since the process started.
type Stats struct {
	Said     uint64 `json:"said"`     // lobby messages
	Unkept   uint64 `json:"unkept"`   // lobby messages that were not saved to the database
	Whispers uint64 `json:"whispers"` // private messages
	Refused  uint64 `json:"refused"`  // messages and reports refused by a rate limit or a full lobby queue
}

// Service is safe for concurrent use.
type Service struct {
	cfg      Config
	calls    *home.Calls
	lobby    *lobby
	speakers limiters
	sitters  limiters     // rate limits for messages at tables and in rooms
	limit    atomic.Int64 // the last known store.ChatLimit

	said, unkept, whispers, refused atomic.Uint64
}

// limiters holds a rate limiter for each player.
type limiters = *memo.Cache[game.PlayerID, *rate.Limiter]

func newLimiters() limiters {
	return memo.New(memo.Options[game.PlayerID, *rate.Limiter]{MaximumSize: maxSpeakers})
}

// New validates cfg and returns the service.
func New(cfg Config) (*Service, error) {
	if cfg.Talks == nil || cfg.Blocks == nil || cfg.Names.Remembered == nil || cfg.Names.Stored == nil {
		return nil, errors.New("chat: talks, blocks and names are required")
	}
	if cfg.Words == nil {
		cfg.Words = func() *chat.Words { return nil }
	}
	if cfg.Tell == nil {
		cfg.Tell = func(context.Context, []game.PlayerID, *wirepb.Notice) []game.PlayerID { return nil }
	}
	if cfg.Publish == nil {
		cfg.Publish = func(string, *wirepb.Notice) {}
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	calls, err := home.New(home.Config{Pool: cfg.Pool, Logger: cfg.Logger})
	if err != nil {
		return nil, fmt.Errorf("chat: %w", err)
	}
	s := &Service{cfg: cfg, calls: calls, speakers: newLimiters(), sitters: newLimiters()}
	s.lobby = newLobby(s)
	s.lobby.load()
	return s, nil
}

// Run stores and publishes lobby messages until ctx ends.
func (s *Service) Run(ctx context.Context) error { return s.lobby.run(ctx) }

// Stats returns the counters.
func (s *Service) Stats() Stats {
	return Stats{Said: s.said.Load(), Unkept: s.unkept.Load(), Whispers: s.whispers.Load(), Refused: s.refused.Load()}
}

// Handler answers a request from a gateway once, from any goroutine.
type Handler = func(gateway string, req *linkpb.Request, reply func(*linkpb.Response))

// Handlers returns the handlers by method name.
func (s *Service) Handlers() map[string]Handler {
	return map[string]Handler{
		wirepb.MethodChatEnter:   s.enter,
		wirepb.MethodChatLeave:   handler(s, s.leave),
		wirepb.MethodChatSay:     s.say,
		wirepb.MethodChatLines:   handler(s, s.lines),
		wirepb.MethodChatSaid:    handler(s, s.own),
		wirepb.MethodChatTalks:   handler(s, s.talks),
		wirepb.MethodChatRead:    handler(s, s.read),
		wirepb.MethodChatBlock:   handler(s, s.block),
		wirepb.MethodChatBlocked: handler(s, s.blocked),
		wirepb.MethodChatReport:  handler(s, s.report),
	}
}

func handler[Q any, P interface {
	*Q
	proto.Message
}, R proto.Message](s *Service, f func(context.Context, game.PlayerID, P) (R, error)) Handler {
	return func(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
		want := P(new(Q))
		s.calls.Answer(req, want, reply, func(ctx context.Context) (proto.Message, error) {
			return f(ctx, game.PlayerID(req.Player), want)
		})
	}
}

// checkRate applies a player's rate limit. Its error is meant for the player.
func (s *Service) checkRate(who limiters, player game.PlayerID, every time.Duration, free int) error {
	limit := who.GetOrCreate(player, func() *rate.Limiter { return rate.NewLimiter(rate.Every(every), free) })
	if limit.AllowN(s.cfg.Now(), 1) {
		return nil
	}
	s.refused.Add(1)
	return game.Errorf(wirepb.Code_TOO_OFTEN, "chat rate limit exceeded: retry shortly")
}

func muted() error {
	return game.Errorf(wirepb.Code_MUTED, "an operator has muted this player")
}

// say queues a lobby message, or stores and delivers a private one.
func (s *Service) say(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	want := new(wirepb.SayRequest)
	if err := proto.Unmarshal(req.Payload, want); err != nil || want.Key == 0 || want.To == req.Player {
		reply(&linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: "want a message with a key, for the lobby or another player"})
		return
	}
	player := game.PlayerID(req.Player)
	if err := s.checkRate(s.speakers, player, linesEvery, freeLines); err != nil {
		refuse(reply, err)
		return
	}
	if want.To == 0 {
		s.lobby.take(queuedMessage{player, want, req.Family.GetName(), req.Family.GetEndsUnix() != 0, reply})
		return
	}
	s.calls.Answer(req, want, reply, func(ctx context.Context) (proto.Message, error) {
		line, err := s.clean(player, want, cmp.Or(s.cfg.Names.Of(ctx, player)[player], req.Family.GetName()))
		if err != nil {
			return nil, err
		}
		if err := s.exists(ctx, line.To); err != nil {
			return nil, err
		}
		said, heard, err := s.cfg.Talks.Whisper(ctx, line)
		if errors.Is(err, store.ErrMuted) {
			return nil, s.mutedUntil(ctx, player)
		}
		if err != nil {
			return nil, err
		}
		s.whispers.Add(1)
		if heard {
			ctx, cancel := context.WithTimeout(ctx, tellWithin)
			defer cancel()
			s.cfg.Tell(ctx, []game.PlayerID{line.To}, notice(&wirepb.Said{Line: shown(said), Place: &wirepb.Said_Private{Private: req.Player}}))
		}
		return &wirepb.SayReply{Line: shown(said)}, nil
	})
}

// exists returns nil if a player has this id. Conversations are stored for long, so clients must not start them with invented ids.
func (s *Service) exists(ctx context.Context, player game.PlayerID) error {
	if s.cfg.Names.Remembered(ctx, player)[player] != "" {
		return nil
	}
	names, err := s.cfg.Names.Stored(ctx, []game.PlayerID{player})
	if err != nil || names[player] != "" {
		return err
	}
	return game.Errorf(wirepb.Code_BAD_REQUEST, "no player has this ID")
}

// clean validates a player's message and applies the blocklist.
func (s *Service) clean(player game.PlayerID, want *wirepb.SayRequest, name string) (store.Line, error) {
	clean, err := s.cfg.Words().Line(want.Text, want.Emote)
	if err != nil {
		return store.Line{}, err
	}
	return store.Line{
		To: game.PlayerID(want.To), Player: player, Name: name, Text: clean.Text, Emote: int32(clean.Emote), Key: want.Key,
		At: s.cfg.Now().Truncate(time.Millisecond),
	}, nil
}

func refuse(reply func(*linkpb.Response), err error) {
	var refusal *game.Error
	if !errors.As(err, &refusal) {
		refusal = &game.Error{Code: wirepb.Code_INTERNAL}
	}
	reply(&linkpb.Response{Code: refusal.Code, Detail: refusal.Detail})
}

// shown converts a message to the form that clients get.
func shown(l store.Line) *wirepb.ChatLine {
	return &wirepb.ChatLine{
		Number: l.Number, Player: uint64(l.Player), Name: l.Name, Text: l.Text, Emote: wirepb.ChatLine_Emote(l.Emote), TimeMs: l.At.UnixMilli(), Key: l.Key,
	}
}

func allShown(lines []store.Line) []*wirepb.ChatLine {
	all := make([]*wirepb.ChatLine, len(lines))
	for i, l := range lines {
		all[i] = shown(l)
	}
	return all
}

func notice(s *wirepb.Said) *wirepb.Notice { return &wirepb.Notice{Body: &wirepb.Notice_Said{Said: s}} }

// leave does nothing: the gateway unsubscribes the session when it sees the reply.
func (s *Service) leave(context.Context, game.PlayerID, *wirepb.LeaveChatRequest) (*wirepb.LeaveChatReply, error) {
	return new(wirepb.LeaveChatReply), nil
}

func limitOf(limit uint32) (int, error) {
	if limit > maxLines {
		return 0, game.Errorf(wirepb.Code_BAD_REQUEST, "limit %d is above %d", limit, maxLines)
	}
	if limit == 0 {
		return defaultLines, nil
	}
	return int(limit), nil
}

func (s *Service) lines(ctx context.Context, player game.PlayerID, want *wirepb.LinesRequest) (*wirepb.LinesReply, error) {
	limit, err := limitOf(want.Limit)
	if err != nil {
		return nil, err
	}
	if want.After > 0 && want.Before > 0 || want.With == uint64(player) {
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "want either after or before, for the lobby or a conversation with another player")
	}
	before := want.Before
	if want.After == 0 && before == 0 {
		before = newest
	}
	lines, last, err := s.cfg.Talks.Lines(ctx, player, game.PlayerID(want.With), want.After, before, limit)
	if err != nil {
		return nil, err
	}
	answer := &wirepb.LinesReply{Lines: allShown(lines), Until: last, Last: last}
	if before == 0 && len(lines) == limit {
		answer.Until = lines[limit-1].Number
	} else if before != 0 {
		answer.Until = min(last, before-1)
	}
	return answer, nil
}

func (s *Service) own(ctx context.Context, player game.PlayerID, want *wirepb.SaidRequest) (*wirepb.SaidReply, error) {
	if want.InMatches {
		return s.ownInMatches(ctx, player, want.From)
	}
	lines, next, err := s.cfg.Talks.Said(ctx, player, want.From, maxLines)
	return &wirepb.SaidReply{Lines: allShown(lines), Next: next}, err
}

func (s *Service) ownInMatches(ctx context.Context, player game.PlayerID, from uint64) (*wirepb.SaidReply, error) {
	lines, next, err := s.cfg.Talks.SaidInMatches(ctx, player, from, maxLines)
	page := &wirepb.SaidReply{Next: next}
	for _, l := range lines {
		page.Lines, page.Matches = append(page.Lines, shown(l.Line)), append(page.Matches, uint64(l.Match))
	}
	return page, err
}

func (s *Service) talks(ctx context.Context, player game.PlayerID, want *wirepb.TalksRequest) (*wirepb.TalksReply, error) {
	talks, err := s.cfg.Talks.Talks(ctx, player, store.Talk{With: game.PlayerID(want.With), At: time.UnixMilli(want.TimeMs)}, maxTalks)
	if err != nil {
		return nil, err
	}
	var others []game.PlayerID
	for _, t := range talks {
		others = append(others, t.With)
	}
	names := s.cfg.Names.Of(ctx, others...)
	answer := new(wirepb.TalksReply)
	if answer.MutedUntilMs, err = s.muteEnd(ctx, player); err != nil {
		return nil, err
	}
	for _, t := range talks {
		answer.Talks = append(answer.Talks, &wirepb.Talk{With: uint64(t.With), Name: names[t.With], Last: t.Last, Unread: t.Unread, TimeMs: t.At.UnixMilli()})
	}
	return answer, nil
}

func (s *Service) read(ctx context.Context, player game.PlayerID, want *wirepb.ReadTalkRequest) (*wirepb.ReadTalkReply, error) {
	return new(wirepb.ReadTalkReply), s.cfg.Talks.Read(ctx, player, game.PlayerID(want.With))
}

func (s *Service) block(ctx context.Context, player game.PlayerID, want *wirepb.BlockRequest) (*wirepb.BlockReply, error) {
	if want.Player == 0 || want.Player == uint64(player) {
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "want another player")
	}
	err := s.cfg.Blocks.Block(ctx, player, game.PlayerID(want.Player), !want.Undo, maxBlocked, s.cfg.Now())
	if errors.Is(err, store.ErrFull) {
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "at most %d players can be blocked", maxBlocked)
	}
	if err == nil && s.cfg.BlockChanged != nil {
		s.cfg.BlockChanged(store.Block{Player: player, Other: game.PlayerID(want.Player)}, !want.Undo)
	}
	if err == nil && !want.Undo && s.cfg.Enforce != nil {
		err = s.cfg.Enforce(ctx, player, game.PlayerID(want.Player))
	}
	return new(wirepb.BlockReply), err
}

func (s *Service) blocked(ctx context.Context, player game.PlayerID, _ *wirepb.BlockedRequest) (*wirepb.BlockedReply, error) {
	others, err := s.cfg.Blocks.Blocked(ctx, player)
	known := err == nil
	if !known && s.cfg.LastBlocked != nil {
		others, known = s.cfg.LastBlocked(player)
	}
	if !known {
		return nil, err
	}
	names := s.cfg.Names.Of(ctx, others...)
	answer := new(wirepb.BlockedReply)
	for _, p := range others {
		answer.Players = append(answer.Players, &wirepb.Person{Player: uint64(p), Name: names[p]})
	}
	return answer, nil
}

func (s *Service) report(ctx context.Context, player game.PlayerID, want *wirepb.ReportLineRequest) (*wirepb.ReportLineReply, error) {
	if want.With == uint64(player) {
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "a report must name another player")
	}
	if utf8.RuneCountInString(want.Text) > maxReason {
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "the report exceeds %d characters", maxReason)
	}
	if err := s.checkRate(s.speakers, player, linesEvery, freeLines); err != nil {
		return nil, err
	}
	err := s.cfg.Talks.Complain(ctx, store.Complaint{
		By: player, With: game.PlayerID(want.With), Number: want.Number, Text: want.Text, At: s.cfg.Now(),
	})
	if errors.Is(err, store.ErrNotFound) {
		return nil, game.Errorf(wirepb.Code_NOT_FOUND, "only another player's message can be reported, and only while it is retained")
	}
	return new(wirepb.ReportLineReply), err
}
