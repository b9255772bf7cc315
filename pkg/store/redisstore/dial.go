package redisstore

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"time"

	"teahouse/pkg/base/loopback"
)

// errNoTLS means that a server which must be reached over TLS answers in plaintext.
var errNoTLS = errors.New("the server does not speak TLS")

// suspectAfter is how long a handshake may last before the dialer asks whether the server speaks TLS at all. It is below the
// monitor's timeouts, which would hide the cause.
const suspectAfter = probeEvery / 2

// dialer decides on TLS for each connection, because Sentinels and cluster nodes name servers that the URL does not.
type dialer struct {
	tls           *tls.Config // nil = never encrypt
	plainLoopback bool        // encrypt only beyond loopback
	timeout       time.Duration
}

func (d dialer) encrypts(addr string) bool {
	return d.tls != nil && !(d.plainLoopback && loopback.Is(addr))
}

func (d dialer) dial(ctx context.Context, network, addr string) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, d.timeout)
	defer cancel()
	raw, err := new(net.Dialer).DialContext(ctx, network, addr)
	if err != nil || !d.encrypts(addr) {
		return raw, err
	}
	conn, err := d.handshake(ctx, raw, addr)
	if err != nil {
		raw.Close()
		return nil, explainTLS(addr, err)
	}
	return conn, nil
}

// handshake tells a plaintext server from a slow one. Redis takes a handshake for an unfinished command, and never answers it.
func (d dialer) handshake(ctx context.Context, raw net.Conn, addr string) (net.Conn, error) {
	config := d.tls.Clone()
	if config.ServerName == "" {
		config.ServerName, _, _ = net.SplitHostPort(addr) // it has been dialed, so it is valid
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	suspicion := time.AfterFunc(suspectAfter, func() {
		if answersInPlaintext(ctx, addr) {
			cancel(errNoTLS)
		}
	})
	defer suspicion.Stop()
	conn := tls.Client(raw, config)
	err := conn.HandshakeContext(ctx)
	_, garbled := errors.AsType[tls.RecordHeaderError](err)
	if garbled || err != nil && errors.Is(context.Cause(ctx), errNoTLS) {
		return nil, errNoTLS
	}
	return conn, err
}

// answersInPlaintext sends a PING, and no credentials, on a connection of its own.
func answersInPlaintext(ctx context.Context, addr string) bool {
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", addr)
	if err != nil {
		return false
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	if _, err := io.WriteString(conn, "*1\r\n$4\r\nPING\r\n"); err != nil {
		return false
	}
	var reply [1]byte
	_, err = conn.Read(reply[:])
	return err == nil && (reply[0] == '+' || reply[0] == '-')
}

// explainTLS adds the remedies to the error of a handshake.
func explainTLS(addr string, err error) error {
	if errors.Is(err, errNoTLS) {
		return fmt.Errorf("%s: %w; use its TLS port, or on a network that you trust, append ?tls=false to a redis://, redis-sentinel:// or redis-cluster:// URL", addr, err)
	}
	if _, untrusted := errors.AsType[*tls.CertificateVerificationError](err); untrusted {
		return fmt.Errorf("%s: %w; set --redis-ca-file to the CA that signed the certificate, and --redis-server-name if it names another host", addr, err)
	}
	return err
}
