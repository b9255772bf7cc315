package outage

import (
	"math/rand/v2"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire/wirepb"
)

var zero = time.Unix(1_000_000, 0)

// at is a moment of fake time, in milliseconds.
func at(ms int) time.Time { return zero.Add(time.Duration(ms) * time.Millisecond) }

func sent(id uint64, method string, table uint64) *wirepb.Envelope {
	return &wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: id, Method: method, Table: table}}}
}

func reply(id uint64, code wirepb.Code) *wirepb.Envelope {
	return &wirepb.Envelope{Body: &wirepb.Envelope_Reply{Reply: &wirepb.Reply{Id: id, Code: code}}}
}

func ping() *wirepb.Envelope {
	return &wirepb.Envelope{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{}}}
}

func pong() *wirepb.Envelope {
	return &wirepb.Envelope{Body: &wirepb.Envelope_Pong{Pong: &wirepb.Pong{}}}
}

func hello() *wirepb.Envelope {
	return &wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{}}}
}

func push() *wirepb.Envelope {
	return &wirepb.Envelope{Body: &wirepb.Envelope_Push{Push: &wirepb.Push{}}}
}

// script is a keeper on fake time.
type script struct {
	Keeper
	id uint64
}

func (s *script) send(ms int, method string) uint64 {
	s.id++
	s.Sent(sent(s.id, method, 7), at(ms))
	return s.id
}

func (s *script) answer(ms int, id uint64, code wirepb.Code) { s.Received(reply(id, code), at(ms)) }

// login logs in, or resumes, with a seat at the table of send.
func (s *script) login(ms int) { s.loginAt(ms, 7) }

// loginAt logs in with a reply that names the table; 0 = none.
func (s *script) loginAt(ms int, table uint64) {
	s.Sent(sent(0, "auth.resume", 0), at(ms))
	answer := reply(0, wirepb.Code_OK)
	answer.GetReply().Payload, _ = proto.Marshal(&wirepb.LoginReply{Table: table})
	s.Received(answer, at(ms))
}

// Recent reports a finished outage only once, while Longest keeps it.
func TestRecent(t *testing.T) {
	var k Keeper
	k.Late(time.UnixMilli(10), time.UnixMilli(30))
	k.Late(time.UnixMilli(10), time.UnixMilli(15))
	if got := k.Recent(time.UnixMilli(40)).Length(); got != 20*time.Millisecond {
		t.Errorf("%v", got)
	}
	k.Late(time.UnixMilli(41), time.UnixMilli(43))
	if got := k.Recent(time.UnixMilli(50)).Length(); got != 2*time.Millisecond {
		t.Errorf("%v", got)
	}
	k.Lost(time.UnixMilli(60))
	for _, now := range []int64{70, 80} {
		if got := k.Recent(time.UnixMilli(now)).Length(); got != time.Duration(now-60)*time.Millisecond {
			t.Errorf("at %d one lasts for %v", now, got)
		}
	}
	if got := k.Longest(time.UnixMilli(70)).Length(); got != 20*time.Millisecond {
		t.Errorf("the longest is %v", got)
	}
}

