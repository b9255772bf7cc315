// Package versions defines the cluster levels and internal protocol versions that this
// build supports, and detects unknown content in messages.
//
//	levels := versions.Levels()
//	if common, ok := versions.Common(ours, theirs); !ok {
//		// refuse, naming both ranges
//	}
//	if what := versions.Unknown(command); what != "" {
//		return raftgroup.Halt{Reason: what}
//	}
//
// It is pure, and leaves halting, refusing and negotiating to its callers. Any package
// may import it.
package versions

import "fmt"

// The supported protocol versions. The maximum rises in the commit that first writes or
// sends something new. The minimum rises when a build can no longer read or speak an
// older version.
const (
	minLink, maxLink = 5, 5 // pkg/cluster/link
	minRaft, maxRaft = 5, 5 // between the hosts of Raft groups, pkg/cluster/raftgroup
	passage          = 1    // the internal HTTP transport, pkg/cluster/passage
)

// Link returns the supported versions of the link protocol.
func Link() Range { return Range{minLink, maxLink} }

// Raft returns the supported versions of the protocol between the hosts of Raft groups.
func Raft() Range { return Range{minRaft, maxRaft} }

// Passage returns the supported versions of the internal HTTP transport.
func Passage() Range { return Range{passage, passage} }

// Range is a range of supported versions, from Min to Max inclusive.
type Range struct{ Min, Max uint32 }

// Valid reports whether the range is non-empty. Versions start at 1.
func (r Range) Valid() bool { return 1 <= r.Min && r.Min <= r.Max }

// Holds reports whether v is in the range.
func (r Range) Holds(v uint32) bool { return r.Min <= v && v <= r.Max }

// Or returns r, or other if r is the zero value.
func (r Range) Or(other Range) Range {
	if r == (Range{}) {
		return other
	}
	return r
}

func (r Range) String() string {
	if r.Min == r.Max {
		return fmt.Sprint(r.Min)
	}
	return fmt.Sprintf("%d to %d", r.Min, r.Max)
}

// Common returns the highest version that both sides support. ok is false if there is
// none, or if a range is invalid.
func Common(a, b Range) (v uint32, ok bool) {
	v = min(a.Max, b.Max)
	return v, a.Valid() && b.Valid() && a.Holds(v) && b.Holds(v)
}
