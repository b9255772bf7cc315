package main

import (
	"context"
	"slices"
	"testing"
	"time"

	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// playQuiz seats three players at a table for up to twelve. One resigns and can queue again while the others play on.
func playQuiz(t *testing.T, address string) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	must := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	var clients [3]*client.Client
	var tables [3]*client.Table
	var err error
	for i := range clients {
		clients[i], err = client.Dial(ctx, client.Config{Addr: address})
		must(nil, err)
		defer clients[i].Close()
	}
	// A room seats them together however slowly they arrive.
	room, err := clients[0].AskRoom(ctx, &wirepb.RoomCreateRequest{Play: &wirepb.RoomPlay{Queue: "quiz"}})
	must(nil, err)
	for _, c := range clients[1:] {
		must(c.AskRoom(ctx, &wirepb.RoomEnterRequest{Code: room.Code}))
		must(c.AskRoom(ctx, &wirepb.RoomReadyRequest{PlayRevision: room.PlayRevision}))
	}
	must(clients[0].AskRoom(ctx, &wirepb.RoomStartRequest{}))
	for i, c := range clients {
		id, err := c.WaitMatched(ctx)
		must(nil, err)
		tables[i], err = c.Attach(ctx, id)
		must(nil, err)
	}
	until := func(i int, found func(*wirepb.TableEvent) bool) (uint64, *wirepb.TableEvent) {
		t.Helper()
		for {
			e, err := tables[i].Receive(ctx)
			must(nil, err)
			if found(e.Event) {
				return e.Number, e.Event
			}
		}
	}
	prompted := func(e *wirepb.TableEvent) bool { return e.GetPrompt() != nil }

	until(2, prompted)
	must(tables[2].Resign(ctx))
	if _, e := until(2, func(e *wirepb.TableEvent) bool { return e.GetReleased() != nil || e.GetHandEnded() != nil }); e.GetReleased() == nil {
		t.Fatal("the player who resigned had to wait for the end of the hand")
	}
	must(nil, tables[2].Leave(ctx))
	must(clients[2].AskRoom(ctx, &wirepb.RoomLeaveRequest{}))
	ticket, err := clients[2].Join(ctx, &wirepb.JoinRequest{Queue: "quiz"})
	must(nil, err)
	must(nil, clients[2].Cancel(ctx, ticket))

	for range 3 {
		for i, guess := range []string{"3", "8"} {
			prompt, _ := until(i, prompted)
			must(tables[i].Move(ctx, prompt, []byte(guess)))
		}
	}
	_, e := until(0, func(e *wirepb.TableEvent) bool { return e.GetRoundEnded() != nil })
	end := e.GetRoundEnded()
	if len(end.Totals) != 3 || slices.Max(end.Totals) == 0 || slices.Min(end.Totals) < 0 || end.Places[tables[2].Seat()] != 3 {
		t.Errorf("the round ends with %v", end)
	}
	var profile wirepb.ProfileReply
	must(nil, clients[0].Call(ctx, "account.profile", 0, &wirepb.ProfileRequest{}, &profile))
	if profile.Score != end.Totals[tables[0].Seat()] || profile.Points != game.StartPoints {
		t.Errorf("after %v the profile is %v", end, &profile)
	}
	must(nil, clients[2].Call(ctx, "account.profile", 0, &wirepb.ProfileRequest{}, &profile))
	if profile.Rating >= 1000 { // resigning must lower the rating, whatever auto-play has scored
		t.Errorf("after %v the player who resigned has the profile %v", end, &profile)
	}
}
