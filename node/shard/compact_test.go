package shard

import (
	"bytes"
	"errors"
	"fmt"
	"math"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/encoding/protodelim"
	"google.golang.org/protobuf/encoding/protowire"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/store/storetest"
)

// restoredBy returns a new replica of a build that has restored a snapshot.
func restoredBy(t testing.TB, build string, cfg Config, snapshot []byte) (*Shard, error) {
	t.Helper()
	cfg.Build = func() string { return build }
	s, err := New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	return s, s.Restore(bytes.NewReader(snapshot))
}

// compacted returns the snapshot that the build "first" writes of the state in another snapshot.
func compacted(t testing.TB, cfg Config, snapshot []byte) []byte {
	t.Helper()
	s, err := restoredBy(t, "first", cfg, snapshot)
	if err != nil {
		t.Fatal(err)
	}
	return dump(t, s)
}

// indexesOf describes the indexes of a replica that is not running, followed by the number of tables with a deadline.
func indexesOf(s *Shard) string {
	due, _ := s.state.NextDeadline()
	text := fmt.Sprintln(due, s.state.Counts(), s.state.MatchBytes(), s.state.Lagging(), s.state.Awake(), s.known.pausedMatches(true), s.LacksScript())
	for _, id := range s.state.IDs() {
		text += fmt.Sprintln(id, s.known.facts(id), s.known.tables[id].players, s.state.Decoded(id) == nil)
	}
	return text + fmt.Sprint(len(s.state.Due(math.MaxInt64, math.MaxInt)))
}

// wantCompactRestores checks that a compact snapshot of a replica gives the same state as a plain one, in its own build and in another.
func wantCompactRestores(t testing.TB, s *Shard) {
	t.Helper()
	plain := dump(t, s)
	compact := compacted(t, s.cfg, plain)
	describe := func(build string, snapshot []byte) (indexes string, tables []byte) {
		restored, err := restoredBy(t, build, s.cfg, snapshot)
		if err != nil {
			t.Fatal(err)
		}
		restored.cfg.Build = nil
		tables = dump(t, restored)
		return indexesOf(restored), tables
	}
	wantIndexes, wantTables := describe("first", plain)
	for _, build := range []string{"first", "second"} {
		if indexes, tables := describe(build, compact); indexes != wantIndexes || !bytes.Equal(tables, wantTables) {
			t.Errorf("the %s build has %d bytes and\n%s\nwant %d bytes and\n%s", build, len(tables), indexes, len(wantTables), wantIndexes)
		}
	}
}

// laterGame is the next version of a game.
type laterGame struct{ game.Game }

func (g laterGame) Version() uint32 { return g.Game.Version() + 1 }

func TestOnlyItsOwnBuildTrustsACompactSnapshot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var decoded atomic.Int64
		g := buggyGame{bug: func(method string) {
			if method == "Restore" {
				decoded.Add(1)
			}
		}}
		c := shardOn(t, storetest.NewMatches(), g)
		defer c.close()
		for seq := uint64(1); seq <= 3; seq++ {
			c.create(matchSpec(seq, time.Hour, 1, 2, 3, 4), false)
		}
		time.Sleep(time.Minute)
		cfg, plain := c.shards[0].cfg, dump(t, c.shards[0])
		compact := compacted(t, cfg, plain)
		upgraded := cfg
		upgraded.Games = map[string]game.Game{g.Name(): laterGame{g}}
		nameless, _ := restoredBy(t, "", cfg, plain)
		for name, reader := range map[string]struct {
			build    string
			cfg      Config
			snapshot []byte
			want     int64
		}{
			"the same build":              {"first", cfg, compact, 0},
			"another build":               {"second", cfg, compact, 3},
			"another version of the game": {"first", upgraded, compact, 3},
			"unknown builds":              {"", cfg, dump(t, nameless), 3},
		} {
			decoded.Store(0)
			s, err := restoredBy(t, reader.build, reader.cfg, reader.snapshot)
			if err != nil || s.state.Counts().Matches != 3 || decoded.Load() != reader.want {
				t.Errorf("%s decodes %d of %d matches, want %d: %v", name, decoded.Load(), s.state.Counts().Matches, reader.want, err)
			}
		}

		var halt raftgroup.Halt
		if _, err := restoredBy(t, "second", cfg, withNewerSleeper(t, compact)); !errors.As(err, &halt) {
			t.Errorf("a field of a newer build gives %v", err)
		}
		for _, build := range []string{"first", "second"} {
			if _, err := restoredBy(t, build, cfg, compact[:len(compact)-1]); err == nil {
				t.Errorf("the %s build accepts a truncated snapshot", build)
			}
		}
	})
}

// withNewerSleeper adds an unknown field to the first match of a snapshot that has only sleeping ones.
func withNewerSleeper(t *testing.T, snapshot []byte) []byte {
	in, head, first := bytes.NewReader(snapshot), new(tablepb.Shard), new(tablepb.Sleeper)
	if err := errors.Join(protodelim.UnmarshalFrom(in, head), protodelim.UnmarshalFrom(in, first)); err != nil {
		t.Fatal(err)
	}
	first.ProtoReflect().SetUnknown(protowire.AppendVarint(protowire.AppendTag(nil, 999, protowire.VarintType), 1))
	var out bytes.Buffer
	_, _ = protodelim.MarshalTo(&out, head)
	_, _ = protodelim.MarshalTo(&out, first)
	return slices.Concat(out.Bytes(), snapshot[len(snapshot)-in.Len():])
}
