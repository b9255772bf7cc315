package coordinator

import (
	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// MaxWho limits the players in one cluster.who request.
const MaxWho = 1000

// Fetch answers cluster.fetch without a log entry. A deposed leader may return stale data, which the caller detects by the member
// list and revocation numbers.
func (c *Coordinator) Fetch(m *coordpb.Fetch) *linkpb.Response {
	if !c.leads() {
		return &linkpb.Response{Code: wirepb.Code_NOT_LEADER}
	}
	out := &coordpb.FetchReply{PublicQueues: c.PublicQueues()}
	if v := c.View(); v.Members.GetNumber() > m.GetMembers() {
		out.View = v.Message
	}
	c.mu.Lock()
	out.Revoked = c.state.Revocations(m.GetRevoked())
	c.mu.Unlock()
	return encoded(out)
}

// PublicQueues lists the timed queues that match players with each other, as this replica knows them.
func (c *Coordinator) PublicQueues() (names []string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, q := range c.state.Queues(c.cfg.Queues) {
		if !q.GetAlone() && !q.GetUntimed() {
			names = append(names, q.GetName())
		}
	}
	return names
}

// who returns the names and tables of some players.
func (c call) who(m *coordpb.Who) *linkpb.Response {
	if len(m.GetPlayers()) > MaxWho {
		return &linkpb.Response{Code: wirepb.Code_BAD_REQUEST}
	}
	out := new(coordpb.WhoReply)
	for _, id := range m.GetPlayers() {
		p := c.Who(game.PlayerID(id))
		one := &coordpb.WhoReply_Player{Name: p.Name, Table: uint64(p.Table), Unwatched: p.Unwatched, Room: p.Room}
		for _, kicked := range p.Kicked {
			one.Kicked = append(one.Kicked, uint64(kicked))
		}
		out.Players = append(out.Players, one)
	}
	return encoded(out)
}
