package state

import (
	"cmp"
	"io"
	"slices"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/token"
)

// image is the state at one log index. It is sorted and encoded by WriteTo, while the state changes.
type image struct {
	rest    *coordpb.Snapshot // without the lists below and the idle lists
	players frozen[player]
	tables  frozen[roomTable]
	revoked []token.Revocation
	waiting []ticket
	rooms   []room

	matches      frozen[openMatch]
	matchTickets []ticket
}

// The fields of coordpb.Snapshot that are streamed.
const (
	playersField protowire.Number = 10
	tablesField  protowire.Number = 13
	matchesField protowire.Number = 60
)

// WriteTo writes the image as one coordpb.Snapshot, without building the whole message. Equal states give equal bytes.
func (i *image) WriteTo(w io.Writer) (int64, error) {
	players := i.players.sorted(func(a, b *player) int { return cmp.Compare(a.id, b.id) })
	out := &stream{w: w}
	out.rest, out.err = proto.MarshalOptions{Deterministic: true}.Marshal(i.unstreamed(players))

	out.copyBefore(playersField)
	var buffer playerBuffer
	for _, p := range players {
		out.add(playersField, p.message(&buffer))
	}
	out.copyBefore(tablesField)
	var m coordpb.Table
	for _, t := range i.tables.sorted(func(a, b *roomTable) int { return cmp.Compare(a.id, b.id) }) {
		m = coordpb.Table{Id: uint64(t.id), Queue: t.name, Mode: t.mode, Players: m.Players[:0], Owner: t.owner, Key: t.key, Unwatched: t.unwatched, Chairs: t.chairs.message()}
		for _, p := range t.players {
			m.Players = append(m.Players, uint64(p))
		}
		out.add(tablesField, &m)
	}
	out.copyBefore(matchesField)
	for _, m := range i.matches.sorted(func(a, b *openMatch) int { return cmp.Compare(a.Id, b.Id) }) {
		out.add(matchesField, m.message())
	}
	out.copyBefore(protowire.MaxValidNumber)
	return out.written, out.err
}

// unstreamed returns the snapshot without its players, tables and matches.
func (i *image) unstreamed(players []*player) *coordpb.Snapshot {
	out := i.rest
	out.Idle, out.Newcomers, out.Waiting, out.Rooms, out.Revocations = nil, nil, nil, nil, nil
	var idle []*player
	for _, p := range players {
		if p.standing.order != 0 {
			idle = append(idle, p)
		}
	}
	slices.SortFunc(idle, func(a, b *player) int { return cmp.Compare(a.standing.order, b.standing.order) })
	for _, p := range idle {
		if p.newcomer {
			out.Newcomers = append(out.Newcomers, uint64(p.id))
		} else {
			out.Idle = append(out.Idle, uint64(p.id))
		}
	}
	slices.SortFunc(i.waiting, func(a, b ticket) int { return cmp.Compare(a.id, b.id) })
	for n := range i.waiting {
		out.Waiting = append(out.Waiting, i.waiting[n].message())
	}
	slices.SortFunc(i.rooms, func(a, b room) int { return cmp.Compare(a.code, b.code) })
	for n := range i.rooms {
		out.Rooms = append(out.Rooms, i.rooms[n].message())
	}
	out.MatchTickets = nil
	slices.SortFunc(i.matchTickets, func(a, b ticket) int { return cmp.Compare(a.id, b.id) })
	for n := range i.matchTickets {
		out.MatchTickets = append(out.MatchTickets, i.matchTickets[n].message())
	}
	for _, r := range i.revoked {
		out.Revocations = append(out.Revocations, &coordpb.Revocation{
			Number: r.Number, Player: r.Player, Family: r.Family, All: r.All, UntilMs: r.Until,
			BanEndsUnixMs: r.Ban.EndsUnixMs, Restorable: r.Ban.Restorable, Lift: r.Ban.Lift,
		})
	}
	return out
}

// streamChunk is how many bytes a stream collects for one write.
const streamChunk = 64 << 10

// stream merges repeated fields into an encoded message, in field order. It does nothing after its first error.
type stream struct {
	w       io.Writer
	rest    []byte // fields of the message that are not written yet
	pending []byte
	element []byte // reused by add
	written int64
	err     error
}

// copyBefore writes the message's fields with lower numbers.
func (s *stream) copyBefore(field protowire.Number) {
	end := 0
	for end < len(s.rest) {
		number, _, size := protowire.ConsumeField(s.rest[end:])
		if size < 0 || number >= field {
			break
		}
		end += size
	}
	s.write(s.pending)
	s.write(s.rest[:end])
	s.pending, s.rest = s.pending[:0], s.rest[end:]
}

// add writes one element of a repeated field.
func (s *stream) add(field protowire.Number, m proto.Message) {
	if s.err != nil {
		return
	}
	s.element, s.err = proto.MarshalOptions{Deterministic: true}.MarshalAppend(s.element[:0], m)
	s.pending = protowire.AppendBytes(protowire.AppendTag(s.pending, field, protowire.BytesType), s.element)
	if len(s.pending) >= streamChunk {
		s.write(s.pending)
		s.pending = s.pending[:0]
	}
}

func (s *stream) write(data []byte) {
	if s.err == nil && len(data) > 0 {
		var n int
		n, s.err = s.w.Write(data)
		s.written += int64(n)
	}
}
