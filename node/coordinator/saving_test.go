package coordinator

import (
	"errors"
	"testing"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// unsaved is a database that is down.
type unsaved struct{}

func (unsaved) Saved() uint64          { return 0 }
func (unsaved) Flush(done func(error)) { done(errors.New("down")) }

func TestOnlyAnAccountChangeNeedsItsRevocationSaved(t *testing.T) {
	signer := new(recorder)
	l := newStepped(t, func(c *Config) {
		c.Signer, c.Revocations = signer, unsaved{}
	})
	l.lead(true)
	l.settle()
	for i, c := range []struct {
		method string
		want   wirepb.Code
	}{{"auth.logout", wirepb.Code_OK}, {link.MethodLeave, wirepb.Code_UNAVAILABLE}} {
		login := new(wirepb.LoginReply)
		l.wants(&linkpb.Request{Method: "auth.guest"}, wirepb.Code_OK, login)
		if got := signer.last; got.Checked != uint64(i+1) || got.Name != login.Name {
			t.Errorf("after %d revocations, a new token says %+v", i, got)
		}
		req := &linkpb.Request{Method: c.method, Player: login.Player, Family: &linkpb.Family{Number: login.Epoch}}
		l.wants(req, c.want, nil)
		req.Method = "auth.resume"
		l.wants(req, wirepb.Code_LOGGED_OUT, nil)
	}
}
