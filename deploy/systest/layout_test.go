// Package systest tests Teahouse as a whole: its layout, and clusters of real
// processes. Nothing imports it.
package systest

import (
	"fmt"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"teahouse/deploy/internal/checkout"
)

const module = "teahouse/"

// layers lists the directories of each program, and of pkg, from the bottom up. A directory imports only those before it; its tests
// may import any. A new package belongs in one of them.
var layers = map[string][]string{
	"pkg":     {"base", "game", "wire", "gomoku", "mahjong", "client", "cluster", "store", "process", "admin"},
	"node":    {"app", "relay", "runtime", "table", "shard", "coordinator", "load", "storage", "membership", "services", "settings", "host", "program"},
	"gateway": {"conn", "upstream", "relay", "session", "front", "fleet", "dashboard", "web", "edge"},
	"bench":   {"harness", "report", "games", "audit", "load", "chaos", "commands"},
}

// layer returns a package's top-level directory and its position in that directory's layers, or -1 if it is in none.
// A program's main package is above all its layers.
func layer(dir string) (top string, position int) {
	switch {
	case dir == "pkg/wire/wirepb": // generated, and imported by game
		dir = "pkg/base"
	case dir == "gateway/session/imagepb": // generated, and imported by relay
		dir = "gateway/conn"
	case under(dir, "pkg/gamecase"): // its path is documented
		dir = "pkg/game"
	}
	top, below, nested := strings.Cut(dir, "/")
	if !nested {
		return top, len(layers[top])
	}
	name, _, _ := strings.Cut(below, "/")
	return top, slices.Index(layers[top], name)
}

