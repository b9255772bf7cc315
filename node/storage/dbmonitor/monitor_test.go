package dbmonitor

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

const atOnce, soon, long = time.Millisecond, 7 * time.Second, time.Minute

func (c *cluster) wantRefusal(name, text string) {
	c.t.Helper()
	if _, err := c.nodes[name].monitor.Admit(c.t.Context()); !strings.Contains(fmt.Sprint(err), text) {
		c.t.Errorf("%s answers a call with %v, want %q", name, err, text)
	}
}

func TestVerdicts(t *testing.T) {
	for name, s := range map[string]struct {
		members string
		play    func(*cluster)
	}{
		"one node moves freely": {"a", func(c *cluster) {
			c.stop("a")
			c.start("a", c.original.copy())
			c.want(atOnce, "+")
		}},
		"an older dump is refused until the newer database returns": {"a", func(c *cluster) {
			older := c.original.dump()
			c.write("a")
			for range 2 {
				c.start("a", older)
				c.want(long, "b")
				c.wantProofs("a", 0)
			}
			c.wantRefusal("a", "this node wrote to mysql://db until")
			c.point("a", c.original)
			c.want(time.Second, "+")
		}},
		"an accepted loss does not cover the next one": {"abc", func(c *cluster) {
			older := c.original.dump()
			c.write("a")
			c.point("abc", older)
			c.want(soon, "bbb")
			c.change(older.acceptLoss)
			c.want(soon, "+++")
			accepted := older.dump()
			c.write("b")
			c.point("abc", accepted)
			c.want(soon, "bbb")
		}},
		"an accepted loss covers stamps from a clock that was ahead": {"a", func(c *cluster) {
			older := c.original.dump()
			c.change(func() { c.original.stamps["a-0"] += time.Hour.Milliseconds() })
			c.write("a")
			older.acceptLoss() // while the node still writes elsewhere
			time.Sleep(soon)
			c.point("a", older)
			c.want(soon, "b")
			c.change(older.acceptLoss)
			c.want(soon, "+")
			c.start("a", older)
			c.want(soon, "+")
		}},
		"a single write is stamped at once": {"a", func(c *cluster) {
			older := c.original.dump()
			c.nodes["a"].monitor.Wrote()
			c.want(atOnce, "+")
			c.point("a", older)
			c.want(soon, "b")
		}},
		"idle nodes know an older dump without the one that wrote": {"abc", func(c *cluster) {
			older := c.original.dump()
			c.write("a")
			c.stop("abc")
			c.start("bc", older)
			c.want(long, " bb")
			c.wantProofs("bc", 0)
		}},
		"a loss that only one node knows stops all on that database": {"abc", func(c *cluster) {
			c.stop("bc")
			older := c.original.dump()
			c.write("a")
			c.start("abc", older)
			c.want(long, "bbb")
			c.wantRefusal("b", "lacks writes of a")
			c.change(older.acceptLoss)
			c.want(soon, "+++")
		}},
		"a disk that was set aside still knows its writes": {"a", func(c *cluster) {
			older := c.original.dump()
			c.write("a")
			c.stop("a")
			c.nodes["a"].disk = "new"
			c.start("a", older)
			c.want(long, "b")
			c.start("a", c.original)
			c.want(atOnce, "+")
		}},
		"hands wait for the original while it is down": {"abc", func(c *cluster) {
			c.stop("b")
			c.change(func() { c.original.down = true })
			c.start("b", c.original.copy())
			c.want(long, "+u+")
			c.wantRefusal("b", "waiting until most nodes")
			c.change(func() { c.original.down = false })
			c.want(soon, "+d+")
			c.wantProofs("b", 0)
		}},
		"they also wait if the usual address leads to a copy": {"abc", func(c *cluster) {
			c.stop("b")
			copied := c.original.dump()
			time.Sleep(soon)
			c.change(func() { c.original.hangs = true })
			c.start("b", copied)
			c.want(long, "+u+")
			c.wantProofs("b", 0)
		}},
		"a running node that reaches a copy during an outage waits": {"abc", func(c *cluster) {
			copied := c.original.dump()
			time.Sleep(soon)
			c.change(func() { c.original.down = true })
			c.point("b", copied)
			c.want(long, "+u+")
			c.wantProofs("b", 1)
		}},
		"a new disk does not trust a database by itself": {"abc", func(c *cluster) {
			c.stop("b")
			c.nodes["b"].disk, c.nodes["b"].data = "new", c.t.TempDir()
			c.change(func() { c.original.down = true })
			c.start("b", c.original.dump())
			c.want(long, "+u+")
			c.change(func() { c.original.down = false })
			c.start("b", c.original)
			c.want(atOnce, "+++")
		}},
		"a restart needs no other node": {"abc", func(c *cluster) {
			c.stop("abc")
			c.start("a", c.original)
			began := time.Now()
			if _, err := c.nodes["a"].monitor.Admit(c.t.Context()); err != nil || time.Since(began) < aloneAfter {
				c.t.Errorf("a call after %v: %v", time.Since(began), err)
			}
		}},
		"nor their path to the database": {"abc", func(c *cluster) {
			c.point("bc", &database{down: true})
			c.start("a", c.original)
			c.want(waitWithin, "+++")
		}},
		"nor a writable database": {"abc", func(c *cluster) {
			c.change(func() { c.original.readOnly = true })
			c.start("a", c.original)
			c.want(waitWithin, "+++")
		}},
		"an outage withdraws no proof": {"abc", func(c *cluster) {
			c.change(func() { c.original.hangs = true })
			c.write("a")
			c.want(long, "+++")
			c.change(func() { c.original.hangs = false })
			c.want(long, "+++")
			c.wantProofs("abc", 1)
		}},
		"a node starts on a complete copy and goes back": {"abc", func(c *cluster) {
			c.stop("b")
			c.start("b", c.original.copy())
			c.want(long, "+d+")
			c.wantProofs("b", 0)
			c.wantRefusal("b", "is not the database of a, c")
			c.start("b", c.original)
			c.want(atOnce, "+++")
			c.wantProofs("ac", 1)
		}},
		"a node on an older copy stops no other": {"abc", func(c *cluster) {
			older := c.original.dump()
			c.write("b")
			c.point("b", older)
			c.want(long, "+b+")
			c.point("b", c.original)
			c.want(soon, "+++")
			c.wantProofs("ac", 1)
		}},
		"nor does a majority": {"abc", func(c *cluster) {
			older := c.original.copy()
			c.write("a")
			c.start("bc", older)
			c.want(long, "+bb")
			c.wantProofs("a", 1)
		}},
		"in a tie the running node continues": {"ab", func(c *cluster) {
			c.stop("a")
			c.start("a", c.original.copy())
			c.want(long, "d+")
			c.stop("b")
			c.want(long, "d ")
			c.start("b", c.original)
			c.want(long, "dd")
			c.start("a", c.original)
			c.want(soon, "++")
		}},
		"in a tie of running nodes not both continue": {"ab", func(c *cluster) {
			c.point("b", c.original.dump())
			time.Sleep(long)
			if c.states() == "++" {
				c.t.Error("both continue")
			}
		}},
		"a majority on a complete copy takes over": {"abc", func(c *cluster) {
			c.stop("bc")
			c.start("bc", c.original.copy())
			c.want(steadyFor-time.Second, "ddd")
			c.want(long, "d++")
		}},
		"a writable replica": {"abc", func(c *cluster) {
			c.change(func() { c.original.replica = c.original.copy() })
			c.start("b", c.original.replica)
			c.want(long, "+d+")
			c.wantProofs("b", 0)
		}},
		"a failover that loses only test writes": {"abc", func(c *cluster) {
			promoted := c.original.dump()
			time.Sleep(soon)
			c.stop("c")
			c.point("ab", promoted)
			c.want(roundEvery, "++ ")
		}},
		"a renewal under a running node": {"a", func(c *cluster) {
			c.change(func() { c.original.birth.Log++ })
			c.want(soon, "b")
			c.change(c.original.acceptLoss)
			c.want(soon, "b")
			c.wantRefusal("a", "restore --only data --replace")
		}},
		"a database from before a restore cannot be accepted": {"a", func(c *cluster) {
			former := c.original.dump()
			c.stop("a")
			c.original.birth.Log, c.original.birth.Created = 5, time.Now()
			c.start("a", c.original)
			c.want(atOnce, "+")
			former.acceptLoss()
			c.point("a", former)
			c.want(soon, "b")
			c.wantRefusal("a", "before the cluster's last restore")
		}},
	} {
		t.Run(name, func(t *testing.T) { withCluster(t, s.members, s.play) })
	}
}

