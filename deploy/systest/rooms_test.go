package systest

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"teahouse/deploy/cluster"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// ask sends a room request, and checks that the reply has the code want.
func (p player) ask(t *testing.T, ctx context.Context, request proto.Message, want game.Code) *wirepb.Room {
	t.Helper()
	room, err := p.AskRoom(ctx, request)
	if got := game.CodeOf(err, wirepb.Code_OK); got != want || err != nil && got == wirepb.Code_OK {
		t.Fatalf("%T: %v, want %v", request, err, want)
	}
	return room
}

// playAll lets people who have been matched play their round, and returns its table.
func playAll(t *testing.T, ctx context.Context, players []player) (id game.TableID) {
	t.Helper()
	var wg sync.WaitGroup
	ids := make([]game.TableID, len(players))
	for i, p := range players {
		wg.Go(func() {
			var err error
			if ids[i], err = p.WaitMatched(ctx); err != nil {
				t.Errorf("player %d: %v", i, err)
				return
			}
			table, err := p.Attach(ctx, ids[i])
			if err != nil {
				t.Error(err)
				return
			}
			if _, err := p.play(ctx, table); err != nil {
				t.Error(err)
			}
		})
	}
	wg.Wait()
	for _, other := range ids {
		if other != ids[0] {
			t.Errorf("they sat at %v", ids)
		}
	}
	if t.Failed() {
		t.FailNow()
	}
	return ids[0]
}

// meetByList has a guest find the host's room in the list and join it. The host then unlists the room. It returns the room as it was listed.
func meetByList(t *testing.T, ctx context.Context, address string, host, guest player) *wirepb.Room {
	t.Helper()
	room := host.ask(t, ctx, &wirepb.RoomPublishRequest{Listed: true}, wirepb.Code_OK)
	page, err := guest.Rooms(ctx, &wirepb.RoomListRequest{Game: "mahjong"})
	if err != nil || len(page.Rooms) != 1 || string(page.Rooms[0].Play.Rules) != `{"cap":6}` || page.Rooms[0].Play.Help != "" {
		t.Fatalf("the list is %v, %v", page, err)
	}
	guest.ask(t, ctx, &wirepb.RoomEnterRequest{Code: page.Rooms[0].Code, Listed: true}, wirepb.Code_OK)
	renewed := host.ask(t, ctx, &wirepb.RoomPublishRequest{}, wirepb.Code_OK)
	for code, want := range map[uint32]string{room.Code: "ROOM_UNKNOWN", renewed.Code: room.Members[0].Name} {
		answer, err := http.Get(fmt.Sprintf("http://%s/api/v1/rooms/invitation?code=%06d", address, code))
		must(t, err)
		body, err := io.ReadAll(answer.Body)
		answer.Body.Close()
		if err != nil || !strings.Contains(string(body), want) || answer.StatusCode >= 500 {
			t.Errorf("without a login, the invitation gives %d %s, %v; want %s", answer.StatusCode, body, err, want)
		}
	}
	return room
}

