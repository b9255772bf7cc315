package systest

import (
	"bytes"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/node/host"
	"teahouse/pkg/admin"
	"teahouse/pkg/admin/cli"
	"teahouse/pkg/admin/operator"
)

var recordTrace = flag.Bool("record-trace", false, "write the trace of the last release's libraries on a cluster of that release")

const programsDir = "testdata/programs"

// TestReleasedPrograms plays every kind of ending and seating on this build, with the npm client and the worker libraries of the last
// release. Their events and callback inputs, the webhooks and the fields of admin --json must be those that were recorded on the
// release, except as NAME.allow says.
func TestReleasedPrograms(t *testing.T) {
	slow(t)
	t.Parallel()
	r := lastRelease(t)
	file := filepath.Join(programsDir, r.name)
	if *recordTrace {
		traces := unpackPrograms(t, r).playOnRelease(t)
		must(t, os.WriteFile(file+".trace", []byte(strings.Join(traces["js"], "\n")+"\n"), 0o644))
	}
	recorded, err := os.ReadFile(file + ".trace")
	must(t, err)
	lines := strings.Split(strings.TrimSpace(string(recorded)), "\n")
	traces := unpackPrograms(t, r).playOnThisBuild(t, lines)
	for _, language := range []string{"js", "py"} {
		found := traceDifferences(lines, traces[language], contents(file+".allow"))
		if len(found) > 0 {
			t.Errorf("%s: if a difference is intended, add it to %s.allow below its reason:\n%s", language, file, strings.Join(found, "\n"))
		}
	}
}

// releasedPrograms is a directory with the test programs from programsDir and a release's client and worker libraries.
type releasedPrograms struct {
	release
	dir, log, queues string
	games, commands  []string
	backend          *tracedBackend
}

func unpackPrograms(t *testing.T, r release) releasedPrograms {
	needHistory(t, r.commit)
	modules, err := filepath.Abs("../../gateway/web/node_modules")
	must(t, err)
	if err := exec.Command("sh", "-c", `command -v node && command -v python3 && test -d "$0/ws"`, modules).Run(); err != nil {
		t.Skip("SKIPPED: released programs are NOT tested: they need Node.js, Python and npm ci in gateway/web")
	}
	dir := t.TempDir()
	p := releasedPrograms{release: r, dir: dir, log: filepath.Join(t.TempDir(), "calls"), queues: filepath.Join(dir, "queues.json")}
	p.backend = newTracedBackend(t)
	const library = "deploy/example/scripts/teahouse_worker.py"
	unpackCommit(t, r.commit, dir, "gateway/web/kit", library)
	must(t, os.Rename(filepath.Join(dir, library), filepath.Join(dir, filepath.Base(library))))
	must(t, os.Symlink(modules, filepath.Join(dir, "node_modules")))
	must(t, os.CopyFS(dir, os.DirFS(programsDir)))

	var queues []string
	for language, command := range map[string]string{"js": "node '%s/picks.mjs' %s '%s'", "py": "python3 '%s/picks.py' %s '%s'"} {
		for _, variant := range []string{"plain", "teams", "after"} {
			name := language + "-" + variant
			p.games = append(p.games, name)
			p.commands = append(p.commands, fmt.Sprintf(command, dir, name, p.log))
		}
		const once, open = `"hands": [1]`, `"open_seats": true`
		for name, keys := range map[string]string{
			"live": once, "party": once, "bots": once + `, "alone": true`, "match": once + `, "correspondence": true`, "move": open, "offer": open,
		} {
			queues = append(queues, fmt.Sprintf(`{"name": "%s-plain-%s", %s, "modes": [{"name": "%[1]s", "game": "%[1]s-plain", "max_seats": 2}]}`, language, name, keys))
		}
	}
	must(t, os.WriteFile(p.queues, fmt.Appendf(nil, `{"queues": [%s]}`, strings.Join(queues, ",")), 0o600))
	return p
}

func (p releasedPrograms) playOnThisBuild(t *testing.T, recorded []string) map[string][]string {
	scripts := host.Scripts{Workers: 1, Timeout: 30 * time.Second, Commands: p.commands}
	c := start(t, cluster.Config{Nodes: 1, BotPace: "none", Queues: p.queues, Scripts: scripts, Backend: p.backend.config})
	_, state := ready(t, c)
	links := operate(t, state)
	return p.backend.trace(t, p.play(t, c), recorded, func(args []string) ([]byte, error) {
		var out bytes.Buffer
		cmd := cli.New(func(context.Context) (admin.Cluster, error) { return links, nil })
		cmd.SetArgs(args)
		cmd.SetOut(&out)
		cmd.SetErr(io.Discard)
		err := cmd.ExecuteContext(t.Context())
		return out.Bytes(), err
	})
}

