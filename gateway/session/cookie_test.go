package session

import (
	"net"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/token"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// A browser logs in with the token in its cookie, and no token is sent to its script, either at login or on renewal.
func TestALoginByCookie(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newTestHub(t, func(c *Config) { c.RenewAfter = 5 * time.Second })
		text, err := d.signer.Sign(token.Claims{Player: 9, Family: 3, Guest: true}, time.Now())
		if err != nil {
			t.Fatal(err)
		}
		ours, theirs := net.Pipe()
		served := make(chan struct{})
		go func() {
			d.hub.Serve(theirs, nil, Via{Token: text})
			close(served)
		}()
		defer ours.Close()
		c := d.over(ours).hello()
		c.call("auth.guest", 0, &wirepb.GuestRequest{Name: "Another"})
		c.reply(wirepb.Code_BAD_REQUEST)
		c.call("auth.resume", 0, &wirepb.ResumeRequest{Token: text})
		c.reply(wirepb.Code_BAD_REQUEST)
		if len(d.up.calls) > 0 {
			t.Fatal("somebody else was let in")
		}
		c.call("auth.resume", 0, &wirepb.ResumeRequest{Device: 5, Attempt: 1})
		q := <-d.up.calls
		m := &wirepb.ResumeRequest{}
		if err := proto.Unmarshal(q.Payload, m); err != nil || q.Player != 9 || q.Family.GetNumber() != 3 || m.Token != "" || m.Device != 5 {
			t.Fatalf("the nodes are asked %v with %v, %v", q.Request, m, err)
		}
		q.answer(wirepb.Code_OK, &wirepb.LoginReply{Player: 9, Epoch: 4, Name: "Ann", Token: "secret"})
		login := &wirepb.LoginReply{}
		if err := proto.Unmarshal(c.reply(wirepb.Code_OK).Payload, login); err != nil || !proto.Equal(login, &wirepb.LoginReply{Player: 9, Epoch: 4, Name: "Ann"}) {
			t.Errorf("the page is told %v, %v", login, err)
		}
		time.Sleep(5 * time.Second)
		d.hub.Sweep(time.Now())
		n := &wirepb.Notice{}
		if err := proto.Unmarshal(c.push().Payload, n); err != nil || n.GetRenewed() == nil || n.GetRenewed().Token != "" {
			t.Errorf("at half of the token's life the page is told %v, %v", n, err)
		}
		if len(d.up.calls) > 0 {
			t.Error("a token was made for nobody")
		}
		ours.Close()
		<-served
	})
}

// Via.Input is handled as the session's first input, even if it ends in the middle of a frame.
func TestInputReadBefore(t *testing.T) {
	hello, err := wire.AppendEnvelope(nil, &wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version}}})
	if err != nil {
		t.Fatal(err)
	}
	for cut := range len(hello) + 1 {
		d := newTestHub(t, nil)
		ours, theirs := net.Pipe()
		served := make(chan struct{})
		go func() {
			d.hub.Serve(theirs, nil, Via{Input: hello[:cut:cut]})
			close(served)
		}()
		c := d.over(ours)
		if cut < len(hello) {
			c.sendRaw(hello[cut:])
		}
		if c.next().GetWelcome() == nil {
			t.Errorf("cut at %d: no Welcome", cut)
		}
		ours.Close()
		<-served
	}
}
