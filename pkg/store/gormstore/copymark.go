package gormstore

import (
	"context"
	"database/sql"
	"errors"
	"strings"
)

// A copy marks its source and its target in the bootstrap record. Nodes can read that with the least privileges, and nodes of
// earlier releases refuse a record that does not name their cluster.
const (
	// unfinishedCopy is the target's births.cluster until the copy is complete. Meanwhile births.voters holds the attempt's ID.
	unfinishedCopy = "unfinished-copy"
	// copiedPrefix starts the source's births.cluster after the copy: copied:ATTEMPT:CLUSTER.
	copiedPrefix = "copied:"
)

var (
	errUnfinishedCopy = errors.New("this database holds an unfinished copy; let `node database copy` finish, or run it again")
	errCopied         = errors.New("this SQLite database was copied to MySQL and is out of date; use the copy, or abandon it with `node database copy --undo`")
)

// checkCopyMark returns an error if a bootstrap record with this cluster belongs to a database that must not be used.
func checkCopyMark(cluster string) error {
	switch {
	case cluster == unfinishedCopy:
		return errUnfinishedCopy
	case strings.HasPrefix(cluster, copiedPrefix):
		return errCopied
	}
	return nil
}

// targetAttempt returns the ID of the unfinished copy in a MySQL database, or "".
func targetAttempt(ctx context.Context, db *sql.DB) (attempt string, err error) {
	err = db.QueryRowContext(ctx, "SELECT voters FROM births WHERE cluster = ?", unfinishedCopy).Scan(&attempt)
	if errors.Is(err, sql.ErrNoRows) || serverSaid(err, mysqlNoSuchTable) {
		return "", nil
	}
	return attempt, err
}

const mysqlNoSuchTable = 1146

// markTarget marks a database as an unfinished copy. It fails if a node has bootstrapped a cluster in it meanwhile.
func markTarget(ctx context.Context, db *sql.DB, attempt string, repeated bool) (err error) {
	if repeated {
		_, err = db.ExecContext(ctx, "UPDATE births SET voters = ? WHERE cluster = ?", attempt, unfinishedCopy)
	} else {
		_, err = db.ExecContext(ctx, "INSERT INTO births (one, cluster, voters, created_ms) VALUES (1, ?, ?, 0)", unfinishedCopy, attempt)
	}
	return err
}

// sourceAttempt returns the ID of the copy that has retired a SQLite database, or "".
func sourceAttempt(ctx context.Context, db *sql.DB) (string, error) {
	var cluster string
	if err := db.QueryRowContext(ctx, "SELECT cluster FROM births").Scan(&cluster); err != nil {
		return "", ignore(err, sql.ErrNoRows)
	}
	mark, copied := strings.CutPrefix(cluster, copiedPrefix)
	if !copied {
		return "", nil
	}
	attempt, _, _ := strings.Cut(mark, ":")
	return attempt, nil
}

func sourceMark(attempt string) string { return copiedPrefix + attempt + ":" }

// markSource marks the source's bootstrap record as copied. It creates the record if no cluster has used the database yet.
func markSource(ctx context.Context, db *sql.DB, attempt string) error {
	_, err := db.ExecContext(ctx, "INSERT INTO births (one, cluster, voters, created_ms) VALUES (1, ?, '[]', 0) "+
		"ON CONFLICT (one) DO UPDATE SET cluster = excluded.cluster || cluster", sourceMark(attempt))
	return err
}

// unmarkSource reverses markSource. Only one of its statements has an effect.
func unmarkSource(ctx context.Context, db *sql.DB, attempt string) error {
	mark := sourceMark(attempt)
	if _, err := db.ExecContext(ctx, "DELETE FROM births WHERE cluster = ?", mark); err != nil {
		return err
	}
	_, err := db.ExecContext(ctx, "UPDATE births SET cluster = replace(cluster, ?, '')", mark)
	return err
}
