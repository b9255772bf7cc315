package main

import (
	"io"
	"os"
	"testing"

	"teahouse/deploy/cluster"
	"teahouse/pkg/process/status"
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
