//go:build !race

// Rounds played by the state alone, without a goroutine that the race detector could watch.

package shard

import (
	"fmt"
	"math"
	"os"
	"slices"
	"testing"

	"teahouse/node/table/tablepb"
)

// sample holds how long windows lasted: those in which somebody was asked, and those in which nobody was.
type sample struct{ asked, others []uint64 }

// auc is the probability that one of the former lasted longer than one of the latter. 0.5 = nobody can tell.
func (s sample) auc() float64 {
	others := slices.Sorted(slices.Values(s.others))
	sum := 0.0
	for _, ms := range s.asked {
		below, _ := slices.BinarySearch(others, ms)
		upTo, _ := slices.BinarySearch(others, ms+1)
		sum += float64(below+upTo) / 2
	}
	return sum / float64(max(len(s.asked)*len(others), 1))
}

// samples are those of windows between which everybody can tell anyway: who discarded, and who may be asked.
type samples map[[4]bool]sample

func (s samples) add(may [4]bool, asked bool, ms uint64) {
	one := s[may]
	if asked {
		one.asked = append(one.asked, ms)
	} else {
		one.others = append(one.others, ms)
	}
	s[may] = one
}

// auc is what who compares like with like finds out on average.
func (s samples) auc() float64 {
	sum, n := 0.0, 0
	for _, one := range s {
		if len(one.others) > 0 {
			sum += one.auc() * float64(len(one.asked))
			n += len(one.asked)
		}
	}
	return sum / float64(max(n, 1))
}

// told is what the times of some rounds tell.
type told struct {
	alike  float64 // AUC of who compares windows that look alike otherwise
	plain  float64 // and of who looks only at the time, where somebody may have been asked
	all    float64 // and of who also counts the windows in which, as everybody sees, nobody can have been
	bots   float64 // and of who would like to know whether bots were asked
	asked  int
	median float64 // of the hands, in milliseconds
}

// observe plays rounds with the same deals and the same people for each set of padding parameters; none = as without the setting.
func observe(t testing.TB, rounds uint64, rules string, slow [4]float64, bots int, conceal *paddingParams) told {
	t.Helper()
	var plain, all sample
	var lasted []uint64
	alike, ofBots := make(samples), make(samples)
	for seed := range rounds {
		timing := &tablepb.Timing{AttachMs: 10_000, IntermissionMs: 3000, AutoMs: 500, Clock: &tablepb.Clock{ReserveMs: 20_000}}
		if conceal != nil {
			timing.Cover = make(responseTimes).cover("", *conceal)
		}
		p := gather(t, seed, rules, timing, bots)
		p.slow = slow
		p.play()
		lasted = append(lasted, p.hands...)
		for _, w := range p.seen {
			if w.claimed {
				continue
			}
			if w.people == 0 {
				ofBots.add(w.may, w.bots > 0, w.ms)
			}
			alike.add(w.may, w.people > 0, w.ms)
			for s, counts := range map[*sample]bool{&plain: slices.Contains(w.may[bots:], true), &all: true} {
				if counts && w.people > 0 {
					s.asked = append(s.asked, w.ms)
				} else if counts {
					s.others = append(s.others, w.ms)
				}
			}
		}
	}
	slices.Sort(lasted)
	return told{alike.auc(), plain.auc(), all.auc(), ofBots.auc(), len(all.asked), float64(lasted[len(lasted)/2])}
}

const peoplesRules = `{"min_claim_ms":700}`

// TestTimeTells is an attack: who watches how long it takes from a discard to the next event would like to know
// whether somebody was offered it and passed. Without the setting he nearly always does.
func TestTimeTells(t *testing.T) {
	if os.Getenv("TEAHOUSE_SLOW") == "" {
		t.Skip("TEAHOUSE_SLOW is not set")
	}
	even, standard := [4]float64{1, 1, 1, 1}, usual()
	off, on := observe(t, 60, peoplesRules, even, 0, nil), observe(t, 60, peoplesRules, even, 0, &standard)
	t.Logf("without %+v, with %+v: hands last %.3f times as long", off, on, on.median/off.median)
	if off.plain < 0.95 || off.asked < 200 {
		t.Errorf("the attack does not work where nothing is concealed: %+v", off)
	}
	if max(on.alike, on.plain) > 0.60 || on.median > 1.15*off.median {
		t.Errorf("%+v with %+v: hands last %.3f times as long", on, standard, on.median/off.median)
	}
}

// TestTimeTellsNothingOfBots is the same attack at a table of two people and two bots.
func TestTimeTellsNothingOfBots(t *testing.T) {
	standard := usual()
	got := observe(t, 30, peoplesRules, [4]float64{1, 1, 1, 1}, 2, &standard)
	t.Logf("%+v", got)
	if math.Abs(got.bots-0.5) > 0.07 {
		t.Errorf("whether a bot was asked is found with AUC %.3f", got.bots)
	}
}

// BenchmarkTimeTells is the curve that usual was chosen from: what is found out, and how much longer hands last. By hand:
//
//	go test ./node/shard -run '^$' -bench TimeTells -benchtime 1x
func BenchmarkTimeTells(b *testing.B) {
	for _, c := range []struct {
		name, rules string
		slow        [4]float64
	}{
		{"xuezhan", peoplesRules, [4]float64{1, 1, 1, 1}},
		{"xueliu", `{"mode":"xueliu","min_claim_ms":700}`, [4]float64{1, 1, 1, 1}},
		{"people who differ", peoplesRules, [4]float64{0.7, 1, 1.2, 1.6}},
		{"slow people", peoplesRules, [4]float64{1.5, 1.5, 1.5, 1.5}},
	} {
		var off told
		for _, p := range []paddingParams{{}, {0.5, 0.1, 10}, {0.7, 0.1, 10}, {0.8, 0.1, 10}, usual(), {1, 1, 0}, {0.9, 0.1, 0}, {0.9, 0.1, 50}} {
			b.Run(fmt.Sprintf("%s/%v", c.name, p), func(b *testing.B) {
				var got told
				for b.Loop() {
					if p == (paddingParams{}) {
						off = observe(b, 100, c.rules, c.slow, 0, nil)
						got = off
					} else {
						got = observe(b, 100, c.rules, c.slow, 0, &p)
					}
				}
				b.ReportMetric(got.plain, "AUC")
				b.ReportMetric(got.all, "AUC-all-windows")
				if off.median > 0 {
					b.ReportMetric(100*got.median/off.median-100, "%longer")
				}
			})
		}
	}
}
