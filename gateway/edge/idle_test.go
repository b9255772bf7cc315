//go:build unix

package edge

import (
	"context"
	"crypto/tls"
	"net"
	"net/netip"
	"path/filepath"
	"runtime"
	"sync"
	"syscall"
	"testing"
	"time"

	"teahouse/gateway/front/certs"
	"teahouse/pkg/client/endpoint"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/peer/peertest"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// BenchmarkIdle measures the live heap and stack memory of a connection that is idle after Hello. Each operation opens one connection.
func BenchmarkIdle(b *testing.B) {
	dir := filepath.Join(b.TempDir(), "tls")
	if err := certs.Local(dir, "localhost"); err != nil {
		b.Fatal(err)
	}
	keeper, err := certs.Load(certs.Config{Pairs: []certs.Pair{certs.LocalPair(dir)}})
	if err != nil {
		b.Fatal(err)
	}
	hello, err := wire.AppendEnvelope(nil, &wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version}}})
	if err != nil {
		b.Fatal(err)
	}
	for _, c := range []struct{ engine, over string }{
		{EngineStd, "tcp"}, {EngineStd, "tls"}, {EngineStd, "ws"}, {EngineEpoll, "tcp"}, {EngineEpoll, "tls"}, {EngineEpoll, "ws"},
	} {
		over := c.over
		b.Run(c.engine+"/"+over, func(b *testing.B) {
			e, err := New(b.Context(), Config{
				Listen: "127.0.0.1:0", Transport: peertest.Transport(b, peer.RoleGateway, "g"), Registry: newFakeRegistry(), Verifier: newSigner(b).Verifier(),
				Engine: c.engine, Limits: wire.Limits{Login: time.Hour}, TLS: keeper, Trust: []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")},
			})
			if err != nil {
				b.Fatal(err)
			}
			var running sync.WaitGroup
			running.Go(func() { e.door.Run(b.Context()) })
			ctx, stop := context.WithCancel(b.Context())
			defer stop()
			running.Go(func() { e.api.Run(ctx) })
			if e.loop != nil {
				running.Go(func() { e.loop.Run(ctx) })
			}
			var held []int // keep only the clients' descriptors, so that client-side memory is not measured
			before := inUse()
			b.ResetTimer()
			for range b.N {
				raw, err := net.Dial("tcp", e.Addr())
				if err != nil {
					b.Fatal(err)
				}
				conn := raw
				switch over {
				case "tls":
					conn = tls.Client(raw, &tls.Config{InsecureSkipVerify: true, NextProtos: []string{wire.ALPN}})
				case "ws":
					gateway, err := endpoint.New("ws://"+e.Addr(), endpoint.Config{TCP: func(context.Context, string) (net.Conn, error) { return raw, nil }})
					if err != nil {
						b.Fatal(err)
					}
					if conn, err = gateway.Dial(b.Context()); err != nil {
						b.Fatal(err)
					}
				}
				if _, err := conn.Write(hello); err != nil {
					b.Fatal(err)
				}
				if _, err := conn.Read(make([]byte, 100)); err != nil { // read the Welcome
					b.Fatal(err)
				}
				sys, err := raw.(*net.TCPConn).SyscallConn()
				if err != nil {
					b.Fatal(err)
				}
				var fd int
				if failed := sys.Control(func(of uintptr) { fd, err = syscall.Dup(int(of)) }); failed != nil || err != nil {
					b.Fatal(failed, err)
				}
				raw.Close()
				held = append(held, fd)
			}
			b.StopTimer()
			b.ReportMetric(float64(inUse()-before)/float64(b.N), "B/conn")
			e.ln.Close()
			stop()
			for _, fd := range held {
				syscall.Close(fd)
			}
			running.Wait()
		})
	}
}

// inUse returns the heap and stack memory in use. It collects several times, because each GC shrinks a stack only by half.
func inUse() int64 {
	for range 4 {
		runtime.GC()
	}
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int64(m.HeapAlloc + m.StackInuse)
}
