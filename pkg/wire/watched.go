package wire

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire/wirepb"
)

// PageBytes is the size at which a list is continued in another message, so that a client with frames of 64 KiB can
// read it. A larger item is sent alone.
const PageBytes = 60 << 10

// thinAbove is the size in bytes above which ThinWatched shrinks a message.
const thinAbove = 32 << 10

// ThinWatched shrinks a long update for spectators by replacing outdated items with empty events, which keeps the numbering. A
// view makes the game's earlier events outdated, and in a JSON game every event is a view. An update of up to thinAbove bytes is
// returned as it is. first holds the hand's first items, which show whether it is a JSON game. m is not modified.
func ThinWatched(m *wirepb.Watched, first []*wirepb.WatchedItem) *wirepb.Watched {
	if len(first) == 0 || proto.Size(m) <= thinAbove {
		return m
	}
	item := func(e *wirepb.TableEvent) *wirepb.WatchedItem {
		return &wirepb.WatchedItem{Body: &wirepb.WatchedItem_Event{Event: e}}
	}
	whole, empty := first[0].GetView().GetOpened().GetJson(), item(new(wirepb.TableEvent))
	thin := &wirepb.Watched{Table: m.Table, Hand: m.Hand, From: m.From, Items: slices.Clone(m.Items), Over: m.Over, Said: m.Said, TurnAgeMs: m.TurnAgeMs}
	var view, turn bool // whether a later item has a view, and whether one has a Turn
	for i, it := range slices.Backward(m.Items) {
		e := it.GetEvent()
		switch {
		case it.GetView().GetGame() != nil:
			if view && int(m.From)+i > 0 {
				thin.Items[i] = empty
			}
			view = true
		case e == nil, e.Body != nil && e.GetGame() == nil:
		case e.Body != nil && !view:
			view, turn = whole, turn || e.Turn != nil
		case e.Turn != nil && !turn:
			thin.Items[i], turn = item(&wirepb.TableEvent{Turn: e.Turn}), true
		default:
			thin.Items[i] = empty
		}
	}
	return thin
}
