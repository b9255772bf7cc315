package gormstore

import (
	"context"
	"database/sql/driver"
	"errors"
	"io"
	"net"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	mysqldriver "github.com/go-sql-driver/mysql"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// The results of Diagnose.
const (
	problemUnreachable = "unreachable"
	problemReadOnly    = "read-only"
	problemBlocked     = "blocked"
	ProblemDenied      = "denied"
	ProblemRejected    = "rejected"
)

// serverSaid reports whether err is a MySQL error with one of these numbers.
func serverSaid(err error, numbers ...uint16) bool {
	e, ok := errors.AsType[*mysqldriver.MySQLError](err)
	return ok && slices.Contains(numbers, e.Number)
}

// refusedAsReadOnly reports whether a write has met a server that is not, or no longer, the primary.
func refusedAsReadOnly(err error) bool {
	return errors.Is(err, errReadOnly) || serverSaid(err, 1290, 1792, 1836)
}

// Denied reports whether an error means that the account lacks a privilege.
func Denied(err error) bool { return serverSaid(err, 1044, 1142, 1143) }

// transient reports whether an error of a MySQL call may go away without a change of configuration or data.
func transient(err error) bool {
	if _, answered := errors.AsType[*mysqldriver.MySQLError](err); answered {
		return refusedAsReadOnly(err) || serverSaid(err,
			1040, 1041, 1135, 1203, 1226, // out of connections, memory, threads or the account's quota
			1047, 1053, 1317, 1927, 3032, 4031, // not ready, shutting down, killed, offline
			1158, 1159, 1160, 1161, // network errors on the server's side
			mysqlLockTimeout, mysqlDeadlock, 1969, 3024, 3100, 3101, // lock waits, statement timeouts, group replication
			2002, 2003, 2006, 2013, 9001) // a proxy has no server
	}
	_, network := errors.AsType[net.Error](err)
	_, badNetwork := errors.AsType[net.UnknownNetworkError](err)
	_, badAddress := errors.AsType[*net.AddrError](err)
	if op, is := errors.AsType[*net.OpError](err); badNetwork || badAddress || is && op.Op == "remote error" { // the last is a TLS alert
		return false
	}
	return network || errors.Is(err, driver.ErrBadConn) || errors.Is(err, mysqldriver.ErrInvalidConn) || errors.Is(err, io.EOF) ||
		errors.Is(err, errReadOnly) || game.CodeOf(err, wirepb.Code_INTERNAL) == wirepb.Code_BUSY
}

// unavailable wraps ErrUnreachable around an error if waiting may help.
func (s *connection) unavailable(err error) error {
	if err != nil && s.dialect.transient(err) {
		return &unavailableError{err}
	}
	return err
}

type unavailableError struct{ error }

func (e *unavailableError) Unwrap() []error { return []error{ErrUnreachable, e.error} }

// rejectedFor is how long the store counts as degraded after a settlement fails permanently. Shards retry within that time.
const rejectedFor = 30 * time.Second

// health is what the outcomes of writes show of the database.
type health struct {
	rejected  atomic.Pointer[rejection]
	committed atomic.Pointer[time.Time] // when the last write that has committed began

	// A lock on one table may stop one kind of write while the others succeed.
	beacons, settlements, writes streak
}

type rejection struct {
	at  time.Time
	err error
}

// noteSettlement remembers an error that retries will not cure, such as a missing privilege or table, and one that blocks writes.
func (h *health) noteSettlement(err error) {
	h.settlements.note(err, lockedOrFull(err))
	if _, answered := errors.AsType[*mysqldriver.MySQLError](err); answered && !transient(err) {
		h.rejected.Store(&rejection{time.Now(), err})
	}
}

// Diagnose says in a word why the database is of no use, given the result of a recent Probe, or returns "".
func (s *Store) Diagnose(probe error) (problem string, cause error) {
	if !s.dialect.shared { // a file is always reachable
		probe = nil
	}
	blocked, rejected := s.health.blocked(), s.health.rejected.Load()
	switch {
	case refusedAsReadOnly(probe):
		return problemReadOnly, probe
	case probe != nil && transient(probe):
		return problemUnreachable, probe
	case probe != nil:
		return ProblemDenied, probe
	case blocked != nil:
		return problemBlocked, blocked
	case s.dialect.shared && rejected != nil && time.Since(rejected.at) < rejectedFor:
		return ProblemRejected, rejected.err
	}
	return "", nil
}

// Unwritable returns since when and why Attest keeps failing although the database may answer. Otherwise err is nil.
func (s *Store) Unwritable() (since time.Time, err error) { return s.health.beacons.failure() }

func (s *Store) writable(ctx context.Context) error {
	conn, err := s.sql.Conn(ctx)
	if err != nil {
		return err
	}
	defer conn.Close()
	return conn.Raw(func(c any) error { return c.(*primaryConn).writable(ctx) })
}

// echo has a request and a reply that each exceed a packet, because a path may drop only large ones.
var echo = "SELECT '" + strings.Repeat("x", 2<<10) + "' AS echo"

// Probe checks that the database answers this process and takes writes. committed is when the last write that has committed
// began, or zero.
func (s *Store) Probe(ctx context.Context) (committed time.Time, err error) {
	if s.dialect.primary != nil {
		err = s.writable(ctx)
	}
	if errors.Is(err, driver.ErrBadConn) { // the first connection has turned out to be stale
		err = s.writable(ctx)
	}
	if err == nil {
		err = s.sql.QueryRowContext(ctx, echo).Scan(new(string))
	}
	if at := s.health.committed.Load(); at != nil {
		committed = *at
	}
	return committed, err
}
