package simulate

import (
	"maps"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/placement"
	"teahouse/node/membership/roster"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// first is the number of initial nodes.
const first = 3

// giveUpAfter is how long a node must be down to be evicted. Some nodes return after that.
const giveUpAfter = 1500 * time.Millisecond

// membership is a node's membership work, modelled on node/host: it follows the coordinator's view and, as the coordinator's leader,
// executes the planner's steps. The decisions come from production code: the planner, the coordinator and raftgroup.NextChange.
type membership struct {
	view    coordinator.View // the view last acted on
	newest  coordinator.View
	behind  bool // the newest view has not been acted on yet
	surplus map[raftgroup.GroupID]int

	health   placement.Health
	records  []placement.Record // node health records last received from the coordinator's leader
	roll     *roster.Roll
	asking   map[game.GroupID]bool // groups with an align request from this node in flight
	aligning map[game.GroupID]bool // groups whose membership this node is changing
	rests    bool                  // the planner has nothing to do
	next     string                // the planner's current action or reason for waiting
}

func (n *node) server() raftgroup.ServerID { return raftgroup.ServerID(n.name + ".1") }

// replica returns the node's replica of a group, or nil.
func (n *node) replica(id game.GroupID) *replica {
	for _, r := range n.replicas {
		if r.g.id == id {
			return r
		}
	}
	return nil
}

// keep returns the node's replica of a group, and creates an empty one if necessary.
func (n *node) keep(id game.GroupID) *replica {
	r := n.replica(id)
	if r == nil {
		g := n.w.group(id)
		r = &replica{g: g, n: n}
		g.replicas, n.replicas = append(g.replicas, r), append(n.replicas, r)
	}
	return r
}

// startMembership starts the node's membership work.
func (n *node) startMembership() {
	n.membership = membership{roll: new(roster.Roll), surplus: map[raftgroup.GroupID]int{}, asking: map[game.GroupID]bool{}, aligning: map[game.GroupID]bool{}}
	n.release()
	n.arrange()
	if !n.member {
		n.join()
	}
}

// join retries the join request until the coordinator accepts it.
func (n *node) join() {
	m := &linkpb.Join{Name: n.name, Server: string(n.server()), Fresh: true, Versions: &linkpb.Versions{MinLevel: 1, MaxLevel: versions.Levels().Max}}
	for _, name := range slices.Sorted(maps.Keys(n.w.book.games)) {
		m.Versions.Games = append(m.Versions.Games, &linkpb.GameVersion{Name: name, Newest: n.w.book.games[name].Version()})
	}
	n.ask(game.Coordinator, link.MethodJoin, m, new(linkpb.JoinReply), func(err error) {
		if n.member = err == nil; !n.member {
			n.after(100*time.Millisecond, n.join)
		}
	})
}

// ask sends a request to a group's leader and decodes the answer.
func (n *node) ask(id game.GroupID, method string, m, answer proto.Message, done func(error)) {
	payload, err := proto.Marshal(m)
	if err != nil {
		panic(err)
	}
	n.call(id, &linkpb.Request{Method: method, Group: uint32(id), Payload: payload}, time.Second, func(r *linkpb.Response, err error) {
		if err == nil {
			err = proto.Unmarshal(r.Payload, answer)
		}
		done(err)
	})
}

// follow starts the replicas that the view assigns to the node, and stops the reachable nodes that it lists as retired.
func (n *node) follow(v coordinator.View) {
	n.view = v
	for _, o := range n.w.nodes {
		if slices.Contains(v.Members.GetRetired(), string(o.server())) && !o.gone && !n.w.isCut(n.name, o.name) {
			n.w.after(n.w.delay(), func() { n.w.dismissed(o) }) // the retired node learns of its removal after a network delay
		}
	}
	if r := n.replicas[0]; !r.runs && v.KeptBy(n.name, false) {
		r.restart()
	}
	for _, s := range v.Shards {
		if n.shards[s.ID] != nil || !s.KeptBy(n.name, slices.Contains(n.disk(), raftgroup.GroupID(s.ID))) {
			continue
		}
		var members []raftgroup.Member
		for _, server := range s.First {
			if !strings.HasSuffix(server, ".1") { // a bare node name stands for the server id that the node had at bootstrap
				server += ".1"
			}
			members = append(members, raftgroup.Member{ID: raftgroup.ServerID(server), Voter: true})
		}
		r := n.keep(s.ID)
		r.begin(members)
		n.bootShard(r)
		r.stepper.soon()
	}
}

// disk lists the groups of which the node's disk has a replica.
func (n *node) disk() (ids []raftgroup.GroupID) {
	for _, r := range n.replicas {
		if r.runs || len(r.log) > 0 || r.snapshot != nil {
			ids = append(ids, raftgroup.GroupID(r.g.id))
		}
	}
	return ids
}

// release deletes replicas that are no longer assigned to the node, after three consecutive checks agree.
func (n *node) release() {
	defer n.after(n.w.poll(300*time.Millisecond+n.w.tendDelay), n.release)
	surplus := n.view.Surplus(n.disk(), n.name)
	maps.DeleteFunc(n.surplus, func(id raftgroup.GroupID, _ int) bool { return !slices.Contains(surplus, id) })
	for _, id := range surplus {
		if n.surplus[id]++; n.surplus[id] < 3 {
			continue
		}
		delete(n.surplus, id)
		r := n.replica(game.GroupID(id))
		n.w.tracef("%s deletes its replica of group %d", n.name, id)
		n.w.reach("a node deletes its replica of a shard", id != raftgroup.Coordinator)
		if r.forget(); id == raftgroup.Coordinator {
			n.coord.Forget()
		}
		delete(n.shards, r.g.id)
		if a := n.announced[uint32(id)]; a != nil {
			n.announce(r.g.id, a.Term, true)
		}
	}
}

// arrange drives the groups' membership changes while the node leads the coordinator.
func (n *node) arrange() {
	defer n.after(n.w.poll(n.w.between(80*time.Millisecond, 120*time.Millisecond)+n.w.tendDelay), n.arrange)
	if !n.replicas[0].leading || n.announced[0] == nil {
		n.health, n.rests = placement.Health{}, false
		return
	}
	v := n.coord.View()
	for _, g := range v.Changing() {
		n.step(g.ID, v, func(r *linkpb.AlignReply) {
			if r.Done {
				n.coord.Arranged(g.ID, g.Number, func(*linkpb.Response) {})
				n.replicas[0].stepper.soon()
			}
		})
	}
	n.plan(v, 0)
}

// step asks a group's leader to make the next membership change.
func (n *node) step(id game.GroupID, v coordinator.View, done func(*linkpb.AlignReply)) {
	if n.asking[id] {
		return
	}
	n.asking[id] = true
	answer := new(linkpb.AlignReply)
	n.ask(id, link.MethodAlign, &linkpb.Align{Members: v.Members.GetNumber()}, answer, func(err error) {
		if n.asking[id] = false; err == nil {
			done(answer)
		}
	})
}

// plan runs one planner step. idle is a retiring shard that has nothing left to do, or 0.
func (n *node) plan(v coordinator.View, idle game.GroupID) {
	w, st, reports := n.w, n.answering(), n.survey()
	var seen []placement.Sight
	for _, m := range v.Members.GetMembers() {
		id := raftgroup.ServerID(m.Server)
		matched, answers := st.Matched[id]
		seen = append(seen, placement.Sight{
			Name: m.Name, Draining: m.Draining, Report: reports[m.Name], Gone: !answers && !w.registered(m.Name),
			Answers: reports[m.Name] != nil && (id == st.Leader || answers && matched+64 >= st.LastIndex),
		})
	}
	cluster, number := n.coord.Planned()
	for i, s := range cluster.Shards {
		cluster.Shards[i].Leaderless = !n.knowsLeader(s.ID)
	}
	n.health.Inherited, n.health.MaxProbation = n.records, w.giveUpAfter
	n.health.Look(w.clock(), seen)
	n.share(n.health.Records(), reports)
	n.health.Assess(&cluster, w.giveUpAfter)
	if lost := n.health.Lost(w.clock(), w.giveUpAfter); lost != "" {
		w.tracef("%s is given up", lost)
		w.book.givenUp(lost, v)
		n.coord.Tend(&coordpb.Tend{Node: lost, Drain: new(true)}, func(*linkpb.Response) {})
	}
	for i, s := range cluster.Shards {
		if id := game.GroupID(s.ID); s.Retiring && s.Tables == 0 && id != idle {
			cluster.Shards[i].Tables = 1
			n.step(id, v, func(r *linkpb.AlignReply) {
				if r.Done && !r.Busy {
					n.plan(n.coord.View(), id)
				}
			})
		}
	}
	step := placement.Next(cluster)
	n.rests, n.next = step.Empty() && step.Why == "" && len(v.Changing()) == 0 && !slices.ContainsFunc(cluster.Members, onProbation), step.Why
	if step.Empty() {
		return
	}
	w.tracef("the planner, for list %d: %+v", number, step)
	n.after(w.delay(), func() { // if the process is paused meanwhile, the step is submitted much later
		n.coord.Arrange(step, number, func(r *linkpb.Response) {
			if r.Code == wirepb.Code_BAD_REQUEST {
				w.book.violate("the planner's step does not fit the cluster: %+v", step)
			}
		})
		n.replicas[0].stepper.soon()
	})
}

func onProbation(m placement.Member) bool { return m.Fit && m.Probation != "" }

// aligned makes one membership change in a group that this node leads.
func (n *node) aligned(req *linkpb.Request, reply func(*linkpb.Response)) {
	m := &linkpb.Align{}
	r, v := n.replica(game.GroupID(req.Group)), n.newest
	if err := proto.Unmarshal(req.Payload, m); err != nil || r == nil || !r.leading || v.Members.GetNumber() < m.Members {
		reply(notLeader())
		return
	}
	want := v.Wanted(r.g.id)
	for _, s := range want { // a new member must have the current member list, and run a replica that it will not delete
		o := r.g.replica(s.ID)
		if !r.conf().has(s.ID) && (o == nil || !o.live() || !r.reaches(o) || !o.n.keeps(r.g.id, v.Members.GetNumber())) {
			reply(notLeader())
			return
		}
	}
	if n.aligning[r.g.id] {
		reply(notLeader())
		return
	}
	n.aligning[r.g.id] = true
	term := r.term
	n.after(n.w.delay(), func() {
		n.aligning[r.g.id] = false
		if r.term != term {
			reply(notLeader())
			return
		}
		c, err := r.change(want)
		if err != nil || len(want) == 0 {
			reply(notLeader())
			return
		}
		if o := r.g.replica(c.Server); c.Kind == raftgroup.MoveLeader && o != nil {
			n.w.reach("a leader that is to leave gives the lead away", o.elect())
		}
		out := &linkpb.AlignReply{Done: c.Kind == raftgroup.NoChange}
		if s := n.shards[r.g.id]; s != nil {
			st := s.Status()
			out.Busy = st.Tables > 0 || st.Matches > 0 || st.Unsettled > 0 || st.Waiting > 0
		}
		payload, err := proto.Marshal(out)
		if err != nil {
			panic(err)
		}
		reply(&linkpb.Response{Payload: payload})
	})
}

// keeps reports whether the node has acted on the member list with this number, or a later one, and runs a replica of the
// group that it will not delete.
func (n *node) keeps(id game.GroupID, members uint64) bool {
	return n.view.Members.GetNumber() >= members && n.replica(id).runs && len(n.view.Surplus([]raftgroup.GroupID{raftgroup.GroupID(id)}, n.name)) == 0
}
