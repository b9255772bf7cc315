package rawio

import (
	"bytes"
	"crypto/rand"
	"errors"
	"io"
	"net"
	"os"
	"slices"
	"syscall"
	"testing"
	"time"
)

func pair(t *testing.T) (a, b *net.TCPConn) {
	ln, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	if a, err = net.DialTCP("tcp", nil, ln.Addr().(*net.TCPAddr)); err == nil {
		b, err = ln.AcceptTCP()
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { a.Close(); b.Close() })
	return a, b
}

// Short and long writes arrive intact even when the socket buffer fills up, followed by EOF.
func TestBytes(t *testing.T) {
	want := make([]byte, 1<<20)
	rand.Read(want)
	for _, size := range []int{100, 60_000, 200_000} {
		a, b := pair(t)
		a.SetWriteBuffer(16 << 10)
		go func() {
			c := Conn(a)
			defer c.Close()
			for part := range slices.Chunk(want, size) {
				if n, err := c.Write(part); n != len(part) || err != nil {
					t.Errorf("wrote %d of %d: %v", n, len(part), err)
				}
			}
		}()
		if got, err := io.ReadAll(Conn(b)); err != nil || !bytes.Equal(got, want) {
			t.Errorf("in parts of %d: %d bytes, %v", size, len(got), err)
		}
	}
}

func TestErrorsAreThoseOfPackageNet(t *testing.T) {
	for want, cause := range map[error]func(ours, theirs *net.TCPConn){
		os.ErrDeadlineExceeded: func(ours, _ *net.TCPConn) { ours.SetDeadline(time.Now()) },
		net.ErrClosed:          func(ours, _ *net.TCPConn) { ours.Close() },
		syscall.ECONNRESET:     func(_, theirs *net.TCPConn) { theirs.SetLinger(0); theirs.Close() },
	} {
		ours, theirs := pair(t)
		c := Conn(ours)
		go cause(ours, theirs)
		n, err := c.Read(make([]byte, 1))
		if failed, is := err.(*net.OpError); n != 0 || !errors.Is(err, want) || !is || failed.Op != "read" {
			t.Errorf("read %d, %v; want %v", n, err, want)
		}
		if n, err := c.Write([]byte{1}); n != 0 || err == nil {
			t.Errorf("after %v: wrote %d, %v", want, n, err)
		}
	}
}
