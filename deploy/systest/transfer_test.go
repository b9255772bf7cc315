package systest

import (
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/node/host"
	"teahouse/pkg/game"
)

// TestMatchesFollowCapacity grows one node to three and shrinks to two. The matches spread and gather again, and their players notice
// nothing: not even one who returns with the id of a table that the match has left.
func TestMatchesFollowCapacity(t *testing.T) {
	slow(t)
	t.Parallel()
	oneEach := host.Commit{ShardsPerNode: 1} // six matches then divide evenly over two nodes and over three
	r := newRestoring(t, cluster.Config{Nodes: 1, Data: t.TempDir(), Executable: alias(t, withQuiz), Commit: oneEach})
	ada, gus := r.player("Ada", ""), r.player("Gus", "")
	var matches []*pairing
	positions, deadlines := map[*pairing][]string{}, map[*pairing]int64{}
	for i := range 6 {
		m := r.open([]string{"gomoku", "quiz"}[i%2], 1, ada, gus)
		r.play(m, 3)
		matches, positions[m], deadlines[m] = append(matches, m), r.positions(m), r.listed(ada, m).GetDeadlineUnixMs()
		time.Sleep(time.Second) // attaches are rate limited
	}
	spread := func() (counts []int) {
		byShard := map[game.GroupID]int{}
		for _, m := range matches {
			byShard[game.TableID(r.listed(ada, m).GetTable()).Shard()]++
		}
		for _, n := range byShard {
			counts = append(counts, n)
		}
		return counts
	}

	_, err := r.Add(r.ctx, 2, "")
	r.must(err)
	r.must(r.AwaitRest(r.ctx, nil))
	_, r.state = ready(t, r.Client)
	if got := spread(); !slices.Equal(got, []int{2, 2, 2}) {
		t.Errorf("three shards have %v matches", got)
	}

	r.admin("hold", "on")
	r.admin("retire", "1")
	time.Sleep(time.Second)
	if got := spread(); !slices.Equal(got, []int{2, 2, 2}) {
		t.Errorf("on hold, the shards have %v matches", got)
	}
	r.admin("hold", "off", "--wait")
	r.admin("drain", "node-3", "--shrink", "--wait")
	if got := spread(); !slices.Equal(got, []int{3, 3}) {
		t.Errorf("after the drain, the shards have %v matches", got)
	}
	eventually(t, "the end of the retired shards", func() bool { return !strings.Contains(r.admin("shards"), "retiring") })

	for _, m := range matches {
		listed := r.listed(ada, m)
		if late := time.Duration(listed.DeadlineUnixMs-deadlines[m]) * time.Millisecond; listed.Table == m.id || late < -time.Second || late > patience {
			t.Errorf("the deadline has moved by %v: %v", late, listed)
		}
		if table, _ := gus.started.Load(m.id); table != m.id || listed.RestoredUnixMs != 0 {
			t.Errorf("the players were told of table %v: %v", table, listed)
		}
		r.wantAtFirstTable(m, positions[m])
		r.finish(m)
		time.Sleep(time.Second)
	}
	r.wantSettledOnce(ada, matches...)
}

// wantAtFirstTable checks what the players see at the match's first table, whose shard has closed.
func (r *restoring) wantAtFirstTable(m *pairing, want []string) {
	r.Helper()
	for i, p := range m.players {
		table, err := p.Attach(r.ctx, game.TableID(m.id))
		r.must(err)
		e, err := table.Receive(r.ctx)
		r.must(err)
		if got := position(e.View); got != want[i] {
			r.Errorf("the first table shows\n%s\nwant\n%s", got, want[i])
		}
		table.Detach()
	}
}
