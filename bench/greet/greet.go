// Package greet checks that a gateway answers at an address, before a load test starts:
//
//	err := greet.Await(ctx, "wss://play.example") // the error suggests a fix
//
// Only bench imports it.
package greet

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/gobwas/ws"

	"teahouse/pkg/client/endpoint"
	"teahouse/pkg/invocation"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

const (
	patience = 5 * time.Second // total wait for a gateway's Welcome
	turn     = 2 * time.Second // limit per attempt, so that a hung address does not hide the next
)

// Await waits until a gateway at addr answers a Hello with a Welcome. On a timeout, the error suggests a fix.
func Await(ctx context.Context, addr string) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	gateways, err := endpoint.New(addr, endpoint.Config{})
	if err != nil {
		return err
	}
	return await(ctx, addr, func(ctx context.Context) error { return greet(ctx, gateways) })
}

var errRefused = errors.New("the gateway closed the connection")

// await repeats an attempt until it succeeds or ctx, which has a deadline, ends.
func await(ctx context.Context, addr string, attempt func(context.Context) error) error {
	tick := time.NewTicker(100 * time.Millisecond)
	defer tick.Stop()
	deadline, _ := ctx.Deadline()
	var last error
	for {
		turn, end := context.WithTimeout(ctx, turn)
		err := attempt(turn)
		end()
		if err == nil {
			return nil
		}
		if last == nil || time.Now().Before(deadline) { // an attempt that the deadline cuts short says nothing about the address
			last = err
		}
		select {
		case <-tick.C:
			continue
		case <-ctx.Done():
		}
		if errors.Is(context.Cause(ctx), context.Canceled) {
			return ctx.Err()
		}
		if errors.Is(last, ws.StatusError(http.StatusTemporaryRedirect)) {
			return fmt.Errorf("%w: a gateway with a certificate rejects plaintext; use wss:// in --addr", last)
		}
		if _, unknown := errors.AsType[x509.UnknownAuthorityError](last); unknown {
			return fmt.Errorf("%w: add ?ca=FILE to --addr, with the CA that signed the gateway's certificate", last)
		}
		if errors.Is(last, errRefused) {
			return fmt.Errorf("no gateway at %s accepted a client within %v: %w", addr, patience, last)
		}
		return fmt.Errorf("no gateway responded at %s within %v (%w): start a cluster with %s, or set --addr HOST:PORT to a running gateway",
			addr, patience, last, invocation.Local())
	}
}

func greet(ctx context.Context, gateways *endpoint.Dialer) error {
	conn, err := gateways.Dial(ctx)
	if err != nil {
		return err
	}
	defer conn.Close()
	if end, ok := ctx.Deadline(); ok {
		conn.SetDeadline(end)
	}
	hello, err := wire.AppendEnvelope(nil, &wirepb.Envelope{Body: &wirepb.Envelope_Hello{
		Hello: &wirepb.Hello{Version: wire.Version, Client: "teahouse-bench"},
	}})
	if err != nil {
		return err
	}
	if _, err := conn.Write(hello); err != nil {
		return err
	}
	body, err := wire.NewReader(conn, 16<<10, 512).Next()
	if err != nil {
		return err
	}
	e, err := wire.ParseEnvelope(body)
	if err != nil {
		return fmt.Errorf("the server is not a Teahouse gateway: %w", err)
	}
	if bye := e.GetBye(); bye != nil {
		return fmt.Errorf("%w: %v %s", errRefused, bye.Code, bye.Detail)
	}
	if e.GetWelcome() == nil {
		return errors.New("the server is not a Teahouse gateway")
	}
	return nil
}
