package gormstore

import (
	"context"
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"

	"github.com/pressly/goose/v3"
)

// MySQL commits each statement of a migration on its own, and goose records the version after the last one. An interruption therefore
// leaves a pending version with some of its parts, or an applied version without some. Every statement is safe to repeat, so
// running the whole migration again completes it, in either direction.

// part is a table, column or index that a migration makes.
type part struct{ kind, name string }

func (p part) String() string { return p.kind + " " + p.name }

// partMade matches the conditions under which a MySQL migration makes a part.
var partMade = regexp.MustCompile(`CREATE TABLE IF NOT EXISTS (\w+)|IF\(NOT EXISTS \(.* table_name = '(\w+)' AND (column|index)_name = '(\w+)'`)

// partsOf returns what a MySQL migration makes. Of several parts that one statement makes, it returns the one that the statement tests for.
func partsOf(migrations fs.FS, m *goose.Source) (parts []part, err error) {
	text, err := fs.ReadFile(migrations, m.Path)
	up, _, _ := strings.Cut(string(text), "-- +goose Down")
	for _, found := range partMade.FindAllStringSubmatch(up, -1) {
		if found[1] != "" {
			parts = append(parts, part{"table", found[1]})
		} else {
			parts = append(parts, part{found[3], found[2] + "." + found[4]})
		}
	}
	return parts, err
}

// step is a migration, and how much of it a MySQL database has.
type step struct {
	*goose.Source
	applied          bool
	present, missing []part
}

// steps compares the schema with each migration, oldest first. It returns none for a schema that is newer than this program.
func (s *SchemaStore) steps(ctx context.Context, provider *goose.Provider) (steps []step, err error) {
	all, err := provider.Status(ctx) // waits for a statement that has outlived its process
	if err != nil {
		return nil, err
	}
	if now, known, err := provider.GetVersions(ctx); err != nil || now > known {
		return nil, err
	}
	var there []string
	for _, query := range []string{
		"SELECT CONCAT('table ', table_name) FROM information_schema.tables",
		"SELECT CONCAT('column ', table_name, '.', column_name) FROM information_schema.columns",
		"SELECT CONCAT('index ', table_name, '.', index_name) FROM information_schema.statistics",
	} {
		some, err := column(ctx, s.sql, query+" WHERE table_schema = DATABASE()")
		if err != nil {
			return nil, err
		}
		there = append(there, some...)
	}
	for _, m := range all {
		parts, err := partsOf(s.dialect.migrations, m.Source)
		if err != nil {
			return nil, err
		}
		one := step{Source: m.Source, applied: m.State == goose.StateApplied}
		for _, p := range parts {
			if slices.Contains(there, p.String()) {
				one.present = append(one.present, p)
			} else {
				one.missing = append(one.missing, p)
			}
		}
		steps = append(steps, one)
	}
	return steps, nil
}

// completeApplied makes the parts that applied versions lack. An interrupted rollback explains only those of the schema's version, now. A
// table or column that an older one lacks may have had data, so that is an error.
func (s *SchemaStore) completeApplied(ctx context.Context, steps []step, now int64) error {
	partial := slices.DeleteFunc(slices.Clone(steps), func(m step) bool { return !m.applied || len(m.missing) == 0 })
	for _, m := range partial {
		if m.Version < now && slices.ContainsFunc(m.missing, func(p part) bool { return p.kind != "index" }) {
			return fmt.Errorf("the schema lacks %v of version %d, or this account may not see that: load a complete dump and run `node database migrate` "+
				"with the migration account; if a rollback was interrupted, repeat it", m.missing, m.Version)
		}
	}
	for _, m := range partial {
		if err := s.repeat(ctx, m, true); err != nil {
			return fmt.Errorf("the schema lacks %v: %w", m.missing, err)
		}
		s.cfg.Logger.InfoContext(ctx, "restored missing parts of the schema", "version", m.Version, "parts", fmt.Sprint(m.missing))
	}
	return nil
}

// undoBegun removes the parts of the version after now, which an interrupted migration has left.
func (s *SchemaStore) undoBegun(ctx context.Context, steps []step, now int64) error {
	next := slices.IndexFunc(steps, func(m step) bool { return m.Version > now })
	if next < 0 || len(steps[next].present) == 0 {
		return nil
	}
	return s.repeat(ctx, steps[next], false)
}

// repeat runs a migration up or down, and leaves the list of applied versions as it is.
func (s *SchemaStore) repeat(ctx context.Context, m step, up bool) error {
	provider, err := s.provider(goose.WithDisableVersioning(true))
	if err != nil {
		return err
	}
	_, err = provider.ApplyVersion(ctx, m.Version, up)
	return err
}