// Why a test and not a review: each of these arrows once turned around makes
// the next one easy, and the roles can no longer be built, tested or replaced
// alone.
var directions = []struct {
	from   string   // a folder and all below it
	exempt []string // folders below it that are not bound
	never  []string // what it must not import
	except []string // …but may
	tests  bool     // whether test files are bound too
	why    string
}{
	{from: "pkg", never: []string{"gateway", "node", "bench", "deploy"}, tests: true,
		why: "pkg serves every role and knows none"},
	{from: "pkg/game", exempt: []string{"pkg/game/fair", "pkg/game/gamepipe"}, tests: true,
		never: []string{""}, except: []string{"pkg/game", "pkg/wire/wirepb", "pkg/base", "pkg/gamecase"},
		why: "what games are written with knows no game and no cluster"},
	{from: "deploy/cluster", never: []string{"deploy/internal/playground"},
		why: "an author's production node links this package, and the playground reveals hidden state"},
	{from: "pkg/mahjong", never: []string{"registry", "pkg/cluster/link", "pkg/cluster/raftgroup", "pkg/client"}, tests: true,
		why: "rules are pure"},
	{from: "pkg/gomoku", never: []string{"registry", "pkg"}, except: []string{"pkg/game", "pkg/gomoku", "pkg/wire"}, tests: true,
		why: "rules are pure, and no game knows another"},
	{from: "pkg/mahjong/bot", never: []string{"registry", "pkg/cluster/link", "pkg/cluster/raftgroup", "pkg/client", "pkg/wire"}, tests: true,
		why: "a player made of code sees a view and nothing else"},
	{from: "pkg/cluster/ring", never: []string{"registry", "pkg/cluster/link", "pkg/cluster/raftgroup"},
		why: "the ring is pure"},
	{from: "pkg/cluster/raftgroup/raftstore", never: []string{"pkg/cluster/raftgroup", "pkg/cluster/peer"}, except: []string{"pkg/cluster/raftgroup/internal"}, tests: true,
		why: "a disk knows no network"},
	{from: "pkg/cluster/raftgroup/transport", never: []string{"pkg/cluster/raftgroup"}, except: []string{"pkg/cluster/raftgroup/internal"}, tests: true,
		why: "connections know no disk and no group"},
	{from: "pkg/cluster/raftgroup/failover", never: []string{"pkg/cluster/raftgroup"}, except: []string{"pkg/cluster/raftgroup/transport"},
		why: "who leads next is found by asking"},
	{from: "", exempt: []string{"bench", "deploy"}, never: []string{"pkg/cluster/simnet"},
		why: "only tests and tools simulate a network"},
	{from: "gateway", never: []string{"node", "bench", "deploy", "pkg/process/daemon"},
		why: "roles meet in wire, link and registry only"},
	{from: "node", never: []string{"gateway", "bench", "deploy", "pkg/process/daemon"},
		why: "roles meet in wire, link and registry only"},
	{from: "registry", never: []string{"gateway", "node", "bench", "deploy"}, tests: true,
		why: "the registry serves every role and knows none"},
	{from: "node/table", never: []string{"pkg/mahjong", "pkg/cluster/link", "pkg/cluster/raftgroup", "pkg/store/gormstore", "node"},
		except: []string{"node/table", "pkg/cluster/link/linkpb"},
		why:    "the table is pure and not mahjong-shaped"},
	{from: "node/table/movecodec", never: []string{""}, except: []string{"node/table/tablepb", "pkg/wire/flat", "pkg/wire/wirepb"},
		why: "pure packages import it, so it knows only messages and their encoding"},
	{from: "node/coordinator/match", never: []string{"pkg/cluster/link", "pkg/cluster/raftgroup", "node"}, except: []string{"node/coordinator/match"},
		why: "the matcher is pure"},
	{from: "node/coordinator/placement", never: []string{""}, tests: true,
		why: "the planner is pure"},
	{from: "node/shard/state", never: []string{"pkg/cluster/link", "pkg/cluster/raftgroup", "node"}, except: []string{"node/table", "pkg/cluster/link/linkpb"},
		why: "a state is pure, and knows no leader"},
	{from: "node/coordinator/state", never: []string{"pkg/cluster/link", "pkg/cluster/raftgroup", "node"}, except: []string{"node/coordinator/state/internal", "node/coordinator/coordpb", "node/table/creation", "node/coordinator/ledger", "node/table/policy", "node/coordinator/match", "node/coordinator/placement", "pkg/cluster/link/linkpb"},
		why: "a state is pure, and knows no leader"},
	{from: "node/coordinator/state/internal", never: []string{"node/coordinator/state/internal/players"},
		why: "the other parts know players only by id, so only State changes a player's bindings"},
	{from: "node/table/creation", never: []string{""}, except: []string{"pkg/cluster/link/linkpb"},
		why: "pure packages import it, so it knows only the message"},
	{from: "node/membership/hosting", never: []string{"node/membership"}, except: []string{"node/membership/bootstrap", "node/membership/roster"},
		why: "the other parts build on the replicas"},
	{from: "node/membership/admission", never: []string{"node/membership/handover", "node/membership/stopping", "node/membership/survey"},
		why: "joining knows nothing of leading and stopping"},
	{from: "node/services", never: []string{"node/membership"},
		why: "only host connects a service to the node's membership"},
	{from: "node/runtime/leader", never: []string{"node"},
		why: "the runtime knows none of those who run on it"},
	{from: "node/shard", never: []string{"pkg/mahjong", "pkg/store/gormstore", "registry"},
		why: "only host chooses technologies"},
	{from: "node/coordinator", never: []string{"pkg/mahjong", "pkg/store/gormstore", "registry", "node/shard", "node/table"},
		except: []string{"node/table/creation", "node/table/policy"},
		why:    "only host chooses technologies"},
	{from: "pkg/client/engine", never: []string{""}, except: []string{"pkg/game", "pkg/wire"},
		why: "what a client decides by is pure"},
	{from: "pkg/base/panics", never: []string{""}, tests: true,
		why: "everybody may import it, pure packages too"},
	{from: "gateway/upstream/route", never: []string{"registry", "gateway"}, except: []string{"gateway/upstream/route"},
		why: "the routing snapshot is pure"},
	{from: "gateway/conn/websocket", never: []string{"registry", "gateway"}, except: []string{"gateway/conn/websocket"},
		why: "framing is pure, and knows no session"},
	{from: "gateway/conn/engine", never: []string{""}, except: []string{"pkg/base/rawio"}, tests: true,
		why: "loops move bytes, whatever they mean"},
	{from: "gateway/edge/handover", never: []string{"registry", "gateway", "pkg"}, except: []string{"gateway/edge/handover", "gateway/session/imagepb", "pkg/cluster/link/linkpb"},
		why: "a hot restart passes messages, and knows neither sessions nor links"},
	{from: "gateway/conn/limit", never: []string{""},
		why: "bounds are pure"},
	{from: "gateway/session", never: []string{"registry"},
		why: "only edge chooses technologies"},
	{from: "gateway/front/httpapi", never: []string{"registry", "gateway"}, except: []string{"gateway/session", "gateway/conn/websocket", "gateway/conn/access", "gateway/conn/availability", "gateway/front/cors", "gateway/conn/slowlink"},
		why: "HTTP is one way to speak to a gateway, and knows nothing of the others"},
	{from: "pkg/admin", never: []string{"registry", "pkg/client"},
		why: "operators are no clients"},
	{from: "bench/games/play/screen", never: []string{""}, except: []string{"bench/games/handname", "bench/games/play/seat", "pkg"},
		why: "screens are pure: news go in, wishes come out"},
	{from: "bench/games/play/seat", never: []string{""}, except: []string{"pkg"},
		why: "what a player knows follows from what he is told"},
	{from: "", exempt: []string{"bench", "deploy"}, never: []string{"deploy/cluster"},
		why: "only bench, the local cluster and tests start clusters"},
}

