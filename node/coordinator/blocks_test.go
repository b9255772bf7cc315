package coordinator

import (
	"fmt"
	"net/netip"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	origins "teahouse/pkg/cluster/origin"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func TestBlockOvertakesALookup(t *testing.T) {
	challengeBubble(t, 1, func(t *testing.T, cl *cluster, db *fakeChallenges) {
		r := cl.nodes[0]
		ann, pest, other := r.guest(t), r.guest(t), r.guest(t)
		db.edit = func([]*coordpb.ChallengeParty) {
			r.c.Handle("node-1", requestOf(link.MethodBlock, ann, &linkpb.Block{Other: pest.Player}), func(*linkpb.Response) {})
			synctest.Wait()
		}
		for _, from := range []*wirepb.LoginReply{pest, other} {
			send := &wirepb.ChallengeSendRequest{Key: 1, Players: []uint64{ann.Player}, Play: &wirepb.RoomPlay{Game: "gomoku"}}
			r.challenge(t, "challenge.send", from, send, wirepb.Code_OK)
		}
		if listed := r.c.matchesOf(game.PlayerID(ann.Player)).Challenges; len(listed) != 1 || listed[0].Seats[0].Player != other.Player {
			t.Errorf("the player finds %v", listed)
		}
		send := &wirepb.ChallengeSendRequest{Key: 1, Players: []uint64{pest.Player}, Play: &wirepb.RoomPlay{Game: "gomoku"}}
		r.challenge(t, "challenge.send", ann, send, wirepb.Code_BAD_REQUEST)
	})
}

func TestLinkLooksEndedToABlockedPlayer(t *testing.T) {
	challengeBubble(t, 1, func(t *testing.T, cl *cluster, db *fakeChallenges) {
		r := cl.nodes[0]
		ann, pest := r.guest(t), r.guest(t)
		sent := r.challenge(t, "challenge.send", ann, &wirepb.ChallengeSendRequest{Key: 1, LinkSeats: 1, Play: &wirepb.RoomPlay{Game: "gomoku"}}, wirepb.Code_OK)
		db.edit = func(parties []*coordpb.ChallengeParty) { parties[1].Blocks = true }
		for _, method := range []string{"challenge.show", "challenge.accept"} {
			r.challenge(t, method, pest, &wirepb.ChallengeRequest{Link: sent.Link}, wirepb.Code_CHALLENGE_GONE)
		}
		r.challenge(t, "challenge.show", ann, &wirepb.ChallengeRequest{Link: sent.Link}, wirepb.Code_OK)
	})
}

func TestRematchLooksUpBlocks(t *testing.T) {
	for name, c := range map[string]struct {
		edit  func([]*coordpb.ChallengeParty)
		meets bool
		told  int // expected number of decline notices
	}{
		"no block":   {nil, true, 1},
		"blocking":   {func(p []*coordpb.ChallengeParty) { p[1].Blocked = true }, false, 1},
		"is blocked": {func(p []*coordpb.ChallengeParty) { p[1].Blocks = true }, false, 0},
	} {
		challengeBubble(t, 1, func(t *testing.T, cl *cluster, db *fakeChallenges) {
			r := cl.nodes[0]
			ann, bob := r.guest(t), r.guest(t)
			for _, p := range []*wirepb.LoginReply{ann, bob} {
				r.do(t, requestOf("queue.join", p, &wirepb.JoinRequest{Number: 1, Queue: "standard", Mode: "gomoku"}), nil)
			}
			pass(2 * time.Second)
			table := r.binding(t, ann).Table
			r.do(t, requestOf(link.MethodEnded, nil, &linkpb.TableEnded{Table: table, Players: []uint64{ann.Player, bob.Player}}), nil)
			db.edit = c.edit
			var rooms [2]wirepb.RoomReply
			for i, p := range []*wirepb.LoginReply{ann, bob} {
				if code := r.do(t, requestOf("room.rematch", p, &wirepb.RoomRematchRequest{Number: 2, Table: table}), &rooms[i]); code != wirepb.Code_OK {
					t.Fatalf("%s: %v", name, code)
				}
			}
			if meets := rooms[0].Room.Code == rooms[1].Room.Code; meets != c.meets {
				t.Errorf("%s: the rooms are %v and %v", name, rooms[0].Room, rooms[1].Room)
			}
			before := r.notices()
			code := r.do(t, requestOf("room.decline", ann, &wirepb.RoomDeclineRequest{Table: table}), nil)
			if told := r.notices() - before; code != wirepb.Code_OK || told != c.told {
				t.Errorf("%s: a decline gets %v and causes %d notices", name, code, told)
			}
		})
	}
}

// withoutBlocks is a database that is down, on a node that has no copy of the blocks.
type withoutBlocks struct{ *fakeChallenges }

func (withoutBlocks) Parties(_ game.PlayerID, _ []game.PlayerID, _ []string, done func([]*coordpb.ChallengeParty, error)) {
	done(nil, errTest)
}

func TestBlocksDoNotLapseWithTheDatabase(t *testing.T) {
	challengeBubble(t, 1, func(t *testing.T, cl *cluster, db *fakeChallenges) {
		r := cl.nodes[0]
		ann, pest, other := r.guest(t), r.guest(t), r.guest(t)
		sent := r.challenge(t, "challenge.send", ann, &wirepb.ChallengeSendRequest{Key: 1, LinkSeats: 1, Play: &wirepb.RoomPlay{Game: "gomoku"}}, wirepb.Code_OK)
		var listed wirepb.RoomReply
		r.do(t, requestOf("room.create", ann, &wirepb.RoomCreateRequest{Number: 1, Play: &wirepb.RoomPlay{Game: "cards"}}), nil)
		r.do(t, requestOf("room.publish", ann, &wirepb.RoomPublishRequest{Number: 2, Listed: true}), &listed)
		tries := func(p *wirepb.LoginReply, number uint64, enter, show game.Code) {
			t.Helper()
			r.challenge(t, "challenge.show", p, &wirepb.ChallengeRequest{Link: sent.Link}, show)
			if got := r.do(t, requestOf("room.enter", p, &wirepb.RoomEnterRequest{Number: number, Code: listed.Room.GetCode(), Listed: true}), nil); got != enter {
				t.Errorf("entering gets %v, want %v", got, enter)
			}
		}
		r.c.cfg.Challenges = withoutBlocks{db}
		tries(pest, 1, wirepb.Code_UNAVAILABLE, wirepb.Code_UNAVAILABLE)
		r.c.cfg.Challenges = db
		db.change(func() { db.down = true })
		db.edit = func(p []*coordpb.ChallengeParty) { p[1].Blocks = p[0].Player == pest.Player }
		tries(pest, 2, wirepb.Code_ROOM_GONE, wirepb.Code_CHALLENGE_GONE)
		tries(other, 1, wirepb.Code_OK, wirepb.Code_OK)
	})
}

func TestRematchWithoutADatabase(t *testing.T) {
	challengeBubble(t, 1, func(t *testing.T, cl *cluster, _ *fakeChallenges) {
		r := cl.nodes[0]
		ann, bob := r.guest(t), r.guest(t)
		for _, p := range []*wirepb.LoginReply{ann, bob} {
			r.do(t, requestOf("queue.join", p, &wirepb.JoinRequest{Number: 1, Queue: "standard", Mode: "gomoku"}), nil)
		}
		pass(2 * time.Second)
		table := r.binding(t, ann).Table
		r.do(t, requestOf(link.MethodEnded, nil, &linkpb.TableEnded{Table: table, Players: []uint64{ann.Player, bob.Player}}), nil)
		r.c.cfg.Challenges = nil
		r.do(t, requestOf("room.rematch", ann, &wirepb.RoomRematchRequest{Number: 2, Table: table}), nil)
		before := r.notices()
		r.do(t, requestOf("room.decline", bob, &wirepb.RoomDeclineRequest{Table: table}), nil)
		if told := r.notices() - before; told != 1 {
			t.Errorf("a decline causes %d notices", told)
		}
		start := requestOf("room.start", ann, &wirepb.RoomStartRequest{Number: 3, MinMembers: 2})
		if code := r.do(t, start, nil); code != wirepb.Code_ROOM_UNREADY {
			t.Errorf("a start that would give the opponent's seat to a bot gets %v", code)
		}
	})
}

func TestWithdrawalNeedsAFilter(t *testing.T) {
	challengeBubble(t, 1, func(t *testing.T, cl *cluster, _ *fakeChallenges) {
		for filter, want := range map[*linkpb.ChallengeFilter]game.Code{
			{}: wirepb.Code_BAD_REQUEST, {Id: 1}: wirepb.Code_NOT_FOUND, {Challenger: 1}: wirepb.Code_NOT_FOUND, {Network: 1}: wirepb.Code_OK,
		} {
			if code := cl.nodes[0].do(t, requestOf(link.MethodWithdrawChallenges, nil, filter), nil); code != want {
				t.Errorf("%v: %v", filter, code)
			}
		}
	})
}

func TestLeaderListsNoChallengesUntilItHasCaughtUp(t *testing.T) {
	challengeBubble(t, 1, func(t *testing.T, cl *cluster, _ *fakeChallenges) {
		r, list := cl.nodes[0], requestOf(link.MethodChallenges, nil, &linkpb.ChallengeFilter{})
		term := r.c.served.Swap(0)
		behind := r.do(t, list, nil)
		r.c.served.Store(term)
		if caughtUp := r.do(t, list, nil); behind != wirepb.Code_NOT_LEADER || caughtUp != wirepb.Code_OK {
			t.Errorf("the leader answers %v, and then %v", behind, caughtUp)
		}
	})
}

func TestRoomCodeTriesOfANetwork(t *testing.T) {
	challengeBubble(t, 1, func(t *testing.T, cl *cluster, _ *fakeChallenges) {
		r, allowed := cl.nodes[0], 0
		for n := range 16*originAtOnce/triesAtOnce + 1 {
			login, p := requestOf("auth.guest", &wirepb.LoginReply{}, &wirepb.GuestRequest{}), &wirepb.LoginReply{}
			login.Origin = origins.Of(netip.MustParseAddr(fmt.Sprintf("2001:db8:1:%x::1", n)))
			r.do(t, login, p)
			for range triesAtOnce {
				if r.c.mayTry(p.Player) {
					allowed++
				}
			}
		}
		if want := 16 * originAtOnce; allowed < want || allowed >= want+triesAtOnce {
			t.Errorf("a /48 tries %d codes, want %d", allowed, want)
		}
	})
}
