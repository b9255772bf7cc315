package systest

import (
	"context"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"

	tracepb "go.opentelemetry.io/proto/otlp/trace/v1"
	"google.golang.org/protobuf/proto"

	"teahouse/deploy/cluster"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// spans is a trace collector: it stores the spans that the cluster's processes export, by trace.
type spans struct {
	mu     sync.Mutex
	traces map[string][]span
}

type span struct {
	*tracepb.Span
	process string
}

func (s *spans) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	sent := new(tracepb.TracesData)
	if err != nil || proto.Unmarshal(body, sent) != nil {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, from := range sent.ResourceSpans {
		process := ""
		for _, a := range from.Resource.Attributes {
			if a.Key == "service.instance.id" {
				process = a.Value.GetStringValue()
			}
		}
		for _, scope := range from.ScopeSpans {
			for _, one := range scope.Spans {
				s.traces[string(one.TraceId)] = append(s.traces[string(one.TraceId)], span{one, process})
			}
		}
	}
}

// path finds a trace in which each named span is nested in the previous one, and returns the spans' processes.
func (s *spans) path(names ...string) (processes []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	var below func(all []span, parent string, names []string) []string
	below = func(all []span, parent string, names []string) []string {
		if len(names) == 0 {
			return []string{}
		}
		for _, one := range all {
			if string(one.ParentSpanId) != parent || !strings.HasPrefix(one.Name, names[0]) {
				continue
			}
			if rest := below(all, string(one.SpanId), names[1:]); rest != nil {
				return append([]string{one.process}, rest...)
			}
		}
		return nil
	}
	for _, all := range s.traces {
		if found := below(all, "", names); found != nil {
			return found
		}
	}
	return nil
}

// TestTraces: a login, a match and a move are one trace each, through the gateway and the nodes, into the log and back.
func TestTraces(t *testing.T) {
	slow(t)
	collector := &spans{traces: map[string][]span{}}
	server := httptest.NewServer(collector)
	defer server.Close()
	t.Setenv("OTEL_EXPORTER_OTLP_ENDPOINT", server.URL)
	t.Setenv("OTEL_TRACES_SAMPLER_ARG", "1")
	c := start(t, cluster.Config{Nodes: 3})
	now, err := c.State(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	games, err := games()
	if err != nil {
		t.Fatal(err)
	}
	guest, err := client.Dial(ctx, client.Config{Addr: now.Address, Name: "Somebody", Games: games})
	if err != nil {
		t.Fatal(err)
	}
	defer guest.Close()
	if _, err := guest.Join(ctx, &wirepb.JoinRequest{Queue: "practice", Mode: "gomoku"}); err != nil {
		t.Fatal(err)
	}
	id, err := guest.WaitMatched(ctx)
	if err != nil {
		t.Fatal(err)
	}
	table, err := guest.Attach(ctx, id)
	if err != nil {
		t.Fatal(err)
	}
	for moved := false; !moved; {
		ev, err := table.Receive(ctx)
		if err != nil {
			t.Fatal(err)
		}
		number, prompt := ev.Number, ev.Event.GetPrompt()
		if ev.View != nil {
			number, prompt = ev.View.GetPrompt().GetNumber(), ev.View.GetPrompt().GetPrompt()
		}
		if prompt == nil {
			continue
		}
		move, err := table.View().Think(prompt.Game, game.Middle)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := table.Move(ctx, number, move); err != nil {
			t.Fatal(err)
		}
		moved = true
	}

	for what, names := range map[string][]string{
		"a login": {"auth.guest", "send to node-", "auth.guest", "raft entry"},
		"a match": {"queue.join", "send to node-", "queue.join", "match"},
		"a move":  {"table.move", "send to node-", "table.move", "raft entry"},
	} {
		var found []string
		eventually(t, what, func() bool { found = collector.path(names...); return found != nil })
		if found[0] != "gateway-1" || found[1] != "gateway-1" || !strings.HasPrefix(found[2], "node-") {
			t.Errorf("%s has passed %v", what, found)
		}
	}

	eventually(t, "the match's table", func() bool {
		match := []string{"queue.join", "send to node-", "queue.join", "match"}
		here := collector.path(append(match, "raft entry")...) // the case in which one node leads both the coordinator and the table's shard
		return here != nil || collector.path(append(match, "cluster.create", "raft entry")...) != nil
	})

	// Spans may record identities, locations and outcomes, but no chat text, moves or views.
	told := map[string]bool{}
	collector.mu.Lock()
	defer collector.mu.Unlock()
	for _, all := range collector.traces {
		for _, one := range all {
			for _, a := range one.Attributes {
				told[a.Key] = true
				if strings.Contains(a.Value.String(), "Somebody") {
					t.Errorf("%s tells a name: %v", one.Name, a)
				}
			}
		}
	}
	known := []string{"error", "raft.index", "raft.term", "teahouse.code", "teahouse.player", "teahouse.queue", "teahouse.session", "teahouse.table"}
	for _, key := range slices.Sorted(maps.Keys(told)) {
		if !slices.Contains(known, key) {
			t.Errorf("traces tell %s too: does it hide nothing?", key)
		}
	}
}
