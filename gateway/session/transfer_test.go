package session

import (
	"testing"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// The old table may have taken a move before the transfer, so only the new table's own answer may tell the client that it had no effect.
func TestMoveDuringATransfer(t *testing.T) {
	at := func(now game.TableID) *linkpb.LocateReply {
		return &linkpb.LocateReply{Table: uint64(now), Resumable: true}
	}
	for name, c := range map[string]struct {
		next    wirepb.Code // the new table's answer
		located *linkpb.LocateReply
		want    wirepb.Code
	}{
		"the new table refuses it":        {wirepb.Code_NOT_OFFERED, at(second), wirepb.Code_NOT_OFFERED},
		"it does not reach the new table": {wirepb.Code_NOT_SENT, at(second), wirepb.Code_OUTCOME_UNKNOWN},
		"the coordinator's answer is old": {0, at(table), wirepb.Code_OUTCOME_UNKNOWN},
	} {
		t.Run(name, func(t *testing.T) {
			d := newLocatingHub(t)
			client := d.client().login(9, 4)
			client.call(wirepb.MethodTableMove, table, &wirepb.MoveRequest{})
			d.called(wirepb.MethodTableMove, table).answer(wirepb.Code_TABLE_GONE, nil)
			d.located(table).answer(wirepb.Code_OK, c.located)
			if c.located.Table == uint64(second) {
				d.called(wirepb.MethodTableMove, second).answer(c.next, nil)
			}
			client.reply(c.want)
		})
	}
}

func TestOnlySessionsInTheLobbyFollowIt(t *testing.T) {
	d := newTestHub(t, nil).listen()
	c := d.client().login(9, 4)
	for _, step := range []struct {
		method string
		code   wirepb.Code
		want   int
	}{
		{wirepb.MethodChatEnter, wirepb.Code_UNAVAILABLE, 0},
		{wirepb.MethodChatEnter, wirepb.Code_OK, 1},
		{wirepb.MethodChatLeave, wirepb.Code_OK, 0},
	} {
		c.call(step.method, 0, nil)
		receive(t, d.up.calls).answer(step.code, nil)
		c.reply(step.code)
		if got := len(d.hub.followers(topicLobby)); got != step.want {
			t.Errorf("after %s with %v, %d sessions get the lobby's messages", step.method, step.code, got)
		}
	}
}
