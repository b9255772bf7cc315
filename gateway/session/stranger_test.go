package session

import (
	"bytes"
	"context"
	"errors"
	"net"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"
	"pgregory.net/rapid"

	"teahouse/gateway/conn/limit"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// place is a Visitor that records how it is used.
type place struct {
	trusted, closed bool

	mu         sync.Mutex
	held, most int
	left       int // memory limit in bytes; 0 = unlimited
	good, bad  int // resumes with a valid and with an invalid token
}

func (p *place) Trusted() bool { return p.trusted }
func (p *place) Login() bool   { return !p.closed }
func (p *place) Resume() bool  { return !p.closed }

func (p *place) Secure() bool       { return false }
func (p *place) LoginsChosen() bool { return false }
func (p *place) Leave()             {}

func (p *place) Resumed(good bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if good {
		p.good++
	} else {
		p.bad++
	}
}

func (p *place) Hold(bytes int) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.left > 0 && bytes > 0 && p.held+bytes > p.left {
		return false
	}
	p.held += bytes
	p.most = max(p.most, p.held)
	return true
}

// from connects a client over a pipe, with p as its Visitor, so that the test can use a fake clock.
func (d *testHub) from(p *place) *testClient {
	d.t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	ours, theirs := net.Pipe()
	var running sync.WaitGroup
	running.Go(func() { d.hub.Run(ctx) })
	running.Go(func() { d.hub.Serve(theirs, p, Via{}) })
	d.t.Cleanup(func() {
		cancel()
		ours.Close()
		running.Wait()
	})
	return d.over(ours)
}

// A client that does not log in is disconnected in time, whatever else it sends.
func TestAStrangerLeavesInTime(t *testing.T) {
	ping := &wirepb.Envelope{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{}}}
	for name, say := range map[string]func(*testHub, *testClient){
		"nothing": func(*testHub, *testClient) {},
		"pings":   func(_ *testHub, c *testClient) { c.send(ping) },
		"made-up tokens": func(_ *testHub, c *testClient) {
			c.call("auth.resume", 0, &wirepb.ResumeRequest{Token: "x"})
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				d := newTestHub(t, nil)
				c := d.from(&place{}).hello()
				began := time.Now()
				stop := make(chan struct{})
				go func() {
					for {
						select {
						case <-time.After(time.Second):
							if time.Since(began) < 20*time.Second {
								say(d, c)
							}
						case <-stop:
							return
						}
					}
				}()
				c.bye(wirepb.Code_HANDSHAKE_TIMEOUT, true)
				close(stop)
				if took := time.Since(began); took < 20*time.Second || took > 21*time.Second {
					t.Errorf("sent away after %v", took)
				}
			})
		})
	}
}

// The time that a login waits for the cluster does not count toward the login deadline.
func TestALoginInFlightIsWaitedFor(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newTestHub(t, func(cfg *Config) { cfg.Limits.Heartbeat = 20 * time.Second })
		c := d.from(&place{}).hello()
		for range 3 {
			c.call("auth.guest", 0, &wirepb.GuestRequest{})
			q := <-d.up.calls
			time.Sleep(9 * time.Second)
			q.answer(wirepb.Code_NOT_SENT, nil)
			c.reply(wirepb.Code_NOT_SENT)
			time.Sleep(time.Second / 2)
		}
		if len(d.hub.Stats().Byes) > 0 {
			t.Errorf("said goodbye: %v", d.hub.Stats().Byes)
		}
		c.bye(wirepb.Code_HANDSHAKE_TIMEOUT, true)
	})
}

// A frame must be complete within the time limit, even if its bytes keep trickling in.
func TestAFrameEndsInTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newTestHub(t, nil)
		p := &place{}
		c := d.from(p).login(9, 4)
		began := time.Now()
		c.sendRaw([]byte{0, 0, 1, 0})
		go func() {
			for time.Since(began) < 9*time.Second {
				time.Sleep(time.Second)
				c.sendRaw([]byte{1})
			}
		}()
		c.bye(wirepb.Code_IDLE_TIMEOUT, true)
		if took := time.Since(began); took < 10*time.Second || took > 11*time.Second {
			t.Errorf("sent away after %v", took)
		}
		c.conn.Close()
		synctest.Wait()
		if p.most == 0 || p.held != 0 {
			t.Errorf("%d bytes were held, %d still are", p.most, p.held)
		}
	})
}

