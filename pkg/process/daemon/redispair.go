package daemon

import (
	"context"
	"crypto/rand"
	"errors"
	"os"
	"path/filepath"
	"strings"
)

// RedisPair is a primary and a replica that accept only TLS, behind one address, as a managed service offers them.
// It is not safe for concurrent use.
type RedisPair struct {
	URL, CAFile, PasswordFile string // for --redis, --redis-ca-file and --redis-password-file
	Primary, Replica          Redis  // Switchover exchanges them

	ports   Ports
	servers []*Daemon
	front   *Forwarder
}

// StartRedisPair starts both servers, with their files in dir, and returns once the replica has caught up.
func StartRedisPair(ctx context.Context, dir string) (_ *RedisPair, err error) {
	p := &RedisPair{PasswordFile: filepath.Join(dir, "password")}
	defer func() {
		if err != nil {
			p.Stop()
		}
	}()
	certificate, err := NewCertificate(dir)
	password := rand.Text()
	if err := errors.Join(err, os.WriteFile(p.PasswordFile, []byte(password+"\n"), 0o600)); err != nil {
		return nil, err
	}
	lines := []string{"masterauth " + password, "repl-diskless-sync-delay 0"}
	for i, r := range []*Redis{&p.Primary, &p.Replica} {
		*r = Redis{Password: password, TLS: certificate}
		if r.Addr, err = p.ports.Free("127.0.0.1"); err != nil {
			return nil, err
		}
		server, err := r.Start(ctx, filepath.Join(dir, string(rune('a'+i))), lines...)
		if err != nil {
			return nil, err
		}
		p.servers = append(p.servers, server)
		lines = append(lines, "replicaof "+strings.Replace(r.Addr, ":", " ", 1))
	}
	if p.front, err = Forward(p.Primary.Addr); err != nil {
		return nil, err
	}
	p.URL, p.CAFile = "rediss://"+p.front.Addr(), certificate.CAFile
	if err := p.Primary.Await(ctx, "INFO replication", "state=online"); err != nil {
		return nil, err
	}
	return p, nil
}

// Switchover promotes the replica without losing a write, and points URL at it. The old primary becomes a
// read-only replica and keeps its open connections.
func (p *RedisPair) Switchover(ctx context.Context) error {
	if err := p.Primary.Await(ctx, "INFO replication", "state=online"); err != nil {
		return err
	}
	if _, err := p.Primary.Do(ctx, "FAILOVER"); err != nil {
		return err
	}
	if err := p.Replica.Await(ctx, "INFO replication", "role:master"); err != nil {
		return err
	}
	p.Primary, p.Replica = p.Replica, p.Primary
	p.front.Point(p.Primary.Addr)
	return p.Replica.Await(ctx, "INFO replication", "master_failover_state:no-failover")
}

// Stop stops both servers.
func (p *RedisPair) Stop() {
	if p.front != nil {
		p.front.Close()
	}
	for _, server := range p.servers {
		server.Kill()
	}
	p.ports.Close()
}
