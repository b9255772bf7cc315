package table

import (
	"slices"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Most of an encoded correspondence match is its record, which the table keeps packed. So the entries pass between the two
// encodings as bytes. A test compares the results with those of the generated code.
const (
	fieldTableEntries        = 19 // Table.entries
	fieldTableCorrespondence = 80 // Table.correspondence
	fieldArchiveEntries      = 6  // HandArchive.entries
	fieldEntryKind           = 1  // ArchiveEntry.kind; all fields before command are varints
	fieldEntryCommand        = 7  // ArchiveEntry.command
)

// Stored is a table's message, whose record may still be encoded.
type Stored struct {
	// Head is the message. It may lack the record's entries, but only if this build knows all their fields and values.
	Head   *tablepb.Table
	From   Lineage // how the executable that wrote the message relates to this one
	record record
	fork   game.Hand // the hand of a Trial, in place of Head.Play; nil = none
}

// ReadStored decodes a marshalled Message. The result does not share data.
func ReadStored(data []byte) (Stored, error) {
	s := Stored{Head: new(tablepb.Table)}
	if head, r, ok := cutRecord(data); ok {
		data, s.record = head, r
	}
	return s, proto.Unmarshal(data, s.Head)
}

// Message returns the whole message.
func (s Stored) Message() *tablepb.Table {
	if s.record.count() == 0 {
		return s.Head
	}
	m := proto.CloneOf(s.Head)
	m.Entries = s.record.all()
	return m
}

// Table restores the table, including its record, as FromMessage does.
func (s Stored) Table(games func(name string) (game.Game, bool)) (*Table, error) {
	t, b, err := s.withoutHand(games)
	if err != nil {
		return nil, err
	}
	if s.fork != nil {
		t.play = s.fork
		t.recallPrompts()
		return t, nil
	}
	if err := t.restoreHand(s.Head, b, s.From); err != nil {
		return nil, err
	}
	return t, nil
}

// Encode returns the marshalled Message. It calls the game.
func (t *Table) Encode() []byte { return encodeWithRecord(t.withoutEntries(), &t.record) }

// cutRecord splits an encoded correspondence match into its packed record and the rest. ok is false for a live table, for data that is
// too large or malformed, and for an entry with unknown fields.
func cutRecord(data []byte) (head []byte, r record, ok bool) {
	if len(data) > maxSleeping {
		return nil, r, false
	}
	head = make([]byte, 0, len(data))
	match := false
	for len(data) > 0 {
		number, kind, size := protowire.ConsumeField(data)
		if size < 0 {
			return nil, r, false
		}
		field := data[:size]
		match = match || number == fieldTableCorrespondence
		if number != fieldTableEntries || kind != protowire.BytesType {
			head, data = append(head, field...), data[size:]
			continue
		}
		entry := valueOf(field)
		command, known := commandSize(entry)
		if !known {
			return nil, r, false
		}
		if r.packed.data == nil {
			r.packed.data = make([]byte, 0, len(data))
		}
		r.packed.data = appendEntry(r.packed.data, fieldArchiveEntries, entry)
		r.packed.entries++
		r.bytes += entryBytes + command
		data = data[size:]
	}
	return head, r, match
}

// commandSize returns the length of an encoded entry's command. known is false if the entry has anything but the usual fields.
func commandSize(entry []byte) (size int, known bool) {
	for len(entry) > 0 {
		number, kind, n := protowire.ConsumeTag(entry)
		if n < 0 {
			return 0, false
		}
		value, m := protowire.ConsumeVarint(entry[n:]) // a number field's value, or the length of the command
		if m < 0 {
			return 0, false
		}
		entry = entry[n+m:]
		switch {
		case number == fieldEntryCommand && kind == protowire.BytesType && value <= uint64(len(entry)):
			size, entry = int(value), entry[value:]
		case number >= fieldEntryCommand || kind != protowire.VarintType:
			return 0, false
		case number == fieldEntryKind && value > uint64(wirepb.ArchiveEntry_RESTORED):
			return 0, false
		}
	}
	return size, true
}

// encodeWithRecord returns the deterministic encoding of head with the entries of r.
func encodeWithRecord(head *tablepb.Table, r *record) []byte {
	rest, at := encode(head), 0
	for at < len(rest) {
		number, _, size := protowire.ConsumeField(rest[at:])
		if number > fieldTableEntries {
			break
		}
		at += size
	}
	fresh := encode(&wirepb.HandArchive{Entries: r.entries})
	data := slices.Grow(rest[:at:at], len(rest)-at+len(r.packed.data)+len(fresh)+r.count()) // each entry's tag is a byte longer
	for _, entries := range [][]byte{r.packed.data, fresh} {
		for len(entries) > 0 {
			_, _, size := protowire.ConsumeField(entries)
			data, entries = appendEntry(data, fieldTableEntries, valueOf(entries)), entries[size:]
		}
	}
	return append(data, rest[at:]...)
}

// valueOf returns the content of the well-formed, length-delimited field with which data begins.
func valueOf(data []byte) []byte {
	_, _, n := protowire.ConsumeTag(data)
	value, _ := protowire.ConsumeBytes(data[n:])
	return value
}

func appendEntry(data []byte, field protowire.Number, entry []byte) []byte {
	return protowire.AppendBytes(protowire.AppendTag(data, field, protowire.BytesType), entry)
}
