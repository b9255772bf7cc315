package audit

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/wire/wirepb"
)

// A letter is a signal's value. In sent, | is an event of the sender, and ! retracts a signal. In got, | is a reconnect.
func TestListener(t *testing.T) {
	for _, c := range []struct {
		sent, got string
		kept      bool
		want      string // duplicated, out of order, never sent, missed, timed
	}{
		{"abc", "abc", false, "0 0 0 0 3"},
		{"abc", "abbc", false, "1 0 0 0 3"},
		{"abc", "acb", false, "0 1 0 1 2"},
		{"abc", "acbb", false, "1 1 0 1 2"},
		{"abc", "axc", false, "0 0 1 1 2"},
		{"ab!c", "ac", false, "0 0 0 0 2"},
		{"abc", "c", false, "0 0 0 0 1"},
		{"ab|cd|ef", "af", false, "0 0 0 2 2"},
		{"aaa", "aaa", false, "0 0 0 0 1"},
		{"aaa", "aaaa", false, "1 0 0 0 1"},
		{"abab", "bab", false, "0 0 0 0 2"},
		{"xaba", "xa", false, "0 0 0 0 1"},
		{"abc", "ab|abc", true, "0 0 0 0 2"},
		{"abc", "ab|b", false, "1 0 0 0 2"},
		{"abc", "a|bc", false, "0 0 0 0 3"},
		{"abc", "abb", true, "1 0 0 0 2"},
	} {
		var log SignalLog
		from, after, now, seat := Source{Hand: 1, Kept: c.kept}, uint64(1), time.Unix(10, 0), new(Seat)
		for _, value := range []byte(c.sent) {
			switch value {
			case '|':
				after++
			case '!':
				log.Retract(from)
			default:
				log.Add(from, []byte{value}, after, now)
			}
		}
		seat.Signals.Connected(now)
		missed, timed := 0, 0
		for _, value := range []byte(c.got) {
			if value == '|' {
				seat.Signals.Connected(now.Add(time.Second))
				continue
			}
			a := seat.Signals.Receive(&log, from, []byte{value}, 1)
			missed += a.Missed
			if a.Sent.Equal(now) {
				timed++
			}
		}
		r := CheckOrder(1, []*Seat{seat})
		got := fmt.Sprint(r.SignalsDuplicated, r.SignalsOutOfOrder, r.SignalsMisdelivered, missed, timed)
		clean := strings.HasPrefix(c.want, "0 0 0")
		if got != c.want || (r.String() == "clean") != clean || (r.Notes == nil) != clean || r.SignalsReceived != len(strings.ReplaceAll(c.got, "|", "")) {
			t.Errorf("%+v: %s, %+v", c, got, r)
		}
	}
}

func TestLogIsBounded(t *testing.T) {
	var log SignalLog
	var first, second Seat
	from, value := Source{Hand: 1}, func(i int) []byte { return fmt.Append(nil, i) }
	for i := range maxLogged + 2 {
		log.Add(from, value(i), 1, time.Now())
		if i < maxLogged || i == maxLogged+1 {
			if a := first.Signals.Receive(&log, from, value(i), 1); a.Sent.IsZero() || a.Missed != i/maxLogged {
				t.Fatalf("signal %d: %+v", i, a)
			}
		}
	}
	if a := second.Signals.Receive(&log, from, value(maxLogged-1), 2); !a.Sent.IsZero() {
		t.Error("a signal was timed although a forgotten one may have had its value")
	}
	second.Signals.Receive(&log, from, value(0), 2)
	log.Add(Source{Hand: 2}, nil, 1, time.Now())
	second.Signals.Receive(&log, from, value(maxLogged), 2)
	log.Add(Source{Hand: 3}, nil, 1, time.Now())
	second.Signals.Receive(&log, from, value(maxLogged+1), 2)
	if r := CheckOrder(1, []*Seat{&first, &second}); !r.Clean() || r.SignalsUnknown != 2 || first.Signals.Size() > 100 {
		t.Errorf("%+v, %d bytes", r, first.Signals.Size())
	}
}

