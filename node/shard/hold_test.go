package shard

import (
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/wire/wirepb"
)

func TestGroupCommit(t *testing.T) {
	const tables, interval, disk = 24, raftgroup.DefaultCommitInterval, time.Millisecond
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 2, func(cfg *Config) { cfg.Pacer = raftgroup.NewPacer(interval) })
		defer c.close()
		c.lead(0)
		create := func(seq uint64) { c.create(createTable(seq, "bench", ``, 1, 1, 2, 3, 4), false) }
		for seq := range uint64(tables) {
			create(seq + 1)
		}
		// move sends a move at each of n tables. The moves are invalid, but each still needs a log entry to be refused.
		move := func(n uint64) {
			var answers []<-chan *linkpb.Response
			for seq := range n {
				answers = append(answers, c.send(c.leading(), "table.move", tableID(seq+1), 1, 1, &wirepb.MoveRequest{Number: 5, Prompt: 99}))
			}
			for _, a := range answers {
				<-a
			}
		}
		expect := func(what string, least, most time.Duration, f func()) {
			t.Helper()
			time.Sleep(time.Until(time.Now().Truncate(interval).Add(interval + 2*disk))) // just after a tick
			began := time.Now()
			if f(); time.Since(began) < least || time.Since(began) > most {
				t.Errorf("%s took %v, want %v to %v", what, time.Since(began), least, most)
			}
		}
		load := func(n uint64) {
			for range 12 {
				move(n)
				time.Sleep(50 * time.Millisecond)
			}
		}
		one := func() { move(1) }

		load(4)
		expect("a move under light load", disk, disk, one)
		load(tables)
		expect("a move under load", interval/2, interval, one)
		expect("a full batch", disk, disk, func() { move(8) })
		expect("creating a table", disk, disk, func() { create(tables + 1) })
		expect("an attach", disk, disk, func() { c.call("table.attach", tableID(1), 1, 1, &wirepb.AttachRequest{}) })
		load(tables)
		expect("12 attaches in a row", 3*interval, 12*interval, func() {
			for range 12 {
				c.call("table.attach", tableID(1), 1, 1, &wirepb.AttachRequest{})
			}
		})
		load(tables)
		expect("a takeover and a move", 2*disk, 2*disk, func() { c.lead(1); move(1) })
		load(tables)
		time.Sleep(time.Second)
		expect("a move after the load", disk, disk, one)
		c.equal()
	})
}
