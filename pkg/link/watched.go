package link

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire/wirepb"
)

// thinAbove is the size from which ThinWatched acts: half of a client's default frame.
const thinAbove = 32 << 10

// ThinWatched makes a long part of a JSON game's hand fit into a client's frame. Each event of such a game is a whole view, so
// all views and turns but the last become empty events, which keep the items' numbers. Other games' parts and short ones are
// returned as they are. first is the hand's first items. m is not modified.
func ThinWatched(m *wirepb.Watched, first []*wirepb.WatchedItem) *wirepb.Watched {
	if len(first) == 0 || !first[0].GetView().GetOpened().GetJson() || proto.Size(m) <= thinAbove {
		return m
	}
	thin := &wirepb.Watched{Table: m.Table, Hand: m.Hand, From: m.From, Items: slices.Clone(m.Items), Over: m.Over, Said: m.Said}
	var view, turn bool // a later item has one
	for i, item := range slices.Backward(m.Items) {
		e := item.GetEvent()
		if e == nil || e.Body != nil && e.GetGame() == nil {
			continue
		}
		kept := new(wirepb.TableEvent)
		if !view && e.Body != nil {
			kept.Body, view = e.Body, true
		}
		if !turn && e.Turn != nil {
			kept.Turn, turn = e.Turn, true
		}
		thin.Items[i] = &wirepb.WatchedItem{Body: &wirepb.WatchedItem_Event{Event: kept}}
	}
	return thin
}
