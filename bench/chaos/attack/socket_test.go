package attack

import (
	"net"
	"sync"
	"testing"

	"github.com/gobwas/ws"

	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// The WebSocket attacks reach the server and record its refusal.
func TestAttacksOverSockets(t *testing.T) {
	frame, err := wire.AppendEnvelope(nil, &wirepb.Envelope{Body: &wirepb.Envelope_Bye{Bye: &wirepb.Bye{Code: wirepb.Code_BAD_FRAME}}})
	if err != nil {
		t.Fatal(err)
	}
	for _, refuses := range []bool{false, true} {
		ln, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		var serving sync.WaitGroup
		serving.Go(func() {
			for {
				conn, err := ln.Accept()
				if err != nil {
					return
				}
				serving.Go(func() {
					defer conn.Close()
					u := ws.Upgrader{Protocol: func([]byte) bool { return true }}
					if _, err := u.Upgrade(conn); err != nil {
						return
					}
					buf := make([]byte, 1<<10)
					for {
						if _, err := conn.Read(buf); err != nil {
							return
						}
						if refuses {
							ws.WriteFrame(conn, ws.NewBinaryFrame(frame[wire.HeaderLen:]))
							return
						}
					}
				})
			}
		})
		for _, a := range Socket() {
			end := "BAD_FRAME"
			if a.Name == "unclosed" { // this attack does not parse the server's frames
				end = "closed"
			}
			seen, err := a.Run(t.Context(), Target{Addr: ln.Addr().String(), Size: 3, Enough: enough(t, func(s Seen) bool {
				return s.Sent >= 3 && (!refuses || s.Ends[end] > 0)
			})})
			if err != nil || seen.Sent == 0 || (seen.Ends[end] > 0) != refuses || seen.Answered > 0 {
				t.Errorf("%s, refused %t: %+v, %v", a.Name, refuses, seen, err)
			}
		}
		ln.Close()
		serving.Wait()
	}
}