func (p releasedPrograms) playOnRelease(t *testing.T) map[string][]string {
	dir := t.TempDir() // build outside p.dir, because any change there makes the cluster reload the scripts
	p.build(t, dir, "./deploy/local")
	flags := []string{"--nodes", "1", "--bot-pace", "none", "--queues", p.queues, "--game-workers", "1", "--game-timeout", "30s"}
	for _, command := range p.commands {
		flags = append(flags, "--game", command)
	}
	flags = append(flags, "--webhook-url", p.backend.config.WebhookURL, "--backend-secret-file", p.backend.config.SecretFile)
	c, state := startEarlierBuild(t, dir, flags...)
	return p.backend.trace(t, p.play(t, c), nil, func(args []string) ([]byte, error) {
		return exec.Command(filepath.Join(dir, "local"), slices.Concat([]string{"admin", "--state", state}, args)...).Output()
	})
}

// play runs scenarios.mjs against the cluster.
func (p releasedPrograms) play(t *testing.T, c *cluster.Client) (traces []scenarioTrace) {
	ctx, state := ready(t, c)
	links := operate(t, state)
	backend := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var order operator.TableOrder
		err := json.NewDecoder(r.Body).Decode(&order)
		if err == nil {
			_, err = links.OpenTable(ctx, order)
		}
		if err != nil {
			t.Errorf("the backend's table: %v", err)
		}
	}))
	defer backend.Close()
	settings, err := json.Marshal(map[string]any{"url": "http://" + state.Address, "backend": backend.URL, "log": p.log, "games": p.games})
	must(t, err)
	scenarios := exec.CommandContext(ctx, "node", filepath.Join(p.dir, "scenarios.mjs"), string(settings))
	scenarios.Stderr = t.Output()
	out, err := scenarios.Output()
	must(t, err)
	must(t, json.Unmarshal(out, &traces))
	return traces
}

// traceDifferences compares two traces. Each paragraph of allowed starts with its reason as a comment, and then has recorded lines
// that are gone after "- ", and new lines after "+ ".
func traceDifferences(recorded, got []string, allowed string) (found []string) {
	traces := map[string][]string{"-": slices.Clone(recorded), "+": slices.Clone(got)}
	remove := func(sign, line string) bool {
		i := slices.Index(traces[sign], line)
		if i >= 0 {
			traces[sign] = slices.Delete(traces[sign], i, i+1)
		}
		return i >= 0
	}
	explained := false
	for entry := range strings.SplitSeq(allowed, "\n") {
		switch sign, line, _ := strings.Cut(entry, " "); {
		case entry == "" || sign == "#":
			explained = sign == "#"
		case !explained:
			found = append(found, "allowed without a reason: "+entry)
		case !remove(sign, line):
			found = append(found, "allowed, but not found: "+entry)
		}
	}
	before, after := slices.Clone(traces["-"]), slices.Clone(traces["+"])
	for _, line := range before {
		if !remove("+", line) {
			found = append(found, "- "+line)
		}
	}
	for _, line := range traces["+"] {
		found = append(found, "+ "+line)
	}
	for i := 0; found == nil && i < len(before); i++ {
		if before[i] != after[i] {
			found = append(found, "out of order: "+after[i])
		}
	}
	return found
}

func TestTraceDifferences(t *testing.T) {
	for _, c := range []struct{ got, allowed, want string }{
		{"a b", "", ""},
		{"a c", "", "- b,+ c"},
		{"a b b", "", "+ b"},
		{"b a", "", "out of order: b"},
		{"a c", "# why\n- b\n+ c\n", ""},
		{"a b", "# why\n+ c\n", "allowed, but not found: + c"},
		{"a", "# why\n\n- b\n", "allowed without a reason: - b,- b"},
	} {
		if found := strings.Join(traceDifferences([]string{"a", "b"}, strings.Fields(c.got), c.allowed), ","); found != c.want {
			t.Errorf("%+v: found %q", c, found)
		}
	}
}
