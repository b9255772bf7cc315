package gormstore

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"time"
)

// textCollation is that of every MySQL text column that declares none. MySQL and MariaDB both know it, so a dump loads into either.
const textCollation = "utf8mb4_general_ci"

// declaration matches the start of a migration's statement about a table, or a column with its own collation.
var declaration = regexp.MustCompile(`(?:CREATE|ALTER) TABLE (?:IF NOT EXISTS )?(\w+)|(\w+)\s+[A-Z]*(?:CHAR\(\d+\)|TEXT)\s+CHARACTER SET \w+ COLLATE (\w+)`)

// declaredCollations returns the collations that the migrations give to single columns, by TABLE.COLUMN.
func declaredCollations(migrations fs.FS) (map[string]string, error) {
	names, err := fs.Glob(migrations, "*.sql")
	if err != nil {
		return nil, err
	}
	declared := make(map[string]string)
	for _, name := range names {
		text, err := fs.ReadFile(migrations, name)
		if err != nil {
			return nil, err
		}
		up, _, _ := strings.Cut(string(text), "-- +goose Down")
		var table string
		for _, m := range declaration.FindAllStringSubmatch(up, -1) {
			table = cmp.Or(m[1], table)
			if m[2] != "" {
				declared[table+"."+m[2]] = m[3]
			}
		}
	}
	return declared, nil
}

// repairCollations gives the tables of an up-to-date MySQL schema the collations that this release would create them with. Releases
// up to 0.4.0 took the server's default, and MySQL refuses to compare columns that got different ones.
func (s *SchemaStore) repairCollations(ctx context.Context) error {
	now, needed, err := s.Version(ctx)
	if err != nil || now != needed {
		return err
	}
	declared, err := declaredCollations(s.dialect.migrations)
	if err != nil {
		return err
	}
	var columns []struct{ Tab, TabCollation, Col, ColCollation string }
	err = s.db.WithContext(ctx).Raw("SELECT t.table_name AS tab, t.table_collation AS tab_collation, c.column_name AS col, c.collation_name AS col_collation " +
		"FROM information_schema.tables t JOIN information_schema.columns c ON c.table_name = t.table_name " +
		"WHERE t.table_schema = DATABASE() AND c.table_schema = DATABASE() AND c.collation_name IS NOT NULL").Scan(&columns).Error
	if err != nil {
		return err
	}
	for _, t := range tables() {
		wrongDefault, changes := false, make(map[string]string)
		for _, c := range columns {
			if c.Tab != t.name {
				continue
			}
			wrongDefault = c.TabCollation != textCollation
			if want := cmp.Or(declared[c.Tab+"."+c.Col], textCollation); c.ColCollation != want {
				changes[c.Col] = want
			}
		}
		if !wrongDefault && len(changes) == 0 {
			continue
		}
		began := time.Now()
		if err := s.collate(ctx, t.name, changes); err != nil {
			return fmt.Errorf("repair the collation of table %s: %w", t.name, err)
		}
		s.cfg.Logger.InfoContext(ctx, "table collation repaired", "table", t.name, "took", time.Since(began))
	}
	return nil
}

// shownColumn splits a column's line in SHOW CREATE TABLE into its name, its type and what follows its collation.
var shownColumn = regexp.MustCompile("(?m)^ +`(\\w+)` (\\S+?)(?: CHARACTER SET \\w+)?(?: COLLATE \\w+)?( .*?)?,?$")

// collate sets the collations of some columns and the table's default in one atomic statement. Unlike CONVERT TO, this leaves the
// other columns alone, and the server need not copy the table unless a changed column is indexed.
func (s *SchemaStore) collate(ctx context.Context, table string, collations map[string]string) error {
	var definition string
	if err := s.sql.QueryRowContext(ctx, "SHOW CREATE TABLE "+quoted(table)).Scan(new(string), &definition); err != nil {
		return err
	}
	var clauses []string
	for _, m := range shownColumn.FindAllStringSubmatch(definition, -1) {
		if collation, change := collations[m[1]]; change {
			charset, _, _ := strings.Cut(collation, "_")
			clauses = append(clauses, fmt.Sprintf("MODIFY %s %s CHARACTER SET %s COLLATE %s%s", quoted(m[1]), m[2], charset, collation, m[3]))
		}
	}
	if len(clauses) != len(collations) {
		return fmt.Errorf("cannot read its definition: %s", definition)
	}
	clauses = slices.Insert(clauses, 0, "DEFAULT CHARACTER SET utf8mb4 COLLATE "+textCollation)
	return s.execDDL(ctx, "ALTER TABLE "+quoted(table)+" "+strings.Join(clauses, ", "))
}
