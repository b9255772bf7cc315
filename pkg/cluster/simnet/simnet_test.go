package simnet

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/net/nettest"
)

// pair connects a process on the host a with one on b.
func pair(n *Net) (a, b net.Conn, server *Process, err error) {
	server = n.Start("b")
	l, err := server.Listen(server.Addr(0))
	if err != nil {
		return nil, nil, nil, err
	}
	if a, err = n.Start("a").Dial(context.Background(), l.Addr().String()); err == nil {
		b, err = l.Accept()
	}
	return a, b, server, err
}

func TestIsAConn(t *testing.T) {
	nettest.TestConn(t, func() (net.Conn, net.Conn, func(), error) {
		a, b, server, err := pair(New(1))
		return a, b, func() { a.Close(); server.Kill() }, err
	})
}

// Each Line delays messages as configured, without affecting the opposite direction.
func TestLines(t *testing.T) {
	for name, tt := range map[string]struct {
		line        Line
		size        int
		least, most time.Duration // bounds on the mean delivery time of a message
	}{
		"good":  {Line{}, 1, near, near},
		"far":   {Line{Delay: 75 * time.Millisecond, Jitter: 50 * time.Millisecond}, 1, 72 * time.Millisecond, 78 * time.Millisecond},
		"slow":  {Line{Rate: 125_000}, 12_500, 100 * time.Millisecond, 101 * time.Millisecond},
		"lossy": {Line{Loss: 0.1}, 1, 20 * time.Millisecond, 35 * time.Millisecond}, // 200 ms × (0.1 + 2 × 0.01 + …)
	} {
		synctest.Test(t, func(t *testing.T) {
			n := New(1)
			a, b, _, err := pair(n)
			if err != nil {
				t.Fatal(err)
			}
			n.Set("a", "b", tt.line)
			takes := func(from, to net.Conn) time.Duration {
				const times = 2000
				began, message := time.Now(), make([]byte, tt.size)
				for range times {
					from.Write(message)
					if _, err := io.ReadFull(to, message); err != nil {
						t.Fatal(err)
					}
				}
				return time.Since(began) / times
			}
			if forth, back := takes(a, b), takes(b, a); forth < tt.least || forth > tt.most || back != near {
				t.Errorf("%s: %v, and %v back", name, forth, back)
			}
		})
	}
}

func TestBreaks(t *testing.T) {
	for kind, want := range map[Break]struct{ dial, write error }{
		Vanish: {os.ErrDeadlineExceeded, nil}, Reject: {syscall.ECONNREFUSED, nil}, Reset: {syscall.ECONNREFUSED, syscall.ECONNRESET},
	} {
		synctest.Test(t, func(t *testing.T) {
			n := New(1)
			a, b, _, err := pair(n)
			if err != nil {
				t.Fatal(err)
			}
			n.Set("a", "b", Line{Break: kind})
			began := time.Now()
			if _, err := a.Write([]byte("x")); !errors.Is(err, want.write) {
				t.Errorf("break %d: write: %v", kind, err)
			}
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			if _, err := n.Start("a").Dial(ctx, b.LocalAddr().String()); !errors.Is(err, want.dial) {
				t.Errorf("break %d: dial: %v", kind, err)
			}
			time.AfterFunc(time.Until(began.Add(2*time.Second)), n.Mend)
			got, _ := b.Read(make([]byte, 1))
			if after := time.Since(began); (got == 1) != (want.write == nil) || after != 3*time.Second+near { // sent at 0, 0.2, 0.6, 1.4 and 3 s
				t.Errorf("break %d: %d bytes after %v", kind, got, after)
			}
		})
	}
}

func TestKill(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := New(1)
		a, b, server, err := pair(n)
		if err != nil {
			t.Fatal(err)
		}
		b.Write([]byte("last words"))
		server.Kill()
		if said, err := io.ReadAll(a); string(said) != "last words" || err != nil {
			t.Errorf("%q, %v", said, err)
		}
		if _, err := n.Start("a").Dial(t.Context(), b.LocalAddr().String()); !errors.Is(err, syscall.ECONNREFUSED) {
			t.Errorf("a dial: %v", err)
		}
		if _, err := server.Listen(server.Addr(1)); err == nil {
			t.Error("the dead listen")
		}
	})
}
