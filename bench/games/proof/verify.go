package proof

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"

	"teahouse/pkg/base/textfile"
)

// maxLine is the size limit of an input line, in bytes; a record takes about 10,000.
const maxLine = 1 << 20

// Verify reads records, one JSON object per line. It writes the mismatches, the properties left unproven, and the number
// of hands checked. It returns an error if a record is wrong, or if there is none. With
// walls it also writes each wall, in drawing order.
func Verify(ctx context.Context, in io.Reader, out io.Writer, walls bool) error {
	lines := textfile.NewScanner("", in, maxLine)
	n, bad := 0, 0
	unproven := make(map[string]int)
	for at := 1; lines.Scan(); at++ {
		if err := ctx.Err(); err != nil {
			return err
		}
		if len(bytes.TrimSpace(lines.Bytes())) == 0 {
			continue
		}
		n++
		var r Record
		if err := lines.JSON(&r, textfile.JSONOptions{AllowUnknown: true}); err != nil {
			bad++
			fmt.Fprintln(out, err)
			continue
		}
		verdict := r.Check()
		for _, p := range verdict.Problems {
			fmt.Fprintf(out, "line %d: table %d hand %d: %s\n", at, r.Table, r.Hand, p)
		}
		for _, u := range verdict.Unproven {
			unproven[u]++
		}
		if len(verdict.Problems) > 0 {
			bad++
		} else if walls && verdict.Wall != nil {
			fmt.Fprintf(out, "table %d hand %d: %d\n", r.Table, r.Hand, verdict.Wall)
		}
	}
	if err := lines.Err(); err != nil {
		return err
	}
	for _, what := range slices.Sorted(maps.Keys(unproven)) {
		fmt.Fprintf(out, "%d records do not prove %s\n", unproven[what], what)
	}
	fmt.Fprintf(out, "%d records checked, %d are not fair\n", n, bad)
	if n == 0 {
		return errors.New("the file contains no records; bench swarm --proofs FILE writes them for finished rounds")
	}
	if bad > 0 {
		return errors.New("not fair")
	}
	return nil
}
