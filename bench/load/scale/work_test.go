package scale

import (
	"strings"
	"testing"
	"time"
)

func TestWorkBetween(t *testing.T) {
	start := time.Unix(100, 0)
	end := start.Add(2 * time.Second)
	busiest, mean := workBetween(map[string]totals{
		"1": {start, Work{100, 10, 1000, 1000, 1000}},
		"2": {start, Work{}},
		"3": {start, Work{}}, // restarted as 4
	}, map[string]totals{
		"1": {end, Work{300, 30, 3000, 5000, 7000}},
		"2": {end, Work{100, 80, 0, 0, 2000}},
		"4": {end, Work{9e6, 9e6, 9e6, 9e6, 9e6}},
	})
	if busiest != (Work{100, 40, 1000, 2000, 3000}) || mean != (Work{75, 25, 500, 1000, 2000}) {
		t.Errorf("busiest %+v, mean %+v", busiest, mean)
	}
}

func TestPrintWork(t *testing.T) {
	var out strings.Builder
	r := Result{Steps: []Step{{To: 3, MovesPerS: 100, Busiest: Work{CPUMillis: 50}}, {To: 9, MovesPerS: 300, Busiest: Work{CPUMillis: 55, Syncs: 7}}}}
	if err := r.printWork(&out); err != nil {
		t.Fatal(err)
	}
	if got := strings.Join(strings.Fields(out.String()), " "); !strings.HasSuffix(got, "9 300 (3.00) 55 (1.10) 7 0 0 0") {
		t.Error(got)
	}
}
