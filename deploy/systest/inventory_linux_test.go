package systest

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/deploy/systest/internal/duel"
	"teahouse/deploy/systest/internal/rockets"
	"teahouse/node/host"
	"teahouse/pkg/admin"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
)

// TestInventoryGuide runs the code of guides/inventories.md on MariaDB, and audits the players' coins after faults. Package whole does
// that on SQLite.
func TestInventoryGuide(t *testing.T) {
	slow(t)
	t.Parallel()
	scriptExamples(t, "python3") // skips the test if python3 is missing
	dir := scriptExamples(t, "node")
	scripts := host.Scripts{Workers: 1, Timeout: 30 * time.Second}
	for _, command := range []string{"python3 '%s/duel.py'", "node '%s/duel.js'"} {
		scripts.Commands = []string{fmt.Sprintf(command, dir)}
		var out strings.Builder
		test := host.ScriptTest{Hands: 4, Seed: 1, Requests: []string{`{"buy": 4}`, `{"deck": [2, 3, 4]}`, `{"buy": 9}`, `{"deck": [1, 1, 2]}`, `"junk"`}}
		err := scripts.Test(t.Context(), test, &out)
		const want = `(?s)\{"cards":\[1,2,3,4\],"coins":1,"deck":\[2,3,4\]\}.*costs 9 coins.*three of your cards.*three of your cards.*duel: ok\n`
		if err != nil || !regexp.MustCompile(want).MatchString(out.String()) {
			t.Errorf("%s: %v\n%s", command, err, &out)
		}
	}

	if _, err := exec.LookPath("mariadbd"); err != nil {
		needMariaDB(t).Stop() // skips the test if the server is missing
	}
	queues := filepath.Join(t.TempDir(), "queues.json")
	must(t, os.WriteFile(queues, []byte(duel.Queues), 0o600))
	c := start(t, cluster.Config{Nodes: 3, Gateways: 2, Database: cluster.MariaDB, Scripts: scripts, Queues: queues})
	ctx, now := ready(t, c)
	crowd := duel.Start(t, 8, client.Config{Addr: now.Address, OpenTables: true})
	out, err := exec.CommandContext(ctx, "node", dir+"/duel-player.js", "http://"+now.Address).CombinedOutput()
	if err != nil || !regexp.MustCompile(`(?s)coins: 1, deck: \[ 2, 3, 4 \].*after the duel: .* coins: (3|6|9|12),`).Match(out) {
		t.Errorf("the guide's player: %v\n%s", err, out)
	}
	testInventoryOverHTTP(t, now)

	l := lossy{t, c, now.Data}
	playOn := func() {
		before := crowd.Rounds()
		eventually(t, "another round", func() bool { return crowd.Rounds() > before || t.Failed() })
	}
	for _, name := range []string{"node-1", "gateway-1", "database", "node-2"} {
		playOn()
		l.kill(name)
		time.Sleep(2 * time.Second)
		l.start(name)
		l.whole()
	}
	playOn()
	crowd.Audit(now.Database)
}

// TestInventoryHasOneHolder in package whole does the same for Go.
func TestScriptsHoldInventories(t *testing.T) {
	t.Parallel()
	scriptExamples(t, "python3") // skips the test if python3 is missing
	dir := scriptExamples(t, "node")
	must(t, os.WriteFile(dir+"/rockets.js", rockets.JavaScript, 0o600))
	must(t, os.WriteFile(dir+"/rockets.py", rockets.Python, 0o600))
	commands := []string{fmt.Sprintf("node '%s/rockets.js'", dir), fmt.Sprintf("python3 '%s/rockets.py'", dir)}
	ctx, now := ready(t, start(t, cluster.Config{Nodes: 1, Gateways: 1, Scripts: host.Scripts{Commands: commands, Workers: 1, Timeout: 30 * time.Second}}))
	backend := operate(t, now)
	for _, name := range []string{"rockets-js", "rockets-py"} {
		rockets.Check(ctx, t, func() *rockets.Player {
			guest, err := client.Dial(ctx, client.Config{Addr: now.Address})
			must(t, err)
			t.Cleanup(func() { guest.Close() })
			return rockets.NewPlayer(guest, backend, name)
		})
	}
}

