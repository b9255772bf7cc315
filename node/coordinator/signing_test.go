package coordinator

import (
	"sync/atomic"
	"testing"
	"time"

	"teahouse/pkg/cluster/token"
	"teahouse/pkg/wire/wirepb"
)

// slowSigner takes as long as delay says.
type slowSigner struct {
	fakeSigner
	delay *atomic.Int64
}

func (s slowSigner) Sign(c token.Claims, now time.Time) (string, error) {
	time.Sleep(time.Duration(s.delay.Load()))
	return s.fakeSigner.Sign(c, now)
}

func TestSigningDelaysNoOtherAnswer(t *testing.T) {
	var delay atomic.Int64
	bubble(t, 1, func(c *Config) { c.Signer = slowSigner{delay: &delay} }, func(t *testing.T, cl *cluster) {
		r := cl.nodes[0]
		cl.log.lead(r)
		p := r.guest(t)
		delay.Store(int64(2 * time.Second))
		login := r.ask(requestOf("auth.guest", &wirepb.LoginReply{}, &wirepb.GuestRequest{}))
		began := time.Now()
		r.binding(t, p)
		if took := time.Since(began); took >= time.Second {
			t.Errorf("a binding read waited %v for another player's token", took)
		}
		if got := <-login; got.Code != wirepb.Code_OK {
			t.Errorf("the login gets %v", got)
		}
	})
}
