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

	"teahouse/bench/report"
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

// methods are the answers of a scripted gateway. It ignores other calls.
type methods map[string]func(line, *wirepb.Call)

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
			welcome := &wirepb.Welcome{Version: wire.Version, HeartbeatMs: 5000, IdleMs: 60_000, MaxFrame: 1 << 16}
			l.out <- &wirepb.Envelope{Body: &wirepb.Envelope_Welcome{Welcome: welcome}}
		case e.GetPing() != nil:
			l.out <- &wirepb.Envelope{Body: &wirepb.Envelope_Pong{Pong: &wirepb.Pong{Nonce: e.GetPing().Nonce, TimeMs: uint64(time.Now().UnixMilli())}}}
		case call.GetMethod() == "auth.guest":
			l.reply(call, wirepb.Code_OK, &wirepb.LoginReply{Player: 1, Token: "t", Epoch: 1})
		case call.GetMethod() == "queue.list":
			queue := &wirepb.QueueInfo{Name: "bench", Hands: []uint32{1}, Modes: []*wirepb.ModeInfo{{Name: "quiz", Game: "quiz", Seats: 1}}}
			l.reply(call, wirepb.Code_OK, &wirepb.ListReply{Queues: []*wirepb.QueueInfo{queue}})
		case strings.HasPrefix(call.GetMethod(), "archive."):
			l.reply(call, wirepb.Code_NOT_FOUND, nil)
		case m[call.GetMethod()] != nil:
			m[call.Method](l, call)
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
		time.Sleep(time.Minute)                                                                                                              // until the gateway has answered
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
