package peer

import (
	"context"
	"net"
	"syscall"
	"testing"
	"testing/synctest"
)

// A dying process hangs up in one way or another before its listener is gone.
func TestRefuses(t *testing.T) {
	type dial func() (net.Conn, error)
	fails := func(err error) dial { return func() (net.Conn, error) { return nil, err } }
	refused, reset := fails(syscall.ECONNREFUSED), fails(syscall.ECONNRESET)
	waits := func() (net.Conn, error) { c, _ := net.Pipe(); return c, nil }
	hangsUp := func() (net.Conn, error) { c, other := net.Pipe(); return c, other.Close() }
	for name, c := range map[string]struct {
		dials []dial // the last one is repeated
		want  bool
	}{
		"dead":                {[]dial{refused}, true},
		"dying":               {[]dial{hangsUp, reset, refused}, true},
		"alive":               {[]dial{waits, refused}, false},
		"alive, and too busy": {[]dial{hangsUp}, false},
		"always reset":        {[]dial{reset}, false},
		"unreachable":         {[]dial{fails(syscall.EHOSTUNREACH), refused}, false},
	} {
		synctest.Test(t, func(t *testing.T) {
			n := 0
			tr, err := New(Config{Claim: Identity{Cluster: "c", Role: RoleGateway, Name: "g"}, Connect: func(context.Context, string) (net.Conn, error) {
				n++
				return c.dials[min(n, len(c.dials))-1]()
			}})
			if err != nil {
				t.Fatal(err)
			}
			if got := tr.Refuses(t.Context(), "node:1"); got != c.want {
				t.Errorf("%s: %v", name, got)
			}
		})
	}
}
