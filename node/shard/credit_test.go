package shard

import (
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// disruption is a table whose four players have 6 s for their first prompt, and have used 4 s.
type disruption struct {
	*cluster
	prompt uint64
	heard  atomic.Pointer[time.Time] // when the gateway was last heard on an open link; nil = it is not silent
}

func testDisruption(t *testing.T, timers *linkpb.Timers, test func(*disruption)) {
	synctest.Test(t, func(t *testing.T) {
		o := new(disruption)
		o.cluster = newCluster(t, 2, func(cfg *Config) {
			cfg.Silent = func() map[string]time.Duration {
				if heard := o.heard.Load(); heard != nil {
					return map[string]time.Duration{"gw": time.Since(*heard)}
				}
				return nil
			}
		})
		defer o.close()
		o.lead(0)
		spec := createTable(1, "bench", `{"limit_ms":6000}`, 1, 11, 12, 13, 14)
		spec.Timers = timers
		o.create(spec, false)
		for player := uint64(11); player <= 14; player++ {
			o.want(o.call("table.attach", tableID(1), player, 1, &wirepb.AttachRequest{}), wirepb.Code_OK)
		}
		time.Sleep(4 * time.Second)
		o.prompt = o.firstPrompt(1101)
		test(o)
		o.equal()
	})
}

func (o *disruption) kill()   { o.shards[o.leading()].GatewayDown("gw") }
func (o *disruption) freeze() { o.heard.Store(new(time.Now())) }

func (o *disruption) closeSession(sentAway bool) {
	o.shards[o.leading()].SessionClosed(&linkpb.SessionClosed{Session: 1101, Player: 11, Epoch: 1, Table: uint64(tableID(1)), SentAway: sentAway})
}

// resume attaches the first player in a new session, and returns the time that is left for the first prompt; 0 = it has timed out.
func (o *disruption) resume() time.Duration {
	o.want(o.call("table.attach", tableID(1), 11, 2, &wirepb.AttachRequest{}), wirepb.Code_OK)
	s := o.shards[o.leading()]
	s.mu.Lock()
	defer s.mu.Unlock()
	p := s.state.Table(tableID(1)).Message().GetSeats()[0].GetPrompt()
	if p.GetNumber() != o.prompt {
		return 0
	}
	return time.Duration(p.GetDueMs()-s.state.Now()) * time.Millisecond
}

func (o *disruption) displacements() (n int) {
	for _, c := range o.logged(0) {
		if c.GetDisplace() != nil {
			n++
		}
	}
	return n
}

func TestServerFailuresCostNoTurn(t *testing.T) {
	for name, fault := range map[string]func(*disruption){
		"killed":          (*disruption).kill,
		"frozen":          (*disruption).freeze,
		"sent away":       func(o *disruption) { o.closeSession(true) },
		"with the leader": func(o *disruption) { o.lead(1) },
		"frozen until its link ends": func(o *disruption) {
			o.freeze()
			time.AfterFunc(3*time.Second, func() { o.heard.Store(nil); o.shards[0].GatewayLost("gw", 3*time.Second) })
		},
		"before the leader": func(o *disruption) { o.kill(); time.Sleep(4 * time.Second); o.lead(1) },
	} {
		for _, away := range []time.Duration{500 * time.Millisecond, 9 * time.Second, 25 * time.Second} {
			t.Run(name+"/"+away.String(), func(t *testing.T) {
				testDisruption(t, nil, func(o *disruption) {
					fault(o)
					time.Sleep(away)
					if left := o.resume(); left < 3*time.Second || left > 6*time.Second {
						t.Errorf("the player has %v left, want 3 s, or a little more after a leader change", left)
					}
					move := &wirepb.MoveRequest{Number: 1, Prompt: o.prompt, Move: []byte{2}}
					o.want(o.call("table.move", tableID(1), 11, 2, move), wirepb.Code_OK)
					time.Sleep(3 * time.Second) // for the timers that the fault has started
				})
			})
		}
	}
}

func TestCreditCountsFromTheLastContact(t *testing.T) {
	for name, fault := range map[string]func(*disruption){
		"a silent link":  func(o *disruption) { o.freeze(); time.Sleep(3 * time.Second) },
		"an ended link":  func(o *disruption) { time.Sleep(3 * time.Second); o.shards[0].GatewayLost("gw", 3*time.Second) },
		"a later leader": func(o *disruption) { o.kill(); time.Sleep(4 * time.Second); o.lead(1) },
		"two ended links": func(o *disruption) {
			o.kill()
			time.Sleep(time.Second)
			o.kill()
		},
	} {
		t.Run(name, func(t *testing.T) {
			testDisruption(t, &linkpb.Timers{TurnMs: 60_000}, func(o *disruption) {
				fault(o)
				time.Sleep(500 * time.Millisecond)
				if left := o.resume(); (left - 56*time.Second).Abs() > 10*time.Millisecond {
					t.Errorf("the player has %v left, want 56 s", left)
				}
			})
		})
	}
}

func TestFailuresWithoutCredit(t *testing.T) {
	for name, c := range map[string]struct {
		timers *linkpb.Timers
		fault  func(*disruption)
	}{
		"the client closes":           {nil, func(o *disruption) { o.closeSession(false) }},
		"it closes before a failure":  {nil, func(o *disruption) { o.closeSession(false); o.kill() }},
		"it closes before a takeover": {nil, func(o *disruption) { o.lead(1); o.closeSession(false) }},
		"it detaches before a failure": {nil, func(o *disruption) {
			o.want(o.call("table.detach", tableID(1), 11, 1, &wirepb.DetachRequest{}), wirepb.Code_OK)
			o.kill()
		}},
		"the gateway still has it": {nil, func(o *disruption) { o.kill(); o.reattach(sessionOf(11)) }},
		"the credit is off":        {&linkpb.Timers{NoTimeCredit: true}, (*disruption).kill},
	} {
		t.Run(name, func(t *testing.T) {
			testDisruption(t, c.timers, func(o *disruption) {
				c.fault(o)
				time.Sleep(7 * time.Second)
				if left := o.resume(); left != 0 {
					t.Errorf("the player has %v left", left)
				}
				if c.timers != nil && o.displacements() != 0 {
					t.Errorf("the log has %d Displace commands", o.displacements())
				}
			})
		})
	}
}

func TestAutoPlayStartsAfterTheCredit(t *testing.T) {
	testDisruption(t, &linkpb.Timers{TurnMs: 600_000}, func(o *disruption) {
		o.kill()
		o.resume()
		time.Sleep(29 * time.Second)
		if n := count[*wirepb.TableEvent_AutoPlay](o.cluster, 1102); n != 0 {
			t.Errorf("%d seats went to auto-play during their credit", n)
		}
		time.Sleep(2 * time.Second)
		if n := count[*wirepb.TableEvent_AutoPlay](o.cluster, 1102); n != 3 {
			t.Errorf("%d seats went to auto-play after their credit, want 3", n)
		}
		if n := o.displacements(); n != 4 {
			t.Errorf("the log has %d Displace commands for four seats", n)
		}
	})
}

// A displaced seat gets no pushes, so a gateway that still has its session must learn to attach it again.
func TestDisplacedSessionMustAttachAgain(t *testing.T) {
	testDisruption(t, nil, func(o *disruption) {
		o.freeze()
		time.Sleep(2500 * time.Millisecond)
		o.heard.Store(nil)
		pushed := o.pushed(1101)
		if last := pushed[len(pushed)-1]; last.GetKind() != wirepb.Push_NOTICE {
			t.Errorf("the last push is %v, want the notice Detached", last)
		}
		if next := o.reattach(sessionOf(11)); next[0] != 0 {
			t.Error("the leader has confirmed a displaced seat")
		}
	})
}

// Under overload, further commands would slow the cluster even more.
func TestASlowGatewayAddsNothingToTheLog(t *testing.T) {
	for name, fault := range map[string]func(*disruption){
		"it stutters":        (*disruption).freeze,
		"it confirms slowly": func(o *disruption) { o.lead(1) },
	} {
		t.Run(name, func(t *testing.T) {
			testDisruption(t, &linkpb.Timers{TurnMs: 60_000}, func(o *disruption) {
				fault(o)
				time.Sleep(time.Second)
				o.want(o.call("table.move", tableID(1), 11, 1, &wirepb.MoveRequest{Number: 1, Prompt: o.prompt, Move: []byte{2}}), wirepb.Code_OK)
				o.want(o.call("table.attach", tableID(1), 11, 1, &wirepb.AttachRequest{}), wirepb.Code_OK)
				o.reattach(sessionOf(12), sessionOf(13), sessionOf(14))
				o.heard.Store(nil)
				time.Sleep(5 * time.Second)
				if slices.ContainsFunc(o.logged(0), func(c *tablepb.Command) bool { return c.GetDisplace() != nil }) {
					t.Errorf("the log has %v", o.logged(0))
				}
			})
		})
	}
}
