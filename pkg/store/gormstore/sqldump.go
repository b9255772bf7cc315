package gormstore

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"

	mysqldriver "github.com/go-sql-driver/mysql"
)

// The nightly backups of MySQL clusters up to release 0.9.0 are the output of mariadb-dump. It escapes line breaks in values, so a
// statement ends with the first line that ends in a semicolon.

var (
	dumpedBirth = regexp.MustCompile("^INSERT INTO `births` [^']*VALUES\\s*\\(1,'([^']+)'")
	// dumpedLock matches the statements for which the migration account has no privilege. No node runs, so they are not needed.
	dumpedLock = regexp.MustCompile("^(UN)?LOCK TABLES")
)

// eachStatement calls f with the statements of a dump, and fails at the end if the dump is cut off.
func eachStatement(dump io.Reader, f func(statement []byte) error) error {
	lines := bufio.NewScanner(dump)
	lines.Buffer(nil, 1<<30) // the largest packet of MySQL
	var statement []byte
	completed := false
	for lines.Scan() {
		line := bytes.TrimSpace(bytes.TrimPrefix(lines.Bytes(), []byte("\uFEFF")))
		if len(line) == 0 {
			continue
		}
		completed = bytes.HasPrefix(line, []byte("-- Dump completed"))
		forClient := bytes.HasPrefix(line, []byte("--")) || bytes.Contains(line, []byte(`999999\- enable the sandbox mode`))
		if forClient && len(statement) == 0 {
			continue
		}
		statement = append(append(statement, line...), '\n')
		if !bytes.HasSuffix(line, []byte(";")) {
			continue
		}
		if err := f(statement); err != nil {
			return err
		}
		statement = statement[:0]
	}
	if err := lines.Err(); err != nil {
		return err
	}
	if !completed || len(statement) > 0 {
		return errors.New(`it is cut off, or neither a SQLite file nor an uncompressed dump that ends with "-- Dump completed"`)
	}
	return nil
}

// checkDump reads a whole dump, and returns the ID of its cluster.
func checkDump(dump io.Reader) (cluster string, err error) {
	err = eachStatement(dump, func(statement []byte) error {
		if bytes.HasPrefix(statement, []byte("USE `")) {
			return errors.New("the dump selects a database itself; dump it without --databases")
		}
		if bytes.HasPrefix(statement, []byte("DELIMITER ")) {
			return errors.New("the dump has triggers or routines; load it with the server's client, and run `database renew`")
		}
		if found := dumpedBirth.FindSubmatch(statement); found != nil {
			cluster = string(found[1])
		}
		return nil
	})
	if err == nil && cluster == "" {
		err = errors.New("the dump holds no cluster")
	}
	return cluster, err
}

// loadDump runs the statements of a dump. The database counts as an unfinished copy until finishDump.
func (s *SchemaStore) loadDump(ctx context.Context, file string) error {
	dump, err := os.Open(file)
	if err != nil {
		return err
	}
	defer dump.Close()
	conn, err := s.sql.Conn(ctx)
	if err != nil {
		return err
	}
	defer discard(conn)
	exec := func(statement string) error {
		_, err := conn.ExecContext(ctx, statement)
		if refusal, is := errors.AsType[*mysqldriver.MySQLError](err); is { // not the whole statement, whose rows are private
			return fmt.Errorf("%.30s…: %w", statement, refusal)
		}
		return err
	}
	// An empty target needs the mark before its first rows. The dump replaces this table too.
	mark := "REPLACE INTO births (one, cluster, voters, created_ms) VALUES (1, '" + unfinishedCopy + "', 'restore', 0)"
	for _, statement := range []string{"CREATE TABLE IF NOT EXISTS births (one INT PRIMARY KEY, cluster TEXT, voters TEXT, created_ms BIGINT)", mark} {
		if err := exec(statement); err != nil {
			return err
		}
	}
	var birth string
	err = eachStatement(dump, func(statement []byte) error {
		switch {
		case dumpedLock.Match(statement):
			return nil
		case dumpedBirth.Match(statement):
			birth = string(statement)
			return exec(mark)
		}
		return exec(string(statement))
	})
	if err != nil {
		return err
	}
	markAgain := "UPDATE births SET cluster = '" + unfinishedCopy + "', voters = CONCAT('-', voters)" // the mark needs voters that are not empty
	for _, statement := range []string{"SET NAMES utf8mb4", "BEGIN", "DELETE FROM births", birth, markAgain, "COMMIT"} {
		if err := exec(statement); err != nil {
			return err
		}
	}
	return nil
}

// finishDump gives the database the bootstrap record of the dump that loadDump has loaded.
func (s *SchemaStore) finishDump(ctx context.Context, cluster string) error {
	_, err := s.sql.ExecContext(ctx, "UPDATE births SET cluster = ?, voters = SUBSTRING(voters, 2)", cluster)
	return err
}
