package audit

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/bench/report"
	"teahouse/pkg/wire/wirepb"
)

// missEnd gives every seat a snapshot in place of all events up to the end of a hand.
func (s *simulated) missEnd(t *testing.T, hand uint32) {
	opened := played(s.Table)
	for i, seat := range s.Seats {
		whole, missing := seat.Stream, true
		seat.Stream = Stream{}
		for j, e := range whole.events {
			var m wirepb.TableEvent
			if err := proto.Unmarshal(whole.payload(j), &m); err != nil {
				t.Fatal(err)
			}
			if !missing {
				seat.Stream.Event(e.number, whole.payload(j), time.Unix(0, e.at))
			} else if m.GetHandSettled().GetHand() == hand {
				last := e.number - 1
				for s.views[i][last] == nil {
					last--
				}
				seat.Stream.Snapshot(e.number, marshal(t, &wirepb.TableView{Opened: opened, Hand: hand, Game: s.views[i][last].Game}))
				missing = false
			}
		}
	}
}

// A hand whose end no seat received is audited as strictly as any other.
func TestHandEndsDuringOutage(t *testing.T) {
	for want, forge := range map[report.Audit]func(s *simulated, hand uint32){
		{}:                  func(*simulated, uint32) {},
		{HandsUnsettled: 1}: func(s *simulated, hand uint32) { delete(s.Hands, hand) },
		{LostMoves: 1}: func(s *simulated, _ uint32) {
			s.Seats[0].Moves = append(s.Seats[0].Moves, Move{Prompt: 1, Number: 999})
		},
		{ScoreSumNonzero: 1}: func(s *simulated, hand uint32) { s.Hands[hand].Scores[0][0]++; s.Hands[hand].Scores[0][1]-- },
		{HandsTwice: 1}: func(s *simulated, hand uint32) {
			s.Hands[hand] = Hand{Scores: slices.Repeat(s.Hands[hand].Scores, 2), Archive: s.Hands[hand].Archive}
		},
	} {
		for _, hand := range []uint32{1, 2} {
			s := simulate(t, 2)
			s.missEnd(t, hand)
			forge(s, hand)
			if r := check(t, s); r.Audit != want || r.HandsFinished != 2 {
				t.Errorf("hand %d: %v with %d hands, want %v", hand, r.Audit, r.HandsFinished, want)
			}
		}
	}
}

func TestLargeViewsAreKeptAsDigests(t *testing.T) {
	view := bytes.Repeat([]byte("x"), 256<<10)
	event := func() []byte { return marshal(t, &wirepb.TableEvent{Body: &wirepb.TableEvent_Game{Game: view}}) }
	var s Stream
	s.Snapshot(1, marshal(t, &wirepb.TableView{Game: view}))
	s.Event(2, event(), time.Time{})
	if s.Size() > 1000 {
		t.Errorf("two views take %d bytes", s.Size())
	}
	for want := range 2 { // resent unchanged, and then with one byte altered
		s.Again(1)
		if s.Event(2, event(), time.Time{}); s.disorder != want {
			t.Errorf("%d differences, want %d", s.disorder, want)
		}
		view[100_000]++
	}
}
