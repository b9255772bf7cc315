package tablegame

import (
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
	"teahouse/pkg/wire/wirepb"
)

// Audit follows a hand with all its hidden tiles, and says which tiles each seat may know. It works
// from the engine's full events and shares nothing with the code that projects them:
//
//	var audit tablegame.Audit
//	g, err := tablegame.New(tablegame.Config{Observe: audit.Observe})
//	// replay a hand with g; after each step, for each message to a seat:
//	hidden := audit.Hidden(seat, message)
//
// The zero value is ready. It is not safe for concurrent use.
type Audit struct {
	known  [mahjong.Seats][mahjong.NumTiles]bool // by tile ID, so that each tile counts once
	hidden []mahjong.Tile                        // tiles of an-gangs that only their owners may see
	// options caches each field's (tile) option, whose lookup would otherwise dominate the run time.
	options map[protoreflect.FieldDescriptor]wirepb.TileField
}

// Observe processes one event of the hand. A deal resets the audit.
func (a *Audit) Observe(e mahjong.Event) {
	switch e.Kind {
	case mahjong.EventDeal:
		a.known = [mahjong.Seats][mahjong.NumTiles]bool{}
		a.hidden = nil
		for seat, hand := range e.Shown.Hands {
			a.tell(seat, hand...)
		}
	case mahjong.EventSwap:
		for seat, received := range e.Shown.Received {
			a.tell(seat, received...)
		}
	case mahjong.EventDraw:
		a.tell(e.Seat, e.Tile)
	case mahjong.EventDiscard, mahjong.EventBuGang:
		a.tellAll(e.Tile)
	case mahjong.EventPeng, mahjong.EventGang:
		if e.Meld.Hidden {
			a.tell(e.Seat, e.Meld.Tiles...)
			a.hidden = append(a.hidden, e.Meld.Tiles...)
			return
		}
		a.tellAll(e.Meld.Tiles...)
	case mahjong.EventHu:
		a.tellAll(e.Win.Tile)
		if e.Shown != nil {
			a.tellAll(e.Shown.Hands[e.Seat]...)
		}
	case mahjong.EventEnd:
		a.tellAll(a.hidden...)
		for _, hand := range e.Shown.Hands {
			a.tellAll(hand...)
		}
	}
}

func (a *Audit) tell(seat int, tiles ...mahjong.Tile) {
	for _, t := range tiles {
		a.known[seat][t] = true
	}
}

func (a *Audit) tellAll(tiles ...mahjong.Tile) {
	for seat := range a.known {
		a.tell(seat, tiles...)
	}
}

// Knows reports whether seat may know where tile is or was: the tiles that it holds or held, all
// that were ever visible, and after the end everything but the rest of the wall.
func (a *Audit) Knows(seat int, tile mahjong.Tile) bool {
	return tile.Valid() && a.known[seat][tile]
}

// knowsKind returns how many tiles of kind the seat may know.
func (a *Audit) knowsKind(seat int, kind uint64) (count int) {
	if kind >= mahjong.NumKinds {
		return 0
	}
	for t := kind * 4; t < kind*4+4; t++ {
		if a.known[seat][t] {
			count++
		}
	}
	return count
}

// Hidden counts the tiles in m that seat may not know. It checks all fields with the option (tile),
// at any depth. If a list or meld shows n tiles of a kind, the seat must know at least n. Invalid
// values count too, and so does every tile ID: no seat may learn which copy of a kind a tile is.
func (a *Audit) Hidden(seat int, m proto.Message) int {
	return a.count(seat, m.ProtoReflect())
}

func (a *Audit) count(seat int, m protoreflect.Message) (count int) {
	least := 1 // number of tiles that a single-tile field reveals
	switch m := m.Interface().(type) {
	case *mahjongpb.Draw:
		if int(m.Seat) != seat && m.Tile != nil {
			return 1 // always a leak, even if the seat has seen other tiles of that kind
		}
	case *mahjongpb.Meld:
		if least = 4; m.Type == mahjongpb.Meld_PENG {
			least = 3
		}
	}
	m.Range(func(field protoreflect.FieldDescriptor, value protoreflect.Value) bool {
		option := a.option(field)
		var shown [mahjong.NumKinds]int
		each := func(v protoreflect.Value) {
			switch {
			case field.Message() != nil:
				count += a.count(seat, v.Message())
			case option == wirepb.TileField_TILE_ID:
				count++
			case option == wirepb.TileField_TILE_KIND && v.Uint() >= mahjong.NumKinds:
				count++
			case option == wirepb.TileField_TILE_KIND:
				if shown[v.Uint()]++; a.knowsKind(seat, v.Uint()) < max(least, shown[v.Uint()]) {
					count++
				}
			}
		}
		if !field.IsList() {
			each(value)
			return true
		}
		for i := range value.List().Len() {
			each(value.List().Get(i))
		}
		return true
	})
	return count
}

func (a *Audit) option(field protoreflect.FieldDescriptor) wirepb.TileField {
	option, ok := a.options[field]
	if !ok {
		if a.options == nil {
			a.options = make(map[protoreflect.FieldDescriptor]wirepb.TileField)
		}
		option, _ = proto.GetExtension(field.Options(), wirepb.E_Tile).(wirepb.TileField)
		a.options[field] = option
	}
	return option
}
