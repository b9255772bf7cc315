package front

import (
	"io"
	"log/slog"
	"net"
	"net/netip"
	"strings"
	"testing"
	"time"
)

type pipeFrom struct {
	net.Conn
	ip string
}

func (p pipeFrom) RemoteAddr() net.Addr { return &net.TCPAddr{IP: net.ParseIP(p.ip)} }

func TestUnlistedProxyWarning(t *testing.T) {
	var log strings.Builder
	now := time.Now()
	d := &Door{cfg: Config{
		Proxies: []netip.Prefix{netip.MustParsePrefix("10.0.0.9/32")},
		Logger:  slog.New(slog.NewTextHandler(&log, nil)),
		Now:     func() time.Time { return now },
	}}
	const v1 = "PROXY TCP4 192.0.2.1 192.0.2.2 1 2\r\n"
	for _, c := range []struct {
		name, from, sends string
		after             time.Duration
		warns             bool
	}{
		{"public address", "203.0.113.1", v1, 0, false},
		{"listed proxy", "10.0.0.9", v1, 0, false},
		{"no header", "10.0.0.5", "GET / HTTP/1.1\r\n\r\n", 0, false},
		{"version 2", "10.0.0.5", string(overIPv4), 0, true},
		{"too soon", "10.0.0.5", v1, proxyWarnEvery - 1, false},
		{"version 1", "127.0.0.1", v1, 1, true},
	} {
		log.Reset()
		now = now.Add(c.after)
		client, server := net.Pipe()
		go io.WriteString(client, c.sends)
		_, _, err := d.identify(t.Context(), pipeFrom{server, c.from}, &Visit{door: d})
		server.Close()
		warned := strings.Contains(log.String(), `--proxy-from" address=`+c.from)
		if err == nil || warned != c.warns {
			t.Errorf("%s: error %v, log %q", c.name, err, log.String())
		}
	}
}
