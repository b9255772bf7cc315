package handover

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/membership/hosting"
	"teahouse/node/membership/leadership"
	"teahouse/node/membership/roster"
	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	// offerTimeout bounds one cluster.offer call.
	offerTimeout = 300 * time.Millisecond
	// holdsAfter is how long a gateway's link must be back after a break before it speaks for a follower.
	holdsAfter = 2 * time.Second
	// stalledTooLong is how long the log store may go without finishing a write before this node declines to lead.
	stalledTooLong = 100 * time.Millisecond
)

// The codes with which an up-to-date replica declines cluster.offer.
const (
	offerLacksGame    = wirepb.Code_NOT_OFFERED
	offerLacksLink    = wirepb.Code_NOT_FOUND
	offerIncompatible = wirepb.Code_RULES_INVALID
)

// Describe returns the facts about this node as the leader of a group.
func (l *Leaderships) Describe(group game.GroupID) *linkpb.Yield {
	own := l.cfg.Describe()
	own.Gateways = l.gateways(group)
	s := &linkpb.Standing{
		CutOff: l.cfg.Contact.CutOff(), SlowDisk: l.cfg.DiskWatch.Slow(), Probation: l.cfg.Probation.Has(l.cfg.Name), KeepsLosing: l.tenures.keepsLosing(),
		Work: own.Standing.GetWork(), FullDisk: own.Standing.GetFullDisk(),
	}
	if sh := l.cfg.Groups.Shard(group); sh != nil {
		running, paused := sh.Unplayable()
		s.LacksTables, s.LacksPaused, s.Incompatible = uint32(running), uint32(paused), l.cfg.Groups.Incompatible()
	}
	own.Standing = s
	return own
}

// gateways returns the gateways that have a link to this node. A very lossy link is up for a moment now and then, so a follower leaves
// out those that have just returned, unless it has no other.
func (l *Leaderships) gateways(group game.GroupID) []string {
	linked := l.cfg.Ingress.Gateways()
	if l.cfg.Groups.ServingSince(group) != 0 {
		return withReturning(linked, l.cfg.Contacts.List(nil), l.cfg.Transport.Pauses().Within(holdsAfter))
	}
	held := slices.DeleteFunc(slices.Clone(linked), func(name string) bool { return l.cfg.Contacts.Relinked(peer.RoleGateway, name, holdsAfter) })
	if len(held) == 0 {
		return linked
	}
	return held
}

// withReturning adds the gateways that a leader has lost through its own recent pause, because they are connecting again.
func withReturning(linked []string, contacts []link.Contact, paused time.Duration) []string {
	if paused == 0 {
		return linked
	}
	for _, c := range contacts {
		heardLately := time.Duration(c.SinceMS)*time.Millisecond < paused+holdsAfter
		if c.Role == peer.RoleGateway && heardLately && !slices.Contains(linked, c.Name) {
			linked = append(linked, c.Name)
		}
	}
	return linked
}

// replica returns the facts about a node that has described itself, and takes ownership of that description.
func (l *Leaderships) replica(group game.GroupID, name string, said *linkpb.Yield) leadership.Replica {
	if said.Standing == nil { // the node has not answered
		said.Standing = &linkpb.Standing{}
	}
	said.Standing.Probation = said.Standing.Probation || l.cfg.Probation.Has(name)
	return leadership.Replica{Name: name, Yield: said, Preferred: l.cfg.Groups.Preferred(group) == name}
}

// facts returns the facts about a group, without its other replicas.
func (l *Leaderships) facts(group game.GroupID, leader string, said *linkpb.Yield) leadership.Group {
	v := l.cfg.Groups.View()
	g := leadership.Group{Leader: l.replica(group, leader, said), Signs: group == game.Coordinator, Voters: [][]string{v.Voters}}
	for _, s := range v.Shards {
		g.Voters = append(g.Voters, s.Replicas)
	}
	return g
}

// target is another voter of a group that this node leads.
type target struct {
	leadership.Replica
	server raftgroup.ServerID
	answer game.Code // to cluster.offer
}

// request is a node's cluster.yield.
type request struct {
	from string
	said *linkpb.Yield
}

// targets collects the facts about the voters that acknowledge entries and are not shutting down. asked may be zero.
func (l *Leaderships) targets(ctx context.Context, group *raftgroup.Group, asked request) (all []target) {
	st, id := group.Status(), game.GroupID(group.ID())
	own := l.Describe(id)
	var mu sync.Mutex
	var asking sync.WaitGroup
	for name, server := range roster.Servers(l.cfg.Groups.View().Members) {
		matched, answers := st.Matched[server]
		if server == l.cfg.Server || !answers || !hosting.Votes(st, server) {
			continue
		}
		asking.Go(func() {
			t := l.examine(ctx, id, name, own, asked)
			t.server, t.Matched = server, matched
			if t.Asks { // it has checked how much it has applied, and may be too far away to answer an offer in time
				t.Ready = matched+hosting.MaxLag >= st.LastIndex
			}
			mu.Lock()
			defer mu.Unlock()
			if t.answer != wirepb.Code_SHUTTING_DOWN {
				all = append(all, t)
			}
		})
	}
	asking.Wait()
	return all
}

