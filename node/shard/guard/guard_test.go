package guard

import (
	"errors"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/table/tabletest"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/game"
)

// faulty fails as its input says.
type faulty struct {
	tabletest.Game
	release chan struct{}
}

func (g faulty) fail(input []byte) {
	switch string(input) {
	case "hang":
		<-g.release
	case "panic":
		panic("a hidden card")
	case "exit":
		runtime.Goexit()
	}
}

func (g faulty) Rules(overrides []byte) ([]byte, error) {
	g.fail(overrides)
	return g.Game.Rules(nil)
}

func (g faulty) Deal(s game.Setup) (game.Hand, error) {
	h, err := g.Game.Deal(s)
	return faultyHand{h, g}, err
}

func (faulty) Advise(_, _, _ []byte) ([]byte, error) { return []byte("advice"), nil }

type faultyHand struct {
	game.Hand
	g faulty
}

func (h faultyHand) Move(int, []byte) (game.Step, error) {
	h.g.fail([]byte("hang"))
	return game.Step{}, nil
}

func (faultyHand) Resign(int) (game.Step, error) { return game.Step{}, nil }

func wrapFaulty(t *testing.T) (g game.Game, release chan struct{}) {
	release = make(chan struct{})
	g, err := Wrap(faulty{release: release})
	if err != nil {
		t.Fatal(err)
	}
	return g, release
}

func TestRulesFailuresBecomeErrors(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, release := wrapFaulty(t)
		for input, want := range map[string]string{"panic": "faulty.fail", "hang": "Rules did not return within 2s", "exit": "panicked"} {
			_, err := Rules(g, []byte(input))
			if _, is := errors.AsType[*panics.Panic](err); !is || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "card") {
				t.Errorf("%s: %v, want %q", input, err, want)
			}
		}
		for range maxAbandoned - 1 {
			_, _ = Rules(g, []byte("hang"))
		}
		if _, err := Rules(g, nil); err == nil {
			t.Error("Rules was called although the limit of hanging calls is reached")
		}
		close(release)
		synctest.Wait()
		if _, err := Rules(g, nil); err != nil {
			t.Errorf("after the calls returned: %v", err)
		}
	})
}

func TestHungHandIsNotCalledAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, release := wrapFaulty(t)
		defer close(release)
		rules, _ := g.Rules(nil)
		h, err := g.Deal(game.Setup{Rules: rules})
		if err != nil {
			t.Fatal(err)
		}
		began := time.Now()
		for _, call := range []func(){func() { _, _ = h.Move(0, nil) }, func() { h.View(0) }} {
			err := panics.Try(func() error { call(); return nil })
			if err == nil || !strings.Contains(err.Error(), "faultyHand.Move") || time.Since(began) != Limit {
				t.Errorf("after %v: %v", time.Since(began), err)
			}
		}
	})
}

func TestHandLimitCanOnlyBeRaised(t *testing.T) {
	for limit, want := range map[time.Duration]time.Duration{time.Millisecond: Limit, 30 * time.Second: 30 * time.Second} {
		synctest.Test(t, func(t *testing.T) {
			release := make(chan struct{})
			defer close(release)
			g, _ := WrapWithin(faulty{release: release}, limit)
			rules, _ := g.Rules(nil)
			h, _ := g.Deal(game.Setup{Rules: rules})
			began := time.Now()
			if err := panics.Try(func() error { _, err := h.Move(0, nil); return err }); err == nil || time.Since(began) != want {
				t.Errorf("limit %v, after %v: %v", limit, time.Since(began), err)
			}
		})
	}
}

func TestOptionalInterfacesAreKept(t *testing.T) {
	g, _ := wrapFaulty(t)
	rules, _ := g.Rules(nil)
	h, _ := g.Deal(game.Setup{Rules: rules})
	_, advises := g.(game.Adviser)
	_, reviews := g.(game.Reviewer)
	_, resigns := h.(game.Resigner)
	_, conceals := h.(game.Concealer)
	if !advises || reviews || !resigns || conceals || !Wrapped(g) || Wrapped(faulty{}) || game.ModeOf(g, rules) != "tiny" {
		t.Errorf("advises %t, reviews %t, resigns %t, conceals %t, wrapped %t", advises, reviews, resigns, conceals, Wrapped(g))
	}
}