func TestOutages(t *testing.T) {
	const unknown, busy, gone = wirepb.Code_OUTCOME_UNKNOWN, wirepb.Code_BUSY, wirepb.Code_PROMPT_GONE
	for name, c := range map[string]struct {
		play  func(s *script)
		until int // time of the check, in ms
		want  int // ms
		cause Cause
		open  bool // the outage is ongoing
	}{
		"nothing": {func(s *script) {}, 9000, 0, None, false},
		"an answer": {func(s *script) {
			s.answer(140, s.send(100, "table.move"), wirepb.Code_OK)
		}, 9000, 40, Unanswered, false},
		"a refusal is an answer": {func(s *script) {
			s.answer(140, s.send(100, "table.move"), gone)
		}, 9000, 40, Unanswered, false},
		"no answer yet": {func(s *script) { s.send(100, "table.move") }, 20_100, 20_000, Unanswered, true},
		"a paused gateway answers when it goes on": {func(s *script) {
			id := s.send(100, "table.move")
			s.Sent(ping(), at(5000))
			s.answer(20_100, id, wirepb.Code_OK)
			s.Received(pong(), at(20_100))
		}, 30_000, 20_000, Unanswered, false},
		"who waits has his heartbeat": {func(s *script) {
			s.Sent(ping(), at(5000))
			s.Sent(ping(), at(10_000))
			s.Received(pong(), at(20_100))
			s.Received(pong(), at(20_100))
		}, 30_000, 15_100, Unanswered, false},
		"a heartbeat of an attempt to connect that failed is nobody's any more": {func(s *script) {
			for ms := range 3 {
				s.Sent(hello(), at(1000*ms))
				s.Sent(ping(), at(1000*ms))
			}
			s.Received(pong(), at(2005))
			s.Sent(ping(), at(9000))
			s.Received(pong(), at(9001))
		}, 20_000, 5, Unanswered, false},
		"an answered heartbeat is no answer to a move": {func(s *script) {
			s.send(0, "table.move")
			for ms := 1000; ms <= 19_000; ms += 1000 {
				s.Sent(ping(), at(ms))
				s.Received(pong(), at(ms+1))
			}
		}, 20_000, 20_000, Unanswered, true},
		"nor is a push": {func(s *script) {
			s.send(0, "table.move")
			s.Received(push(), at(5000))
		}, 20_000, 20_000, Unanswered, true},
		"an answer to something else is none": {func(s *script) {
			s.send(0, "table.move")
			s.answer(1001, s.send(1000, "queue.list"), wirepb.Code_OK)
		}, 20_000, 20_000, Unanswered, true},
		"sent again until it is decided": {func(s *script) {
			s.answer(900, s.send(0, "table.move"), unknown)
			s.answer(1700, s.send(1000, "table.move"), busy)
			s.answer(2000, s.send(1800, "table.move"), wirepb.Code_OK)
			s.answer(2050, s.send(2000, "table.move"), wirepb.Code_OK) // a new move, not a retry
		}, 9000, 2000, Unanswered, false},
		"given up, and much later another of its kind": {func(s *script) {
			s.answer(30, s.send(0, "queue.join"), unknown)
			s.answer(60_040, s.send(60_000, "queue.join"), wirepb.Code_OK)
		}, 70_000, 40, Unanswered, false},
		"a lost connection of somebody who sits nowhere": {func(s *script) {
			s.Lost(at(1000))
			s.login(21_000)
		}, 30_000, 20_000, Connection, false},
		"that is not back": {func(s *script) { s.Lost(at(1000)) }, 21_000, 20_000, Connection, true},
		"told of twice": {func(s *script) {
			s.Lost(at(1000))
			s.Lost(at(5000))
			s.login(21_000)
		}, 30_000, 20_000, Connection, false},
		"logins that are refused bring nobody back": {func(s *script) {
			s.Lost(at(1000))
			s.Sent(sent(0, "auth.resume", 0), at(2000))
			s.answer(2100, 0, wirepb.Code_UNAVAILABLE)
			s.login(21_000)
		}, 30_000, 20_000, Connection, false},
		"at a table, until it has answered": {func(s *script) {
			s.Lost(at(1000))
			s.login(4000)
			s.answer(6000, s.send(4000, "table.attach"), wirepb.Code_TABLE_UNAVAILABLE)
			s.answer(11_000, s.send(6100, "table.attach"), wirepb.Code_OK)
		}, 30_000, 10_000, Connection, false},
		"the wait for opponents after a reconnect is no outage": {func(s *script) {
			s.Lost(at(1000))
			s.loginAt(1500, 0)
			s.answer(3310, s.send(3300, "table.attach"), wirepb.Code_OK)
		}, 9000, 500, Connection, false},
		"a table that the login does not name is resumed": {func(s *script) {
			s.answer(10, s.send(0, "table.attach"), wirepb.Code_OK)
			s.Lost(at(1000))
			s.loginAt(1500, 0)
			s.answer(1900, s.send(1500, "table.attach"), wirepb.Code_OK)
		}, 9000, 900, Connection, false},
		"an attach long after has nothing to do with it": {func(s *script) {
			s.Lost(at(1000))
			s.login(1500)
			s.answer(60_010, s.send(60_000, "table.attach"), wirepb.Code_OK)
		}, 70_000, 500, Connection, false},
		"a half-dead connection accepts everything until it is given up": {func(s *script) {
			s.send(1000, "table.move")
			s.Sent(ping(), at(5000))
			s.Lost(at(31_000))
			s.login(31_500)
			s.answer(31_600, s.send(31_500, "table.attach"), wirepb.Code_OK)
			s.answer(31_700, s.send(31_600, "table.move"), wirepb.Code_OK)
		}, 60_000, 30_700, Unanswered, false},
		"lost again before the table has answered": {func(s *script) {
			s.Lost(at(1000))
			s.login(2000)
			s.send(2000, "table.attach")
			s.Lost(at(3000))
			s.login(4000)
			s.answer(5000, s.send(4000, "table.attach"), wirepb.Code_OK)
		}, 9000, 4000, Connection, false},
		"told late": {func(s *script) { s.Late(at(1000), at(4000)) }, 9000, 3000, Unheard, false},
		"the longest of several": {func(s *script) {
			s.answer(50, s.send(0, "table.move"), wirepb.Code_OK)
			s.Late(at(1000), at(1100))
			s.answer(2070, s.send(2000, "table.move"), wirepb.Code_OK)
		}, 9000, 100, Unheard, false},
		"what was before is forgotten": {func(s *script) {
			s.answer(5000, s.send(0, "table.move"), wirepb.Code_OK)
			s.Forget(at(6000))
			s.answer(6030, s.send(6000, "table.move"), wirepb.Code_OK)
		}, 9000, 30, Unanswered, false},
		"of what lasts the rest counts": {func(s *script) {
			s.send(0, "table.move")
			s.Forget(at(6000))
		}, 9000, 3000, Unanswered, true},
		"a failed migration holds calls back until the next attempt": {func(s *script) {
			s.login(0)
			s.Sent(sent(0, "auth.resume", 0), at(1000))
			s.Sent(hello(), at(4000))
		}, 30_000, 3000, Unanswered, false},
		"or until a call on the old connection": {func(s *script) {
			s.login(0)
			s.Sent(sent(0, "auth.resume", 0), at(1000))
			s.answer(1100, 0, wirepb.Code_UNAVAILABLE)
			s.answer(1210, s.send(1200, "table.move"), wirepb.Code_OK)
		}, 30_000, 200, Unanswered, false},
		"the first login": {func(s *script) {
			s.Sent(sent(0, "auth.guest", 0), at(0))
			s.Sent(hello(), at(3000))
			s.Sent(sent(0, "auth.guest", 0), at(3000)) // a retry of the login
			s.answer(4000, 0, wirepb.Code_OK)
		}, 9000, 4000, Unanswered, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := &script{}
			c.play(s)
			got := s.Longest(at(c.until))
			if got.Length() != time.Duration(c.want)*time.Millisecond || got.Cause != c.cause {
				t.Errorf("%v by %v, want %d ms by %v", got.Length(), got.Cause, c.want, c.cause)
			}
			if open, ok := s.Open(at(c.until)); ok != c.open || ok && open != got {
				t.Errorf("open: %v %v, longest %v", open, ok, got)
			}
		})
	}
}

