package coordinator

import (
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A command that fails because the points lookup failed succeeds when the client repeats it under the same number.
func TestFailedLookupIsNotFinal(t *testing.T) {
	for _, c := range []struct {
		lookup game.Code
		stake  uint32
		want   game.Code
	}{
		{wirepb.Code_UNAVAILABLE, 5, wirepb.Code_UNAVAILABLE},
		{wirepb.Code_UNAVAILABLE, 1, wirepb.Code_OK}, // play goes on without the database
		{wirepb.Code_BUSY, 5, wirepb.Code_BUSY},
		{wirepb.Code_BUSY, 1, wirepb.Code_BUSY},
	} {
		for _, method := range []string{"queue.join", "room.start"} {
			var failure error
			s := newStepped(t, func(cfg *Config) {
				cfg.Queues = state.DefaultQueues()
				cfg.Queues[0].Modes[0].Floor = 50
				cfg.Lookup = func(_ game.PlayerID, _ int64, done func(int64, int64, error)) { done(game.StartPoints, 1000, failure) }
			})
			s.lead(true)
			s.settle()
			p := new(wirepb.LoginReply)
			do := func(method string, m proto.Message, want game.Code) []byte {
				t.Helper()
				got := s.ask(requestOf(method, p, m))
				if s.settle(); len(*got) != 1 || (*got)[0].Code != want {
					t.Fatalf("%+v: %s: %v, want %v", c, method, *got, want)
				}
				return (*got)[0].Payload
			}
			if err := proto.Unmarshal(do("auth.guest", &wirepb.GuestRequest{}, wirepb.Code_OK), p); err != nil {
				t.Fatal(err)
			}
			var m proto.Message = &wirepb.JoinRequest{Number: 2, Queue: "standard", Stake: c.stake}
			if method == "room.start" {
				do("room.create", &wirepb.RoomCreateRequest{Number: 1, Play: &wirepb.RoomPlay{Queue: "standard", Stake: c.stake}}, wirepb.Code_OK)
				m = &wirepb.RoomStartRequest{Number: 2}
			}
			failure = game.Errorf(c.lookup, "")
			do(method, m, c.want)
			failure = nil
			do(method, m, wirepb.Code_OK)
			failure = game.Errorf(wirepb.Code_UNAVAILABLE, "")
			do(method, m, wirepb.Code_OK) // a retry gets the stored answer, and needs no database
		}
	}
}

// The stake rises after the points check has passed, in the previous entry or in the same one. The retry must still succeed.
func TestStakeRisesAfterTheCheck(t *testing.T) {
	for _, sameEntry := range []bool{false, true} {
		var failure error
		s := newStepped(t, func(cfg *Config) {
			cfg.Queues = state.DefaultQueues()
			cfg.Queues[0].Modes[0].Floor = 50
			cfg.Lookup = func(_ game.PlayerID, _ int64, done func(int64, int64, error)) { done(game.StartPoints, 1000, failure) }
		})
		s.lead(true)
		s.settle()
		p := new(wirepb.LoginReply)
		s.wants(requestOf("auth.guest", p, &wirepb.GuestRequest{}), wirepb.Code_OK, p)
		s.wants(requestOf("room.create", p, &wirepb.RoomCreateRequest{Number: 1, Play: &wirepb.RoomPlay{Queue: "standard", Stake: 1}}), wirepb.Code_OK, new(wirepb.RoomReply))

		failure = game.Errorf(wirepb.Code_UNAVAILABLE, "")
		if sameEntry { // the next two requests queue behind this one, so they are taken together
			s.ask(&linkpb.Request{Method: "auth.guest", Session: 8})
		}
		s.ask(requestOf("room.change", p, &wirepb.RoomChangeRequest{Number: 2, Play: &wirepb.RoomPlay{Queue: "standard", Stake: 5}}))
		start := requestOf("room.start", p, &wirepb.RoomStartRequest{Number: 3})
		got := s.ask(start)
		if s.settle(); len(*got) != 1 || (*got)[0].Code != wirepb.Code_UNAVAILABLE {
			t.Fatalf("same entry %v: %v", sameEntry, *got)
		}
		failure = nil
		s.wants(start, wirepb.Code_OK, new(wirepb.RoomReply))
	}
}

// A room.start that is sent before its room exists does not skip the points check, even at the lowest stake.
func TestPipelinedStartIsChecked(t *testing.T) {
	s := newStepped(t, func(cfg *Config) {
		cfg.Queues = state.DefaultQueues()
		cfg.Queues[0].Modes[0].Floor = 50
		cfg.Lookup = func(_ game.PlayerID, _ int64, done func(int64, int64, error)) { done(3, 1000, nil) }
	})
	s.lead(true)
	s.settle()
	p := new(wirepb.LoginReply)
	s.wants(requestOf("auth.guest", p, &wirepb.GuestRequest{}), wirepb.Code_OK, p)
	s.ask(requestOf("room.create", p, &wirepb.RoomCreateRequest{Number: 1, Play: &wirepb.RoomPlay{Queue: "standard", Stake: 1}}))
	for _, want := range []game.Code{wirepb.Code_UNAVAILABLE, wirepb.Code_POINTS_LOW} {
		got := s.ask(requestOf("room.start", p, &wirepb.RoomStartRequest{Number: 2}))
		if s.settle(); len(*got) != 1 || (*got)[0].Code != want {
			t.Fatalf("%v, want %v", *got, want)
		}
	}
}
