package gormstore

import (
	"context"
	"crypto/sha256"
	"database/sql"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"
	"sync"
	"time"

	mysqldriver "github.com/go-sql-driver/mysql"
)

// A copy holds one batch of rows in memory, of at most batchBytes or a quarter of the target's packet. A larger row is a batch of its own.
const (
	batchBytes  = 1 << 20
	batchValues = 10_000 // MySQL allows 65,535 placeholders in a statement
)

// preparer is a database or a transaction. Prepared statements transfer floats and bytes exactly, whatever the DSN says.
type preparer interface {
	PrepareContext(ctx context.Context, query string) (*sql.Stmt, error)
}

// tableCopy copies one table from SQLite to MySQL.
type tableCopy struct {
	source   *sql.DB
	progress *copyProgress
	name     string
	columns  []string
	types    []string // MySQL type of each column
	key      []string
	rows     int64
	packet   int // the target's max_allowed_packet
}

func describeTable(ctx context.Context, source, target *sql.DB, name string, progress *copyProgress) (_ *tableCopy, err error) {
	t := &tableCopy{source: source, progress: progress, name: name}
	t.columns, err = column(ctx, source, "SELECT name FROM pragma_table_info(?) ORDER BY cid", name)
	if err != nil {
		return nil, err
	}
	t.key, err = column(ctx, source, "SELECT name FROM pragma_table_info(?) WHERE pk > 0 ORDER BY pk", name)
	if err != nil {
		return nil, err
	}
	if err := source.QueryRowContext(ctx, "SELECT count(*) FROM "+quoted(name)).Scan(&t.rows); err != nil {
		return nil, err
	}
	t.packet, err = maxPacket(ctx, target)
	if err != nil {
		return nil, err
	}
	none, err := target.QueryContext(ctx, "SELECT "+quotedList("", t.columns)+" FROM "+quoted(name)+" LIMIT 0")
	if err != nil {
		return nil, err
	}
	defer none.Close()
	types, err := none.ColumnTypes()
	for _, kind := range types {
		t.types = append(t.types, kind.DatabaseTypeName())
	}
	return t, err
}

// replace makes the target's table equal to the source's.
func (t *tableCopy) replace(ctx context.Context, store *Store) error {
	target := store.sql
	// A killed attempt may still have a transaction open, whose rows are invisible here. They are rolled back, or fail the verification.
	leftovers, err := hasRows(ctx, target, t.name)
	if err == nil && leftovers {
		err = store.Schema.execDDL(ctx, "TRUNCATE TABLE "+quoted(t.name))
	}
	if err != nil {
		return err
	}
	if err := t.copy(ctx, target, func(rows [][]any) error { return t.commit(ctx, target, rows) }); err != nil {
		return err
	}
	// The IDs of deleted rows must not be given out again.
	last, err := column(ctx, t.source, "SELECT seq + 1 FROM sqlite_sequence WHERE name = ? AND typeof(seq) = 'integer'", t.name)
	if err == nil && len(last) > 0 {
		err = store.Schema.execDDL(ctx, "ALTER TABLE "+quoted(t.name)+" AUTO_INCREMENT = "+last[0])
	}
	return err
}

// copy passes the source's rows to write in batches, and then compares them with what it reads from the target.
func (t *tableCopy) copy(ctx context.Context, target preparer, write func(rows [][]any) error) error {
	// The plus keeps SQLite's driver from converting a value by the column's declared type.
	query := "SELECT " + quotedList("+", t.columns) + " FROM " + quoted(t.name)
	if len(t.key) > 0 {
		query += " ORDER BY " + quotedList("", t.key)
	}
	var batch [][]any
	var pending int // bytes
	sent, err := t.scan(ctx, t.source, "copying", query, func(row []any, size int) error {
		if size > t.packet {
			return fmt.Errorf("a row has %d bytes, and the target's max_allowed_packet is %d; raise that to at least 16 MiB", size, t.packet)
		}
		full := pending+size > min(batchBytes, t.packet/4) || (len(batch)+1)*len(row) > batchValues
		if full && len(batch) > 0 {
			if err := write(batch); err != nil {
				return err
			}
			batch, pending = nil, 0
		}
		batch = append(batch, row)
		pending += size
		return nil
	})
	if err == nil && len(batch) > 0 {
		err = write(batch)
	}
	if err != nil {
		return err
	}
	stored, err := t.scan(ctx, target, "verifying", "SELECT "+quotedList("", t.columns)+" FROM "+quoted(t.name), func([]any, int) error { return nil })
	if err != nil {
		return err
	}
	if stored != sent || sent.rows != t.rows {
		return fmt.Errorf("verification failed: the target's %d rows differ from the source's %d", stored.rows, t.rows)
	}
	if t.rows > 0 {
		t.progress.say("%3d%% %s: %d rows copied and verified", t.progress.percent(), t.name, t.rows)
	}
	return nil
}

// commit writes a batch in a transaction. If the server refuses it, the error names the first row that it refuses.
func (t *tableCopy) commit(ctx context.Context, target *sql.DB, rows [][]any) error {
	tx, err := target.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer tx.Rollback()
	if err = t.insert(ctx, tx, rows); err == nil {
		return tx.Commit()
	}
	if !refusesValues(err) {
		return fmt.Errorf("check the connection and that max_allowed_packet is at least 16 MiB: %w", err)
	}
	for _, row := range rows {
		if err := t.insert(ctx, tx, [][]any{row}); refusesValues(err) {
			return fmt.Errorf("the target refuses the row with %s: %w", t.keyOf(row), err)
		}
	}
	return err
}

