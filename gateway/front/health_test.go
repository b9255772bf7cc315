package front

import (
	"io"
	"net"
	"net/netip"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/wire"
)

// pipeDoor runs a ready Door in a synctest bubble. connect returns once the Door has reacted to the first bytes.
func pipeDoor(t *testing.T, cfg Config) (d *Door, connect func(first string) net.Conn) {
	ln := make(pipeListener)
	cfg.Listener, cfg.Ready = ln, func() bool { return true }
	cfg.Serve = func(c net.Conn, v *Visit) {
		io.Copy(io.Discard, c)
		v.Leave()
	}
	d, err := New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	var running sync.WaitGroup
	running.Go(func() { d.Run(t.Context()) })
	t.Cleanup(func() {
		ln.Close()
		running.Wait()
	})
	synctest.Wait()
	return d, func(first string) net.Conn {
		ours, theirs := net.Pipe()
		t.Cleanup(func() { ours.Close() })
		ln <- theirs
		running.Go(func() { io.WriteString(ours, first) })
		synctest.Wait()
		return ours
	}
}

func expectStatus(t *testing.T, conn net.Conn, status string) {
	t.Helper()
	defer conn.Close()
	got := make([]byte, 256)
	n, err := conn.Read(got)
	if !strings.HasPrefix(string(got), "HTTP/1.1 "+status) {
		t.Errorf("%q, %v; want status %s", got[:n], err, status)
	}
}

func TestChecksPassACrowdOfRefusedClients(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, connect := pipeDoor(t, Config{MaxConns: 1})
		for range 1 + maxRefusals {
			connect("")
		}
		for path, status := range map[string]string{"/livez": "200", "/readyz": "200", "/servez": "200", "/acceptz": "404", "/ws": "503"} {
			connect("")
			expectStatus(t, connect("GET "+path+" HTTP/1.0\r\n\r\n"), status)
		}
	})
}

func inReserve(d *Door) int {
	d.reserve.mu.Lock()
	defer d.reserve.mu.Unlock()
	return len(d.reserve.files)
}

func TestSpentReserveRefusesClientsUntilRefilled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d, connect := pipeDoor(t, Config{MaxConns: 10})
		d.reserve.spend(syscall.EMFILE)
		for path, status := range map[string]string{"/livez": "200", "/servez": "503", "/acceptz": "404", "/ws": "503"} {
			expectStatus(t, connect("GET "+path+" HTTP/1.0\r\n\r\n"), status)
		}
		if held := inReserve(d); held != 0 {
			t.Errorf("%d descriptors were not released", held)
		}
		time.Sleep(reserveEvery)
		synctest.Wait()
		connect("\x00")
		if held := inReserve(d); held != reserved || d.Availability() != 0 || d.Stats().Conns != 1 {
			t.Errorf("%d descriptors in reserve, %q, %+v", held, d.Availability().Reasons(), d.Stats())
		}
	})
}

func TestRefusedClientsRetrySoonIfThereIsRoomElsewhere(t *testing.T) {
	for _, room := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			_, connect := pipeDoor(t, Config{MaxConns: 1, RoomElsewhere: func() bool { return room }})
			connect("\x00")
			body, _ := wire.NewReader(connect("\x00"), 1<<10, 0).Next()
			e, err := wire.ParseEnvelope(body)
			if soon := e.GetBye().GetAfterMs() < 1000; err != nil || soon != room || !e.GetBye().GetReconnect() {
				t.Errorf("room elsewhere: %v; got %v, %v", room, e, err)
			}
		})
	}
}

func TestOnlyAPollingProxyWatches(t *testing.T) {
	server, _ := credentials(t)
	var elapsed atomic.Int64
	d, addr := echo(t, Config{
		TLS: server, TLSOnly: true, Proxies: []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")},
		Ready: func() bool { return true }, Now: func() time.Time { return time.Unix(0, elapsed.Load()) },
	})
	for _, c := range []struct {
		request string
		watched bool
	}{
		{"PROXY UNKNOWN\r\nGET /livez", false},
		{"PROXY TCP4 192.0.2.1 192.0.2.2 1 2\r\nGET /acceptz", false},
		{"PROXY UNKNOWN\r\nGET /acceptz", true},
	} {
		conn := dialFrom(t, "127.0.0.1", addr)
		io.WriteString(conn, c.request+" HTTP/1.0\r\n\r\n")
		expectStatus(t, conn, "200")
		if d.Watched() != c.watched {
			t.Errorf("after %q: watched is not %v", c.request, c.watched)
		}
	}
	elapsed.Store(int64(watchedFor))
	if d.Watched() {
		t.Error("a proxy that has stopped checking still counts")
	}
}
