package host

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"time"

	"teahouse/node/runtime/workwatch"
	"teahouse/node/shard/scriptpool"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/wire/wirepb"
)

// settlement is the one kind of work in node.settlements.
const settlement = "settlement"

// recordSettlement tells the watch of an attempt to settle a hand.
func (n *node) recordSettlement(r store.HandResult, err error) {
	task := workwatch.Task{Kind: settlement, Table: r.Key.Table.String(), Repeat: func(ctx context.Context) error { return n.store.Results.Rehearse(ctx, r) }}
	refused := errors.Is(err, store.ErrResultConflict) || errors.Is(err, store.ErrOverdrawn) || game.CodeOf(err, wirepb.Code_INTERNAL) == wirepb.Code_TABLE_GONE
	switch {
	case refused, errors.Is(err, context.Canceled):
		return
	case gormstore.Denied(err):
		task.Table = ""
	}
	n.settlements.Record(task, cmp.Or(errors.Unwrap(err), err)) // without the hand's key
}

// watchedWorker tells the node's watch and meter of the calls for tables.
type watchedWorker struct {
	script.Worker
	node *node
}

func (w watchedWorker) Call(ctx context.Context, r *script.Request) (*script.Reply, error) {
	reply, err := w.Worker.Call(ctx, r)
	if r.Trial || r.Table == "" {
		return reply, err
	}
	if id, invalid := game.ParseTableID(r.Table); invalid == nil && !errors.Is(err, script.ErrUnavailable) {
		took := cmp.Or(reply, new(script.Reply)).Took
		w.node.meter.Called(w.Describe().Name, id, took, r.Op == script.Move)
	}
	w.node.scriptCalls.Record(scriptTask(w.Worker, *r), workerFault(err))
	return reply, err
}

// maxSample bounds the request that a node with failing workers adds to each offer of a leadership.
const maxSample = 64 << 10

func scriptTask(w script.Worker, r script.Request) workwatch.Task {
	r.Trial = true
	repeat := func(ctx context.Context) error {
		_, err := w.Call(ctx, &r)
		return workerFault(err)
	}
	sample := func() []byte {
		text, err := json.Marshal(r)
		if err != nil || len(text) > maxSample {
			return nil
		}
		return text
	}
	return workwatch.Task{Kind: w.Describe().Name + "." + string(r.Op), Table: r.Table, Repeat: repeat, Sample: sample}
}

// compareWork implements membership.Parts.CompareWork.
func (n *node) compareWork(work *linkpb.Work) {
	n.scriptCalls.Solved(work.Kind, work.SolvedId)
	var r script.Request
	if json.Unmarshal(work.Sample, &r) != nil { // there is none
		return
	}
	if g, scripted := n.games[strings.TrimSuffix(work.Kind, "."+string(r.Op))].(*script.Game); scripted {
		n.scriptCalls.Try(scriptTask(g.Worker(), r), work.SampleId)
	}
}

// workerFault returns what the error of a call says about the workers. One that throws an exception has done its work.
func workerFault(err error) error {
	switch {
	case errors.Is(err, script.ErrException):
		return nil
	case errors.Is(err, script.ErrUnavailable):
		return workwatch.ErrInconclusive
	}
	return err
}

// watchedPool is a watchedWorker that keeps the pool's optional methods.
type watchedPool struct {
	*scriptpool.Pool
	node *node
}

func (p watchedPool) Call(ctx context.Context, r *script.Request) (*script.Reply, error) {
	return watchedWorker{p.Pool, p.node}.Call(ctx, r)
}

// gamesDown returns the games whose workers do not start.
func (n *node) gamesDown() []string {
	games := n.scripts.down()
	if w := n.cfg.Machine.Worker; w != nil {
		if s, supervised := w.(script.Supervised); supervised && !s.Running() {
			games = append(games, w.Describe().Name)
		}
	}
	return games
}

// describe implements membership.Parts.Describe.
func (n *node) describe() *linkpb.Yield {
	return &linkpb.Yield{
		Reports: n.traffic.Reports(), SigningKey: n.signingKey(), Database: n.db.Path(), GamesDown: n.gamesDown(),
		Standing: &linkpb.Standing{Work: n.scriptCalls.State(), FullDisk: n.space.Refuse() != ""},
	}
}

// homeFault implements traffic.Config.Fault.
func (n *node) homeFault() time.Time {
	faults := []time.Time{n.member.ContactFault()}
	switch path := n.db.Path(); {
	case path.FailingMs != 0, len(n.gamesDown()) > 0:
		return time.Now()
	case path.Impaired:
		faults = append(faults, n.db.LastFault())
	}
	return slices.MaxFunc(faults, time.Time.Compare)
}
