package systest

import (
	"fmt"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// TestOutagesCostMatchesNoTime takes away the only gateway, then the coordinator's quorum while a shard keeps its own. Then an operator
// pauses the matches across a restart, and adds time.
func TestOutagesCostMatchesNoTime(t *testing.T) {
	slow(t)
	t.Parallel()
	const outage = 6 * time.Second
	r := newRestoring(t, cluster.Config{Nodes: 4, Gateways: 1})
	r.must(r.AwaitRest(r.ctx, nil))
	nodes, err := r.Nodes(r.ctx, nil)
	r.must(err)
	voters, shard := coordinatorMajority(t, nodes)
	ada, gus := r.player("Ada", ""), r.player("Gus", "")
	m := new(pairing)
	for n := 0; uint32(game.TableID(m.id).Shard()) != shard; n++ {
		opened, err := operate(t, r.state).OpenTable(r.ctx, operator.TableOrder{
			Key: fmt.Sprint(n), Game: "gomoku", Players: []string{fmt.Sprint(uint64(ada.Player())), fmt.Sprint(uint64(gus.Player()))},
			Correspondence: true, TurnLimit: "10m",
		})
		r.must(err)
		m.id = uint64(opened.Table)
	}
	await := func(state wirepb.Match_State) (deadline time.Time) {
		eventually(t, fmt.Sprint("a match that is ", state), func() bool {
			list, _ := ada.Matches(r.ctx)
			i := slices.IndexFunc(list.GetMatches(), func(listed *wirepb.Match) bool { return listed.Id == m.id && listed.State == state })
			if i >= 0 {
				deadline = time.UnixMilli(list.Matches[i].DeadlineUnixMs)
			}
			return i >= 0 && (state == wirepb.Match_PAUSED) == (deadline.UnixMilli() == 0)
		})
		return deadline
	}
	postpones := func(what string, least time.Duration, f func()) {
		before := await(wirepb.Match_OPEN)
		f()
		if by := await(wirepb.Match_OPEN).Sub(before); by < least {
			t.Errorf("%s has postponed the deadline by %v, want %v", what, by, least)
		}
	}
	without := func(names ...string) func() {
		return func() {
			for _, name := range names {
				r.must(r.Kill(r.ctx, name, syscall.SIGKILL))
			}
			time.Sleep(2 * outage) // long enough to be noticed: an idle leader checks for outages every six seconds
			for _, name := range names {
				r.must(r.Start(r.ctx, name))
			}
			_, r.state = ready(t, r.Client)
		}
	}
	postpones("the gateway's outage", outage, without("gateway-1"))
	postpones("the coordinator's outage", outage, without(voters...))
	postpones("added time", time.Hour-time.Second, func() { r.admin("matches", "add-time", "1h") })
	postpones("a pause", time.Second, func() {
		r.admin("matches", "pause")
		await(wirepb.Match_PAUSED)
		r.must(r.Kill(r.ctx, cluster.Everything, syscall.SIGKILL))
		r.must(r.Start(r.ctx, cluster.Everything))
		_, r.state = ready(t, r.Client)
		await(wirepb.Match_PAUSED)
		time.Sleep(time.Second)
		r.admin("matches", "resume")
	})
	eventually(t, "the audit log", func() bool {
		log := r.admin("audit")
		return strings.Contains(log, "matches add-time 1h") && strings.Contains(log, "matches resume")
	})
}

// coordinatorMajority returns two of the coordinator's three voters, and a shard that keeps its quorum without them.
func coordinatorMajority(t *testing.T, nodes operator.Nodes) (voters []string, shard uint32) {
	all := nodes.Shards[0].Replicas
	for _, s := range nodes.Shards[1:] {
		outside := slices.DeleteFunc(slices.Clone(all), func(name string) bool { return slices.Contains(s.Replicas, name) })
		inside := slices.DeleteFunc(slices.Clone(all), func(name string) bool { return !slices.Contains(s.Replicas, name) })
		if len(outside) == 1 {
			return []string{outside[0], inside[0]}, s.Group
		}
	}
	t.Fatalf("every shard is on the voters %v", all)
	return nil, 0
}
