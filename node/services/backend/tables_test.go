package backend

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// restoredStore is a database that has been restored once, and has the last event of at most one table.
type restoredStore struct {
	store.Webhooks
	store.History
	event   *store.Webhook
	lost    bool // the table began after the dump
	failure error
}

var lastRestore = store.Restore{Generation: 100}

func (restoredStore) Restores() store.Restores { return store.Restores{lastRestore} }

func (s restoredStore) Lost(context.Context, game.TableID) (store.Restore, error) {
	if !s.lost {
		return store.Restore{}, store.ErrNotFound
	}
	return lastRestore, nil
}

func (s restoredStore) RoundEvent(context.Context, game.TableID) (store.Webhook, error) {
	if s.event == nil {
		return store.Webhook{}, cmp.Or(s.failure, store.ErrNotFound)
	}
	return *s.event, nil
}

func (s *Service) read(t *testing.T, m *linkpb.OwnTable) string {
	reply, err := s.readTable(t.Context(), m)
	if err != nil {
		return fmt.Sprint(err)
	}
	return string(reply.Json)
}

func TestReadingATableThatTheCoordinatorHasForgotten(t *testing.T) {
	const before, after = 99, 100 // ids of tables created before and after the restore
	ordered := &store.Webhook{ID: "e1", Type: store.RoundVoided, Result: store.WebhookResult{BackendKey: "key"}}
	fromQueue := &store.Webhook{Type: store.RoundVoided}
	voided := &store.Webhook{Type: store.RoundVoided, Result: store.WebhookResult{Reason: lastRestore.Loss()}}
	for name, c := range map[string]struct {
		number       uint64
		owner, event string
		store        restoredStore
		want         string
	}{
		"no restore explains it":      {after, "", "", restoredStore{event: ordered}, "this backend has no table"},
		"ended before the dump":       {before, "", "", restoredStore{event: ordered}, `"state":"ended"`},
		"its owner is not known":      {before, "shop", "", restoredStore{event: ordered}, "a restore has lost the record of its backend"},
		"no backend has ordered it":   {before, "", "", restoredStore{event: fromQueue}, "a restore has lost the record of its backend"},
		"its event has expired":       {before, "", "", restoredStore{}, "a restore has lost the record of its backend"},
		"began after the dump":        {before, "shop", "", restoredStore{lost: true}, `"state":"lost"`},
		"voided by the restore":       {before, "shop", "", restoredStore{event: voided}, `"state":"lost"`},
		"by its event":                {after, "shop", "e1", restoredStore{event: ordered}, `"state":"ended"`},
		"by another event":            {after, "shop", "e2", restoredStore{event: ordered}, "is not the last event"},
		"by an expired event":         {after, "shop", "e1", restoredStore{}, "is not the last event"},
		"by its event, in an outage":  {after, "shop", "e1", restoredStore{failure: errors.New("database down")}, "database down"},
		"by its number, in an outage": {before, "shop", "", restoredStore{failure: errors.New("database down")}, "database down"},
	} {
		s := newService(t, Config{}, nil)
		s.node.Outbox, s.node.History = c.store, c.store
		if got := s.read(t, &linkpb.OwnTable{Table: uint64(game.MakeTableID(1, c.number)), Owner: c.owner, Event: c.event}); !strings.Contains(got, c.want) {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}

func TestReadingAMatchThatATransferHasJustTaken(t *testing.T) {
	match, next := game.MakeTableID(1, 7), game.MakeTableID(2, 3)
	view, _ := proto.Marshal(&wirepb.TableView{
		Opened: &wirepb.Opened{Seats: []*wirepb.SeatInfo{{Player: 1}, {Player: 2}}}, Totals: []int64{5, -5}, Here: []bool{true, false},
		Statuses: []*wirepb.SeatStatus{{Seat: 0, Finished: true}, {Seat: 1, Left: true}},
		Seating:  &wirepb.Seating{Bystanders: []*wirepb.Bystander{{Info: &wirepb.SeatInfo{Player: 3}}}},
	})
	s, now := newService(t, Config{}, nil), match
	s.node.Outbox, s.node.History = restoredStore{}, restoredStore{}
	s.node.Owns = func(string, game.TableID) (owns, running bool) { return true, true }
	s.node.MatchTable = func(game.TableID) (game.TableID, bool) { return now, true }
	s.node.CallShard = func(_ context.Context, _ game.GroupID, req *linkpb.Request) (*linkpb.Response, error) {
		now = next
		if req.Table != uint64(next) {
			return service.Refuse(wirepb.Code_TABLE_GONE, ""), nil
		}
		return service.OK(&linkpb.PeekReply{View: view}), nil
	}
	const want = `"seats":[{"player":"1","score":5,"connected":true},{"player":"2","score":-5,"connected":false,"left":true}],"waiting":[{"player":"3","score":0}]`
	if got := s.read(t, &linkpb.OwnTable{Table: uint64(match)}); !strings.Contains(got, want) {
		t.Errorf("the backend reads %s", got)
	}
}
