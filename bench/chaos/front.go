package chaos

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"sync/atomic"
	"time"

	"golang.org/x/net/dns/dnsmessage"

	"teahouse/bench/harness/greet"
	"teahouse/deploy/balance"
	"teahouse/deploy/systest/netlab"
)

// Ways to put all gateways behind one address.
const (
	FrontProxy   = "haproxy" // HAProxy on its own host, named proxy
	FrontAddress = "address" // a virtual IP address, on gateway-1 until a step moves it
	FrontName    = "name"    // a round-robin DNS name with both gateways' addresses
)

const (
	proxyHost  = "proxy"
	players    = "7700"
	domainName = "play.test"
)

// virtual is the IP address of FrontAddress.
var virtual = netip.AddrFrom4([4]byte{10, 77, 1, 1})

// front is the setup for one value of Config.Front.
type front struct {
	addr  string   // the address that players dial; "" = each gateway's own
	flags []string // extra gateway flags
	start func(ctx context.Context, dir string) (stop func(), err error)
}

func newFront(lab *netlab.Lab, kind string) (f front, err error) {
	f.start = func(context.Context, string) (func(), error) { return func() {}, nil }
	at := func(name string) string {
		host, failed := lab.Host(name)
		if failed != nil {
			err = errors.Join(err, failed)
			return ""
		}
		return host.Addr().String()
	}
	switch kind {
	case "":
	case FrontProxy:
		f.addr, f.flags = net.JoinHostPort(at(proxyHost), players), []string{"--proxy-from=" + at(proxyHost)}
		f.start = func(ctx context.Context, dir string) (func(), error) {
			return startProxy(ctx, lab, dir, at("gateway-1"), at("gateway-2"))
		}
	case FrontAddress:
		f.addr, f.flags = net.JoinHostPort(virtual.String(), players), []string{"--listen=0.0.0.0:" + players}
		f.start = func(context.Context, string) (func(), error) { return func() {}, lab.Move(virtual, "gateway-1") }
	case FrontName:
		f.addr = net.JoinHostPort(domainName, players)
		f.start = func(context.Context, string) (func(), error) {
			return answerNames(at("gateway-1"), at("gateway-2")), err
		}
	default:
		err = fmt.Errorf("chaos: unknown --front %q: want %s, %s or %s", kind, FrontProxy, FrontAddress, FrontName)
	}
	return f, err
}

// startProxy starts HAProxy with the shipped configuration, and returns once a gateway answers through it.
func startProxy(ctx context.Context, lab *netlab.Lab, dir, one, other string) (stop func(), err error) {
	host, err := lab.Host(proxyHost)
	if err != nil {
		return nil, err
	}
	file := filepath.Join(dir, "haproxy.cfg")
	if err := os.WriteFile(file, balance.HAProxy, 0o600); err != nil {
		return nil, err
	}
	said, err := os.Create(filepath.Join(dir, "haproxy.log"))
	if err != nil {
		return nil, err
	}
	cmd := exec.Command("haproxy", "-db", "-f", file)
	cmd.Env = append(os.Environ(), "PLAYERS=:"+players, "GATEWAY_1="+net.JoinHostPort(one, players), "GATEWAY_2="+net.JoinHostPort(other, players))
	cmd.Stdout, cmd.Stderr = said, said
	if err := host.Start(cmd); err != nil {
		return nil, errors.Join(err, said.Close())
	}
	runs, ended := context.WithCancel(context.Background())
	go func() {
		defer ended()
		cmd.Wait()
		said.Close()
	}()
	stop = func() {
		cmd.Process.Kill()
		<-runs.Done()
	}
	for began := time.Now(); ; {
		if err = greet.Await(ctx, net.JoinHostPort(host.Addr().String(), players)); err == nil {
			return stop, nil
		}
		if ctx.Err() != nil || runs.Err() != nil || time.Since(began) > patience {
			stop()
			text, _ := os.ReadFile(said.Name())
			return nil, fmt.Errorf("chaos: HAProxy did not start serving: %w\n%s", err, text)
		}
	}
}

// answerNames replaces this process's DNS resolver with one that answers every A query with addresses, until stop is called.
func answerNames(addresses ...string) (stop func()) {
	before := net.DefaultResolver
	var asked atomic.Uint32
	net.DefaultResolver = &net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) {
		ours, theirs := net.Pipe()
		go func() { // ends when the resolver closes its end
			defer ours.Close()
			for answerName(ours, int(asked.Add(1)), addresses) == nil {
			}
		}()
		return theirs, nil
	}}
	return func() { net.DefaultResolver = before }
}

// answerName answers one DNS query in TCP framing. The addresses are rotated by first.
func answerName(conn io.ReadWriter, first int, addresses []string) error {
	var length [2]byte
	if _, err := io.ReadFull(conn, length[:]); err != nil {
		return err
	}
	text := make([]byte, int(length[0])<<8|int(length[1]))
	if _, err := io.ReadFull(conn, text); err != nil {
		return err
	}
	var m dnsmessage.Message
	if err := m.Unpack(text); err != nil || len(m.Questions) != 1 {
		return errors.Join(errors.New("chaos: no question"), err)
	}
	m.Response, m.Additionals = true, nil
	if q := m.Questions[0]; q.Type == dnsmessage.TypeA {
		for i := range addresses {
			at, err := netip.ParseAddr(addresses[(first+i)%len(addresses)])
			if err != nil {
				return err
			}
			m.Answers = append(m.Answers, dnsmessage.Resource{
				Header: dnsmessage.ResourceHeader{Name: q.Name, Type: q.Type, Class: q.Class}, Body: &dnsmessage.AResource{A: at.As4()},
			})
		}
	}
	out, err := m.Pack()
	if err == nil {
		_, err = conn.Write(append([]byte{byte(len(out) >> 8), byte(len(out))}, out...))
	}
	return err
}
