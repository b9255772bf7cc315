//go:build long

package systest

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"teahouse/bench/report"
)

// TestLastingFaultsOfRealProcesses has the faults that the simulated time of package whole cannot express. Each lasts until the
// players have finished their rounds.
func TestLastingFaultsOfRealProcesses(t *testing.T) {
	setup := fenced(contents("../BYHAND.md"), "bash")[:2]
	for name, c := range map[string]struct{ before, fault string }{
		"the only working gateway has a clock that is ten minutes fast": {
			`kill "$gateway"; wait "$gateway"
			start ` + fastGateway(t) + ` gateway-1 "$CLIENTS" --admin "$ADMIN" --admin-cert "$DIR/certs/operator"; gateway=$!
			sleep 40`,
			`teahouse-node admin revoke "$DIR/certs/gateway-2/tls.crt" --server "$ADMIN"`,
		},
		"a gateway is paused for 2.5 s of every 2.6": {
			"",
			`while kill -0 "$swarm" 2>/dev/null; do kill -STOP "$second"; sleep 2.5; kill -CONT "$second"; sleep 0.1; done`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			dir, out := byHand(t, strings.Join(setup, "\n")+fmt.Sprintf(`
				start() {
					"$1" --certs "$DIR/certs/$2" --listen "${@:3}" --token-public-file "$DIR/session.pub" \
						--registry "teahouse://$REGISTRY" --registry-token-file "$DIR/registry.token" --log-file "$DIR/$2.log" &
					until grep -qs 'clients are welcome' "$DIR/$2.log"; do sleep 0.2; done
				}
				teahouse-local certificate --dir "$DIR" gateway/gateway-2
				start teahouse-gateway gateway-2 %[1]s; second=$!
				%[2]s
				teahouse-bench swarm --addr "$CLIENTS,%[1]s" --db "$DB" --players 16 --pace 100ms --duration 45s --hurry --json "$DIR/swarm.json" & swarm=$!
				sleep 5
				%[3]s
				wait "$swarm"
				kill "$gateway" "$second" "$node1" "$node2" "$node3" "$registry"; wait`, freeAddress(t), c.before, c.fault))
			var sum report.Summary
			if err := json.Unmarshal([]byte(contents(filepath.Join(dir, "swarm.json"))), &sum); err != nil {
				t.Fatal(err)
			}
			if sum.Diverted == 0 || sum.Outages.Open > 0 || sum.HandsUnfinished > 0 {
				t.Errorf("the players of gateway-2 should have moved and played on:\n%s", out)
			}
		})
	}
}

// fastGateway builds a gateway whose wall clock is ten minutes fast, because a process cannot be given a clock of its own.
func fastGateway(t *testing.T) string {
	root, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		t.Fatal(err)
	}
	const read = "sec, nsec, mono := runtimeNow()\n"
	dir, original := t.TempDir(), filepath.Join(strings.TrimSpace(string(root)), "src", "time", "time.go")
	before, after, found := strings.Cut(contents(original), read)
	if !found {
		t.Fatalf("%s no longer has %q", original, read)
	}
	overlay, _ := json.Marshal(map[string]any{"Replace": map[string]string{original: filepath.Join(dir, "time.go")}})
	for name, text := range map[string]string{"time.go": before + read + "sec += 600\n" + after, "overlay.json": string(overlay)} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	compile(t, "../..", dir, "-overlay", filepath.Join(dir, "overlay.json"), "./gateway")
	return filepath.Join(dir, "gateway")
}
