package state

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/ring"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

// birth starts the cluster. Only the first birth has an effect.
func (s *State) birth(b *coordpb.Birth, e *Effects) Result {
	if s.cluster != "" {
		return Result{}
	}
	members := slices.Clone(b.GetMembers())
	slices.SortFunc(members, func(a, b *linkpb.Member) int { return strings.Compare(a.GetName(), b.GetName()) })
	shards, err := placeShards(members, int(b.GetLedShards()), int(b.GetReplicas()))
	if err != nil || b.GetCluster() == "" {
		return Result{Code: wirepb.Code_BAD_REQUEST}
	}
	s.cluster = b.GetCluster()
	if b.GetLogMs() > s.now { // a cluster of this id was there before, and the database knows its players
		s.now = b.GetLogMs()
		s.lastPlayer = s.now * perMillisecond
		s.lastTicket, s.lastEpoch = s.lastPlayer, s.lastPlayer
		s.revoked.Reach(s.now) // gateways that run on ask for those behind the last that they know
	}
	s.members = proto.CloneOf(&linkpb.Members{Number: max(1, b.GetLogMs()), Members: members, Shards: uint32(len(shards)), Level: b.GetLevel()})
	s.shards = shards
	e.Viewed = true
	return Result{}
}

// placeShards gives each member led shards to lead by preference, with its ring successors as the
// other replicas. Equal members give equal shards.
func placeShards(members []*linkpb.Member, led, replicas int) ([]*shard, error) {
	if len(members) == 0 || led < 1 || led > maxLed || replicas < 1 || replicas > maxReplicas {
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
	kept := make(map[string]int)
	for _, m := range members {
		kept[m.GetName()] = led
	}
	var shards []*shard
	for range led {
		for _, m := range members {
			sh := &shard{id: game.GroupID(len(shards) + 1), replicas: []string{m.GetName()}}
			others := r.SuccessorsOf(m.GetName(), uint64(sh.id), len(members)-1)
			// A member that keeps the maximum comes last but can be chosen if no other is left: a
			// shard that lacks a replica would be worse than a node with one shard too many.
			slices.SortStableFunc(others, func(a, b string) int {
				return cmp.Compare(max(kept[a], maxReplicate-1), max(kept[b], maxReplicate-1))
			})
			for _, name := range others[:min(len(others), replicas-1)] {
				kept[name]++
				sh.replicas = append(sh.replicas, name)
			}
			shards = append(shards, sh)
		}
	}
	return shards, nil
}

// tookOver applies the new leader's settings.
func (s *State) tookOver(t *coordpb.TookOver) Result {
	if !validSettings(t.GetSettings()) {
		return Result{Code: wirepb.Code_BAD_REQUEST}
	}
	next := proto.CloneOf(t.GetSettings())
	if own := s.settings.GetQueues(); s.allows(versions.Presence) && haveChoices(own) {
		next = withQueues(next, own)
	}
	s.settings = next
	s.forget()
	return Result{}
}

// haveChoices reports whether queues say what players may choose, as they do from level 2 on.
func haveChoices(queues []*coordpb.Queue) bool {
	return len(queues) > 0 && len(queues[0].GetStakes()) > 0
}

// withQueues returns the settings with other queues; snapshots share the old ones.
func withQueues(s *coordpb.Settings, queues []*coordpb.Queue) *coordpb.Settings {
	next := proto.CloneOf(s)
	next.Queues = proto.CloneOf(&coordpb.Queues{Queues: queues}).GetQueues()
	return next
}

// validSettings reports whether the state machine can work with the settings.
func validSettings(s *coordpb.Settings) bool {
	if s == nil || s.GetSeats() < 1 || s.GetSeats() > MaxSeats || len(s.GetQueues()) > maxQueues {
		return false
	}
	for _, d := range s.GetGames() {
		if slices.ContainsFunc(d.GetTeams(), func(team uint32) bool { return team < 1 || team > game.MaxSeats }) {
			return false
		}
	}
	names := make(map[string]bool)
	for _, q := range s.GetQueues() {
		if q.GetName() == "" || len(q.GetModes()) == 0 || names[q.GetName()] {
			return false
		}
		names[q.GetName()] = true
		mostHands := uint32(maxHands)
		if slices.ContainsFunc(q.GetModes(), openEnded) {
			mostHands = game.MaxRoundHands
		}
		if !validChoices(q.GetStakes(), maxStake) || !validChoices(q.GetHands(), mostHands) {
			return false
		}
		for _, m := range q.GetModes() {
			if m.GetSeats() > game.MaxSeats || m.GetMinSeats() > m.GetSeats() {
				return false
			}
		}
	}
	return true
}

// queueSettings returns the settings of the named queue, or nil.
func (s *State) queueSettings(name string) *coordpb.Queue {
	for _, q := range s.settings.GetQueues() {
		if q.GetName() == name {
			return q
		}
	}
	return nil
}
