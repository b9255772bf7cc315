package login

import (
	"context"
	"fmt"
	"testing"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// shown is a token as a client presents it.
type shown struct {
	turn uint32
	id   uint64
}

// renew presents a login's token, and returns the next one.
func (w *world) renew(in *wirepb.LoginReply, t shown) (next shown, code wirepb.Code) {
	w.t.Helper()
	answers := 0
	sign := func(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
		next = shown{req.Family.Turn, req.Family.Token}
		reply(&linkpb.Response{})
	}
	req := &linkpb.Request{Player: in.Player, Family: &linkpb.Family{Number: in.Epoch, EndsUnix: in.EndsUnix, Turn: t.turn, Token: t.id}}
	w.s.Renew(sign)("gateway-1", req, func(r *linkpb.Response) { answers++; code = r.Code })
	if answers != 1 {
		w.t.Fatalf("%d answers", answers)
	}
	return next, code
}

// TestStolenTokens: if two clients renew the same token, the reuse is detected once both have renewed again, and the login is revoked.
func TestStolenTokens(t *testing.T) {
	w := newWorld(t)
	const half = 12 * time.Hour
	in := w.enter("auth.register", &wirepb.RegisterRequest{Name: "Ann", Password: secret}, 0)
	other := w.enter("auth.login", &wirepb.LoginRequest{Name: "Ann", Password: secret}, 0)
	good := func(what string, t shown) shown {
		w.t.Helper()
		next, code := w.renew(in, t)
		if code != wirepb.Code_OK || next.turn == 0 {
			w.t.Fatalf("%s: %v, %+v", what, code, next)
		}
		return next
	}
	first := shown{turn: 1}
	second := good("the first", first)
	w.now = w.now.Add(time.Second)
	if tab := good("another tab at the same time", first); tab != second {
		t.Errorf("two tabs get %+v and %+v", second, tab)
	}
	w.now = w.now.Add(half)
	unheard := good("the second", second)
	w.now = w.now.Add(half)
	third := good("the second again: no answer was heard", second)
	if third.turn != 3 || third == unheard {
		t.Errorf("%+v, then %+v", unheard, third)
	}
	w.now = w.now.Add(half)
	fourth := good("the third", third)
	good("a tab that is late", second)
	w.db.lose = 1
	if same := good("without the database", third); same != third {
		t.Errorf("without the database, %+v becomes %+v", third, same)
	}
	if next, code := w.renew(in, shown{}); code != wirepb.Code_OK || next.turn != 0 {
		t.Errorf("a token of an older build: %v, %+v", code, next)
	}

	w.now = w.now.Add(half)
	thiefs := good("a thief shows what the owner has, too", fourth)
	w.now = w.now.Add(half)
	owners := good("the owner shows it", fourth)
	w.now = w.now.Add(half)
	good("the owner", owners)
	w.now = w.now.Add(half)
	w.down = true
	if _, code := w.renew(in, thiefs); code != wirepb.Code_UNAVAILABLE {
		t.Errorf("the thief, while the login cannot be ended: %v", code)
	}
	w.down = false
	if _, code := w.renew(in, thiefs); code != wirepb.Code_LOGGED_OUT {
		t.Errorf("the thief: %v", code)
	}
	if !w.ended(in.Player, in.Epoch) || w.ended(other.Player, other.Epoch) {
		t.Errorf("the stolen login has ended: %t, another one: %t", w.ended(in.Player, in.Epoch), w.ended(other.Player, other.Epoch))
	}
	if a, err := w.db.Account(t.Context(), game.PlayerID(in.Player)); err != nil || len(a.Logins) != 1 {
		t.Errorf("%+v, %v", a.Logins, err)
	}
}

// Each page load renews the cookie, but browsers save cookies only after half a minute. One that is killed after two loads returns with
// the older cookie, which must not count as token reuse.
func TestCookieOfAKilledBrowser(t *testing.T) {
	w := newWorld(t)
	in := w.enter("auth.register", &wirepb.RegisterRequest{Name: "Ann", Password: secret}, 0)
	kept, _ := w.renew(in, shown{turn: 1})
	w.now = w.now.Add(time.Hour)
	cookie := kept
	for range 3 {
		cookie, _ = w.renew(in, cookie)
		w.now = w.now.Add(10 * time.Second)
	}
	w.now = w.now.Add(time.Hour)
	if _, code := w.renew(in, kept); code != wirepb.Code_OK {
		t.Errorf("it is told %v", code)
	}
}

func TestTurns(t *testing.T) {
	now := time.Unix(1_000_000, 0)
	for i, c := range []struct {
		login store.Login
		shown shown
		good  bool
		after store.Login
	}{
		{store.Login{}, shown{1, 0}, true, store.Login{Turn: 1, Next: 9, Given: now}},
		{store.Login{Turn: 3, Token: 5, Next: 6}, shown{3, 5}, true, store.Login{Turn: 3, Token: 5, Next: 9, Given: now}},
		{store.Login{Turn: 3, Token: 5, Next: 6}, shown{4, 6}, true, store.Login{Turn: 4, Token: 6, Before: 5, Next: 9, Given: now}},
		{store.Login{Turn: 3, Token: 5, Next: 6}, shown{3, 4}, false, store.Login{Turn: 3, Token: 5, Next: 6}},
		{store.Login{Turn: 3, Token: 5, Next: 6}, shown{2, 5}, false, store.Login{Turn: 3, Token: 5, Next: 6}},
		{store.Login{Turn: 3, Token: 5, Before: 1, Next: 6, Given: now.Add(-reuseGrace + 1)}, shown{2, 1}, true, store.Login{Turn: 3, Token: 5, Before: 1, Next: 6, Given: now.Add(-reuseGrace + 1)}},
		{store.Login{Turn: 3, Token: 5, Next: 6, Given: now.Add(-reuseGrace + 1)}, shown{2, 1}, false, store.Login{Turn: 3, Token: 5, Next: 6, Given: now.Add(-reuseGrace + 1)}},
		{store.Login{Turn: 3, Token: 5, Next: 6, Given: now.Add(-reuseGrace + 1)}, shown{4, 6}, true, store.Login{Turn: 3, Token: 5, Next: 6, Given: now.Add(-reuseGrace + 1)}},
		{store.Login{Turn: 3, Token: 5, Next: 6, Given: now.Add(-reuseGrace)}, shown{2, 1}, false, store.Login{Turn: 3, Token: 5, Next: 6, Given: now.Add(-reuseGrace)}},
	} {
		if good := rotateToken(&c.login, c.shown.turn, c.shown.id, 9, now); good != c.good || fmt.Sprint(c.login) != fmt.Sprint(c.after) {
			t.Errorf("case %d: %t, %+v; want %t, %+v", i, good, c.login, c.good, c.after)
		}
	}
}

// tries is a Tries that two nodes share.
type tries struct {
	n    map[string]int64
	away bool
}

func (s *tries) Take(_ context.Context, key string, burst int, _ time.Duration) (bool, error) {
	if s.away {
		return false, errAway
	}
	s.n[key]++
	return s.n[key] <= int64(burst), nil
}

func (s *tries) Forget(_ context.Context, key string) error {
	delete(s.n, key)
	return nil
}

// TestTriesOfAllNodes: two nodes allow no more attempts than one. While the shared counter is down, each node counts by itself.
func TestTriesOfAllNodes(t *testing.T) {
	all := &tries{n: make(map[string]int64)}
	nodes := []attempts{newAttempts(all), newAttempts(all)}
	now := time.Unix(1_000_000, 0)
	try := func() (granted int) {
		for i := range 4 * freeAttempts {
			if nodes[i%2].take(t.Context(), limitKey{key: "ann"}, now) {
				granted++
			}
		}
		return granted
	}
	if n := try(); n != freeAttempts {
		t.Errorf("%d attempts", n)
	}
	nodes[0].succeeded(t.Context(), limitKey{key: "ann"})
	nodes[1].succeeded(t.Context(), limitKey{key: "ann"})
	if all.away = true; len(all.n) != 0 {
		t.Errorf("left: %v", all.n)
	}
	if n := try(); n != 2*freeAttempts {
		t.Errorf("%d attempts while each counts by itself", n)
	}
	if n := try(); n != 0 {
		t.Errorf("%d more attempts", n)
	}
}

func TestCosts(t *testing.T) {
	for c, good := range map[Cost]bool{{}: true, {MiB: 64, Passes: 3}: true, {MiB: 1}: false, {MiB: 2000}: false, {Passes: -1}: false} {
		if _, err := c.params(); (err == nil) != good {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

// A thief cannot avoid reuse detection by always renewing within reuseGrace.
func TestRestlessThief(t *testing.T) {
	for _, takesNew := range []int{1, 30, 45, 90, 1000} {
		w := newWorld(t)
		in := w.enter("auth.register", register("Ann"), 0)
		owners, thiefs := shown{turn: 1}, shown{turn: 1}
		for step := 1; !w.ended(in.Player, in.Epoch); step++ {
			if step > 2*100+1 {
				t.Fatalf("after two renewals of the owner the thief is still in; he takes one new token in %d", takesNew)
			}
			w.now = w.now.Add(10 * time.Second)
			if next, _ := w.renew(in, thiefs); step%takesNew == 0 {
				thiefs = next
			}
			if step%100 == 0 {
				owners, _ = w.renew(in, owners)
			}
		}
	}
}
