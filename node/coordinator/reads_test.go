package coordinator

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/wire/wirepb"
)

// A leader that has been replaced without knowing it gives no answer but NOT_LEADER, except to the polls. Its memory lacks the newest
// logins, rooms, challenges and matches, so it would tell their players that they are gone.
func TestDeposedLeaderAnswersOnlyPolls(t *testing.T) {
	polls := []string{wirepb.MethodQueueList, wirepb.MethodRoomList, link.MethodPresent, link.MethodRelay, link.MethodRevoked}
	var deposed atomic.Bool
	bubble(t, 2, func(c *Config) {
		c.Confirm = func(context.Context, uint64) error {
			if deposed.Load() {
				return raftgroup.ErrNotLeader
			}
			return nil
		}
	}, func(t *testing.T, cl *cluster) {
		leader := cl.nodes[0]
		cl.log.lead(leader)
		player := leader.guest(t)
		if code := leader.do(t, requestOf(wirepb.MethodRoomInvitation, nil, &wirepb.RoomInvitationRequest{}), nil); code != wirepb.Code_ROOM_UNKNOWN {
			t.Errorf("a current leader answers %v", code)
		}
		deposed.Store(true)
		cl.log.failing(func() (error, bool) { return raftgroup.ErrNotLeader, true })
		lapsed := leader.ask(&linkpb.Request{Method: wirepb.MethodAuthResume, Family: &linkpb.Family{Lapsed: 99, Number: 1}})
		answers := make(map[string]<-chan *linkpb.Response)
		for name, m := range methods {
			if m.handle != nil {
				answers[name] = leader.ask(&linkpb.Request{Method: name, Player: player.Player + 1, Epoch: 99})
			}
		}
		pass(time.Second)
		cl.log.lead(cl.nodes[1])
		if r := <-lapsed; r.Code != wirepb.Code_NOT_LEADER {
			t.Errorf("a guest who returns gets %v", r.Code)
		}
		for name, answer := range answers {
			code := (<-answer).Code // a request that is malformed for every leader may be refused by any
			if answered := code != wirepb.Code_NOT_LEADER && code != wirepb.Code_BAD_REQUEST; answered != slices.Contains(polls, name) {
				t.Errorf("%s: %v", name, code)
			}
		}
	})
}

// Reads keep their order, and none uses a confirmation that began before it arrived. Those that wait together share one.
func TestReadsShareConfirmations(t *testing.T) {
	var confirmations chan error
	bubble(t, 2, func(c *Config) {
		c.MaxWaiting, confirmations = 3, make(chan error)
		c.Confirm = func(context.Context, uint64) error { return <-confirmations }
	}, func(t *testing.T, cl *cluster) {
		leader := cl.nodes[0]
		cl.log.lead(leader)
		synctest.Wait()
		echo := func(_ string, req *linkpb.Request, reply service.Reply) { reply(&linkpb.Response{Detail: req.Method}) }
		plain := service.Methods{"read": echo, "other": echo}
		handlers := leader.c.Current(plain, "read")
		answers := make(chan string, 10)
		send := func(method string, names ...string) {
			for _, name := range names {
				handlers[method]("gw-1", &linkpb.Request{Method: name}, func(r *linkpb.Response) { answers <- r.Detail + r.Code.String() })
				synctest.Wait()
			}
		}
		expect := func(want ...string) {
			t.Helper()
			synctest.Wait()
			var got []string
			for len(answers) > 0 {
				got = append(got, <-answers)
			}
			if !slices.Equal(got, want) {
				t.Errorf("%q, want %q", got, want)
			}
		}
		plain["read"]("gw-1", &linkpb.Request{Method: "y"}, func(r *linkpb.Response) { answers <- r.Detail })
		expect("y") // the service's own handlers are unchanged
		send("other", "z")
		send("read", "a", "b", "c", "d", "e")
		expect("zOK", "BUSY")
		confirmations <- raftgroup.ErrNotLeader // a follower was slow, but the leadership lasts
		expect()
		confirmations <- nil
		expect("aOK")
		confirmations <- nil
		expect("bOK", "cOK", "dOK")

		send("read", "f")
		cl.log.lead(cl.nodes[1])
		synctest.Wait()
		confirmations <- nil
		send("read", "g")
		expect("NOT_LEADER", "NOT_LEADER")
	})
}

func TestReadsAreRefusedByFollowersAndAfterTheEnd(t *testing.T) {
	var slow atomic.Int32 // how many more confirmations fail
	bubble(t, 2, func(c *Config) {
		c.Confirm = func(context.Context, uint64) error {
			if slow.Add(-1) >= 0 {
				return raftgroup.ErrNotLeader
			}
			return nil
		}
	}, func(t *testing.T, cl *cluster) {
		leader := cl.nodes[0]
		cl.log.lead(leader)
		player := leader.guest(t)
		if code := cl.nodes[1].do(t, &linkpb.Request{Method: wirepb.MethodQueueList}, nil); code != wirepb.Code_NOT_LEADER {
			t.Errorf("a follower answers a poll with %v", code)
		}
		slow.Store(3)
		began := time.Now()
		code := leader.do(t, requestOf(wirepb.MethodRoomTalk, player, &wirepb.TalkRequest{}), nil)
		if pauses := time.Since(began) / leader.c.cfg.RetryEvery; code == wirepb.Code_OK || code == wirepb.Code_NOT_LEADER || pauses != 3 {
			t.Errorf("a player without a room gets %v after %d pauses", code, pauses)
		}
		cl.stop()
		if code := leader.c.queueRead(pendingRead{}); code != wirepb.Code_BUSY {
			t.Errorf("a stopped coordinator answers %v", code)
		}
	})
}
