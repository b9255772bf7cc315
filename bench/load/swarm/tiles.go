package swarm

import (
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
	"teahouse/pkg/wire/wirepb"
)

// tiles counts a mahjong seat's concealed tiles by kind, which is all that decideMahjong needs. Keeping the whole view would
// mean decoding every event. It checks nothing: the audit builds the view from the same events and compares it with the table's.
type tiles [mahjong.NumKinds]uint8

// Field numbers of the messages that are read without decoding them.
const (
	eventGame, eventSeatChanged, eventTurn = 3, 12, 15 // fields of wirepb.TableEvent
	turnPhase                              = 5         // field of wirepb.Turn

	gameDeal, gameSwapped, gameDraw, gameDiscard = 1, 3, 5, 6 // fields of mahjongpb.Event
	gamePeng, gameDeclared, gameGang, gameWin    = 7, 8, 9, 10
	actionSeat, actionTile                       = 1, 2 // the seat's field in the six events from Draw to Win; the tile's field in Draw, Discard and BuGangDeclared
)

// follow updates the tile counts from a push, and reports whether that handles it fully, so that the player need not be woken.
func (t *tiles) follow(seat int, p *wirepb.Push) (done bool) {
	if p.Kind == wirepb.Push_SNAPSHOT {
		var table wirepb.TableView
		var view mahjongpb.View
		if proto.Unmarshal(p.Payload, &table) == nil && proto.Unmarshal(table.Game, &view) == nil {
			t.set(view.Hand)
		}
		return false
	}
	done = true
	whole := eachField(p.Payload, func(field protowire.Number, _ uint64, body []byte) {
		switch field {
		case eventGame:
			t.apply(uint64(seat), body)
		case eventSeatChanged:
		case eventTurn: // the player needs to see a Turn only if it has a timed phase
			eachField(body, func(field protowire.Number, _ uint64, _ []byte) { done = done && field != turnPhase })
		default:
			done = false
		}
	})
	return done && whole
}

// apply updates the seat's tile counts from an encoded mahjongpb.Event.
func (t *tiles) apply(seat uint64, event []byte) {
	eachField(event, func(field protowire.Number, _ uint64, body []byte) {
		switch field {
		case gameDeal, gameSwapped:
			t.decode(event)
		case gameDraw, gameDiscard, gamePeng, gameDeclared, gameGang, gameWin:
			by, tile := action(body)
			switch {
			case by != seat:
			case field == gameDraw:
				t.add(tile, 1)
			case field == gameDiscard, field == gameDeclared:
				t.add(tile, -1)
			default:
				t.decode(event)
			}
		}
	})
}

func action(message []byte) (seat uint64, tile uint32) {
	eachField(message, func(field protowire.Number, v uint64, _ []byte) {
		switch field {
		case actionSeat:
			seat = v
		case actionTile:
			tile = uint32(v)
		}
	})
	return seat, tile
}

// meldTiles is how many concealed tiles a meld takes. The tile of a BU_GANG leaves when that is declared, because it can be robbed.
var meldTiles = map[mahjongpb.Meld_Type]int{mahjongpb.Meld_PENG: 2, mahjongpb.Meld_ZHI_GANG: 3, mahjongpb.Meld_AN_GANG: 4}

// decode fully decodes and applies one of the seat's less frequent events: a deal, a swap, a meld or a win.
func (t *tiles) decode(event []byte) {
	var e mahjongpb.Event
	if proto.Unmarshal(event, &e) != nil {
		return
	}
	switch b := e.Body.(type) {
	case *mahjongpb.Event_Deal:
		t.set(b.Deal.Hand)
	case *mahjongpb.Event_Swapped:
		t.set(b.Swapped.Hand)
	case *mahjongpb.Event_Peng:
		t.add(b.Peng.Meld.GetKind(), -meldTiles[b.Peng.Meld.GetType()])
	case *mahjongpb.Event_Gang:
		t.add(b.Gang.Meld.GetKind(), -meldTiles[b.Gang.Meld.GetType()])
	case *mahjongpb.Event_Win:
		if b.Win.How == mahjongpb.Win_ZIMO { // the tile leaves the hand only in Xueliu; in other modes the seat gets no further prompt
			t.add(b.Win.GetTile(), -1)
		}
	}
}

func (t *tiles) set(hand []uint32) {
	*t = tiles{}
	for _, kind := range hand {
		t.add(kind, 1)
	}
}

func (t *tiles) add(kind uint32, n int) {
	if kind < mahjong.NumKinds {
		t[kind] = uint8(max(0, int(t[kind])+n))
	}
}

// list returns the tiles in ascending order.
func (t *tiles) list() []uint32 {
	hand := make([]uint32, 0, 14)
	for kind, n := range t {
		for range n {
			hand = append(hand, uint32(kind))
		}
	}
	return hand
}

// eachField calls visit with each varint or bytes field of an encoded message. It returns false at another wire type or malformed input.
func eachField(b []byte, visit func(field protowire.Number, v uint64, body []byte)) bool {
	for len(b) > 0 {
		field, kind, tag := protowire.ConsumeTag(b)
		if tag < 0 {
			return false
		}
		var v uint64
		var body []byte
		n := -1
		switch kind {
		case protowire.VarintType:
			v, n = protowire.ConsumeVarint(b[tag:])
		case protowire.BytesType:
			body, n = protowire.ConsumeBytes(b[tag:])
		}
		if n < 0 {
			return false
		}
		visit(field, v, body)
		b = b[tag+n:]
	}
	return true
}