func TestOut(t *testing.T) {
	s := &script{}
	s.answer(1000, s.send(0, "table.move"), wirepb.Code_OK)
	s.Late(at(500), at(1500)) // overlaps
	s.answer(3050, s.send(3000, "table.move"), wirepb.Code_OK)
	s.Lost(at(5000))
	for _, c := range []struct{ from, to, want int }{
		{0, 4000, 1500}, {200, 1200, 1000}, {1500, 5000, 0}, {4000, 7000, 2000}, {9000, 10_000, 1000}, {2000, 2000, 0},
	} {
		if got := s.Out(at(c.from), at(c.to)); got != time.Duration(c.want)*time.Millisecond {
			t.Errorf("%+v: %v", c, got)
		}
	}
}

func TestKeeperIsBounded(t *testing.T) {
	s := &script{}
	for i := range 2000 {
		s.Sent(ping(), at(i*1000))
		s.Late(at(i*1000), at(i*1000+500))
	}
	if len(s.pings) > maxPings || len(s.spans) > maxSpans {
		t.Errorf("%d pings, %d spans", len(s.pings), len(s.spans))
	}
	if got := s.Longest(at(2_000_000)); got.Length() != 2000*time.Second {
		t.Errorf("%v: the oldest heartbeat is the one that counts", got.Length())
	}
}

