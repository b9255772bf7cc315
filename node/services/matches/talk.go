package matches

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"time"

	"golang.org/x/time/rate"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

const (
	// A player's chat rate limit in one match, the same as at a live table.
	talkBurst, talkEvery = 5, 2 * time.Second
	maxSpeakers          = 50_000
	// maxLines is the most messages that a fetch reads. A match keeps 100 per player, so that covers all of a two-player match.
	maxLines = 200
)

// Chat is what the chat of matches needs from the node. No function may block.
type Chat struct {
	// Off means that the operator has disabled chat. Line then refuses all messages.
	Off bool
	// Line applies the mutes, the blocklist and the limits to a message.
	Line func(player game.PlayerID, text string, emote wirepb.ChatLine_Emote) (*wirepb.ChatLine, error)
	// Report answers a player's request to report one of lines to the moderators.
	Report func(req *linkpb.Request, table game.TableID, room uint32, lines []*wirepb.ChatLine, reply func(*linkpb.Response))
	// Governed reports whether a game declares audiences (game.Policy.Audiences), or may, because the node lacks it.
	Governed func(game string) bool
	// Push sends to a session on a gateway.
	Push func(gateway string, p *linkpb.Push)
}

// speaker is a player in one match.
type speaker struct {
	match  game.TableID
	player game.PlayerID
}

// Talk answers match.talk.
func (s *Service) Talk(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	var want wirepb.MatchTalkRequest
	if err := proto.Unmarshal(req.GetPayload(), &want); err != nil {
		reply(&linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: "the payload is not a valid request for this method"})
		return
	}
	inner := proto.CloneOf(req)
	inner.Payload, _ = proto.Marshal(want.GetTalk()) // cannot fail: it has just been decoded
	by := speaker{game.TableID(want.GetId()), game.PlayerID(req.GetPlayer())}
	s.talk(inner, by, reply, func(ctx context.Context) (*linkpb.Audience, error) { return s.audience(ctx, by, sends(want.GetTalk())) })
}

// TalkAtTable answers table.talk at a match, for the leader of its shard. It does not block.
func (s *Service) TalkAtTable(req *linkpb.Request, a *linkpb.Audience, reply func(*linkpb.Response)) {
	by := speaker{game.TableID(a.GetMatch()), game.PlayerID(req.GetPlayer())}
	s.talk(req, by, reply, func(context.Context) (*linkpb.Audience, error) { return a, nil })
}

func sends(m *wirepb.TalkRequest) bool {
	hasContent := m.GetText() != "" || m.GetEmote() != 0
	return hasContent && m.GetReport() == 0
}

// talk answers a request whose payload is a wirepb.TalkRequest. find fails unless the player has a seat.
func (s *Service) talk(req *linkpb.Request, by speaker, reply func(*linkpb.Response), find func(context.Context) (*linkpb.Audience, error)) {
	want, out := new(wirepb.TalkRequest), new(wirepb.TalkReply)
	done := func(r *linkpb.Response) {
		if r.GetCode() == wirepb.Code_OK && want.GetReport() != 0 {
			s.cfg.Chat.Report(req, by.match, 0, out.Lines, reply)
			return
		}
		reply(r)
	}
	s.calls.Answer(req, want, done, func(ctx context.Context) (proto.Message, error) {
		audience, err := find(ctx)
		switch {
		case err != nil:
		case sends(want):
			out.Line, err = s.say(ctx, by, want, audience)
		case s.cfg.Chat.Off:
		case want.GetReport() != 0:
			out.Lines, err = s.fetch(ctx, by, 0)
		default:
			out.Lines, err = s.fetch(ctx, by, want.GetAfter())
		}
		return out, err
	})
}

