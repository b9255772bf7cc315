package coordinator

import (
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

func TestMaintenanceBeginsOnTime(t *testing.T) {
	studioBubble(t, nil, func(t *testing.T, s *studio) {
		joins := func(want game.Code) {
			t.Helper()
			if got := s.do(t, requestOf("queue.join", s.guest(t), &wirepb.JoinRequest{Number: 1, Queue: "standard"}), nil); got != want {
				t.Errorf("a join gets %v, want %v", got, want)
			}
		}
		s.wants(link.MethodMaintain, &linkpb.Maintain{InS: new(uint32(60))}, accepted)
		pass(time.Minute - time.Millisecond)
		joins(accepted)
		pass(time.Millisecond)
		if !kept(s.c).Maintenance.GetBegun() {
			t.Error("the maintenance waits for a request")
		}
		joins(wirepb.Code_MAINTENANCE)
		began := kept(s.c).Maintenance.GetFromUnixMs()
		pass(time.Minute)
		s.wants(link.MethodMaintain, &linkpb.Maintain{InS: new(uint32(0)), Testers: []uint64{7}}, accepted)
		if m := kept(s.c).Maintenance; !m.GetBegun() || m.GetFromUnixMs() != began || len(m.GetTesters()) != 1 {
			t.Errorf("with a new tester: %v", m)
		}
		s.wants(link.MethodMaintain, &linkpb.Maintain{End: true}, accepted)
		joins(accepted)
	})
}

func TestOversizedRequestsAreRefused(t *testing.T) {
	studioBubble(t, nil, func(t *testing.T, s *studio) {
		s.wants(link.MethodMaintain, &linkpb.Maintain{InS: new(uint32(1)), End: true}, badRequest)
		s.wants(link.MethodMaintain, &linkpb.Maintain{InS: new(uint32(longestNotice + 1))}, badRequest)
		s.wants(link.MethodMaintain, &linkpb.Maintain{InS: new(uint32(1)), Testers: make([]uint64, state.MaxTesters+1)}, badRequest)
		s.wants(link.MethodPlace, &linkpb.Place{Players: []uint64{1}}, badRequest)
		s.wants(link.MethodPlace, &linkpb.Place{Queue: "standard", Players: make([]uint64, game.MaxSeats+1)}, badRequest)
		s.wants(link.MethodWho, &coordpb.Who{Players: make([]uint64, MaxWho+1)}, badRequest)
		s.wants(link.MethodJoin, &linkpb.Join{Name: "n", Server: "s", Zone: strings.Repeat("z", state.MaxServer+1)}, badRequest)
		p := s.guest(t)
		for _, req := range []*linkpb.Request{
			requestOf("queue.join", p, &wirepb.JoinRequest{Number: 1, Queue: "standard", Mode: strings.Repeat("m", state.MaxQueueName+1)}),
			requestOf(link.MethodBlock, p, &linkpb.Block{Other: p.Player}),
		} {
			if got := <-s.ask(req); got.Code != badRequest {
				t.Errorf("%s: %v", req.Method, got)
			}
		}
	})
}

func TestShardsReportIsLogged(t *testing.T) {
	players, aborters := []uint64{1}, []*linkpb.Position{{Player: 1, Seat: 1}}
	for name, c := range map[string]struct {
		report *linkpb.TableEnded
		logged *coordpb.Ended
	}{
		"abandoned":  {&linkpb.TableEnded{Abandoned: players}, &coordpb.Ended{Abandoned: players}},
		"an abort":   {&linkpb.TableEnded{AbortedBy: 1}, &coordpb.Ended{AbortedBy: 1}},
		"positions":  {&linkpb.TableEnded{Aborters: aborters}, &coordpb.Ended{Aborters: aborters}},
		"reasons":    {&linkpb.TableEnded{Reasons: []string{"moved"}}, &coordpb.Ended{Reasons: []string{"moved"}}},
		"attendance": {&linkpb.TableEnded{Attendance: &linkpb.Attendance{Revision: 2}}, &coordpb.Ended{Attendance: &linkpb.Attendance{Revision: 2}}},
	} {
		c.report.Players, c.logged.Players = players, players
		req := requestOf(link.MethodEnded, nil, c.report)
		if got, err := read("node-1", req, newest); err != nil || !proto.Equal(got.GetEnded(), c.logged) {
			t.Errorf("%s is logged as %v, %v", name, got, err)
		}
	}
}

// A guest cannot log in again after a logout, so a guest's logout ends the player's correspondence matches. An account's does not.
func TestOnlyAGuestsLogoutIsFinal(t *testing.T) {
	for family, want := range map[*linkpb.Family]bool{nil: false, {Number: 1}: true, {Number: 1, EndsUnix: 9}: false} {
		got, err := read("gw-1", &linkpb.Request{Method: "auth.logout", Player: 1, Epoch: 1, Family: family}, newest)
		if err != nil || got.GetRevoke().GetGuest() != want {
			t.Errorf("the logout of %v is %v, %v", family, got, err)
		}
	}
}

func TestOnlyATimedBanKeepsMatches(t *testing.T) {
	for _, c := range []struct {
		ends  int64
		keeps bool
	}{{9, true}, {token.Indefinite, false}} {
		studioBubble(t, nil, func(t *testing.T, s *studio) {
			p := s.guest(t)
			s.joinMatch(t, p, 1)
			s.joinMatch(t, s.guest(t), 1)
			pass(time.Second)
			s.c.Revoke(game.PlayerID(p.Player), token.Ban{EndsUnixMs: c.ends}, func(*linkpb.Response) {})
			pass(time.Second)
			if seats := kept(s.c).Matches[0].Seats; (seats[0].Forfeit || seats[1].Forfeit) == c.keeps {
				t.Errorf("%+v: the seats are %v", c, seats)
			}
		})
	}
}

func TestOperatorsOrdersReachTheView(t *testing.T) {
	studioBubble(t, nil, func(t *testing.T, s *studio) {
		ignore := func(*linkpb.Response) {}
		s.c.OrderClocks(&linkpb.MatchClocks{Revision: 1, Paused: true}, ignore)
		s.c.Distrust(&linkpb.Certificate{Serial: "a", UntilS: time.Now().Unix() + 60}, ignore)
		pass(time.Second)
		if v := s.c.View(); !v.Message.GetMatchClocks().GetPaused() || len(v.Members.Revoked) != 1 {
			t.Errorf("the view is %v", v.Message)
		}
	})
}

func TestRoomSettingsAreValidated(t *testing.T) {
	studioBubble(t, func(_ *studio, c *Config) {
		c.Validate = func(_ string, s game.Setup, done func(error)) {
			if string(s.Data) == "13" {
				done(errTest)
				return
			}
			done(nil)
		}
	}, func(t *testing.T, s *studio) {
		for _, c := range []struct {
			play    *wirepb.RoomPlay
			want    game.Code
			untimed bool
		}{
			{&wirepb.RoomPlay{Data: []byte("12")}, accepted, true},
			{&wirepb.RoomPlay{TurnMs: new(uint32(9000))}, accepted, false},
			{&wirepb.RoomPlay{Data: []byte("13")}, rulesInvalid, false},
			{&wirepb.RoomPlay{Data: []byte(`"` + strings.Repeat("x", maxRoomData-1) + `"`)}, rulesInvalid, false},
			{&wirepb.RoomPlay{Data: []byte(strings.Repeat("[", 65) + strings.Repeat("]", 65))}, rulesInvalid, false},
			{&wirepb.RoomPlay{TurnMs: new(uint32(1 << 31))}, rulesInvalid, false},
		} {
			reply := new(wirepb.RoomReply)
			create := requestOf("room.create", s.guest(t), &wirepb.RoomCreateRequest{Number: 1, Play: c.play})
			create.OpenTables = true
			code := s.do(t, create, reply)
			if code != c.want || reply.GetRoom().GetPlay().GetUntimed() != c.untimed {
				t.Errorf("%.80v: %v, %v", c.play, code, reply)
			}
		}
	})
}

func TestRoomChatAndItsSessions(t *testing.T) {
	var blocker game.PlayerID
	studioBubble(t, func(s *studio, c *Config) {
		c.HasBlock = func(b store.Block) bool { return b.Player == blocker && b.Other != blocker }
		c.Line = func(_ game.PlayerID, text string, _ wirepb.ChatLine_Emote) (*wirepb.ChatLine, error) {
			return &wirepb.ChatLine{Text: text}, nil
		}
		c.ReportLine = func(_ *linkpb.Request, _ game.TableID, _ uint32, lines []*wirepb.ChatLine, reply func(*linkpb.Response)) {
			s.calls.add("report among %d", len(lines))
			reply(&linkpb.Response{})
		}
	}, func(t *testing.T, s *studio) {
		host, guest, room := s.guest(t), s.guest(t), new(wirepb.RoomReply)
		s.do(t, requestOf("room.create", host, &wirepb.RoomCreateRequest{Number: 1, Play: &wirepb.RoomPlay{OpenSeats: new(false)}}), room)
		s.do(t, requestOf("room.enter", guest, &wirepb.RoomEnterRequest{Number: 1, Code: room.Room.GetCode()}), nil)
		before, first, again := s.notices(), new(wirepb.TalkReply), new(wirepb.TalkReply)
		says := requestOf("room.talk", host, &wirepb.TalkRequest{Text: "hello", Key: 1})
		s.do(t, says, first)
		s.do(t, says, again)
		if s.notices() != before+1 || first.GetLine().GetText() != "hello" || !proto.Equal(first, again) {
			t.Errorf("a repeated message causes %d pushes, and the replies %v and %v", s.notices()-before, first, again)
		}
		s.do(t, requestOf("room.talk", guest, &wirepb.TalkRequest{Report: first.GetLine().GetNumber()}), nil)
		s.calls.want(t, "report among 1")

		reads, history := requestOf("room.talk", guest, &wirepb.TalkRequest{After: first.GetLine().GetNumber()}), new(wirepb.TalkReply)
		blocker = game.PlayerID(reads.Player)
		s.do(t, requestOf("room.talk", host, &wirepb.TalkRequest{Text: "blocked", Key: 2}), nil)
		s.do(t, reads, history)
		if s.notices() != before+1 || len(history.Lines) != 0 {
			t.Errorf("a blocked player's message causes %d pushes, and the history %v", s.notices()-before-1, history)
		}
		s.do(t, requestOf("room.talk", guest, &wirepb.TalkRequest{Text: "the last word", Key: 3}), nil)
		if s.notices() != before+1 {
			t.Error("a message reaches a player that its sender has blocked")
		}

		s.do(t, requestOf("auth.resume", host, &wirepb.ResumeRequest{}), nil)
		for _, req := range []*linkpb.Request{
			requestOf("room.leave", host, &wirepb.RoomLeaveRequest{Number: 2}), requestOf("room.decline", host, &wirepb.RoomDeclineRequest{}),
		} {
			if got := <-s.ask(req); got.Code != wirepb.Code_SUPERSEDED || len(got.Payload) > 0 {
				t.Errorf("%s of an ended session: %v", req.Method, got)
			}
		}
	})
}
