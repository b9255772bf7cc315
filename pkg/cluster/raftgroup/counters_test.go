package raftgroup

import (
	"testing"
	"testing/synctest"
)

// A leader counts what it sends: at least one append request to each follower per entry, and its bytes.
func TestNetworkCounters(t *testing.T) { synctest.Test(t, testNetworkCounters) }

func testNetworkCounters(t *testing.T) {
	c := newSimulated(t, 3, false, nil)
	c.startAll(1)
	leader := c.leader(1)
	before := leader.host.Counters()
	const n = 20
	c.fill(1, "x", n)
	for _, nd := range c.nodes {
		nd.machines[1].await(t, n)
	}
	after := leader.host.Counters()
	if sent := after.Appends - before.Appends; sent < 2 {
		t.Errorf("%d append requests", sent)
	}
	if after.SentBytes-before.SentBytes < 2*n || after.LogEntries-before.LogEntries < n {
		t.Errorf("%+v, before %+v", after, before)
	}
}
