package gormstore

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"gorm.io/gorm"
)

// acceptedMark is the Unix time in milliseconds up to which an operator has accepted that the database has lost writes.
const acceptedMark = "losses_accepted"

// Stamp lets a node notice that the database has lost its writes. last is the stamp that the node has got before, or 0. The result
// is the stamp that the database holds under the name, in Unix milliseconds. If that is below last, writes are lost, and the stamp
// stays as it is. Otherwise it rises if this is the Store's first stamp, or if the Store has written anything since the previous one.
// A suspended Store only compares, because a stamp in a copy would later make the right database look behind.
func (s *Store) Stamp(ctx context.Context, name string, last int64, now time.Time) (held int64, err error) {
	due := s.suspended.Load() == nil && !s.stamped.Swap(true)
	// A transaction runs on the primary. A read could reach a replica that lags during a switchover.
	err = s.inTransaction(ctx, s.cfg.Pool.Wait, func(tx *gorm.DB) error {
		err := tx.Model(&mark{}).Select("COALESCE(MAX(reached), 0)").Where("name IN ?", []string{name, acceptedMark}).Scan(&held).Error
		if err != nil || held < last || !due {
			return err
		}
		held = max(held+1, now.UnixMilli())
		return raise(tx, mark{name, held})
	})
	if due && (err != nil || held < last) {
		s.stamped.Store(false)
	}
	if err != nil {
		return 0, fmt.Errorf("gormstore: stamp: %w", err)
	}
	return held, nil
}

// AcceptLoss makes Stamp overlook the writes that the database has lost until now, and skips the numbers that they may have used.
// It refuses a database without a usable bootstrap record, as nodes would still do.
func (s *Store) AcceptLoss(ctx context.Context, now time.Time) error {
	if _, err := s.Born(ctx); err != nil {
		return err
	}
	err := s.write(ctx, func(tx *gorm.DB) error {
		if err := skipLostIDs(tx, uint64(now.UnixMilli())); err != nil {
			return err
		}
		return raise(tx, mark{acceptedMark, now.UnixMilli()})
	})
	if err != nil {
		return fmt.Errorf("gormstore: accept loss: %w", err)
	}
	return nil
}

// Location names the database without its credentials, as sqlite:PATH or mysql://HOST:PORT/DATABASE.
func (s *Store) Location() string {
	kind, rest, _ := strings.Cut(s.cfg.DSN, ":")
	if s.Shared() {
		c, _ := parseMySQL(rest) // cannot fail: Open has already parsed the DSN
		return fmt.Sprintf("%s://%s/%s", kind, c.Addr, c.DBName)
	}
	if path, err := filepath.Abs(rest); err == nil {
		rest = path
	}
	return kind + ":" + rest
}
