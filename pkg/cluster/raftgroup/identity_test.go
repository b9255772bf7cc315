package raftgroup

import (
	"errors"
	"os"
	"testing"
	"testing/synctest"
	"time"
)

// A follower's directory is replaced by an older copy within one term. The leader must notice, and stop relying on that follower.
func TestRewoundMember(t *testing.T) { synctest.Test(t, testRewoundMember) }

func testRewoundMember(t *testing.T) {
	rewound := make(chan ServerID, 16)
	c := newSimulated(t, 3, true, func(cfg *Config) {
		cfg.Rewound = func(id ServerID) {
			select {
			case rewound <- id:
			default:
			}
		}
	})
	c.startAll(1)
	leader := c.leader(1)
	follower := c.nodes[0]
	if follower == leader {
		follower = c.nodes[1]
	}
	again := func() {
		follower.open()
		follower.start(1, nil)
	}
	c.propose(1, "before")
	follower.machines[1].awaitEntry(t, "before")
	follower.close()
	copied := t.TempDir()
	if err := errors.Join(os.CopyFS(copied, os.DirFS(follower.dir)), os.Chmod(copied, 0o700), os.Chmod(copied+"/disk.json", 0o600)); err != nil {
		t.Fatal(err)
	}
	again()
	c.propose(1, "acknowledged")
	follower.machines[1].awaitEntry(t, "acknowledged")
	select {
	case id := <-rewound:
		t.Fatalf("%s came back with all that it had, and is not believed", id)
	default:
	}
	follower.close()
	follower.dir = copied
	again()
	select {
	case id := <-rewound:
		if id != follower.id {
			t.Errorf("%s is said to have lost entries, not %s", id, follower.id)
		}
	case <-time.After(testTimeout):
		t.Error("nobody notices that the follower has lost what it had acknowledged")
	}
}
