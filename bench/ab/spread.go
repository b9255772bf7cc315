package ab

import (
	"slices"

	"teahouse/bench/report"
)

// Row compares one figure.
type Row struct {
	Figure string         `json:"figure"`
	A      *report.Spread `json:"a"` // null if this revision does not report the figure
	B      *report.Spread `json:"b"`
	// Ratio is B/A within each pair; null if no pair has both values with a nonzero A.
	Ratio *report.Spread `json:"ratio"`
	// Lower and Higher count the pairs in which B's figure was below and above A's.
	Lower  int `json:"lower"`
	Higher int `json:"higher"`
}

// Table compares the runs with one number of players.
type Table struct {
	Players int   `json:"players"`
	Pairs   int   `json:"pairs"` // complete pairs
	Rows    []Row `json:"rows"`
}

// compare returns a table for each player count, in order of first appearance.
func compare(runs []Run) (tables []Table) {
	var players []int
	for _, r := range runs {
		if !slices.Contains(players, r.Players) {
			players = append(players, r.Players)
		}
	}
	for _, n := range players {
		sides := map[Side]map[int]Figures{A: {}, B: {}} // the inner key is the pair number
		for _, r := range runs {
			if r.Players == n {
				sides[r.Side][r.Pair] = r.Figures
			}
		}
		t := Table{Players: n}
		for pair := range sides[A] {
			if sides[B][pair] != nil {
				t.Pairs++
			}
		}
		for _, f := range figures {
			t.Rows = append(t.Rows, compareFigure(f.name, sides[A], sides[B]))
		}
		tables = append(tables, t)
	}
	return tables
}

// compareFigure compares one figure. a and b are keyed by pair number.
func compareFigure(name string, a, b map[int]Figures) Row {
	values := func(side map[int]Figures) (vs []float64) {
		for _, f := range side {
			if v, ok := f[name]; ok {
				vs = append(vs, v)
			}
		}
		return vs
	}
	row := Row{Figure: name, A: report.SpreadOf(values(a)), B: report.SpreadOf(values(b))}
	var ratios []float64
	for pair, of := range a {
		va, toldA := of[name]
		vb, toldB := b[pair][name]
		if !toldA || !toldB {
			continue
		}
		switch {
		case vb < va:
			row.Lower++
		case vb > va:
			row.Higher++
		}
		if va != 0 {
			ratios = append(ratios, vb/va)
		}
	}
	row.Ratio = report.SpreadOf(ratios)
	return row
}
