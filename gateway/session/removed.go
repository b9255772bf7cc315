package session

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire/wirepb"
)

// applyRemoval drops a player's messages from the cached spectator chat, if the encoded notice says that they were removed.
func (w *spectators) applyRemoval(notice []byte) {
	var n wirepb.Notice
	if proto.Unmarshal(notice, &n) != nil || n.GetRemoved().GetPlayer() == 0 {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, st := range w.tables {
		if seen := st.seen.GetWatched(); seen != nil {
			seen.Said = slices.DeleteFunc(slices.Clone(seen.Said), func(l *wirepb.ChatLine) bool { return l.Player == n.GetRemoved().Player })
		}
	}
}
