package load

import (
	"testing"
	"time"
)

func TestRate(t *testing.T) {
	var r Rate
	start := time.Unix(1000, 0)
	first, second, third := r.Sample(50, start), r.Sample(250, start.Add(2*time.Second)), r.Sample(250, start.Add(3*time.Second))
	if first != 0 || second != 100 || third != 0 {
		t.Errorf("rates %d, %d and %d, want 0, 100 and 0", first, second, third)
	}
}
