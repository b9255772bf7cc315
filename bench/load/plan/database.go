package plan

import (
	"fmt"

	"teahouse/bench/report"
)

// handRowBytes is the size of one hand's rows without its record, measured on MariaDB with four seats.
const handRowBytes = 660

// The nodes' defaults of --keep and --archive-after, in days.
const (
	handDays     = 400
	recordDays   = 90
	unpackedDays = 1.0 / 24
)

// databaseSizeRow gives the size at which retention deletes hands as fast as they are played.
func (p Plan) databaseSizeRow() [3]string {
	n := report.Number
	rowsPerDay := p.HandsPerS * 86400 * handRowBytes / 1e9
	size := func(recordsStay float64) string { return n(rowsPerDay*handDays+p.ArchiveGB*recordsStay) + " GB" }
	why := fmt.Sprintf("%s GB per day for %d days (--keep hands), at this load all day; %s with --archive database", n(rowsPerDay), handDays, size(recordDays))
	return [3]string{"database size", size(unpackedDays), why}
}
