package shard

import (
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// handleForfeit resigns or removes a player for the coordinator, or closes or regroups an open table.
func (s *Shard) handleForfeit(req *linkpb.Request, reply func(*linkpb.Response)) error {
	var m linkpb.Forfeit
	if err := decode(req, &m); err != nil {
		return err
	}
	if s.runtime.Term() != 0 && s.known.isStalled(game.TableID(req.GetTable())) {
		return errStalled
	}
	forfeit := &linkpb.Forfeit{Player: m.GetPlayer(), Ticket: m.GetTicket(), Closes: m.GetCloses()} // a field that this binary does not know would halt the replicas
	if r := m.GetRegroup(); r != nil {
		forfeit.Regroup = &linkpb.Regroup{Revision: r.Revision, Moves: r.Moves, Offers: r.Offers}
	}
	propose := func() error {
		return s.propose(&tablepb.Command{Table: req.GetTable(), Body: &tablepb.Command_Forfeit{Forfeit: forfeit}}, req, reply)
	}
	if m.GetBanEndsUnixMs() != 0 {
		return s.forfeitUnlessInTime(game.TableID(req.GetTable()), &m, propose, reply)
	}
	return propose()
}