const mysqlPacketTooLarge = 1153

// refusesValues reports whether the server has read a whole statement, and would refuse it again.
func refusesValues(err error) bool {
	_, answered := errors.AsType[*mysqldriver.MySQLError](err)
	return answered && !transient(err) && !serverSaid(err, mysqlPacketTooLarge)
}

func (t *tableCopy) insert(ctx context.Context, target preparer, rows [][]any) error {
	tuple := ",(" + strings.Repeat(",?", len(t.columns))[1:] + ")"
	statement, err := target.PrepareContext(ctx, "INSERT INTO "+quoted(t.name)+" ("+quotedList("", t.columns)+") VALUES "+strings.Repeat(tuple, len(rows))[1:])
	if err != nil {
		return err
	}
	defer statement.Close()
	_, err = statement.ExecContext(ctx, slices.Concat(rows...)...)
	return err
}

func (t *tableCopy) keyOf(row []any) string {
	var parts []string
	for _, name := range t.key {
		parts = append(parts, fmt.Sprintf("%s = %#v", name, row[slices.Index(t.columns, name)]))
	}
	return strings.Join(parts, " and ")
}

// rowsDigest is a checksum of rows. It ignores their order, which differs between SQLite and MySQL.
type rowsDigest struct {
	rows int64
	sum  [sha256.Size / 8]uint64
}

func (d *rowsDigest) add(encoded []byte) {
	hash := sha256.Sum256(encoded)
	for i := range d.sum {
		d.sum[i] += binary.BigEndian.Uint64(hash[8*i:])
	}
	d.rows++
}

// scan calls visit with each row of a query and its size in bytes. A value is nil, an int64, a float64 or a string.
func (t *tableCopy) scan(ctx context.Context, db preparer, activity, query string, visit func(row []any, size int) error) (digest rowsDigest, err error) {
	statement, err := db.PrepareContext(ctx, query)
	if err != nil {
		return digest, err
	}
	defer statement.Close()
	rows, err := statement.QueryContext(ctx)
	if err != nil {
		return digest, err
	}
	defer rows.Close()
	cells := make([]any, len(t.types))
	for i, kind := range t.types {
		cells[i] = newCell(kind)
	}
	var encoded []byte
	for rows.Next() {
		if err := rows.Scan(cells...); err != nil {
			return digest, err
		}
		row := make([]any, len(cells))
		encoded = encoded[:0]
		for i, cell := range cells {
			row[i], encoded = readCell(cell, encoded)
		}
		digest.add(encoded)
		if err := visit(row, len(encoded)); err != nil {
			return digest, err
		}
		t.progress.step(activity, t.name, digest.rows, t.rows)
	}
	return digest, errors.Join(rows.Err(), ctx.Err())
}

// newCell returns a scan destination for a MySQL type.
func newCell(kind string) any {
	switch {
	case strings.HasSuffix(kind, "INT"):
		return new(sql.NullInt64)
	case kind == "DOUBLE":
		return new(sql.NullFloat64)
	}
	return new(sql.NullString)
}

// readCell returns a cell's value and appends its encoding.
func readCell(cell any, encoded []byte) (any, []byte) {
	number := func(n uint64) []byte { return binary.BigEndian.AppendUint64(append(encoded, 1), n) }
	switch c := cell.(type) {
	case *sql.NullInt64:
		if c.Valid {
			return c.Int64, number(uint64(c.Int64))
		}
	case *sql.NullFloat64:
		if c.Valid {
			return c.Float64, number(math.Float64bits(c.Float64))
		}
	case *sql.NullString:
		if c.Valid {
			return c.String, append(number(uint64(len(c.String))), c.String...)
		}
	}
	return nil, append(encoded, 0)
}

func quotedList(prefix string, names []string) string {
	all := make([]string, len(names))
	for i, name := range names {
		all[i] = prefix + quoted(name)
	}
	return strings.Join(all, ", ")
}

// column returns the only column of a query.
func column(ctx context.Context, db *sql.DB, query string, args ...any) (values []string, err error) {
	rows, err := db.QueryContext(ctx, query, args...)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	for rows.Next() {
		var value string
		if err := rows.Scan(&value); err != nil {
			return nil, err
		}
		values = append(values, value)
	}
	return values, rows.Err()
}

// copyProgress writes a line for each table, and one every few seconds within a large one.
type copyProgress struct {
	mu    sync.Mutex // guards out, to which the target's probes also log
	out   io.Writer
	total int64 // number of rows in all tables to copy
	steps int64 // two for each row: copying and verifying
	said  time.Time
}

// say ignores errors: a closed terminal must not stop the copy.
func (p *copyProgress) say(format string, args ...any) {
	fmt.Fprintf(p, format+"\n", args...)
	p.said = time.Now()
}

func (p *copyProgress) Write(line []byte) (int, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.out.Write(line)
}

func (p *copyProgress) percent() int64 { return 50 * p.steps / max(1, p.total) }

func (p *copyProgress) step(activity, table string, done, rows int64) {
	p.steps++
	if time.Since(p.said) >= 2*time.Second {
		p.say("%3d%% %s: %s row %d of %d", p.percent(), table, activity, done, rows)
	}
}
