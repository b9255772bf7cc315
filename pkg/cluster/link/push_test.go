package link

import (
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

func TestLargeViewsDoNotFillALink(t *testing.T) {
	cfg, err := nodeConfig().WithDefaults()
	if err != nil {
		t.Fatal(err)
	}
	c, view := &Conn{out: newQueue(cfg)}, make([]byte, budget.View)
	const sent = 1000
	for n := range uint64(sent) {
		if err := c.SendPush(&linkpb.Push{Session: 7, Epoch: 3, Table: 5, Kind: wirepb.Push_EVENT, Number: n + 1, Payload: view}); err != nil {
			t.Fatalf("push %d: %v", n, err)
		}
	}
	whole, rest := 0, c.out.take(nil)
	for range sent {
		var body []byte
		var f linkpb.Frame
		if body, rest, err = wire.Split(rest, cfg.MaxFrame); err != nil || proto.Unmarshal(body, &f) != nil {
			t.Fatal(err)
		}
		if p := f.GetPush(); len(p.Payload) > 0 {
			whole++
		} else if p.Number <= sent || p.Session != 7 || p.Epoch != 3 || p.Table != 5 {
			t.Fatalf("%v shows its session no gap", p)
		}
	}
	if whole < 2*game.MaxSeats {
		t.Errorf("only %d views were sent, fewer than the end of one hand has", whole)
	}
}
