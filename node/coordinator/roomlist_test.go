package coordinator

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// listedRoom has a new guest open a room of the game cards, and list it.
func (r *replica) listedRoom(t *testing.T, rules string) (host *wirepb.LoginReply, code uint32) {
	t.Helper()
	host, reply := r.guest(t), &wirepb.RoomReply{}
	r.do(t, requestOf("room.create", host, &wirepb.RoomCreateRequest{Number: 1, Play: &wirepb.RoomPlay{Game: "cards", Rules: []byte(rules), Bots: true}}), nil)
	if code := r.do(t, requestOf("room.publish", host, &wirepb.RoomPublishRequest{Number: 2, Listed: true}), reply); code != wirepb.Code_OK {
		t.Fatal(code)
	}
	return host, reply.Room.Code
}

func joinListed(p *wirepb.LoginReply, code uint32) *linkpb.Request {
	return requestOf("room.enter", p, &wirepb.RoomEnterRequest{Number: 1, Code: code, Listed: true})
}

func TestRoomListIsBuiltOnceASecondOutsideTheLog(t *testing.T) {
	challengeBubble(t, 1, func(t *testing.T, cl *cluster, _ *fakeChallenges) {
		r, parsed := cl.nodes[0], 0
		host, code := r.listedRoom(t, `{"cap":6,"motto":"buy gold"}`)
		play := r.c.cfg.Play
		r.c.cfg.Play = func(name string, rules []byte) ([]byte, int, error) {
			if rules == nil {
				parsed++
				return []byte(`{"cap":4,"motto":""}`), 4, nil
			}
			return play(name, rules)
		}
		read := func() *wirepb.RoomListReply {
			list := &wirepb.RoomListReply{}
			r.do(t, requestOf("room.list", nil, &wirepb.RoomListRequest{}), list)
			return list
		}
		want := &wirepb.ListedRoom{
			Code: code, Host: &wirepb.Person{Player: host.Player, Name: host.Name}, Taken: 1, MoreOptions: true,
			Play: &wirepb.RoomPlay{Game: "cards", Rules: []byte(`{"cap":6}`), Hands: 4, Seats: 4, MinSeats: 2, Bots: true, Unwatched: true},
		}
		synctest.Wait()
		entries := len(cl.log.batches(t))
		for range 100 {
			if list := read(); len(list.Rooms) != 1 || !proto.Equal(list.Rooms[0], want) {
				t.Fatalf("the list is %v", list)
			}
		}
		if n := len(cl.log.batches(t)) - entries; n != 0 || r.c.Counts().RoomLists != 100 {
			t.Errorf("%d reads have written %d entries", r.c.Counts().RoomLists, n)
		}
		r.do(t, joinListed(r.guest(t), code), nil)
		stale := read()
		time.Sleep(roomListEvery)
		if fresh := read(); stale.Rooms[0].Taken != 1 || fresh.Rooms[0].Taken != 2 || parsed != 1 {
			t.Errorf("the list is %v, and a second later %v; the defaults were read %d times", stale, fresh, parsed)
		}
	})
}

func TestListShowsNoFreeText(t *testing.T) {
	const defaults = `{"a":1,"b":false,"list":[1],"text":"x"}`
	long := "[" + strings.Repeat("1,", maxListedOptions/2) + "1]"
	for rules, want := range map[string]string{
		defaults:                               " false",
		`{"a":2,"b":true,"list":[1, 2]}`:       `{"a":2,"b":true,"list":[1,2]} false`,
		`{"a":2,"text":"buy gold"}`:            `{"a":2} true`,
		`{"list":["buy gold"]}`:                " true",
		`{"a":{"buy gold":1}}`:                 " true",
		`{"buy gold":1}`:                       " true",
		`{"a":2,"list":` + long + `,"b":true}`: `{"a":2,"b":true} true`,
		`"buy gold"`:                           " true",
	} {
		if o := changedOptions([]byte(rules), []byte(defaults)); fmt.Sprintf("%s %v", o.shown, o.more) != want {
			t.Errorf("%.60s: got %s %v, want %s", rules, o.shown, o.more, want)
		}
	}
	if o := changedOptions(nil, nil); o.more {
		t.Error("a game without rules has more options")
	}
}

