// Package systemd holds units for systemd. It has tests only.
package systemd

import (
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/spf13/pflag"
	"go.yaml.in/yaml/v3"

	"teahouse/gateway/edge"
	"teahouse/node/host"
)

var program = regexp.MustCompile(`/usr/bin/teahouse-[a-z]+`)

// TestUnits has systemd, if it is installed, verify the units and rate their security exposure.
func TestUnits(t *testing.T) {
	units := []string{
		"teahouse-gateway.service", "teahouse-gateway.socket", "teahouse-node.service", "teahouse-registry.service", "teahouse-backup.service", "teahouse-backup.timer",
	}
	analyze, err := exec.LookPath("systemd-analyze")
	if err != nil {
		t.Log("the units are not read:", err)
		return
	}
	dir := t.TempDir()
	for _, name := range units {
		text, err := os.ReadFile(name)
		if err == nil {
			err = os.WriteFile(filepath.Join(dir, name), program.ReplaceAll(text, []byte("/bin/true")), 0o600) // systemd requires the executable to exist
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, name := range units {
		unit := filepath.Join(dir, name)
		if out, err := exec.Command(analyze, "verify", "--man=no", unit).CombinedOutput(); err != nil || len(out) > 0 {
			t.Errorf("%s: %v\n%s", name, err, out)
		}
		if filepath.Ext(name) != ".service" {
			continue
		}
		if out, err := exec.Command(analyze, "security", "--offline=true", "--threshold=15", unit).CombinedOutput(); err != nil {
			t.Errorf("%s: %v\n%s", name, err, out)
		}
	}
}

// TestSettings checks that the programs know every setting of the example.
func TestSettings(t *testing.T) {
	text, err := os.ReadFile("one-server.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var all map[string]any
	err = yaml.Unmarshal(text, &all)
	if err != nil {
		t.Fatal(err)
	}
	var gateway edge.Flags
	var node host.Config
	known := map[string]*pflag.FlagSet{"gateway": pflag.NewFlagSet("", pflag.ContinueOnError), "node": pflag.NewFlagSet("", pflag.ContinueOnError)}
	gateway.Add(known["gateway"])
	node.AddFlags(known["node"])
	if got := slices.Sorted(maps.Keys(all)); !slices.Equal(got, []string{"all", "gateway", "node"}) {
		t.Errorf("sections %v", got)
	}
	for role, flags := range known {
		for _, section := range []string{role, "all"} {
			for name := range all[section].(map[string]any) {
				if flags.Lookup(name) == nil {
					t.Errorf("%s: %s has no setting %s", section, role, name)
				}
			}
		}
	}
}
