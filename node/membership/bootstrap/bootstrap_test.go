package bootstrap

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/membership/internal/membertest"
	"teahouse/pkg/store"
	"teahouse/registry"
)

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
		db := new(membertest.Births)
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
		db := new(membertest.Births)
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
		db, nodes := &membertest.Births{Renewed: true}, make(chan registry.Snapshot)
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
		if got := Level(store.Birth{Voters: voters}); got != test.want {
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

func TestNewcomer(t *testing.T) {
	birth := store.Birth{Voters: []store.Server{{Name: "a", ID: "a-1"}}}
	for _, test := range []struct {
		server string
		used   bool
		want   bool
	}{
		{"a-1", false, false}, // is in the bootstrap record
		{"a-1", true, false},
		{"a-2", false, true},
		{"a-2", true, false}, // was accepted before; its vote may be needed
	} {
		if got := NewDisk(birth, test.server, test.used); got != test.want {
			t.Errorf("%+v: %v", test, got)
		}
	}
}
