package daemon

import (
	"context"
	"io"
	"net"
	"sync"
	"sync/atomic"
)

// Forwarder is a loopback address that leads to a changing server, as the DNS name of a managed database does:
// new connections go to the current target, and open ones stay where they are.
type Forwarder struct {
	listener net.Listener
	target   atomic.Pointer[string]
	cancel   context.CancelFunc
	running  sync.WaitGroup
}

// Forward listens on a free loopback port and forwards connections to the TCP address target until Close.
func Forward(target string) (*Forwarder, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(context.Background())
	f := &Forwarder{listener: listener, cancel: cancel}
	f.Point(target)
	f.running.Go(func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			f.running.Go(func() { f.forward(ctx, client) })
		}
	})
	return f, nil
}

// Addr is the address for clients.
func (f *Forwarder) Addr() string { return f.listener.Addr().String() }

// Point sends new connections to target.
func (f *Forwarder) Point(target string) { f.target.Store(&target) }

// Close closes the listener and all connections.
func (f *Forwarder) Close() {
	f.listener.Close()
	f.cancel()
	f.running.Wait()
}

func (f *Forwarder) forward(ctx context.Context, client net.Conn) {
	defer client.Close()
	server, err := new(net.Dialer).DialContext(ctx, "tcp", *f.target.Load())
	if err != nil {
		return
	}
	closeBoth := func() { client.Close(); server.Close() }
	defer closeBoth()
	defer context.AfterFunc(ctx, closeBoth)()
	f.running.Go(func() {
		defer closeBoth()
		io.Copy(server, client)
	})
	io.Copy(client, server)
}
