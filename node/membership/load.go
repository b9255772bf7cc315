package membership

import (
	"context"
	"slices"
	"time"

	"teahouse/node/coordinator/placement"
	"teahouse/node/load"
	"teahouse/node/membership/survey"
	"teahouse/pkg/cluster/link/linkpb"
)

// Load is what a member needs of a load.Service. Surveys carry the reports to it, and the number of nodes wanted back to the members.
type Load interface {
	Surveyed(load.Survey)
	Wanted() *linkpb.Wanted
	Told(*linkpb.Wanted)

	MarkOverloads(placement.Cluster)
	Relieve(ctx context.Context, c placement.Cluster, members uint64, mayCopy bool) placement.Step
	RefuseShrink(remain int) string
	Describe(*linkpb.NodesReply)
}

// forLoad returns a survey of the members as package load takes it.
func (h *health) forLoad(members *linkpb.Members, replies map[string]*linkpb.ReplicasReply) load.Survey {
	h.mu.Lock()
	defer h.mu.Unlock()
	s := load.Survey{Replies: replies, Reports: survey.Reports(replies), Gone: make(map[string]time.Duration)}
	for _, m := range members.GetMembers() {
		s.Gone[m.Name] = h.seen.Gone(time.Now(), m.Name)
	}
	return s
}

// refuseOverload says why the other members cannot carry the players of a node that is to be drained, or returns "".
func refuseOverload(l Load, drain string, members *linkpb.Members, silent []string) string {
	if slices.Contains(silent, drain) { // the others carry them already
		return ""
	}
	remain := 0
	for _, m := range members.GetMembers() {
		remain += truth(m.Name != drain && !m.Draining && !m.Stopped && !slices.Contains(silent, m.Name))
	}
	return l.RefuseShrink(remain)
}