func TestLongFramesAreForPlayers(t *testing.T) {
	d := newTestHub(t, nil).listen()
	long := make([]byte, 5000)
	c := d.client().hello()
	c.call("auth.guest", 0, &wirepb.GuestRequest{Name: string(long)})
	c.bye(wirepb.Code_FRAME_TOO_LONG, false)
	c = d.client().login(9, 4)
	c.call("queue.join", 0, &wirepb.JoinRequest{Queue: string(long)})
	receive(t, d.up.calls).answer(wirepb.Code_OK, nil)
	c.reply(wirepb.Code_OK)
}

// A client that floods the gateway with Pings is disconnected, unless its address is trusted.
func TestPingFlood(t *testing.T) {
	for _, trusted := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			d := newTestHub(t, nil)
			c := d.from(&place{trusted: trusted}).login(9, 4)
			ping, err := wire.AppendEnvelope(nil, &wirepb.Envelope{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{Nonce: 5}}})
			if err != nil {
				t.Fatal(err)
			}
			go c.conn.Write(bytes.Repeat(ping, 1000))
			pongs := 0
			for ; pongs < 1000 && c.next().GetPong() != nil; pongs++ {
			}
			if want := map[bool]int{false: 198, true: 1000}[trusted]; pongs != want { // the burst of 200 frames, minus Hello and the login
				t.Errorf("trusted %t: %d pings are answered, want %d", trusted, pongs, want)
			}
			if n := d.hub.Stats().Byes[wirepb.Code_TOO_OFTEN]; n > 0 == trusted {
				t.Errorf("trusted %t: %d sent away", trusted, n)
			}
		})
	}
}

// Calls to nodes have their own rate limit, which refills over time.
func TestCallsTooOften(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newTestHub(t, nil)
		c := d.from(&place{}).login(9, 4)
		call := func(times int) (made int) {
			for range times {
				c.call("queue.list", 0, &wirepb.ListRequest{})
				synctest.Wait()
				code := wirepb.Code_TOO_OFTEN
				if len(d.up.calls) > 0 {
					(<-d.up.calls).answer(wirepb.Code_OK, nil)
					code = wirepb.Code_OK
					made++
				}
				if r := c.read().GetReply(); r.GetCode() != code {
					t.Fatalf("answered %v, want %v", r, code)
				}
			}
			return made
		}
		if made := call(120); made != 100 {
			t.Errorf("%d calls at once", made)
		}
		time.Sleep(time.Second)
		if made := call(40); made != 20 {
			t.Errorf("%d calls a second later", made)
		}
	})
}

// read is like next, but answers the Pings with which the gateway checks that the client reads.
func (c *testClient) read() *wirepb.Envelope {
	c.t.Helper()
	for {
		e := c.any()
		if e.GetPing() == nil {
			return e
		}
		c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Pong{Pong: &wirepb.Pong{Nonce: e.GetPing().Nonce}}})
	}
}

// The calls of a client that does not read its replies are refused, even if it sends forged Pongs.
func TestDeafReader(t *testing.T) {
	for name, lie := range map[string]bool{"silent": false, "with made-up pongs": true} {
		t.Run(name, func(t *testing.T) {
			now := time.Unix(1000, 0)
			d := newTestHub(t, func(c *Config) { c.Now = func() time.Time { return now }; c.MaxOutbound = 1 << 20 })
			st := d.hub.Steps(&written{})
			say := func(e *wirepb.Envelope) {
				t.Helper()
				body, err := proto.Marshal(e)
				if err != nil {
					t.Fatal(err)
				}
				st.Frame(body)
			}
			say(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version}}})
			made := 0
			for i := range 10_000 {
				now = now.Add(100 * time.Millisecond)
				method := "queue.list"
				if i == 0 {
					method = "auth.guest"
				}
				say(&wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: 1, Method: method}}})
				if len(d.up.calls) > 0 {
					(<-d.up.calls).answer(wirepb.Code_OK, &wirepb.LoginReply{Player: 5, Epoch: 4})
					made++
				}
				if lie {
					say(&wirepb.Envelope{Body: &wirepb.Envelope_Pong{Pong: &wirepb.Pong{Nonce: uint64(i)}}})
				}
			}
			if s := d.hub.Stats(); made != maxUnread || s.Unread == 0 {
				t.Errorf("%d calls were made, %d refused", made, s.Unread)
			}
			st.Close()
		})
	}
}

