package systest

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// judgeAPI runs the Go API compatibility check (go-api.sh) on an apidiff report, and returns the allow-list lines that it asks for.
func judgeAPI(t *testing.T, allow, report string) (asked []string, passed bool) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "allow")
	if err := os.WriteFile(file, []byte(contents("../tools/compatible.allow")+allow), 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command("bash", "deploy/tools/go-api.sh", file)
	cmd.Dir, cmd.Stdin = "../..", strings.NewReader(report)
	out, err := cmd.CombinedOutput()
	return regexp.MustCompile(`(?m)^(name|change) .*# REASON$`).FindAllString(string(out), -1), err == nil
}

func TestNewExportedNamesNeedAReason(t *testing.T) {
	slow(t)
	const report = `Incompatible changes:
- ./pkg/game.Game.Extra: added
Compatible changes:
- ./bench.Helper: added
- ./node/shard.(*Shard).Extra: added
- ./node/shard.Config.Extra: added
- ./node/shard.New: changed from func to var
- ./pkg/client.Extra: added
- ./pkg/client/engine.Extra: added
- ./pkg/link/linkpb.(*CreateTable).GetSeats: added
- ./pkg/link/linkpb.CreateTable.Seats: added
- ./pkg/link/linkpb.NotGenerated: added
- package teahouse/deploy/systest: added
- package teahouse/gateway/web/node_modules/some/golang: added
- package teahouse/pkg/ring: added
`
	want := []string{
		"change ./pkg/game.Game.Extra: added # REASON",
		"name node/shard.Config.Extra # REASON",
		"name node/shard.Shard.Extra # REASON",
		"name pkg/client/engine.Extra # REASON",
		"name pkg/link/linkpb.NotGenerated # REASON",
		"name pkg/ring # REASON",
	}
	if asked, passed := judgeAPI(t, "", report); passed || !slices.Equal(asked, want) {
		t.Fatalf("passed %t, and asked for %q", passed, asked)
	}
	lines := strings.Join(want, "\n")
	for reason, wantPassed := range map[string]bool{" # the host needs it": true, " # REASON": false, " #": false, "": false} {
		if _, passed := judgeAPI(t, strings.ReplaceAll(lines, " # REASON", reason), report); passed != wantPassed {
			t.Errorf("with the reason %q: passed %t", reason, passed)
		}
	}
	if _, passed := judgeAPI(t, "", ""); !passed {
		t.Error("an unchanged API fails")
	}
}
