package gormstore

import "context"

// firstReleased is the schema of the first release.
const firstReleased = 18

// dropLeftovers drops the MySQL tables whose migrations are pending. Loading a dump of an earlier schema replaces the list of
// migrations and the dump's own tables, but leaves the later ones with the rows of the replaced database.
func (s *SchemaStore) dropLeftovers(ctx context.Context, steps []step) error {
	for _, m := range steps {
		if m.applied {
			continue
		}
		if m.Version <= firstReleased { // a new database, or one that has lost its list of migrations: drop no table
			return nil
		}
		for _, p := range m.present {
			if p.kind != "table" {
				continue
			}
			if err := s.execDDL(ctx, "DROP TABLE "+quoted(p.name)); err != nil {
				return err
			}
			s.cfg.Logger.InfoContext(ctx, "dropped a table that is newer than the schema", "table", p.name)
		}
	}
	return nil
}
