package backend

import (
	"context"
	"errors"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/duty"
	"teahouse/node/services/webhook"
	"teahouse/pkg/base/utf8json"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// expireEvery is how often the results that are kept without webhooks are checked for their age.
const expireEvery = 10 * time.Minute

// runningTable is what a backend reads until the result of its table is stored.
type runningTable struct {
	State string        `json:"state"`
	Table game.TableID  `json:"table,string"`
	Key   string        `json:"idempotency_key"`
	Game  string        `json:"game"`
	Hand  uint32        `json:"hand"`
	Seats []runningSeat `json:"seats"`
	// Waiting are the players of an open table that have no seat in the hand.
	Waiting []webhook.Seat `json:"waiting,omitempty"`
}

type runningSeat struct {
	webhook.Seat
	Connected bool `json:"connected"`
	Left      bool `json:"left,omitempty"`
}

// readTable answers with a running table's summary from its shard, or with the last event of its round from the outbox.
func (s *Service) readTable(ctx context.Context, m *linkpb.OwnTable) (*linkpb.ReadTableReply, error) {
	id := game.TableID(m.Table)
	if m.Event != "" {
		return s.readEvent(ctx, id, m.Event)
	}
	var owns, running bool
	if s.node.Owns != nil {
		owns, running = s.node.Owns(m.Owner, id)
	}
	if !owns && s.node.Searching != nil && s.node.Searching() {
		return nil, game.Errorf(wirepb.Code_UNAVAILABLE, "the cluster is still restoring its correspondence matches; retry shortly")
	}
	if r, older := s.node.History.Restores().After(id); older && !owns && !running {
		return s.readForgotten(ctx, m, r)
	}
	if !owns {
		return nil, game.Errorf(wirepb.Code_NOT_FOUND, "this backend has no table %d, or it ended more than a day ago", m.Table)
	}
	var live *runningTable
	if running {
		var over bool
		var err error
		if live, over, err = s.peek(ctx, id); err != nil || !over {
			return replyWith(live, err)
		}
	}
	e, err := s.node.Outbox.RoundEvent(ctx, id)
	switch {
	case errors.Is(err, store.ErrNotFound) && live != nil:
		return replyWith(live, nil)
	case errors.Is(err, store.ErrNotFound):
		return nil, game.Errorf(wirepb.Code_UNAVAILABLE, "the result of table %d is not stored yet; retry shortly", m.Table)
	case err != nil:
		return nil, err
	}
	return s.ended(ctx, e)
}

// readEvent answers with the last webhook event of a table's round, for a table of any owner. The caller must name the event's id,
// which it knows from the webhook.
func (s *Service) readEvent(ctx context.Context, table game.TableID, id string) (*linkpb.ReadTableReply, error) {
	e, err := s.node.Outbox.RoundEvent(ctx, table)
	if err != nil && !errors.Is(err, store.ErrNotFound) {
		return nil, err
	}
	if e.ID != id {
		return nil, game.Errorf(wirepb.Code_NOT_FOUND, "%.80q is not the last event of table %d, or has expired; delivered events are kept for at most 7 days", id, uint64(table))
	}
	return s.ended(ctx, e)
}

// readForgotten answers for a table that has not continued after a restore. The cluster no longer knows which backend has created it.
func (s *Service) readForgotten(ctx context.Context, m *linkpb.OwnTable, r store.Restore) (*linkpb.ReadTableReply, error) {
	id := game.TableID(m.Table)
	e, err := s.node.Outbox.RoundEvent(ctx, id)
	if err == nil && m.Owner == "" && e.Result.BackendKey != "" {
		return s.ended(ctx, e)
	}
	unreadable := err == nil && e.Result.Reason != r.Loss()
	if errors.Is(err, store.ErrNotFound) {
		_, err = s.node.History.Lost(ctx, id)
		unreadable = errors.Is(err, store.ErrNotFound)
	}
	if unreadable {
		return nil, game.Errorf(wirepb.Code_NOT_FOUND, "table %d has ended, and a restore has lost the record of its backend", m.Table)
	}
	return replyWith(lostTable{"lost", id, r.To}, err)
}

// lostTable is what a backend reads of a table that a restore has left without a result.
type lostTable struct {
	State string       `json:"state"`
	Table game.TableID `json:"table,string"`
	To    time.Time    `json:"restored_to"`
}

// ended answers with the last event of a round.
func (s *Service) ended(ctx context.Context, e store.Webhook) (*linkpb.ReadTableReply, error) {
	users, err := s.subjects(ctx, e.Result.Players)
	return replyWith(struct {
		State string `json:"state"`
		webhook.Result
	}{"ended", webhook.ResultOf(e, users)}, err)
}

func replyWith(table any, err error) (*linkpb.ReadTableReply, error) {
	if err != nil {
		return nil, err
	}
	text, err := utf8json.Marshal(table)
	return &linkpb.ReadTableReply{Json: text}, err
}

// peek asks the shard of a table or correspondence match. The result is nil if that no longer has the table.
func (s *Service) peek(ctx context.Context, id game.TableID) (t *runningTable, over bool, err error) {
	table := id
	if s.node.MatchTable != nil {
		if now, open := s.node.MatchTable(id); open {
			table = now
		}
	}
	if table == 0 {
		return nil, false, game.Errorf(wirepb.Code_UNAVAILABLE, "match %d is being restored; retry shortly", uint64(id))
	}
	r, err := s.node.CallShard(ctx, table.Shard(), &linkpb.Request{Method: link.MethodPeek, Table: uint64(table)})
	if r.GetCode() == wirepb.Code_TABLE_GONE && s.node.MatchTable != nil {
		if now, open := s.node.MatchTable(id); open && now != table { // a transfer has just taken the match
			return s.peek(ctx, id)
		}
	}
	if r.GetCode() == wirepb.Code_TABLE_GONE && table != id {
		return nil, false, game.Errorf(wirepb.Code_UNAVAILABLE, "match %d is being restored; retry shortly", uint64(id))
	}
	if r.GetCode() == wirepb.Code_TABLE_GONE {
		return nil, true, nil
	}
	var peeked linkpb.PeekReply
	var v wirepb.TableView
	if err != nil || r.Code != wirepb.Code_OK || proto.Unmarshal(r.Payload, &peeked) != nil || proto.Unmarshal(peeked.View, &v) != nil {
		return nil, false, game.Errorf(wirepb.Code_UNAVAILABLE, "shard %d does not answer; retry shortly", table.Shard())
	}
	t = &runningTable{State: "running", Table: id, Key: peeked.Key, Game: v.GetOpened().GetGame(), Hand: v.Hand}
	t.Seats = []runningSeat{}
	for i, info := range v.GetOpened().GetSeats() {
		left := slices.ContainsFunc(v.Statuses, func(s *wirepb.SeatStatus) bool { return int(s.Seat) == i && s.Left })
		t.Seats = append(t.Seats, runningSeat{seatOf(info, v.Totals[i]), v.Here[i], left})
	}
	for _, b := range v.GetSeating().GetBystanders() {
		t.Waiting = append(t.Waiting, seatOf(b.Info, b.Total))
	}
	return t, v.RoundEnded, nil
}

func seatOf(info *wirepb.SeatInfo, total int64) webhook.Seat {
	return webhook.Seat{Player: game.PlayerID(info.GetPlayer()), Bot: info.GetPlayer() == 0, Team: int(info.GetTeam()), Score: total}
}

// expireResults trims the webhook outbox until ctx ends. It is for clusters without a webhook sender, which would otherwise do that.
func (s *Service) expireResults(ctx context.Context) {
	duty.Poll{
		Job: duty.WebhookExpiry, Every: expireEvery, Leads: s.node.Leads,
		Step: func(ctx context.Context) error {
			limit, err := s.node.Backlog(ctx)
			if err != nil {
				return err
			}
			return webhook.Expire(ctx, s.node.Outbox, limit)
		},
		Failed: func(err error) { s.node.Logger.Warn("cannot trim the webhook outbox", "error", err) },
	}.Run(ctx)
}
