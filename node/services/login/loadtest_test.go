package login

import (
	"testing"

	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// An account's name would put what such a guest has won against other guests on the leaderboards.
func TestLoadTestGuestCannotRegister(t *testing.T) {
	w := newWorld(t)
	w.sessions[1] = "a guest's"
	guest := &wirepb.LoginReply{Player: 7, Epoch: 1, Name: store.LoadTestName(1, 1)}
	if code := w.call("auth.register", guest, 1, register("Ann"), nil); code != wirepb.Code_BAD_REQUEST {
		t.Errorf("registering: %v", code)
	}
}
