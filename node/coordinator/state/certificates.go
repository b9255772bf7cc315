package state

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// maxRevoked bounds the certificates that are revoked and have not ended yet. At the bound no more can be revoked: the
// cluster needs another authority then.
const maxRevoked = 1024

// distrust revokes a certificate. Those that have ended by themselves are forgotten.
func (s *State) distrust(c *linkpb.Certificate, e *Effects) Result {
	same := func(other *linkpb.Certificate) bool { return other.GetSerial() == c.GetSerial() }
	if slices.ContainsFunc(s.members.GetRevoked(), same) || c.GetUntilS() <= c.GetNowS() {
		return Result{}
	}
	next := proto.CloneOf(s.members) // views share the old list
	next.Revoked = slices.DeleteFunc(next.Revoked, func(other *linkpb.Certificate) bool { return other.GetUntilS() <= c.GetNowS() })
	if len(next.Revoked) >= maxRevoked {
		return Result{Code: wirepb.Code_UNAVAILABLE}
	}
	next.Number++
	next.Revoked = append(next.Revoked, &linkpb.Certificate{Serial: c.GetSerial(), UntilS: c.GetUntilS()})
	s.members, e.Viewed = next, true
	return Result{}
}
