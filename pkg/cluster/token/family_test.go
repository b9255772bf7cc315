package token

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"aidanwoods.dev/go-paseto"
	"pgregory.net/rapid"
)

const day = 24 * time.Hour

// A token can resume a session for up to a day, and can be used to log in until its family expires.
func TestFamilies(t *testing.T) {
	s := testSigner(t, 1)
	v := s.Verifier()
	for name, c := range map[string]struct {
		claims        Claims
		resumes, ends time.Duration
	}{
		"guest":           {Claims{Player: 7, Family: 9, Guest: true}, day, 30 * day},
		"account":         {Claims{Player: 7, Family: 9}, day, 90 * day},
		"account, nearly": {Claims{Player: 7, Family: 9, Ends: now.Add(time.Hour)}, time.Hour, time.Hour},
	} {
		text := sign(t, s, c.claims)
		for _, check := range []struct {
			how    func(string, time.Time) (Claims, error)
			lasts  time.Duration
			called string
		}{{v.Verify, c.resumes, "resume"}, {v.VerifyLate, c.ends, "login"}} {
			got, err := check.how(text, now.Add(check.lasts-1))
			if err != nil || got.Family != 9 || got.Guest != c.claims.Guest || !got.Ends.Equal(now.Add(c.ends)) {
				t.Errorf("%s, %s right before the end: %+v, %v", name, check.called, got, err)
			}
			if _, err := check.how(text, now.Add(check.lasts)); err != ErrExpired {
				t.Errorf("%s, %s at the end: %v", name, check.called, err)
			}
		}
	}
	if text, err := s.Sign(Claims{Player: 7, Ends: now}, now); !errors.Is(err, ErrClaims) {
		t.Errorf("a token of a family that has ended: %q, %v", text, err)
	}
}

// An HTTP access token expires after AccessLifetime. Access tokens and session tokens are not interchangeable.
func TestAccess(t *testing.T) {
	s := testSigner(t, 1)
	v := s.Verifier()
	text, err := s.SignAccess(Claims{Player: 7, Family: 9, Expires: now.Add(day)}, now)
	if err != nil {
		t.Fatal(err)
	}
	if c, err := v.VerifyAccess(text, now.Add(AccessLifetime-1)); err != nil || c.Player != 7 || c.Family != 9 {
		t.Errorf("%+v, %v", c, err)
	}
	if _, err := v.VerifyAccess(text, now.Add(AccessLifetime)); err != ErrExpired {
		t.Errorf("at its end: %v", err)
	}
	old := paseto.NewToken() // a token from an older build, without an audience claim
	old.SetSubject("7")
	for name, how := range map[string]func() (Claims, error){
		"resume":            func() (Claims, error) { return v.Verify(text, now) },
		"login":             func() (Claims, error) { return v.VerifyLate(text, now) },
		"a session's token": func() (Claims, error) { return v.VerifyAccess(sign(t, s, Claims{Player: 7}), now) },
		"an old token":      func() (Claims, error) { return v.VerifyAccess(old.V4Sign(s.key.get()[0], purpose), now) },
	} {
		if c, err := how(); !errors.Is(err, ErrForeign) {
			t.Errorf("%s: %+v, %v", name, c, err)
		}
	}
}

func TestTokensOfOthersAreNamed(t *testing.T) {
	s := testSigner(t, 1)
	here := s.For("c1").Verifier()
	if _, err := here.Verify(sign(t, s.For("c1"), Claims{Player: 7}), now); err != nil {
		t.Fatal(err)
	}
	other := paseto.NewToken()
	other.SetAudience("http")
	for name, text := range map[string]string{`"c2"`: sign(t, s.For("c2"), Claims{Player: 7}), `"http"`: other.V4Sign(s.key.get()[0], purpose)} {
		for _, how := range []func(string, time.Time) (Claims, error){here.Verify, here.VerifyLate} {
			if _, err := how(text, now); !errors.Is(err, ErrForeign) || !strings.Contains(err.Error(), name) {
				t.Errorf("for %s: %v", name, err)
			}
		}
	}
	if long := sign(t, s.For(strings.Repeat("c", 128)), Claims{Player: 1<<64 - 1, Family: 1<<64 - 1}); len(long) > MaxLen {
		t.Errorf("the longest token has %d bytes", len(long))
	}
}

