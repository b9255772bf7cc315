package gormstore

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"net/url"
	"os"
	"path/filepath"
)

// Saved is a database in a file: a Snapshot, another copy of a SQLite database, or the output of mariadb-dump or mysqldump.
type Saved struct {
	File    string
	Cluster string
	// FoundedMs is when the cluster was first bootstrapped; 0 = it has been restored since, or the file is SQL text.
	FoundedMs int64
	// SQL is set for SQL text, whose Objects are unknown.
	SQL bool
	// HasTokenKeys reports that the file has the public keys of session tokens. It is unknown for SQL text.
	HasTokenKeys bool
	// Objects are the IDs of the objects that the rows need: packs of replays, and the pieces of clips and buckets.
	Objects [][32]byte
}

// ReadSaved reads a saved database without changing it. It refuses one that is cut off, holds no cluster or is newer than this program.
func ReadSaved(ctx context.Context, file string) (*Saved, error) {
	s := &Saved{File: file}
	in, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer in.Close()
	const magic = "SQLite format 3\x00"
	header, err := io.ReadAll(io.NewSectionReader(in, 0, int64(len(magic))))
	if err != nil {
		return nil, err
	}
	s.SQL = string(header) != magic
	if s.SQL {
		s.Cluster, err = checkDump(in)
	} else {
		err = s.query(func(db *sql.DB) error { return s.read(ctx, db) })
	}
	if err == nil {
		err = checkCopyMark(s.Cluster)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return s, nil
}

// Check reads every page and index of a SQLite file.
func (s *Saved) Check(ctx context.Context) error {
	if s.SQL {
		return nil
	}
	var verdict string
	err := s.query(func(db *sql.DB) error { return db.QueryRowContext(ctx, "PRAGMA integrity_check(1)").Scan(&verdict) })
	switch {
	case err != nil:
		return fmt.Errorf("%s is damaged: %w", s.File, err)
	case verdict != "ok":
		return fmt.Errorf("%s is damaged: %q", s.File, verdict)
	}
	return nil
}

// query opens the file in a way that works on a read-only disk, and creates nothing beside it.
func (s *Saved) query(f func(*sql.DB) error) error {
	log, err := os.Stat(s.File + "-wal")
	if err == nil && log.Size() > 0 {
		return fmt.Errorf("a part of the data is in %s-wal; first run: sqlite3 %[1]s VACUUM", s.File)
	}
	path, err := filepath.Abs(s.File)
	if err != nil {
		return err
	}
	uri := url.URL{Scheme: "file", Path: filepath.ToSlash(path), RawQuery: "mode=ro&immutable=1"}
	db, err := sql.Open("sqlite3", uri.String())
	if err != nil {
		return err
	}
	return errors.Join(f(db), db.Close())
}

// neededObjects selects what Packs reports as used and KnownPieces as kept.
const neededObjects = `SELECT object FROM packs WHERE EXISTS (SELECT 1 FROM archives WHERE pack = packs.id)
	UNION SELECT object_pieces.object FROM object_pieces JOIN object_parts ON object_parts.id = part JOIN objects ON objects.id = object_parts.object
	WHERE NOT objects.gone AND (objects.upload = 0 OR length(object_parts.sum) > 0)`

func (s *Saved) read(ctx context.Context, db *sql.DB) error {
	err := db.QueryRowContext(ctx, "SELECT cluster, iif(log_ms = 0, created_ms, 0) FROM births").Scan(&s.Cluster, &s.FoundedMs)
	if errors.Is(err, sql.ErrNoRows) {
		return errors.New("the database holds no cluster")
	}
	if err != nil {
		return fmt.Errorf("it is damaged, or not a database of Teahouse: %w", err)
	}
	version, err := schemaVersion(ctx, db)
	if err == nil && version >= rollCallSchema {
		const query = "SELECT EXISTS (SELECT 1 FROM marks WHERE name > ? AND name < ?)"
		err = db.QueryRowContext(ctx, query, TokenKeyMarks, pastPrefix(TokenKeyMarks)).Scan(&s.HasTokenKeys)
	}
	if err != nil {
		return err
	}
	ids, err := column(ctx, db, neededObjects)
	for _, id := range ids {
		if len(id) != 32 {
			return fmt.Errorf("it is damaged: an object has the ID %x", id)
		}
		s.Objects = append(s.Objects, [32]byte([]byte(id)))
	}
	return err
}
