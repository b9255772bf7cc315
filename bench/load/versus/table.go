package versus

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"

	"teahouse/bench/report"
)

// Table compares all setups under one load.
type Table struct {
	Load Load  `json:"load"`
	Rows []Row `json:"rows"`
}

// Row summarizes one setup over all rounds.
type Row struct {
	Who         string         `json:"who"`
	WholeUS     *report.Spread `json:"whole_us"`
	GeneratorUS *report.Spread `json:"generator_us"`
	ProxyUS     *report.Spread `json:"proxy_us"`
	BackendUS   *report.Spread `json:"backend_us"`
	PerS        *report.Spread `json:"per_s"`
	P50MS       *report.Spread `json:"p50_ms"`
	P90MS       *report.Spread `json:"p90_ms"`
	P99MS       *report.Spread `json:"p99_ms"`
	// CPU time ratios within a round, of the whole system and of the proxy alone; null if the other setup did not run.
	ToDirect       *report.Spread `json:"to_direct"`
	ToHAProxy      *report.Spread `json:"to_haproxy"` // ratio to the HAProxy setup with the lower median CPU time
	ProxyToHAProxy *report.Spread `json:"proxy_to_haproxy"`
}

// compare returns a table for each load, in order of first appearance.
func compare(runs []Run) (tables []Table) {
	for _, r := range runs {
		if !slices.ContainsFunc(tables, func(t Table) bool { return t.Load == r.Load }) {
			tables = append(tables, Table{Load: r.Load})
		}
	}
	for i := range tables {
		of := slices.DeleteFunc(slices.Clone(runs), func(r Run) bool { return r.Load != tables[i].Load })
		best := bestHAProxy(of)
		for _, r := range of {
			if !slices.ContainsFunc(tables[i].Rows, func(row Row) bool { return row.Who == r.Who }) {
				tables[i].Rows = append(tables[i].Rows, row(r.Who, of, best))
			}
		}
	}
	return tables
}

func whole(r Run) float64 { return r.WholeUS }

func proxy(r Run) float64 { return r.ProxyUS }

// bestHAProxy returns the HAProxy setup with the lowest median CPU time, or "".
func bestHAProxy(runs []Run) (name string) {
	least := 0.0
	for _, r := range runs {
		if !strings.HasPrefix(r.Who, "HAProxy") {
			continue
		}
		if cost := spread(runs, r.Who, whole).Median; name == "" || cost < least {
			name, least = r.Who, cost
		}
	}
	return name
}

func row(who string, runs []Run, haproxy string) Row {
	return Row{
		Who: who, WholeUS: spread(runs, who, whole), ProxyUS: spread(runs, who, proxy),
		GeneratorUS:    spread(runs, who, func(r Run) float64 { return r.GeneratorUS }),
		BackendUS:      spread(runs, who, func(r Run) float64 { return r.BackendUS }),
		PerS:           spread(runs, who, func(r Run) float64 { return r.Echo.PerS }),
		P50MS:          spread(runs, who, func(r Run) float64 { return r.Echo.LatencyMS.P50 }),
		P90MS:          spread(runs, who, func(r Run) float64 { return r.Echo.LatencyMS.P90 }),
		P99MS:          spread(runs, who, func(r Run) float64 { return r.Echo.LatencyMS.P99 }),
		ToDirect:       ratio(runs, who, "direct", whole),
		ToHAProxy:      ratio(runs, who, haproxy, whole),
		ProxyToHAProxy: ratio(runs, who, haproxy, proxy),
	}
}

func spread(runs []Run, who string, figure func(Run) float64) *report.Spread {
	var values []float64
	for _, r := range runs {
		if r.Who == who {
			values = append(values, figure(r))
		}
	}
	return report.SpreadOf(values)
}

// ratio compares the runs of the same round.
func ratio(runs []Run, who, to string, figure func(Run) float64) *report.Spread {
	var values []float64
	for _, r := range runs {
		for _, other := range runs {
			if r.Who == who && other.Who == to && r.Round == other.Round && figure(other) > 0 {
				values = append(values, figure(r)/figure(other))
			}
		}
	}
	return report.SpreadOf(values)
}

// Print writes the tables as text.
func (r Result) Print(out io.Writer) error {
	for _, t := range r.Tables {
		fmt.Fprintf(out, "\n%v, %d bytes: medians of %d; CPU time in µs per round trip\n", t.Load, r.Payload, t.Rows[0].WholeUS.N)
		w := tabwriter.NewWriter(out, 0, 8, 2, ' ', 0)
		fmt.Fprintln(w, "\ttotal\tclient\tproxy\tbackend\tvs direct\tvs HAProxy\tper second\tp50 ms\tp90 ms\tp99 ms")
		for _, row := range t.Rows {
			fmt.Fprintf(w, "%s\t%s\t%s\t%s\t%s\t%s\t%v\t%.0f\t%.2f\t%s\t%.2f\n", row.Who, median(row.WholeUS), median(row.GeneratorUS), median(row.ProxyUS), median(row.BackendUS),
				median(row.ToDirect), row.ToHAProxy, row.PerS.Median, row.P50MS.Median, median(row.P90MS), row.P99MS.Median)
		}
		if err := w.Flush(); err != nil {
			return err
		}
	}
	for _, who := range r.Missing {
		fmt.Fprintf(out, "not compared: %s\n", who)
	}
	return nil
}

func median(s *report.Spread) string {
	if s == nil {
		return "–"
	}
	return report.Number(s.Median)
}
