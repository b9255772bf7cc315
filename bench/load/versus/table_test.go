package versus

import (
	"strings"
	"testing"

	"teahouse/bench/load/echo"
)

func TestParseLoad(t *testing.T) {
	for text, want := range map[string]Load{"100": {Connections: 100}, "8@2.5": {8, 2.5}} {
		if got, err := ParseLoad(text); got != want || err != nil {
			t.Errorf("%s: %+v, %v", text, got, err)
		}
	}
	for _, bad := range []string{"", "0", "-1", "x", "1@", "1@0", "1@-3", "@5", "1@NaN"} {
		if l, err := ParseLoad(bad); err == nil {
			t.Errorf("%q is %+v", bad, l)
		}
	}
}

// Ratios compare runs of the same round. The baseline is the HAProxy setup with the lower median CPU time.
func TestCompare(t *testing.T) {
	var runs []Run
	load := Load{Connections: 10}
	add := func(round int, who string, whole, proxy float64) {
		runs = append(runs, Run{Who: who, Load: load, Round: round, WholeUS: whole, ProxyUS: proxy, Echo: echo.Result{RoundTrips: 1}})
	}
	for round, slow := range []float64{1, 2, 10} { // the machine's slowdown in each round
		add(round+1, "direct", 10*slow, 0)
		add(round+1, "HAProxy, 1 thread", 40*slow, 20*slow)
		add(round+1, "HAProxy, 2 threads", 30*slow, 16*slow)
		add(round+1, "gateway", 15*slow, 8*slow)
	}
	runs = append(runs, Run{Who: "gateway", Load: Load{Connections: 99}, Round: 1, WholeUS: 1})
	tables := compare(runs)
	if len(tables) != 2 || len(tables[0].Rows) != 4 || len(tables[1].Rows) != 1 {
		t.Fatalf("%+v", tables)
	}
	row := tables[0].Rows[3]
	if row.Who != "gateway" || row.WholeUS.Median != 30 || row.ToDirect.Min != 1.5 || row.ToDirect.Max != 1.5 || row.ToHAProxy.Min != 0.5 || row.ToHAProxy.Max != 0.5 || row.ProxyToHAProxy.Median != 0.5 {
		t.Errorf("%+v", row)
	}
	if alone := tables[1].Rows[0]; alone.ToDirect != nil || alone.ToHAProxy != nil {
		t.Errorf("compared with nobody: %+v", alone)
	}
	var out strings.Builder
	if err := (Result{Tables: tables, Payload: 64, Missing: []string{"nginx: is not installed"}}).Print(&out); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"10 connections, closed loop, 64 bytes: medians of 3", "0.500 (0.500–0.500)", "not compared: nginx"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("no %q in\n%s", want, out.String())
		}
	}
}

func TestOnly(t *testing.T) {
	cfg := Config{Executable: "x", Loads: []Load{{Connections: 1}}, Pairs: 1, Duration: 1, Only: []string{"TLS", "direct"}}
	r, err := New(cfg)
	if err != nil || len(r.setups) != 3 || r.setups[0].name != "direct" || r.setups[2].name != "gateway --engine=std" || len(r.setups[1].ways) != 2 {
		t.Errorf("%+v, %v", r, err)
	}
	cfg.Only = []string{"nobody"}
	if _, err := New(cfg); err == nil {
		t.Error("a comparison of nobody")
	}
}
