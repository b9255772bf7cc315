package session

import (
	"sync"
	"testing"
	"time"

	"teahouse/pkg/cluster/token"
	"teahouse/pkg/wire/wirepb"
)

// heldVerifier blocks each verification until it is released.
type heldVerifier struct {
	Verifier
	began, release chan struct{}
}

func (v heldVerifier) Verify(text string, now time.Time) (token.Claims, error) {
	v.began <- struct{}{}
	<-v.release
	return v.Verifier.Verify(text, now)
}

func TestTokensAreVerifiedByBoundedWorkers(t *testing.T) {
	held := heldVerifier{began: make(chan struct{}, 8), release: make(chan struct{})}
	d := newTestHub(t, func(c *Config) {
		held.Verifier = c.Verifier
		c.Verifier, c.VerifyWorkers = held, 1
	})
	d.hub.unverified.ready = make(chan struct{}, 1)
	d.listen()
	var worker sync.WaitGroup
	worker.Go(func() { d.hub.verify(t.Context()) })
	t.Cleanup(worker.Wait)
	release := sync.OnceFunc(func() { close(held.release) })
	defer release()
	good, err := d.signer.Sign(token.Claims{Player: 7, Guest: true, Family: 9}, time.Now())
	if err != nil {
		t.Fatal(err)
	}

	running, queued, refused := d.client().hello(), d.client().hello(), d.client().hello()
	running.call(wirepb.MethodAuthResume, 0, &wirepb.ResumeRequest{Token: good})
	receive(t, held.began)
	queued.call(wirepb.MethodAuthResume, 0, &wirepb.ResumeRequest{Token: "forged"})
	for _, c := range []*testClient{running, queued} { // connections are still read while their logins wait
		c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{Nonce: 1}}})
		if e := c.any(); e.GetPong() == nil {
			t.Fatalf("got %v, want a Pong", e)
		}
	}
	refused.call(wirepb.MethodAuthResume, 0, &wirepb.ResumeRequest{Token: good})
	refused.reply(wirepb.Code_BUSY)

	release()
	queued.reply(wirepb.Code_TOKEN_INVALID)
	refused.call(wirepb.MethodAuthResume, 0, &wirepb.ResumeRequest{Token: good}) // the refused client may retry
	for range 2 {
		if call := receive(t, d.up.calls); call.Request.Player != 7 {
			t.Errorf("the nodes get %v", call.Request)
		}
	}
}

func TestALongQueueServesTheNewestLoginFirst(t *testing.T) {
	d, connect := newStepped(t)
	q := &d.hub.unverified
	q.ready = make(chan struct{}, 8)
	var clients []*stepped
	for range 5 {
		c := connect()
		c.call(wirepb.MethodAuthResume, &wirepb.ResumeRequest{})
		clients = append(clients, c)
	}
	if s := d.hub.Stats(); s.Unverified != 5 {
		t.Errorf("%d logins are waiting, want 5", s.Unverified)
	}
	began := *clients[0].now
	next := func(after time.Duration, want int) {
		t.Helper()
		<-q.ready
		if q.take(began.Add(after)).s != clients[want].s {
			t.Errorf("after %v, the next login is not that of client %d", after, want)
		}
	}
	next(5*time.Second, 0)
	next(6*time.Second, 4)
	clients[1].Close()
	next(6*time.Second, 1) // a closed connection costs nothing, and must not fill the queue
	next(6*time.Second, 3)
	if s := d.hub.Stats(); s.Unverified != 1 || s.VerifyWait.SumUS != 23e6 {
		t.Errorf("%d logins are waiting, and the others have waited %d µs", s.Unverified, s.VerifyWait.SumUS)
	}
}
