package shard

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/node/table/tabletest"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// seatMany creates tables without time credit, and attaches their players, 10*seq+1 to 10*seq+4.
func seatMany(c *cluster, tables uint64, rules string) {
	for seq := uint64(1); seq <= tables; seq++ {
		spec := createTable(seq, "bench", rules, 1, 10*seq+1, 10*seq+2, 10*seq+3, 10*seq+4)
		spec.Timers = &linkpb.Timers{NoTimeCredit: true}
		c.create(spec, false)
		for p := 10*seq + 1; p <= 10*seq+4; p++ {
			c.want(c.call("table.attach", tableID(seq), p, 1, &wirepb.AttachRequest{}), wirepb.Code_OK)
		}
	}
}

// logged returns the commands of the entries from an index on.
func (c *cluster) logged(from int) (all []*tablepb.Command) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, e := range c.entries[from:] {
		var b tablepb.Batch
		if err := proto.Unmarshal(e.Data, &b); err != nil {
			c.t.Fatal(err)
		}
		for _, raw := range b.GetCommands() {
			all = append(all, new(tablepb.Command))
			if err := proto.Unmarshal(raw, all[len(all)-1]); err != nil {
				c.t.Fatal(err)
			}
		}
	}
	return all
}

func (c *cluster) attachedSeats() (n int) {
	s := c.shards[c.leading()]
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, id := range s.state.IDs() {
		n += len(s.state.Table(id).Attachments())
	}
	return n
}

func (c *cluster) reattach(sessions ...*linkpb.Reattach_Session) []uint64 {
	c.t.Helper()
	r := c.call(link.MethodReattach, tableID(1), 0, 0, &linkpb.Reattach{Sessions: sessions})
	c.want(r, wirepb.Code_OK)
	var reply linkpb.ReattachReply
	if err := proto.Unmarshal(r.GetPayload(), &reply); err != nil {
		c.t.Fatal(err)
	}
	return reply.GetNextEvents()
}

func sessionOf(player uint64) *linkpb.Reattach_Session {
	return &linkpb.Reattach_Session{Table: uint64(tableID(player / 10)), Player: player, Epoch: 1, Session: 100*player + 1}
}

func takeTwo(cfg *Config) { cfg.TakeAtOnce = 2 }

func TestEachTableIsTakenOverOnceBeforeItsFirstCommand(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 3, takeTwo)
		defer c.close()
		c.lead(0)
		seatMany(c, 20, `{"limit_ms":1000}`)
		due, _ := c.shards[0].state.NextDeadline()
		time.Sleep(time.Duration(due)*time.Millisecond - c.shards[0].Status().Now - 8*time.Millisecond)
		c.create(createTable(21, "bench", ``, 1, 211, 212, 213, 214), false) // advances log time to just before table 1's deadline
		from := c.entryCount()
		c.lead(1)
		c.want(c.call("table.leave", tableID(20), 201, 1, &wirepb.LeaveRequest{}), wirepb.Code_NOT_OVER)
		if first := c.logged(from); len(first) != 3 {
			t.Errorf("the first request waited for %d commands", len(first)-1)
		}
		c.create(createTable(22, "bench", ``, 1, 221, 222, 223, 224), false)
		time.Sleep(100 * time.Millisecond)
		taken := make(map[uint64]int)
		for _, m := range c.logged(from)[1:] {
			if seq := game.TableID(m.GetTable()).Seq(); m.GetTookOver() != nil {
				taken[seq]++
			} else if taken[seq] == 0 && seq != 22 {
				t.Errorf("%v comes before the table's TookOver", m)
			}
		}
		for seq := uint64(1); seq <= 21; seq++ {
			if taken[seq] != 1 {
				t.Errorf("table %d was taken over %d times", seq, taken[seq])
			}
		}
		if taken[22] != 0 {
			t.Error("the leader took over its own table")
		}
		if r := c.call("table.move", tableID(1), 11, 1, &wirepb.MoveRequest{Number: 1, Prompt: c.firstPrompt(1101), Move: []byte{2}}); r.GetCode() != wirepb.Code_OK {
			t.Errorf("the prompt that was about to time out got no more time: %v", r)
		}
		c.equal()
	})
}

// firstPrompt returns the number of the first prompt that a session has been sent.
func (c *cluster) firstPrompt(session uint64) uint64 {
	for _, p := range c.pushed(session) {
		var e wirepb.TableEvent
		if proto.Unmarshal(p.GetPayload(), &e) == nil && e.GetPrompt() != nil {
			return p.GetNumber()
		}
	}
	return 0
}

