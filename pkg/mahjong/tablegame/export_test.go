package tablegame

import (
	"slices"

	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
)

// EncodeEvent encodes an event for a viewer with the generated protobuf code. It returns nil if the viewer gets no event.
func EncodeEvent(e mahjong.Event, viewer, wall int) []byte {
	seen := e.For(viewer)
	if seen == nil {
		return nil
	}
	return marshal(encodeEvent(seen, wall))
}

// EncodePrompt encodes a prompt with the generated protobuf code.
func EncodePrompt(p mahjong.Prompt, previews []mahjong.Preview) []byte {
	return marshal(&mahjongpb.Prompt{
		Kind: mahjongpb.Prompt_Kind(p.Kind), Hu: p.Hu, AnGang: encodeKinds(p.An), BuGang: encodeKinds(p.Bu),
		Discard: slices.Compact(encodeTiles(p.Discard)), Gang: p.Gang, Peng: p.Peng,
		Tile: encodeTile(p.Tile), From: encodeSeat(p.From), Previews: mapped(previews, encodePreview),
	})
}

// DecodeMove reads a move.
var DecodeMove = decodeMove
