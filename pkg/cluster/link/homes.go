package link

import (
	"fmt"
	"slices"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/ring"
)

// Homes returns the hash ring that maps players to their home nodes. It omits draining nodes, unless all are draining.
func Homes(list *linkpb.Members) (*ring.Ring, error) {
	staying := slices.ContainsFunc(list.Members, func(m *linkpb.Member) bool { return !m.Draining })
	members := make([]ring.Member, 0, len(list.Members))
	for _, m := range list.Members {
		if !m.Draining || !staying {
			members = append(members, ring.Member{Name: m.Name, Weight: int(m.Weight), Zone: m.Zone})
		}
	}
	r, err := ring.New(members)
	if err != nil {
		return nil, fmt.Errorf("member list %d: %w", list.Number, err)
	}
	return r, nil
}
