package host

import (
	"io"
	"testing"
	"time"

	"github.com/spf13/pflag"

	"teahouse/pkg/game"
	"teahouse/pkg/versions"
)

func TestCommitFlags(t *testing.T) {
	const refused = -1
	for arg, want := range map[string]time.Duration{
		"--shards-per-node=8": 20 * time.Millisecond, "--commit-interval=0": 0, "--commit-interval=5ms": 5 * time.Millisecond,
		"--commit-interval=-1ms": refused, "--commit-interval=1s": refused, "--commit-interval=20": refused, "--commit-interval=1us": refused,
		"--shards-per-node=9": refused, "--shards-per-node=-1": refused,
	} {
		var c Commit
		f := pflag.NewFlagSet("", pflag.ContinueOnError)
		f.SetOutput(io.Discard)
		c.AddFlags(f)
		got := time.Duration(refused)
		if f.Parse([]string{arg}) == nil && c.Check() == nil {
			got = c.interval()
		}
		if got != want {
			t.Errorf("%s: interval %v, want %v", arg, got, want)
		}
	}
}

func TestUpgradedClusterKeepsItsShards(t *testing.T) {
	createdAt := func(level uint32) game.Birth { return game.Birth{Voters: []game.Server{{Level: level}}} }
	old, current := createdAt(versions.LevelOpen-1), createdAt(versions.LevelOpen)
	if got := [3]int{Commit{}.shards(old), Commit{}.shards(current), Commit{ShardsPerNode: 1}.shards(old)}; got != [3]int{2, 1, 1} {
		t.Errorf("shards per node of an upgraded cluster, a new one, and with the flag: %v", got)
	}
}
