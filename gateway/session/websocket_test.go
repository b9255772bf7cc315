package session

import (
	"bytes"
	"encoding/binary"
	"io"
	"net"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/conn/websocket"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// page is a client that sends and reads raw WebSocket frames, after the upgrade.
type page struct {
	*testClient
	served chan struct{}
}

func (d *testHub) page(from Visitor) *page {
	ours, theirs := net.Pipe()
	p := &page{d.over(ours), make(chan struct{})}
	go func() {
		defer close(p.served)
		d.hub.Serve(theirs, from, Via{Framer: websocket.New(websocket.Protobuf)})
	}()
	return p
}

func (p *page) close() {
	p.conn.Close()
	<-p.served
}

// frame sends a short frame with a mask of zeros.
func (p *page) frame(first byte, payload []byte) {
	p.t.Helper()
	p.sendRaw(append([]byte{first, 0x80 | byte(len(payload)), 0, 0, 0, 0}, payload...))
}

func (p *page) say(e *wirepb.Envelope) {
	p.t.Helper()
	body, err := proto.Marshal(e)
	if err != nil {
		p.t.Fatal(err)
	}
	p.frame(0x82, body)
}

// hear reads a WebSocket frame from the gateway. A nil payload means that the connection has ended.
func (p *page) hear() (first byte, payload []byte) {
	p.t.Helper()
	var head [2]byte
	if _, err := io.ReadFull(p.conn, head[:]); err != nil {
		return 0, nil
	}
	if head[1] > 125 {
		p.t.Fatalf("a longer frame than expected: %x", head)
	}
	payload = make([]byte, head[1])
	if _, err := io.ReadFull(p.conn, payload); err != nil {
		p.t.Fatal(err)
	}
	return head[0], payload
}

func (p *page) envelope() *wirepb.Envelope {
	p.t.Helper()
	first, payload := p.hear()
	e, err := wire.ParseEnvelope(payload)
	if first != 0x82 || err != nil {
		p.t.Fatalf("no Envelope but %x %q", first, payload)
	}
	return e
}

// bye expects a Bye, a close frame and EOF.
func (p *page) bye(code wirepb.Code, status uint16) {
	p.t.Helper()
	if bye := p.envelope().GetBye(); bye.GetCode() != code {
		p.t.Fatalf("no Bye by %v but %v", code, bye)
	}
	if first, end := p.hear(); first != 0x88 || len(end) < 2 || binary.BigEndian.Uint16(end) != status || string(end[2:]) != code.String() {
		p.t.Fatalf("closed by %x %q, want %d %v", first, end, status, code)
	}
	if first, _ := p.hear(); first != 0 {
		p.t.Fatalf("%x follows the close frame", first)
	}
}

var hello = &wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version}}}

func (p *page) login() *page {
	p.t.Helper()
	p.say(hello)
	if p.envelope().GetWelcome() == nil {
		p.t.Fatal("no Welcome")
	}
	p.say(&wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: 1, Method: "auth.guest"}}})
	(<-p.d.up.calls).answer(wirepb.Code_OK, &wirepb.LoginReply{Player: 9, Epoch: 4})
	if r := p.envelope().GetReply(); r.GetCode() != wirepb.Code_OK {
		p.t.Fatal(r)
	}
	return p
}

// A WebSocket closes as RFC 6455 requires, whichever side begins, and the table is notified.
func TestASocketCloses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newTestHub(t, nil)
		p := d.page(nil).login()
		p.frame(0x89, []byte("ping"))
		if first, payload := p.hear(); first != 0x8a || string(payload) != "ping" {
			t.Errorf("a ping is answered %x %q", first, payload)
		}
		p.frame(0x88, []byte{3, 232})
		if first, payload := p.hear(); first != 0x88 || !bytes.Equal(payload, []byte{3, 232}) {
			t.Errorf("a close is answered %x %q", first, payload)
		}
		if first, payload := p.hear(); first != 0 {
			t.Errorf("%x %q follows the end", first, payload)
		}
		p.close()
		if n := d.hub.Stats(); n.Sessions != 0 || len(n.Byes) > 0 || n.Cut != 0 {
			t.Errorf("after a quiet end: %+v", n)
		}
		p = d.page(nil).login()
		p.say(hello)
		p.bye(wirepb.Code_BAD_FRAME, 1002)
		p.close()
	})
}

// Frames that carry no message count against the rate of a client like any other.
func TestSocketFloods(t *testing.T) {
	for name, first := range map[string]byte{"pings": 0x89, "pongs": 0x8a, "fragments": 0} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				d := newTestHub(t, nil)
				p := d.page(nil).login()
				defer p.close()
				if name == "fragments" {
					p.frame(0x02, nil)
				}
				go p.conn.Write(bytes.Repeat([]byte{first, 0x80, 0, 0, 0, 0}, 1000))
				pongs := 0
				for {
					kind, payload := p.hear()
					if kind == 0x8a {
						pongs++
						continue
					}
					if e, err := wire.ParseEnvelope(payload); err != nil || e.GetBye().GetCode() != wirepb.Code_TOO_OFTEN {
						t.Errorf("ended by %v, %v", e, err)
					}
					break
				}
				if first == 0x89 && pongs != 198 {
					t.Errorf("%d pings are answered", pongs)
				}
			})
		})
	}
}

// A fragmented message counts as incomplete: it must end within the time limit, and its bytes count against the memory limit.
func TestFragmentsEndInTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newTestHub(t, func(cfg *Config) { cfg.Limits.Heartbeat = 20 * time.Second })
		from := &place{}
		p := d.page(from).login()
		began := time.Now()
		ended := make(chan struct{})
		go func() {
			defer close(ended)
			for first := byte(2); time.Since(began) < 9*time.Second; first = 0 {
				p.frame(first, make([]byte, 100))
				p.frame(0x8a, nil) // a pong frame between the fragments must not reset the time limit
				time.Sleep(time.Second)
			}
		}()
		synctest.Wait()
		last := began
		for range 20 {
			time.Sleep(time.Second / 2)
			d.hub.Sweep(last)
			last = time.Now()
		}
		<-ended
		p.bye(wirepb.Code_IDLE_TIMEOUT, 4000+uint16(wirepb.Code_IDLE_TIMEOUT))
		p.close()
		if from.most < 900 || from.most > 2*900+readBuffer || from.held != 0 {
			t.Errorf("of 900 bytes %d were held, %d still are", from.most, from.held)
		}
	})
}