// TestFriends: players meet in a room, choose their own rules and play. No standing changes, and the room remains for the next round.
// Players who were matched at random meet again through a rematch.
func TestFriends(t *testing.T) {
	slowOrRace(t)
	t.Parallel()
	c := start(t, cluster.Config{Nodes: 1, BotPace: "none"})
	ctx, state := ready(t, c)
	var answers atomic.Int64
	players := []player{join(t, state.Address, &answers), join(t, state.Address, &answers)}
	host, guest := players[0], players[1]

	host.ask(t, ctx, &wirepb.RoomCreateRequest{Play: &wirepb.RoomPlay{Game: "mahjong", Rules: []byte(`{"cap":99}`)}}, wirepb.Code_RULES_INVALID)
	host.ask(t, ctx, &wirepb.RoomCreateRequest{Play: &wirepb.RoomPlay{Game: "mahjong", Rules: []byte(`{"cap":6}`), Hands: 1}}, wirepb.Code_OK)
	room := meetByList(t, ctx, state.Address, host, guest)
	seen, err := host.WaitRoom(ctx, room)
	if err != nil || len(seen.Members) != 2 || seen.Play.Seats != 4 {
		t.Fatalf("the host sees %v, %v", seen, err)
	}
	said, heard := new(wirepb.TalkReply), new(wirepb.TalkReply)
	must(t, host.Call(ctx, "room.talk", 0, &wirepb.TalkRequest{Text: "gomoku?", Key: 1}, said))
	must(t, guest.Call(ctx, "room.talk", 0, &wirepb.TalkRequest{}, heard))
	if len(heard.Lines) != 1 || !proto.Equal(heard.Lines[0], said.Line) || said.Line.Text != "gomoku?" || said.Line.Player != uint64(host.Player()) {
		t.Errorf("the host said %v, the guest reads %v", said, heard)
	}
	shown, seen2 := new(wirepb.ScreenReply), new(wirepb.ScreenReply)
	must(t, guest.Call(ctx, "room.screen", 0, &wirepb.ScreenRequest{}, seen2))
	screen := &wirepb.Screen{Link: "AB", Step: 7, Speed: 100}
	screen.ProtoReflect().SetUnknown(protowire.AppendString(protowire.AppendTag(nil, 999, protowire.BytesType), "nobody's business"))
	must(t, host.Call(ctx, "room.screen", 0, &wirepb.ScreenRequest{Screen: screen}, shown))
	if seen2.Screen != nil || shown.Screen.GetPlayer() != uint64(host.Player()) {
		t.Errorf("before anything was shown: %v; then %v", seen2, shown)
	}
	must(t, guest.Call(ctx, "room.screen", 0, &wirepb.ScreenRequest{}, seen2))
	if seen2.Screen.GetLink() != "AB" || seen2.Screen.Step != 7 || seen2.Screen.Player != uint64(host.Player()) || len(seen2.Screen.ProtoReflect().GetUnknown()) > 0 {
		t.Errorf("the host shows %v, the guest sees %v", shown, seen2)
	}
	host.ask(t, ctx, &wirepb.RoomStartRequest{}, wirepb.Code_ROOM_UNREADY)
	changed := host.ask(t, ctx, &wirepb.RoomChangeRequest{Play: &wirepb.RoomPlay{Game: "gomoku", Hands: 1}}, wirepb.Code_OK)
	guest.ask(t, ctx, &wirepb.RoomReadyRequest{PlayRevision: room.PlayRevision}, wirepb.Code_ROOM_CHANGED)
	guest.ask(t, ctx, &wirepb.RoomReadyRequest{PlayRevision: changed.PlayRevision}, wirepb.Code_OK)
	if _, err := guest.Join(ctx, &wirepb.JoinRequest{Queue: "bench"}); game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_IN_ROOM {
		t.Errorf("who is in a room joins a queue: %v", err)
	}
	host.ask(t, ctx, &wirepb.RoomStartRequest{}, wirepb.Code_OK)
	first := playAll(t, ctx, players)

	var hands wirepb.HandsReply
	if err := guest.Call(ctx, "account.hands", 0, &wirepb.HandsRequest{}, &hands); err != nil || len(hands.Hands) != 1 || hands.Hands[0].Queue != "private" {
		t.Errorf("the hand is not kept: %v, %v", &hands, err)
	}
	profile := &wirepb.ProfileReply{}
	if err := host.Call(ctx, "account.profile", 0, &wirepb.ProfileRequest{}, profile); err != nil || profile.Hands != 0 || profile.Score != 0 {
		t.Errorf("a round among friends counts: %v, %v", profile, err)
	}
	for seen = host.Room(); seen.GetTable() != 0; {
		if seen, err = host.WaitRoom(ctx, seen); err != nil {
			t.Fatal(err)
		}
	}
	if len(seen.GetMembers()) != 2 || seen.Members[1].Ready {
		t.Fatalf("after the round the room is %v", seen)
	}
	guest.ask(t, ctx, &wirepb.RoomReadyRequest{PlayRevision: seen.PlayRevision}, wirepb.Code_OK)
	host.ask(t, ctx, &wirepb.RoomStartRequest{}, wirepb.Code_OK)
	if second := playAll(t, ctx, players); second == first {
		t.Error("the second round is at the first table")
	}
	guest.ask(t, ctx, &wirepb.RoomLeaveRequest{}, wirepb.Code_OK)
	host.ask(t, ctx, &wirepb.RoomLeaveRequest{}, wirepb.Code_OK)
	if host.Room() != nil {
		t.Errorf("the host is still in %v", host.Room())
	}

	for _, p := range players {
		if _, err := p.Join(ctx, &wirepb.JoinRequest{Queue: "bench", Mode: "gomoku", Hands: 1}); err != nil {
			t.Fatal(err)
		}
	}
	met := playAll(t, ctx, players)
	a := host.ask(t, ctx, &wirepb.RoomRematchRequest{Table: uint64(met)}, wirepb.Code_OK)
	b := guest.ask(t, ctx, &wirepb.RoomRematchRequest{Table: uint64(met)}, wirepb.Code_OK)
	if a.GetCode() != b.GetCode() || len(b.GetMembers()) != 2 || b.Play.Game != "gomoku" {
		t.Errorf("a rematch brings %v and %v", a, b)
	}

	// The room's members queue together for random opponents.
	seen = host.ask(t, ctx, &wirepb.RoomChangeRequest{Play: &wirepb.RoomPlay{Queue: "bench", Mode: "xuezhan", Hands: 1}}, wirepb.Code_OK)
	if host.Room().Members[0].Player != uint64(host.Player()) {
		t.Fatal("the second who asks is the host")
	}
	guest.ask(t, ctx, &wirepb.RoomReadyRequest{PlayRevision: seen.PlayRevision}, wirepb.Code_OK)
	host.ask(t, ctx, &wirepb.RoomStartRequest{}, wirepb.Code_OK)
	for range 2 {
		stranger := join(t, state.Address, &answers)
		if _, err := stranger.Join(ctx, &wirepb.JoinRequest{Queue: "bench", Mode: "xuezhan", Hands: 1}); err != nil {
			t.Fatal(err)
		}
		players = append(players, stranger)
	}
	playAll(t, ctx, players)
}

