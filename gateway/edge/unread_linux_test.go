package edge

import (
	"errors"
	"net"
	"syscall"
	"testing"
	"time"
)

// A client that stops reading is disconnected, even though its kernel still acknowledges TCP probes.
func TestWhoTakesNothingIsCut(t *testing.T) {
	ln, err := listen(t.Context(), "127.0.0.1:0", false)
	if err = errors.Join(err, boundUnread(ln, 200*time.Millisecond)); err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	deaf, err := net.Dial("tcp", ln.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer deaf.Close()
	conn, err := ln.Accept()
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(time.Minute))
	for err == nil {
		_, err = conn.Write(make([]byte, 1<<20))
	}
	if !errors.Is(err, syscall.ETIMEDOUT) {
		t.Errorf("it ended by %v", err)
	}
}
