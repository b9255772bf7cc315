package cluster

import (
	"os"
	"path/filepath"
	"testing"
)

// Wipe rejects processes that are not nodes, and clusters too small to replace a lost disk.
func TestWipeRefused(t *testing.T) {
	s := &Supervisor{nodes: newRoster(3), data: t.TempDir(), children: []*child{
		{name: "registry", role: roleRegistry}, {name: "node-1", role: roleNode},
	}}
	for _, name := range []string{"registry", "node-9"} {
		if err := s.Wipe(t.Context(), name); err == nil {
			t.Errorf("%s is wiped", name)
		}
	}
	file := filepath.Join(s.data, "node-1", "disk.json")
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	s.nodes = newRoster(2)
	if err := s.Wipe(t.Context(), "node-1"); err == nil {
		t.Error("a cluster of two loses a disk for good")
	}
	if _, err := os.Stat(file); err != nil {
		t.Error(err)
	}
	s.nodes = newRoster(3)
	if err := s.Wipe(t.Context(), "node-1"); err != nil {
		t.Error(err)
	}
	if _, err := os.Stat(file); !os.IsNotExist(err) {
		t.Errorf("it is still there: %v", err)
	}
	if _, err := os.Stat(filepath.Dir(file)); err != nil {
		t.Errorf("its folder does not count any more: %v", err)
	}
}
