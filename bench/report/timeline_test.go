package report

import (
	"math"
	"strings"
	"testing"
	"time"
)

func recorded(n int, length time.Duration) *Recorder {
	var r Recorder
	at := time.Unix(0, 0)
	for i := range n {
		at = at.Add(length)
		took := Coarse()
		took.Record(time.Duration(i%10+1) * time.Millisecond)
		r.Add(Step{End: at, Length: length, Took: took, Moves: 3, Hands: 1, Players: i, Outage: time.Duration(i), Cores: CPU{Nodes: 0.5}, Memory: CPU{Nodes: float64(i)}})
	}
	return &r
}

// However long a run is, the number of points is bounded and the totals are preserved.
func TestTimelineIsBounded(t *testing.T) {
	for _, n := range []int{0, 1, maxPoints, maxPoints + 1, 3*maxPoints + 7, 9 * maxPoints} {
		got := recorded(n, firstStep).Timeline()
		if len(got.Points) > maxPoints || n > maxPoints && len(got.Points) < maxPoints/2 {
			t.Errorf("%d steps: %d points", n, len(got.Points))
		}
		moves, length, last := 0.0, 0.0, 0.0
		for i, p := range got.Points {
			moves, length = moves+p.MovesPerS*p.Length, length+p.Length
			if p.At <= last || i > 0 && math.Abs(p.At-p.Length-last) > 0.001 || p.NodesCPU != 0.5 || p.P50 < 1 || p.Max > 10.1 {
				t.Fatalf("%d steps: point %d after %v s: %+v", n, i, last, p)
			}
			last = p.At
		}
		if math.Abs(moves-float64(3*n)) > 0.01 || math.Abs(length-firstStep.Seconds()*float64(n)) > 0.01 {
			t.Errorf("%d steps: %v moves in %v s", n, moves, length)
		}
		if n > 0 && got.Points[len(got.Points)-1].Players != n-1 {
			t.Errorf("%d steps: the last one is missing", n)
		}
	}
}

// The pause between two consecutive swarms is not part of any point.
func TestTimelineWithPauses(t *testing.T) {
	var r Recorder
	r.step, r.began = time.Minute, time.Unix(0, 0)
	for _, end := range []int64{10, 20, 40, 50} {
		r.Add(Step{End: time.Unix(end, 0), Length: 10 * time.Second, Moves: 10})
	}
	got := r.Timeline().Points
	if len(got) != 2 || got[0].At != 20 || got[0].Length != 20 || got[1].At != 50 || got[1].MovesPerS != 1 {
		t.Errorf("%+v", got)
	}
}

func TestMarks(t *testing.T) {
	var r Recorder
	r.Mark(time.Unix(5, 0), Fault, "b")
	r.Mark(time.Unix(4, 0), Term, "a") // recorded out of order
	for range maxMarks {
		r.Mark(time.Unix(6, 0), Back, "c")
	}
	got := r.Timeline()
	if len(got.Marks) != maxMarks || got.Unmarked != 2 || got.Marks[0].Text != "a" || got.Marks[1].Text != "b" {
		t.Errorf("%d marks, %d more: %+v", len(got.Marks), got.Unmarked, got.Marks[:2])
	}
	if _, marks := r.Newest(maxMarks - 1); len(marks) != 1 {
		t.Errorf("%d new ones", len(marks))
	}
}

func TestCSV(t *testing.T) {
	var out strings.Builder
	if err := recorded(2, firstStep).Timeline().CSV(&out); err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(strings.TrimSpace(out.String()), "\n")
	if len(lines) != 3 || !strings.HasPrefix(lines[0], "t,step_s,moves_per_s,") || !strings.HasPrefix(lines[2], "1,0.5,6,2,2") {
		t.Errorf("%s", out.String())
	}
}
