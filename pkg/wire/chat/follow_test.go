package chat

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"teahouse/pkg/wire/wirepb"
)

func said(number, player, key uint64) *wirepb.ChatLine {
	return &wirepb.ChatLine{Number: number, Player: player, Key: key}
}

func (f *Follower) shown() string {
	var all []string
	for _, l := range f.Lines {
		all = append(all, fmt.Sprintf("%d:%d", l.Number, l.Key))
	}
	return fmt.Sprint(strings.Join(all, " "), " until ", f.Until)
}

func TestFollower(t *testing.T) {
	f := new(Follower)
	want := func(want string) {
		t.Helper()
		if got := f.shown(); got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
	f.Read([]*wirepb.ChatLine{said(5, 1, 5), said(6, 1, 6)}, 6)
	if f.Heard(said(7, 1, 7)) || !f.Heard(said(9, 1, 9)) || !f.Heard(said(10, 1, 10)) {
		t.Error("lacks")
	}
	want("5:5 6:6 7:7 9:9 10:10 until 7")
	f.Read([]*wirepb.ChatLine{said(8, 1, 8), said(9, 1, 9)}, 9)
	want("5:5 6:6 7:7 8:8 9:9 10:10 until 10")
	f.Heard(said(0, 2, 1)) // unnumbered, because the database is down
	f.Heard(said(0, 2, 1))
	f.Heard(said(0, 3, 1))
	want("5:5 6:6 7:7 8:8 9:9 10:10 0:1 0:1 until 10")
	f.Heard(said(11, 1, 11))
	f.Read([]*wirepb.ChatLine{said(12, 2, 1)}, 12) // the database had stored this message after all
	want("5:5 6:6 7:7 8:8 9:9 10:10 0:1 11:11 12:1 until 12")

	late := new(Follower)
	if late.Heard(said(100, 1, 1)) {
		t.Error("who has just come lacks history")
	}
}

// Despite lost, duplicated or late pushes, a client that fetches after each gap ends up with every message once and in order.
func TestFollowerConverges(t *testing.T) {
	for seed := range uint64(300) {
		r := rand.New(rand.NewPCG(seed, 1))
		const n = 60
		f := new(Follower)
		f.Read(nil, 0)
		f.Heard(said(1, 1, 1))
		read := func() {
			for f.Until < n {
				var lines []*wirepb.ChatLine
				for number := f.Until + 1; number <= n && len(lines) < 7; number++ {
					lines = append(lines, said(number, 1, number))
				}
				f.Read(lines, lines[len(lines)-1].Number)
			}
		}
		pushes := r.Perm(n)
		for i := range pushes {
			if j := min(n-1, i+r.IntN(4)); r.IntN(2) == 0 { // nearly in order
				pushes[i], pushes[j] = pushes[j], pushes[i]
			}
		}
		for _, p := range pushes {
			switch r.IntN(4) {
			case 0: // lost
			case 1:
				f.Heard(said(uint64(p+1), 1, uint64(p+1)))
				fallthrough
			default:
				if f.Heard(said(uint64(p+1), 1, uint64(p+1))) && r.IntN(3) == 0 {
					read()
				}
			}
		}
		read()
		for i, l := range f.Lines {
			if l.Number != uint64(i+1) {
				t.Fatalf("seed %d: %s", seed, f.shown())
			}
		}
		if len(f.Lines) != n {
			t.Fatalf("seed %d: %d lines", seed, len(f.Lines))
		}
	}
}
