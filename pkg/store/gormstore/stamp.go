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

// AcceptLoss makes nodes overlook the writes that the database has lost until now, and skips the numbers that they may have used.
// It refuses a database without a usable bootstrap record, as nodes would still do.
func (s *HistoryStore) AcceptLoss(ctx context.Context, now time.Time) error {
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

// LossAccepted returns the time of the last AcceptLoss, or the Unix epoch.
func (s *HistoryStore) LossAccepted(ctx context.Context) (time.Time, error) {
	var accepted mark
	err := s.read(ctx, func(db *gorm.DB) error { return ignoreNone(db.Where("name = ?", acceptedMark).Take(&accepted).Error) })
	return time.UnixMilli(accepted.Reached), s.unavailable(err)
}

// Location names the database without its credentials, as sqlite:PATH or mysql://HOST:PORT/DATABASE.
func (s *connection) Location() string {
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
