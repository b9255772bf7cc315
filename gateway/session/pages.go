package session

import (
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// pages splits an update for spectators into consecutive parts that each fit a frame.
func pages(m *wirepb.Watched) []*wirepb.Watched {
	page := &wirepb.Watched{Table: m.Table, Hand: m.Hand, From: m.From, Said: m.Said, TurnAgeMs: m.TurnAgeMs}
	all, size := []*wirepb.Watched{page}, proto.Size(page)
	for i, item := range m.Items {
		n := proto.Size(item) + 4 // with its tag and length
		if size += n; size > wire.PageBytes && len(page.Items) > 0 {
			page = &wirepb.Watched{Table: m.Table, Hand: m.Hand, From: m.From + uint32(i), TurnAgeMs: m.TurnAgeMs}
			all, size = append(all, page), n
		}
		page.Items = append(page.Items, item)
	}
	page.Over = m.Over
	return all
}

func notices(pages []*wirepb.Watched) (all [][]byte) {
	for _, page := range pages {
		notice, err := proto.Marshal(&wirepb.Notice{Body: &wirepb.Notice_Watched{Watched: page}})
		if err != nil {
			panic(err) // cannot happen: the data was decoded from protobuf
		}
		all = append(all, notice)
	}
	return all
}

// notePages sends the notices that make up one update for a spectator, and raises the output limit so that all of them fit.
func (s *session) notePages(now time.Time, notices [][]byte) {
	size := 0
	for _, notice := range notices {
		size += len(notice)
	}
	s.mu.Lock()
	s.out.admit(size)
	s.mu.Unlock()
	s.note(now, notices...)
}