func TestTheSweepFindsTheLeadersWork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 2, takeTwo)
		defer c.close()
		c.lead(0)
		c.results.fail(context.DeadlineExceeded)
		for seq := uint64(1); seq <= 9; seq++ {
			c.create(createTable(seq, "bench", ``, 1, 0, 0, 0, 0), false)
		}
		time.Sleep(time.Minute)
		c.lead(1)
		time.Sleep(sweepAfter + sweepEvery) // this leader ends in the middle of its sweep
		from := c.entryCount()
		c.lead(0)
		c.results.fail(nil)
		time.Sleep(time.Second)
		if settled, _ := c.results.count(); settled != 9 {
			t.Errorf("%d of 9 hands are settled", settled)
		}
		if !c.logged(from)[0].GetTookOver().GetDeferred() {
			t.Error("the takeover needed no sweep")
		}
		c.equal()
	})
}

// A new leader's sweep over all tables voids a quarantined one and detaches absent players, although no command or deadline comes for
// those tables.
func TestTheSweepFindsQuarantinedTablesAndAbsentPlayers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var hangs atomic.Bool
		c := newCluster(t, 2, func(cfg *Config) {
			takeTwo(cfg)
			node := cfg.Node
			cfg.Games = map[string]game.Game{"tiny": buggyGame{bug: func(method string) {
				if node == "n1" && method == "Move" && hangs.Load() {
					panic(&panics.Hang{})
				}
			}}}
		})
		defer c.close()
		c.lead(0)
		seatMany(c, 9, `{"limit_ms":600000}`)
		hangs.Store(true)
		c.want(c.call("table.move", tableID(9), 91, 1, &wirepb.MoveRequest{Number: 1, Prompt: c.firstPrompt(9101), Move: []byte{2}}), wirepb.Code_OK)
		c.lead(1)
		time.Sleep(time.Second)
		if voided := c.results.voids(); !slices.Equal(voided, []game.TableID{tableID(9)}) {
			t.Errorf("voided %v, want the quarantined table", voided)
		}
		time.Sleep(11 * time.Second)
		if n := c.attachedSeats(); n != 0 {
			t.Errorf("%d seats are attached although no gateway has confirmed them", n)
		}
		c.equal()
	})
}

func TestReattachKeepsSeatsWithoutAnEntry(t *testing.T) {
	for name, fault := range map[string]func(c *cluster){
		"new link":       func(c *cluster) { c.shards[0].GatewayDown("gw") },
		"new leader":     func(c *cluster) { c.lead(1) },
		"after sweeping": func(c *cluster) { c.lead(1); time.Sleep(time.Second) },
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := newCluster(t, 2, takeTwo)
				defer c.close()
				c.lead(0)
				seatMany(c, 3, `{"limit_ms":600000}`)
				from := c.entryCount()
				fault(c)
				epoch, session, ahead, gone, stranger := sessionOf(13), sessionOf(14), sessionOf(21), sessionOf(91), sessionOf(19)
				epoch.Epoch, session.Session, ahead.LastEvent = 2, 7, 1000
				next := c.reattach(sessionOf(11), sessionOf(32), epoch, session, ahead, gone, stranger)
				if want := []uint64{uint64(len(c.pushed(1101))) + 1, uint64(len(c.pushed(3201))) + 1, 0, 0, 0, 0, 0}; !slices.Equal(next, want) {
					t.Errorf("next events %v, want %v", next, want)
				}
				if slices.ContainsFunc(c.logged(from), func(m *tablepb.Command) bool { return m.GetTookOver() == nil }) {
					t.Errorf("the log has %v", c.logged(from))
				}
				time.Sleep(30 * time.Second)
				if n := c.attachedSeats(); n != 2 {
					t.Errorf("%d seats are attached, want 2", n)
				}
			})
		})
	}
}

func TestAKeptSeatIsStillDetached(t *testing.T) {
	closed := &linkpb.SessionClosed{Session: 1101, Player: 11, Epoch: 1, Table: uint64(tableID(1))}
	for name, steps := range map[string]func(c *cluster){
		"the link breaks again": func(c *cluster) { c.reattach(sessionOf(11)); c.shards[1].GatewayDown("gw") },
		"the session closes":    func(c *cluster) { c.reattach(sessionOf(11)); c.shards[1].SessionClosed(closed) },
		"it has closed before":  func(c *cluster) { c.shards[1].SessionClosed(closed); c.reattach(sessionOf(11)) },
		"the Detach is queued": func(c *cluster) {
			release := make(chan struct{})
			time.Sleep(10*time.Second - 50*time.Millisecond)
			c.mu.Lock()
			c.stopped = release
			c.mu.Unlock()
			c.send(1, "table.leave", tableID(1), 12, 1, &wirepb.LeaveRequest{}) // the log holds this entry back
			time.Sleep(100 * time.Millisecond)
			time.AfterFunc(time.Millisecond, func() { close(release) })
			if next := c.reattach(sessionOf(11)); next[0] != 0 {
				t.Error("the leader keeps an attachment that it is about to end")
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := newCluster(t, 2, nil)
				defer c.close()
				c.lead(0)
				seatMany(c, 1, `{"limit_ms":600000}`)
				c.lead(1)
				steps(c)
				time.Sleep(12 * time.Second)
				if n := c.attachedSeats(); n != 0 {
					t.Errorf("%d seats are attached", n)
				}
			})
		})
	}
}

