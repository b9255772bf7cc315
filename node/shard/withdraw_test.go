package shard

import (
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func tombstone(seq uint64) *linkpb.CreateTable {
	return &linkpb.CreateTable{Table: uint64(tableID(seq)), Withdrawn: true}
}

func TestTombstones(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, _ := faultCluster(t, nil, buggyGame{bug: noBug}, buggyGame{bug: noBug})
		defer c.close()
		c.want(c.call("cluster.create", 0, 0, 0, tombstone(2)), wirepb.Code_TABLE_UNAVAILABLE) // table 1 comes first
		c.create(createTable(1, "bench", ``, 1, 11, 12, 13, 14), false)
		for range 2 {
			c.create(tombstone(1), true)
			c.create(tombstone(2), true)
		}
		c.create(botTable(2, 1), true) // the original, held up in the network
		c.create(botTable(3, 1), false)
		time.Sleep(10 * time.Minute)
		wantOutcome(t, c, 1, 1)
	})
}

// The shard has recovered before the coordinator, and has played a table that the database has fenced.
func TestFencedTableEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, _ := faultCluster(t, nil, buggyGame{bug: noBug}, buggyGame{bug: noBug})
		defer c.close()
		c.results.fail(game.Errorf(wirepb.Code_TABLE_GONE, "the table is void"))
		c.create(botTable(1, 2), false)
		time.Sleep(10 * time.Minute)
		c.create(tombstone(1), true)
		wantOutcome(t, c, 0, 0)
	})
}
