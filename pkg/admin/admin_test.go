package admin

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// fake is a Cluster that records its calls. Methods that it does not define panic.
type fake struct {
	Cluster
	mu    sync.Mutex
	asked []string
	fails error
}

var (
	someNodes = operator.Nodes{
		Nodes:  []operator.Node{{Name: "node-1", Weight: 2, Leads: 3}},
		Shards: []operator.Shard{{Group: 1, Replicas: []string{"node-1"}, Tables: 4}},
		Plan:   operator.Plan{Next: "a move"},
	}
	someLevel  = operator.Level{Level: 4, Nodes: []operator.NodeLevels{{Name: "node-1", Min: 1, Max: 5}}}
	someQueues = "[\n  {}\n]\n"
)

func (f *fake) note(format string, args ...any) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.asked = append(f.asked, fmt.Sprintf(format, args...))
	return f.fails
}

func (f *fake) fail(err error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.fails = err
}

func (f *fake) took() (asked []string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	asked, f.asked = f.asked, nil
	return asked
}

func (f *fake) Nodes(_ context.Context, change *linkpb.Nodes) (operator.Nodes, error) {
	text := "nothing"
	if change != nil {
		wire, err := proto.MarshalOptions{Deterministic: true}.Marshal(change)
		text = fmt.Sprintf("%x %v", wire, err)
	}
	return someNodes, f.note("nodes %s", text)
}

func (f *fake) Check(_ context.Context, node string) (operator.Check, error) {
	return operator.Check{Node: node, Stops: []string{"shard 3"}}, f.note("check %s", node)
}

func (f *fake) Level(_ context.Context, to uint32, without []string, dryRun bool) (operator.Level, error) {
	return someLevel, f.note("level %d %q %v", to, without, dryRun)
}

func (f *fake) Queues(_ context.Context, file []byte, dryRun bool) ([]byte, error) {
	return []byte(someQueues), f.note("queues %s %v", file, dryRun)
}

func (f *fake) Rebuild(context.Context) error { return f.note("rebuild") }

func (f *fake) Ban(_ context.Context, player game.PlayerID, what linkpb.Ban_What) (string, error) {
	return "code", f.note("%v %d", what, player)
}

func (f *fake) BanFor(_ context.Context, player game.PlayerID, lasts time.Duration) (resigned, kept int, err error) {
	return 2, 3, f.note("ban %d %v", player, lasts)
}

func (f *fake) ReadEvent(_ context.Context, table game.TableID, event string) (json.RawMessage, error) {
	return json.RawMessage("{}\n"), f.note("event %d %s", table, event)
}

func (f *fake) Mute(_ context.Context, player game.PlayerID, lasts time.Duration) error {
	return f.note("mute %d %v", player, lasts)
}

func (f *fake) Revoke(_ context.Context, serial string, until time.Time) error {
	return f.note("revoke %s %d", serial, until.Unix())
}

func (f *fake) Announce(_ context.Context, what *linkpb.Announcement) (uint64, error) {
	return 1<<63 + 1, f.note("announce %s %s %d %v", what.En, what.Zh, what.UntilUnixMs, what.AtLogin)
}

func (f *fake) Why(_ context.Context, player game.PlayerID) (operator.Whereabouts, error) {
	connections := &operator.Connections{Recent: []operator.Connection{{Client: "192.0.2.1:5"}}}
	return operator.Whereabouts{Player: player, Connections: connections, Ticket: &operator.Ticket{Queue: "standard"}, Table: &operator.Table{ID: 1<<63 + 1}}, f.note("why %d", player)
}

func (f *fake) Bundle(_ context.Context, w io.Writer) error {
	io.WriteString(w, "half of it")
	return f.note("bundle")
}

func (f *fake) Audit(ctx context.Context, before uint64, limit int) ([]operator.Deed, error) {
	return []operator.Deed{{ID: 1<<63 + 1, At: time.UnixMilli(5).UTC(), What: "hold on"}}, f.note("audit %d %d", before, limit)
}

func (f *fake) Objects(r *http.Request) (*http.Response, error) {
	var body []byte
	if r.Body != nil {
		var err error
		if body, err = io.ReadAll(r.Body); err != nil {
			return nil, err
		}
	}
	if err := f.note("%s %q %s %s", r.Method, r.URL.Path, r.URL.RawQuery, body); err != nil {
		return nil, err
	}
	return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(strings.NewReader("[]")), ContentLength: 2, Header: http.Header{}, Request: r}, nil
}

func (f *fake) Retention(_ context.Context, due bool) (operator.Retention, error) {
	return operator.Retention{Last: time.UnixMilli(5).UTC(), Kinds: []operator.Kept{{What: "chat", Days: 90, Due: 3, More: true}}}, f.note("retention %t", due)
}

