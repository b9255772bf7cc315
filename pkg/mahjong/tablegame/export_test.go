package tablegame

import (
	"slices"

	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
)

// LeakDraws reports whether the leak is built in.
const LeakDraws = leakDraws

// EncodeEvent is what a viewer is told of an event, by the generated code; nil = nothing.
func EncodeEvent(e mahjong.Event, viewer, wall int) []byte {
	seen := e.For(viewer)
	if seen == nil {
		return nil
	}
	return marshal(encodeEvent(seen, wall))
}

// EncodePrompt is a question as the generated code encodes it.
func EncodePrompt(p mahjong.Prompt, previews []mahjong.Preview) []byte {
	return marshal(&mahjongpb.Prompt{
		Kind: mahjongpb.Prompt_Kind(p.Kind), Hu: p.Hu, AnGang: encodeKinds(p.An), BuGang: encodeKinds(p.Bu),
		Discard: slices.Compact(encodeTiles(p.Discard)), Gang: p.Gang, Peng: p.Peng,
		Tile: encodeTile(p.Tile), From: encodeSeat(p.From), Previews: mapped(previews, encodePreview),
	})
}

// DecodeMove reads a move.
var DecodeMove = decodeMove
