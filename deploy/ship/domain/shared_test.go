package domain

import (
	"crypto/x509"
	"io"
	"net"
	"os/exec"
	"strconv"
	"sync/atomic"
	"syscall"
	"testing"
	"time"
)

type gateway struct {
	*exec.Cmd
	address string
	leaf    *x509.Certificate
}

func (g *gateway) renew() { g.Process.Signal(syscall.SIGHUP) }

// records stands for a domain's address records: it passes the CA's connections to the listed gateways in turn. The CA makes
// three for each validation, and all must succeed.
type records struct {
	net.Listener
	gateways atomic.Pointer[[]*gateway]
}

func (r *records) set(gateways ...*gateway) { r.gateways.Store(&gateways) }

func (r *records) serve() {
	for n := 0; ; n++ {
		in, err := r.Accept()
		if err != nil {
			return
		}
		gateways := *r.gateways.Load()
		out, err := net.Dial("tcp", gateways[n%len(gateways)].address)
		if err != nil {
			in.Close()
			continue
		}
		pass := func(to, from net.Conn) {
			io.Copy(to, from)
			to.Close()
		}
		go pass(in, out)
		go pass(out, in)
	}
}

func eventually(t *testing.T, what string, done func() bool) {
	t.Helper()
	for deadline := time.Now().Add(patience); !done(); time.Sleep(200 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("timed out waiting for", what)
		}
	}
}

func TestGatewaysAnswerForEachOther(t *testing.T) {
	t.Parallel()
	t.Run("tls-alpn-01", func(t *testing.T) { answerForEachOther(t, "tls-alpn-01") })
	t.Run("http-01", func(t *testing.T) { answerForEachOther(t, "http-01") })
}

func answerForEachOther(t *testing.T, challenge string) {
	t.Parallel()
	p := newPrograms(t)
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	dns := &records{Listener: ln}
	a := newAuthority(t, ln.Addr().(*net.TCPAddr).Port, life)

	// Three gateways order at the same time, and the CA validates each order at all of them.
	ordered := make(chan struct{})
	a.beforeValidation.Store(func() {
		select {
		case <-ordered:
		case <-t.Context().Done():
		}
	})
	var gateways []*gateway
	for i, tlsOnly := range []string{"true", "false", "true"} {
		name, address := "gateway-"+strconv.Itoa(i+1), freeAddress(t)
		flags := p.gatewayFlags(a, name, address, name, "--acme-challenge", challenge, "--tls-only="+tlsOnly)
		gateways = append(gateways, &gateway{Cmd: p.start("gateway", flags...), address: address})
	}
	dns.set(gateways...)
	go dns.serve()
	eventually(t, "three orders", func() bool { return a.orders.Load() >= 3 })
	close(ordered)
	keys := make(map[string]bool)
	for _, g := range gateways {
		_, g.leaf = a.another(t, g.address, "play.test", nil, func() {})
		keys[string(g.leaf.RawSubjectPublicKeyInfo)] = true
	}
	if len(keys) != 3 || a.orders.Load() != 3 {
		t.Errorf("three gateways have %d keys after %d orders", len(keys), a.orders.Load())
	}
	first, second, third := gateways[0], gateways[1], gateways[2]
	strangers(t, first.address)

	// The registry is down, and a gateway freezes while its challenge is pending. Another must still renew, although the domain
	// resolves only to the remaining gateway.
	end(p.registry)
	var pending atomic.Bool
	a.beforeValidation.Store(func() {
		if !pending.Swap(true) {
			<-t.Context().Done()
		}
	})
	eventually(t, "a pending challenge", func() bool {
		third.renew()
		return pending.Load()
	})
	third.Process.Signal(syscall.SIGSTOP)
	dns.set(first)
	a.another(t, second.address, "play.test", second.leaf, second.renew)

	end(third.Cmd)
	dns.set(second)
	a.another(t, first.address, "play.test", first.leaf, first.renew)
}
