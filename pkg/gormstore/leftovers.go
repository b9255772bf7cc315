package gormstore

import (
	"context"
	"slices"

	"github.com/pressly/goose/v3"
)

// firstReleased is the schema of the first release.
const firstReleased = 18

// laterTables lists, by schema version, the tables that the migrations after firstReleased create.
func laterTables() map[int64][]string {
	return map[int64][]string{
		21: {"external_logins", "webhooks"},
		23: {"bans", "chat_limits", "replaced_names"},
		26: {"checkpoint_parts", "match_seats", "matches"},
		27: {"guests", "marks", "revocations"},
		29: {"match_members"},
		30: {"unpaired_events"},
		32: {"inventories"},
		33: {"cleanups"},
	}
}

// dropLeftovers drops the MySQL tables whose migrations are pending. Loading a dump of an earlier schema replaces the list of
// migrations and the dump's own tables, but leaves the later ones with the rows of the replaced database.
func (s *Store) dropLeftovers(ctx context.Context, provider *goose.Provider) error {
	all, err := provider.Status(ctx)
	if err != nil {
		return err
	}
	there, err := existing(ctx, s.sql)
	if err != nil {
		return err
	}
	for _, m := range all {
		if m.State != goose.StatePending {
			continue
		}
		if m.Source.Version <= firstReleased { // a new database, or one that has lost its list of migrations: drop no table
			return nil
		}
		for _, name := range laterTables()[m.Source.Version] {
			if !slices.Contains(there, name) {
				continue
			}
			if err := s.execDDL(ctx, "DROP TABLE "+quoted(name)); err != nil {
				return err
			}
			s.cfg.Logger.InfoContext(ctx, "dropped a table that is newer than the schema", "table", name)
		}
	}
	return nil
}
