package raftgroup

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"
)

func replaceInFile(file, old, new string) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	return os.WriteFile(file, bytes.Replace(text, []byte(old), []byte(new), 1), 0o600)
}

// fillPastDamage damages the newer of the leader's two snapshots, adds an empty replica, and waits until that has every entry.
func fillPastDamage(t *testing.T, voters int, damage func(dir string) error) (c *cluster, damaged *node) {
	c = newCluster(t, voters, false, func(cfg *Config) {
		cfg.TrailingEntries = 2
		cfg.Timings.Snapshot = 200 * time.Millisecond
	})
	c.startAll(1)
	for _, prefix := range []string{"older", "newer"} {
		c.fill(1, prefix, 10)
		c.propose(1, "last "+prefix)
		for _, nd := range c.nodes {
			nd.machines[1].awaitEntry(t, "last "+prefix)
			if err := nd.group(1).Snapshot(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
	}
	fresh := c.add()
	fresh.start(1, nil)
	damaged = c.leader(1)
	g := damaged.group(1)
	stored, err := g.snapshots.List()
	if err != nil {
		t.Fatal(err)
	}
	if err := damage(filepath.Join(damaged.dir, "snap/1/snapshots", stored[0].ID)); err != nil {
		t.Fatal(err)
	}
	if err := g.applyChange(Change{Kind: AddMember, Server: fresh.id}, g.Status().Config); err != nil && !errors.Is(err, ErrUnknown) {
		t.Fatal(err)
	}
	fresh.machines[1].awaitEntry(t, "last newer")
	if got, want := fresh.machines[1].entries(), damaged.machines[1].entries(); !slices.Equal(got, want) {
		t.Errorf("the new replica has %v, want %v", got, want)
	}
	if damaged.host.Counters().DamagedSnapshots == 0 {
		t.Error("the damage is not counted")
	}
	return c, damaged
}

func TestLeaderReplacesDamagedSnapshot(t *testing.T) {
	t.Parallel()
	for name, damage := range map[string]func(dir string) error{
		"changed state":       func(dir string) error { return replaceInFile(dir+"/state.bin", "newer", "never") },
		"unreadable metadata": func(dir string) error { return os.Truncate(dir+"/meta.json", 9) },
		"wrong index":         func(dir string) error { return replaceInFile(dir+"/meta.json", `"Index":`, `"Index":9`) },
		"newest missing":      os.RemoveAll,
		"all missing":         func(dir string) error { return os.RemoveAll(filepath.Dir(dir)) },
	} {
		t.Run(name, func(t *testing.T) {
			c, leader := fillPastDamage(t, 1, damage)
			if !leader.group(1).Steady() {
				t.Error("the repaired replica would not ask to lead")
			}
			c.propose(1, "after the repair")
			leader.close()
			leader.open()
			leader.start(1, nil)
			leader.machines[1].awaitEntry(t, "after the repair")
		})
	}
}

func TestLeaderWithoutSnapshotsTransfersLeadership(t *testing.T) {
	t.Parallel()
	_, former := fillPastDamage(t, 3, func(dir string) error {
		all := filepath.Dir(dir)
		return errors.Join(os.RemoveAll(all), os.WriteFile(all, nil, 0o600))
	})
	if former.group(1).Steady() {
		t.Error("the replica without a snapshot would ask to lead again")
	}
}
