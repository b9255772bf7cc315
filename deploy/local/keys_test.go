package main

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/spf13/cobra"

	"teahouse/deploy/cluster"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/process/status"
	"teahouse/registry/connect"
)

// The keys of an earlier release gain an admin token, which then stays the same.
func TestKeygenAddsAnAdminToken(t *testing.T) {
	dir := t.TempDir()
	keygen := func(flags ...string) (token string, err error) {
		cmd := keygenCommand()
		cmd.SetArgs(append(flags, "--dir", dir, "--if-missing"))
		cmd.SetOut(io.Discard)
		if err := cmd.Execute(); err != nil {
			t.Fatal(err)
		}
		return status.LoadToken(cluster.Keys(dir).Operators())
	}
	if _, err := keygen(); err == nil {
		t.Error("a token was created without --admin-token")
	}
	first, err := keygen("--admin-token")
	if err != nil {
		t.Fatal(err)
	}
	if second, err := keygen("--admin-token"); err != nil || second != first {
		t.Errorf("the token changed: %v", err)
	}
	if err := os.RemoveAll(dir); err != nil {
		t.Fatal(err)
	}
	if _, err := keygen("--admin-token"); err != nil {
		t.Errorf("in a new directory: %v", err)
	}
}

func runQuietly(cmd *cobra.Command, args ...string) error {
	cmd.SetArgs(args)
	cmd.SetOut(io.Discard)
	cmd.SetErr(io.Discard)
	return cmd.Execute()
}

// A gateway gets its certificate and the rotated ticket keys.
func TestProvisionAContainer(t *testing.T) {
	secrets, own := t.TempDir(), filepath.Join(t.TempDir(), "keys")
	if err := runQuietly(keygenCommand(), "--dir", secrets, "--if-missing"); err != nil {
		t.Fatal(err)
	}
	created, err := os.ReadFile(filepath.Join(secrets, "tls.tickets"))
	if err != nil {
		t.Fatal(err)
	}
	if err := runQuietly(ticketsCommand(), filepath.Join(secrets, "tls.tickets")); err != nil {
		t.Fatal(err)
	}
	if err := runQuietly(provisionCommand(), "--from", secrets, "--to", own, "gateway/gateway-7"); err != nil {
		t.Fatal(err)
	}
	creds, err := peer.Load(own, nil)
	if err != nil {
		t.Fatal(err)
	}
	if self := creds.Self(); self.Role != peer.RoleGateway || self.Name != "gateway-7" {
		t.Errorf("the certificate belongs to %s", self)
	}
	if keys, err := os.ReadFile(filepath.Join(own, "tls.tickets")); err != nil || len(keys) <= len(created) {
		t.Errorf("%d bytes of ticket keys, and %d before the rotation: %v", len(keys), len(created), err)
	}
}

// A registry with the issuer needs no certificate, and reports no end that the alert on certificates would fire for.
func TestRegistryIssuesItsCertificate(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "keys")
	if err := runQuietly(keygenCommand(), "--dir", dir); err != nil {
		t.Fatal(err)
	}
	if _, err := registryCredentials("", dir, nil); err == nil || !strings.Contains(err.Error(), peer.IssuerFile) {
		t.Errorf("without an issuer: %v", err)
	}
	if err := runQuietly(issuerCommand(), "--dir", dir); err != nil {
		t.Fatal(err)
	}
	creds, err := registryCredentials("", dir, nil)
	if err != nil {
		t.Fatal(err)
	}
	server, err := connect.Listen(connect.Config{Addr: "127.0.0.1:0", Credentials: creds, TokenFile: cluster.Keys(dir).Registry()})
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	var reported cluster.RegistryStatus
	err = cluster.RunRegistry(ctx, server, status.Config{Listen: "127.0.0.1:0"}, slog.New(slog.DiscardHandler), func(addresses map[string]string) {
		defer stop()
		if err := (status.Client{}).Read(ctx, addresses["status"], &reported); err != nil {
			t.Error(err)
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	if time.Until(reported.CertificateUntil) < peer.Life {
		t.Errorf("the registry reports that its certificate ends at %v", reported.CertificateUntil)
	}
}

func TestReadyIsAHealthCheck(t *testing.T) {
	var ready atomic.Bool
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/readyz" || !ready.Load() {
			http.Error(w, "no leader", http.StatusServiceUnavailable)
		}
	}))
	defer server.Close()
	addr := server.Listener.Addr().String()
	if err := runQuietly(readyCommand(), addr); err == nil || !strings.Contains(err.Error(), "no leader") {
		t.Errorf("a process that is not ready: %v", err)
	}
	ready.Store(true)
	if err := runQuietly(readyCommand(), addr); err != nil {
		t.Errorf("a process that is ready: %v", err)
	}
}
