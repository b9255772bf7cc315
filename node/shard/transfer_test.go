package shard

import (
	"bytes"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/shard/guard"
	"teahouse/node/table"
	"teahouse/node/table/tabletest"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/gomoku"
	"teahouse/pkg/store"
	"teahouse/pkg/store/storetest"
	"teahouse/pkg/wire/wirepb"
)

// arrivesAt is the number of the first table that a test reserves.
const arrivesAt = 100

func (c *cluster) transfer(m *linkpb.Transfer) *linkpb.TransferReply {
	c.t.Helper()
	r, reply := c.call(link.MethodTransfer, 0, 0, 0, m), new(linkpb.TransferReply)
	c.want(r, wirepb.Code_OK)
	if err := proto.Unmarshal(r.GetPayload(), reply); err != nil {
		c.t.Fatal(err)
	}
	return reply
}

// freeze freezes what the shard offers for transfer 1, and returns that.
func (c *cluster) freeze(most uint32) []uint64 {
	c.t.Helper()
	offered := c.transfer(&linkpb.Transfer{Step: &linkpb.Transfer_Offer{Offer: most}}).GetTables()
	c.transfer(&linkpb.Transfer{Number: 1, Step: &linkpb.Transfer_Freeze{Freeze: most}})
	return offered
}

func (c *cluster) reserve(count uint32) {
	c.t.Helper()
	last := tableID(arrivesAt + uint64(count) - 1)
	c.create(&linkpb.CreateTable{Table: uint64(last), After: new(uint64(0)), Reserves: &linkpb.Reservation{Transfer: 1, Count: count}}, false)
}

// copyTo passes each part of the cargo to the target twice, and returns the new tables. between runs after each part.
func (c *cluster) copyTo(target *cluster, between func()) []uint64 {
	c.t.Helper()
	for offset := uint64(0); ; {
		part := c.transfer(&linkpb.Transfer{Number: 1, Step: &linkpb.Transfer_Read{Read: offset}}).GetCargo()
		load := &linkpb.Transfer{Number: 1, Step: &linkpb.Transfer_Load{Load: part}}
		target.transfer(load)
		between()
		loaded := target.transfer(load)
		if part.GetLast() {
			return loaded.GetTables()
		}
		offset += uint64(len(part.GetData()))
	}
}

func (c *cluster) finishTransfer(moved ...uint64) {
	c.t.Helper()
	finish := &linkpb.Transfer{Number: 1, Step: &linkpb.Transfer_Finish{Finish: &linkpb.Transfer_Moved{Tables: moved}}}
	c.transfer(finish)
	c.transfer(finish)
}

// reload has every follower continue from a snapshot, and the next replica lead.
func (c *cluster) reload() {
	c.t.Helper()
	c.mu.Lock()
	for n, s := range c.shards {
		if n == c.leader {
			continue
		}
		wantCompactRestores(c.t, s)
		if err := s.Restore(bytes.NewReader(dump(c.t, s))); err != nil {
			c.t.Error(err)
		}
	}
	c.mu.Unlock()
	c.lead((c.leading() + 1) % len(c.shards))
	time.Sleep(100 * time.Millisecond)
}