// The address's rate limit is checked before a token is verified, and the Visitor then learns whether the token was valid.
func TestLoginsOfAnAddress(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newTestHub(t, nil)
		p := &place{closed: true}
		c := d.from(p).hello()
		c.call("auth.guest", 0, &wirepb.GuestRequest{})
		c.reply(wirepb.Code_TOO_OFTEN)
		c.call("auth.resume", 0, &wirepb.ResumeRequest{Token: "x"})
		c.reply(wirepb.Code_TOO_OFTEN)
		if p.good+p.bad > 0 {
			t.Error("a token was looked at")
		}
		open := &place{}
		c = d.from(open).hello()
		c.call("auth.resume", 0, &wirepb.ResumeRequest{Token: "x"})
		c.reply(wirepb.Code_TOKEN_INVALID)
		if open.good != 0 || open.bad != 1 {
			t.Errorf("%d good tokens, %d bad", open.good, open.bad)
		}
	})
}

// keeping is a Visitor that reports the bytes held, with the frame's number. The number identifies a repeated report that arrives after the
// test has moved on to the next frame.
type keeping struct {
	anybody
	kept chan share
	now  share // owned by the session's reader
}

type share struct{ frame, bytes int }

func (k *keeping) Hold(bytes int) bool {
	k.now.bytes += bytes
	k.kept <- k.now
	return true
}

// Frames arrive intact however they are split. The memory held for one is at most twice the bytes received, whatever length its header
// announces.
func TestOnlyWhatHasComeIsKept(t *testing.T) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	d := newTestHub(t, nil)
	rapid.Check(t, func(t *rapid.T) {
		ours, err := net.Dial("tcp", ln.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		defer ours.Close()
		theirs, err := ln.Accept()
		if err != nil {
			t.Fatal(err)
		}
		defer theirs.Close()
		k := &keeping{kept: make(chan share, 1<<12)}
		s := newSession(d.hub, k, Via{}, nil)
		reader := newBlocking(s, theirs, nil)
		size := rapid.SliceOfN(rapid.OneOf(rapid.IntRange(1, 200), rapid.IntRange(1, 20_000)), 1, 5).Draw(t, "sizes")
		var sent []byte
		for i, n := range size {
			sent = append(sent, 0, byte(n>>16), byte(n>>8), byte(n))
			sent = append(sent, bytes.Repeat([]byte{byte(i + 1)}, n)...)
		}
		got := make(chan bool, len(size))
		go func() {
			for i, n := range size {
				k.now.frame = i
				f, err := wire.Frame{}, wire.ErrPartial
				if s.in != nil {
					f, err = s.in.next(wire.Binary{}, 64<<10)
				}
				for errors.Is(err, wire.ErrPartial) {
					if err = reader.fill(); err == nil {
						f, err = s.in.next(wire.Binary{}, 64<<10)
					}
				}
				got <- err == nil && bytes.Equal(f.Body, bytes.Repeat([]byte{byte(i + 1)}, n))
			}
		}()
		begins, end, frame := 0, 4+size[0], 0
		for at := 0; at < len(sent); {
			cut := min(len(sent), at+rapid.IntRange(1, 3000).Draw(t, "cut"))
			if _, err := ours.Write(sent[at:cut]); err != nil {
				t.Fatal(err)
			}
			at = cut
			for frame < len(size) && at >= end {
				if !<-got {
					t.Fatalf("frame %d of %v is another one", frame, size)
				}
				begins = end
				if frame++; frame < len(size) {
					end += 4 + size[frame]
				}
			}
			if at == begins {
				continue
			}
			for { // until the session waits for the rest of the frame
				kept := <-k.kept
				if kept.frame == frame && kept.bytes > 2*(at-begins) {
					t.Fatalf("%d bytes are kept of %d", kept.bytes, at-begins)
				}
				if kept.frame == frame && kept.bytes >= at-begins {
					break
				}
			}
		}
	})
}

// SetRates applies to clients that are already connected.
func TestRatesChange(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newTestHub(t, nil)
		c := d.from(&place{}).login(9, 4)
		if err := d.hub.SetRates(limit.Rate{PerSecond: 1, Burst: 3}, limit.Rate{}, limit.Rate{}); err != nil {
			t.Fatal(err)
		}
		if err := d.hub.SetRates(limit.Rate{PerSecond: -1, Burst: 3}, limit.Rate{}, limit.Rate{}); err == nil {
			t.Error("a rate below zero")
		}
		for i := range 5 {
			c.call("queue.list", 0, &wirepb.ListRequest{})
			if i < 3 {
				receive(t, d.up.calls).answer(wirepb.Code_OK, nil)
				c.reply(wirepb.Code_OK)
			} else {
				c.reply(wirepb.Code_TOO_OFTEN)
			}
		}
	})
}
