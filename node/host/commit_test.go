package host

import (
	"io"
	"testing"
	"time"

	"github.com/spf13/pflag"

	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/store"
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
	createdAt := func(level uint32) store.Birth { return store.Birth{Voters: []store.Server{{Level: level}}} }
	for level, want := range map[uint32]int{9: 2, 10: 1, 15: 1, 16: 2, versions.Levels().Max: 2} {
		if got := (Commit{}).shards(createdAt(level)); got != want {
			t.Errorf("created at level %d: %d shards per node, want %d", level, got, want)
		}
		if got := (Commit{ShardsPerNode: 4}).shards(createdAt(level)); got != 4 {
			t.Errorf("created at level %d: %d shards per node, although the flag says 4", level, got)
		}
	}
}
