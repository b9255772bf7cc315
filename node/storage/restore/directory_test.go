package restore

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// history is a database that was restored once, to the time to. Tables from before the restore have numbers below 100. It has match 3.
type history struct{ to time.Time }

func (h history) Restores() store.Restores { return store.Restores{{Generation: 100, To: h.to}} }

func (history) LossAccepted(context.Context) (time.Time, error) { return time.Time{}, nil }

func (h history) Lost(_ context.Context, match game.TableID) (store.Restore, error) {
	if match == 3 {
		return store.Restore{}, store.ErrNotFound
	}
	return h.Restores()[0], nil
}

type pool struct{}

func (pool) Submit(f func()) error { go f(); return nil }

func (w *world) directory() Directory {
	return Directory{
		Restorer: w.restorer, History: history{time.Now().Add(-time.Hour)}, Pool: pool{},
		MatchTable: func(match game.TableID) (game.TableID, bool) {
			return map[game.TableID]game.TableID{2: 202}[match], match == 2
		},
		Successor: func(table game.TableID) game.TableID { return map[game.TableID]game.TableID{1: 201}[table] },
	}
}

func ask(d Directory, method string, m proto.Message) *linkpb.Response {
	payload, _ := proto.Marshal(m)
	answers := make(chan *linkpb.Response, 1)
	d.Methods()[method]("gw", &linkpb.Request{Method: method, Payload: payload}, func(r *linkpb.Response) { answers <- r })
	return <-answers
}

func TestLocate(t *testing.T) {
	for name, c := range map[string]struct {
		table               uint64
		searching, follower bool
		code                game.Code
		want                *linkpb.LocateReply
	}{
		"transferred":        {table: 1, want: &linkpb.LocateReply{Table: 201, Resumable: true}},
		"restored":           {table: 2, want: &linkpb.LocateReply{Table: 202}},
		"not found yet":      {table: 3, searching: true, want: &linkpb.LocateReply{}},
		"before the restore": {table: 3, code: wirepb.Code_TABLE_GONE, want: &linkpb.LocateReply{}},
		"after the restore":  {table: 100, code: wirepb.Code_NOT_FOUND, want: &linkpb.LocateReply{}},
		"at a follower":      {table: 1, follower: true, code: wirepb.Code_NOT_LEADER, want: &linkpb.LocateReply{}},
	} {
		run(t, func(t *testing.T, w *world) {
			w.searching, w.follower = c.searching, c.follower
			r, got := ask(w.directory(), link.MethodLocate, &linkpb.Locate{Table: c.table}), new(linkpb.LocateReply)
			if err := proto.Unmarshal(r.Payload, got); err != nil || r.Code != c.code || !proto.Equal(got, c.want) {
				t.Errorf("%s: %v, %v", name, r.Code, got)
			}
		})
	}
}

func TestOnlyAMatchThatARestoreHasLostIsVoided(t *testing.T) {
	run(t, func(t *testing.T, w *world) {
		d, now := w.directory(), time.Now().UnixMilli()
		var told []game.PlayerID
		d.Notify = func(p game.PlayerID, _ *wirepb.MatchChanged) { told = append(told, p) }
		seats := []*wirepb.SeatInfo{{Player: 7}, {}}
		r := ask(d, link.MethodReportMatches, &linkpb.ReportMatches{Matches: []*linkpb.StartedMatch{
			{Match: 3, StartedUnixMs: now, Seats: seats}, // in the dump
			{Match: 4, StartedUnixMs: 1, Seats: seats},   // expired before the dump
			{Match: 5, StartedUnixMs: now, Seats: seats},
			{Match: 100, StartedUnixMs: now, Seats: seats}, // begun after the restore
		}})
		if r.Code != wirepb.Code_OK || len(w.voided) != 1 || w.voided[0].Table != 5 || !strings.Contains(w.voided[0].Reason, "is lost") || !slices.Equal(told, []game.PlayerID{7}) {
			t.Errorf("%v: the backend gets %+v, and the players %v are told", r, w.voided, told)
		}
	})
}
