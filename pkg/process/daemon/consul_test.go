package daemon

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestConsulGetsOnlyPortsThatItKnows(t *testing.T) {
	program := filepath.Join(t.TempDir(), "consul")
	if err := os.WriteFile(program, []byte("#!/bin/sh\n[ \"$1\" = version ] && echo \"$VERSION\"\n"), 0o700); err != nil {
		t.Fatal(err)
	}
	for version, want := range map[string]bool{
		"Consul v1.7.3": false, "Consul v1.13.9+ent": false, "Consul v1.14.0": true, "Consul v2.0.0": true, "": true,
	} {
		t.Setenv("VERSION", version)
		if got := disabledPorts(t.Context(), program); strings.Contains(got, "grpc_tls = -1") != want {
			t.Errorf("%q gets %s", version, got)
		}
	}
}
