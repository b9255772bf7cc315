package netlab

import (
	"math"
	"math/rand/v2"
	"testing"
	"time"
)

// TestLines sends many packets over links with each kind of fault. The counts must be within 5% of the configured rates.
func TestLines(t *testing.T) {
	const packets, size, every = 200_000, 1000, 100 * time.Microsecond // 10 MB/s
	near := func(got, want float64) bool { return math.Abs(got-want) <= 0.05*want }
	send := func(l Line) (w *wire, arrived int, ended time.Duration) {
		w = &wire{Line: l, random: rand.New(rand.NewPCG(1, 2))}
		for i := range packets {
			for _, at := range w.pass(time.Duration(i)*every, size) {
				arrived++
				ended = max(ended, at)
			}
		}
		return w, arrived, ended
	}
	for name, check := range map[string]func() bool{
		"perfect": func() bool {
			w, arrived, _ := send(Line{})
			return arrived == packets && w.Taken == 0 && w.Bytes == packets*size
		},
		"loss": func() bool {
			w, arrived, _ := send(Line{Loss: 0.2})
			return near(float64(w.Lost), 0.2*packets) && arrived+w.Lost == packets
		},
		"delay": func() bool {
			w, _, _ := send(Line{Delay: 50 * time.Millisecond, Jitter: 20 * time.Millisecond})
			return w.Taken/packets > 50*time.Millisecond && w.Taken/packets < 71*time.Millisecond // in order, so late ones hold up others
		},
		"duplicates": func() bool {
			w, arrived, _ := send(Line{Duplicate: 0.1})
			return near(float64(w.Duplicated), 0.1*packets) && arrived == packets+w.Duplicated
		},
		"overtaken": func() bool {
			w, _, _ := send(Line{Reorder: 0.05})
			return near(float64(w.Reordered), 0.05*packets)
		},
		"rate": func() bool { // the rate limit is a tenth of the offered load
			w, _, ended := send(Line{Rate: 1_000_000})
			return near(float64(w.Bytes)/ended.Seconds(), 1_000_000) && near(float64(w.Lost), 0.9*packets)
		},
		"long packets": func() bool {
			_, none, _ := send(Line{MaxLen: size - 1})
			_, all, _ := send(Line{MaxLen: size})
			return none == 0 && all == packets
		},
		"dead": func() bool {
			_, arrived, _ := send(Line{Answer: Vanish})
			return arrived == 0
		},
	} {
		if !check() {
			t.Error(name)
		}
	}
}
