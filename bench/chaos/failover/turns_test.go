package failover

import (
	"strings"
	"testing"
)

func TestTurns(t *testing.T) {
	faults, err := ParseFaults("term, kill")
	if err != nil || len(faults) != 2 || !faults[0].Term || faults[1] != (Fault{}) {
		t.Fatalf("%+v, %v", faults, err)
	}
	for _, text := range []string{"", "term,", "term,,kill", "term;kill"} {
		if _, err := ParseFaults(text); err == nil {
			t.Errorf("%q are faults", text)
		}
	}
	cfg, err := Config{State: "x", Turns: faults, Tries: 10}.withDefaults()
	if err != nil || cfg.Tries != 20 || cfg.faultNames() != "term,kill" {
		t.Fatalf("%d tries of %s, %v", cfg.Tries, cfg.faultNames(), err)
	}
	f := &Failover{cfg: cfg}
	for n := range 4 {
		if f.turn(n); f.cfg.Fault != faults[n%2] {
			t.Errorf("try %d is %v", n, f.cfg.Fault)
		}
	}
	for _, bad := range []Config{
		{State: "x", Turns: []Fault{{}, {Wipe: true}}},
		{State: "x", Turns: []Fault{{}, {Disk: diskFull}}},
		{State: "x", Turns: []Fault{{}, {Stop: -1}}},
	} {
		if _, err := bad.withDefaults(); err == nil {
			t.Errorf("%+v is accepted", bad.Turns)
		}
	}
	r := Result{Tries: []Try{{Fault: "term", FaultGapMS: 10, FaultOutMS: 4}, {Fault: "kill", FaultGapMS: 40, FaultOutMS: 8}}}
	r.summarizeTurns(faults)
	if len(r.Turns) != 2 || r.Turns[0].Ratio != 0.25 || r.Turns[0].OutRatio != 0.5 || r.Turns[1].Ratio != 1 || r.Turns[0].Tries != 1 {
		t.Errorf("%+v", r.Turns)
	}
	if line := r.Turns[0].String(); !strings.Contains(line, " (0.25 of the last fault's), ") || !strings.Contains(line, " (0.50)  until") {
		t.Error(line)
	}
	r = Result{Tries: r.Tries[:1]} // a run that was stopped after one try
	r.summarizeTurns(faults)
	if first, last := r.Turns[0].String(), r.Turns[1].String(); strings.Contains(first, "(0.00") || !strings.HasSuffix(last, "not run") {
		t.Errorf("%s\n%s", first, last)
	}
}

func TestAdded(t *testing.T) {
	tries := []Try{{Fault: "none", FaultOutMS: 10}, {Fault: "term", FaultOutMS: 12}, {Fault: "kill", FaultOutMS: 18}}
	for _, c := range []struct {
		name, faults string
		tries        []Try
		want         string // the expected text for each fault, separated by |
	}{
		{"a control", "none,term,kill", tries, "|, 2.0 ms more than none (0.25)|, 8.0 ms more than none (1.00)"},
		{"the control last", "term,none", tries, ", 2.0 ms more than none|"},
		{"no control", "term,kill", tries, "|"},
		{"stopped before the control", "term,none", tries[1:2], "|"},
		{"stopped before the last", "none,term,kill", tries[:2], "|, 2.0 ms more than none|"},
	} {
		faults, err := ParseFaults(c.faults)
		if err != nil {
			t.Fatal(err)
		}
		r := Result{Tries: c.tries}
		r.summarizeTurns(faults)
		var said []string
		for _, turn := range r.Turns {
			said = append(said, turn.Added.String())
			if line := turn.String(); turn.Tries > 0 && !strings.Contains(line, turn.Added.String()+"  until healed") {
				t.Errorf("%s: the line is %q", c.name, line)
			}
		}
		if got := strings.Join(said, "|"); got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
	}
}