// Random histories are compared with a model, in which an outage lasts from a move's first send to its definite reply, or from a
// connection loss to the reply that ends it. The Keeper must neither understate nor invent outages.
func TestAgainstTheTruth(t *testing.T) {
	for seed := range uint64(2000) {
		r := rand.New(rand.NewPCG(seed, 1))
		s := &script{}
		now, longest := 0, 0
		pass := func() { now += r.IntN(700) }
		down := -1     // when the connection was lost; -1 = connected
		var first = -1 // first send time of the move that awaits a definite reply
		var id uint64  // call id of the move's latest attempt; 0 = not in flight
		var attachID uint64
		attachSince := -1
		end := func(since int) {
			if since >= 0 {
				longest = max(longest, now-since)
			}
		}
		for range 40 {
			pass()
			switch {
			case down >= 0: // the player reconnects
				s.login(now)
				end(down)
				attachSince, down = down, -1
				attachID = s.send(now, "table.attach")
			case r.IntN(8) == 0:
				s.Lost(at(now))
				down = now
				for _, since := range []int{first, attachSince} {
					if id != 0 && since == first && since >= 0 || attachID != 0 && since == attachSince && since >= 0 {
						down = min(down, since)
					}
				}
				id, attachID, attachSince = 0, 0, -1
			case attachID != 0:
				s.answer(now, attachID, wirepb.Code_OK)
				end(attachSince)
				attachID, attachSince = 0, -1
				if first >= 0 {
					id = s.send(now, "table.move") // retry the move
				}
			case first < 0:
				first, id = now, s.send(now, "table.move")
			case r.IntN(4) == 0:
				s.answer(now, id, wirepb.Code_OUTCOME_UNKNOWN)
				end(first)
				id = s.send(now, "table.move")
			default:
				s.answer(now, id, wirepb.Code_OK)
				end(first)
				first, id = -1, 0
			}
			lasts := longest
			for _, since := range []int{down, attachSince} {
				if since >= 0 {
					lasts = max(lasts, now-since)
				}
			}
			if id != 0 {
				lasts = max(lasts, now-first)
			}
			if got := s.Longest(at(now)).Length(); got != time.Duration(lasts)*time.Millisecond {
				t.Fatalf("seed %d: %v, the truth is %d ms", seed, got, lasts)
			}
		}
	}
}

// Lap does not reset Ever, and does not split an ongoing outage.
func TestLaps(t *testing.T) {
	var k Keeper
	second := func(n int64) time.Time { return time.Unix(1000+n, 0) }
	k.Lap()
	k.Late(second(0), second(5))
	k.Lap()
	k.Late(second(6), second(7))
	if lap, ever := k.Longest(second(8)).Length(), k.Ever(second(8)).Length(); lap != time.Second || ever != 5*time.Second {
		t.Errorf("%v in the lap, %v ever", lap, ever)
	}
	k.Lost(second(10))
	if k.Lap(); k.Ever(second(20)).Length() != 10*time.Second {
		t.Errorf("one that lasts: %+v", k.Ever(second(20)))
	}
}

// A goroutine may write a move after the reader has found the connection dead.
func TestCallOnALostConnection(t *testing.T) {
	var s script
	s.Lost(at(1000))
	s.send(1100, "table.move")
	s.login(2000)
	s.answer(2200, s.send(2100, "table.move"), wirepb.Code_OK)
	if open, lasts := s.Open(at(60_000)); lasts {
		t.Errorf("still out: %v", open)
	}
	if longest := s.Longest(at(60_000)).Length(); longest != 1100*time.Millisecond {
		t.Errorf("longest outage: %v", longest)
	}
}
