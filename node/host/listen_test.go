package host

import (
	"net"
	"testing"
)

// A node advertises an address that other nodes can dial.
func TestListen(t *testing.T) {
	for _, c := range []struct{ listen, advertise, want string }{
		{"127.0.0.1:0", "", "127.0.0.1"}, {"0.0.0.0:0", "node-1", "node-1"}, {"127.0.0.1:0", "::1", "::1"}, {":0", "", ""},
	} {
		l, err := Config{Advertise: c.advertise}.open(c.listen)
		if c.want == "" {
			if err == nil {
				l.Close()
				t.Errorf("%+v is fine", c)
			}
			continue
		}
		if err != nil {
			t.Fatal(err)
		}
		if host, _, err := net.SplitHostPort(l.address); err != nil || host != c.want {
			t.Errorf("%+v: %s, %v", c, l.address, err)
		}
		l.Close()
	}
}
