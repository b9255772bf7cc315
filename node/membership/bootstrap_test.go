package membership

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/raftgroup/raftstore"
	"teahouse/pkg/store"
	"teahouse/registry"
)

// births keeps the first record that is proposed.
type births struct {
	mu      sync.Mutex
	birth   *store.Birth
	renewed bool
}

type renewedError struct{ error }

func (e renewedError) Unwrap() error { return e.error }
func (renewedError) Renewed() string { return "k" }

func (b *births) Bear(_ context.Context, proposal store.Birth) (store.Birth, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.birth == nil {
		b.birth = &proposal
	}
	return *b.birth, nil
}

func (b *births) Born(context.Context) (store.Birth, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.birth == nil && b.renewed {
		return store.Birth{}, renewedError{store.ErrNotFound}
	}
	if b.birth == nil {
		return store.Birth{}, store.ErrNotFound
	}
	return *b.birth, nil
}

func snapshot(names ...string) registry.Snapshot {
	var s registry.Snapshot
	for _, n := range names {
		s.Instances = append(s.Instances, registry.Instance{
			Name: n, LinkAddr: n + ":1", Server: n + "-disk", Meta: map[string]string{metaBootstrapping: "1"},
		})
	}
	return s
}

// TestOneBirth: every node proposes the members that it sees, and all get the same bootstrap record.
func TestOneBirth(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := new(births)
		records := make(chan store.Birth, 3)
		for _, seen := range [][]string{{"c", "a", "b"}, {"b", "a", "c", "d"}, {"d", "c", "b"}} {
			nodes := make(chan registry.Snapshot, 2)
			nodes <- snapshot(seen[:1]...) // too few nodes at first
			nodes <- snapshot(seen...)
			go func() {
				birth, err := awaitBootstrap(t.Context(), db, nodes, "a", "k", 3, slog.New(slog.DiscardHandler))
				if err != nil {
					t.Error(err)
				}
				records <- birth
			}()
		}
		first := <-records
		for range 2 {
			if next := <-records; next.Cluster != first.Cluster {
				t.Fatalf("two clusters: %q and %q", first.Cluster, next.Cluster)
			}
		}
		if len(first.Voters) != 3 || first.Cluster != "k" {
			t.Fatalf("born as %+v", first)
		}
	})
}

// TestBirthSeenInTheStore: a node that sees too few nodes joins the cluster that others have started, and
// ends with its context if there is none.
func TestBirthSeenInTheStore(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := new(births)
		ctx, cancel := context.WithTimeout(t.Context(), 10*bootstrapPoll)
		defer cancel()
		if _, err := awaitBootstrap(ctx, db, make(chan registry.Snapshot), "a", "k", 3, slog.New(slog.DiscardHandler)); !errors.Is(err, context.DeadlineExceeded) {
			t.Fatalf("alone: %v", err)
		}
		if _, err := awaitBootstrap(t.Context(), db, make(chan registry.Snapshot), "a", "k", 0, slog.New(slog.DiscardHandler)); err == nil || !strings.Contains(err.Error(), "--expect") {
			t.Errorf("a node that starts no cluster, and there is none: %v", err)
		}
		time.AfterFunc(3*bootstrapPoll, func() { db.Bear(t.Context(), store.Birth{Cluster: "theirs"}) })
		birth, err := awaitBootstrap(t.Context(), db, make(chan registry.Snapshot), "a", "k", 3, slog.New(slog.DiscardHandler))
		if err != nil || birth.Cluster != "theirs" {
			t.Fatalf("%+v, %v", birth, err)
		}
	})
}

// TestFormerNodes: after "database renew", the registry may still list an old node, dead or running. The bootstrap waits until it is
// gone.
func TestFormerNodes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db, nodes := &births{renewed: true}, make(chan registry.Snapshot)
		born := make(chan store.Birth, 1)
		go func() {
			birth, err := awaitBootstrap(t.Context(), db, nodes, "a", "k", 2, slog.New(slog.DiscardHandler))
			if err != nil {
				t.Error(err)
			}
			born <- birth
		}()
		seen := snapshot("a", "b", "c")
		delete(seen.Instances[1].Meta, metaBootstrapping) // a node of the former cluster
		nodes <- seen
		synctest.Wait()
		if _, err := db.Born(t.Context()); err == nil {
			t.Fatal("the cluster began beside a node of before")
		}
		nodes <- snapshot("a", "c")
		if birth := <-born; len(birth.Voters) != 2 || birth.Voters[1].Name != "c" {
			t.Errorf("it began with %+v", birth.Voters)
		}
	})
}