func (f *fake) Maintenance(_ context.Context, p operator.Works) (operator.Maintenance, error) {
	in := "never"
	if p.In != nil {
		in = p.In.String()
	}
	return operator.Maintenance{From: time.UnixMilli(5).UTC(), Testers: []game.PlayerID{1<<63 + 1}, Playing: 3}, f.note("maintenance %s %t %v", in, p.End, p.Testers)
}

func (f *fake) Place(_ context.Context, p operator.Placement) (operator.Placed, error) {
	return operator.Placed{Ticket: 1<<63 + 1, Room: 17}, f.note("place %+v", p)
}

func (f *fake) LogLevels(_ context.Context, w operator.Verbosity) ([]operator.LogLevel, error) {
	return []operator.LogLevel{{Process: "node-1", Level: "debug", LeftMS: 5}}, f.note("log-level %+v", w)
}

const token = "0123456789abcdef"

// serve runs a server until the test ends. text is the content of its token file.
func serve(t *testing.T, text string) (*fake, *Server, string) {
	t.Helper()
	f := new(fake)
	cfg := Config{Listen: "127.0.0.1:0", Names: []string{"ops.example"}, Cluster: f, Logger: slog.New(slog.DiscardHandler)}
	cfg.TokenFile = filepath.Join(t.TempDir(), "tokens")
	if err := os.WriteFile(cfg.TokenFile, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	s, err := New(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- s.Run(ctx) }()
	t.Cleanup(func() {
		cancel()
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
	return f, s, cfg.TokenFile
}

// Each Client call reaches the cluster with its arguments intact, and returns the cluster's reply.
func TestClientAndServer(t *testing.T) {
	f, s, _ := serve(t, token)
	c := Client{Addr: s.Addr(), Token: token}
	ctx := t.Context()
	calls := map[string]func(Cluster) (any, error){
		"level": func(c Cluster) (any, error) { return c.Level(ctx, 0, nil, false) },
		"raise": func(c Cluster) (any, error) { return c.Level(ctx, 5, []string{"node-2"}, true) },
		"queues": func(c Cluster) (any, error) {
			file, err := c.Queues(ctx, nil, false)
			return string(file), err
		},
		"other queues": func(c Cluster) (any, error) {
			file, err := c.Queues(ctx, []byte(`[{"a":1}]`), true)
			return string(file), err
		},
		"check":  func(c Cluster) (any, error) { return c.Check(ctx, "a/b") },
		"audit":  func(c Cluster) (any, error) { return c.Audit(ctx, 7, 3) },
		"event":  func(c Cluster) (any, error) { return c.ReadEvent(ctx, 7, "a&b") },
		"reset":  func(c Cluster) (any, error) { return c.Ban(ctx, 1<<63+1, linkpb.Ban_RESET) },
		"kept":   func(c Cluster) (any, error) { return c.Retention(ctx, false) },
		"due":    func(c Cluster) (any, error) { return c.Retention(ctx, true) },
		"mute":   func(c Cluster) (any, error) { return nil, c.Mute(ctx, 1<<63+1, 90*time.Second) },
		"revoke": func(c Cluster) (any, error) { return nil, c.Revoke(ctx, "ab01", time.Unix(1<<32, 0)) },
		"ban": func(c Cluster) (any, error) {
			resigned, kept, err := c.BanFor(ctx, 1<<63+1, time.Minute)
			return []int{resigned, kept}, err
		},
		"announce": func(c Cluster) (any, error) {
			return c.Announce(ctx, &linkpb.Announcement{En: "tea", Zh: "茶", UntilUnixMs: 1 << 60, AtLogin: true})
		},
		"asks": func(c Cluster) (any, error) { return c.Maintenance(ctx, operator.Works{}) },
		"ends": func(c Cluster) (any, error) { return c.Maintenance(ctx, operator.Works{End: true}) },
		"plans": func(c Cluster) (any, error) {
			return c.Maintenance(ctx, operator.Works{In: new(10 * time.Minute), Testers: []game.PlayerID{1<<63 + 1}})
		},
		"place": func(c Cluster) (any, error) {
			return c.Place(ctx, operator.Placement{Players: []game.PlayerID{7, 1<<63 + 1}, Queue: "standard", Stake: 5})
		},
		"log levels": func(c Cluster) (any, error) { return c.LogLevels(ctx, operator.Verbosity{}) },
		"log level": func(c Cluster) (any, error) {
			return c.LogLevels(ctx, operator.Verbosity{Level: "debug", Lasts: time.Minute, Processes: []string{"node-1"}})
		},
		"rebuild": func(c Cluster) (any, error) { return nil, c.Rebuild(ctx) },
		"buckets": func(c Cluster) (any, error) { return operator.Buckets{Ask: c.Objects}.List(ctx) },
		"bucket": func(c Cluster) (any, error) {
			return nil, operator.Buckets{Ask: c.Objects}.Set(ctx, store.Bucket{Name: "a//../b", Quota: 5})
		},
	}
	for name, change := range map[string]*linkpb.Nodes{
		"nodes": nil, "drain": {Drain: "node-1", Shrink: true, Force: true, DryRun: true}, "dead": {Drain: "node-1", Dead: true},
		"replace": {Drain: "node-1", Successor: "node-4"}, "transfer": {Transfer: 3, Leader: "node-2", DryRun: true}, "lost": {Lost: 3},
		"undrain": {Undrain: "node-1", DryRun: true}, "weigh": {Weigh: "node-1", Weight: 7, DryRun: true}, "hold": {Hold: new(true)},
		"release": {Hold: new(false), DryRun: true}, "retire": {Retire: 3, DryRun: true},
		"move": {Move: &linkpb.Nodes_Move{Shard: 3, From: "node-1", To: "node-2"}}, "vote": {Move: &linkpb.Nodes_Move{From: "node-1", To: "node-2"}, DryRun: true},
		"zone": {Zone: &linkpb.Nodes_Zone{Node: "node-1", Name: "a"}}, "no zone": {Zone: &linkpb.Nodes_Zone{Node: "node-1"}, DryRun: true},
		"voters": {Voters: new(uint32(5))}, "as usual": {Voters: new(uint32(0)), DryRun: true},
		"manual": {Manual: new(true), DryRun: true}, "open": {Manual: new(false)}, "admit": {Admit: "node-4", DryRun: true},
	} {
		calls[name] = func(c Cluster) (any, error) { return c.Nodes(ctx, change) }
	}
	for name, call := range calls {
		want, err := call(f)
		meant := f.took()
		got, failed := call(c)
		if err != nil || failed != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: %+v, %v, want %+v", name, got, failed, want)
		}
		if asked := f.took(); !reflect.DeepEqual(asked, meant) {
			t.Errorf("%s asks for %q, want %q", name, asked, meant)
		}
	}
	for _, fails := range []error{operator.ErrNoLeader, operator.Refusal{Code: wirepb.Code_UNAVAILABLE, Detail: "two would be left"}} {
		f.fail(fails)
		if _, err := c.Nodes(ctx, nil); !errors.Is(err, fails) {
			t.Errorf("%v arrives as %v", fails, err)
		}
		if err := c.Bundle(ctx, io.Discard); err == nil {
			t.Error("half of a bundle looks like all")
		}
	}
}

// The server rejects cross-origin, unauthenticated and malformed requests.
func TestStrangers(t *testing.T) {
	const drains = `{"node":"node-1"}`
	for name, c := range map[string]struct {
		method, path, body string
		header             map[string]string // request headers, which may include Host
		status             int
	}{
		"a token":          {status: 200},
		"no token":         {header: map[string]string{"Authorization": ""}, status: 401},
		"another token":    {header: map[string]string{"Authorization": "Bearer 0123456789abcdeF"}, status: 401},
		"the name for one": {header: map[string]string{"Authorization": "Bearer alice"}, status: 401},
		"another scheme":   {header: map[string]string{"Authorization": "Basic " + token}, status: 401},

		"localhost":              {header: map[string]string{"Host": "localhost:7710"}, status: 200},
		"IPv6":                   {header: map[string]string{"Host": "[::1]:7710"}, status: 200},
		"a name of its own":      {header: map[string]string{"Host": "OPS.example:7710"}, status: 200},
		"a name that is rebound": {header: map[string]string{"Host": "evil.example:7710"}, status: 421},
		"an address as a name":   {header: map[string]string{"Host": "127.0.0.1.evil.example"}, status: 421},

		"its own page":        {header: map[string]string{"Host": "localhost:1", "Origin": "http://localhost:1", "Sec-Fetch-Site": "same-origin"}, status: 200},
		"a page elsewhere":    {header: map[string]string{"Origin": "http://evil.example"}, status: 403},
		"another port":        {header: map[string]string{"Host": "localhost:1", "Origin": "http://localhost:2"}, status: 403},
		"a page without name": {header: map[string]string{"Origin": "null"}, status: 403},
		"a site elsewhere":    {header: map[string]string{"Sec-Fetch-Site": "cross-site"}, status: 403},
		"its neighbour":       {header: map[string]string{"Sec-Fetch-Site": "same-site"}, status: 403},

		"a form":            {method: "POST", path: "drain", body: drains, header: map[string]string{"Content-Type": "text/plain"}, status: 415},
		"a change by GET":   {method: "GET", path: "drain", status: 405},
		"nothing there":     {method: "GET", path: "secrets", status: 404},
		"no node":           {method: "POST", path: "drain", body: `{}`, status: 400},
		"nobody new":        {method: "POST", path: "replace", body: `{"old":"node-1"}`, status: 400},
		"no shard":          {method: "POST", path: "transfer", body: `{"node":"node-1"}`, status: 400},
		"no hold":           {method: "POST", path: "hold", body: `{"dry_run":true}`, status: 400},
		"no move":           {method: "POST", path: "move", body: `{"from":"node-1","to":"node-2"}`, status: 400},
		"no voters":         {method: "POST", path: "voters", body: `{}`, status: 400},
		"no level":          {method: "POST", path: "level/raise", body: `{}`, status: 400},
		"a misspelled word": {method: "POST", path: "drain", body: `{"node":"node-1","dryrun":true}`, status: 400},
		"two orders":        {method: "POST", path: "drain", body: drains + drains, status: 400},
		"a misspelled run":  {method: "PUT", path: "queues?dryrun=true", body: "[]", status: 400},
		"no body":           {method: "PUT", path: "queues", status: 400},
		"a bad page":        {method: "GET", path: "audit?limit=1001", status: 400},
		"nobody's id":       {method: "GET", path: "why/alice", status: 400},
		"a huge body":       {method: "PUT", path: "queues", body: strings.Repeat(" ", maxBody+1), status: 413},
		"huge settings":     {method: "POST", path: "rpc/settings", body: strings.Repeat(" ", maxSettingsBody+1), status: 413},
		"large settings":    {method: "POST", path: "rpc/settings", body: strings.Repeat(" ", maxSettingsBody), status: 400},
		"a large body":      {method: "PUT", path: "queues", body: strings.Repeat(" ", maxBody), status: 200},
	} {
		t.Run(name, func(t *testing.T) {
			text := "# who may\n\nalice " + token + "\nfedcba9876543210\n"
			f, s, _ := serve(t, text)
			if c.method == "" {
				c.method, c.path = "GET", "nodes"
			}
			req, err := http.NewRequestWithContext(t.Context(), c.method, "http://"+s.Addr()+prefix+c.path, strings.NewReader(c.body))
			if err != nil {
				t.Fatal(err)
			}
			req.Header.Set("Authorization", "Bearer "+token)
			req.Header.Set("Content-Type", "application/json")
			for key, value := range c.header {
				req.Header.Set(key, value)
			}
			if host := req.Header.Get("Host"); host != "" {
				req.Host = host
			}
			resp, err := http.DefaultClient.Do(req)
			if err != nil {
				t.Fatal(err)
			}
			defer resp.Body.Close()
			answer, err := io.ReadAll(resp.Body)
			if err != nil || resp.StatusCode != c.status {
				t.Errorf("%d, %v, want %d: %s", resp.StatusCode, err, c.status, answer)
			}
			if asked := f.took(); len(asked) > 0 != (c.status == 200) {
				t.Errorf("the cluster was asked for %q", asked)
			}
			if c.status != 200 && c.status != 404 && c.status != 405 && !json.Valid(answer) {
				t.Errorf("no JSON: %s", answer)
			}
			if wrong := strings.HasPrefix(c.header["Authorization"], "Bearer "); strings.Contains(string(answer), "did not accept") != wrong {
				t.Errorf("a wrong token must be told from a missing one: %s", answer)
			}
		})
	}
}

// A token stops working once it is removed from the file. If other users can read the file, all requests are rejected.
func TestTokensChange(t *testing.T) {
	_, s, file := serve(t, token)
	c := Client{Addr: s.Addr(), Token: token}
	if _, err := c.Nodes(t.Context(), nil); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte("bob fedcba9876543210"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := c.Nodes(t.Context(), nil); err == nil {
		t.Error("an old token is good")
	}
	c.Token = "fedcba9876543210"
	if _, err := c.Nodes(t.Context(), nil); err != nil {
		t.Error(err)
	}
	if err := os.Chmod(file, 0o644); err != nil {
		t.Fatal(err)
	}
	if _, err := c.Nodes(t.Context(), nil); err == nil {
		t.Error("a token that everybody can read is good")
	}
}

// New requires a token file for a non-loopback address, and rejects a file without a valid token.
func TestOpen(t *testing.T) {
	for text, good := range map[string]bool{"": false, "short": false, "a b " + token: false, "# " + token: false, token: true, "bob " + token: true} {
		file := filepath.Join(t.TempDir(), "tokens")
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		s, err := New(t.Context(), Config{Listen: "0.0.0.0:0", TokenFile: file})
		if (err == nil) != good {
			t.Errorf("%q: %v", text, err)
		}
		if err == nil {
			s.Close()
		}
	}
	if _, err := New(t.Context(), Config{Listen: "127.0.0.1:0"}); err == nil || !strings.Contains(err.Error(), "--admin-token-file") {
		t.Errorf("everybody can do anything: %v", err)
	}
}