// audience finds the seats of a player's match. It asks the rules which seats receive the message only if sending is true, because that
// wakes a sleeping match.
func (s *Service) audience(ctx context.Context, by speaker, sending bool) (*linkpb.Audience, error) {
	a, err := s.finishedAudience(ctx, by.match)
	if err == nil && a == nil {
		a, err = s.openAudience(ctx, by, sending)
	}
	if err == nil && a == nil { // the match may have finished meanwhile
		a, err = s.finishedAudience(ctx, by.match)
	}
	if err == nil && seatOf(a, by.player) == nil {
		err = game.Errorf(wirepb.Code_NOT_FOUND, "you have no seat in match %d", uint64(by.match))
	}
	if finished := a.GetTable() == 0; err == nil && finished && sending {
		a.Governed, err = s.governed(ctx, by)
	}
	return a, err
}

// governed reports whether the game of a finished match declares audiences.
func (s *Service) governed(ctx context.Context, by speaker) (bool, error) {
	result, err := s.cfg.Store.PastMatch(ctx, by.player, by.match)
	if err != nil {
		return false, err
	}
	var summary wirepb.Match
	err = proto.Unmarshal(result.Summary, &summary)
	return s.cfg.Chat.Governed(summary.GetGame()), err
}

func seatOf(a *linkpb.Audience, player game.PlayerID) *linkpb.Audience_Listener {
	for _, seat := range a.GetSeats() {
		if seat.GetPlayer() == uint64(player) {
			return seat
		}
	}
	return nil
}

// finishedAudience returns the chat audience of a finished match, or nil if the match has no result.
func (s *Service) finishedAudience(ctx context.Context, match game.TableID) (*linkpb.Audience, error) {
	players, err := s.cfg.Store.MatchPlayers(ctx, match)
	if len(players) == 0 {
		return nil, err
	}
	a := &linkpb.Audience{Match: uint64(match)}
	for _, p := range players {
		a.Seats = append(a.Seats, &linkpb.Audience_Listener{Player: p.GetPlayer(), Name: p.GetName(), Hears: true})
	}
	return a, nil
}

// openAudience returns the chat audience of an open match. It returns nil unless the match is open and the player has a seat.
func (s *Service) openAudience(ctx context.Context, by speaker, sending bool) (*linkpb.Audience, error) {
	unavailable := game.Errorf(wirepb.Code_UNAVAILABLE, "the match cannot be reached at the moment: retry")
	found, err := s.locate(ctx, by.player, []uint64{uint64(by.match)})
	if err != nil {
		return nil, unavailable
	}
	if len(found) == 0 {
		return nil, nil
	}
	table := game.TableID(found[0].GetTable())
	ask := &linkpb.ReadMatches{Player: uint64(by.player), Tables: []uint64{uint64(table)}, Audience: sending}
	var read linkpb.ReadMatchesReply
	if table == 0 || s.call(ctx, table.Shard(), link.MethodReadMatches, ask, &read) != nil {
		return nil, unavailable
	}
	switch listed := len(read.GetMatches()) > 0; {
	case read.GetAudience() != nil:
		return read.GetAudience(), nil
	case listed && sending: // the shard could not determine the audience
		return nil, unavailable
	case listed:
		return &linkpb.Audience{Seats: []*linkpb.Audience_Listener{{Player: uint64(by.player)}}}, nil
	case s.binds(ctx, by): // the match is being created or transferred
		return nil, unavailable
	}
	return nil, nil
}

// binds reports whether the coordinator lists the match among the player's matches. It also returns true if the call fails.
func (s *Service) binds(ctx context.Context, by speaker) bool {
	var bound linkpb.PlayerMatchesReply
	err := s.call(ctx, game.Coordinator, link.MethodPlayerMatches, &linkpb.PlayerMatches{Player: uint64(by.player)}, &bound)
	return err != nil || slices.ContainsFunc(bound.GetMatches(), func(m *wirepb.Match) bool { return m.GetId() == uint64(by.match) })
}

