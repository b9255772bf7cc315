package coordinator

import (
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

func TestLoginRepeatsAnOpenRematchOffer(t *testing.T) {
	for _, then := range []string{"waits", "blocked", "withdraws", "leaves", "expires", "declined", "accepted"} {
		challengeBubble(t, 1, func(t *testing.T, cl *cluster, db *fakeChallenges) {
			r := cl.nodes[0]
			ann, bob := r.guest(t), r.guest(t)
			do := func(method string, p *wirepb.LoginReply, request, reply proto.Message) {
				t.Helper()
				if code := r.do(t, requestOf(method, p, request), reply); code != wirepb.Code_OK {
					t.Fatalf("%s: %s gets %v", then, method, code)
				}
			}
			for _, p := range []*wirepb.LoginReply{ann, bob} {
				do("queue.join", p, &wirepb.JoinRequest{Number: 1, Queue: "standard", Mode: "gomoku"}, nil)
			}
			pass(2 * time.Second)
			table := r.binding(t, ann).Table
			do(link.MethodEnded, nil, &linkpb.TableEnded{Table: table, Players: []uint64{ann.Player, bob.Player}}, nil)
			db.edit = func(p []*coordpb.ChallengeParty) { p[1].Blocks = then == "blocked" }
			do("room.rematch", ann, &wirepb.RoomRematchRequest{Number: 2, Table: table}, nil)
			switch then {
			case "withdraws":
				do("room.decline", ann, &wirepb.RoomDeclineRequest{Table: table}, nil)
			case "leaves":
				do("room.leave", ann, &wirepb.RoomLeaveRequest{Number: 3}, nil)
			case "expires":
				pass(offerLasts)
			case "declined":
				do("room.decline", bob, &wirepb.RoomDeclineRequest{Table: table}, nil)
			case "accepted":
				do("room.rematch", bob, &wirepb.RoomRematchRequest{Number: 2, Table: table}, nil)
			}
			var login wirepb.LoginReply
			do("auth.resume", bob, &wirepb.ResumeRequest{}, &login)
			offers := login.RematchOffers
			repeated := len(offers) == 1 && offers[0].Table == table && offers[0].By.Player == ann.Player
			if then == "waits" && !repeated || then != "waits" && len(offers) > 0 {
				t.Errorf("%s: the login has the offers %v", then, offers)
			}
		})
	}
}

func TestOldOffersAreForgotten(t *testing.T) {
	var offers recentOffers
	began := time.Now()
	for table := range 10 {
		offers.put(state.Offer{News: &wirepb.RematchOffered{Table: uint64(table)}}, began.Add(time.Duration(table)*offerLasts))
	}
	if len(offers.older) != 1 || len(offers.newer) != 1 || offers.older[8] == nil {
		t.Errorf("still kept: %v and %v", offers.older, offers.newer)
	}
}