// The shards' log times differ by hours in either direction, and each step is followed by a snapshot and a new leader.
func TestTransferKeepsMovesAndTime(t *testing.T) {
	for name, targetAge := range map[string]time.Duration{"young target": 0, "old target": 3 * time.Hour} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				db, g := storetest.NewMatches(), tabletest.Game{}
				target := shardOn(t, db, g, g)
				defer target.close()
				time.Sleep(targetAge)
				target.lead(-1)
				source := shardOn(t, db, g, g)
				defer source.close()
				source.create(matchSpec(1, 2*time.Hour, 1, 2, 3, 4), false)
				time.Sleep(time.Minute)
				source.want(&linkpb.Response{Code: source.answer(1, 1, "\x01")}, wirepb.Code_OK)
				before := source.visit(1, 2)
				source.reload() // ends the attachments
				time.Sleep(time.Hour)

				target.lead(0)
				target.reserve(1)
				if got := source.freeze(8); !slices.Equal(got, []uint64{uint64(tableID(1))}) {
					t.Fatalf("the source offers %v", got)
				}
				source.reload()
				arrived := source.copyTo(target, target.reload)
				time.Sleep(90 * time.Minute) // beyond the deadline
				source.want(source.call("table.attach", tableID(1), 2, 1, &wirepb.AttachRequest{}), wirepb.Code_BUSY)
				target.want(target.call("table.attach", tableID(arrivesAt), 2, 1, &wirepb.AttachRequest{}), wirepb.Code_BUSY)

				move := &wirepb.MoveRequest{Number: before.NextNumber, Prompt: before.Prompt.GetNumber(), Move: []byte{2}}
				waiting := source.send(source.leading(), "table.move", tableID(1), 2, 1, move)
				target.finishTransfer(arrived...)
				source.finishTransfer(uint64(tableID(1)))
				source.want(<-waiting, wirepb.Code_TABLE_GONE)
				target.reload()

				target.wantLeft(arrivesAt, 2, false, 59*time.Minute, 5*time.Second)
				after := target.visit(arrivesAt, 2)
				same := bytes.Equal(after.Game, before.Game) && after.NextNumber == before.NextNumber && after.Prompt.GetNumber() == before.Prompt.GetNumber()
				if !same || after.RestoredUnixMs != 0 || after.Opened.Match != uint64(tableID(1)) {
					t.Errorf("the view was\n%v\nand is\n%v", before, after)
				}
				target.want(target.call("table.move", tableID(arrivesAt), 2, 1, move), wirepb.Code_OK)
				source.equal()
				target.equal()

				time.Sleep(24 * time.Hour) // deadlines end the match
				hand, settled := target.results.all()[store.HandKey{Cluster: "c", Table: tableID(1), Hand: 1}]
				if _, err := table.Replay(hand.Archive, g, nil); !settled || err != nil || len(source.results.all()) > 0 {
					t.Errorf("settled by the target: %t, by the source: %d; replay: %v", settled, len(source.results.all()), err)
				}
			})
		})
	}
}

func TestCancelledTransfer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db, g := storetest.NewMatches(), tabletest.Game{}
		source, target := shardOn(t, db, g, g), shardOn(t, db, g, g)
		defer source.close()
		defer target.close()
		source.create(matchSpec(1, time.Hour, 1, 2, 3, 4), false)
		time.Sleep(time.Minute)
		source.wantLeft(1, 1, false, 59*time.Minute, 30*time.Second)
		source.reload()
		time.Sleep(time.Minute)
		target.reserve(1)
		source.freeze(1)
		part := source.transfer(&linkpb.Transfer{Number: 1, Step: &linkpb.Transfer_Read{}}).GetCargo()
		source.copyTo(target, func() {})
		time.Sleep(2 * time.Hour)

		waiting := source.send(source.leading(), "table.attach", tableID(1), 1, 1, &wirepb.AttachRequest{})
		source.finishTransfer()
		target.finishTransfer()
		source.want(<-waiting, wirepb.Code_OK)
		source.wantLeft(1, 1, false, 58*time.Minute, 30*time.Second)

		source.reload()
		time.Sleep(time.Minute)
		source.transfer(&linkpb.Transfer{Step: &linkpb.Transfer_Offer{Offer: 1}})
		source.want(source.call(link.MethodTransfer, 0, 0, 0, &linkpb.Transfer{Number: 1, Step: &linkpb.Transfer_Freeze{Freeze: 1}}), wirepb.Code_NOT_FOUND)
		target.want(target.call(link.MethodTransfer, 0, 0, 0, &linkpb.Transfer{Number: 1, Step: &linkpb.Transfer_Load{Load: part}}), wirepb.Code_NOT_FOUND)
		target.want(target.call("table.attach", tableID(arrivesAt), 1, 1, &wirepb.AttachRequest{}), wirepb.Code_TABLE_GONE)
		source.want(&linkpb.Response{Code: source.answer(1, 1, "\x01")}, wirepb.Code_OK)
		if n := target.shards[0].Status().Matches; n != 0 {
			t.Errorf("the target keeps %d matches", n)
		}
	})
}

// Live tables do not move, nor do matches with unsaved changes or an attached player, even one who attaches after the offer.
func TestOnlySleepingMatchesMove(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := shardOn(t, storetest.NewMatches(), tabletest.Game{})
		defer c.close()
		for seq := uint64(1); seq <= 3; seq++ {
			c.create(matchSpec(seq, time.Hour, 2*seq, 2*seq+1, 20, 21), false)
		}
		time.Sleep(time.Minute)
		c.visit(1, 2)
		c.create(createTable(4, "slow", ``, 1, 10, 11, 30, 31), false)
		c.create(matchSpec(5, time.Hour, 12, 13, 20, 21), false)
		offered := c.transfer(&linkpb.Transfer{Step: &linkpb.Transfer_Offer{Offer: 8}}).GetTables()
		c.visit(2, 4)
		c.transfer(&linkpb.Transfer{Number: 1, Step: &linkpb.Transfer_Freeze{Freeze: 8}})
		read := c.transfer(&linkpb.Transfer{Number: 1, Step: &linkpb.Transfer_Read{}}).GetTables()
		if !slices.Equal(offered, []uint64{uint64(tableID(3)), uint64(tableID(2))}) || !slices.Equal(read, offered[:1]) {
			t.Errorf("offered %v, frozen %v", offered, read)
		}
		c.want(&linkpb.Response{Code: c.answer(2, 4, "\x01")}, wirepb.Code_OK)
	})
}

