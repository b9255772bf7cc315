package session

import (
	"google.golang.org/protobuf/proto"

	"teahouse/gateway/relay"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// watchedSignals holds the public signals of a watched table's hand. The spectators' lock guards it.
type watchedSignals struct {
	hand    uint32
	release uint64 // as in the table's last answer
	marks   relay.Marks
	kept    []*wirepb.Signal
	lagging map[*session]bool // spectators that were too slow for an update, and get all kept signals with the next
}

// follow takes the signals out of a table's answer, and returns the new ones.
func (w *watchedSignals) follow(answer *linkpb.WatchAnswer) (news []*wirepb.Signal) {
	if answer.Watched.Hand != w.hand {
		*w = watchedSignals{hand: answer.Watched.Hand}
	}
	w.kept, news = w.marks.Keep(w.kept, answer.Watched.Signals)
	w.release, answer.Watched.Signals = answer.Release, nil
	return news
}

// signalNotices returns the notices that carry signals to a spectator who has all items so far.
func (st *watchedTable) signalNotices(signals []*wirepb.Signal) [][]byte {
	seen := st.seen.GetWatched()
	if seen == nil || seen.Over {
		return nil
	}
	var all []*wirepb.Watched
	size := wire.PageBytes
	for _, s := range signals {
		n := proto.Size(s) + 4 // with its tag and length
		if size += n; size > wire.PageBytes {
			all, size = append(all, &wirepb.Watched{Table: seen.Table, Hand: seen.Hand, From: uint32(len(seen.Items))}), n
		}
		page := all[len(all)-1]
		page.Signals = append(page.Signals, s)
	}
	return notices(all)
}

// showKept sends a spectator all kept signals. The caller holds the spectators' lock.
func (h *Hub) showKept(st *watchedTable, s *session) {
	if s.hasSignals() {
		s.notePages(h.cfg.Now(), st.signalNotices(st.signals.kept))
	}
}

// showSignals sends new signals to spectators.
func (h *Hub) showSignals(st *watchedTable, clients []*session, news []*wirepb.Signal) {
	h.spectators.mu.Lock()
	defer h.spectators.mu.Unlock()
	lagging := st.signals.lagging
	if len(news) == 0 && len(lagging) == 0 {
		return
	}
	st.signals.lagging = make(map[*session]bool)
	all, now := st.signalNotices(news), h.cfg.Now()
	for _, s := range clients {
		switch {
		case !st.clients[s] || !s.hasSignals():
		case s.behind(0):
			h.stats.watchersBehind.Add(1)
			st.signals.lagging[s] = true
		case lagging[s]:
			h.showKept(st, s)
		default:
			s.notePages(now, all)
		}
	}
}

func (s *session) hasSignals() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.takesSignals
}
