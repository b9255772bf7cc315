//go:build !race

// These tests drive the table's state on one goroutine, so the race detector would have nothing to check.

package shard

import (
	"fmt"
	"math"
	"os"
	"slices"
	"testing"

	"teahouse/node/table/tablepb"
)

// sample holds the durations of claim windows: those in which a seat was prompted, and the others.
type sample struct{ asked, others []uint64 }

// auc is the probability that a window with a prompt lasted longer than one without. 0.5 = the duration reveals nothing.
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

// samples groups windows by public information: the set of seats that may have been prompted.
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

// auc is the mean AUC within the groups, weighted by their numbers of windows with a prompt.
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

// told measures how much the timing of some rounds reveals.
type told struct {
	alike  float64 // AUC among windows with the same public information
	plain  float64 // AUC over the windows in which a human player may have been prompted
	all    float64 // AUC over all unclaimed windows
	bots   float64 // like alike, but for whether a bot was prompted
	asked  int
	median float64 // median duration of a hand, in milliseconds
}

// observe plays rounds with the given padding (nil = none). The deals and the players are the same for every padding.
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

// TestTimeTells simulates a timing attack: an observer uses the time from a discard to the next event to infer whether a player could
// have claimed the tile and passed. Without padding, that nearly always works.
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

// BenchmarkTimeTells measures, for several paddings, how much timing reveals and how much longer hands last. The parameters in func usual
// were chosen from its results. Run:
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
