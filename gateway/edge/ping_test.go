//go:build unix

package edge

import (
	"context"
	"net"
	"net/netip"
	"sync"
	"syscall"
	"testing"
	"time"

	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/peer/peertest"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// BenchmarkPing measures the CPU time of a Ping/Pong round trip, including clients and kernel. The two engines alternate: each operation
// runs one batch on each.
func BenchmarkPing(b *testing.B) {
	const clients, trips = 100, 200 // trips = round trips per client in one batch
	frame := func(e *wirepb.Envelope) []byte {
		out, err := wire.AppendEnvelope(nil, e)
		if err != nil {
			b.Fatal(err)
		}
		return out
	}
	hello := frame(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version}}})
	ping := frame(&wirepb.Envelope{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{Nonce: 1}}})
	ctx, stop := context.WithCancel(b.Context())
	var running sync.WaitGroup
	defer running.Wait()
	defer stop()
	engines := []string{EngineStd, EngineEpoll}
	var conns [2][]net.Conn
	for i, engine := range engines {
		e, err := New(ctx, Config{
			Listen: "127.0.0.1:0", Transport: peertest.Transport(b, peer.RoleGateway, "g"), Registry: newFakeRegistry(), Verifier: newSigner(b).Verifier(),
			Engine: engine, Limits: wire.Limits{Login: time.Hour}, Trust: []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")},
		})
		if err != nil {
			b.Fatal(err)
		}
		running.Go(func() { e.door.Run(ctx) })
		if e.loop != nil {
			running.Go(func() { e.loop.Run(ctx) })
		}
		defer e.ln.Close()
		for range clients {
			conn, err := net.Dial("tcp", e.Addr())
			if err != nil {
				b.Fatal(err)
			}
			defer conn.Close()
			conn.Write(hello)
			if _, err := conn.Read(make([]byte, 100)); err != nil { // read the Welcome
				b.Fatal(err)
			}
			conns[i] = append(conns[i], conn)
		}
	}
	var spent [2]time.Duration
	b.ResetTimer()
	for range b.N {
		for i := range engines {
			before := processorTime(b)
			var playing sync.WaitGroup
			for _, conn := range conns[i] {
				playing.Go(func() {
					pong := make([]byte, 100)
					for range trips {
						conn.Write(ping)
						if _, err := conn.Read(pong); err != nil {
							b.Error(err)
							return
						}
					}
				})
			}
			playing.Wait()
			spent[i] += processorTime(b) - before
		}
	}
	for i, engine := range engines {
		b.ReportMetric(float64(spent[i].Microseconds())/float64(b.N*clients*trips), engine+"-µs/trip")
	}
}

func processorTime(b *testing.B) time.Duration {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		b.Fatal(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
