package state

import (
	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// NodesWanted returns the number of nodes that the cluster wants, which may be nil.
func (s *State) NodesWanted() *coordpb.NodesWanted { return s.nodesWanted }

// setNodesWanted applies the command NodesWanted.
func (s *State) setNodesWanted(m *coordpb.NodesWanted) game.Code {
	switch {
	case !s.env.Allows(versions.Autoscaling), m.GetLost() != 0 && !s.env.Allows(versions.LostNodes):
		return wirepb.Code_LEVEL_LOW
	case m.GetFloor() == 0 || m.Floor > m.Count:
		return wirepb.Code_BAD_REQUEST
	}
	s.nodesWanted = m
	return wirepb.Code_OK
}
