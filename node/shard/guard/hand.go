package guard

import (
	"errors"
	"time"

	"teahouse/pkg/base/panics"
	"teahouse/pkg/game"
)

// hand wraps a game's hand.
type hand struct {
	inner game.Hand
	limit time.Duration
	hung  *panics.Hang // once set, an abandoned call owns inner and every method panics with it
}

// begin makes a hand and wraps it.
func begin(method string, limit time.Duration, f func() (game.Hand, error)) (game.Hand, error) {
	var inner game.Hand
	var err error
	must(method, limit, nil, func() { inner, err = f() })
	if err != nil {
		return nil, err
	}
	return wrapHand(inner, limit), nil
}

// wrapHand wraps a hand with the optional interfaces that it implements.
func wrapHand(inner game.Hand, limit time.Duration) game.Hand {
	h := &hand{inner: inner, limit: limit}
	_, conceals := inner.(game.Concealer)
	_, resigns := inner.(game.Resigner)
	switch {
	case conceals && resigns:
		return struct {
			*hand
			concealer
			resigner
		}{h, concealer{h}, resigner{h}}
	case conceals:
		return struct {
			*hand
			concealer
		}{h, concealer{h}}
	case resigns:
		return struct {
			*hand
			resigner
		}{h, resigner{h}}
	}
	return h
}

// ask calls a method of the hand.
func ask[T any](h *hand, method string, f func() T) T {
	if h.hung != nil {
		panic(h.hung)
	}
	var v T
	if failure := run(method, h.limit, nil, func() { v = f() }); failure != nil {
		h.hung, _ = failure.(*panics.Hang)
		panic(failure)
	}
	return v
}

// ask2 is ask for a method with two results.
func ask2[A, B any](h *hand, method string, f func() (A, B)) (A, B) {
	var second B
	first := ask(h, method, func() (first A) {
		first, second = f()
		return first
	})
	return first, second
}

func (h *hand) Prompt(seat int) game.Prompt {
	return ask(h, "Prompt", func() game.Prompt { return h.inner.Prompt(seat) })
}

func (h *hand) Move(seat int, move []byte) (game.Step, error) {
	return ask2(h, "Move", func() (game.Step, error) { return h.inner.Move(seat, move) })
}

func (h *hand) Timeout(seat int) (game.Step, error) {
	return ask2(h, "Timeout", func() (game.Step, error) { return h.inner.Timeout(seat) })
}

func (h *hand) Auto(seat int) (game.Step, error) {
	return ask2(h, "Auto", func() (game.Step, error) { return h.inner.Auto(seat) })
}

func (h *hand) View(seat int) []byte {
	return ask(h, "View", func() []byte { return h.inner.View(seat) })
}

func (h *hand) Hold() time.Duration         { return ask(h, "Hold", h.inner.Hold) }
func (h *hand) Release() (game.Step, error) { return ask2(h, "Release", h.inner.Release) }
func (h *hand) Opening() []game.Event       { return ask(h, "Opening", h.inner.Opening) }
func (h *hand) Result() (game.Result, bool) { return ask2(h, "Result", h.inner.Result) }
func (h *hand) Snapshot() []byte            { return ask(h, "Snapshot", h.inner.Snapshot) }

// Fork returns an independent copy of a typed hand, or nil for any other. It runs none of the author's code.
func (h *hand) Fork() game.Hand {
	typed, is := h.inner.(interface{ Fork() game.Hand })
	if !is || h.hung != nil {
		return nil
	}
	return wrapHand(typed.Fork(), h.limit)
}

// Left implements game.Leaver; no seat leaves a hand that does not implement it.
func (h *hand) Left(seat int) bool {
	l, is := h.inner.(game.Leaver)
	return is && ask(h, "Left", func() bool { return l.Left(seat) })
}

