package delta

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
)

// send returns how a Stream sends each message: as it is (.), as a base (B) or as a delta (d). It checks what the receiver gets.
func send(t *testing.T, messages ...[]byte) (codings string) {
	var s Stream
	var base []byte
	for _, m := range messages {
		if s.Rests() {
			codings += "."
			if s.base != nil {
				t.Fatal("a resting stream holds a base")
			}
			continue
		}
		borrowed := bytes.Clone(m)
		d := s.Next(borrowed, len(m)/2)
		clear(borrowed)
		if cap(s.base) > 2*len(m) {
			t.Fatalf("a base of %d bytes takes %d", len(m), cap(s.base))
		}
		if d == nil {
			codings, base = codings+"B", m
			continue
		}
		got, err := Patch(base, d, len(m))
		if err != nil || !bytes.Equal(got, m) {
			t.Fatalf("after %s the receiver has %q, want %q: %v", codings, got, m, err)
		}
		codings, base = codings+"d", got
	}
	return codings
}

func TestStreamRestsWhileDeltasSaveNothing(t *testing.T) {
	random := rand.NewChaCha8([32]byte{})
	noise := func(n int) (all [][]byte) {
		for range n {
			all = append(all, make([]byte, 200))
			random.Read(all[len(all)-1])
		}
		return all
	}
	similar := func(n int) (all [][]byte) {
		text := noise(1)[0]
		for i := range n {
			all = append(all, fmt.Appendf(nil, "%s%d", text, i))
		}
		return all
	}
	large := bytes.Repeat(noise(1)[0], 50)
	for want, messages := range map[string][][]byte{
		"BddBddBdd":          slices.Concat(similar(3), similar(3), similar(3)),
		"BBB.BB...BB.......": noise(18),
		"BBB.BddBdd":         slices.Concat(noise(4), similar(3), similar(3)),
		"Bdd":                {large, large[:200], large[:210]},
	} {
		if got := send(t, messages...); got != want {
			t.Errorf("the codings are %s, want %s", got, want)
		}
	}
	got := send(t, slices.Concat(noise(400), similar(maxRests+3))...)
	if got[len(got)-1] != 'd' {
		t.Errorf("deltas do not return after a long rest: %s", got)
	}
}

func TestStreamSendsADeltaOfExactlyTheLimit(t *testing.T) {
	old, now := bytes.Repeat([]byte("teahouse"), 9), bytes.Repeat([]byte("teahouse"), 10)
	size := len(Diff(old, now))
	for _, limit := range []int{size - 1, size} {
		var s Stream
		s.Next(old, limit)
		if d := s.Next(now, limit); (d != nil) != (limit == size) {
			t.Errorf("with the limit %d, a delta of %d bytes is %v", limit, size, d)
		}
	}
}