func TestADoubtWithdrawsAnAdmission(t *testing.T) {
	withCluster(t, "abc", func(c *cluster) {
		m := c.nodes["a"].monitor
		still, err := m.Admit(c.t.Context())
		if err != nil || still() != nil {
			t.Fatal(err)
		}
		m.Doubt()
		began := time.Now()
		if _, err := m.Admit(c.t.Context()); err != nil || still() == nil || time.Since(began) > hurryEvery {
			t.Errorf("after %v, a new call gets %v, and the earlier one %v", time.Since(began), err, still())
		}
	})
}

func TestWrongSettingsEndTheStart(t *testing.T) {
	withCluster(t, "a", func(c *cluster) {
		trial, left := c.original.copy(), c.original.copy()
		trial.birth.Created, left.location = time.Now(), "sqlite:/t.db"
		c.write("a")
		c.stop("a")
		trial.acceptLoss()
		for db, want := range map[*database]string{trial: "is not that of this node's cluster", left: "sqlite:/t.db, lacks"} {
			if _, err := c.open("a", db); !strings.Contains(fmt.Sprint(err), want) {
				t.Errorf("got %v, want %q", err, want)
			}
		}
		c.start("a", c.original)
		c.want(atOnce, "+")
		c.point("a", trial)
		beacon := trial.beacons["a"]
		c.want(soon, "b")
		if trial.beacons["a"] != beacon {
			t.Error("the node has written to another cluster's database")
		}
	})
}

