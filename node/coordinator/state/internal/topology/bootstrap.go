package topology

import (
	"cmp"
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/ring"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	MaxLed      = 8  // limit on the shards that one node leads
	MaxReplicas = 5  // limit on the replicas of one Raft group
	maxHosted   = 24 // soft limit on the shard replicas on one node
)

// Bootstrap gives a new cluster its id, members and shards.
func (t *Topology) Bootstrap(b *coordpb.Birth) game.Code {
	members := slices.Clone(b.GetMembers())
	slices.SortFunc(members, byName)
	shards, err := placeShards(members, int(b.GetLedShards()), int(b.GetReplicas()))
	if err != nil || b.GetCluster() == "" {
		return wirepb.Code_BAD_REQUEST
	}
	t.cluster, t.shards = b.GetCluster(), shards
	t.members = proto.CloneOf(&linkpb.Members{Number: max(1, b.GetLogMs()), Members: members, Shards: uint32(len(shards)), Level: b.GetLevel()})
	t.viewChanged, t.listChanged = true, true
	return wirepb.Code_OK
}

// placeShards gives each member led shards to lead by preference, with its ring successors as the
// other replicas. Equal members give equal shards.
func placeShards(members []*linkpb.Member, led, replicas int) ([]*Shard, error) {
	if len(members) == 0 || led < 1 || led > MaxLed || replicas < 1 || replicas > MaxReplicas {
		return nil, fmt.Errorf("%d members, %d led shards, %d replicas", len(members), led, replicas)
	}
	var onRing []ring.Member
	servers := make(map[string]bool)
	for _, m := range members {
		if m.GetServer() == "" || servers[m.GetServer()] {
			return nil, fmt.Errorf("server id %q of %q is empty or taken", m.GetServer(), m.GetName())
		}
		servers[m.GetServer()] = true
		onRing = append(onRing, ring.Member{Name: m.GetName(), Weight: int(m.GetWeight()), Zone: m.GetZone()})
	}
	r, err := ring.New(onRing)
	if err != nil {
		return nil, err
	}
	// The shards that a member leads are counted first, so that there is always room for them.
	hosted := make(map[string]int)
	for _, m := range members {
		hosted[m.GetName()] = led
	}
	var shards []*Shard
	for range led {
		for _, m := range members {
			sh := &Shard{id: game.GroupID(len(shards) + 1), replicas: []string{m.GetName()}}
			others := r.SuccessorsOf(m.GetName(), uint64(sh.id), len(members)-1)
			// A member that hosts the maximum comes last but can be chosen if no other is left: a
			// shard that lacks a replica would be worse than a node with one shard too many.
			slices.SortStableFunc(others, func(a, b string) int {
				return cmp.Compare(max(hosted[a], maxHosted-1), max(hosted[b], maxHosted-1))
			})
			for _, name := range others[:min(len(others), replicas-1)] {
				hosted[name]++
				sh.replicas = append(sh.replicas, name)
			}
			shards = append(shards, sh)
		}
	}
	return shards, nil
}
