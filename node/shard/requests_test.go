package shard

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/storetest"
	"teahouse/pkg/wire/wirepb"
)

// A replica halts at a command that it does not know, so none may reach the log.
func TestNoCommandOfALaterReleaseIsLogged(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 1, nil)
		defer c.close()
		c.lead(0)
		c.create(createTable(1, "slow", ``, 1, 1, 2, 3, 4), false)
		c.attachTo1(1, wirepb.Code_OK)
		logs := func(method string, m proto.Message) bool {
			synctest.Wait()
			before := c.entryCount()
			c.call(method, tableID(1), 1, 1, m)
			return c.commandsSince(before) > 0
		}
		finish := &linkpb.Transfer{Number: 1, Step: &linkpb.Transfer_Finish{Finish: &linkpb.Transfer_Moved{}}}
		if !logs(link.MethodTransfer, finish) {
			t.Error("a known command is not logged")
		}
		ofLaterRelease := func(m proto.Message) proto.Message {
			m.ProtoReflect().SetUnknown(protowire.AppendVarint(protowire.AppendTag(nil, 999, protowire.VarintType), 1))
			return m
		}
		for method, m := range map[string]proto.Message{
			"table.move":           &wirepb.MoveRequest{Number: 9, Action: 999},
			link.MethodAdoptClocks: ofLaterRelease(&linkpb.MatchClocks{Revision: 2}),
			link.MethodTransfer:    ofLaterRelease(finish),
		} {
			if logs(method, m) {
				t.Errorf("%s %v is logged", method, m)
			}
		}
	})
}

// exits is a database that records why players have left their matches.
type exits struct {
	*storetest.Matches
	reasons chan string
}

func (e exits) LeaveMatch(_ context.Context, _ string, exit store.MatchExit) error {
	e.reasons <- exit.Reason
	return nil
}

func TestTimedBanTakesASeatOnlyIfItOutlastsTheTurn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db, told := exits{storetest.NewMatches(), make(chan string, 4)}, make(chan wirepb.Out, 4)
		c := newCluster(t, 1, func(cfg *Config) {
			cfg.Checkpoints = db
			cfg.Tell = func(_ game.PlayerID, n *wirepb.Notice) { told <- n.GetMatchNews().GetOut() }
		})
		defer c.close()
		c.lead(0)
		c.create(matchSpec(1, time.Hour, 1, 2, 3, 4), false)
		time.Sleep(time.Minute)
		for _, ban := range []time.Duration{time.Minute, 2 * time.Hour} {
			r, reply := c.call(link.MethodForfeit, tableID(1), 0, 0, &linkpb.Forfeit{Player: 1, BanEndsUnixMs: time.Now().Add(ban).UnixMilli()}), new(linkpb.ForfeitReply)
			if err := proto.Unmarshal(r.Payload, reply); err != nil || r.Code != wirepb.Code_OK || reply.Kept != (ban < time.Hour) {
				t.Errorf("a ban of %v: %v, %v", ban, r, reply)
			}
		}
		time.Sleep(time.Minute)
		if len(db.reasons) != 1 || len(told) != 1 || !slices.Contains(c.visit(1, 2).Resigned, true) {
			t.Fatalf("%d departures are stored, and %d announced", len(db.reasons), len(told))
		}
		if <-db.reasons != game.LeftRemoved || <-told != wirepb.Out_OUT_RESIGNED {
			t.Error("the departure has another reason")
		}
	})
}

func TestMessageInAMatchGetsItsAudience(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		audiences := make(chan *linkpb.Audience, 4)
		c := newCluster(t, 1, func(cfg *Config) {
			cfg.TalkInMatch = func(_ *linkpb.Request, a *linkpb.Audience, reply func(*linkpb.Response)) {
				audiences <- a
				reply(&linkpb.Response{})
			}
		})
		defer c.close()
		c.lead(0)
		c.create(matchSpec(1, time.Hour, 1, 2, 0, 0), false)
		c.create(createTable(2, "slow", ``, 1, 1, 2, 3, 4), false)
		c.visit(1, 2)
		for seq := range uint64(2) {
			c.want(c.call("table.talk", tableID(1+seq), 1, 1, &wirepb.TalkRequest{}), wirepb.Code_OK)
		}
		if len(audiences) != 1 {
			t.Fatalf("%d of the two tables have the chat of a match", len(audiences))
		}
		a := <-audiences
		if s := a.Seats; len(s) != 4 || !s[0].Hears || s[0].Session != 0 || !s[1].Hears || s[1].Session != 201 || s[2].Hears {
			t.Errorf("the audience is %v", a)
		}
		for want, seq := range map[*linkpb.Audience]uint64{a: 1, nil: 2} {
			m, reply := &linkpb.ReadMatches{Player: 1, Audience: true, Tables: []uint64{uint64(tableID(seq))}}, new(linkpb.ReadMatchesReply)
			if err := proto.Unmarshal(c.call(link.MethodReadMatches, 0, 0, 0, m).Payload, reply); err != nil || !proto.Equal(reply.Audience, want) {
				t.Errorf("the listing of table %v has the audience %v, %v", seq, reply.Audience, err)
			}
		}
	})
}

func TestEachTransferHasItsOwnCargo(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 1, func(cfg *Config) { cfg.Checkpoints = storetest.NewMatches() })
		defer c.close()
		c.lead(0)
		for seq := range uint64(2) {
			c.create(matchSpec(1+seq, time.Hour, 1, 2, 3, 4), false)
		}
		time.Sleep(time.Minute)
		read := func(number, offset uint64) *linkpb.Transfer {
			return &linkpb.Transfer{Number: number, Step: &linkpb.Transfer_Read{Read: offset}}
		}
		first := c.freeze(1)
		if got := c.transfer(read(1, 0)).Tables; len(first) != 1 || !slices.Equal(got, first) {
			t.Fatalf("the shard offers %v, and sends %v", first, got)
		}
		c.want(c.call(link.MethodTransfer, 0, 0, 0, read(2, 0)), wirepb.Code_NOT_FOUND)
		c.want(c.call(link.MethodTransfer, 0, 0, 0, read(1, 1<<30)), wirepb.Code_BAD_REQUEST)
		c.create(&linkpb.CreateTable{Table: uint64(tableID(3)), Reserves: &linkpb.Reservation{Transfer: 2, Count: 1}}, true)
		c.finishTransfer()
		if next := c.transfer(&linkpb.Transfer{Step: &linkpb.Transfer_Offer{Offer: 1}}).Tables; len(next) != 1 || next[0] == first[0] {
			t.Errorf("after %v has stayed, the shard offers %v", first, next)
		}
	})
}

func TestLiveListOmitsAVacatedChair(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, _ := openCluster(t)
		defer c.close()
		c.create(openTable(11, 12), false)
		c.attachTo1(11, wirepb.Code_OK)
		c.attachTo1(12, wirepb.Code_OK)
		time.Sleep(time.Second)
		c.want(c.call("table.leave", tableID(1), 11, 1, &wirepb.LeaveRequest{}), wirepb.Code_OK)
		var players []uint64
		for _, s := range c.shards[0].Live(1)[0].Seats {
			players = append(players, s.Player)
		}
		if slices.Sort(players); !slices.Equal(players, []uint64{0, 0, 12}) {
			t.Errorf("the table lists %v", players)
		}
	})
}
