package login

import (
	"net"
	"testing"
)

// A connection occupies the dialer only until its first write. It must not wait for the gateway's reply, which would hide a slow gateway.
func TestDialerIsOpenLoop(t *testing.T) {
	silent, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer silent.Close()
	d := newDialer()
	for name, end := range map[string]func(net.Conn){
		"write": func(c net.Conn) { c.Write([]byte("hello")) },
		"close": func(c net.Conn) { c.Close() },
	} {
		conn, err := d.dial(t.Context(), silent.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		before := len(d.opening)
		if end(conn); before != 1 || len(d.opening) != 0 {
			t.Errorf("%d connections are opening before the %s and %d after it, want 1 and 0", before, name, len(d.opening))
		}
	}
	if _, err := d.dial(t.Context(), "127.0.0.1:no port"); err == nil || len(d.opening) != 0 || d.dials.Load() != 3 {
		t.Errorf("after a failed dial (%v): %d opening, %d dials", err, len(d.opening), d.dials.Load())
	}
}
