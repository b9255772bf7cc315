package tablegame

import (
	"google.golang.org/protobuf/encoding/protowire"

	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
)

// The most frequent messages are encoded by hand here, because every replica encodes them all and
// generated code takes ten times as long. Tests compare the bytes of both.

// Field numbers of mahjongpb.
const (
	fieldEventAnswered = 2
	fieldEventDraw     = 5
	fieldEventDiscard  = 6

	fieldAnsweredMove = 1
	fieldMoveCall     = 6
	fieldMoveDiscard  = 7

	fieldDrawSeat, fieldDrawTile, fieldDrawReplacement, fieldDrawWall = 1, 2, 3, 4

	fieldDiscardSeat, fieldDiscardTile = 1, 2

	fieldPromptKind, fieldPromptHu, fieldPromptAnGang, fieldPromptBuGang, fieldPromptDiscard = 1, 2, 3, 4, 5
	fieldPromptGang, fieldPromptPeng, fieldPromptTile, fieldPromptFrom, fieldPromptPreviews  = 6, 7, 8, 9, 12
)

// quickRoom is a buffer size that fits both results of quickEvent: the acting seat's encoding and the other seats'.
const quickRoom = 32

// quickMove decodes a well-formed discard or call. ok is false for any other move.
func quickMove(h *mahjong.Hand, seat int, data []byte) (c mahjong.Command, ok bool) {
	if len(data) != 2 {
		return c, false
	}
	c.Seat = seat
	switch tag, value := data[0], data[1]; {
	case tag == fieldMoveDiscard<<3 && value < mahjong.NumKinds:
		c.Action, c.Tile = mahjong.ActDiscard, h.Pick(seat, mahjong.Kind(value))[0]
	case tag == fieldMoveCall<<3:
		c.Action = actionOf(mahjongpb.Call(value))
	}
	return c, c.Action != 0
}

// quickEvent encodes a draw, a discard or an answer to a claim, once for its seat and once for the others
// (nil = no event). ok is false for any other event.
func quickEvent(e *mahjong.Event, wall int) (own, others []byte, ok bool) {
	if len(e.Items) > 0 {
		return nil, nil, false
	}
	switch e.Kind {
	case mahjong.EventDraw:
		b := make([]byte, 0, quickRoom)
		b = appendDraw(b, e, mahjong.NoTile, wall)
		n := len(b)
		b = appendDraw(b, e, e.Tile, wall)
		return b[n:], b[:n:n], true
	case mahjong.EventDiscard:
		b := append(make([]byte, 0, 8), fieldEventDiscard<<3|byte(protowire.BytesType), 0)
		b = appendNumber(b, fieldDiscardSeat, e.Seat)
		b = appendTile(b, fieldDiscardTile, e.Tile)
		b[1] = byte(len(b) - 2)
		return b, b, true
	case mahjong.EventAnswered:
		call := callOf(e.Answer.Action)
		if call == 0 {
			return nil, nil, false
		}
		return []byte{
			fieldEventAnswered<<3 | byte(protowire.BytesType), 4,
			fieldAnsweredMove<<3 | byte(protowire.BytesType), 2, fieldMoveCall << 3, byte(call),
		}, nil, true
	}
	return nil, nil, false
}

func appendDraw(b []byte, e *mahjong.Event, seen mahjong.Tile, wall int) []byte {
	b = append(b, fieldEventDraw<<3|byte(protowire.BytesType), 0)
	start := len(b)
	b = appendNumber(b, fieldDrawSeat, e.Seat)
	b = appendTile(b, fieldDrawTile, seen)
	b = appendFlag(b, fieldDrawReplacement, e.Replacement)
	b = appendNumber(b, fieldDrawWall, wall)
	b[start-1] = byte(len(b) - start)
	return b
}

// promptBytes encodes a mahjongpb.Prompt.
func promptBytes(p *mahjong.Prompt, previews []mahjong.Preview) []byte {
	b := make([]byte, 0, 32)
	b = appendNumber(b, fieldPromptKind, int(p.Kind))
	b = appendFlag(b, fieldPromptHu, p.Hu)
	b = appendKinds(b, fieldPromptAnGang, p.An)
	b = appendKinds(b, fieldPromptBuGang, p.Bu)
	if len(p.Discard) > 0 {
		b = append(b, fieldPromptDiscard<<3|byte(protowire.BytesType), 0)
		start := len(b)
		for i, t := range p.Discard {
			if i == 0 || t.Kind() != p.Discard[i-1].Kind() { // list each kind once
				b = append(b, byte(t.Kind()))
			}
		}
		b[start-1] = byte(len(b) - start)
	}
	b = appendFlag(b, fieldPromptGang, p.Gang)
	b = appendFlag(b, fieldPromptPeng, p.Peng)
	b = appendTile(b, fieldPromptTile, p.Tile)
	if p.From >= 0 {
		b = append(b, fieldPromptFrom<<3, byte(p.From))
	}
	for _, preview := range previews {
		b = protowire.AppendTag(b, fieldPromptPreviews, protowire.BytesType)
		b = protowire.AppendBytes(b, marshal(encodePreview(preview)))
	}
	return b
}

// appendNumber appends a protobuf varint field whose value n is below 128. It omits the field if n is 0.
func appendNumber(b []byte, field byte, n int) []byte {
	if n == 0 {
		return b
	}
	return append(b, field<<3, byte(n))
}

func appendFlag(b []byte, field byte, on bool) []byte {
	if !on {
		return b
	}
	return append(b, field<<3, 1)
}

// appendTile appends a tile's kind, even if that is 0. It skips an invalid tile.
func appendTile(b []byte, field byte, t mahjong.Tile) []byte {
	if !t.Valid() {
		return b
	}
	return append(b, field<<3, byte(t.Kind()))
}

func appendKinds(b []byte, field byte, kinds []mahjong.Kind) []byte {
	if len(kinds) == 0 {
		return b
	}
	b = append(b, field<<3|byte(protowire.BytesType), byte(len(kinds)))
	for _, k := range kinds {
		b = append(b, byte(k))
	}
	return b
}