// Tokens from an older build, which have no family, stay valid until they expire.
func TestTokensBeforeFamilies(t *testing.T) {
	s := testSigner(t, 1)
	old := paseto.NewToken()
	old.SetSubject("7")
	old.SetIssuedAt(now)
	old.SetExpiration(now.Add(Lifetime))
	if err := old.Set("guest", true); err != nil {
		t.Fatal(err)
	}
	text := old.V4Sign(s.key.get()[0], purpose)
	for _, how := range []func(string, time.Time) (Claims, error){s.For("c1").Verifier().Verify, s.For("c1").Verifier().VerifyLate} {
		if c, err := how(text, now); err != nil || c.Player != 7 || c.Family != 0 {
			t.Errorf("%+v, %v", c, err)
		}
		if _, err := how(text, now.Add(Lifetime)); err != ErrExpired {
			t.Errorf("after a day: %v", err)
		}
	}
}

// Revocations gives the same answers as a simple model: a plain list of all revocations.
func TestRevocations(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var l Revocations
		var plain []Revocation
		small := rapid.Uint64Range(1, 4)
		clock := uint64(0)
		for n := uint64(1); n <= uint64(rapid.IntRange(0, 20).Draw(t, "steps")); n++ {
			r := Revocation{
				Number: n, Player: small.Draw(t, "player"), Family: small.Draw(t, "family"), All: rapid.Bool().Draw(t, "all"),
				Until: clock + small.Draw(t, "lasts"),
			}
			for range 2 { // a repetition changes nothing
				if l.Add(r) != 0 {
					t.Fatal("something was forgotten")
				}
			}
			plain = append(plain, r)
			clock += rapid.Uint64Range(0, 2).Draw(t, "passes")
			l.Expire(clock)
			plain = slices.DeleteFunc(plain, func(r Revocation) bool { return r.Until <= clock })
			for player := range uint64(6) {
				for family := range uint64(6) {
					want := slices.ContainsFunc(plain, func(r Revocation) bool {
						return r.Player == player && (family == 0 || r.Family == family || r.All && r.Family > family)
					})
					if l.End(player, family) != want {
						t.Fatalf("player %d, family %d: ended %v, want %v, by %+v", player, family, !want, want, plain)
					}
				}
			}
			after := rapid.Uint64Range(0, n).Draw(t, "after")
			i := slices.IndexFunc(plain, func(r Revocation) bool { return r.Number > after })
			if want := plain[max(i, 0):]; i >= 0 && !slices.Equal(l.After(after, 3), want[:min(3, len(want))]) || i < 0 && len(l.After(after, 3)) > 0 {
				t.Fatalf("after %d: %+v of %+v", after, l.After(after, 3), plain)
			}
			if l.Len() != len(plain) || l.Last() != n || len(l.player) > len(plain) {
				t.Fatalf("%d of %d, newest %d of %d", l.Len(), len(plain), l.Last(), n)
			}
		}
	})
}

// Flooding the list with revocations of new guests evicts those revocations, not the ones of older families.
func TestFullRevocationsForgetTheYoungest(t *testing.T) {
	var l Revocations
	number := uint64(0)
	add := func(player, family uint64, all bool) (forgotten int) {
		number++
		return l.Add(Revocation{Number: number, Player: player, Family: family, All: all, Until: 1})
	}
	add(1, 10, false)
	add(2, 1_000_000_000, true)
	forgotten := 0
	for i := range uint64(2 * MaxRevocations) {
		forgotten += add(100+i, 100+i, false)
	}
	if l.Len() > MaxRevocations || l.Len()+forgotten != int(number) || l.Bans() != 1 {
		t.Errorf("%d are left, %d forgotten of %d, %d bans", l.Len(), forgotten, number, l.Bans())
	}
	if !l.End(1, 10) || !l.End(2, 500) || !l.End(100, 100) {
		t.Error("an old family was pushed out")
	}
}
