package shard

import (
	"bytes"
	"context"
	"errors"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/shard/guard"
	"teahouse/node/table"
	"teahouse/node/table/tabletest"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/game/typed/typedtest"
	"teahouse/pkg/store"
	"teahouse/pkg/store/storetest"
	"teahouse/pkg/wire/wirepb"
)

// shardOn starts a shard whose replicas have one game each, and share a database. The first replica leads.
func shardOn(t *testing.T, db store.Checkpoints, games ...game.Game) *cluster {
	c := newCluster(t, len(games), func(cfg *Config) {
		cfg.Checkpoints, cfg.Games, games = db, map[string]game.Game{games[0].Name(): games[0]}, games[1:]
	})
	c.lead(0)
	return c
}

func scriptOf(t *testing.T, w *tally) game.Game {
	g, err := script.New(w)
	if err != nil {
		t.Fatal(err)
	}
	return g
}

// beginMatch creates the match tableID(1).
func (c *cluster) beginMatch(g game.Game, players ...uint64) {
	m := createTable(1, "bench", ``, 1, players...)
	m.Game, m.GameVersion, m.Timers = g.Name(), g.Version(), &linkpb.Timers{Correspondence: true}
	c.create(m, false)
	time.Sleep(5 * time.Second)
}

// restoreOrder continues the match tableID(1), as the creation after the given one.
func restoreOrder(seq, after uint64) *linkpb.CreateTable {
	return &linkpb.CreateTable{Table: uint64(tableID(seq)), After: &after, Restores: uint64(tableID(1)), Timers: &linkpb.Timers{Correspondence: true}}
}

func (c *cluster) createReply(r *linkpb.Response) *linkpb.CreateTableReply {
	c.t.Helper()
	c.want(r, wirepb.Code_OK)
	reply := new(linkpb.CreateTableReply)
	if err := proto.Unmarshal(r.GetPayload(), reply); err != nil {
		c.t.Fatal(err)
	}
	return reply
}

// viewAt attaches a player and returns the snapshot.
func (c *cluster) viewAt(seq, player uint64) *wirepb.TableView {
	c.t.Helper()
	c.want(c.call("table.attach", tableID(seq), player, 1, &wirepb.AttachRequest{}), wirepb.Code_OK)
	v, pushes := new(wirepb.TableView), c.pushed(player*100+1)
	if last := pushes[len(pushes)-1]; last.Kind != wirepb.Push_SNAPSHOT || proto.Unmarshal(last.Payload, v) != nil {
		c.t.Fatalf("an attach ends with %v", last.Kind)
	}
	return v
}

func (c *cluster) moveAt(seq uint64, players ...uint64) {
	c.t.Helper()
	for _, player := range players {
		v := c.viewAt(seq, player)
		c.want(c.call("table.move", tableID(seq), player, 1, &wirepb.MoveRequest{Number: v.NextNumber, Prompt: v.Prompt.GetNumber(), Move: []byte("1")}), wirepb.Code_OK)
	}
}

