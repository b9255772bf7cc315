package settings

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/spf13/pflag"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/admin/settingfile"
	"teahouse/pkg/base/setting"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

func declare() *pflag.FlagSet {
	f := pflag.NewFlagSet("", pflag.ContinueOnError)
	f.String("zone", "", "")
	f.Duration("delay", time.Minute, "")
	f.Int("limit", 0, "")
	f.Int("shards", 0, "")
	f.Bool("no-guests", false, "")
	f.Bool("no-passwords", false, "")
	f.StringSlice("disable", nil, "")
	f.StringArray("issuer", nil, "")
	f.StringToInt("keep", nil, "")
	f.String("archive", "ring:", "")
	for _, name := range []string{"words", "db", "hook", "hook-secret"} {
		f.String(name, "", "")
	}
	setting.Machine(f, "zone")
	setting.Cluster(f, setting.Plain, "delay", "limit", "shards", "no-guests", "no-passwords", "issuer", "keep")
	setting.ZeroMeans(f, "limit", "100")
	setting.Cluster(f, setting.Unordered, "disable")
	setting.Cluster(f, setting.Store, "archive")
	setting.Cluster(f, setting.File, "words")
	setting.Cluster(f, setting.Credential|setting.DSN, "db")
	setting.Cluster(f, setting.Secret, "hook")
	setting.Cluster(f, setting.Secret|setting.File, "hook-secret")
	return f
}

