package state

import (
	"bytes"
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/wire/wirepb"
)

func resumeOf(p Result, family uint64) *coordpb.Command {
	c := resume(p.Player)
	c.GetResume().Family = family
	return c
}

func revoke(p Result, epoch, family uint64) *coordpb.Command {
	return &coordpb.Command{Body: &coordpb.Command_Revoke{Revoke: &coordpb.Revoke{
		Player: uint64(p.Player), Epoch: epoch, Family: family, LastsMs: 10 * expireEvery,
	}}}
}

func TestLogout(t *testing.T) {
	w := newWorld(t, nil)
	other := w.one(guest("other"))
	p := w.queued(1, "standard")[0]
	again := w.one(resumeOf(p, p.Epoch))
	if r := w.one(revoke(p, p.Epoch, p.Epoch)); r.Code != wirepb.Code_SUPERSEDED {
		t.Errorf("by a session that has a successor: %v", r.Code)
	}
	for _, what := range []string{"once", "again"} {
		if r := w.one(revoke(again, again.Epoch, p.Epoch)); r.Code != wirepb.Code_OK {
			t.Fatalf("%s: %v", what, r.Code)
		}
	}
	if c := w.Counts(); c.Revoked != 1 || c.Waiting != 0 {
		t.Errorf("%+v, want one login ended and nobody waiting", c)
	}
	for name, c := range map[string]*coordpb.Command{
		"resume": resumeOf(p, p.Epoch), "resume of a build before families": resume(p.Player),
		"join": join(again, 1, "standard"), "binding": binding(again),
	} {
		if r := w.one(c); r.Code != wirepb.Code_LOGGED_OUT {
			t.Errorf("%s: %v", name, r.Code)
		}
	}
	if r := w.one(resumeOf(p, p.Epoch+100)); r.Code != wirepb.Code_OK {
		t.Errorf("another login of the same player: %v", r.Code)
	}
	if r := w.one(resumeOf(other, other.Epoch)); r.Code != wirepb.Code_OK {
		t.Errorf("another player: %v", r.Code)
	}
	restored, err := Restore(w.bytes())
	if err != nil || !bytes.Equal(restored.bytes(), w.bytes()) {
		t.Fatalf("restored differently: %v", err)
	}
	if r := restored.resume(resumeOf(p, p.Epoch).GetResume(), &Effects{}); r.Code != wirepb.Code_LOGGED_OUT {
		t.Errorf("after a restart: %v", r.Code)
	}

	for range 9 {
		w.do(uint32(expireEvery))
	}
	if c := w.Counts(); c.Revoked != 1 {
		t.Error("forgotten too early")
	}
	if w.do(uint32(expireEvery)); w.Counts().Revoked != 0 {
		t.Error("kept although none of its tokens is good any more")
	}
	again = w.one(guest(""))
	w.one(revoke(again, again.Epoch, 0))
	if all := w.players.Revocations().After(0, 10); len(all) != 1 || all[0].Number != 2 || all[0].Family != again.Epoch {
		t.Errorf("the next one is %+v", all)
	}
}

// A logout over HTTP has only a token and no session. It revokes that token's login, and none of the player's other logins.
func TestLogoutWithoutSession(t *testing.T) {
	w := newWorld(t, nil)
	p := w.queued(1, "standard")[0]
	now := w.one(resumeOf(p, p.Epoch+1)) // by another login
	if r := w.one(revoke(p, 0, p.Epoch)); r.Code != wirepb.Code_OK || w.Counts().Waiting != 1 {
		t.Fatalf("%v, %d wait: the player is here by another login", r.Code, w.Counts().Waiting)
	}
	if r := w.one(binding(now)); r.Code != wirepb.Code_OK {
		t.Errorf("the other login: %v", r.Code)
	}
	if r := w.one(resumeOf(p, p.Epoch)); r.Code != wirepb.Code_LOGGED_OUT {
		t.Errorf("a resume: %v", r.Code)
	}
	if r := w.one(revoke(p, 0, p.Epoch+1)); r.Code != wirepb.Code_OK || w.Counts().Waiting != 0 {
		t.Errorf("%v, %d wait for nobody", r.Code, w.Counts().Waiting)
	}
	if r := w.one(resumeOf(p, p.Epoch+2)); r.Code != wirepb.Code_OK {
		t.Errorf("a login after all that: %v", r.Code)
	}
}

func TestBan(t *testing.T) {
	w := newWorld(t, nil)
	p := w.one(guest(""))
	if r := w.one(revoke(Result{Player: 77}, 0, 0)); r.Code != wirepb.Code_NOT_FOUND {
		t.Errorf("of nobody: %v", r.Code)
	}
	newest := w.one(resumeOf(p, p.Epoch+1)) // another login
	if r := w.one(revoke(p, 0, 0)); r.Code != wirepb.Code_OK {
		t.Fatal(r.Code)
	}
	for _, family := range []uint64{0, p.Epoch, newest.Epoch} {
		if r := w.one(resumeOf(p, family)); r.Code != wirepb.Code_LOGGED_OUT {
			t.Errorf("family %d: %v", family, r.Code)
		}
	}
	if r := w.one(resumeOf(p, newest.Epoch+1)); r.Code != wirepb.Code_OK {
		t.Errorf("a login after the ban: %v", r.Code)
	}
}

func TestLiftingABan(t *testing.T) {
	for name, c := range map[string]struct {
		restorable, kicked bool
		want               wirepb.Code
	}{"guest": {true, false, wirepb.Code_OK}, "kicked guest": {true, true, wirepb.Code_LOGGED_OUT}, "account": {false, false, wirepb.Code_LOGGED_OUT}} {
		w := newWorld(t, nil)
		p := w.one(guest("Ann"))
		if c.kicked {
			w.one(revoke(p, 0, 0))
		}
		for _, ends := range []int64{-1, 86_400_000} {
			ban := revoke(p, 0, 0)
			ban.GetRevoke().BanEndsUnixMs, ban.GetRevoke().Restorable = ends, c.restorable
			w.one(ban)
		}
		s, err := Restore(w.bytes())
		if err != nil {
			t.Fatal(err)
		}
		const banned = "banned until 1970-01-02T00:00:00Z"
		if why := s.RevocationReason(uint64(p.Player), p.Epoch); why != banned {
			t.Errorf("%s: %q", name, why)
		}
		s.revoke(&coordpb.Revoke{Player: uint64(p.Player), Lift: true, LastsMs: expireEvery}, &Effects{})
		if s, err = Restore(s.bytes()); err != nil {
			t.Fatal(err)
		}
		if r := s.resume(resumeOf(p, p.Epoch).GetResume(), &Effects{}); r.Code != c.want || s.RevocationReason(uint64(p.Player), p.Epoch) == banned {
			t.Errorf("%s after the ban: %v", name, r.Code)
		}
	}
}