// testInventoryOverHTTP lets a player and a backend change one inventory.
func testInventoryOverHTTP(t *testing.T, now cluster.State) {
	call := func(verb, url, token, body string, status int, want string) (reply struct{ Version string }) {
		t.Helper()
		req, err := http.NewRequestWithContext(t.Context(), verb, "http://"+url, strings.NewReader(body))
		must(t, err)
		req.Header.Set("Content-Type", "application/json")
		if token != "" {
			req.Header.Set("Authorization", "Bearer "+token)
		}
		resp, err := http.DefaultClient.Do(req)
		must(t, err)
		defer resp.Body.Close()
		text, err := io.ReadAll(resp.Body)
		must(t, err)
		if resp.StatusCode != status || !strings.Contains(string(text), want) {
			t.Fatalf("%s %s: %d %s, want %d with %s", verb, url, resp.StatusCode, text, status, want)
		}
		_ = json.Unmarshal(text, &reply) // only a backend's replies have a version
		return reply
	}
	const shop, moderator = "AAAABBBBCCCCDDDD1", "AAAABBBBCCCCDDDD2"
	addr, operator, _ := strings.Cut(strings.TrimPrefix(now.Dashboard(), "http://"), "/#token=")
	tokens := cluster.Keys(now.Data).Operators()
	must(t, os.WriteFile(tokens, fmt.Appendf(nil, "%s\nshop %s scope=inventories\n%s scope=moderation\n", contents(tokens), shop, moderator), 0o600))

	guest, err := client.Dial(t.Context(), client.Config{Addr: now.Address})
	must(t, err)
	defer guest.Close()
	own := now.Address + "/api/v1/inventory"
	stored := fmt.Sprintf("%s%splayers/%d/inventories/duel", addr, admin.Prefix, uint64(guest.Player()))
	write := func(version string) string {
		return fmt.Sprintf(`{"version": %q, "inventory": {"coins": 500, "cards": [1, 2, 3, 4], "deck": [1, 2, 3]}}`, version)
	}
	const purchase = `{"game": "duel", "json": "{\"buy\": 4}", "idempotencyKey": "first"}`

	stale := call("GET", stored, shop, "", 200, `{"inventory":{"cards":[1,2,3],"coins":5,"deck":[1,2,3]},"version":`).Version
	call("POST", own+"/change", guest.Token(), purchase, 200, `\"coins\":1,`)
	call("PUT", stored, shop, write(stale), 409, "INVENTORY_CHANGED")
	call("PUT", stored, shop, write(call("GET", stored, shop, "", 200, `"coins":1,`).Version), 200, `"coins":500`)
	call("POST", own+"/change", guest.Token(), purchase, 200, `\"coins\":500,`)
	call("POST", own+"/change", guest.Token(), strings.Replace(purchase, "first", "second", 1), 409, "not for sale")
	call("GET", own+"?game=duel", guest.Token(), "", 200, `\"coins\":500,`)
	call("GET", addr+admin.Prefix+"players/7/inventories/duel", shop, "", 404, "not known")
	call("GET", addr+admin.Prefix+"audit", operator, "", 200, "write the inventory of")

	for token, shown := range map[string]bool{operator: true, moderator: false} {
		reply := new(linkpb.ShowPlayerReply)
		must(t, admin.Client{Addr: addr, Token: token}.Ask(t.Context(), link.MethodPlayer, &linkpb.ShowPlayer{Player: uint64(guest.Player())}, reply))
		if strings.Contains(reply.Inventories["duel"], `"coins":500`) != shown {
			t.Errorf("admin player has the inventories %q, want them shown: %t", reply.Inventories, shown)
		}
	}
}
