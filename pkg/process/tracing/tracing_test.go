package tracing

import (
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	tracepb "go.opentelemetry.io/proto/otlp/trace/v1"
	"google.golang.org/protobuf/proto"
)

// A disabled tracer allocates nothing.
func TestOff(t *testing.T) {
	var off *Tracer
	if n := testing.AllocsPerRun(1000, func() {
		span := off.Begin("table.move").Number("teahouse.player", 7).Text("teahouse.table", "1/1")
		if span.Context() != "" {
			t.Error("a trace, though tracing is off")
		}
		off.Serve(span.Context(), "table.move").Next("raft entry").End("OK")
		span.End("OK")
	}); n != 0 {
		t.Errorf("%v allocations a call, though tracing is off", n)
	}
	for _, name := range []string{"OTEL_EXPORTER_OTLP_ENDPOINT", "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT"} {
		t.Setenv(name, "")
	}
	if tracer, err := Open(Config{}); tracer != nil || err != nil {
		t.Errorf("without a collector: %v, %v", tracer, err)
	}
	if off.Stats() != nil {
		t.Error("counters, though tracing is off")
	}
	off.Close()
}

// BenchmarkUnsampled measures a call that is not sampled, while tracing is enabled.
func BenchmarkUnsampled(b *testing.B) {
	tracer, err := Open(Config{Collector: "http://127.0.0.1:1", Share: 1e-9})
	if err != nil {
		b.Fatal(err)
	}
	defer tracer.Close()
	b.ReportAllocs()
	for b.Loop() {
		tracer.Begin("table.move").End("OK")
	}
}

// collector is a fake OTLP collector.
type collector struct {
	mu      sync.Mutex
	headers http.Header
	spans   []*tracepb.Span
}

func (c *collector) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	sent := new(tracepb.TracesData)
	if err != nil || r.URL.Path != "/v1/traces" || proto.Unmarshal(body, sent) != nil {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.headers = r.Header
	for _, resource := range sent.ResourceSpans {
		for _, scope := range resource.ScopeSpans {
			c.spans = append(c.spans, scope.Spans...)
		}
	}
}

// The spans of two processes for one call form a single trace.
func TestJoined(t *testing.T) {
	c := new(collector)
	server := httptest.NewServer(c)
	defer server.Close()
	t.Setenv("OTEL_EXPORTER_OTLP_HEADERS", "authorization=Bearer%20abc")
	open := func(role string) *Tracer {
		tracer, err := Open(Config{Collector: server.URL, Share: 1, Role: role, Name: role + "-1"})
		if err != nil {
			t.Fatal(err)
		}
		return tracer
	}
	gateway, node := open("gateway"), open("node")
	call := gateway.Begin("table.move")
	served := node.Serve(call.Context(), "table.move")
	step := node.Join(served.Context(), "wait for an entry").Next("raft entry")
	node.Since(served.Context(), "match", time.Minute).End("")
	step.End("OK")
	served.End("OK")
	call.End("INTERNAL")
	gateway.Close()
	node.Close()

	if got := c.headers.Get("Authorization"); got != "Bearer abc" {
		t.Errorf("the collector's key is %q", got)
	}
	parents := map[string]string{"table.move": "", "wait for an entry": "table.move", "raft entry": "table.move", "match": "table.move"}
	names := map[string]string{}
	for _, s := range c.spans {
		names[string(s.SpanId)] = s.Name
	}
	if len(c.spans) != 5 {
		t.Fatalf("%d spans: %v", len(c.spans), names)
	}
	for _, s := range c.spans {
		if string(s.TraceId) != string(c.spans[0].TraceId) {
			t.Errorf("%s is of another trace", s.Name)
		}
		if parent := names[string(s.ParentSpanId)]; parent != parents[s.Name] && !(s.Name == "table.move" && parent == "table.move") {
			t.Errorf("%s is a step of %q", s.Name, parent)
		}
	}
	if s := gateway.Stats(); s.Ended != 1 || s.Sent != 1 || s.Lost != 0 {
		t.Errorf("the gateway has counted %+v", *s)
	}
}

// An API key in the collector's URL must not be logged.
func TestNoKeyInTheLog(t *testing.T) {
	server := httptest.NewServer(http.NotFoundHandler())
	server.Close()
	var log strings.Builder
	tracer, err := Open(Config{
		Collector: strings.Replace(server.URL, "//", "//ann:hunter2@", 1) + "/v1/traces?key=hunter2", Share: 1, Logger: slog.New(slog.NewTextHandler(&log, nil)),
	})
	if err != nil {
		t.Fatal(err)
	}
	tracer.Begin("table.move").End("OK")
	tracer.Close()
	if text := log.String(); strings.Contains(text, "hunter2") || !strings.Contains(text, "cannot export traces") || !strings.Contains(text, "127.0.0.1") {
		t.Errorf("the log says %s", text)
	}
}

// Spans that the collector rejects are counted as lost.
func TestLost(t *testing.T) {
	server := httptest.NewServer(http.NotFoundHandler())
	defer server.Close()
	tracer, err := Open(Config{Collector: server.URL, Share: 1})
	if err != nil {
		t.Fatal(err)
	}
	tracer.Begin("table.move").End("OK")
	tracer.Close()
	if s := tracer.Stats(); s.Lost != 1 || s.Sent != 0 {
		t.Errorf("counted %+v", *s)
	}
}

func TestEndpoint(t *testing.T) {
	const all, own = "OTEL_EXPORTER_OTLP_ENDPOINT", "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT"
	for _, c := range []struct {
		flag string
		env  map[string]string
		want string // "!" = an error
	}{
		{want: ""},
		{flag: "http://c:4318", want: "http://c:4318/v1/traces"},
		{flag: "https://c/otlp/v1/traces", want: "https://c/otlp/v1/traces"},
		{env: map[string]string{all: "http://c:4318/"}, want: "http://c:4318/v1/traces"},
		{env: map[string]string{all: "http://c:4318/x"}, want: "http://c:4318/x/v1/traces"},
		{env: map[string]string{all: "http://c", own: "http://d/y"}, want: "http://d/y"},
		{env: map[string]string{all: "http://c", "OTEL_SDK_DISABLED": "true"}, want: ""},
		{flag: "http://e", env: map[string]string{all: "http://c"}, want: "http://e/v1/traces"},
		{flag: "c:4317", want: "!"},
		{env: map[string]string{all: "c:4317"}, want: "!"},
	} {
		got, err := endpoint(c.flag, func(name string) string { return c.env[name] })
		if err != nil {
			got = "!"
		}
		if got != c.want {
			t.Errorf("%q, %v: %q, want %q", c.flag, c.env, got, c.want)
		}
	}
}

// FuzzParse checks the parser of the traceparent values that other processes send.
func FuzzParse(f *testing.F) {
	for _, text := range []string{"", "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01", "00-" + strings.Repeat("0", 32) + "-" + strings.Repeat("0", 16) + "-01"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		c, ok := parse(text)
		if again := "00-" + c.TraceID().String() + "-" + c.SpanID().String() + "-01"; ok && !strings.EqualFold(again, text) {
			t.Errorf("%q was read as %q", text, again)
		}
	})
}
