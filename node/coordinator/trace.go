package coordinator

import (
	"context"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/process/tracing"
)

// The steps of a traced request.
const (
	waitStep  = "wait for an entry"
	entryStep = "raft entry"
)

// maxTraces limits the stored traces of joins. At the limit all are dropped, and those traces lack their match span.
const maxTraces = 1024

// traces holds the traced joins that await a table, by player. Only the leader's loop uses it.
type traces map[uint64]joined

type joined struct {
	trace string
	at    time.Time
}

func (t traces) joined(player uint64, trace string, now time.Time) {
	if len(t) >= maxTraces {
		clear(t)
	}
	t[player] = joined{trace, now}
}

// matched adds a "match" span, starting at the join, to the trace of each player seated at the table. It returns a context in the
// first such span, for the table's creation, and a function that ends the spans.
func (t traces) matched(ctx context.Context, tracer *tracing.Tracer, table *linkpb.CreateTable, now time.Time) (context.Context, func(error)) {
	var spans []*tracing.Span
	for _, seat := range table.GetSeats() {
		j, is := t[seat.GetPlayer()]
		if !is {
			continue
		}
		delete(t, seat.GetPlayer())
		span := tracer.Since(j.trace, "match", now.Sub(j.at)).Text("teahouse.table", game.TableID(table.GetTable()).String()).Text("teahouse.queue", table.GetQueue())
		if len(spans) == 0 {
			ctx = tracing.With(ctx, span.Context())
		}
		spans = append(spans, span)
	}
	return ctx, func(err error) {
		for _, span := range spans {
			if err != nil {
				span.Text("error", err.Error())
			}
			span.End("")
		}
	}
}