// TestMaintenance: a backend seats two players, and then maintenance is announced to all clients. Only testers get new tables, and
// running games continue.
func TestMaintenance(t *testing.T) {
	t.Parallel()
	c := start(t, cluster.Config{Nodes: 1, BotPace: "none"})
	ctx, state := ready(t, c)
	var answers atomic.Int64
	told := make(chan *wirepb.Maintenance, 10)
	listener, err := client.Dial(ctx, client.Config{Addr: state.Address, Hooks: client.Hooks{Noticed: func(n *wirepb.Notice) {
		if m := n.GetMaintenance(); m != nil {
			told <- m
		}
	}}})
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	players := []player{join(t, state.Address, &answers), join(t, state.Address, &answers)}
	asked := operate(t, state)
	placed, err := asked.Place(ctx, operator.Placement{Players: []game.PlayerID{players[0].Player(), players[1].Player()}, Queue: "bench", Mode: "gomoku", Hands: 1})
	if err != nil || placed.Ticket == 0 {
		t.Fatalf("%+v, %v", placed, err)
	}
	for _, p := range players {
		if _, err := p.WaitMatched(ctx); err != nil {
			t.Fatal(err)
		}
	}

	now := time.Duration(0)
	m, err := asked.Maintenance(ctx, operator.Works{In: &now, Testers: []game.PlayerID{listener.Player()}})
	if err != nil || m.From.IsZero() || m.Playing != 2 {
		t.Fatalf("%+v, %v", m, err)
	}
	if m := <-told; m.Over {
		t.Errorf("told %v", m)
	}
	eventually(t, "the maintenance", func() bool {
		m, err := asked.Maintenance(ctx, operator.Works{})
		return err == nil && m.Begun
	})
	late := join(t, state.Address, &answers)
	if _, err := late.Join(ctx, &wirepb.JoinRequest{Queue: "practice"}); game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_MAINTENANCE {
		t.Errorf("who comes late: %v", err)
	}
	if _, err := listener.Join(ctx, &wirepb.JoinRequest{Queue: "practice"}); err != nil {
		t.Errorf("a tester: %v", err)
	}
	playAll(t, ctx, players)
	if _, err := asked.Maintenance(ctx, operator.Works{End: true}); err != nil {
		t.Fatal(err)
	}
	if m := <-told; !m.Over {
		t.Errorf("told %v", m)
	}
	if _, err := late.Join(ctx, &wirepb.JoinRequest{Queue: "practice"}); err != nil {
		t.Errorf("afterwards: %v", err)
	}
}