func TestJoinLooksUpBlocks(t *testing.T) {
	challengeBubble(t, 1, func(t *testing.T, cl *cluster, db *fakeChallenges) {
		r := cl.nodes[0]
		_, code := r.listedRoom(t, "")
		blocker, pest := r.guest(t), r.guest(t)
		lookups := 0
		db.edit = func(parties []*coordpb.ChallengeParty) {
			if parties[0].Player != pest.Player {
				return
			}
			lookups++
			if lookups == 1 { // the blocker enters during the lookup
				r.do(t, joinListed(blocker, code), nil)
			}
			for _, party := range parties {
				party.Blocks = party.Player == blocker.Player
			}
		}
		if got := r.do(t, joinListed(pest, code), nil); got != wirepb.Code_ROOM_GONE || lookups != 2 {
			t.Errorf("the blocked player gets %v after %d lookups", got, lookups)
		}
		db.change(func() { db.down = true })
		if got := r.do(t, joinListed(r.guest(t), code), nil); got != wirepb.Code_OK {
			t.Errorf("without a database a player gets %v", got)
		}
	})
}

// A stranger that joins from the list is not among the last table's players, but the stranger's blocks apply to a rematch too.
func TestRematchLooksUpBlocksInAListedRoom(t *testing.T) {
	challengeBubble(t, 1, func(t *testing.T, cl *cluster, db *fakeChallenges) {
		r := cl.nodes[0]
		host, pest, blocker := r.guest(t), r.guest(t), r.guest(t)
		do := func(req *linkpb.Request) *wirepb.Room {
			t.Helper()
			reply := &wirepb.RoomReply{}
			if code := r.do(t, req, reply); code != wirepb.Code_OK {
				t.Fatalf("%s: %v", req.Method, code)
			}
			return reply.Room
		}
		for _, p := range []*wirepb.LoginReply{host, pest} {
			r.do(t, requestOf("queue.join", p, &wirepb.JoinRequest{Number: 1, Queue: "standard", Mode: "gomoku"}), nil)
		}
		pass(2 * time.Second)
		table := r.binding(t, host).Table
		r.do(t, requestOf(link.MethodEnded, nil, &linkpb.TableEnded{Table: table, Players: []uint64{host.Player, pest.Player}}), nil)
		do(requestOf("room.rematch", host, &wirepb.RoomRematchRequest{Number: 2, Table: table}))
		code := do(requestOf("room.publish", host, &wirepb.RoomPublishRequest{Number: 3, Listed: true})).Code
		do(joinListed(blocker, code))
		do(requestOf("room.leave", host, &wirepb.RoomLeaveRequest{Number: 4}))
		db.edit = func(parties []*coordpb.ChallengeParty) {
			for _, party := range parties {
				party.Blocks = party.Player == blocker.Player
			}
		}
		if room := do(requestOf("room.rematch", pest, &wirepb.RoomRematchRequest{Number: 2, Table: table})); room.Code == code {
			t.Errorf("the blocked player has entered %v", room)
		}
	})
}

func TestRoomListSwitchedOff(t *testing.T) {
	challengeBubble(t, 1, func(t *testing.T, cl *cluster, _ *fakeChallenges) {
		r := cl.nodes[0]
		host, code := r.listedRoom(t, "")
		r.c.cfg.NoRoomList = true
		for _, req := range []*linkpb.Request{
			requestOf("room.list", nil, &wirepb.RoomListRequest{}), joinListed(r.guest(t), code),
			requestOf("room.publish", host, &wirepb.RoomPublishRequest{Number: 3, Listed: true}),
		} {
			if got := r.do(t, req, nil); got != wirepb.Code_UNKNOWN_METHOD {
				t.Errorf("%s: %v", req.Method, got)
			}
		}
		reply := &wirepb.RoomReply{}
		if got := r.do(t, requestOf("room.publish", host, &wirepb.RoomPublishRequest{Number: 3}), reply); got != wirepb.Code_OK || reply.Room.Code == code {
			t.Errorf("unlisting gets %v and %v", got, reply)
		}
	})
}

