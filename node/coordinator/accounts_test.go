package coordinator

import (
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// fromHome builds an account request as the player's home (owner) node sends it.
func fromHome(method string, player uint64, family *linkpb.Family, m proto.Message) *linkpb.Request {
	payload, err := proto.Marshal(m)
	if err != nil {
		panic(err)
	}
	return &linkpb.Request{Method: method, Player: player, Family: family, Session: 5, Origin: 6, Payload: payload}
}

func TestWhatHomesMustNotAsk(t *testing.T) {
	for what, req := range map[string]*linkpb.Request{
		"a login without a name":    fromHome(link.MethodEnter, 7, &linkpb.Family{EndsUnix: 1e10}, &linkpb.Enter{}),
		"one that never ends":       fromHome(link.MethodEnter, 7, &linkpb.Family{Name: "Ann"}, &linkpb.Enter{}),
		"one that has begun":        fromHome(link.MethodEnter, 7, &linkpb.Family{Name: "Ann", EndsUnix: 1e10, Number: 3}, &linkpb.Enter{}),
		"the end of all logins":     fromHome(link.MethodLeave, 7, &linkpb.Family{}, &linkpb.Leave{}),
		"nobody's end":              fromHome(link.MethodLeave, 0, &linkpb.Family{Number: 3}, &linkpb.Leave{}),
		"a player without any name": fromHome(link.MethodRename, 7, nil, &linkpb.Rename{}),
	} {
		if c, err := read("node-2", req, newest); err == nil {
			t.Errorf("%s: %v", what, c)
		}
	}
}

// An account can log in again after its tokens were revoked, and the coordinator's record carries the account's name.
func TestAccountsInTheLog(t *testing.T) {
	s := newStepped(t, func(c *Config) { c.Limits.Idle = 1 })
	s.lead(true)
	s.settle()
	do := func(req *linkpb.Request, want wirepb.Code) *wirepb.LoginReply {
		t.Helper()
		got, m := s.ask(req), new(wirepb.LoginReply)
		if s.settle(); len(*got) != 1 || (*got)[0].Code != want || proto.Unmarshal((*got)[0].Payload, m) != nil {
			t.Fatalf("%s: %v, want %v", req.Method, *got, want)
		}
		return m
	}
	family := func(number uint64, name string) *linkpb.Family {
		return &linkpb.Family{Number: number, Name: name, EndsUnix: 1e10}
	}
	enter := &linkpb.Enter{Gateway: "gateway-1"}
	first := do(fromHome(link.MethodEnter, 0, family(0, "Ann"), enter), wirepb.Code_OK)
	id := first.Player
	if p := kept(s.c).Players[0]; first.Name != "Ann" || !proto.Equal(p.Place, &coordpb.Place{Gateway: "gateway-1", Session: 5, Origin: 6}) || p.Family != first.Epoch {
		t.Fatalf("%v, kept as %v", first, p)
	}
	do(fromHome(link.MethodLeave, id, family(first.Epoch, ""), &linkpb.Leave{}), wirepb.Code_OK)
	do(fromHome(link.MethodRename, id, nil, &linkpb.Rename{Name: "Bo"}), wirepb.Code_OK)
	again := do(fromHome(link.MethodEnter, id, family(0, "Bo"), enter), wirepb.Code_OK)
	if again.Name != "Bo" || again.Player != id {
		t.Fatalf("a login after that: %v", again)
	}
	resume := func(f *linkpb.Family, want wirepb.Code) string {
		return do(fromHome("auth.resume", id, f, &wirepb.ResumeRequest{}), want).Name
	}
	if name := resume(family(again.Epoch, "Ann"), wirepb.Code_OK); name != "Bo" {
		t.Errorf("an older token gives the old name back: %s", name)
	}
	if do(fromHome("auth.guest", 0, nil, &wirepb.GuestRequest{}), wirepb.Code_OK); s.c.Who(game.PlayerID(id)).Name != "" {
		t.Fatal("he is not forgotten")
	}
	if name := resume(family(again.Epoch, "Bo"), wirepb.Code_OK); name != "Bo" {
		t.Errorf("who was forgotten is called %s", name)
	}
	resume(family(first.Epoch, "Ann"), wirepb.Code_LOGGED_OUT)
}
