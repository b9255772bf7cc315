package raftgroup

import (
	"errors"
	"io"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	"pgregory.net/rapid"
)

func TestCacheMatchesItsLogWithinItsLimits(t *testing.T) {
	data := make([]byte, 2*cacheBytes)
	rapid.Check(t, func(t *rapid.T) {
		c := &cachedLog{LogStore: raft.NewInmemStore()}
		next := uint64(1)
		for term := range uint64(30) {
			switch at := rapid.Uint64Range(1, next).Draw(t, "at"); rapid.IntRange(0, 5).Draw(t, "op") {
			case 4:
				c.DeleteRange(1, at)
			case 5:
				c.DeleteRange(at, next)
				next = at
			default:
				c.StoreLog(&raft.Log{Index: next, Term: term, Data: data[:len(data)>>rapid.IntRange(0, 6).Draw(t, "size")]})
				if next++; len(c.entries) == 0 {
					t.Fatal("the newest entry is not cached")
				}
			}
			held := 0
			for _, e := range c.entries {
				held += len(e.Data)
			}
			if held > cacheBytes && len(c.entries) > 1 {
				t.Fatalf("%d entries hold %d bytes", len(c.entries), held)
			}
			for i := range next + 1 {
				var got, want raft.Log
				if c.GetLog(i, &got) != c.LogStore.GetLog(i, &want) || !reflect.DeepEqual(got, want) {
					t.Fatalf("entry %d has term %d, want %d", i, got.Term, want.Term)
				}
			}
		}
	})
}

func TestLogIsLimitedInBytes(t *testing.T) {
	const entry = 10_000
	simulated(t, 1, func(cfg *Config) { cfg.SnapshotBytes, cfg.Timings.Snapshot = entry, time.Hour }, func(t *testing.T, c *cluster, nodes []*node) {
		c.fill(1, strings.Repeat("x", entry-100), urgentFactor)
		time.Sleep(2 * time.Second)
		for _, nd := range nodes {
			first, _ := nd.group(1).log.FirstIndex()
			if kept := nd.group(1).Status().LastIndex - first + 1; kept != retainedFactor {
				t.Errorf("%d entries are kept, want %d", kept, retainedFactor)
			}
		}
	})
}

// slowRestore takes much longer than any timeout to load a snapshot.
type slowRestore struct{ *tally }

func (m slowRestore) Restore(r io.Reader) error {
	time.Sleep(20 * time.Second)
	return m.tally.Restore(r)
}

func TestLargestEntryAndItsSnapshotReachFollowers(t *testing.T) {
	t.Parallel()
	simulated(t, 1, nil, func(t *testing.T, c *cluster, nodes []*node) {
		leader, late := nodes[0], nodes[1]
		late.kill()
		if _, err := leader.group(1).Propose(make([]byte, MaxEntry+1)).Wait(t.Context()); !errors.Is(err, ErrTooLarge) {
			t.Errorf("got %v", err)
		}
		if _, err := leader.group(1).Propose(make([]byte, MaxEntry)).Wait(t.Context()); err != nil {
			t.Fatal(err)
		}
		c.propose(1, "next")
		c.propose(1, "last")
		if err := leader.group(1).Snapshot(t.Context()); err != nil {
			t.Fatal(err)
		}
		late.open()
		m := slowRestore{newTally()}
		if _, err := late.host.Start(GroupConfig{ID: 1, Machine: m}); err != nil {
			t.Fatal(err)
		}
		m.awaitEntry(t, "last")
		if n := leader.host.Counters(); n.Snapshots != 1 || n.SilentLinks != 0 {
			t.Errorf("%d snapshots were sent, and %d links were closed", n.Snapshots, n.SilentLinks)
		}
	})
}