func TestInvitationLimitsWrongCodes(t *testing.T) {
	challengeBubble(t, 1, func(t *testing.T, cl *cluster, _ *fakeChallenges) {
		r := cl.nodes[0]
		host, code := r.listedRoom(t, "")
		ask := func(origin uint64, code uint32, times int, want wirepb.Code) *wirepb.RoomInvitationReply {
			t.Helper()
			req, reply := requestOf("room.invitation", nil, &wirepb.RoomInvitationRequest{Code: code}), &wirepb.RoomInvitationReply{}
			req.Origin = origin
			for i := range times {
				if got := r.do(t, req, reply); got != want {
					t.Fatalf("origin %d, call %d: got %v, want %v", origin, i, got, want)
				}
			}
			return reply
		}
		for origin := range uint64(2) {
			ask(origin, 0, originAtOnce-1, wirepb.Code_ROOM_UNKNOWN)
			if got := ask(origin, code, 3, wirepb.Code_OK); got.Host != host.Name || got.Game != "cards" {
				t.Errorf("the invitation is %v", got)
			}
			ask(origin, 0, 1, wirepb.Code_ROOM_UNKNOWN)
			ask(origin, code, 1, wirepb.Code_ROOM_TRIES)
		}
		r.c.served.Store(0)
		ask(2, code, 1, wirepb.Code_NOT_LEADER)
	})
}

func TestOnlyGuessesSpendAttempts(t *testing.T) {
	challengeBubble(t, 1, func(t *testing.T, cl *cluster, _ *fakeChallenges) {
		const address = 7
		r := cl.nodes[0]
		_, code := r.listedRoom(t, "")
		login, player := requestOf("auth.guest", &wirepb.LoginReply{}, &wirepb.GuestRequest{}), &wirepb.LoginReply{}
		login.Origin = address
		r.do(t, login, player)
		number := uint64(0)
		enter := func(code uint32, listed bool, want wirepb.Code) {
			t.Helper()
			number += 2
			if got := r.do(t, requestOf("room.enter", player, &wirepb.RoomEnterRequest{Number: number - 1, Code: code, Listed: listed}), nil); got != want {
				t.Fatalf("call %d: got %v, want %v", number/2, got, want)
			}
			r.do(t, requestOf("room.leave", player, &wirepb.RoomLeaveRequest{Number: number}), nil)
		}

		for range 2 * originAtOnce {
			lookup := requestOf("room.invitation", nil, &wirepb.RoomInvitationRequest{})
			lookup.Origin = address
			r.do(t, lookup, nil)
		}
		for range 2 * triesAtOnce {
			enter(code, true, wirepb.Code_OK)
		}
		enter(code, false, wirepb.Code_OK)
		for range triesAtOnce - 1 {
			enter(code^1, true, wirepb.Code_ROOM_GONE)
		}
		enter(code, false, wirepb.Code_ROOM_TRIES)
		enter(code, true, wirepb.Code_OK)
	})
}

func TestLoginReportsAMissedResult(t *testing.T) {
	challengeBubble(t, 1, func(t *testing.T, cl *cluster, _ *fakeChallenges) {
		r := cl.nodes[0]
		host, code := r.listedRoom(t, "")
		r.do(t, requestOf("room.start", host, &wirepb.RoomStartRequest{Number: 3}), nil)
		pass(time.Second)
		table := r.binding(t, host).Table
		result := &wirepb.RoundResult{
			Table: table, Game: "cards", Title: "Cards", Totals: []int64{-2, 2}, Places: []uint32{2, 1}, Seat: 1,
			Seats: []*wirepb.SeatInfo{{Name: "bot", Strength: 2}, {Player: host.Player, Name: host.Name, Rating: 1100, Team: 2}},
		}
		r.do(t, requestOf(link.MethodEnded, nil, &linkpb.TableEnded{Table: table, Players: []uint64{host.Player}, Absent: []uint64{host.Player}, Result: result}), nil)
		time.Sleep(130 * time.Second)
		login := &wirepb.LoginReply{}
		r.do(t, requestOf("auth.resume", &wirepb.LoginReply{Player: host.Player}, &wirepb.ResumeRequest{}), login)
		if !proto.Equal(login.MissedResult, result) || login.LeftRoom.GetCode() != code || login.Room != 0 {
			t.Errorf("the login says %v", login)
		}
	})
}
