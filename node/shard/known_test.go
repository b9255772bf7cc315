package shard

import (
	"bytes"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Callers without a seat cannot fill the log: requests that no state could allow are refused at once, and all requests for unknown tables
// share a few entries.
func TestStrangersWriteNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 1, nil)
		defer c.close()
		c.lead(0)
		sitDown(t, c, ``)
		c.create(createTable(2, "bench", `{"turns":-1}`, 1, 1, 2, 3, 4), true)
		before := c.entryCount()
		for range 50 {
			c.want(c.call("table.attach", tableID(1), 99, 1, &wirepb.AttachRequest{}), wirepb.Code_NOT_SEATED)
			c.want(c.call("table.move", tableID(1), 99, 1, &wirepb.MoveRequest{Number: 1, Prompt: 1}), wirepb.Code_NOT_SEATED)
			c.want(c.call("table.leave", tableID(2), 11, 1, &wirepb.LeaveRequest{}), wirepb.Code_TABLE_GONE)
		}
		if n := c.entryCount(); n != before {
			t.Errorf("%d entries", n-before)
		}
		began := time.Now()
		var answers []<-chan *linkpb.Response
		for seq := uint64(3); time.Since(began) < time.Second; seq++ {
			answers = append(answers, c.send(0, "table.attach", tableID(seq), 99, 1, &wirepb.AttachRequest{}))
			time.Sleep(time.Millisecond)
		}
		for _, a := range answers {
			c.want(<-a, wirepb.Code_TABLE_UNAVAILABLE)
		}
		// The allowance includes the entries for the real table's deadlines.
		if n := c.entryCount(); n > before+25 {
			t.Errorf("%d entries for %d made-up tables in a second", n-before, len(answers))
		}
	})
}

// A leader that has been replaced without noticing never reports a newer table as gone, and leaves no waiting request unanswered.
func TestReplacedLeaderRefusesNothingNew(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 2, nil)
		defer c.close()
		c.lead(0)
		sitDown(t, c, ``)
		old, next := c.shards[0], c.shards[1]
		c.mu.Lock() // the old leader is not notified, and gets no more entries
		c.shards, c.leader, c.term = []*Shard{next}, 1, c.term+1
		term := c.term
		c.mu.Unlock()
		next.OnState(true, term)
		synctest.Wait()
		ask := func(s *Shard, req *linkpb.Request, m proto.Message) <-chan *linkpb.Response {
			answer := make(chan *linkpb.Response, 2)
			req.Payload, _ = proto.Marshal(m)
			s.Handle("gw", req, func(r *linkpb.Response) { answer <- r })
			return answer
		}
		c.want(<-ask(next, &linkpb.Request{Method: "cluster.create"}, createTable(2, "bench", ``, 1, 21, 22, 23, 24)), wirepb.Code_OK)
		answer := ask(old, &linkpb.Request{Method: "table.attach", Table: uint64(tableID(2)), Player: 21, Epoch: 1, Session: 1}, &wirepb.AttachRequest{})
		time.Sleep(time.Second)
		old.OnState(false, term)
		if r := <-answer; r.GetCode() != wirepb.Code_NOT_LEADER {
			t.Errorf("answer %v", r)
		}
	})
}

// The index agrees with the state after any restart.
func TestKnownAfterARestart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 1, nil)
		defer c.close()
		c.lead(0)
		sitDown(t, c, ``)
		c.create(createTable(2, "bench", `{"turns":-1}`, 1, 1, 2, 3, 4), true)
		s := c.newShard(1, nil)
		for range 2 {
			if err := s.Restore(bytes.NewReader(dump(t, c.shards[0]))); err != nil {
				t.Fatal(err)
			}
			for _, q := range []struct {
				seq, player uint64
				code        game.Code
				there       bool
			}{{1, 11, wirepb.Code_OK, true}, {1, 99, wirepb.Code_NOT_SEATED, true}, {2, 1, wirepb.Code_TABLE_GONE, true}, {3, 1, wirepb.Code_OK, false}} {
				there, err := s.known.refuse(tableID(q.seq), q.player, true)
				if game.CodeOf(err, wirepb.Code_OK) != q.code || there != q.there {
					t.Errorf("player %d at table %d: %v, there: %t", q.player, q.seq, err, there)
				}
			}
		}
	})
}
