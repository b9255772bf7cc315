package host

import (
	"fmt"
	"testing"

	"teahouse/node/membership"
	"teahouse/node/services/login"
	"teahouse/node/services/rank"
	"teahouse/node/settings"
	"teahouse/node/storage/restore"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/wire/wirepb"
)

// bareNode has just enough to list its services.
func bareNode() *node {
	return &node{
		boards: new(rank.Service), accounts: new(login.Service), store: new(gormstore.Store), cached: new(cached),
		settings: new(settings.Service), member: new(membership.Node), restorer: restore.New(restore.Config{}),
	}
}

// A node with a missing or duplicate handler does not start.
func TestEveryMethodHasOneHandler(t *testing.T) {
	n := bareNode()
	if err := n.makeServices(nil, nil, guards{}); err != nil {
		t.Error(err)
	}
}

func TestDisable(t *testing.T) {
	if err := checkFeatures([]string{"chat", "frends"}); err == nil {
		t.Error("an unknown feature is accepted")
	}
	n := bareNode()
	n.cfg.Disable = []string{"friends", "chat"} // without mahjong, daily and ladder are off too
	if err := n.makeServices(nil, nil, guards{}); err != nil {
		t.Fatal(err)
	}
	if got := fmt.Sprint(n.disabled()); got != "[chat friends daily ladder]" {
		t.Errorf("disabled: %s", got)
	}
	for _, method := range []string{"chat.say", "chat.enter", "friend.ask", "daily.play", "ladder.show"} {
		var got *linkpb.Response
		n.services.Handlers[method]("", &linkpb.Request{Player: 1}, func(r *linkpb.Response) { got = r })
		if got.GetCode() != wirepb.Code_UNKNOWN_METHOD {
			t.Errorf("%s: %v", method, got)
		}
	}
	if _, err := n.line(1, "hello", 0); game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_UNKNOWN_METHOD {
		t.Errorf("table chat: %v", err)
	}
}
