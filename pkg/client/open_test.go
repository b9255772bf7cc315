package client

import (
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// seatGame is a game whose view is just the viewer's seat number.
type seatGame struct{ game.Game }

type seatFollower int

func (seatGame) Follow(seat int, _, _ []byte) (game.Follower, error) { return seatFollower(seat), nil }

func (seatFollower) Told([]byte) error { return nil }

func (f seatFollower) View() []byte { return []byte{byte(f)} }

func TestSeatAndViewFollowTheEventsThatWereReceived(t *testing.T) {
	g := startGateway(t)
	c, conn := g.dial(func(cfg *Config) { cfg.Games = func(string) game.Game { return seatGame{} } })
	attaching := async(func() (*Table, error) { return c.Attach(testContext(t), table) })
	attach := g.next("table.attach", &wirepb.AttachRequest{})
	conn.push(wirepb.Push_SNAPSHOT, 5, &wirepb.TableView{Seating: &wirepb.Seating{}})
	for i, seat := range []*uint32{new(uint32(2)), new(uint32(0)), nil} {
		conn.push(wirepb.Push_EVENT, uint64(6+i), &wirepb.TableEvent{Body: &wirepb.TableEvent_Seating{Seating: &wirepb.Seating{Seat: seat, Reseated: true}}})
	}
	attach.answer(wirepb.Code_OK, &wirepb.AttachReply{Seat: 1, NextNumber: 1})
	attached := receive(t, attaching)
	if attached.err != nil {
		t.Fatal(attached.err)
	}
	tab := attached.value
	for _, want := range []int{game.Public, 2, 0, game.Public} {
		if _, err := tab.Receive(testContext(t)); err != nil {
			t.Fatal(err)
		}
		if followed := int(int8(tab.View().Game()[0])); tab.Seat() != want || followed != want {
			t.Errorf("the seat is %d and the view is that of %d, want %d", tab.Seat(), followed, want)
		}
	}
}

func TestTakingASeatAgainWaitsForMatched(t *testing.T) {
	g := startGateway(t)
	c, conn := g.dial(nil)
	matched := func(ticket uint64) {
		conn.push(wirepb.Push_NOTICE, 0, &wirepb.Notice{Body: &wirepb.Notice_Matched{Matched: &wirepb.Matched{Ticket: ticket, Table: uint64(table)}}})
	}
	sit := func(beforeReply func()) {
		sitting := async(func() (*wirepb.Room, error) { return c.AskRoom(testContext(t), &wirepb.RoomSitRequest{}) })
		call := g.next("room.sit", &wirepb.RoomSitRequest{})
		beforeReply()
		call.answer(wirepb.Code_OK, &wirepb.RoomReply{Room: &wirepb.Room{Code: 1, Table: uint64(table)}})
		if r := receive(t, sitting); r.err != nil {
			t.Fatal(r.err)
		}
	}
	sit(func() { matched(1) })
	if c.Table() != table {
		t.Errorf("after Matched and its reply, the table is %v", c.Table())
	}
	sit(func() {})
	if c.Table() != 0 {
		t.Errorf("before Matched, the table is %v", c.Table())
	}
}

func TestAChallengeIsRetriedWithItsKey(t *testing.T) {
	g := startGateway(t)
	c, conn := g.dial(nil)
	var first, retry wirepb.ChallengeSendRequest
	sending := async(func() (*wirepb.Challenge, error) {
		return c.SendChallenge(testContext(t), &wirepb.ChallengeSendRequest{LinkSeats: 1})
	})
	g.next("challenge.send", &first)
	conn.conn.Close()
	g.next("challenge.send", &retry).answer(wirepb.Code_OK, &wirepb.ChallengeReply{Challenge: &wirepb.Challenge{Id: 3}})
	if r := receive(t, sending); r.err != nil || r.value.GetId() != 3 || first.Key == 0 || retry.Key != first.Key || retry.LinkSeats != 1 {
		t.Errorf("%v after %v and %v", r, &first, &retry)
	}
}
