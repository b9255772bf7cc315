package chaos

import (
	"reflect"
	"testing"
	"time"

	"teahouse/bench/report"
)

// A random plan is determined by its seed, and heals every fault that it injects.
func TestRandom(t *testing.T) {
	var last Plan
	for seed := range uint64(200) {
		plan, err := Random(seed, 2*time.Minute, 3, 2)
		if again, _ := Random(seed, 2*time.Minute, 3, 2); err != nil || !reflect.DeepEqual(plan, again) || reflect.DeepEqual(plan.Steps, last.Steps) {
			t.Fatalf("seed %d: %v, %v", seed, plan, err)
		}
		broken := map[string]bool{}
		for _, s := range plan.Steps {
			what := "lines"
			if len(s.From) > 0 && len(s.To) == 0 {
				what = s.From[0]
			}
			if broken[what] = true; s.kind() == report.Back {
				delete(broken, what)
			}
		}
		if last = plan; len(broken) > 0 {
			t.Errorf("seed %d leaves %v broken", seed, broken)
		}
	}
}

func TestGate(t *testing.T) {
	gated := 0
	for _, name := range Plans() {
		conditions, _ := Plan{Name: name}.Gate("aims.gate")
		if _, err := report.ParseThresholds(conditions, false); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		gated += len(conditions)
	}
	if _, err := (Plan{Name: "misspelt"}).Gate("aims.gate"); err == nil || gated == 0 {
		t.Errorf("%d conditions; a plan without any: %v", gated, err)
	}
}
