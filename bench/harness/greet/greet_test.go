package greet

import (
	"context"
	"errors"
	"io"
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

// Silent addresses do not hide a gateway, even one that takes 8 s to answer.
func TestSilentAddressesAndDistantGateway(t *testing.T) {
	for addr, want := range map[string]time.Duration{
		"192.0.2.1:1,192.0.2.1:1,192.0.2.2:1": 18 * time.Second, "192.0.2.2:1": 8 * time.Second, "192.0.2.1:1": 25 * time.Second,
	} {
		synctest.Test(t, func(t *testing.T) {
			gateways, err := endpoint.New(addr, endpoint.Config{TCP: func(_ context.Context, to string) (net.Conn, error) {
				ours, theirs := net.Pipe()
				go io.Copy(io.Discard, theirs)
				if to == "192.0.2.2:1" {
					welcome, _ := wire.AppendEnvelope(nil, &wirepb.Envelope{Body: &wirepb.Envelope_Welcome{Welcome: &wirepb.Welcome{}}})
					time.AfterFunc(8*time.Second, func() { theirs.Write(welcome) })
				}
				return ours, nil
			}})
			if err != nil {
				t.Fatal(err)
			}
			began := time.Now()
			err = await(t.Context(), addr, func(again func(error) bool) error { return greet(t.Context(), gateways, again) })
			if (err == nil) != strings.Contains(addr, "192.0.2.2") || time.Since(began) != want {
				t.Errorf("%s: %v after %v, want %v", addr, err, time.Since(began), want)
			}
		})
	}
}

// The last attempt hits the deadline. That timeout is reported only if there was no earlier attempt.
func TestDeadlineDoesNotHideTheReason(t *testing.T) {
	for refusals, want := range map[int]error{3: syscall.ECONNREFUSED, 0: os.ErrDeadlineExceeded} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			defer cancel()
			err := await(ctx, "127.0.0.1:1", func(func(error) bool) error {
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
		err := await(ctx, "127.0.0.1:1", func(func(error) bool) error { return errRefused })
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
		failure := greet(t.Context(), gateways, func(error) bool { return false })
		ctx, cancel := context.WithTimeout(t.Context(), 0)
		defer cancel()
		err = await(ctx, server.URL, func(func(error) bool) error { return failure })
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "start a cluster") {
			t.Errorf("%v, want %s", err, want)
		}
	}
}
