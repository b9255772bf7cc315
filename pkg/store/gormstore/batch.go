package gormstore

import (
	"strings"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"
)

// A transaction must not send a statement for each of its rows: with a distant server, the round trips would exceed its timeout.

// A statement writes at most statementRows rows, and takes no more once their size has reached statementBytes.
const statementRows, statementBytes = 256, 2 << 20

// upsertSized is upsert in statements of bounded size.
func upsertSized[Row any](tx *gorm.DB, rows []Row, size func(Row) int) error {
	for len(rows) > 0 {
		n := 0
		for bytes := 0; n < min(len(rows), statementRows) && bytes < statementBytes; n++ {
			bytes += size(rows[n])
		}
		if err := upsert(tx, rows[:n]); err != nil {
			return err
		}
		rows = rows[n:]
	}
	return nil
}

// anyOf repeats a condition with the arguments of each row, joined by OR. Unlike a list of tuples, that uses a composite index in
// all databases. It takes 1 to statementRows rows.
func anyOf[Row any](condition string, rows []Row, args func(Row) []any) clause.Expr {
	var all []any
	for _, r := range rows {
		all = append(all, args(r)...)
	}
	return gorm.Expr("("+condition+")"+strings.Repeat(" OR ("+condition+")", len(rows)-1), all...)
}

// caseOf is a different value for each row, for an UPDATE of exactly these rows. pair returns a row's key and its value.
func caseOf[Row any](key string, rows []Row, pair func(Row) (int64, any)) clause.Expr {
	var all []any
	for _, r := range rows {
		id, value := pair(r)
		all = append(all, id, value)
	}
	return gorm.Expr("CASE "+key+strings.Repeat(" WHEN ? THEN ?", len(rows))+" END", all...)
}
