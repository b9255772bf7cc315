package greet

import (
	"context"
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/client/endpoint"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// If nothing listens at the address, the error names the address and suggests --addr.
func TestNobody(t *testing.T) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	addr := ln.Addr().String()
	ln.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 300*time.Millisecond)
	defer cancel()
	if err := Await(ctx, addr); err == nil || !strings.Contains(err.Error(), "--addr") || !strings.Contains(err.Error(), addr) {
		t.Error(err)
	}
}

// If an address accepts connections but never answers, Await tries the next one.
func TestWhoHangs(t *testing.T) {
	t.Parallel()
	listen := func() net.Listener {
		ln, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { ln.Close() })
		return ln
	}
	hung, alive := listen(), listen()
	go func() {
		conn, err := alive.Accept()
		if err != nil {
			return
		}
		defer conn.Close()
		if _, err := wire.NewReader(conn, 1<<10, 512).Next(); err != nil {
			return
		}
		if welcome, err := wire.AppendEnvelope(nil, &wirepb.Envelope{Body: &wirepb.Envelope_Welcome{Welcome: &wirepb.Welcome{}}}); err == nil {
			conn.Write(welcome)
		}
	}()
	if err := Await(t.Context(), hung.Addr().String()+","+alive.Addr().String()); err != nil {
		t.Error(err)
	}
}

// The last attempt hits the deadline. That timeout is reported only if there was no earlier attempt.
func TestDeadlineDoesNotHideTheReason(t *testing.T) {
	for refusals, want := range map[int]error{3: syscall.ECONNREFUSED, 0: os.ErrDeadlineExceeded} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			err := await(ctx, "127.0.0.1:1", func(ctx context.Context) error {
				if refusals > 0 {
					refusals--
					return syscall.ECONNREFUSED
				}
				<-ctx.Done()
				return os.ErrDeadlineExceeded
			})
			if !errors.Is(err, want) {
				t.Errorf("%v, want %v", err, want)
			}
		})
	}
}

func TestRefusalDoesNotSuggestStartingACluster(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		err := await(ctx, "127.0.0.1:1", func(context.Context) error { return errRefused })
		if !errors.Is(err, errRefused) || strings.Contains(err.Error(), "start a cluster") {
			t.Error(err)
		}
	})
}

func TestAdviceOnTLS(t *testing.T) {
	redirect := http.RedirectHandler("https://localhost/ws", http.StatusTemporaryRedirect)
	for want, server := range map[string]*httptest.Server{"use wss://": httptest.NewServer(redirect), "?ca=FILE": httptest.NewTLSServer(redirect)} {
		defer server.Close()
		gateways, err := endpoint.New(server.URL, endpoint.Config{})
		if err != nil {
			t.Fatal(err)
		}
		failure := greet(t.Context(), gateways)
		ctx, cancel := context.WithTimeout(t.Context(), 0)
		defer cancel()
		err = await(ctx, server.URL, func(context.Context) error { return failure })
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "start a cluster") {
			t.Errorf("%v, want %s", err, want)
		}
	}
}
