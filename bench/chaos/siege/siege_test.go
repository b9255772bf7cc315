package siege

import (
	"context"
	"encoding/json"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"teahouse/bench/chaos/attack"
)

// An attack without a row in the table would never run.
func TestTableIsComplete(t *testing.T) {
	var want, got []string
	for door, attacks := range map[string][]attack.Attack{client: attack.Client(), overHTTP: attack.HTTP(), socket: attack.Socket(), player: attack.Player(), inner: attack.Inner(), registry: attack.Registry(), page: attack.Status(), admin: attack.Admin()} {
		for _, a := range attacks {
			want = append(want, door+"/"+a.Name)
		}
	}
	from := make(map[string]bool)
	for _, row := range table() {
		got = append(got, row.name())
		from[row.from] = true
		if len(row.refusals) == 0 || len(row.unchanged) == 0 {
			t.Errorf("%s expects nothing", row.name())
		}
	}
	slices.Sort(want)
	slices.Sort(got)
	if !slices.Equal(want, got) || len(from) != len(got) {
		t.Errorf("the table has\n%v, want\n%v, from addresses of their own: %v", got, want, from)
	}
	if _, err := choose([]string{"client/nothing"}); err == nil || !strings.Contains(err.Error(), "client/guests") {
		t.Error("an unknown attack:", err)
	}
}

// careless starts an HTTP server with no limits or timeouts that answers every request with 200.
func careless(t *testing.T) string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.Write([]byte("{}")) }))
	t.Cleanup(server.Close)
	return server.Listener.Addr().String()
}

// Attacks on an undefended listener must be reported as violations.
func TestCarelessDoors(t *testing.T) {
	for name, want := range map[string]string{
		"client/silent":    "not rejected as expected",
		"status/tokenless": "were admitted",
		"admin/cross-site": "were admitted",
		"registry/entries": "were admitted",
	} {
		t.Run(name, func(t *testing.T) {
			trials, err := choose([]string{name})
			if err != nil {
				t.Fatal(err)
			}
			trials[0].from = "127.0.0.1"
			run := trials[0].Run
			trials[0].Run = func(ctx context.Context, target attack.Target) (attack.Seen, error) {
				// No rejection ever comes, so the attack ends once it has got in.
				target.Enough = func(s attack.Seen) bool { return s.Answered > 0 || name == "client/silent" && s.Opened > 0 }
				return run(ctx, target)
			}
			r, err := new(field).try(t.Context(), Config{Patience: time.Minute, Size: 2}, trials[0], careless(t), nil)
			if err != nil || !strings.Contains(strings.Join(r.Broken, "; "), want) {
				t.Errorf("%+v, %v; want %q", r, err, want)
			}
			if r.Unchanged != nil {
				t.Errorf("without a status endpoint, %q count as unchanged", r.Unchanged)
			}
			if len(Report{Attacks: []Result{r}}.Broken()) == 0 {
				t.Error("the report is clean")
			}
		})
	}
}

// TestFacts changes a fake cluster's status one field at a time, and checks that each change is detected.
func TestFacts(t *testing.T) {
	var mu sync.Mutex
	gateway := map[string]any{"gateway": "gateway-1", "Door": map[string]any{"Conns": 40}, "peers": []any{map[string]any{"name": "node-1", "linked": true}}}
	node := map[string]any{"node": "node-1", "level": 3, "members": []any{map[string]any{"node": "node-1"}}}
	book := map[string]any{"Instances": 2}
	f := &field{pages: make(map[string][]string)}
	for door, said := range map[string]map[string]any{client: gateway, inner: node, registry: book} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			mu.Lock()
			defer mu.Unlock()
			json.NewEncoder(w).Encode(said)
		}))
		defer server.Close()
		f.pages[door] = []string{server.Listener.Addr().String()}
	}
	before := f.facts(t.Context())
	if changed := f.changes(t.Context(), before, time.Minute); len(changed) > 0 {
		t.Errorf("nothing has changed, but %v", changed)
	}
	for fact, change := range map[string]struct {
		of  map[string]any
		key string
		to  any
	}{
		conns:     {gateway, "Door", map[string]any{"Conns": 39}},
		links:     {gateway, "peers", []any{map[string]any{"name": "node-1", "linked": false}}},
		members:   {node, "members", []any{map[string]any{"node": "node-1"}, map[string]any{"node": "rogue"}}},
		instances: {book, "Instances", 3},
	} {
		mu.Lock()
		was := change.of[change.key]
		change.of[change.key] = change.to
		mu.Unlock()
		if changed := f.changes(t.Context(), before, time.Nanosecond); !slices.Equal(slices.Collect(maps.Keys(changed)), []string{fact}) {
			t.Errorf("%s has changed, and found is %v", fact, changed)
		}
		mu.Lock()
		change.of[change.key] = was
		mu.Unlock()
	}
	silent, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	silent.Close()
	f.pages[page] = []string{silent.Addr().String()}
	if changed := f.changes(t.Context(), before, time.Nanosecond); changed[pages] == "" {
		t.Error("a page that does not answer is not missed")
	}
}

func TestOnlyThisMachine(t *testing.T) {
	if _, err := Run(t.Context(), Config{Addr: "192.0.2.1:7700"}); err == nil || !strings.Contains(err.Error(), "not a local address") {
		t.Error(err)
	}
}

func TestChosenAttackMustRun(t *testing.T) {
	r := Report{Attacks: []Result{{Attack: "client/guests"}}, NotAttacked: []string{"inner: no address"}}
	if err := r.omitted([]string{"client/guests"}); err != nil {
		t.Error(err)
	}
	if err := r.omitted([]string{"client/guests", "inner/forgers"}); err == nil || !strings.Contains(err.Error(), "inner/forgers could not run (inner: no address)") {
		t.Errorf("an omitted attack gives %v", err)
	}
}
