package state

import (
	"slices"
	"testing"

	"pgregory.net/rapid"
)

// The ids that a client gets by logging in, joining and playing twice do not reveal how many others have done so in between.
func TestNumbersTellNothingOfOthers(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		crowd := rapid.IntRange(1, 7).Draw(t, "others")
		var told [2][]uint64
		for i, others := range []int{0, crowd} {
			w := &world{t: t, State: New()}
			w.do(0, birthOf("node-1"), tookOver(nil))
			for range 2 {
				for range others {
					w.one(join(w.one(guest("")), 1, "bench"))
				}
				w.do(20, matchWith(1))
				w.do(1000)
				p := w.one(guest(""))
				r := w.one(join(p, 1, "practice"))
				w.do(1, matchWith(2))
				seq := uint64(0)
				made := slices.Clone(w.unconfirmed())
				for _, item := range made {
					if id := item.ID(); item.Tickets[0].Players[0] == p.Player {
						seq = id.Seq()
					}
				}
				for _, item := range made {
					w.do(0, created(item.ID(), false))
				}
				told[i] = append(told[i], uint64(p.Player), p.Epoch, r.Ticket, seq)
			}
		}
		for i := range told[0] {
			if told[0][i] != told[1][i] || told[0][i] == 0 {
				t.Fatalf("with %d others the numbers are %v, without them %v", crowd, told[1], told[0])
			}
		}
	})
}