// examine asks a node for its facts.
func (l *Leaderships) examine(ctx context.Context, group game.GroupID, name string, own *linkpb.Yield, asked request) target {
	said, answer := new(linkpb.Yield), wirepb.Code_OK
	if err := l.offer(ctx, name, group, own, said); err != nil {
		answer = game.CodeOf(err, wirepb.Code_UNAVAILABLE)
	}
	switch {
	case proto.Size(said) > 0:
	case name == asked.from:
		said = asked.said
	default:
		said.Gateways = own.Gateways
	}
	l.compareWorkOf(said)
	t := target{Replica: l.replica(group, name, said), answer: answer}
	t.Asks = name == asked.from
	t.Ready = answer == wirepb.Code_OK || answer == offerLacksGame || answer == offerLacksLink || answer == offerIncompatible
	return t
}

func (l *Leaderships) compareWorkOf(said *linkpb.Yield) {
	for _, work := range said.Standing.GetWork() {
		l.cfg.CompareWork(work)
	}
}

// offer asks a node whether it could lead a group at once, or host a replica of it; nil means yes. The node describes itself in answer.
func (l *Leaderships) offer(ctx context.Context, to string, group game.GroupID, what, answer *linkpb.Yield) error {
	payload, err := proto.Marshal(what)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, l.cfg.Transport.Stretch(offerTimeout))
	defer cancel()
	r, err := l.cfg.Peers.Ask(ctx, to, &linkpb.Request{Method: link.MethodOffer, Group: uint32(group), Payload: payload})
	if err != nil {
		return err
	}
	return errors.Join(service.Refusal(link.MethodOffer, r), proto.Unmarshal(r.Payload, answer))
}

// HandleOffer handles cluster.offer. Only the node itself knows how much of the group's log it has applied and to
// which gateways it has links.
func (l *Leaderships) HandleOffer(from string, req *linkpb.Request) *linkpb.Response {
	m, id := new(linkpb.Yield), game.GroupID(req.Group)
	if err := proto.Unmarshal(req.Payload, m); err != nil {
		return &linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: err.Error()}
	}
	if m.Members != 0 {
		if why := l.cfg.Groups.Unprepared(id, m.Members); why != "" {
			return &linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: why}
		}
		return &linkpb.Response{}
	}
	group, ok := l.cfg.Raft.Group(raftgroup.GroupID(id))
	if !ok {
		return &linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: "no such group here"}
	}
	l.compareWorkOf(m)
	own := l.replica(id, l.cfg.Name, l.Describe(id))
	r := service.OK(own.Yield)
	r.Code, r.Detail = l.answerOffer(group.Status(), l.facts(id, from, m), own)
	return r
}

func (l *Leaderships) answerOffer(st raftgroup.Status, g leadership.Group, own leadership.Replica) (code game.Code, detail string) {
	g.Others = []leadership.Replica{own}
	switch {
	case l.leaving.Load():
		return wirepb.Code_SHUTTING_DOWN, "this node is leaving as well"
	case st.Halted != "":
		return wirepb.Code_UNAVAILABLE, "it is halted"
	case !hosting.Votes(st, l.cfg.Server):
		return wirepb.Code_UNAVAILABLE, "it is not a voter"
	case !l.catchUp.keepsUp(st):
		return wirepb.Code_UNAVAILABLE, "it has not applied all entries yet"
	case l.cfg.DiskWatch.StalledFor() > l.cfg.Transport.Stretch(stalledTooLong):
		return wirepb.Code_UNAVAILABLE, "its log store is stalled"
	case own.Standing.Incompatible:
		return offerIncompatible, "its build of a game cannot continue a running table"
	case leadership.LosesGateway(g, own):
		return offerLacksLink, "it lacks a link to a gateway"
	case own.Standing.LacksTables+own.Standing.LacksPaused > 0:
		return offerLacksGame, "it lacks the game version of a running table"
	}
	return wirepb.Code_OK, ""
}

// UnpreparedMember names a wanted member that cannot be added to the group yet, with the reason; "" = there is none.
func (l *Leaderships) UnpreparedMember(ctx context.Context, group *raftgroup.Group, want []raftgroup.Member, members *linkpb.Members) string {
	st := group.Status()
	if !st.Leading {
		return "" // Group.Align will report that this node does not lead
	}
	for name, server := range roster.Servers(members) {
		wanted := slices.ContainsFunc(want, func(m raftgroup.Member) bool { return m.ID == server })
		if !wanted || slices.ContainsFunc(st.Members, func(m raftgroup.Member) bool { return m.ID == server }) {
			continue
		}
		if err := l.offer(ctx, name, game.GroupID(group.ID()), &linkpb.Yield{Members: members.GetNumber()}, new(linkpb.Yield)); err != nil {
			return fmt.Sprintf("%s: %v", name, err)
		}
	}
	return ""
}