// Finished implements game.Finisher; no seat is finished in a hand that does not implement it.
func (h *hand) Finished(seat int) bool {
	if typed, is := h.inner.(interface{ FinishedInFrame(int) bool }); is && h.hung == nil {
		return typed.FinishedInFrame(seat)
	}
	f, is := h.inner.(game.Finisher)
	return is && ask(h, "Finished", func() bool { return f.Finished(seat) })
}

// Audiences implements game.Addressed.
func (h *hand) Audiences(seats int) game.Audiences {
	if _, raw := h.inner.(game.Addresser); !raw && h.hung == nil { // needs no time limit: it runs none of the game's rules
		return game.AudiencesOf(h.inner, seats)
	}
	return ask(h, "SignalTo or ChatTo", func() game.Audiences { return game.AudiencesOf(h.inner, seats) })
}

// Lists implements game.Lister. A hand without that interface accepts no move for an earlier prompt.
func (h *hand) Lists(prompt, move []byte) bool {
	l, is := h.inner.(game.Lister)
	return is && ask(h, "Lists", func() bool { return l.Lists(prompt, move) })
}

// Phase implements game.Phased. A hand without that interface is never in a phase.
func (h *hand) Phase() game.Phase {
	if p, is := h.inner.(game.Phased); is {
		return ask(h, "Phase", p.Phase)
	}
	return game.Phase{}
}

func (h *hand) Expire() (game.Step, error) {
	if p, is := h.inner.(game.Phased); is {
		return ask2(h, "Expire", p.Expire)
	}
	return game.Step{}, errors.ErrUnsupported
}

// Elapsed implements game.Timed.
func (h *hand) Elapsed(d time.Duration) {
	if t, is := h.inner.(game.Timed); is {
		ask(h, "Elapsed", func() struct{} { t.Elapsed(d); return struct{}{} })
	}
}

// Timeouts implements game.Forfeiter.
func (h *hand) Timeouts(seats []int) (game.Step, error) {
	if f, is := h.inner.(game.Forfeiter); is {
		return ask2(h, "Timeouts", func() (game.Step, error) { return f.Timeouts(seats) })
	}
	return game.Step{}, errors.ErrUnsupported
}

// Conclude implements game.Concluder.
func (h *hand) Conclude(e game.Ending) (game.Conclusion, error) {
	return ask2(h, "Conclude", func() (game.Conclusion, error) { return game.Conclude(h.inner, e) })
}

type (
	concealer struct{ h *hand }
	resigner  struct{ h *hand }
)

func (c concealer) Conceals(seat int) uint32 {
	return ask(c.h, "Conceals", func() uint32 { return c.h.inner.(game.Concealer).Conceals(seat) })
}

func (r resigner) Resign(seat int) (game.Step, error) {
	return ask2(r.h, "Resign", func() (game.Step, error) { return r.h.inner.(game.Resigner).Resign(seat) })
}

// rereader is the part of a typed game's hand with which a table checks a new build.
type rereader interface {
	CompareState(snapshot []byte) (lost, gained, changed string)
	Active(seat int) bool
	Reencode()
}

// CompareState compares the hand's state with a snapshot. It reports no difference if the hand does not implement rereader.
func (h *hand) CompareState(snapshot []byte) (lost, gained, changed string) {
	r, is := h.inner.(rereader)
	if !is {
		return "", "", ""
	}
	fields := ask(h, "CompareState", func() [3]string {
		lost, gained, changed := r.CompareState(snapshot)
		return [3]string{lost, gained, changed}
	})
	return fields[0], fields[1], fields[2]
}

// Active reports whether a seat has a prompt or, if the hand implements rereader, whether it should have one.
func (h *hand) Active(seat int) bool {
	if r, is := h.inner.(rereader); is && h.hung == nil { // needs no time limit: it runs none of the game's rules
		return r.Active(seat)
	}
	return h.Prompt(seat).Serial != 0
}

// Reencode calls the hand's Reencode, if the hand implements rereader.
func (h *hand) Reencode() {
	if r, is := h.inner.(rereader); is {
		ask(h, "Reencode", func() struct{} { r.Reencode(); return struct{}{} })
	}
}
