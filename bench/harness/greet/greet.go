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
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/gobwas/ws"

	"teahouse/pkg/base/invocation"
	"teahouse/pkg/client/endpoint"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// patience is for how long new attempts are started. Those under way may finish, because a gateway may be far away.
const patience = 5 * time.Second

// Await waits until a gateway at addr answers a Hello with a Welcome. If none does, the error suggests a fix.
func Await(ctx context.Context, addr string) error {
	gateways, err := endpoint.New(addr, endpoint.Config{})
	if err != nil {
		return err
	}
	return await(ctx, addr, func(again func(error) bool) error { return greet(ctx, gateways, again) })
}

var errRefused = errors.New("the gateway closed the connection")

// await repeats an attempt until it succeeds, patience is over or ctx ends.
func await(ctx context.Context, addr string, attempt func(again func(error) bool) error) error {
	tick := time.NewTicker(100 * time.Millisecond)
	defer tick.Stop()
	began := time.Now()
	var last error
	// A silent gateway must not hide the others, so each address gets a turn, and there is one more for a name with several.
	turns := strings.Count(addr, ",") + 2
	again := func(err error) bool {
		if last == nil || ctx.Err() == nil { // an attempt that ctx cuts short says nothing about the address
			last = err
		}
		turns--
		return ctx.Err() == nil && (turns > 0 || time.Since(began) < patience)
	}
	for {
		err := attempt(again)
		if err == nil {
			return nil
		}
		if again(err) {
			<-tick.C
			continue
		}
		waited := time.Since(began).Round(time.Second)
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
			return fmt.Errorf("no gateway at %s accepted a client within %v: %w", addr, waited, last)
		}
		return fmt.Errorf("no gateway responded at %s within %v (%w): start a cluster with %s, or set --addr HOST:PORT to a running gateway",
			addr, waited, last, invocation.Local())
	}
}

func greet(ctx context.Context, gateways *endpoint.Dialer, again func(error) bool) error {
	conn, _, err := endpoint.Connect(ctx, gateways, hello, again)
	if err != nil {
		return err
	}
	conn.Close()
	return nil
}

func hello(conn net.Conn) (*wirepb.Welcome, error) {
	frame, err := wire.AppendEnvelope(nil, &wirepb.Envelope{Body: &wirepb.Envelope_Hello{
		Hello: &wirepb.Hello{Version: wire.Version, Client: "teahouse-bench"},
	}})
	if err != nil {
		return nil, err
	}
	if _, err := conn.Write(frame); err != nil {
		return nil, err
	}
	body, err := wire.NewReader(conn, 16<<10, 512).Next()
	if err != nil {
		return nil, err
	}
	e, err := wire.ParseEnvelope(body)
	if err != nil {
		return nil, fmt.Errorf("the server is not a Teahouse gateway: %w", err)
	}
	if bye := e.GetBye(); bye != nil {
		return nil, fmt.Errorf("%w: %v %s", errRefused, bye.Code, bye.Detail)
	}
	if e.GetWelcome() == nil {
		return nil, errors.New("the server is not a Teahouse gateway")
	}
	return e.GetWelcome(), nil
}