// The checkpoint needs several entries, and the first leader fails between its parts.
func TestRestoreInParts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db, w := storetest.NewMatches(), newTally(1)
		moves, least := 4, 2*partBytes
		if w.noise = 200 << 10; os.Getenv("TEAHOUSE_SLOW") != "" {
			moves, least = 14, raftgroup.MaxEntry // close to what players may use of a hand's record
		}
		old := shardOn(t, db, scriptOf(t, w))
		old.beginMatch(scriptOf(t, w), 1, 2, 3, 4)
		old.moveAt(1, slices.Repeat([]uint64{1, 2, 3, 4}, 4)[:moves]...)
		want := old.viewAt(1, 2).Game
		time.Sleep(2 * time.Second)
		old.close()
		if stored, err := db.Checkpoint(t.Context(), "c", tableID(1)); err != nil || len(stored.State) <= least {
			t.Fatalf("a checkpoint of %d bytes, %v", len(stored.State), err)
		}

		c := shardOn(t, db, scriptOf(t, w), scriptOf(t, w), tabletest.Game{})
		defer c.close()
		time.Sleep(time.Second)
		before, first := c.entryCount(), c.send(0, "cluster.create", 0, 0, 0, restoreOrder(9, 0))
		for c.entryCount() < before+1 {
			time.Sleep(time.Millisecond)
		}
		c.lead(1)
		if r := <-first; r.Code == wirepb.Code_OK {
			t.Fatal("the first leader has finished")
		}
		time.Sleep(time.Second)
		copied := c.newShard(3, nil)
		if err := copied.Restore(bytes.NewReader(dump(t, c.shards[2]))); err != nil || !bytes.Equal(dump(t, copied), dump(t, c.shards[2])) || len(dump(t, copied)) < partBytes {
			t.Fatalf("a snapshot loses the parts: %v", err)
		}
		c.create(restoreOrder(9, 0), false)
		c.create(restoreOrder(9, 0), false)
		c.equal()
		if got := c.viewAt(9, 2).Game; !bytes.Equal(got, want) {
			t.Error("the restored position differs")
		}
		c.moveAt(9, 1)
		c.mu.Lock()
		defer c.mu.Unlock()
		for _, e := range c.entries {
			if len(e.Data) > raftgroup.MaxEntry/2 {
				t.Errorf("an entry has %d bytes", len(e.Data))
			}
		}
	})
}

// A table is lost after it has settled its last hand, but before the match's result is stored. The restored match settles that hand with
// the same hash, and ends once.
func TestRestoredMatchSettlesOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db, g := storetest.NewMatches(), scriptOf(t, newTally(1))
		old := shardOn(t, unfinished{db}, g)
		old.beginMatch(g, 1, 2)
		old.moveAt(1, 1, 2, 1, 2)
		time.Sleep(5 * time.Second)
		old.close()

		c := shardOn(t, db, g)
		defer c.close()
		c.create(restoreOrder(9, 0), false)
		time.Sleep(5 * time.Second)
		key := store.HandKey{Cluster: "c", Table: tableID(1), Hand: 1}
		first, again := old.results.all()[key], c.results.all()[key]
		if first.Archive == nil || first.Hash != again.Hash || len(c.results.all()) != 1 || c.endings(9) != 1 {
			t.Errorf("the hashes %x and %x, and %d endings", first.Hash, again.Hash, c.endings(9))
		}
		if r := c.createReply(c.call("cluster.create", 0, 0, 0, restoreOrder(10, 9))); !r.Refused || !r.Permanent {
			t.Errorf("the restore of a finished match gets %v", r)
		}
	})
}

// unfinished is a database that never stores a match's result.
type unfinished struct{ store.Checkpoints }

func (unfinished) FinishMatch(context.Context, string, store.MatchResult) error {
	return errors.New("down")
}

func TestRestoreOfAPausedMatch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db, w := storetest.NewMatches(), newTally(1)
		old := shardOn(t, db, scriptOf(t, w))
		old.beginMatch(scriptOf(t, w), 1, 2)
		old.moveAt(1, 1)
		w.fail(script.ErrFailed)
		v := old.viewAt(1, 2)
		old.call("table.move", tableID(1), 2, 1, &wirepb.MoveRequest{Number: v.NextNumber, Prompt: v.Prompt.Number, Move: []byte("1")})
		time.Sleep(time.Minute)
		if !old.viewAt(1, 1).Paused {
			t.Fatal("the match is not paused")
		}
		old.close()

		c := shardOn(t, db, scriptOf(t, newTally(1)))
		defer c.close()
		c.create(restoreOrder(9, 0), false)
		if v := c.viewAt(9, 2); v.Paused || time.Duration(v.Prompt.Prompt.LimitMs)*time.Millisecond < game.DefaultCorrespondenceTurn-time.Second {
			t.Errorf("paused %t, with the prompt %v", v.Paused, v.Prompt)
		}
		c.moveAt(9, 2, 1, 2)
		time.Sleep(5 * time.Second)
		c.wantScores(1, 2, 2)
		told, err := table.Retell(c.results.all()[store.HandKey{Cluster: "c", Table: tableID(1), Hand: 1}].Archive, nil)
		if err != nil || !slices.Equal(told.Info.Scores, []int64{2, 2}) {
			t.Errorf("the hand replays as %v, %v", told, err)
		}
	})
}

