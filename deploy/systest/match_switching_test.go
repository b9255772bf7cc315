package systest

import (
	"errors"
	"testing"

	"teahouse/deploy/cluster"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Two Go clients start a correspondence match from a room, get a live table too, and go back and forth between them.
func TestSwitchingBetweenAMatchAndALiveTable(t *testing.T) {
	slowOrRace(t)
	t.Parallel()
	ctx, state := ready(t, start(t, cluster.Config{Nodes: 1}))
	changes := make(chan *wirepb.MatchChanged, 16)
	host, err := client.Dial(ctx, client.Config{Addr: state.Address})
	must(t, err)
	defer host.Close()
	guest, err := client.Dial(ctx, client.Config{Addr: state.Address, Hooks: client.Hooks{Noticed: func(n *wirepb.Notice) {
		if m := n.GetMatchChanged(); m != nil {
			changes <- m
		}
	}}})
	must(t, err)
	defer guest.Close()
	await := func(kind wirepb.MatchChanged_Kind) uint64 {
		t.Helper()
		for {
			select {
			case m := <-changes:
				if m.Kind == kind {
					return m.Id
				}
			case <-ctx.Done():
				t.Fatalf("no notice %v", kind)
			}
		}
	}

	room, err := host.AskRoom(ctx, &wirepb.RoomCreateRequest{Play: &wirepb.RoomPlay{Game: "gomoku", Hands: 1, Correspondence: true}})
	must(t, err)
	room, err = guest.AskRoom(ctx, &wirepb.RoomEnterRequest{Code: room.Code})
	must(t, err)
	_, err = guest.AskRoom(ctx, &wirepb.RoomReadyRequest{PlayRevision: room.PlayRevision, Correspondence: true})
	must(t, err)
	_, err = host.AskRoom(ctx, &wirepb.RoomStartRequest{Correspondence: true})
	must(t, err)
	id := await(wirepb.MatchChanged_STARTED)
	if guest.Table() != 0 || host.Table() != 0 || guest.Room() != nil {
		t.Fatalf("the match has bound the players to %v and %v, or left the room %v", host.Table(), guest.Table(), guest.Room())
	}

	_, err = operate(t, state).Place(ctx, operator.Placement{Players: []game.PlayerID{host.Player(), guest.Player()}, Queue: "bench", Mode: "gomoku", Hands: 1})
	must(t, err)
	liveID, err := guest.WaitMatched(ctx)
	must(t, err)
	live, err := guest.Attach(ctx, liveID)
	must(t, err)
	match, err := guest.OpenMatch(ctx, id)
	must(t, err)
	if _, err := live.Resign(ctx); !errors.Is(err, client.ErrDetached) || match.Match() != id || guest.Table() != liveID {
		t.Fatalf("at match %d, bound to %v, a move at the live table gets %v", match.Match(), guest.Table(), err)
	}
	live, err = guest.Attach(ctx, liveID)
	must(t, err)

	// The match ends while the guest follows the live table.
	match, err = host.OpenMatch(ctx, id)
	must(t, err)
	_, err = match.Resign(ctx)
	must(t, err)
	await(wirepb.MatchChanged_FINISHED)
	view, err := guest.MatchResult(ctx, id)
	if err != nil || len(view.Places) != 2 || view.Places[view.Seat] != 1 {
		t.Errorf("the result is %v, %v", view, err)
	}
	must(t, guest.SeeMatch(ctx, id))

	_, err = live.Resign(ctx)
	must(t, err)
	for released := false; !released; {
		e, err := live.Receive(ctx)
		must(t, err)
		released = e.Event.GetReleased() != nil
	}

	ticket, err := guest.JoinMatch(ctx, &wirepb.MatchJoinRequest{Queue: "correspondence"})
	must(t, err)
	if list, err := guest.Matches(ctx); err != nil || len(list.Tickets) != 1 || list.Tickets[0].Ticket != ticket {
		t.Errorf("the list is %v, %v", list, err)
	}
	must(t, guest.CancelMatchTicket(ctx, ticket))
	if list, err := guest.Matches(ctx); err != nil || len(list.Matches)+len(list.Tickets) != 0 {
		t.Errorf("in the end the list is %v, %v", list, err)
	}
}
