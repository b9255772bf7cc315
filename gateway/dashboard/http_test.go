package dashboard

import (
	"bufio"
	"context"
	"encoding/csv"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"

	"teahouse/pkg/admin"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

type playground struct{ asked chan string }

func (d playground) Kill(_ context.Context, name string) (time.Time, error) {
	if name != "node-2" {
		return time.Time{}, errors.New("no such process")
	}
	d.asked <- "kill " + name
	return time.Now(), nil
}
func (d playground) Start(context.Context, string) error { return errors.New("no such process") }
func (d playground) Drain(context.Context, string) error { return nil }
func (d playground) Add(context.Context) (string, error) { return "node-4", nil }
func (d playground) Autoscales() bool                    { return true }

const token = "0123456789abcdef"

// serve serves a Board behind the real access checks of package admin. ask sends a request with the admin token.
func serve(t *testing.T, demo Demo) (b *Board, ask func(method, path, body string, header ...string) *http.Response) {
	t.Helper()
	_, b = three()
	b.cfg.Demo = demo
	file := filepath.Join(t.TempDir(), "tokens")
	if err := os.WriteFile(file, []byte(token), 0o600); err != nil {
		t.Fatal(err)
	}
	s, err := admin.New(t.Context(), admin.Config{
		Listen: "127.0.0.1:0", TokenFile: file, Logger: slog.New(slog.DiscardHandler), Also: b.Routes,
		Page: http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, "the page") }),
	})
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 2)
	go func() { done <- b.Run(ctx) }()
	go func() { done <- s.Run(ctx) }()
	client := &http.Client{Transport: new(http.Transport)}
	t.Cleanup(func() {
		cancel()
		if err := errors.Join(<-done, <-done); err != nil {
			t.Error(err)
		}
		client.CloseIdleConnections()
	})
	return b, func(method, path, body string, header ...string) *http.Response {
		t.Helper()
		req, err := http.NewRequestWithContext(t.Context(), method, "http://"+s.Addr()+path, strings.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Authorization", "Bearer "+token)
		req.Header.Set("Content-Type", "application/json")
		for i := 0; i < len(header); i += 2 {
			req.Header.Set(header[i], header[i+1])
		}
		resp, err := client.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { resp.Body.Close() })
		return resp
	}
}

const at = admin.Prefix + "dashboard/"

// event reads one message of a stream.
func event(t *testing.T, from io.Reader) (id string, m message) {
	t.Helper()
	for lines := bufio.NewReader(from); ; {
		line, err := lines.ReadString('\n')
		if err != nil {
			t.Fatal(err)
		}
		if text, ok := strings.CutPrefix(line, "id: "); ok {
			id = strings.TrimSpace(text)
		}
		if text, ok := strings.CutPrefix(line, "data: "); ok {
			if err := json.Unmarshal([]byte(text), &m); err != nil {
				t.Fatal(err)
			}
			return id, m
		}
	}
}

// A browser that reconnects with its Last-Event-ID gets the samples it missed, or all samples if the id is from another process.
func TestStream(t *testing.T) {
	b, ask := serve(t, nil)
	for range 5 {
		b.sample()
	}
	first := ask("GET", at+"stream", "")
	id, m := event(t, first.Body)
	if first.Header.Get("Content-Type") != "text/event-stream" || len(m.Samples) < 5 || m.View.Gateway != "gateway-1" {
		t.Fatalf("%v: %+v", first.Header, m)
	}
	last := m.Samples[len(m.Samples)-1].Number
	first.Body.Close()
	b.sample()
	b.sample()
	_, m = event(t, ask("GET", at+"stream", "", "Last-Event-ID", id).Body)
	if len(m.Samples) < 2 || m.Samples[0].Number != last+1 {
		t.Errorf("after %d: %+v", last, m.Samples)
	}
	for _, other := range []string{"another-3", "garbage", b.run + "-x", "-"} {
		if _, m = event(t, ask("GET", at+"stream", "", "Last-Event-ID", other).Body); len(m.Samples) < 7 {
			t.Errorf("%q gets %d samples", other, len(m.Samples))
		}
	}
}

func TestStreamOfAStoppedBoardEnds(t *testing.T) {
	b, ask := serve(t, nil)
	b.mu.Lock()
	b.ended = true
	b.mu.Unlock()
	if n, err := ask("GET", at+"stream", "").Body.Read(make([]byte, 1)); err != io.EOF {
		t.Errorf("read %d bytes: %v", n, err)
	}
}

// Streams beyond the limit are refused, and the rest of the API keeps working.
func TestManyStreams(t *testing.T) {
	_, ask := serve(t, nil)
	refused := 0
	for range 40 {
		if ask("GET", at+"stream", "").StatusCode == http.StatusTooManyRequests {
			refused++
		}
	}
	if refused != 40-mostStreams {
		t.Errorf("%d of 40 were refused", refused)
	}
	if resp := ask("GET", at+"nodes", ""); resp.StatusCode != 200 {
		t.Error(resp.Status)
	}
}

