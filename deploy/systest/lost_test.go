package systest

import (
	"context"
	"slices"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"teahouse/deploy/cluster"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// TestLostShard destroys the quorum of some shards at once. Only then may an operator abandon them, which frees their players. Replicas
// that return later change nothing, and nodes with empty disks rejoin.
func TestLostShard(t *testing.T) {
	slow(t)
	t.Parallel()
	t.Run("they come back", func(t *testing.T) { loseShards(t, false) })
	t.Run("they are wiped", func(t *testing.T) { loseShards(t, true) })
}

func loseShards(t *testing.T, wiped bool) {
	c := start(t, cluster.Config{Nodes: 4, GiveUpAfter: 3 * time.Second})
	ctx := t.Context()
	state, err := c.State(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if err := c.AwaitRest(ctx, nil); err != nil {
		t.Fatal(err)
	}
	now, err := c.Nodes(ctx, nil)
	if err != nil {
		t.Fatal(err)
	}
	dead, lost := doomed(t, now)

	// Seat a player at a table of a shard that is about to be lost.
	sit := func(player *client.Client) *client.Table {
		t.Helper()
		if _, err := player.Join(ctx, &wirepb.JoinRequest{Queue: "practice"}); err != nil {
			t.Fatal(err)
		}
		id, err := player.WaitMatched(ctx)
		if err != nil {
			t.Fatal(err)
		}
		table, err := player.Attach(ctx, id)
		if err != nil {
			t.Fatal(err)
		}
		return table
	}
	var player *client.Client
	var table *client.Table
	for table == nil || !slices.Contains(lost, uint32(table.ID().Shard())) {
		if player, err = client.Dial(ctx, client.Config{Addr: state.Address}); err != nil {
			t.Fatal(err)
		}
		defer player.Close()
		table = sit(player)
	}
	over := make(chan error, 1)
	go func() {
		for {
			if _, err := table.Receive(ctx); err != nil {
				over <- err
				return
			}
		}
	}()

	give := func(shard uint32) error {
		_, err := c.Nodes(ctx, &linkpb.Nodes{Lost: shard})
		return err
	}
	if give(lost[0]) == nil {
		t.Fatal("a shard that works is given up")
	}
	for _, name := range dead {
		if err := c.Kill(ctx, name, syscall.SIGKILL); err != nil {
			t.Fatal(err)
		}
	}
	var starting errgroup.Group
	startAll := func() {
		for _, name := range dead {
			starting.Go(func() error { return c.Start(ctx, name) })
		}
	}
	if wiped { // wiped nodes rejoin one at a time, each once it has its shards
		for _, name := range dead {
			if err := c.Wipe(ctx, name); err != nil {
				t.Fatal(err)
			}
		}
		startAll()
	}
	for _, shard := range lost {
		eventually(t, "a shard that is given up", func() bool { return give(shard) == nil })
		if err := give(shard); err != nil {
			t.Errorf("said again: %v", err)
		}
	}
	if err := <-over; game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_TABLE_GONE {
		t.Errorf("the table ends with %v", err)
	}
	if again := sit(player); slices.Contains(lost, uint32(again.ID().Shard())) {
		t.Error("a new table is on a shard that is lost")
	}

	if !wiped {
		startAll()
	}
	if err := starting.Wait(); err != nil {
		t.Fatal(err)
	}
	late, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	if err := c.AwaitRest(late, nil); err != nil {
		t.Fatal(err)
	}
	if err := c.AwaitHealthy(late); err != nil {
		t.Fatal(err)
	}
	if now, err = c.Nodes(ctx, nil); err != nil {
		t.Fatal(err)
	}
	for _, s := range now.Shards {
		if slices.Contains(lost, s.Group) {
			t.Errorf("shard %d is back", s.Group)
		}
	}
}

// doomed chooses two of four nodes whose loss leaves the coordinator its quorum, and returns the shards that lose theirs.
func doomed(t *testing.T, now operator.Nodes) (dead []string, lost []uint32) {
	t.Helper()
	coordinator := now.Shards[0].Replicas // two of these three nodes must survive
	dead = []string{coordinator[2]}
	for _, n := range now.Nodes {
		if !slices.Contains(coordinator, n.Name) {
			dead = append(dead, n.Name)
		}
	}
	for _, s := range now.Shards[1:] {
		if slices.Contains(s.Replicas, dead[0]) && slices.Contains(s.Replicas, dead[1]) {
			lost = append(lost, s.Group)
		}
	}
	if len(lost) == 0 || len(lost) == len(now.Shards)-1 {
		t.Fatalf("without %v there are %+v", dead, now.Shards)
	}
	return dead, lost
}
