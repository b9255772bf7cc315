package raftgroup

import (
	"testing"
	"time"
)

func TestPacerFollowsTheLoad(t *testing.T) {
	p, now := NewPacer(DefaultCommitInterval), time.Unix(1000, 0)
	for _, step := range []struct {
		name           string
		sources, batch [2]int // active sources and expected batch size, for groups 1 and 2
	}{
		{"a few fast tables", [2]int{8, 7}, [2]int{0, 0}},
		{"the groups' load adds up", [2]int{8, 8}, [2]int{minBatch, minBatch}},
		{"hysteresis, and a group without commands", [2]int{10, 0}, [2]int{minBatch, 0}},
		{"calm", [2]int{9, 0}, [2]int{0, 0}},
		{"busy", [2]int{90, 3000}, [2]int{30, maxBatch}},
	} {
		for i, n := range step.sources {
			for id := range 5 * n {
				p.Note(GroupID(i+1), uint64(id%n), now)
			}
		}
		now = now.Add(loadWindow)
		if got := [2]int{p.Batch(1, now), p.Batch(2, now)}; got != step.batch {
			t.Errorf("%s: batches of %v, want %v", step.name, got, step.batch)
		}
	}
	for id := range uint64(100) {
		p.Note(1, id, now)
	}
	if got := p.Batch(1, now.Add(2*loadWindow)); got != 0 {
		t.Errorf("batch of %d after an idle window", got)
	}
	if got := p.Tick(now.Add(13 * time.Millisecond)); got.Sub(now) != 30*time.Millisecond { // now is 250 ms past a second
		t.Errorf("the next tick is after %v", got.Sub(now))
	}
	if NewPacer(0).Batch(1, now) != 0 {
		t.Error("an interval of 0 batches")
	}
}
