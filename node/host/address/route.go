package address

import (
	"context"
	"net"
	"net/netip"
)

// Toward returns this machine's address on the route to the first of the HOST:PORT destinations that is not on loopback. It returns
// 127.0.0.1 if all are, and an error if some may be elsewhere but there is no route. It sends nothing to them.
func Toward(ctx context.Context, destinations []string) (string, error) {
	var unroutable error
	for _, to := range destinations {
		conn, err := new(net.Dialer).DialContext(ctx, "udp", to) // for UDP, this only looks up the route
		if err != nil {
			unroutable = err
			continue
		}
		conn.Close()
		own := netip.MustParseAddrPort(conn.LocalAddr().String()).Addr()
		if !own.IsLoopback() {
			return own.String(), nil
		}
	}
	return "127.0.0.1", unroutable
}
