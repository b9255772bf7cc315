package client

import (
	"errors"
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func TestJoinMatchRetriesWithItsKey(t *testing.T) {
	g := startGateway(t)
	c, conn := g.dial(nil)
	request := &wirepb.MatchJoinRequest{Queue: "daily"}
	join := func() (uint64, error) { return c.JoinMatch(testContext(t), request) }
	var first, retry, next wirepb.MatchJoinRequest

	joining := async(join)
	g.next("match.join", &first)
	conn.conn.Close()
	g.next("match.join", &retry).answer(wirepb.Code_OK, &wirepb.MatchJoinReply{Ticket: 3})
	if r := receive(t, joining); r.err != nil || r.value != 3 || first.Key == 0 || retry.Key != first.Key || retry.Queue != "daily" {
		t.Fatalf("%v after %v and %v", r, &first, &retry)
	}

	joining = async(join)
	g.next("match.join", &next).answer(wirepb.Code_ALREADY_QUEUED, &wirepb.MatchJoinReply{Ticket: 3})
	if r := receive(t, joining); game.CodeOf(r.err, 0) != wirepb.Code_ALREADY_QUEUED || r.value != 3 || next.Key == first.Key {
		t.Errorf("a second join: %v after %v", r, &next)
	}
}

func TestFinishedMatchesAsksForAPage(t *testing.T) {
	g := startGateway(t)
	c, _ := g.dial(nil)
	var asked wirepb.MatchListRequest
	listing := async(func() ([]*wirepb.Match, error) { return c.FinishedMatches(testContext(t), 3) })
	g.next("match.list", &asked).answer(wirepb.Code_OK, &wirepb.MatchListReply{Matches: []*wirepb.Match{{Id: 2}}})
	if r := receive(t, listing); r.err != nil || len(r.value) != 1 || !asked.Finished || asked.Before != 3 {
		t.Errorf("%v gets %v", &asked, r)
	}
}

func TestOpenMatchFollowsARestore(t *testing.T) {
	g := startGateway(t)
	notices := make(chan *wirepb.Notice, 1)
	c, conn := g.dial(func(cfg *Config) { cfg.Hooks.Noticed = func(n *wirepb.Notice) { notices <- n } })
	id, restored := uint64(table), uint64(table+1)
	open := func(matches ...*wirepb.Match) <-chan result[*Table] {
		opening := async(func() (*Table, error) { return c.OpenMatch(testContext(t), id) })
		g.next("match.list", &wirepb.MatchListRequest{}).answer(wirepb.Code_OK, &wirepb.MatchListReply{Matches: matches})
		return opening
	}
	openAt := func(at uint64) *Table {
		opening := open(&wirepb.Match{Id: id, Table: at, State: wirepb.Match_OPEN})
		g.next("table.attach", &wirepb.AttachRequest{}).answer(wirepb.Code_OK, &wirepb.AttachReply{Match: id})
		r := receive(t, opening)
		if r.err != nil || uint64(r.value.ID()) != at || r.value.Match() != id {
			t.Fatal(r)
		}
		return r.value
	}

	old := openAt(id)
	conn.push(wirepb.Push_NOTICE, 0, &wirepb.Notice{Body: &wirepb.Notice_MatchChanged{
		MatchChanged: &wirepb.MatchChanged{Kind: wirepb.MatchChanged_STARTED, Id: id, Table: restored},
	}})
	if _, err := old.Receive(testContext(t)); game.CodeOf(err, 0) != wirepb.Code_TABLE_GONE {
		t.Errorf("the lost table: %v", err)
	}
	if n := receive(t, notices); n.GetMatchChanged().GetTable() != restored {
		t.Errorf("the notice is %v", n)
	}
	now := openAt(restored)
	now.Detach()
	g.next("table.detach", &wirepb.DetachRequest{})
	if _, err := now.Move(testContext(t), 1, nil); !errors.Is(err, ErrDetached) {
		t.Errorf("a move at a detached table: %v", err)
	}

	if r := receive(t, open(&wirepb.Match{Id: id, State: wirepb.Match_FINISHED})); game.CodeOf(r.err, 0) != wirepb.Code_TABLE_GONE {
		t.Errorf("a finished match: %v", r)
	}
	if r := receive(t, open(&wirepb.Match{Id: restored})); game.CodeOf(r.err, 0) != wirepb.Code_NOT_FOUND {
		t.Errorf("an unknown match: %v", r)
	}
}

// Starting a match closes its room, so a retry cannot tell whether the first attempt or something else has closed the room.
func TestARoomStartInDoubtIsNotRejected(t *testing.T) {
	g := startGateway(t)
	c, conn := g.dial(nil)
	conn.push(wirepb.Push_NOTICE, 0, &wirepb.Notice{Body: &wirepb.Notice_Room{
		Room: &wirepb.Room{Code: 123456, Revision: 1, Play: &wirepb.RoomPlay{Correspondence: true}},
	}})
	if _, err := c.WaitRoom(testContext(t), nil); err != nil {
		t.Fatal(err)
	}
	starting := async(func() (*wirepb.Room, error) {
		return c.AskRoom(testContext(t), &wirepb.RoomStartRequest{Correspondence: true})
	})
	g.next("room.start", &wirepb.RoomStartRequest{})
	conn.conn.Close()
	g.next("room.start", &wirepb.RoomStartRequest{}).answer(wirepb.Code_NO_ROOM, nil)
	if r := receive(t, starting); game.CodeOf(r.err, 0) != wirepb.Code_OUTCOME_UNKNOWN {
		t.Error(r.err)
	}
}
