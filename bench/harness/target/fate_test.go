package target

import (
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"

	"teahouse/node/host"
)

func TestFateInALocalCluster(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		file := filepath.Join(t.TempDir(), "state.json")
		state := `{"processes": [{"name": "killed"}, {"name": "stopped", "stopped": true}, {"name": "new", "pid": 8}, {"name": "unrecorded", "pid": 7}]}`
		if err := os.WriteFile(file, []byte(state), 0o600); err != nil {
			t.Fatal(err)
		}
		for name, want := range map[string]string{
			"killed": "is down", "stopped": "was stopped", "drained": "has left the cluster", "new": "restarted", "unrecorded": "has exited",
		} {
			if got := (Look{Name: name, Key: "7", State: file}).Fate(nil); got != want {
				t.Errorf("%s %s, want %q", name, got, want)
			}
		}
	})
}

func TestFateFromStatusEndpoints(t *testing.T) {
	newest := []Look{{Role: "gateway"}, {Node: host.Status{Members: []host.MemberStatus{{Node: "killed"}, {Node: "stopped", Spared: true}}}}}
	for _, c := range []struct{ name, role, want string }{
		{"killed", "node", "stopped answering"}, {"stopped", "node", "was stopped"}, {"drained", "node", "has left the cluster"},
		{"gateway-1", "gateway", "stopped answering"},
	} {
		if got := (Look{Name: c.name, Role: c.role}).Fate(newest); got != c.want {
			t.Errorf("%s %s, want %q", c.name, got, c.want)
		}
	}
}
