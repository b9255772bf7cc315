package session

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// followChat takes over who sits at the table, drops the cached messages that the table has dropped, and reduces the answer's messages
// to the new ones. So the cache needs no notice of a takedown. The caller holds the spectators' lock.
func (st *watchedTable) followChat(answer *linkpb.WatchAnswer) {
	st.players = answer.Chat.GetPlayers()
	if seen := st.seen.GetWatched(); seen != nil && answer.Chat != nil {
		seen.Said = slices.DeleteFunc(slices.Clone(seen.Said), func(l *wirepb.ChatLine) bool { return !slices.Contains(answer.Chat.Numbers, l.Number) })
	}
	news := answer.Watched
	news.Said = slices.DeleteFunc(news.Said, func(l *wirepb.ChatLine) bool { return l.Number <= st.said })
	if len(news.Said) > 0 {
		st.said = news.Said[len(news.Said)-1].Number
	}
}

// seats reports whether the session's player sits at the table.
func (st *watchedTable) seats(s *session) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Contains(st.players, uint64(s.player))
}

// withoutChat returns a shallow copy of an update that has no messages.
func withoutChat(m *wirepb.Watched) *wirepb.Watched {
	return &wirepb.Watched{Table: m.Table, Hand: m.Hand, From: m.From, Items: m.Items, Over: m.Over, TurnAgeMs: m.TurnAgeMs}
}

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
