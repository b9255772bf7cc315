package systest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"teahouse/deploy/cluster"
	"teahouse/node/services/backend"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/process/daemon"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// TestDumpsOfDifferentAges restores two backups, one of them twice, and a dump in SQL into MariaDB, under a gateway that keeps running.
// After each restore, the receiver in the manual must have the cluster's results.
func TestDumpsOfDifferentAges(t *testing.T) {
	slow(t)
	t.Parallel()
	r := newDumping(t, cluster.Config{Nodes: 1})
	ada, gus, ivy, spectator := r.player("Ada", "a long secret"), r.player("Gus", ""), r.player("Ivy", ""), r.player("Sam", "")
	early, flipped, ivys := r.start(ada, gus), r.start(ada, gus), r.start(ada, ivy)
	r.finish(early)
	r.play(flipped, 2)
	older := r.dumpAsSQL()

	between, straddling := r.start(ada, gus), r.start(ada, gus)
	r.finish(between)
	newer := r.dump()

	r.finish(flipped)
	late, vanished := r.start(ada, gus), r.start(ada, gus)
	r.finish(late)
	account := `{"name": "Ivy", "password": "another long secret"}`
	r.post("register", account, ivy.Token())
	ivy.Close()
	winner := slices.Index(r.result(ada, flipped).Places, 1)
	r.agree()

	r.restore(newer)
	if got := r.post("resume", "{}", ""); got.Player != fmt.Sprint(uint64(ivy.Player())) || !got.Guest {
		t.Errorf("the saved login of an account from after the dump continues as %+v", got)
	}
	if got := r.post("register", account, ""); got.Player != fmt.Sprint(uint64(ivy.Player())) || got.Guest {
		t.Errorf("registering again gives %+v", got)
	}
	ivy.cfg.Password = "another long secret"
	r.login(ivy)
	r.visit(ivy, ivys, func(*client.Table, *wirepb.TableView) {})
	r.wantLost(gus, late, vanished)
	r.wantFound(flipped, spectator)
	r.resign(flipped, flipped.players[winner])
	if places := r.result(ada, flipped).Places; places[winner] == 1 {
		t.Fatalf("the match has ended with the places %v again", places)
	}
	r.agree()
	renewed := r.dump()
	r.finish(r.start(ada, gus))
	r.agree()

	r.restore(renewed)
	r.finish(straddling)
	r.finish(r.start(ada, gus))
	r.agree()

	r.restore(older)
	r.wantLost(gus, between, straddling)
	r.wantFound(flipped, spectator)
	r.finish(flipped)
	r.finish(r.start(ada, gus))
	r.agree()

	r.restore(newer) // restoring the newer dump brings a lost result back
	r.finish(straddling)
	r.agree()
	if got := r.result(gus, between); got.Ending != wirepb.Ending_ENDING_PLAYED {
		t.Errorf("a match that ended before the newer dump is listed as %v", got)
	}
	if out := r.admin("delete-account", fmt.Sprint(uint64(ada.Player()))); !strings.Contains(out, "deleted") || r.result(gus, flipped).Ending != wirepb.Ending_ENDING_RESIGNATION {
		t.Errorf("repeating a deletion: %s", out)
	}
	r.agree()
}

// dumping is a cluster on MariaDB with a webhook receiver.
type dumping struct {
	*restoring
	db      *daemon.MariaDB
	browser *http.Client

	newestTables map[game.GroupID]uint64 // by shard, since each numbers its own tables
	newestPlayer uint64

	mu       sync.Mutex
	events   map[string]json.RawMessage // the first body of each webhook-id
	restores int

	deliveries [][2]any // the webhook-id and body of every request
}

func newDumping(t *testing.T, cfg cluster.Config) *dumping {
	r := &dumping{db: needMariaDB(t), newestTables: make(map[game.GroupID]uint64), events: make(map[string]json.RawMessage)}
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, req *http.Request) {
		body, err := io.ReadAll(req.Body)
		r.mu.Lock()
		defer r.mu.Unlock()
		if err != nil {
			return
		}
		id := req.Header.Get("Webhook-Id")
		r.deliveries = append(r.deliveries, [2]any{id, json.RawMessage(body)})
		if r.events[id] == nil {
			r.events[id] = body
		}
	}))
	t.Cleanup(receiver.Close)
	secret := filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(secret, []byte("whsec_"+strings.Repeat("A", 44)), 0o600); err != nil {
		t.Fatal(err)
	}
	cfg.Data, cfg.Database, cfg.Backend = t.TempDir(), r.db.DSN("teahouse"), backend.Config{SecretFile: secret, WebhookURL: receiver.URL}
	r.restoring = newRestoring(t, cfg)
	jar, _ := cookiejar.New(nil)
	r.browser = &http.Client{Jar: jar, Transport: &http.Transport{DisableKeepAlives: true}}
	return r
}

