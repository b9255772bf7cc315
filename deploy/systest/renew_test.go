package systest

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/pkg/client"
	"teahouse/pkg/gormstore"
	"teahouse/pkg/wire/wirepb"
)

// TestRenewed: all disks are gone but the database's. New nodes begin the cluster anew under a gateway that runs on, players are who they were, and
// nobody gets a number that somebody had.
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
	for _, node := range append(nodes, nodes...) { // the gateway hears of terms that a new cluster does not have soon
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
	if _, err := store.Renew(t.Context(), time.Now()); err != nil {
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

	// A disk of before is refused: it knows another history.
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