func TestPanels(t *testing.T) {
	b, ask := serve(t, nil)
	look(b)
	b.ask()
	b.sample()
	for _, panel := range []string{"history", "gateways", "nodes", "tables", "queues", "events", "audit", "settings"} {
		var rows []map[string]any
		resp := ask("GET", at+panel, "")
		if err := json.NewDecoder(resp.Body).Decode(&rows); err != nil || resp.StatusCode != 200 {
			t.Errorf("%s: %s, %v", panel, resp.Status, err)
		}
		lines, err := csv.NewReader(ask("GET", at+panel+".csv", "").Body).ReadAll()
		if err != nil || len(lines) < 1 || len(rows) > 0 && len(lines) < 2 {
			t.Errorf("%s.csv: %q, %v", panel, lines, err)
			continue
		}
		for _, name := range lines[0] {
			if len(rows) > 0 && rows[0][name] == nil {
				t.Errorf("%s: %s is in one form only", panel, name)
			}
		}
	}
	text, err := io.ReadAll(ask("GET", at+"tables", "").Body)
	if err != nil || strings.Contains(string(text), "<b") || !strings.Contains(string(text), "Old Zhou") {
		t.Errorf("a name is sent as it is: %s, %v", text, err)
	}
	text, err = io.ReadAll(ask("GET", at+"tables.csv", "").Body)
	if err != nil || !strings.Contains(string(text), `'=<b`) {
		t.Errorf("a spreadsheet would run a name: %s, %v", text, err)
	}
	for _, wrong := range []string{"secrets", "tabels.csv", "tables.xlsx", "stream.csv"} {
		resp := ask("GET", at+wrong, "")
		text, err = io.ReadAll(resp.Body)
		if err != nil || resp.StatusCode != 404 || !strings.Contains(string(text), "want nodes, gateways, tables") {
			t.Errorf("%s: %s: %s, %v", wrong, resp.Status, text, err)
		}
	}
	text, err = io.ReadAll(ask("POST", admin.Prefix+"mute", `{"player":"Alice"}`).Body)
	if err != nil || !strings.Contains(string(text), `\"Alice\" is not a player ID`) {
		t.Errorf("a name instead of an ID: %s, %v", text, err)
	}
}

func TestDoors(t *testing.T) {
	demo := playground{make(chan string, 9)}
	b, ask := serve(t, demo)
	const kill = admin.Prefix + "demo/kill"
	for name, c := range map[string]struct {
		method, path string
		header       []string
		status       int
	}{
		"the page needs no token": {"GET", "/", []string{"Authorization", ""}, 200},
		"a link to it":            {"GET", "/", []string{"Sec-Fetch-Site", "cross-site", "Authorization", ""}, 200},
		"figures do":              {"GET", at + "nodes", []string{"Authorization", ""}, 401},
		"the stream does":         {"GET", at + "stream", []string{"Authorization", ""}, 401},
		"another origin reads":    {"GET", at + "stream", []string{"Origin", "http://evil.example"}, 403},
		"another origin kills":    {"POST", kill, []string{"Origin", "http://evil.example"}, 403},
		"a form kills":            {"POST", kill, []string{"Content-Type", "text/plain"}, 415},
		"a link kills":            {"GET", kill, nil, 405},
	} {
		if resp := ask(c.method, c.path, `{"name":"node-1"}`, c.header...); resp.StatusCode != c.status {
			t.Errorf("%s: %s, want %d", name, resp.Status, c.status)
		}
	}
	if len(demo.asked) != 0 {
		t.Fatalf("%q was done", <-demo.asked)
	}
	if resp := ask("POST", kill, `{"name":"node-2"}`); resp.StatusCode != 200 || <-demo.asked != "kill node-2" {
		t.Error(resp.Status)
	}
	if resp := ask("POST", kill, `{"name":"gateway-1"}`); resp.StatusCode == 200 || len(b.View().Events) != 1 {
		t.Errorf("%s: %+v", resp.Status, b.View().Events)
	}
	if resp := ask("POST", admin.Prefix+"demo/start", `{"name":"node-9"}`); resp.StatusCode == 200 {
		t.Error("what failed is said to be done")
	}
	if !b.View().Autoscales {
		t.Error("the page would offer to add a node to a cluster that sets its own size")
	}
	_, ask = serve(t, nil)
	if resp := ask("POST", kill, `{"name":"node-2"}`); resp.StatusCode != 404 {
		t.Errorf("a cluster that is none to play with: %s", resp.Status)
	}
}
