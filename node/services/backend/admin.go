package backend

import (
	"cmp"
	"context"
	"errors"
	"strconv"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/services/login"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const (
	maxAdminCalls = 256
	// adminWithin is the time limit of a backend's call. It is below operator.Timeout, so that the caller gets the reason for a failure.
	adminWithin = 3500 * time.Millisecond

	maxKey                 = 255 // bytes of an idempotency key
	maxListed              = 64  // limit on the players in a request; no game has more seats
	usualEvents, maxEvents = 100, 1000
)

// adminCall makes the handler of a method that only the coordinator's leader answers.
func adminCall[Q any, P interface {
	*Q
	proto.Message
}, A proto.Message](s *Service, f func(context.Context, P) (A, error)) login.Handler {
	return func(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
		if !s.node.Leads() {
			reply(&linkpb.Response{Code: wirepb.Code_NOT_LEADER})
			return
		}
		want := P(new(Q))
		s.admin.Login(req, want, reply, func(ctx context.Context) (proto.Message, error) { return f(ctx, want) })
	}
}

func badRequest(format string, args ...any) error {
	return game.Errorf(wirepb.Code_BAD_REQUEST, format, args...)
}

func (s *Service) openTable(ctx context.Context, m *linkpb.OpenTable) (*linkpb.OpenTableReply, error) {
	switch {
	case m.Key == "" || len(m.Key) > maxKey:
		return nil, badRequest("an idempotency key of 1 to %d bytes is required", maxKey)
	case m.Game == "" && m.Table == 0, len(m.Players) > maxListed:
		return nil, badRequest("a game and one player for each of its seats are required")
	}
	players := make([]uint64, len(m.Players))
	for seat, text := range m.Players {
		var err error
		if players[seat], err = s.playerOf(ctx, text); err != nil {
			return nil, err
		}
	}
	return s.node.OpenTable(ctx, m, players)
}

func (s *Service) removePlayer(ctx context.Context, m *linkpb.RemovePlayer) (*linkpb.RemovePlayerReply, error) {
	player, err := s.playerOf(ctx, m.Player)
	switch {
	case err != nil:
		return nil, err
	case player == 0:
		return nil, badRequest("a bot cannot be removed")
	case s.node.RemovePlayer == nil:
		return nil, game.Errorf(wirepb.Code_UNKNOWN_METHOD, "this node has no open tables")
	}
	removed, err := s.node.RemovePlayer(ctx, m.Owner, game.TableID(m.Table), game.PlayerID(player))
	return &linkpb.RemovePlayerReply{Removed: removed}, err
}

// playerOf resolves a player id, "sub:SUBJECT" or "bot" to a player id. It returns 0 for a bot.
func (s *Service) playerOf(ctx context.Context, text string) (uint64, error) {
	if subject, ok := strings.CutPrefix(text, "sub:"); ok {
		user := s.userOf(subject)
		player, err := s.playerOfUser(ctx, user)
		if errors.Is(err, store.ErrNotFound) {
			err = game.Errorf(wirepb.Code_NOT_FOUND, "subject %.80q has not logged in yet through the issuer %q", user.Subject, user.Issuer)
		}
		return uint64(player), err
	}
	id, err := strconv.ParseUint(text, 10, 64)
	if text != "bot" && (err != nil || id == 0) {
		return 0, badRequest(`player %.80q: want a player id, "sub:SUBJECT", "sub:ISSUER#SUBJECT" or "bot"`, text)
	}
	return id, nil
}

var states = map[string]store.WebhookState{"pending": store.WebhookPending, "delivered": store.WebhookDelivered, "dropped": store.WebhookDropped}

func (s *Service) webhooks(ctx context.Context, m *linkpb.Webhooks) (*linkpb.WebhooksReply, error) {
	state, ok := states[cmp.Or(m.State, "pending")]
	if !ok || m.Limit > maxEvents {
		return nil, badRequest("the state must be pending, delivered or dropped, and the limit at most %d", maxEvents)
	}
	b, err := s.node.Outbox.WebhookBacklog(ctx)
	if err != nil {
		return nil, err
	}
	limit, err := s.node.Backlog(ctx)
	if err != nil {
		return nil, err
	}
	out := &linkpb.WebhooksReply{Enabled: s.sender != nil, Pending: uint64(b.Pending), Limit: uint64(limit), Dropped: uint64(b.Dropped)}
	if !b.Oldest.IsZero() {
		out.OldestUnixMs = b.Oldest.UnixMilli()
	}
	events, err := s.node.Outbox.ListWebhooks(ctx, state, m.Before, int(cmp.Or(m.Limit, usualEvents)))
	for _, e := range events {
		out.Events = append(out.Events, &linkpb.WebhooksReply_Event{
			Number: e.Number, Id: e.ID, Type: e.Type, Table: uint64(e.Table), CreatedUnixMs: e.Created.UnixMilli(),
			Attempts: e.Attempts, DueUnixMs: max(e.Due.UnixMilli(), e.Created.UnixMilli()), Error: e.Failure,
		})
	}
	return out, err
}

func (s *Service) redeliver(ctx context.Context, m *linkpb.Redeliver) (*linkpb.RedeliverReply, error) {
	filter := store.WebhookFilter{ID: m.Id, Table: game.TableID(m.Table), State: states[m.State]}
	if m.SinceUnixMs != 0 {
		filter.Since = time.UnixMilli(m.SinceUnixMs)
	}
	given := 0
	for _, set := range []bool{m.Id != "", m.Table != 0, m.SinceUnixMs != 0, m.State != ""} {
		if set {
			given++
		}
	}
	switch {
	case s.sender == nil:
		return nil, badRequest("webhooks are off; start the nodes with --webhook-url")
	case given != 1 || m.State != "" && m.State != "pending" && m.State != "dropped":
		return nil, badRequest("give exactly one of an event id, a table, a start time, or the state pending or dropped")
	case strings.ContainsFunc(m.Id, func(r rune) bool { return r <= ' ' || r > '~' }):
		return nil, badRequest("%.80q is not an event id", m.Id)
	}
	out := &linkpb.RedeliverReply{Next: m.After}
	for began := time.Now(); ; {
		queued, next, err := s.node.Outbox.RedeliverWebhooks(ctx, time.Now(), filter, out.Next)
		if err != nil {
			return nil, err
		}
		out.Events, out.Next = out.Events+uint64(queued), next
		if out.Events == 0 && (m.Id != "" || m.Table != 0) {
			return nil, game.Errorf(wirepb.Code_NOT_FOUND, "the outbox has no such event; delivered events are kept for at most 7 days")
		}
		if next == 0 || time.Since(began) > adminWithin/2 {
			return out, nil
		}
	}
}
