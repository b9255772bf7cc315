package upstream

import (
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

func TestRoomsArePagedFromOneSharedList(t *testing.T) {
	links := silent{"node-2": {}}
	d, node, now := inMemory(t, links), links["node-2"], time.Unix(1000, 0)
	var answers []*linkpb.Response
	ask := func(m *wirepb.RoomListRequest) {
		payload, _ := proto.Marshal(m)
		d.Call(now, &linkpb.Request{Method: wirepb.MethodRoomList, Payload: payload}, wirepb.Scope_CLUSTER, func(r *linkpb.Response) { answers = append(answers, r) })
		d.Answer()()
	}
	answer := func(r *linkpb.Response) {
		node.done[len(node.done)-1](r, nil)
		d.Answer()()
	}
	page := func(i int) (codes []uint32, total, next uint32) {
		m := &wirepb.RoomListReply{}
		if err := proto.Unmarshal(answers[i].Payload, m); err != nil || answers[i].Code != wirepb.Code_OK {
			t.Fatalf("answer %d is %v, %v", i, answers[i], err)
		}
		for _, r := range m.Rooms {
			codes = append(codes, r.Code)
		}
		return codes, m.Total, m.Next
	}
	whole := &wirepb.RoomListReply{}
	for code := range uint32(90) {
		play := &wirepb.RoomPlay{Game: []string{"a", "b", "large"}[code%3]}
		if code >= 60 && play.Game == "large" {
			play.Title = strings.Repeat("x", roomPageBytes/2)
		}
		whole.Rooms = append(whole.Rooms, &wirepb.ListedRoom{Code: code, Play: play})
	}
	payload, _ := proto.Marshal(whole)

	ask(&wirepb.RoomListRequest{Game: "a", Limit: 2})
	ask(&wirepb.RoomListRequest{Game: "b", Offset: 28, Limit: 2})
	answer(&linkpb.Response{Payload: payload})
	for _, m := range []*wirepb.RoomListRequest{{Game: "large", Offset: 20}, {Game: "none"}, {Offset: 1<<32 - 1}, {}, {Limit: 50}, {Limit: 51}} {
		ask(m)
	}
	for i, want := range []struct {
		codes       []uint32
		total, next uint32
	}{{[]uint32{0, 3}, 30, 2}, {[]uint32{85, 88}, 30, 0}, {[]uint32{62, 65}, 30, 22}, {nil, 0, 0}, {nil, 90, 0}} {
		if codes, total, next := page(i); !slices.Equal(codes, want.codes) || total != want.total || next != want.next {
			t.Errorf("page %d has %v of %d, and then %d; want %v", i, codes, total, next, want)
		}
	}
	usual, _, _ := page(5)
	most, _, _ := page(6)
	if len(usual) != 20 || len(most) != 50 || answers[7].Code != wirepb.Code_BAD_REQUEST || len(node.asked) != 1 {
		t.Errorf("pages of %d and %d rooms, then %v, from %d calls", len(usual), len(most), answers[7].Code, len(node.asked))
	}

	for i, c := range []struct {
		sent *linkpb.Response
		want wirepb.Code
	}{
		{&linkpb.Response{}, wirepb.Code_OK},
		{&linkpb.Response{Payload: []byte{0xff}}, wirepb.Code_INTERNAL},
		{&linkpb.Response{Code: wirepb.Code_UNKNOWN_METHOD}, wirepb.Code_UNKNOWN_METHOD},
	} {
		now, answers = now.Add(listEvery), nil
		ask(&wirepb.RoomListRequest{})
		answer(c.sent)
		ask(&wirepb.RoomListRequest{})
		if len(answers) != 2 || answers[1].Code != c.want || len(answers[1].Payload) != 0 || len(node.asked) != 2+i {
			t.Errorf("after %v: %v from %d calls", c.sent, answers, len(node.asked))
		}
	}
}
