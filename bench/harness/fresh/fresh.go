// Package fresh starts a new, unused cluster for one measurement:
//
//	c, err := fresh.Start(ctx, dir, cluster.Config{Executable: executable, Nodes: 1})
//	defer c.Stop()
//
// Its nodes answer bench.echo. Its gateways also accept TLS, unless cluster.Config.Hosts is set. Only bench imports it.
package fresh

import (
	"context"
	"errors"
	"path/filepath"
	"sync"

	"teahouse/deploy/cluster"
)

// Cluster is a running cluster.
type Cluster struct {
	File  string // its state file
	State cluster.State
	end   context.CancelFunc
	ended chan struct{}
	err   error // result of the supervisor; valid once ended is closed
}

// Start returns once the cluster serves. dir is an empty directory for all its files. Clients connect on a free port.
// Cancelling ctx later does not stop the cluster; call Stop.
func Start(ctx context.Context, dir string, cfg cluster.Config) (*Cluster, error) {
	up := make(chan struct{})
	cfg.Data, cfg.State, cfg.Listen = filepath.Join(dir, "data"), filepath.Join(dir, "state.json"), "127.0.0.1:0"
	cfg.TLS, cfg.Echo, cfg.Drain = cfg.Hosts == nil, true, -1
	cfg.Output = spoken(sync.OnceFunc(func() { close(up) }))
	sup, err := cluster.New(cfg)
	if err != nil {
		return nil, err
	}
	running, end := context.WithCancel(context.WithoutCancel(ctx))
	c := &Cluster{File: cfg.State, end: end, ended: make(chan struct{})}
	go func() { // ends with Stop
		defer close(c.ended)
		c.err = sup.Run(running)
	}()
	select {
	case <-up:
		c.State, err = cluster.ReadState(cfg.State)
	case <-c.ended:
		err = errors.New("the cluster exited")
	case <-ctx.Done():
		err = ctx.Err()
	}
	if err != nil {
		return nil, errors.Join(err, c.Stop())
	}
	return c, nil
}

// spoken is a writer that calls itself on each write. The supervisor's first output means that all processes are running.
type spoken func()

func (s spoken) Write(text []byte) (int, error) {
	s()
	return len(text), nil
}

// Stop shuts the cluster down gracefully and waits for it.
func (c *Cluster) Stop() error {
	c.end()
	<-c.ended
	return c.err
}

// Addr is the address of the gateway over a transport: tcp, tls, ws or wss.
func (c *Cluster) Addr(transport string) string {
	addr := transport + "://" + c.State.Address
	if transport == "tls" || transport == "wss" {
		addr += "?ca=" + c.State.Authority
	}
	return addr
}