// start opens a match, whose id must be new.
func (r *dumping) start(players ...*correspondent) *pairing {
	r.Helper()
	m := r.open("gomoku", 1, players...)
	id := game.TableID(m.id)
	if newest := r.newestTables[id.Shard()]; id.Seq() <= newest {
		r.Errorf("table %v follows number %d", id, newest)
	}
	r.newestTables[id.Shard()] = id.Seq()
	return m
}

func (r *dumping) run(input []byte, program string, args ...string) []byte {
	r.Helper()
	var errors bytes.Buffer
	cmd := exec.CommandContext(r.ctx, program, args...)
	cmd.Stdin, cmd.Stderr = bytes.NewReader(input), &errors
	out, err := cmd.Output()
	if err != nil {
		r.Fatalf("%s: %v\n%s", program, err, &errors)
	}
	return out
}

type dump struct {
	path  string
	ended time.Time
}

func (r *dumping) dump() dump {
	r.awaitCheckpoints()
	dir := filepath.Join(r.TempDir(), "backups")
	r.backUp(dir)
	return dump{dir, time.Now()}
}

// dumpAsSQL is the nightly backup of release 0.9.0.
func (r *dumping) dumpAsSQL() dump {
	r.awaitCheckpoints()
	file := filepath.Join(r.TempDir(), "1.sql")
	r.run(nil, "mariadb-dump", "--no-defaults", "--socket", r.db.Socket(), "--user=root", "--single-transaction", "--no-tablespaces", "--skip-add-locks",
		"--hex-blob", "--result-file="+file, "teahouse")
	return dump{file, time.Now()}
}

// stop signals a process and waits for its end.
func (r *restoring) stop(name string, signal syscall.Signal) {
	r.must(r.Kill(r.ctx, name, signal))
	eventually(r.T, "the end of "+name, func() bool {
		now, err := r.State(r.ctx)
		return err == nil && !slices.ContainsFunc(now.Processes, func(p cluster.Process) bool { return p.Name == name && p.Runs() })
	})
}

// restore follows the manual, and waits for the backend's event.
func (r *dumping) restore(d dump, flags ...string) {
	r.Helper()
	r.newestPlayer = uint64(r.player("Last", "").Player())
	now, err := r.State(r.ctx)
	r.must(err)
	nodes := slices.DeleteFunc(now.Processes, func(p cluster.Process) bool { return p.Role != "node" })
	for _, node := range nodes {
		if node.Runs() {
			r.stop(node.Name, syscall.SIGKILL)
		}
	}
	args := []string{"restore", d.path, "--replace", "--db", r.db.DSN("teahouse"), "--data", filepath.Join(r.state.Data, nodes[0].Name)}
	r.node(append(args, flags...)...)
	for _, node := range nodes[1:] {
		r.node("restore", "--only", "data", "--replace", "--data", filepath.Join(r.state.Data, node.Name))
	}
	var starting errgroup.Group
	for _, node := range nodes {
		starting.Go(func() error { return r.Start(r.ctx, node.Name) })
	}
	r.must(starting.Wait())
	r.must(r.AwaitHealthy(r.ctx))
	r.ctx, r.state = ready(r.T, r.Client) // the node has new ports
	if next := uint64(r.player("Next", "").Player()); next <= r.newestPlayer {
		r.Errorf("player %d follows %d", next, r.newestPlayer)
	}

	r.restores++
	var times []time.Time
	eventually(r.T, "the event of the restore", func() bool {
		r.mu.Lock()
		defer r.mu.Unlock()
		times = nil
		for _, id := range slices.Sorted(maps.Keys(r.events)) {
			var e struct {
				Type string
				Data struct {
					To time.Time `json:"restored_to"`
				}
			}
			if r.must(json.Unmarshal(r.events[id], &e)); e.Type == store.ClusterRestored {
				times = append(times, e.Data.To)
			}
		}
		return len(times) >= r.restores
	})
	if to := times[len(times)-1]; len(times) != r.restores || to.After(d.ended) || to.Before(d.ended.Add(-patience)) {
		r.Errorf("restore %d, of a dump of %v, has brought the events to %v", r.restores, d.ended, times)
	}
	eventually(r.T, "the restored matches", func() bool { return !strings.Contains(r.admin("members"), "restor") })
}

// receive passes all webhook deliveries to the manual's example receiver, and returns the output of a script that can use its events.
func (r *dumping) receive(script string) []byte {
	r.Helper()
	code, err := os.ReadFile("../example/studio/receiver.py")
	r.must(err)
	receiver := string(code) + `
import json, sys
events = {}
for id, event in reversed(json.load(sys.stdin) or []):
    store(events, id, event)
`
	r.mu.Lock()
	deliveries, err := json.Marshal(r.deliveries)
	r.mu.Unlock()
	r.must(err)
	return r.run(deliveries, "python3", "-c", receiver+script)
}

