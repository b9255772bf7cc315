package raftgroup

import (
	"encoding/binary"
	"fmt"
	"io"

	"github.com/hashicorp/raft"

	"teahouse/pkg/cluster/raftgroup/raftstore"
	"teahouse/pkg/cluster/versions"
)

// entryLevel returns the level for new proposals: the cluster's, as far as this host or the group's own
// log knows it.
func (g *Group) entryLevel() uint32 {
	return max(versions.FirstLevel, g.host.level.Load(), g.fsm.level.Load())
}

// appendRefusal says why the entries of an append request must not be stored here, or "".
func (g *Group) appendRefusal(entries []*raft.Log) string {
	for _, e := range entries {
		if why := g.unknownLevel(raftstore.Level(e)); why != "" {
			return fmt.Sprintf("entry %d has %s", e.Index, why)
		}
	}
	return ""
}

// A snapshot is version(1), index(8) of the last applied entry, then what the Machine wrote. Version 2
// has the level(4) after the version.
const (
	snapshotFirst   = 1
	snapshotLeveled = 2
)

type snapshotHead struct {
	index uint64
	level uint32
}

func (h snapshotHead) append(b []byte) []byte {
	if h.level <= versions.FirstLevel {
		b = append(b, snapshotFirst)
	} else {
		b = binary.BigEndian.AppendUint32(append(b, snapshotLeveled), h.level)
	}
	return binary.BigEndian.AppendUint64(b, h.index)
}

// readSnapshotHead also returns the bytes that it has read. The error is a Halt if this binary does not
// know the head's version.
func readSnapshotHead(r io.Reader) (h snapshotHead, raw []byte, err error) {
	raw = make([]byte, 1, 1+4+8)
	if _, err := io.ReadFull(r, raw); err != nil {
		return h, raw, err
	}
	h.level = versions.FirstLevel
	rest := 8
	switch raw[0] {
	case snapshotFirst:
	case snapshotLeveled:
		rest = 4 + 8
	default:
		return h, raw, Halt{fmt.Sprintf("a snapshot of version %d, this binary supports %d and %d", raw[0], snapshotFirst, snapshotLeveled)}
	}
	raw = raw[:1+rest]
	if _, err := io.ReadFull(r, raw[1:]); err != nil {
		return h, raw, err
	}
	if raw[0] == snapshotLeveled {
		h.level = binary.BigEndian.Uint32(raw[1:])
	}
	h.index = binary.BigEndian.Uint64(raw[len(raw)-8:])
	return h, raw, nil
}
