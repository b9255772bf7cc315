package coordinator

import (
	"fmt"
	"net/netip"
	"testing"
	"testing/synctest"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/link"
	"teahouse/pkg/link/linkpb"
	origins "teahouse/pkg/origin"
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