func TestRecordOfRelease090(t *testing.T) {
	withCluster(t, "a", func(c *cluster) {
		c.stop("a")
		stamp := c.original.stamps["a-0"]
		for recorded, want := range map[int64]string{stamp: "+", stamp + time.Hour.Milliseconds(): "b"} {
			text := fmt.Appendf(nil, `{"disk":"a-0","stamp_ms":%d,"database":"mysql://db","shared":true}`, recorded)
			if err := os.WriteFile(filepath.Join(c.nodes["a"].data, fileName), text, 0o600); err != nil {
				t.Fatal(err)
			}
			c.start("a", c.original)
			c.want(soon, want)
			c.stop("a")
		}
	})
}

func TestUnusableRecord(t *testing.T) {
	data := t.TempDir()
	file := filepath.Join(data, fileName)
	if err := os.Mkdir(file, 0o700); err != nil { // not even root can read that
		t.Fatal(err)
	}
	_, err := Load(data)
	if _, ofFile := errors.AsType[*fs.PathError](err); !ofFile || !strings.Contains(err.Error(), fmt.Sprint("user ", os.Getuid())) || strings.Contains(err.Error(), "damaged") {
		t.Errorf("an unreadable file: %v", err)
	}
	if err := errors.Join(os.Remove(file), os.WriteFile(file, []byte("{"), 0o600)); err != nil {
		t.Fatal(err)
	}
	if _, err := Load(data); !strings.Contains(fmt.Sprint(err), file+" is damaged") {
		t.Errorf("a damaged file: %v", err)
	}
}

func TestAFullDiskStopsNothing(t *testing.T) {
	withCluster(t, "a", func(c *cluster) {
		data := c.nodes["a"].data
		if err := os.RemoveAll(data); err != nil {
			t.Fatal(err)
		}
		older := c.original.dump()
		c.write("a")
		c.want(soon, "+")
		if err := os.Mkdir(data, 0o700); err != nil {
			t.Fatal(err)
		}
		c.start("a", c.original)
		c.start("a", older)
		c.want(soon, "b")
	})
}
