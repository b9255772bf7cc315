package admission

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// maxAsked is the most players in one linkpb.Engaged request.
const maxAsked = 1000

// lookup holds the waiting resumes for which the coordinator must still say whether the player is engaged (has a table, a ticket
// or a room). The token does not contain this, and a client could lie.
type lookup struct {
	unasked []*place
	asking  bool
}

// resume is a waiting resume call: its place in the queue, and its player.
type resume struct {
	place  *place
	player uint64
}

// next returns the resumes to ask the coordinator about now, or nil while a request is in flight.
func (l *lookup) next() (resumes []resume) {
	l.unasked = slices.DeleteFunc(l.unasked, func(p *place) bool { return p.call == nil })
	if l.asking {
		return nil
	}
	for _, p := range l.unasked[:min(len(l.unasked), maxAsked)] {
		resumes = append(resumes, resume{p, p.call.req.Player})
	}
	l.unasked = slices.Delete(l.unasked, 0, len(resumes))
	l.asking = len(resumes) > 0
	return resumes
}

// ask asks the coordinator which players are engaged, and moves their resumes to the engaged lane. If the call fails,
// all count as engaged.
func (g *Gate) ask(resumes []resume) {
	if len(resumes) == 0 {
		return
	}
	m := &linkpb.Engaged{}
	for _, r := range resumes {
		m.Players = append(m.Players, r.player)
	}
	payload, _ := proto.Marshal(m) // cannot fail: the message holds only numbers
	g.up.Call(&linkpb.Request{Method: link.MethodEngaged, Payload: payload}, wirepb.Scope_CLUSTER, func(r *linkpb.Response) {
		reply := &linkpb.Engaged{}
		if r.Code != wirepb.Code_OK || proto.Unmarshal(r.Payload, reply) != nil {
			reply = m
		}
		slices.Sort(reply.Players)
		g.mu.Lock()
		defer g.mu.Unlock()
		g.lookup.asking = false
		for _, r := range resumes {
			if _, found := slices.BinarySearch(reply.Players, r.player); found && r.place.call != nil {
				g.promoteLocked(r.place)
			}
		}
	})
}

func (g *Gate) promoteLocked(p *place) {
	g.lanes[p.class].Remove(p.element)
	p.class, p.call.class = engaged, engaged
	p.element = g.lanes[engaged].PushBack(p)
}
