// Package tracing follows a call through the cluster's processes with OpenTelemetry spans, and exports them by OTLP.
//
//	tracer, err := tracing.Open(tracing.Config{Collector: "http://127.0.0.1:4318", Role: "gateway", Name: "gateway-1"})
//	span := tracer.Begin("table.move")  // starts a trace, if the call is sampled
//	req.Trace = span.Context()          // travels to the next process
//	span := tracer.Join(req.Trace, "…") // which continues the trace
//	span.End("OK")
//
// A nil *Tracer is disabled, and a nil *Span belongs to an untraced call. Their methods do nothing and allocate nothing, so
// callers need no checks. Only the gateway, where a trace starts, makes the sampling decision.
//
// Spans carry IDs (players, tables, nodes) and result codes, never chat, moves or tiles. Like logs, they are for operators.
// Spans that the collector cannot take are dropped and counted; exporting never blocks a call.
//
// Gateway and node packages may import it; gateway/edge and node/host open it.
package tracing

import (
	"context"
	"encoding/hex"
	"math/rand/v2"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	sdk "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/trace"
)

// Tracer makes a process's spans. It is safe for concurrent use.
type Tracer struct {
	provider *sdk.TracerProvider
	tracer   trace.Tracer
	share    float64
	uploads  *uploads
}

// Span is one step of a traced call.
type Span struct {
	span   trace.Span
	parent context.Context // the parent span's context, under which Next starts the following step
	tracer *Tracer
}

// Begin starts a trace if this call is sampled, and otherwise returns nil.
func (t *Tracer) Begin(name string) *Span {
	if t == nil || t.share < 1 && rand.Float64() >= t.share {
		return nil
	}
	return t.start(context.Background(), name, trace.SpanKindServer, 0)
}

// Join continues a request's trace with a span inside this process. It returns nil if the request has no trace.
func (t *Tracer) Join(from, name string) *Span { return t.join(from, name, trace.SpanKindInternal, 0) }

// Serve is like Join, but starts a server span, for an incoming request. Ask starts a client span, for a request to another process.
func (t *Tracer) Serve(from, name string) *Span { return t.join(from, name, trace.SpanKindServer, 0) }

func (t *Tracer) Ask(from, name string) *Span { return t.join(from, name, trace.SpanKindClient, 0) }

// Since is Join for a step that began a while ago.
func (t *Tracer) Since(from, name string, ago time.Duration) *Span {
	return t.join(from, name, trace.SpanKindInternal, ago)
}

func (t *Tracer) join(from, name string, kind trace.SpanKind, ago time.Duration) *Span {
	if t == nil || from == "" {
		return nil
	}
	parent, ok := parse(from)
	if !ok {
		return nil
	}
	return t.start(trace.ContextWithRemoteSpanContext(context.Background(), parent), name, kind, ago)
}

func (t *Tracer) start(parent context.Context, name string, kind trace.SpanKind, ago time.Duration) *Span {
	_, span := t.tracer.Start(parent, name, trace.WithSpanKind(kind), trace.WithTimestamp(time.Now().Add(-ago)))
	return &Span{span: span, parent: parent, tracer: t}
}

// Next ends this step and begins the one after it.
func (s *Span) Next(name string) *Span {
	if s == nil {
		return nil
	}
	s.span.End()
	return s.tracer.start(s.parent, name, trace.SpanKindInternal, 0)
}

// Text and Number add an attribute, unless its value is empty or 0.
func (s *Span) Text(key, value string) *Span {
	if s != nil && value != "" {
		s.span.SetAttributes(attribute.String(key, value))
	}
	return s
}

func (s *Span) Number(key string, value uint64) *Span {
	if s != nil && value != 0 {
		s.span.SetAttributes(attribute.Int64(key, int64(value)))
	}
	return s
}

// End ends the span with a result code, which may be empty. A refusal does not mark the span as an error.
func (s *Span) End(code string) {
	if s == nil {
		return
	}
	s.Text("teahouse.code", code)
	if failed(code) {
		s.span.SetStatus(codes.Error, code)
	}
	s.span.End()
}

// failed reports whether a code means a failure of the cluster.
func failed(code string) bool {
	switch code {
	case "INTERNAL", "OUTCOME_UNKNOWN", "NOT_SENT", "UNAVAILABLE":
		return true
	}
	return false
}

// Context returns the W3C traceparent with which the next process continues the trace; empty = the call is not traced.
func (s *Span) Context() string {
	if s == nil {
		return ""
	}
	c := s.span.SpanContext()
	if !c.IsValid() {
		return ""
	}
	return "00-" + c.TraceID().String() + "-" + c.SpanID().String() + "-01"
}

// parse is the inverse of Context. Only sampled calls carry a traceparent, so the flags are always 01.
func parse(text string) (c trace.SpanContext, ok bool) {
	const length = len("00-") + 32 + len("-") + 16 + len("-01")
	if len(text) != length || text[:3] != "00-" || text[35] != '-' || text[52:] != "-01" {
		return c, false
	}
	var id trace.TraceID
	var span trace.SpanID
	if _, err := hex.Decode(id[:], []byte(text[3:35])); err != nil {
		return c, false
	}
	if _, err := hex.Decode(span[:], []byte(text[36:52])); err != nil {
		return c, false
	}
	c = trace.NewSpanContext(trace.SpanContextConfig{TraceID: id, SpanID: span, TraceFlags: trace.FlagsSampled, Remote: true})
	return c, c.IsValid()
}

type key struct{}

// With returns a context that carries a trace. From reads it.
func With(ctx context.Context, from string) context.Context {
	if from == "" {
		return ctx
	}
	return context.WithValue(ctx, key{}, from)
}

// From returns the trace that With has stored in ctx.
func From(ctx context.Context) string {
	from, _ := ctx.Value(key{}).(string)
	return from
}
