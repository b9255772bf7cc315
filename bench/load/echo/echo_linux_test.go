package echo_test

import (
	"context"
	"net"
	"strings"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"

	"teahouse/bench/load/echo"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// serve runs a server until the test ends.
func serve(t *testing.T, run func(ctx context.Context, ln net.Listener) error) (addr string) {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() {
		if err := run(ctx, ln); err != nil {
			t.Error(err)
		}
	})
	t.Cleanup(func() { cancel(); running.Wait() })
	return ln.Addr().String()
}

// Every message is echoed, in open and closed loops, directly and through a proxy.
func TestPlain(t *testing.T) {
	direct := serve(t, echo.Serve)
	relayed := serve(t, func(ctx context.Context, ln net.Listener) error { return echo.Relay(ctx, ln, direct) })
	for _, addr := range []string{direct, relayed} {
		for _, payload := range []int{0, 64, echo.MaxPayload} {
			crowd, err := echo.Open(t.Context(), echo.Config{Addr: addr, Plain: true, Connections: 20, Payload: payload})
			if err != nil {
				t.Fatal(err)
			}
			for _, rate := range []float64{0, 2000} {
				var r echo.Result
				var looks int
				for d := 50 * time.Millisecond; err == nil && r.RoundTrips == 0; d *= 2 { // a busy machine may need longer for a round trip
					looks = 0
					r, err = crowd.Run(t.Context(), echo.Load{Rate: rate, Duration: d, Warmup: d / 50, Measured: func() { looks++ }})
				}
				if err != nil || r.RoundTrips == 0 || r.Unanswered != 0 || r.Connections != 20 || r.Payload != payload || looks != 2 {
					t.Errorf("%d bytes at %v a second: %+v with %d looks, %v", payload, rate, r, looks, err)
				}
				if rate > 0 && float64(r.RoundTrips) > 2*rate*r.DurationS+20 {
					t.Errorf("at %v a second: %+v", rate, r)
				}
			}
			crowd.Close()
		}
	}
}

// gateway starts a fake gateway that replies to each call with the result of answer.
func gateway(t *testing.T, answer func(*wirepb.Call) *wirepb.Envelope) (addr string) {
	return serve(t, func(ctx context.Context, ln net.Listener) error {
		defer context.AfterFunc(ctx, func() { ln.Close() })()
		var running sync.WaitGroup
		defer running.Wait()
		for {
			conn, err := ln.Accept()
			if err != nil {
				return nil
			}
			running.Go(func() {
				defer conn.Close()
				defer context.AfterFunc(ctx, func() { conn.Close() })()
				for in := wire.NewReader(conn, 1<<16, 512); ; {
					body, err := in.Next()
					if err != nil {
						return
					}
					e, err := wire.ParseEnvelope(body)
					if err != nil || e.GetCall() == nil {
						continue
					}
					out, err := wire.AppendEnvelope(nil, answer(e.GetCall()))
					if err != nil {
						t.Error(err)
					}
					conn.Write(out)
				}
			})
		}
	})
}

func reply(r *wirepb.Reply) *wirepb.Envelope {
	return &wirepb.Envelope{Body: &wirepb.Envelope_Reply{Reply: r}}
}

// The error for a refused echo names the flag that fixes it, or else the code.
func TestRefusals(t *testing.T) {
	for want, code := range map[string]wirepb.Code{"--echo": wirepb.Code_UNKNOWN_METHOD, "--trust": wirepb.Code_TOO_OFTEN, "UNAVAILABLE": wirepb.Code_UNAVAILABLE} {
		addr := gateway(t, func(c *wirepb.Call) *wirepb.Envelope {
			r := &wirepb.Reply{Id: c.Id}
			if c.Method == "bench.echo" {
				r.Code = code
			}
			return reply(r)
		})
		crowd, err := echo.Open(t.Context(), echo.Config{Addr: addr, Connections: 2})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := crowd.Run(t.Context(), echo.Load{Duration: time.Minute}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: %v", code, err)
		}
		crowd.Close()
	}
	full := gateway(t, func(*wirepb.Call) *wirepb.Envelope {
		return &wirepb.Envelope{Body: &wirepb.Envelope_Bye{Bye: &wirepb.Bye{Code: wirepb.Code_SERVER_FULL}}}
	})
	if _, err := echo.Open(t.Context(), echo.Config{Addr: full, Connections: 3}); err == nil || !strings.Contains(err.Error(), "SERVER_FULL") {
		t.Errorf("a full gateway: %v", err)
	}
}

// A reply whose payload differs from the request's is an error.
func TestWrongEcho(t *testing.T) {
	addr := gateway(t, func(c *wirepb.Call) *wirepb.Envelope {
		if c.Method == "bench.echo" {
			c.Payload[len(c.Payload)-1]++
		}
		return reply(&wirepb.Reply{Id: c.Id, Payload: c.Payload})
	})
	crowd, err := echo.Open(t.Context(), echo.Config{Addr: addr, Connections: 1, Payload: 10})
	if err != nil {
		t.Fatal(err)
	}
	defer crowd.Close()
	if r, err := crowd.Run(t.Context(), echo.Load{Duration: time.Minute}); err == nil {
		t.Errorf("%+v", r)
	}
}

func TestConfig(t *testing.T) {
	for _, bad := range []echo.Config{{}, {Addr: "here", Connections: 1}, {Addr: "h:1"}, {Addr: "h:1", Connections: 1, Payload: echo.MaxPayload + 1}} {
		if _, err := echo.Open(t.Context(), bad); err == nil {
			t.Errorf("%+v is accepted", bad)
		}
	}
}

// The server holds its answer until the measured time is over.
func TestMessageInFlightAtTheEndCounts(t *testing.T) {
	measured := make(chan struct{})
	addr := gateway(t, func(c *wirepb.Call) *wirepb.Envelope {
		if c.Method != "bench.echo" {
			return reply(&wirepb.Reply{Id: c.Id})
		}
		<-measured
		return reply(&wirepb.Reply{Id: c.Id, Payload: c.Payload})
	})
	crowd, err := echo.Open(t.Context(), echo.Config{Addr: addr, Connections: 1})
	if err != nil {
		t.Fatal(err)
	}
	defer crowd.Close()
	looks := 0
	r, err := crowd.Run(t.Context(), echo.Load{Duration: 50 * time.Millisecond, Measured: func() {
		looks++
		if looks == 2 {
			close(measured)
		}
	}})
	if looks < 2 {
		close(measured)
		t.Skip("the machine stalled for the whole run")
	}
	if err != nil || r.RoundTrips != 0 || r.Unanswered != 0 || r.LatencyMS.Max < 50 {
		t.Errorf("%+v, %v", r, err)
	}
}
