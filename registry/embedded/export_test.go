package embedded

import (
	"context"
	"net/http"

	"teahouse/pkg/cluster/peer"
)

// Bare is a server without sockets, for bubbles of fake time.
type Bare struct{ *book }

// NewBare panics on an invalid config.
func NewBare(cfg Config) Bare {
	cfg.Transport, cfg.Token = new(peer.Transport), "token"
	cfg, err := cfg.withDefaults()
	if err != nil {
		panic(err)
	}
	return Bare{newBook(cfg)}
}

// Expire applies the passing of time until its context ends.
func (b Bare) Expire(ctx context.Context) { b.expire(ctx) }

// As serves requests as if a process had sent them over a connection of its own.
func (b Bare) As(who peer.Identity) http.Handler {
	next := b.handler()
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r = r.WithContext(context.WithValue(r.Context(), process{}, who))
		r.Host = hostName
		r.Header.Set("X-Consul-Token", "token")
		next.ServeHTTP(w, r)
	})
}

// Protocol is for tests that speak HTTP themselves.
func Protocol() peer.Protocol { return protocol() }

const MaxOwnedConns = maxOwnedConns
