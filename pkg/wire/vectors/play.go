package vectors

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire/wirepb"
)

// Client is the client under test. Its user reads events as they arrive, unless Op.Read has turned that off.
type Client interface {
	// Connect opens the connection that the client has asked for, in addition to any that it has. It fails if the client has not asked
	// for one, or asked too soon: after is the minimum delay since the loss of the previous connection.
	Connect(after time.Duration) error
	// Receive delivers a message from the gateway on the newest connection or, if old is set, on the previous one.
	Receive(e *wirepb.Envelope, old bool)
	// Lose breaks the newest connection or, if old is set, the previous one.
	Lose(old bool)
	// Do performs a user's action. request is the Op's parsed request; nil if it has none.
	Do(o *Op, request proto.Message)
	// Pass lets time pass.
	Pass(time.Duration)
	// Did returns what the client has done since the previous call of Did.
	Did() Did
	// Now returns the client's current state.
	Now() Now
}

// Did is what a client has done.
type Did struct {
	Sent   []*wirepb.Envelope
	Told   []Told
	Events []Event
}

// Now is the client's actual state, which is compared with a script's expected State.
type Now struct {
	Online        bool
	Table, Ticket uint64
	Unqueued      bool
	Seat          uint64
	Watching      bool
	Attached      bool
	Clock         int64 // the estimate of the gateway's clock, Unix time in ms; 0 = unknown
}

// Play runs the script against a client that was set up with s.Start.
func (s *Script) Play(t testing.TB, c Client) {
	t.Helper()
	steps, err := compile(s)
	if err != nil {
		t.Fatal(err)
	}
	p := &player{t: t, client: c, ids: map[string]uint64{}}
	for _, step := range steps {
		if p.step(step); t.Failed() {
			return
		}
	}
}

// player compares a client with a script.
type player struct {
	t      testing.TB
	client Client
	at     int
	ids    map[string]uint64 // ids of calls by their names in the script
	ping   uint64            // nonce of the client's newest Ping

	device, attempt uint64 // from the client's last ResumeRequest
}

func (p *player) errorf(format string, args ...any) {
	p.t.Helper()
	p.t.Errorf("step %d: %s", p.at, fmt.Sprintf(format, args...))
}

func (p *player) step(s step) {
	p.t.Helper()
	p.at = s.at
	switch {
	case s.Connect != nil:
		if err := p.client.Connect(time.Duration(s.Connect.NotBeforeMS) * time.Millisecond); err != nil {
			p.errorf("it does not connect: %v", err)
			return
		}
	case s.Lose != nil:
		p.client.Lose(s.Old)
	case s.User != nil:
		p.client.Do(s.User, s.request)
	}
	for _, m := range s.receive {
		e := proto.CloneOf(m.Envelope)
		if r := e.GetReply(); r != nil {
			r.Id = p.ids[m.label]
		}
		if pong := e.GetPong(); pong.GetTimeMs() != 0 {
			pong.Nonce = p.ping
		}
		p.client.Receive(e, s.Old)
	}
	if s.PassMS > 0 {
		p.client.Pass(s.pass())
	}
	did := p.client.Did()
	p.sent(s, did.Sent)
	p.told(s.Tells, did.Told)
	if !slices.Equal(did.Events, s.Events) {
		p.errorf("the events are %v, want %v", did.Events, s.Events)
	}
	if s.Then != nil {
		p.then(*s.Then, p.client.Now())
	}
}

// sent compares the sent messages with the expected ones, ignoring their order and Pings.
func (p *player) sent(s step, sent []*wirepb.Envelope) {
	p.t.Helper()
	pings := 0
	sent = slices.DeleteFunc(slices.Clone(sent), func(e *wirepb.Envelope) bool {
		if e.GetPing() != nil {
			p.ping = e.GetPing().Nonce
			pings++
			return true
		}
		return false
	})
	if s.Pings && pings == 0 {
		p.errorf("no Ping was sent")
	}
	for _, want := range s.sends {
		i := slices.IndexFunc(sent, func(got *wirepb.Envelope) bool { return p.same(got, want.Envelope) })
		if i < 0 {
			p.errorf("it does not send %s; it sends %s", show(want.Envelope), showAll(sent))
			return
		}
		if call := sent[i].GetCall(); call != nil {
			p.ids[want.label] = call.Id
		}
		sent = slices.Delete(sent, i, i+1)
	}
	if len(sent) > 0 {
		p.errorf("it sends too much: %s", showAll(sent))
	}
}

// same reports whether a sent message equals the expected one, apart from the fields that a client may choose freely.
func (p *player) same(got, want *wirepb.Envelope) bool {
	got = proto.CloneOf(got)
	if h := got.GetHello(); h != nil && want.GetHello() != nil {
		h.Client, h.OpenTables, h.TableMoves, h.ViewDeltas, h.Signals = "", nil, nil, nil, nil
		if want.GetHello().Version == 0 {
			h.Version = 0
		}
	}
	call, wanted := got.GetCall(), want.GetCall()
	if call == nil || wanted == nil {
		return proto.Equal(got, want)
	}
	if call.Method != wanted.Method || call.Table != wanted.Table {
		return false
	}
	if call.Method == "auth.resume" || call.Method == "auth.return" {
		return p.sameResume(call.Payload, wanted.Payload)
	}
	return sameContents(call.Method, call.Payload, wanted.Payload)
}

// sameResume compares the tokens of two resumes, and checks that the client numbers its attempts.
func (p *player) sameResume(got, want []byte) bool {
	a, b := &wirepb.ResumeRequest{}, &wirepb.ResumeRequest{}
	if proto.Unmarshal(got, a) != nil || proto.Unmarshal(want, b) != nil || a.Token != b.Token {
		return false
	}
	if a.Device == 0 || p.device != 0 && a.Device != p.device || a.Attempt <= p.attempt {
		p.errorf("device %d and attempt %d follow %d and %d", a.Device, a.Attempt, p.device, p.attempt)
	}
	p.device, p.attempt = a.Device, a.Attempt
	return true
}

func (p *player) told(want, got []Told) {
	p.t.Helper()
	left := slices.Clone(got)
	for _, w := range want {
		i := slices.IndexFunc(left, func(g Told) bool {
			if w.Number == 0 {
				g.Number = 0
			}
			if w.Ticket == 0 {
				g.Ticket = 0
			}
			return g == w
		})
		if i < 0 {
			p.errorf("it tells %+v, want %+v", got, want)
			return
		}
		left = slices.Delete(left, i, i+1)
	}
	if len(left) > 0 {
		p.errorf("it tells too much: %+v", left)
	}
}

func (p *player) then(want State, now Now) {
	p.t.Helper()
	compare(p, "online", want.Online, now.Online)
	compare(p, "table", want.Table, now.Table)
	compare(p, "ticket", want.Ticket, now.Ticket)
	compare(p, "unqueued", want.Unqueued, now.Unqueued)
	compare(p, "seat", want.Seat, now.Seat)
	compare(p, "watching", want.Watching, now.Watching)
	compare(p, "attached", want.Attached, now.Attached)
	compare(p, "the gateway's clock", want.ClockMS, now.Clock)
}

func compare[T comparable](p *player, name string, want *T, got T) {
	p.t.Helper()
	if want != nil && got != *want {
		p.errorf("%s is %v, want %v", name, got, *want)
	}
}

func showAll(all []*wirepb.Envelope) string {
	var out []string
	for _, e := range all {
		out = append(out, show(e))
	}
	return "[" + strings.Join(out, ", ") + "]"
}