// wolves is a game of six moves. Seat 0 reaches only seat 1 during the first three, and everybody afterwards.
func wolves() game.Game {
	return typed.New(typed.Game[int, int, struct{ Moves int }]{
		Name: "wolves", MinSeats: 4,
		Setup:  func(typed.Table) int { return 0 },
		Active: func(s *int, seat int) bool { return seat == *s%4 },
		Moves:  func(*int, int) []int { return []int{1} },
		Move:   func(_ typed.Table, s *int, _, _ int) error { *s++; return nil },
		View:   func(s *int, _ int) struct{ Moves int } { return struct{ Moves int }{*s} },
		Result: func(s *int) ([]int64, bool) { return make([]int64, 4), *s == 6 },
		SignalTo: func(s *int, seat int) []int {
			if seat != 0 {
				return nil
			} else if *s < 3 {
				return []int{1}
			}
			return []int{1, 2, 3}
		},
	})
}

func TestAudienceIsThatOfTheSendersEvent(t *testing.T) {
	for _, c := range []struct {
		moves, sender, listener, copies int
		replayed                        bool
		wrong, confirmed                int
	}{
		{0, 0, 1, 1, true, 0, 1}, {2, 0, 1, 1, true, 0, 1}, {3, 0, 2, 1, true, 0, 1}, {5, 0, 3, 1, true, 0, 1},
		{0, 0, 2, 1, true, 1, 1}, {2, 0, 2, 1, true, 1, 1}, {4, 1, 0, 1, true, 1, 1},
		{2, 0, 2, 2, true, 0, 0}, {2, 1, 2, 2, true, 1, 0}, {2, 0, 2, 1, false, 0, 0},
	} {
		s := simulateGame(t, wolves(), "", 1, -1)
		if c.replayed {
			s.Games = func(string) game.Game { return wolves() }
		}
		var after uint64 // the sender's last event of the step
		for number, view := range s.views[c.sender] {
			if string(view.Game) == fmt.Sprintf(`{"Moves":%d}`, c.moves) {
				after = max(after, number)
			}
		}
		var log SignalLog
		from := Source{Hand: 1, Seat: c.sender}
		for range c.copies {
			log.Add(from, []byte("1"), after, time.Now())
		}
		s.Seats[c.listener].Signals.Receive(&log, from, []byte("1"), c.listener)
		if r := check(t, s); r.SignalsMisdelivered != c.wrong || r.SignalsConfirmed != c.confirmed || (r.Notes != nil) != (c.wrong > 0) || strings.Contains(r.String(), "misdelivered") != (c.wrong > 0) {
			t.Errorf("%+v: %+v", c, r)
		}
	}
}

func TestRecordsAreMeasured(t *testing.T) {
	s := simulateGame(t, wolves(), "", 2, -1)
	s.Games = func(string) game.Game { return wolves() }
	got := check(t, s).Records
	if got.Hands != 2 || got.Moves != 12 || got.Bytes != len(s.Hands[1].Archive)+len(s.Hands[2].Archive) || got.StateBytes == 0 {
		t.Errorf("%+v", got)
	}
	s.Unscored = true
	if got := check(t, s).Records; got.Hands != 0 {
		t.Errorf("downloads count as stored records: %+v", got)
	}
}

func TestPromptThatAScriptPassesIsNoViolation(t *testing.T) {
	s := simulateDeclared(t, 2)
	seat := s.Seats[2]
	for i, e := range seat.Stream.events {
		if m := new(wirepb.TableEvent); proto.Unmarshal(seat.Stream.payload(i), m) == nil && m.GetPrompt() != nil {
			seat.Passed = append(seat.Passed, e.number)
		}
	}
	var all Result
	all.Add(check(t, s))
	if !all.Clean() || all.Passed != 1 {
		t.Errorf("%+v", all)
	}
}