func under(path, dir string) bool {
	return dir == "" || path == dir || strings.HasPrefix(path, dir+"/")
}

// violations reads every .go file below root, so that a result is never
// answered from the test cache after a change.
func violations(t *testing.T, root string) []string {
	t.Helper()
	var found []string
	for _, path := range checkout.Files(t, root, ".go") {
		file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(root, path), nil, parser.ImportsOnly)
		if err != nil {
			t.Fatal(err)
		}
		dir := filepath.ToSlash(filepath.Dir(path))
		top, position := layer(dir)
		if layers[top] != nil && position < 0 {
			found = append(found, fmt.Sprintf("%s is in none of the layers of %s", path, top))
			continue
		}
		isTest := strings.HasSuffix(path, "_test.go")
		for _, spec := range file.Imports {
			imported, local := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), module)
			if !local {
				continue
			}
			if otherTop, other := layer(imported); otherTop == top && layers[top] != nil && other > position && !isTest {
				found = append(found, fmt.Sprintf("%s imports %s: a layer imports only those below it", path, imported))
			}
			for _, d := range directions {
				if !under(dir, d.from) || imported == dir ||
					isTest && !d.tests ||
					slices.ContainsFunc(d.exempt, func(m string) bool { return under(dir, m) }) {
					continue
				}
				bad := slices.ContainsFunc(d.never, func(n string) bool { return under(imported, n) })
				allowed := slices.ContainsFunc(d.except, func(e string) bool { return under(imported, e) })
				if bad && !allowed {
					found = append(found, fmt.Sprintf("%s imports %s: %s", path, imported, d.why))
				}
			}
		}
	}
	return found
}

func TestImportDirections(t *testing.T) {
	for _, v := range violations(t, "../..") {
		t.Error(v)
	}
}

func TestImportDirectionsCanFail(t *testing.T) {
	found := violations(t, "testdata/turned")
	planted := []string{
		"node/host/host.go imports gateway/edge",
		"node/runtime/duty/duty.go imports node/table",
		"node/stray/stray.go is in none of the layers",
		"pkg/cluster/ring/ring.go imports node/table",
	}
	if len(found) != len(planted) {
		t.Fatalf("planted violations: found %d, want %d: %q", len(found), len(planted), found)
	}
	for i, want := range planted {
		if !strings.HasPrefix(found[i], want) {
			t.Errorf("violation %d is %q, want %q…", i, found[i], want)
		}
	}
}

func TestTopLevel(t *testing.T) {
	tracked := checkout.Tracked("../..")
	if tracked == nil {
		t.Skip("no git history that tells the project's files from a user's")
	}
	for _, file := range tracked {
		if first, _, _ := strings.Cut(file, "/"); !strings.HasPrefix(first, ".") && !slices.Contains(checkout.TopLevel, first) {
			t.Errorf("%s does not belong at the top level", file)
		}
	}
}