// say stores a message, and then sends it to the other players.
func (s *Service) say(ctx context.Context, by speaker, want *wirepb.TalkRequest, a *linkpb.Audience) (*wirepb.ChatLine, error) {
	clean, err := s.cfg.Chat.Line(by.player, want.GetText(), want.GetEmote())
	if err != nil {
		return nil, err
	}
	if !s.speakers.GetOrCreate(by, func() *rate.Limiter { return rate.NewLimiter(rate.Every(talkEvery), talkBurst) }).Allow() {
		return nil, game.Errorf(wirepb.Code_TOO_OFTEN, "rate limit: a burst of %d messages, then one every %v", talkBurst, talkEvery)
	}
	l := store.MatchLine{Match: by.match, NumberByTime: a.GetGoverned(), Line: store.Line{
		Player: by.player, Name: seatOf(a, by.player).GetName(), Text: clean.GetText(), Emote: int32(clean.GetEmote()), Key: want.GetKey(),
		At: time.Now().Truncate(time.Millisecond), Unheard: a.GetUnheard(),
	}}
	if l.Key == 0 { // otherwise the store would treat all messages without an idempotency key as duplicates
		l.Key = rand.Uint64()
	}
	for _, seat := range a.GetSeats() {
		l.Players = append(l.Players, game.PlayerID(seat.GetPlayer()))
		if seat.GetHears() {
			l.Hearers = append(l.Hearers, game.PlayerID(seat.GetPlayer()))
		}
	}
	said, told, err := s.cfg.Store.SayInMatch(ctx, l)
	if errors.Is(err, store.ErrMuted) {
		return nil, game.Errorf(wirepb.Code_MUTED, "an operator has muted this player")
	}
	if err != nil {
		return nil, err
	}
	line := shown(said)
	for _, player := range told {
		s.send(a, seatOf(a, player), line)
	}
	return line, nil
}

// send delivers a message at the table if the player is attached there, and otherwise as news of the match.
func (s *Service) send(a *linkpb.Audience, to *linkpb.Audience_Listener, line *wirepb.ChatLine) {
	if to.GetGateway() == "" {
		news := &wirepb.MatchNews{Id: a.GetMatch(), Body: &wirepb.MatchNews_Said{Said: line}}
		s.Tell(game.PlayerID(to.GetPlayer()), &wirepb.Notice{Body: &wirepb.Notice_MatchNews{MatchNews: news}})
		return
	}
	said := &wirepb.Said{Line: line, Place: &wirepb.Said_Table{Table: a.GetTable()}}
	payload, err := proto.Marshal(&wirepb.Notice{Body: &wirepb.Notice_Said{Said: said}})
	if err == nil {
		s.cfg.Chat.Push(to.GetGateway(), &linkpb.Push{Session: to.GetSession(), Epoch: to.GetEpoch(), Kind: wirepb.Push_NOTICE, Payload: payload})
	}
}

// fetch returns the newest messages after a number that fit one reply.
func (s *Service) fetch(ctx context.Context, by speaker, after uint64) (lines []*wirepb.ChatLine, err error) {
	stored, err := s.cfg.Store.ReadMatchLines(ctx, by.player, by.match, after, maxLines)
	size := 0
	for _, l := range slices.Backward(stored) {
		line := shown(l)
		size += proto.Size(line) + 4
		if size > wire.PageBytes {
			break
		}
		lines = append(lines, line)
	}
	slices.Reverse(lines)
	return lines, err
}

func shown(l store.Line) *wirepb.ChatLine {
	return &wirepb.ChatLine{
		Number: l.Number, Player: uint64(l.Player), Name: l.Name, Text: l.Text, Emote: wirepb.ChatLine_Emote(l.Emote), TimeMs: l.At.UnixMilli(), Key: l.Key,
		Unheard: l.Unheard,
	}
}

// markUnread adds the numbers of unread messages to a list. Without the database they stay 0.
func (s *Service) markUnread(ctx context.Context, player game.PlayerID, matches []*wirepb.Match) {
	if s.cfg.Store == nil || s.cfg.Chat.Off || len(matches) == 0 {
		return
	}
	ids := make([]game.TableID, len(matches))
	for i, m := range matches {
		ids[i] = game.TableID(m.GetId())
	}
	ctx, cancel := context.WithTimeout(ctx, stepWithin)
	defer cancel()
	unread, err := s.cfg.Store.UnreadInMatches(ctx, player, ids)
	if err != nil {
		s.calls.Logger().Debug("listing matches without unread messages", "player", player, "error", err)
	}
	for i, m := range matches {
		m.Unread = unread[ids[i]]
	}
}