// A replica without a third-party Go game follows the restored table.
func TestRestoreOfAPinnedMatch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := storetest.NewMatches()
		g, err := guard.Wrap(typedtest.Quiz())
		if err != nil {
			t.Fatal(err)
		}
		old := shardOn(t, db, g)
		old.beginMatch(g, 1, 2)
		old.moveAt(1, 1, 2, 1)
		time.Sleep(2 * time.Second)
		old.close()

		c := shardOn(t, db, g, g, tabletest.Game{})
		defer c.close()
		c.create(restoreOrder(9, 0), false)
		c.moveAt(9, 2, 1, 2)
		time.Sleep(5 * time.Second)
		for n, s := range c.shards {
			if st := s.Status(); st.Diverged+st.Voided != 0 || st.Unsettled != 0 {
				t.Errorf("replica %d: %+v", n, st)
			}
		}
		if len(c.results.all()) != 1 || c.endings(9) != 1 {
			t.Errorf("%d hands are settled", len(c.results.all()))
		}
	})
}

// reading is a database whose checkpoints pass through a function.
type reading struct {
	store.Checkpoints
	through func(context.Context, store.Checkpoint) (store.Checkpoint, error)
}

func (r reading) Checkpoint(ctx context.Context, cluster string, match game.TableID) (store.Checkpoint, error) {
	c, err := r.Checkpoints.Checkpoint(ctx, cluster, match)
	if err != nil {
		return c, err
	}
	return r.through(ctx, c)
}

// A refusal keeps the checkpoint, says why, and lets the creations behind it go ahead.
func TestRestoreRefusals(t *testing.T) {
	whole := func(_ context.Context, c store.Checkpoint) (store.Checkpoint, error) { return c, nil }
	for why, test := range map[string]struct {
		game    game.Game
		through func(context.Context, store.Checkpoint) (store.Checkpoint, error)
	}{
		`n0 does not have the game "tiny"`:              {tabletest.Game{}, whole}, // a Go game of the script's name
		"n0 has version 1 of tiny, and the match needs": {scriptOf(t, newTally(1)), whole},
		"the checkpoint is damaged": {scriptOf(t, newTally(2)), func(_ context.Context, c store.Checkpoint) (store.Checkpoint, error) {
			c.State = c.State[:len(c.State)-1]
			return c, nil
		}},
		"is damaged": {scriptOf(t, newTally(2)), func(context.Context, store.Checkpoint) (store.Checkpoint, error) {
			return store.Checkpoint{}, store.ErrNotFound // its state is missing
		}},
		"deadline exceeded": {scriptOf(t, newTally(2)), func(ctx context.Context, c store.Checkpoint) (store.Checkpoint, error) {
			<-ctx.Done()
			return c, ctx.Err()
		}},
	} {
		synctest.Test(t, func(t *testing.T) {
			db, g := storetest.NewMatches(), scriptOf(t, newTally(2))
			old := shardOn(t, db, g)
			old.beginMatch(g, 1, 2)
			old.close()

			c := shardOn(t, reading{db, test.through}, test.game)
			defer c.close()
			began := time.Now()
			var answers []<-chan *linkpb.Response
			for seq := uint64(1); seq <= 5; seq++ {
				answers = append(answers, c.send(0, "cluster.create", 0, 0, 0, restoreOrder(seq+10, min(seq-1, 1)*(seq+9))))
			}
			live := createTable(16, "bench", ``, 1, 1, 2, 3, 4)
			if c.create(live, false); time.Since(began) > loadWithin+time.Second {
				t.Errorf("%s: a live table has waited for %v", why, time.Since(began))
			}
			for _, answer := range answers {
				if r := c.createReply(<-answer); !r.Refused || r.Permanent || !strings.Contains(r.Why, why) {
					t.Errorf("%v, want %q", r, why)
				}
			}
		})
	}
}