// A node with an empty database that has seen the cluster founds none, also after a restart while the registry lists nobody.
func TestNoSecondCluster(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		data, logs := t.TempDir(), vfs.NewMem()
		start := func(database *births, listed ...registry.Instance) error {
			disk := must(raftstore.Open(data, raftstore.Config{Cluster: "k", Sync: true, FS: logs}))
			defer disk.Close()
			n := New(Config{Name: "b", Server: "b-disk", Data: data, Disk: disk, Expect: 1, Logger: discard})
			reg := new(listing)
			for _, i := range listed {
				must(reg.Register(t.Context(), i))
			}
			_, err := n.AwaitBirthRecord(t.Context(), database, reg, registry.Instance{Name: "b", Server: "b-disk", Meta: n.Meta()}, "k")
			return err
		}
		for _, listed := range [][]registry.Instance{{{Name: "a", Server: "a-disk"}}, nil} {
			empty := new(births)
			if err := start(empty, listed...); err == nil || !strings.Contains(err.Error(), "has seen cluster k running") || empty.birth != nil {
				t.Errorf("beside %v: %v, and the database has %+v", listed, err, empty.birth)
			}
		}
		if err := start(&births{renewed: true}); err != nil {
			t.Errorf("a restore: %v", err)
		}
	})
}

// A restored database belongs to its cluster before any node has started on it.
func TestRenewedDatabaseIsRefused(t *testing.T) {
	for _, c := range []struct {
		cluster string
		used    bool
		want    string
	}{
		{"other", true, "belongs to cluster k"},
		{"other", false, "belongs to cluster k"},
		{"k", true, "check that --db names the right database. If it does, set the data aside"},
	} {
		n := &Node{cfg: Config{Data: t.TempDir()}, used: c.used}
		_, err := n.AwaitBirthRecord(t.Context(), &births{renewed: true}, new(listing), registry.Instance{}, c.cluster)
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

func TestCandidates(t *testing.T) {
	if got, _ := candidates(snapshot("a", "b"), 3); got != nil {
		t.Errorf("two of three: %v", got)
	}
	if got, _ := candidates(snapshot("a", "b", "a"), 3); got != nil {
		t.Errorf("a name twice counts once: %v", got)
	}
	got, _ := candidates(snapshot("d", "b", "c", "a"), 3)
	if len(got) != 3 || got[0].Name != "a" || got[2].Name != "c" || got[0].ID != "a-disk" {
		t.Errorf("first three by name: %+v", got)
	}
}

// A cluster is bootstrapped at the highest level that all its first members support. One that reports none counts as the first level.
func TestBirthLevel(t *testing.T) {
	for _, test := range []struct {
		says []string
		want uint32
	}{
		{[]string{"2", "2", "2"}, 2},
		{[]string{"3", "2", "3"}, 2},
		{[]string{"2", "", "2"}, 1},
		{[]string{"2", "none", "2"}, 1},
		{[]string{"", "", ""}, 1},
		{nil, 1},
	} {
		s := snapshot("a", "b", "c")
		for i, level := range test.says {
			s.Instances[i].Meta[metaLevel] = level
		}
		voters, _ := candidates(s, 3)
		if got := BirthLevel(store.Birth{Voters: voters}); got != test.want {
			t.Errorf("levels %q: born at %d, want %d", test.says, got, test.want)
		}
	}
}

// If the certificate and the database belong to different clusters, the check fails and names both.
func TestForeignDatabase(t *testing.T) {
	birth := store.Birth{Cluster: "theirs", Voters: []store.Server{{Name: "a", ID: "a-1"}}}
	err := checkBootstrap(birth, "ours")
	if err == nil || !strings.Contains(err.Error(), "theirs") || !strings.Contains(err.Error(), "ours;") {
		t.Error(err)
	}
}

// TestDirectoryRemembers: nodes that disappear from the registry stay known.
func TestDirectoryRemembers(t *testing.T) {
	d := newDirectory()
	d.learn(snapshot("a", "b"))
	d.learn(snapshot("b"))
	links := d.addresses()
	if links["a"] != "a:1" || links["b"] != "b:1" {
		t.Errorf("links %v", links)
	}
	d.learn(registry.Snapshot{})
	if addr, ok := d.raft("a-disk"); !ok || addr != "a:1" {
		t.Errorf("raft address %q, %v", addr, ok)
	}
}

func TestDirectoryUsesUnlistedMembers(t *testing.T) {
	d := newDirectory()
	s := snapshot("a")
	s.Unlisted = snapshot("b", "left").Instances
	d.learn(s)
	if addr, _ := d.raft("b-disk"); addr != "b:1" || d.shows("b") {
		t.Errorf("b is at %q, listed: %v", addr, d.shows("b"))
	}
	a, b := &linkpb.Member{Name: "a", Server: "a-disk"}, &linkpb.Member{Name: "b", Server: "b-disk"}
	d.keep(&linkpb.Members{Members: []*linkpb.Member{a}}) // from before b joined
	d.keep(&linkpb.Members{Members: []*linkpb.Member{a, b}})
	if links := d.addresses(); len(links) != 2 || links["b"] != "b:1" {
		t.Errorf("links %v, want a and b", links)
	}
}

func TestLevel(t *testing.T) {
	for _, test := range []struct {
		name                  string
		commit, applied, last uint64
		want                  bool
	}{
		{"just started: the whole log, nothing known to be committed", 0, 0, 5000, false},
		{"replaying", 5000, 100, 5000, false},
		{"level", 5000, 4990, 5010, true},
		{"far ahead of what is committed", 100, 100, 5000, false},
	} {
		st := raftgroup.Status{Commit: test.commit, Applied: test.applied, LastIndex: test.last}
		if got := upToDate(st); got != test.want {
			t.Errorf("%s: %v", test.name, got)
		}
	}
}
