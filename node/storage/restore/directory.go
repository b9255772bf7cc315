package restore

import (
	"context"
	"errors"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/state"
	"teahouse/node/runtime/home"
	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// checkpointWithin is a margin: a match that started up to this long before a database dump may have no checkpoint in it.
const checkpointWithin = time.Hour

// Directory answers the gateways' calls about matches that have moved, or that a restore has lost. All fields but Successor are required.
type Directory struct {
	Restorer   *Restorer
	History    store.History
	MatchTable func(game.TableID) (table game.TableID, open bool) // the table of an open match; 0 = it waits for a restore
	Successor  func(game.TableID) game.TableID                    // the current table of a transferred match, or 0
	Notify     func(game.PlayerID, *wirepb.MatchChanged)
	Pool       home.Pool
}

// Methods returns the handlers.
func (d Directory) Methods() service.Methods {
	calls, err := home.New(home.Config{Pool: d.Pool, Timeout: stepWithin / 2, Logger: d.Restorer.cfg.Logger})
	if err != nil {
		panic(err) // Pool is missing
	}
	return service.Methods{
		link.MethodLocate: d.atLeader(service.Typed(d.locate)),
		link.MethodReportMatches: d.atLeader(func(_ string, req *linkpb.Request, reply service.Reply) {
			report := new(linkpb.ReportMatches)
			calls.Login(req, report, reply, func(ctx context.Context) (proto.Message, error) { return d.report(ctx, report) })
		}),
	}
}

func (d Directory) atLeader(handle service.Handler) service.Handler {
	return func(from string, req *linkpb.Request, reply service.Reply) {
		if !d.Restorer.cfg.Leads() {
			reply(service.Refuse(wirepb.Code_NOT_LEADER, ""))
			return
		}
		handle(from, req, reply)
	}
}

// locate answers cluster.locate from memory.
func (d Directory) locate(c service.Call[linkpb.Locate]) {
	id := game.TableID(c.Body.Table)
	if d.Successor != nil {
		if now := d.Successor(id); now != 0 {
			c.Reply(service.OK(&linkpb.LocateReply{Table: uint64(now), Resumable: true}))
			return
		}
	}
	searching := d.Restorer.cfg.Coordinator.Searching() // read first: the search for checkpoints may add the match and end right after MatchTable
	table, open := d.MatchTable(id)
	restore, older := d.History.Restores().After(id)
	switch {
	case open, older && searching:
		payload, _ := proto.Marshal(&linkpb.LocateReply{Table: uint64(table)}) // cannot fail: it holds only a number
		c.Reply(&linkpb.Response{Payload: payload})
	case older:
		c.Reply(service.Refuse(wirepb.Code_TABLE_GONE, "%s", "The table is over. "+restore.String()))
	default:
		c.Reply(service.Refuse(wirepb.Code_NOT_FOUND, ""))
	}
}

// report answers cluster.report-matches.
func (d Directory) report(ctx context.Context, report *linkpb.ReportMatches) (*linkpb.ReportMatchesReply, error) {
	for _, m := range report.Matches {
		if err := d.voidIfLost(ctx, m); err != nil {
			return nil, err
		}
	}
	return &linkpb.ReportMatchesReply{Generation: d.History.Restores().Last().Generation}, nil
}

// voidIfLost stores a voided result for a match that a restore has lost because it began after the dump, and notifies its players.
func (d Directory) voidIfLost(ctx context.Context, m *linkpb.StartedMatch) error {
	id := game.TableID(m.Match)
	restore, older := d.History.Restores().After(id)
	if !older || time.UnixMilli(m.StartedUnixMs).Before(restore.To.Add(-checkpointWithin)) { // a match from long before the dump was not lost: it is stored or has expired
		return nil
	}
	if _, err := d.History.Lost(ctx, id); errors.Is(err, store.ErrNotFound) {
		return nil
	} else if err != nil {
		return err
	}
	if err := d.Restorer.storeVoid(ctx, id, state.Stranded{Game: m.Game, Queue: m.Queue, Key: m.Key, Seats: m.Seats}, restore.Loss()); err != nil {
		return err
	}
	for _, seat := range m.Seats {
		if seat.Player != 0 {
			d.Notify(game.PlayerID(seat.Player), &wirepb.MatchChanged{Kind: wirepb.MatchChanged_FINISHED, Id: m.Match})
		}
	}
	return nil
}