// A scripted match needs several parts. A leader without the script declines it, and a follower without the script takes it.
func TestTransferInParts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db, w := storetest.NewMatches(), newTally(1)
		w.noise = 200 << 10
		source, target := shardOn(t, db, scriptOf(t, w), scriptOf(t, w)), shardOn(t, db, scriptOf(t, w), gomoku.New())
		defer source.close()
		defer target.close()
		source.beginMatch(scriptOf(t, w), 1, 2, 3, 4)
		source.moveAt(1, 1, 1, 1)
		want := source.viewAt(1, 2).Game
		source.reload()
		time.Sleep(time.Minute)

		target.reserve(1)
		source.freeze(1)
		parts := 0
		arrived := source.copyTo(target, func() {
			parts++
			target.reload()
			target.reload()
		})
		if parts < 3 || !slices.Equal(arrived, []uint64{uint64(tableID(arrivesAt))}) {
			t.Fatalf("%d parts have brought %v", parts, arrived)
		}
		target.reload()
		if declined := target.transfer(&linkpb.Transfer{Number: 1, Step: &linkpb.Transfer_Load{Load: new(linkpb.Cargo)}}); !slices.Equal(declined.GetTables(), []uint64{0}) {
			t.Errorf("a leader without the script accepts %v", declined.GetTables())
		}
		target.reload()
		target.finishTransfer(arrived...)
		target.equal()
		if got := target.viewAt(arrivesAt, 2).Game; !bytes.Equal(got, want) {
			t.Error("the position differs")
		}
		target.moveAt(arrivesAt, 1)
	})
}

// A replica that lacks a Go game keeps an arriving match, and recovers it with its time once it has the game.
func TestTransferToAReplicaWithoutTheGame(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, err := guard.Wrap(tabletest.Game{})
		if err != nil {
			t.Fatal(err)
		}
		db := storetest.NewMatches()
		source, target := shardOn(t, db, g), shardOn(t, db, g, gomoku.New())
		defer source.close()
		defer target.close()
		source.create(matchSpec(1, time.Hour, 1, 2, 3, 4), false)
		time.Sleep(time.Minute)
		target.reserve(1)
		source.freeze(1)
		arrived := source.copyTo(target, func() {})
		time.Sleep(10 * time.Minute)
		target.finishTransfer(arrived...)
		target.want(&linkpb.Response{Code: target.answer(arrivesAt, 1, "\x01")}, wirepb.Code_OK)
		time.Sleep(time.Minute)

		target.mu.Lock()
		defer target.mu.Unlock()
		upgraded := target.newShard(2, func(cfg *Config) { cfg.Games = map[string]game.Game{g.Name(): g} })
		if err := upgraded.Restore(bytes.NewReader(dump(t, target.shards[1]))); err != nil {
			t.Fatal(err)
		}
		got, _ := upgraded.state.NextDeadline()
		want, _ := target.shards[0].state.NextDeadline()
		if got != want || upgraded.state.Keeps(tableID(arrivesAt)) {
			t.Errorf("the upgraded replica's deadline is %d, want %d", got, want)
		}
	})
}

// An attachment whose end no gateway has reported does not keep its match on the shard.
func TestStaleAttachmentDoesNotPinAMatch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := shardOn(t, storetest.NewMatches(), tabletest.Game{})
		defer c.close()
		c.create(matchSpec(1, time.Hour, 1, 2, 3, 4), false)
		c.create(matchSpec(2, time.Hour, 5, 6, 7, 8), false)
		time.Sleep(time.Minute)
		c.visit(1, 1)
		c.visit(2, 5)
		time.Sleep(time.Minute)
		offer := &linkpb.Transfer{Step: &linkpb.Transfer_Offer{Offer: 8}}
		c.transfer(offer)
		c.visit(2, 5) // as a gateway renews the attachment of a session that it still has
		time.Sleep(time.Minute)
		if got := c.transfer(offer).GetTables(); !slices.Equal(got, []uint64{uint64(tableID(1))}) {
			t.Errorf("the shard offers %v", got)
		}
	})
}
