package state

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
)

// A checkpoint may exceed a log entry. Part commands then carry its beginning, and the table's Create the rest.

// addPart appends one part of a checkpoint. A part at offset 0 discards any parts left over from an earlier leader.
func (st *State) addPart(p *tablepb.Part) {
	if p.GetOffset() == 0 {
		st.parts = nil
	}
	if p.GetOffset() == uint64(len(st.parts)) && len(st.parts)+len(p.GetData()) <= table.MaxCheckpoint {
		st.parts = append(st.parts, p.GetData()...) // appending leaves the bytes that snapshots share unchanged
	}
}

// withParts returns a creation with its whole checkpoint. If a part is missing, the checkpoint's checksum fails.
func withParts(c *tablepb.Create, parts []byte) *tablepb.Create {
	if c.GetCheckpointOffset() == 0 {
		return c
	}
	whole := proto.CloneOf(c)
	whole.Checkpoint, whole.CheckpointOffset = slices.Concat(parts, c.GetCheckpoint()), 0
	return whole
}
