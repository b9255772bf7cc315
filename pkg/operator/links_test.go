package operator

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"
)

func TestInsist(t *testing.T) {
	for _, c := range []struct{ insist, question, note time.Duration }{
		{0, 0, Timeout},
		{time.Second, time.Second, Timeout},
		{time.Minute, time.Minute, time.Minute},
	} {
		synctest.Test(t, func(t *testing.T) {
			asked := 0
			l := &Links{Insist: c.insist, Addresses: func() map[string]string { asked++; return nil }}
			takes := func(want time.Duration, ask func() error) {
				t.Helper()
				began := time.Now()
				asked = 0
				if err := ask(); !errors.Is(err, ErrNoLeader) || time.Since(began) != want || asked < int(want/againAfter) {
					t.Errorf("%v: asked %d times in %v, want %v: %v", c.insist, asked, time.Since(began), want, err)
				}
			}
			takes(c.question, func() error { return l.Rebuild(t.Context()) })
			takes(c.note, func() error { return l.Note(t.Context(), "x") })
		})
	}
}