func (r *dumping) value(query string) string {
	v, err := r.db.Value(r.ctx, query)
	r.must(err)
	return v
}

// agree waits until all webhooks are delivered, and checks that the manual's example receiver has the same results as the database.
func (r *dumping) agree() {
	r.Helper()
	const script = `
for (table, hand), e in results(events).items():
    print(table, hand, ",".join(str(s["score"]) for s in e["data"].get("seats", [])) or "void")
`
	const stored = `SELECT GROUP_CONCAT(line SEPARATOR '\n') FROM (
		SELECT CONCAT(table_id, ' ', h.n, ' ', GROUP_CONCAT(score ORDER BY seat)) AS line
		FROM teahouse.settlements JOIN teahouse.scores ON settlement_id = id, (SELECT 0 AS n UNION SELECT 1) h GROUP BY table_id, h.n
		UNION ALL SELECT CONCAT(table_id, ' 0 void') FROM teahouse.voided_tables) AS results`
	var want string
	eventually(r.T, "the deliveries", func() bool {
		want = r.value(stored)
		return r.value("SELECT COUNT(*) FROM teahouse.webhooks WHERE state = 0") == "0" && r.value(stored) == want
	})
	lines := func(text string) []string { return slices.Sorted(strings.SplitSeq(strings.TrimSpace(text), "\n")) }
	if got := lines(string(r.receive(script))); !slices.Equal(got, lines(want)) {
		r.Fatalf("after %d restores the receiver has\n%q\nand the cluster\n%q", r.restores, got, lines(want))
	}
}

// post calls a login route as a browser does.
func (r *dumping) post(route, body, token string) (login struct {
	Player string
	Guest  bool
}) {
	r.Helper()
	req, err := http.NewRequestWithContext(r.ctx, http.MethodPost, "http://"+r.state.Address+"/api/v1/auth/"+route, strings.NewReader(body))
	r.must(err)
	req.Header.Set("Content-Type", "application/json")
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	resp, err := r.browser.Do(req)
	r.must(err)
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	if r.must(err); resp.StatusCode != http.StatusOK {
		r.Fatalf("%s: %s", route, text)
	}
	r.must(json.Unmarshal(text, &login))
	return login
}

// wantLost checks that a player and the backend get an explanation for matches from after the dump.
func (r *dumping) wantLost(p *correspondent, matches ...*pairing) {
	r.Helper()
	for _, m := range matches {
		if got := r.result(p, m); got.Ending != wirepb.Ending_ENDING_VOIDED || !strings.Contains(got.Reason, "restored") || len(got.Seats) != 2 {
			r.Errorf("a lost match is listed as %v", got)
		}
	}
	unwitnessed := game.TableID(matches[0].id + 1<<50)
	if _, err := p.OpenMatch(r.ctx, uint64(unwitnessed)); game.CodeOf(err, 0) != wirepb.Code_TABLE_GONE || !strings.Contains(err.Error(), "restored") {
		r.Errorf("opening a match that no gateway remembers: %v", err)
	}
	if _, err := p.Attach(r.ctx, unwitnessed); game.CodeOf(err, 0) != wirepb.Code_TABLE_GONE || !strings.Contains(err.Error(), "restored") {
		r.Errorf("attaching to it: %v", err)
	}
	if read, err := operate(r.T, r.state).ReadTable(r.ctx, unwitnessed); !strings.Contains(string(read), `"lost"`) {
		r.Errorf("the backend reads it as %s, %v", read, err)
	}
}

// wantFound checks that a restored match can be searched and watched by its id.
func (r *dumping) wantFound(m *pairing, spectator *correspondent) {
	r.Helper()
	if out := r.admin("search", fmt.Sprint(m.id)); !strings.Contains(out, "Ada") || !strings.Contains(out, "Gus") {
		r.Errorf("the search for a restored match finds:\n%s", out)
	}
	var shown wirepb.WatchReply
	if err := spectator.Repeat(r.ctx, "table.watch", game.TableID(m.id), &wirepb.WatchRequest{}, &shown); err != nil || shown.Watched.GetTable() != m.id {
		r.Errorf("watching a restored match: %v, %v", &shown, err)
	}
	r.must(spectator.Repeat(r.ctx, "table.cheer", game.TableID(m.id), &wirepb.TalkRequest{Emote: 1, Key: uint64(time.Now().UnixNano())}, new(wirepb.TalkReply)))
}

// resign attaches by the id of the match, not of its table, and resigns.
func (r *dumping) resign(m *pairing, p *correspondent) {
	r.Helper()
	table, err := p.Attach(r.ctx, game.TableID(m.id))
	r.must(err)
	defer table.Detach()
	if e, err := table.Receive(r.ctx); err != nil || e.View.GetRestoredUnixMs() == 0 {
		r.Fatalf("attaching by the match's id: %v, %v", e.View, err)
	}
	_, err = table.Resign(r.ctx)
	r.must(err)
}
