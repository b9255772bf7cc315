package swarm

import (
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/mahjong/tablegame/mahjongpb"
	"teahouse/pkg/wire/wirepb"
)

func encoded(m proto.Message) []byte {
	b, _ := proto.Marshal(m)
	return b
}

// This test covers single events. TestDecisionsAreLegal compares the tracked tiles with the game's views over whole hands.
func TestWhichEventsWakeThePlayer(t *testing.T) {
	draw := &wirepb.TableEvent_Game{Game: encoded(&mahjongpb.Event{Body: &mahjongpb.Event_Draw{Draw: &mahjongpb.Draw{Seat: 2, Tile: new(uint32(5))}}})}
	var hand tiles
	view := &wirepb.TableView{Game: encoded(&mahjongpb.View{Hand: []uint32{7, 7}})}
	if hand.follow(2, &wirepb.Push{Kind: wirepb.Push_SNAPSHOT, Payload: encoded(view)}) {
		t.Error("a snapshot was consumed")
	}
	for e, consumed := range map[*wirepb.TableEvent]bool{
		{Body: draw, Turn: &wirepb.Turn{Seats: []uint32{2}, LimitMs: 9}}:           true,
		{Body: &wirepb.TableEvent_SeatChanged{SeatChanged: &wirepb.SeatChanged{}}}: true,
		{Body: draw, Turn: &wirepb.Turn{PhaseMs: 9}}:                               false,
		{Body: &wirepb.TableEvent_Prompt{Prompt: &wirepb.Prompt{}}}:                false,
		{Body: &wirepb.TableEvent_Released{Released: &wirepb.Released{}}}:          false,
	} {
		if got := hand.follow(2, &wirepb.Push{Kind: wirepb.Push_EVENT, Payload: encoded(e)}); got != consumed {
			t.Errorf("%v: consumed %v", e, got)
		}
	}
	if !slices.Equal(hand.list(), []uint32{5, 5, 7, 7}) {
		t.Errorf("tiles %v", hand.list())
	}
}

// No payload panics, and no prompt is consumed.
func FuzzTiles(f *testing.F) {
	f.Add([]byte("\x1a\x06\x2a\x04\x08\x02\x10\x7f"))
	f.Add([]byte("\x22\x00\x1a"))
	f.Fuzz(func(t *testing.T, payload []byte) {
		var hand tiles
		var e wirepb.TableEvent
		consumed := hand.follow(2, &wirepb.Push{Kind: wirepb.Push_EVENT, Payload: payload})
		if consumed && proto.Unmarshal(payload, &e) == nil && e.GetPrompt() != nil {
			t.Errorf("consumed %v", &e)
		}
	})
}
