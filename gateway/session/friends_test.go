package session

import (
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// A list that a notice has overtaken may be the older of the two, so the client is told to read it again.
func TestOvertakenFriendList(t *testing.T) {
	d, nodes := following(t)
	c := d.client().login(9, 4)
	poll := nodes.heard(t)
	c.call(wirepb.MethodFriendList, 0, &wirepb.FriendsRequest{})
	list := receive(t, d.up.calls)
	online, _ := proto.Marshal(&wirepb.Notice{Body: &wirepb.Notice_Friend{Friend: &wirepb.Friend{Player: 8, Presence: wirepb.Friend_ONLINE}}})
	poll.answer(&linkpb.FollowReply{Told: []*linkpb.Told{{Players: []uint64{9}, Notice: online}}})
	if n := c.notice(); n.GetFriend() == nil {
		t.Fatalf("got %v, want the friend", n)
	}
	list.answer(wirepb.Code_OK, &wirepb.FriendsReply{})
	if n := c.notice(); n.GetMissed() == nil {
		t.Fatalf("got %v, want Missed", n)
	}
	c.reply(wirepb.Code_OK)
	c.call(wirepb.MethodFriendList, 0, &wirepb.FriendsRequest{})
	list = receive(t, d.up.calls)
	d.hub.tell([]*linkpb.Told{{Players: []uint64{9}, Notice: news("about no friend")}})
	c.notice()
	list.answer(wirepb.Code_OK, &wirepb.FriendsReply{})
	c.reply(wirepb.Code_OK) // no second Missed precedes it
}

// When a node is lost, the clients that have listed their friends read them again, even if that node is not their home.
func TestLostNodeOutdatesFriendLists(t *testing.T) {
	d, _ := following(t)
	reader, other := d.client().login(9, 4), d.client().login(8, 5)
	reader.call(wirepb.MethodFriendList, 0, &wirepb.FriendsRequest{})
	receive(t, d.up.calls).answer(wirepb.Code_OK, &wirepb.FriendsReply{})
	reader.reply(wirepb.Code_OK)
	d.hub.topics.answered(heard{node: "node-2"})
	if n := reader.notice(); n.GetMissed() == nil {
		t.Fatalf("got %v, want Missed", n)
	}
	d.hub.tell([]*linkpb.Told{{Players: []uint64{8}, Notice: news("next")}})
	if n := other.notice(); n.GetRenewed() == nil {
		t.Errorf("a client without a list got %v", n)
	}
}

// Friends see a player's table, so a move to the next one is reported although the player never stopped playing.
func TestNextTableIsReported(t *testing.T) {
	d, nodes := following(t)
	c := d.client().login(9, 4)
	nodes.heard(t)
	c.attach(table, 0)
	nodes.heard(t)
	c.attach(table+1, 0)
	if poll := nodes.heard(t); poll.Followers[0].Doing != linkpb.Doing_PLAYING {
		t.Errorf("the node is told %v", poll.Followers)
	}
}
