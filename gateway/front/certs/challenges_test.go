package certs

import (
	"context"
	"crypto/tls"
	"log/slog"
	"net"
	"net/http/httptest"
	"path/filepath"
	"runtime"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/front"
	"teahouse/gateway/front/acmeshare"
	"teahouse/pkg/cluster/link/linkpb"
)

// node is a fake node that answers every request with the challenge that the function returns.
type node func() *linkpb.AcmeChallenge

func (node) Addresses() map[string]string { return map[string]string{"node-1": ""} }

func (n node) Ask(_ string, _ *linkpb.Request, done func(*linkpb.Response, error)) error {
	payload, err := proto.Marshal(n())
	done(&linkpb.Response{Payload: payload}, err)
	return nil
}

func sharing(t *testing.T, n node, pairs ...Pair) *Keeper {
	k := load(t, Config{Pairs: pairs, ACME: ACME{Domains: []string{"play.test"}, Folder: filepath.Join(t.TempDir(), "acme")}})
	t.Cleanup(k.acme.cache.Stop)
	k.Share(acmeshare.New(n, slog.New(slog.DiscardHandler)))
	return k
}

func validator(name string) *tls.Config {
	return &tls.Config{ServerName: name, NextProtos: []string{acmeALPN}, InsecureSkipVerify: true}
}

func TestSharedChallengeAnswersOnlyItsValidation(t *testing.T) {
	for _, c := range []struct {
		pending, host, token string
		body                 string
		handshake            bool
	}{
		{ByHTTP, "PLAY.test", "token", "token.account", false},
		{ByHTTP, "play.test", "other", "", false},
		{ByHTTP, "other.test", "token", "", false},
		{ByTLS, "PLAY.test", "token", "", true},
		{ByTLS, "other.test", "token", "", false},
	} {
		k := sharing(t, func() *linkpb.AcmeChallenge {
			return &linkpb.AcmeChallenge{Type: c.pending, KeyAuthorization: "token.account"}
		})
		body := k.Answer(httptest.NewRequest("GET", "http://"+c.host+"/.well-known/acme-challenge/"+c.token, nil))
		_, err := shake(t, k, validator(c.host))
		if string(body) != c.body || (err == nil) != c.handshake {
			t.Errorf("%+v: got the body %q and the handshake error %v", c, body, err)
		}
	}
}

func TestSlowLookupsDelayNoPlayer(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(2)) // one CPU slot for handshakes
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	defer running.Wait()
	defer cancel()
	asked := make(chan struct{})
	dir, pair := makePair(t, "localhost")
	k := sharing(t, func() *linkpb.AcmeChallenge {
		close(asked)
		<-ctx.Done()
		return nil
	}, pair)
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	door, err := front.New(front.Config{Listener: ln, MaxConns: 10, TLS: k.TLS(), Handshake: 30 * time.Second, Serve: func(net.Conn, *front.Visit) {}})
	if err != nil {
		t.Fatal(err)
	}
	running.Go(func() { door.Run(ctx) })
	running.Go(func() { tls.Dial("tcp", ln.Addr().String(), validator("play.test")) })
	<-asked
	player, err := tls.Dial("tcp", ln.Addr().String(), &tls.Config{ServerName: "localhost", RootCAs: roots(t, dir)})
	if err != nil {
		t.Fatal(err)
	}
	player.Close()
}

func TestStartRemovesAnUnfinishedKey(t *testing.T) {
	cfg := ACME{Domains: []string{"play.example.org"}, Folder: filepath.Join(t.TempDir(), "acme")}
	start := func() *storage {
		o, err := newOrders(cfg)
		if err != nil {
			t.Fatal(err)
		}
		o.cache.Stop()
		return o.storage
	}
	const key = "certificates/ca/site.key"
	s := start()
	for _, name := range []string{key, key + ".1.tmp"} {
		if err := s.Store(t.Context(), name, []byte("secret")); err != nil {
			t.Fatal(err)
		}
	}
	if left, err := start().List(t.Context(), "certificates/ca", false); len(left) != 1 || left[0] != key {
		t.Errorf("the directory has %v, %v", left, err)
	}
}
