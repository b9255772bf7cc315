package swarm

import (
	"context"
	"math"
	"net"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/bench/harness/outage"
	"teahouse/bench/report"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// line is the gateway's end of one player's connection.
type line struct {
	net.Conn
	out chan *wirepb.Envelope
}

func payloadOf(m proto.Message) []byte {
	payload, _ := proto.Marshal(m) // the tests' messages are valid
	return payload
}

func (l line) reply(c *wirepb.Call, code wirepb.Code, m proto.Message) {
	l.out <- &wirepb.Envelope{Body: &wirepb.Envelope_Reply{Reply: &wirepb.Reply{Id: c.Id, Code: code, Payload: payloadOf(m)}}}
}

func (l line) push(p *wirepb.Push) { l.out <- &wirepb.Envelope{Body: &wirepb.Envelope_Push{Push: p}} }

// seat answers a join with a ticket that matches at once.
func (l line) seat(c *wirepb.Call) {
	l.reply(c, wirepb.Code_OK, &wirepb.JoinReply{Ticket: 1})
	matched := &wirepb.Notice{Body: &wirepb.Notice_Matched{Matched: &wirepb.Matched{Ticket: 1, Table: 7}}}
	l.push(&wirepb.Push{Kind: wirepb.Push_NOTICE, Payload: payloadOf(matched)})
}

// prompt answers an attach with a view that asks for a move.
func (l line) prompt(c *wirepb.Call) {
	l.reply(c, wirepb.Code_OK, &wirepb.AttachReply{NextNumber: 1, LastEvent: 1})
	l.push(&wirepb.Push{Kind: wirepb.Push_SNAPSHOT, Table: 7, Number: 1, Payload: payloadOf(&wirepb.TableView{
		Opened: &wirepb.Opened{Game: "quiz", Json: true}, NextNumber: 1, Game: []byte("{}"),
		Prompt: &wirepb.OpenPrompt{Number: 1, Prompt: &wirepb.Prompt{Game: []byte(`{"moves": [1]}`)}},
	})})
}

// methods are the answers of a scripted gateway. It ignores other calls.
type methods map[string]func(line, *wirepb.Call)

// signalMethod is the key in methods that gets signals, each as the payload of a call.
const signalMethod = "signal"

func decoded[M proto.Message](c *wirepb.Call, m M) M {
	proto.Unmarshal(c.Payload, m)
	return m
}

func anywhere(game.TableID, string) bool { return true }

func (m methods) serve(conn net.Conn) {
	l := line{conn, make(chan *wirepb.Envelope, 100)}
	defer close(l.out)
	go func() {
		for e := range l.out {
			frame, _ := wire.AppendEnvelope(nil, e)
			conn.Write(frame) // a closed connection ends the reader
		}
	}()
	for in := wire.NewReader(conn, 1<<16, 512); ; {
		body, err := in.Next()
		if err != nil {
			return
		}
		e, _ := wire.ParseEnvelope(body)
		switch call := e.GetCall(); {
		case e.GetHello() != nil:
			welcome := &wirepb.Welcome{Version: wire.Version, HeartbeatMs: 5000, IdleMs: 60_000, MaxFrame: 1 << 16, MaxSignal: new(uint32(20))}
			l.out <- &wirepb.Envelope{Body: &wirepb.Envelope_Welcome{Welcome: welcome}}
		case e.GetPing() != nil:
			l.out <- &wirepb.Envelope{Body: &wirepb.Envelope_Pong{Pong: &wirepb.Pong{Nonce: e.GetPing().Nonce, TimeMs: uint64(time.Now().UnixMilli())}}}
		case e.GetSignal() != nil:
			m[signalMethod](l, &wirepb.Call{Payload: payloadOf(e.GetSignal())})
		case m[call.GetMethod()] != nil:
			m[call.Method](l, call)
		case call.GetMethod() == "auth.guest":
			l.reply(call, wirepb.Code_OK, &wirepb.LoginReply{Player: 1, Token: "t", Epoch: 1})
		case call.GetMethod() == "queue.list":
			queue := &wirepb.QueueInfo{Name: "bench", Hands: []uint32{1}, Modes: []*wirepb.ModeInfo{{Name: "quiz", Game: "quiz", Seats: 1}}}
			l.reply(call, wirepb.Code_OK, &wirepb.ListReply{Queues: []*wirepb.QueueInfo{queue}})
		case strings.HasPrefix(call.GetMethod(), "archive."):
			l.reply(call, wirepb.Code_NOT_FOUND, nil)
		}
	}
}

// playAgainst lets one player play for a minute, with a grace of 10 s.
func playAgainst(t *testing.T, m methods, rate float64) (sum report.Summary) {
	synctest.Test(t, func(t *testing.T) {
		dial := func(context.Context, string) (net.Conn, error) {
			ours, theirs := net.Pipe()
			go m.serve(theirs)
			return ours, nil
		}
		sum, _ = unconnected(t, Config{Players: 1, Duration: time.Minute, Grace: 10 * time.Second, Rate: rate, Dial: dial}).Run(t.Context()) // the audit has no records
		time.Sleep(time.Minute)                                                                                                              // let the fake gateway's handlers finish
	})
	return sum
}

func near(ms, seconds float64) bool { return math.Abs(ms/1000-seconds) < 0.2 }

func refuse(code wirepb.Code) func(line, *wirepb.Call) {
	return func(l line, c *wirepb.Call) { l.reply(c, code, nil) }
}

func TestWaitsForATableThatNeverComes(t *testing.T) {
	for name, join := range map[string]func(line, *wirepb.Call){
		"queued":     func(l line, c *wirepb.Call) { l.reply(c, wirepb.Code_OK, &wirepb.JoinReply{Ticket: 1}) },
		"refused":    refuse(wirepb.Code_QUEUE_FULL),
		"unanswered": nil,
	} {
		sum := playAgainst(t, methods{"queue.join": join, "queue.cancel": refuse(wirepb.Code_OK)}, 0)
		figures := sum.Measured()
		if !near(figures["match_wait_p99"], 60) || figures["players_waiting"] != 1 || !near(sum.Unseated.LongestMS, 60) {
			t.Errorf("%s: match wait %v, %v", name, sum.MatchWaitMS, sum.Unseated)
		}
		var out strings.Builder
		if err := sum.Print(&out); err != nil || !strings.Contains(out.String(), "1 players still waiting") || strings.Contains(out.String(), "outage") {
			t.Errorf("%s: %v\n%s", name, err, &out)
		}
	}
}

// Joins are refused for 20 s. The table then never answers the player's move.
func TestRefusedJoinsAndUnansweredMovesCount(t *testing.T) {
	var first time.Time
	sum := playAgainst(t, methods{"table.attach": line.prompt, "queue.join": func(l line, c *wirepb.Call) {
		if first.IsZero() {
			first = time.Now()
		}
		if time.Since(first) < 20*time.Second {
			l.reply(c, wirepb.Code_QUEUE_FULL, nil)
			return
		}
		l.seat(c)
	}}, 1)
	seated := sum.MatchWaitMS.P50 / 1000
	if seated < 20 || seated > 24 || sum.Unseated.Players != 0 {
		t.Errorf("match wait %v, %v", sum.MatchWaitMS, sum.Unseated)
	}
	if !near(sum.MoveLatencyMS.P50, 70-seated) || !near(sum.LongestGapMS, 70-seated) || sum.MovesUnanswered != 1 || sum.MovesAcked != 0 {
		t.Errorf("latency %v, gap %v, %d unanswered", sum.MoveLatencyMS, sum.LongestGapMS, sum.MovesUnanswered)
	}
	if due := sum.Open.LatencyMS; !near(due.Max, 70-seated) || math.Abs(due.P50/1000-(60-seated)/2) > 2 {
		t.Errorf("from the scheduled time: %v", sum.Open)
	}
}

// The connection closes at the player's move. The resume takes 2 s, and the attach takes 1 s or is never answered.
func TestReturnOfASeatedPlayer(t *testing.T) {
	for attach, answered := range map[float64]bool{1: true, 68: false} {
		resumed := false
		sum := playAgainst(t, methods{
			"queue.join": line.seat,
			"table.move": func(l line, _ *wirepb.Call) {
				if !resumed {
					l.Close()
				}
			},
			"auth.resume": func(l line, c *wirepb.Call) {
				resumed = true
				time.Sleep(2 * time.Second)
				l.reply(c, wirepb.Code_OK, &wirepb.LoginReply{Player: 1, Token: "t", Epoch: 2, Table: 7})
			},
			"table.attach": func(l line, c *wirepb.Call) {
				switch {
				case !resumed:
					l.prompt(c)
				case answered:
					time.Sleep(time.Second)
					l.reply(c, wirepb.Code_OK, &wirepb.AttachReply{NextNumber: 1, LastEvent: 1})
				}
			},
		}, 0)
		r := sum.Returns
		if r == nil || r.Count != 1 || !near(r.ConnectMS.Max, 0) || !near(r.ResumeMS.Max, 2) || !near(r.AttachMS.Max, attach) {
			t.Errorf("attach of %v s: %+v", attach, r)
		}
	}
}

// A rejected resume counts as resuming, and the pause that follows it as connecting.
func TestReturnAfterARejection(t *testing.T) {
	at := func(second int64) time.Time { return time.Unix(1000+second, 0) }
	resume := &wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: 3, Method: wirepb.MethodAuthResume}}}
	var c comeback
	c.lost(at(0), true, false)
	c.sent(resume, at(1))
	c.received(&wirepb.Envelope{Body: &wirepb.Envelope_Bye{Bye: &wirepb.Bye{Code: wirepb.Code_SERVER_FULL}}}, at(11))
	c.sent(resume, at(15))
	c.received(&wirepb.Envelope{Body: &wirepb.Envelope_Reply{Reply: &wirepb.Reply{Id: 3, Code: wirepb.Code_BUSY}}}, at(17))
	c.sent(resume, at(19))
	c.sent(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{}}}, at(39))
	var m meter
	c.end(&m, at(40))
	var sum report.Summary
	m.into(&sum)
	if r := sum.Returns; r.ConnectMS.Max != 8000 || r.ResumeMS.Max != 32_000 || r.AttachMS.Max != 0 {
		t.Errorf("%+v", r)
	}
}

