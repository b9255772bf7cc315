package cluster

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/pkg/cluster/enroll"
	"teahouse/pkg/cluster/peer"
)

// From group-readable mounted secrets, a process gets the files that it needs, and none that would let it impersonate another.
func TestProvision(t *testing.T) {
	from := filepath.Join(t.TempDir(), "secrets")
	keys, err := MakeKeys(from, "")
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(from, "db.dsn"), []byte("mysql:…"), 0o640); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(keys.Operators(), []byte("0123456789abcdef"), 0o640); err != nil {
		t.Fatal(err)
	}
	files, err := os.ReadDir(from)
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		if err := os.Chmod(filepath.Join(from, f.Name()), 0o640); err != nil {
			t.Fatal(err)
		}
	}
	for role, want := range map[string][]string{
		peer.RoleNode:    {"ca.crt", "db.dsn", "registry.token", "session.key", "session.pub", "status.token", "tls.crt", "tls.key"},
		peer.RoleAdmin:   {"admin.token", "ca.crt", "registry.token", "session.pub", "status.token", "tls.crt", "tls.key"},
		peer.RoleGateway: {"ca.crt", "registry.token", "session.pub", "status.token", "tls.crt", "tls.key"},
	} {
		to := filepath.Join(t.TempDir(), "keys")
		for range 2 { // a container may be started again
			if err := keys.Provision(to, role, "one", time.Hour); err != nil {
				t.Fatal(err)
			}
		}
		files, err := os.ReadDir(to)
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, f := range files {
			got = append(got, f.Name())
			info, err := f.Info()
			if err != nil || info.Mode().Perm()&0o077 != 0 && f.Name() != "ca.crt" && f.Name() != "tls.crt" {
				t.Errorf("%s: mode %v, %v", f.Name(), info.Mode(), err)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("a %s gets %v, want %v", role, got, want)
		}
		if _, err := peer.Load(to, nil); err != nil {
			t.Error(err)
		}
	}
	if err := os.WriteFile(filepath.Join(from, "tls.key"), []byte("of a website"), 0o640); err != nil {
		t.Fatal(err)
	}
	if err := keys.Provision(t.TempDir(), peer.RoleGateway, "one", time.Hour); err == nil || !strings.Contains(err.Error(), "another name") {
		t.Errorf("a secret that is called like the process's own key: %v", err)
	}
	if err := keys.Provision(t.TempDir(), "king", "one", time.Hour); err == nil {
		t.Error("a certificate for an unknown role")
	}
	if err := Keys(t.TempDir()).Provision(t.TempDir(), peer.RoleNode, "one", time.Hour); err == nil {
		t.Error("a certificate without an authority")
	}
}

// When cert-manager issues the certificates, no pod has the CA's key.
func TestProvisionWithoutAuthority(t *testing.T) {
	keys, err := MakeKeys(filepath.Join(t.TempDir(), "secrets"), "")
	if err != nil {
		t.Fatal(err)
	}
	key, to := filepath.Join(keys.Certs("one"), "tls.key"), filepath.Join(t.TempDir(), "keys")
	if err := errors.Join(
		keys.Issue(peer.RoleNode, "one", time.Hour), os.Remove(filepath.Join(string(keys), peer.AuthorityFile)),
		os.Chmod(key, 0o440), os.Rename(key, key+".data"), os.Symlink(key+".data", key),
		keys.Provision(to, peer.RoleNode, "one", time.Hour),
	); err != nil {
		t.Fatal(err)
	}
	if _, err := peer.Load(to, nil); err != nil {
		t.Error(err)
	}
	if err := keys.Provision(to, peer.RoleNode, "two", time.Hour); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("a process without a certificate: %v", err)
	}
}

func TestProvisionPassesOnNoIssuerOrJoinToken(t *testing.T) {
	keys, err := MakeKeys(filepath.Join(t.TempDir(), "keys"), "")
	if err == nil {
		err = enroll.Keys(keys).AddIssuer()
	}
	for from, to := range map[string]string{peer.IssuerFile: "old.pem", "node.token": "today.token"} {
		if err == nil {
			err = os.Link(filepath.Join(string(keys), from), filepath.Join(string(keys), to))
		}
	}
	own := filepath.Join(t.TempDir(), "own")
	if err == nil {
		err = keys.Provision(own, peer.RoleGateway, "gateway-1", peer.Life)
	}
	if err != nil {
		t.Fatal(err)
	}
	files, _ := os.ReadDir(own)
	var names []string
	for _, f := range files {
		names = append(names, f.Name())
	}
	if got := strings.Join(names, " "); got != "ca.crt registry.token session.pub status.token tls.crt tls.key" {
		t.Errorf("a gateway has %s", got)
	}
}
