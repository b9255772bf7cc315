package session

import (
	"bytes"
	"testing"

	"teahouse/pkg/wire/wirepb"
)

// Together, the views of a JSON game's hand exceed a frame. A spectator that joins late still gets the last one in its reply.
func TestLateSpectatorGetsTheLastView(t *testing.T) {
	d := watching(t, nil)
	early, late := d.client().login(9, 4), d.client().login(8, 5)
	early.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{})
	first := seen(1, 0, 1)
	first.Watched.Items[0].GetView().Opened = &wirepb.Opened{Json: true}
	d.asked(table, 0, 0).answer(wirepb.Code_OK, first)
	early.watched(wirepb.Code_OK)
	const views = 10
	view := func(n uint32) []byte { return bytes.Repeat([]byte{byte(n)}, 20<<10) }
	for n := uint32(1); n <= views; n++ {
		next := seen(1, n, 1)
		next.Watched.Items[0].Body = &wirepb.WatchedItem_Event{Event: &wirepb.TableEvent{Body: &wirepb.TableEvent_Game{Game: view(n)}}}
		d.asked(table, 1, n).answer(wirepb.Code_OK, next)
		early.notice()
	}
	late.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{})
	if items := late.watched(wirepb.Code_OK).Items; len(items) != 1+views || items[1].GetEvent() == nil || !bytes.Equal(items[views].GetEvent().GetGame(), view(views)) {
		t.Errorf("%d items, or not the last view", len(items))
	}
}