func TestPipelinedCreationsRespectMaxTables(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 1, func(cfg *Config) { cfg.MaxTables = 5 })
		defer c.close()
		c.lead(0)
		for seq := uint64(1); seq <= 20; seq++ {
			c.send(0, link.MethodCreate, 0, 0, 0, createTable(seq, "bench", ``, 1, 10*seq, 10*seq+1, 10*seq+2, 10*seq+3))
		}
		time.Sleep(time.Second)
		if st := c.shards[0].Status(); st.Tables != 5 || st.Refused != 15 {
			t.Errorf("%d tables, %d refused", st.Tables, st.Refused)
		}
	})
}

// BenchmarkTakeover measures the time from a new term to the first answered move, without Raft and links. The other tables are idle.
func BenchmarkTakeover(b *testing.B) {
	for _, tables := range []uint64{80, 8000} {
		b.Run(fmt.Sprint(tables), func(b *testing.B) { benchmarkTakeover(b, tables, 0) })
	}
}

// BenchmarkSleepingLeaderChange is BenchmarkTakeover for 80 live tables beside correspondence matches.
func BenchmarkSleepingLeaderChange(b *testing.B) {
	for _, matches := range []uint64{0, 8000} {
		b.Run(fmt.Sprint(matches), func(b *testing.B) { benchmarkTakeover(b, 80, matches) })
	}
}

func benchmarkTakeover(b *testing.B, tables, matches uint64) {
	announced := make(chan struct{}, 1)
	var prompts [4]uint64 // prompt numbers at table 1
	s, err := New(Config{
		Group: 7, Cluster: "c", Node: "n", Games: map[string]game.Game{"tiny": tabletest.Game{}}, MaxTables: 8192,
		Results: &fakeResults{}, Reports: &fakeResults{}, Pool: goPool{}, DetachAfter: time.Hour,
		Ended: func(context.Context, *linkpb.TableEnded) error { return nil },
		Announce: func(_ uint64, withdrawn bool) {
			if !withdrawn {
				announced <- struct{}{}
			}
		},
		Push: func(_ string, p *linkpb.Push) {
			if p.GetSession() < 8 && len(p.GetPayload()) > 0 && p.GetPayload()[0] == 4<<3|2 { // TableEvent.prompt
				prompts[p.GetSession()-4] = p.GetNumber()
			}
		},
	})
	if err != nil {
		b.Fatal(err)
	}
	ctx, cancel := context.WithCancel(b.Context())
	var run sync.WaitGroup
	defer run.Wait()
	defer cancel()
	run.Go(func() { _ = s.Run(ctx, (&directLog{s: s}).Propose) })
	answered := make(chan *linkpb.Response, 1)
	call := func(method string, table game.TableID, player uint64, m proto.Message) {
		payload, _ := proto.Marshal(m)
		req := &linkpb.Request{Method: method, Table: uint64(table), Player: player, Epoch: 1, Session: player, Payload: payload}
		s.Handle("gw", req, func(r *linkpb.Response) { answered <- r })
		if r := <-answered; r.GetCode() != wirepb.Code_OK {
			b.Fatal(r)
		}
	}
	s.OnState(true, 1)
	<-announced
	for seq := uint64(1); seq <= tables; seq++ {
		call(link.MethodCreate, 0, 0, createTable(seq, "bench", `{"turns":1000000000,"limit_ms":100000000}`, 1, seq*4, seq*4+1, seq*4+2, seq*4+3))
		for i := range uint64(4) {
			call("table.attach", tableID(seq), seq*4+i, &wirepb.AttachRequest{})
		}
	}
	for seq := tables + 1; seq <= tables+matches; seq++ {
		call(link.MethodCreate, 0, 0, matchSpec(seq, 0, 1, 2, 3, 4))
	}
	if matches > 0 {
		time.Sleep(5 * time.Second) // wait for the matches' first deals and checkpoints
	}
	for n := uint64(0); b.Loop(); n++ {
		s.mu.Lock()
		move := &wirepb.MoveRequest{Number: n/4 + 1, Prompt: prompts[n%4], Move: []byte{2}}
		s.mu.Unlock()
		s.OnState(true, n+2)
		<-announced
		call("table.move", tableID(1), 4+n%4, move)
	}
}
