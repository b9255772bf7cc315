package table

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire/wirepb"
)

// maxPacked is the record size in bytes above which pack does nothing, because reading a record's entries decodes the packed part.
const maxPacked = 64 << 10

// packed holds the oldest entries of a record in a quarter of their memory, and without pointers for the garbage collector to follow.
// Replicas need not agree on it.
type packed struct {
	entries int
	data    []byte // a wirepb.HandArchive with only these entries
}

// pack moves the record's entries into its packed part, unless spectators are reading them.
func (r *record) pack() {
	if len(r.entries) == 0 || r.keep || r.size() > maxPacked {
		return
	}
	r.packed = packed{r.count(), slices.Concat(r.packed.data, encode(&wirepb.HandArchive{Entries: r.entries}))}
	r.entries, r.measured = nil, 0
}

// unpack is the inverse of pack.
func (r *record) unpack() {
	if r.packed.entries > 0 {
		r.entries, r.measured, r.packed = r.all(), r.measured+r.packed.entries, packed{}
	}
}

// count returns the number of all entries.
func (r *record) count() int { return r.packed.entries + len(r.entries) }

// all returns all entries. Appending to the result does not change the record.
func (r *record) all() []*wirepb.ArchiveEntry {
	if r.packed.entries == 0 {
		return slices.Clip(r.entries)
	}
	var a wirepb.HandArchive
	_ = proto.Unmarshal(r.packed.data, &a) // cannot fail: the data is a known valid encoding
	return append(a.Entries, r.entries...)
}
