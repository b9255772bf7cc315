package chaos

import (
	"testing"
	"time"

	"teahouse/bench/report"
)

func second(n int) time.Time { return time.Unix(int64(1000+n), 0) }

func TestPlanExplainsWhatIsUnreachable(t *testing.T) {
	plan, err := Parse("2s disk-stall:2s a\n10s line a b vanish\n12s kill a,b\n14s mend\n16s start a\n18s start b\n20s add\n30s overload\n32s relief\n40s stop a")
	if err != nil {
		t.Fatal(err)
	}
	f := faults{begun: second(0)}
	for _, s := range plan.Steps {
		f.note(second(int(s.At.Seconds())), s)
	}
	for during, want := range map[[2]int]int{{-9, -1}: 0, {-9, 1}: 0, {0, 1}: 1, {1, 3}: 0, {5, 9}: 1, {9, 11}: 0, {17, 17}: 0, {19, 29}: 1, {19, 35}: 0, {33, 39}: 1, {50, 60}: 0} {
		if got := f.unexplained([]report.Period{{From: second(during[0]), To: second(during[1])}}); got != want {
			t.Errorf("%v: %d unexplained, want %d", during, got, want)
		}
	}
}

func TestRecovery(t *testing.T) {
	for want, perSecond := range map[time.Duration][]int{
		0:               nil,
		time.Second:     {0, 90, 90, 90},
		5 * time.Second: {0, 0, 200, 0, 0, 100, 100, 100},
		6 * time.Second: {89, 89, 89, 89, 89, 89},
	} {
		c, moves := crowd{usual: 100, left: second(0)}, 0
		for i, n := range perSecond {
			moves += n
			c.note(second(i+1), moves)
		}
		if got := c.recovery(); got != want {
			t.Errorf("%v: %v, want %v", perSecond, got, want)
		}
	}
}