func TestOnlyAnAnsweredAttachEndsAReturn(t *testing.T) {
	var c comeback
	c.lost(time.Now(), true, false)
	for i, step := range []struct {
		method string
		code   wirepb.Code
		back   bool
	}{
		{wirepb.MethodAuthResume, wirepb.Code_OK, false},
		{wirepb.MethodTableAttach, wirepb.Code_BUSY, false},
		{"auth.renew", wirepb.Code_BUSY, false},
		{wirepb.MethodTableAttach, wirepb.Code_OK, true},
	} {
		id := uint64(i + 1)
		c.sent(&wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: id, Method: step.method}}}, time.Now())
		reply := &wirepb.Envelope{Body: &wirepb.Envelope_Reply{Reply: &wirepb.Reply{Id: id, Code: step.code}}}
		if back := c.received(reply, time.Now()); back != step.back {
			t.Errorf("after %s with %v, back is %v", step.method, step.code, back)
		}
	}
}

// An AT_TABLE refusal that names the table of the player's finished round does not end the timed wait for a new table.
func TestFinishedTableDoesNotEndAWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := unconnected(t, Config{Players: 1})
		p := s.players[0]
		p.seating.begin()
		p.boundTo(7)
		p.seating.begin()
		p.readySince = time.Now()
		time.Sleep(time.Second)
		p.boundTo(7)
		p.seating.begin()
		time.Sleep(time.Second)
		s.countOpenWaits(time.Now())
		var sum report.Summary
		s.meter.into(&sum)
		if sum.Unseated != (report.Unseated{Players: 1, LongestMS: 2000}) || sum.MatchWaitMS.P50 != 0 || sum.HandWaitMS.Max != 2000 {
			t.Errorf("%v; match wait %v, hand wait %v", sum.Unseated, sum.MatchWaitMS, sum.HandWaitMS)
		}
	})
}

func TestEveryCauseHasNeutralWords(t *testing.T) {
	for _, cause := range []outage.Cause{outage.Unanswered, outage.Connection, outage.Unheard} {
		if words := (report.Outages{Cause: cause.String()}).Awaited(); words == cause.String() {
			t.Errorf("%v has none", cause)
		}
	}
}
