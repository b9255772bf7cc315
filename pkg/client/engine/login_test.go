package engine

import (
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// An account logs in with its password once, and with its token from then on. A rejected login is not retried.
func TestLoginByPassword(t *testing.T) {
	for register, first := range map[bool]string{false: "auth.login", true: "auth.register"} {
		e := New(Config{Name: "Ann", Password: "correct horse", Register: register})
		call, err := e.Login()
		m := new(wirepb.LoginRequest) // a RegisterRequest begins with the same fields
		if err != nil || call.Method != first || proto.Unmarshal(call.Payload, m) != nil || m.Name != "Ann" || m.Password != "correct horse" {
			t.Errorf("%v, %v, %v", call, m, err)
		}
		if _, final := e.ComeBack(game.Errorf(wirepb.Code_LOGIN_WRONG, "no")); final == nil {
			t.Error("a wrong password is tried again")
		}
		e.Up(&wirepb.LoginReply{Player: 7, Epoch: 8, Token: "token"})
		if call, err := e.Login(); err != nil || call.Method != methodResume {
			t.Errorf("comes back by %v, %v", call, err)
		}
	}
}

func TestReconnectsNameTheirSession(t *testing.T) {
	e := New(Config{Token: "saved", Device: 1})
	for _, epoch := range []uint64{0, 8, 16} {
		for range 2 {
			call, err := e.Login()
			if m := new(wirepb.ResumeRequest); err != nil || proto.Unmarshal(call.Payload, m) != nil || m.Epoch != epoch {
				t.Errorf("%v, %v; want epoch %d", m, err, epoch)
			}
		}
		e.Up(&wirepb.LoginReply{Player: 7, Epoch: epoch + 8})
	}
}
