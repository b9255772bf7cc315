package raftstore

import (
	"bytes"
	"encoding/binary"

	"github.com/hashicorp/raft"

	"teahouse/pkg/cluster/versions"
)

// An entry's level (cluster version) is in raft.Log.Extensions, as a uvarint. Entries of the first level have no extensions, and
// neither do those that raft writes itself.

// Level returns the cluster version stored in a log entry's Extensions. Malformed Extensions count as a version above all others.
func Level(l *raft.Log) uint32 {
	if len(l.Extensions) == 0 {
		return versions.FirstLevel
	}
	v, n := binary.Uvarint(l.Extensions)
	if n <= 0 || v > uint64(unreadable) || !bytes.Equal(Extensions(uint32(v)), l.Extensions) {
		return unreadable
	}
	return uint32(v)
}

const unreadable = ^uint32(0)

// Extensions returns the extensions of an entry of this level.
func Extensions(level uint32) []byte {
	if level <= versions.FirstLevel {
		return nil
	}
	return binary.AppendUvarint(nil, uint64(level))
}
