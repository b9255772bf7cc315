package ab

import (
	"fmt"
	"io"
	"text/tabwriter"
)

// Print writes the tables as text.
func (r Result) Print(out io.Writer) error {
	fmt.Fprintf(out, "A %v\nB %v\n", r.A, r.B)
	for _, t := range r.Tables {
		if err := t.print(out); err != nil {
			return err
		}
	}
	return nil
}

func (t Table) print(out io.Writer) error {
	fmt.Fprintf(out, "\n%d players, %d pairs: median (least–most)\n", t.Players, t.Pairs)
	w := tabwriter.NewWriter(out, 0, 8, 2, ' ', 0)
	fmt.Fprintln(w, "\t\tA\tB\tB/A\tB's is")
	for i, row := range t.Rows {
		f := figures[i]
		fmt.Fprintf(w, "%s\t%s\t%v\t%v\t%v\t%s\n", f.label, f.unit, row.A, row.B, row.Ratio, row.verdict())
	}
	return w.Flush()
}

// verdict says in how many pairs B's figure was the lower or the higher one.
func (r Row) verdict() string {
	if r.Ratio == nil {
		return ""
	}
	switch {
	case r.Lower > r.Higher:
		return fmt.Sprintf("lower in %d of %d", r.Lower, r.Ratio.N)
	case r.Higher > r.Lower:
		return fmt.Sprintf("higher in %d of %d", r.Higher, r.Ratio.N)
	}
	return "neither"
}
