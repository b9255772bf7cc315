package coordinator

import (
	"context"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/tracing"
)

// The steps of a traced request.
const (
	waitStep  = "wait for an entry"
	entryStep = "raft entry"
)

// maxTraces bounds the traced joins that are remembered. When there are more, all are forgotten: their traces lack the match.
const maxTraces = 1024

// traces are those of joins whose players wait for a table, by player. Only the leader's loop uses them.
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

// matched goes on with the traces of those who get a table: a step that began with the join. The table is made within the first of them.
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
