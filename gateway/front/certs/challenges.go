package certs

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"io/fs"
	"net"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/caddyserver/certmagic"
	"github.com/mholt/acmez/v3"
	"github.com/mholt/acmez/v3/acme"

	"teahouse/gateway/front/acmeshare"
	"teahouse/pkg/base/durable"
	"teahouse/pkg/cluster/link/linkpb"
)

// Share lets the cluster's gateways answer each other's ACME challenges. Call it before Follow, Order and the first client.
func (k *Keeper) Share(cluster *acmeshare.Client) {
	if k.acme != nil {
		k.acme.storage.cluster = cluster
	}
}

// storage is certmagic's file storage. It also shares the challenges stored there with the cluster's other gateways, and nothing else.
type storage struct {
	*certmagic.FileStorage
	cluster     *acmeshare.Client // nil = challenges are not shared
	withdrawals sync.Map          // maps a storage key to the func() that withdraws its challenge
}

// Store implements certmagic.Storage. certmagic asks the CA to validate a challenge only after storing it.
func (s *storage) Store(ctx context.Context, key string, value []byte) error {
	if s.cluster != nil && path.Base(path.Dir(key)) == "challenge_tokens" {
		var c acme.Challenge
		if err := json.Unmarshal(value, &c); err != nil {
			return err
		}
		withdraw, err := s.cluster.Publish(ctx, &linkpb.AcmeChallenge{Domain: c.Identifier.Value, Type: c.Type, KeyAuthorization: c.KeyAuthorization})
		if err != nil {
			return err
		}
		s.withdrawals.Store(key, withdraw)
	}
	// FileStorage.Store would leave temporary files that nothing can recognize after a crash.
	file := s.Filename(key)
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return err
	}
	return durable.Replace(file, value, 0o600)
}

// sweep removes the temporary files of killed gateways.
func (s *storage) sweep() {
	fs.WalkDir(os.DirFS(s.Path), ".", func(name string, e fs.DirEntry, err error) error {
		if err == nil && e.IsDir() {
			durable.Sweep(filepath.Join(s.Path, name), "")
		}
		return nil
	})
}

// Delete implements certmagic.Storage. certmagic deletes every challenge, even if Store or the validation failed.
func (s *storage) Delete(ctx context.Context, key string) error {
	if withdraw, ok := s.withdrawals.LoadAndDelete(key); ok {
		withdraw.(func())()
	}
	return s.FileStorage.Delete(ctx, key)
}

// shared returns the cluster's pending challenge for a domain. Its Type is empty if there is none.
func (s *storage) shared(domain string) acme.Challenge {
	if s.cluster == nil {
		return acme.Challenge{}
	}
	c := s.cluster.Pending(domain)
	token, _, _ := strings.Cut(c.GetKeyAuthorization(), ".")
	return acme.Challenge{Type: c.GetType(), Token: token, KeyAuthorization: c.GetKeyAuthorization(), Identifier: acme.Identifier{Type: "dns", Value: domain}}
}

// challenge returns the configuration for a TLS-ALPN-01 validation, or nil for any other client.
func (o *orders) challenge(hello *tls.ClientHelloInfo) *tls.Config {
	if len(hello.SupportedProtos) != 1 || hello.SupportedProtos[0] != acmeALPN {
		return nil
	}
	return &tls.Config{MinVersion: tls.VersionTLS12, NextProtos: []string{acmeALPN}, GetCertificate: o.challengeCertificate}
}

// challengeCertificate returns the certificate for a TLS-ALPN-01 validation. It prefers the challenge that the cluster shares,
// because this gateway's own may still be waiting for another gateway's validation to finish.
func (o *orders) challengeCertificate(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
	domain := strings.ToLower(hello.ServerName)
	if !slices.Contains(o.cfg.Domains, domain) {
		return nil, errors.New("certs: no certificate was ordered for this name")
	}
	var c acme.Challenge
	if err := yield(hello.Conn, func() { c = o.storage.shared(domain) }); err != nil {
		return nil, err
	}
	if c.Type == ByTLS {
		return acmez.TLSALPN01ChallengeCert(c)
	}
	return o.answers.GetCertificate(hello)
}

// yield calls wait. If conn comes from gateway/front, other handshakes may use its CPU slot during the call.
func yield(conn net.Conn, wait func()) error {
	if c, ok := conn.(interface{ Yield(func()) error }); ok {
		return c.Yield(wait)
	}
	wait()
	return nil
}

// answer returns the response to an HTTP-01 validation, or nil if the request names no pending challenge.
func (o *orders) answer(r *http.Request) []byte {
	host, _, err := net.SplitHostPort(r.Host)
	if err != nil {
		host = r.Host
	}
	domain := strings.ToLower(host)
	if !certmagic.LooksLikeHTTPChallenge(r) || !slices.Contains(o.cfg.Domains, domain) {
		return nil
	}
	var w written
	if !o.issuer.DisableHTTPChallenge && o.quiet.HandleHTTPChallenge(&w, r) {
		return w.Bytes()
	}
	if c := o.storage.shared(domain); c.Type == ByHTTP && r.URL.Path == c.HTTP01ResourcePath() {
		return []byte(c.KeyAuthorization)
	}
	return nil
}

// written collects the body of a response.
type written struct{ bytes.Buffer }

func (*written) Header() http.Header { return http.Header{} }
func (*written) WriteHeader(int)     {}