func parsed(t *testing.T, args ...string) *pflag.FlagSet {
	t.Helper()
	flags := declare()
	must(t, flags.Parse(args))
	return flags
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func same[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

func contains(t *testing.T, got any, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(fmt.Sprint(got), part) {
			t.Errorf("%q is missing in: %v", part, got)
		}
	}
}

// cluster is nodes that call each other directly. It is their database too.
type cluster struct {
	t   *testing.T
	dir string

	mu      sync.Mutex
	members []string
	nodes   map[string]*member // the running ones
	leader  string
	cut     func(from, to string, m *linkpb.SyncSettings) bool // may be nil
	saved   []byte
	saves   int
	calls   int
	changed []string // as the last validation was told
}

type member struct {
	*Service
	flags *pflag.FlagSet // as the node runs with them
	stop  func()
}

func simulate(t *testing.T, play func(*testing.T, *cluster)) {
	synctest.Test(t, func(t *testing.T) {
		c := &cluster{t: t, dir: t.TempDir(), nodes: make(map[string]*member), leader: "a"}
		defer func() { c.stop(slices.Collect(maps.Keys(c.nodes))...) }()
		play(t, c)
	})
}

func (c *cluster) do(f func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	f()
}

func (c *cluster) Settings(context.Context) (data []byte, _ error) {
	c.do(func() { data = c.saved })
	return data, nil
}

func (c *cluster) SaveSettings(_ context.Context, data []byte) error {
	c.do(func() { c.saved, c.saves = data, c.saves+1 })
	return nil
}

func (c *cluster) data(name string) string { return filepath.Join(c.dir, "data-"+name) }

// file writes a private file, and returns its path.
func (c *cluster) file(name, text string) string {
	path := filepath.Join(c.dir, name)
	must(c.t, os.WriteFile(path, []byte(text), 0o600))
	return path
}

// check refuses settings that leave no login, and quotes what it finds wrong with a URL or a file.
func (c *cluster) check(_ context.Context, fill func(*pflag.FlagSet) error, changed []string) error {
	flags := declare()
	if err := fill(flags); err != nil {
		return err
	}
	c.do(func() { c.changed = append(c.changed, changed...) })
	if slices.Contains(changed, "shards") { // as connecting to a server may
		time.Sleep(checkWithin - time.Millisecond)
	}
	value := func(name string) string { return flags.Lookup(name).Value.String() }
	words, _ := os.ReadFile(value("words"))
	switch {
	case value("no-guests") == "true" && value("no-passwords") == "true":
		return errors.New("no way to log in")
	case strings.HasPrefix(value("hook"), "ftp:"):
		return fmt.Errorf("%s is no URL", value("hook"))
	case string(words) == "!":
		return fmt.Errorf("%s is no list, with delay %s", value("words"), value("delay"))
	}
	return nil
}

// open loads a node's settings without running it. The argument "init" makes it seed.
func (c *cluster) open(name string, args ...string) (*member, error) {
	m := &member{flags: declare(), stop: func() {}}
	var err error
	m.Service, err = Open(Config{
		Node: name, Data: c.data(name), Given: Given(parsed(c.t, args...)), Seeds: slices.Contains(args, "init"), Declare: declare, Check: c.check,
		Ask: c.ask(name), Database: func() Database { return c }, Logger: slog.New(slog.DiscardHandler),
		Leads: func() (leads bool) {
			c.do(func() { leads = c.leader == name })
			return leads
		},
		Others: func() (others []string) {
			c.do(func() { others = slices.DeleteFunc(slices.Clone(c.members), func(m string) bool { return m == name }) })
			return others
		},
	}, m.flags)
	return m, err
}

func (c *cluster) start(name string, args ...string) *member {
	c.t.Helper()
	c.stop(name)
	m, err := c.open(name, args...)
	must(c.t, err)
	ctx, cancel := context.WithCancel(c.t.Context())
	var running sync.WaitGroup
	m.stop = func() {
		cancel()
		running.Wait()
	}
	c.do(func() {
		if c.nodes[name] = m; !slices.Contains(c.members, name) {
			c.members = append(c.members, name)
		}
	})
	running.Go(func() { m.Run(ctx) })
	return m
}

func (c *cluster) join(name string, through *member, args ...string) *member {
	c.t.Helper()
	exported, err := through.Export()
	must(c.t, err)
	must(c.t, Import(c.data(name), exported))
	return c.start(name, args...)
}

func (c *cluster) stop(names ...string) {
	for _, name := range names {
		if m := c.nodes[name]; m != nil {
			c.do(func() { delete(c.nodes, name) })
			m.stop()
		}
	}
}

func (c *cluster) ask(from string) Ask {
	return func(ctx context.Context, to string, req *linkpb.Request) (*linkpb.Response, error) {
		body := new(linkpb.SyncSettings)
		_ = proto.Unmarshal(req.Payload, body) // for cut, which sees only these
		var m *member
		c.do(func() {
			if c.calls++; c.cut == nil || from == "operator" || !c.cut(from, to, body) {
				m = c.nodes[to]
			}
		})
		switch {
		case to == "old":
			return &linkpb.Response{Code: wirepb.Code_UNKNOWN_METHOD}, nil
		case m == nil:
			return nil, errors.New("no link")
		}
		replies := make(chan *linkpb.Response, 1)
		m.Methods()[req.Method](from, req, func(r *linkpb.Response) { replies <- r })
		select {
		case r := <-replies:
			return r, nil
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

// admin sends an operator's request to a node.
func (c *cluster) admin(node string, m *linkpb.Settings) (*linkpb.SettingsReply, error) {
	payload, err := proto.Marshal(m)
	must(c.t, err)
	r, err := c.ask("operator")(c.t.Context(), node, &linkpb.Request{Method: link.MethodSettings, Payload: payload})
	must(c.t, err)
	if r.Code != wirepb.Code_OK {
		return nil, fmt.Errorf("%v: %s", r.Code, r.Detail)
	}
	reply := new(linkpb.SettingsReply)
	return reply, proto.Unmarshal(r.Payload, reply)
}

// typed turns each NAME=VALUE or NAME into a change, as the admin command does.
func (c *cluster) typed(pairs ...string) *linkpb.Settings {
	m := new(linkpb.Settings)
	for _, pair := range pairs {
		name, value, _ := strings.Cut(pair, "=")
		var form linkpb.Setting_Form
		for f := range clusterFlags(declare()) {
			if f.Name == name {
				form = f.form()
			}
		}
		one, err := settingfile.Read(name, form, false, strings.Fields(value))
		must(c.t, err)
		m.Change = append(m.Change, one)
	}
	return m
}

func (c *cluster) try(pairs ...string) error {
	_, err := c.admin(c.leader, c.typed(pairs...))
	return err
}

// set makes a change, or with no pairs a query.
func (c *cluster) set(pairs ...string) *linkpb.SettingsReply {
	c.t.Helper()
	reply, err := c.admin(c.leader, c.typed(pairs...))
	must(c.t, err)
	return reply
}

// shown returns a setting's value and source, as an operator sees them.
func (c *cluster) shown(name string) string {
	c.t.Helper()
	for _, s := range c.set().Settings {
		if s.Name == name {
			return s.Value + " from " + s.Source
		}
	}
	return "not listed"
}

// settle lets each node have a turn with every other.
func (c *cluster) settle() {
	time.Sleep(time.Duration(len(c.members)+1)*syncEvery + syncEvery/4)
	synctest.Wait()
}

func (m *member) value(name string) string { return m.flags.Lookup(name).Value.String() }

// content returns what the running node reads from the file of a flag.
func (m *member) content(name string) string {
	text, _ := os.ReadFile(strings.TrimPrefix(m.value(name), "file:"))
	return string(text)
}

func (m *member) problems() string {
	var all []string
	m.Problems(func(_, text string) { all = append(all, text) })
	return strings.Join(all, "; ")
}
