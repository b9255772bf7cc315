package systest

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/wire/wirepb"
)

// TestRenewed: all node disks are lost, and only the database survives. New nodes bootstrap the cluster again while the gateway keeps
// running. Players keep their identities, and no ID is reused.
func TestRenewed(t *testing.T) {
	t.Parallel()
	slow(t)
	dir := t.TempDir()
	cfg := cluster.Config{Nodes: 3, Data: filepath.Join(dir, "data"), State: filepath.Join(dir, "state.json"), Listen: "127.0.0.1:0"}
	running := start(t, cfg)
	state, err := running.State(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	addr := state.Address
	dial := func(c client.Config) *client.Client {
		t.Helper()
		one, err := client.Dial(t.Context(), c)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { one.Close() })
		return one
	}

	account := dial(client.Config{Addr: addr, Name: "Ada", Password: "a long secret", Register: true})
	guest := dial(client.Config{Addr: addr, Name: "Gus"})
	newest, token := max(account.Player(), guest.Player()), guest.Token()
	id, err := guest.Join(t.Context(), &wirepb.JoinRequest{Queue: "practice", Mode: "gomoku"})
	if err != nil {
		t.Fatal(id, err)
	}
	before, err := guest.WaitMatched(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	account.Close()
	guest.Close()
	nodes := []string{"node-1", "node-2", "node-3"}
	for _, node := range append(nodes, nodes...) { // raise the Raft terms that the gateway knows above those of a new cluster
		if err := errors.Join(running.Kill(t.Context(), node, syscall.SIGKILL), running.Start(t.Context(), node)); err != nil {
			t.Fatal(err)
		}
		if err := running.AwaitHealthy(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	for _, node := range nodes {
		if err := running.Kill(t.Context(), node, syscall.SIGKILL); err != nil {
			t.Fatal(err)
		}
	}

	store, err := gormstore.Open(t.Context(), gormstore.Config{DSN: "sqlite:" + filepath.Join(cfg.Data, "teahouse.db")})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := store.History.Renew(t.Context(), time.Now()); err != nil {
		t.Fatal(err)
	}
	if err := store.Close(); err != nil {
		t.Fatal(err)
	}
	for _, node := range nodes {
		if err := os.Rename(filepath.Join(cfg.Data, node), filepath.Join(dir, node)); err != nil {
			t.Fatal(err)
		}
	}

	if err := running.Start(t.Context(), "all"); err != nil {
		t.Fatal(err)
	}
	if err := running.AwaitHealthy(t.Context()); err != nil {
		t.Fatal(err)
	}
	if again := dial(client.Config{Addr: addr, Name: "Ada", Password: "a long secret"}); again.Player() != account.Player() {
		t.Errorf("the account was player %v, and is %v", account.Player(), again.Player())
	}
	guest = dial(client.Config{Addr: addr, Token: token})
	if fresh := dial(client.Config{Addr: addr, Name: "New"}); fresh.Player() <= newest {
		t.Errorf("a new guest is player %v, though %v was there before", fresh.Player(), newest)
	}
	if _, err := guest.Join(t.Context(), &wirepb.JoinRequest{Queue: "practice", Mode: "gomoku"}); err != nil {
		t.Fatal(err)
	}
	if after, err := guest.WaitMatched(t.Context()); err != nil || after.Shard() == before.Shard() && after <= before {
		t.Errorf("a new table is %v, and one of before was %v: %v", after, before, err)
	}

	// A disk from before the renewal is rejected, because its history differs.
	if err := running.Kill(t.Context(), "node-1", syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	if err := os.RemoveAll(filepath.Join(cfg.Data, "node-1")); err != nil {
		t.Fatal(err)
	}
	if err := os.Rename(filepath.Join(dir, "node-1"), filepath.Join(cfg.Data, "node-1")); err != nil {
		t.Fatal(err)
	}
	if err := running.Start(t.Context(), "node-1"); err == nil || !strings.Contains(err.Error(), "before the cluster was recreated") {
		t.Errorf("a node with a disk of before starts with %v", err)
	}
}

// TestARestoreKeepsTheSafeguards restores the cluster from its database twice, onto nodes that support a higher cluster level. The
// level, the admission mode and revoked certificates must carry over. `database renew` is refused while a node runs.
func TestARestoreKeepsTheSafeguards(t *testing.T) {
	slow(t)
	t.Parallel()
	data := t.TempDir()
	dsn := "sqlite:" + filepath.Join(data, "teahouse.db")
	renew := []string{"database", "renew", "--db", dsn, "--all-nodes-have-ended"}
	r := newRestoring(t, cluster.Config{Nodes: 1, Data: data, MaxLevels: map[string]uint32{"node-1": versions.BaseLevel}})
	store, err := gormstore.Open(r.ctx, gormstore.Config{DSN: dsn})
	r.must(err)
	defer store.Close()
	r.must(operate(t, r.state).Revoke(r.ctx, "a1", time.Now().Add(time.Hour)))
	r.must(store.Carryover.SaveCarryover(r.ctx, gormstore.Carryover{Level: versions.BaseLevel, Revoked: map[string]int64{"expired": 1}}))
	out, err := exec.CommandContext(r.ctx, alias(t, nodeProgram), renew...).CombinedOutput()
	if err == nil || !strings.Contains(string(out), "a node is still running") {
		t.Fatalf("renewing under a running node: %v\n%s", err, out)
	}

	for _, mode := range []string{"manual", "open"} {
		manual := mode == "manual"
		r.admin("weigh", "node-1", "7")
		r.admin("admission", mode)
		eventually(t, "the saved settings", func() bool {
			saved, err := store.Carryover.Carryover(r.ctx)
			return err == nil && saved.ManualAdmission == manual && saved.Revoked["a1"] != 0
		})
		if manual {
			r.must(r.Stop(r.ctx))
			r.node(renew...)
		} else { // renew under a running node, as if the check for running nodes had missed it
			_, err := store.History.Renew(r.ctx, time.Now())
			r.must(err)
			eventually(t, "the node's alarm", func() bool {
				return strings.Contains(r.state.Statuses(r.ctx)["node-1"].DatabaseBehind, "was renewed")
			})
			r.must(r.Stop(r.ctx))
		}
		lost, _ := filepath.Glob(filepath.Join(data, "node*")) // includes nodes.json
		for _, path := range lost {
			r.must(os.RemoveAll(path))
		}
		r = newRestoring(t, cluster.Config{Nodes: 1, Data: data})
		now := new(linkpb.NodesReply)
		r.must(operate(t, r.state).Ask(r.ctx, link.MethodNodes, new(linkpb.Nodes), now))
		if now.Manual != manual || now.Members.Members[0].Weight != 7 || now.Members.Level != versions.BaseLevel || !slices.Equal(link.Revoked(now.Members), []string{"a1"}) {
			t.Errorf("restored with admission %s: %v", mode, now)
		}
	}
}

// TestARestoreKeepsWhatWasStored: the queues, a pause of the matches, a challenge's link and a guest's ticket outlive all disks, although
// the new nodes have a queue file.
func TestARestoreKeepsWhatWasStored(t *testing.T) {
	slow(t)
	t.Parallel()
	data, files := t.TempDir(), t.TempDir()
	queues := func(name string) string {
		file := filepath.Join(files, name+".json")
		must(t, os.WriteFile(file, []byte(`{"queues": [{"name": "`+name+`", "correspondence": true, "modes": [{"name": "gomoku", "game": "gomoku"}]}]}`), 0o600))
		return file
	}
	cfg := cluster.Config{Nodes: 1, Data: data, Queues: queues("shipped")}
	r := newRestoring(t, cfg)
	r.admin("queues", "set", queues("league"))
	r.admin("matches", "pause")
	ann, gus := r.player("Ann", "a long enough password"), r.player("Gus", "")
	sent, err := ann.SendChallenge(r.ctx, &wirepb.ChallengeSendRequest{Play: &wirepb.RoomPlay{Queue: "league"}, LinkSeats: 1})
	r.must(err)
	_, err = gus.JoinMatch(r.ctx, &wirepb.MatchJoinRequest{Queue: "league"})
	r.must(err)
	db := r.database(filepath.Join(data, "teahouse.db"))
	eventually(t, "the saved challenge and ticket", func() bool {
		var rows int
		return db.QueryRow("SELECT COUNT(*) FROM carryover").Scan(&rows) == nil && rows == 3
	})
	r.must(r.Stop(r.ctx))
	store, err := gormstore.Open(r.ctx, gormstore.Config{DSN: "sqlite:" + filepath.Join(data, "teahouse.db")})
	r.must(err)
	_, err = store.History.Renew(r.ctx, time.Now())
	r.must(errors.Join(err, store.Close()))
	lost, _ := filepath.Glob(filepath.Join(data, "node*")) // includes nodes.json
	for _, path := range lost {
		r.must(os.RemoveAll(path))
	}

	r = newRestoring(t, cfg)
	bo := r.player("Bo", "")
	eventually(t, "the end of the restore", func() bool {
		_, err := bo.Matches(r.ctx)
		return err == nil
	})
	_, err = bo.AcceptChallenge(r.ctx, &wirepb.ChallengeRequest{Link: sent.Link})
	r.must(err)
	_, err = bo.JoinMatch(r.ctx, &wirepb.MatchJoinRequest{Queue: "league"})
	r.must(err)
	eventually(t, "the paused matches against Ann and Gus", func() bool {
		list, err := bo.Matches(r.ctx)
		r.must(err)
		var names []string
		for _, m := range list.Matches {
			for _, seat := range m.Seats {
				if m.State == wirepb.Match_PAUSED {
					names = append(names, seat.Name)
				}
			}
		}
		slices.Sort(names)
		return slices.Equal(names, []string{"Ann", "Bo", "Bo", "Gus"})
	})
}
