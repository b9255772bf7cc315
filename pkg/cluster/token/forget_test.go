package token

import (
	"strings"
	"testing"
)

func TestAFullCopyForgetsTheOldest(t *testing.T) {
	var l Revocations
	const all = MaxRevocations + 3*forgetAtOnce
	for n := uint64(1); n <= all; n++ {
		l.Follow(Revocation{Number: n, Player: n, Family: n, Until: 1})
	}
	floor := l.Forgotten()
	if l.Len() > MaxRevocations || floor+uint64(l.Len()) != all {
		t.Fatalf("%d are left, and those up to %d are forgotten", l.Len(), floor)
	}
	if l.End(floor, floor) || !l.End(floor+1, floor+1) || !l.End(all, all) {
		t.Errorf("the list does not hold exactly the revocations after %d", floor)
	}
	l.Forget(all + 5)
	l.Forget(1)
	if l.Len() != 0 || l.Last() != all+5 || l.Forgotten() != all+5 {
		t.Errorf("%d are left, last %d, forgotten %d", l.Len(), l.Last(), l.Forgotten())
	}
}

func TestOptionalClaimsNeverMakeATokenTooLong(t *testing.T) {
	s := testSigner(t, 1).For(strings.Repeat("c", 128))
	for name, want := range map[string]string{"Mei": "Mei", strings.Repeat("<", 32): ""} {
		text := sign(t, s, Claims{Player: 1 << 60, Family: 1 << 60, Guest: true, Name: name, Checked: 1 << 60})
		if c, err := s.Verifier().Verify(text, now); err != nil || c.Name != want || c.Checked != 1<<60 {
			t.Errorf("%q: %+v, %v", name, c, err)
		}
	}
}
