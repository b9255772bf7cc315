package gormstore

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/store"
)

// HistoryStore has the cluster's birth record and its restores.
type HistoryStore struct {
	*connection
	marks  *MarkStore
	schema *SchemaStore

	restores atomic.Pointer[store.Restores] // see Restores
}

// birth is the only row of its table.
type birth struct {
	One       int `gorm:"primaryKey;autoIncrement:false"`
	Cluster   string
	Voters    string // JSON
	CreatedMs int64
	LogMs     uint64
	Restores  store.Restores `gorm:"serializer:json;<-:update"`
	ExpiredMs int64          `gorm:"<-:update"` // every event that the outbox has deleted was stored by then
}

// nobody stands for voters that are still to be found, of a cluster that is begun anew.
const nobody = ""

const (
	// logEpochMs is 2024-01-01, long before any cluster. Table numbers have 40 bits, which last until 2054.
	logEpochMs = 1_704_067_200_000
	// driftMs is how far log time may have run ahead of the clock.
	driftMs = 24 * 60 * 60 * 1000
)

// logTimeAt returns the log time for a cluster that starts again now. Ids, Raft terms and list numbers follow from it, so it must
// exceed every log time that the cluster has reached, also after restores that the database knows nothing of. It therefore
// depends on the clock alone, and gains an eighth on it to allow for drift and skew.
func logTimeAt(now time.Time) uint64 {
	sinceEpoch := uint64(max(0, now.UnixMilli()-logEpochMs))
	return sinceEpoch + sinceEpoch/8
}

// logTime is logTimeAt, unless the record shows that the clock is behind.
func (b birth) logTime(now time.Time) uint64 {
	byClock := logTimeAt(now)
	reached := b.LogMs + uint64(max(0, now.UnixMilli()-b.CreatedMs))
	if byClock > reached {
		return byClock
	}
	return reached + driftMs
}

// Bear implements store.Births.
func (s *HistoryStore) Bear(ctx context.Context, proposal store.Birth) (store.Birth, error) {
	voters, err := json.Marshal(proposal.Voters)
	if err != nil {
		return store.Birth{}, fmt.Errorf("gormstore: bootstrap record: %w", err)
	}
	first := birth{One: 1, Cluster: proposal.Cluster, Voters: string(voters), CreatedMs: proposal.Created.UnixMilli()}
	// A node of an earlier release would write events without their generation.
	recorded := len(proposal.Voters) > 0 && !slices.ContainsFunc(proposal.Voters, func(v store.Server) bool { return !versions.Growth.At(v.Level) })
	var row birth
	err = s.settle(ctx, func(tx *gorm.DB) error {
		if err := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&first).Error; err != nil {
			return err
		}
		row = birth{}
		if err := tx.Clauses(clause.Locking{Strength: "UPDATE"}).Take(&row).Error; err != nil || row.Voters != nobody {
			return err
		}
		row.LogMs = max(row.LogMs, logTimeAt(proposal.Created)) // the dump may be from between Renew and Bear
		row.CreatedMs = first.CreatedMs
		if row.Voters, err = restoredVoters(tx, proposal.Voters); err != nil {
			return err
		}
		if err := skipLostIDs(tx, row.LogMs); err != nil {
			return err
		}
		if recorded {
			if err := recordRestore(tx, &row); err != nil {
				return err
			}
		}
		return tx.Save(&row).Error
	})
	if err != nil {
		return store.Birth{}, fmt.Errorf("gormstore: bootstrap record: %w", s.unavailable(err))
	}
	return s.bornAs(row)
}

// restoredVoters encodes the first members of a restored cluster, and limits their levels so that the restore raises none. Releases
// up to level 12 saved no level.
func restoredVoters(tx *gorm.DB, proposed []store.Server) (string, error) {
	saved := mark{Name: levelMark, Reached: int64(versions.Growth.Level())}
	if err := ignoreNone(tx.Take(&saved).Error); err != nil {
		return "", err
	}
	voters := slices.Clone(proposed)
	for i := range voters {
		voters[i].Level = min(voters[i].Level, uint32(saved.Reached))
	}
	text, err := json.Marshal(voters)
	return string(text), err
}

// renewedError is store.ErrNotFound for a database that has been renewed and has no new nodes yet.
type renewedError struct {
	error
	cluster string
}

func (e renewedError) Unwrap() error { return e.error }

// Renewed returns the database's cluster. It tells this error from that of an empty database.
func (e renewedError) Renewed() string { return e.cluster }

// Born implements store.Births. From then on, events name the generation that it has read.
func (s *HistoryStore) Born(ctx context.Context) (store.Birth, error) {
	var row birth
	err := s.read(ctx, func(db *gorm.DB) error { return db.Take(&row).Error })
	if err != nil {
		return store.Birth{}, fmt.Errorf("gormstore: bootstrap record: %w", s.unavailable(notFound(err)))
	}
	return s.bornAs(row)
}

// bornAs converts the bootstrap record, and adopts its restores.
func (s *HistoryStore) bornAs(row birth) (store.Birth, error) {
	if err := checkCopyMark(row.Cluster); err != nil {
		return store.Birth{}, fmt.Errorf("gormstore: %w", err)
	}
	if row.Voters == nobody {
		return store.Birth{}, fmt.Errorf("gormstore: bootstrap record: cluster %s waits for its new nodes: %w", row.Cluster, renewedError{store.ErrNotFound, row.Cluster})
	}
	s.restores.Store(&row.Restores)
	b := store.Birth{Cluster: row.Cluster, Created: time.UnixMilli(row.CreatedMs).UTC(), Log: row.LogMs}
	if err := json.Unmarshal([]byte(row.Voters), &b.Voters); err != nil {
		return store.Birth{}, fmt.Errorf("gormstore: bootstrap record: %w", err)
	}
	return b, nil
}

// Renew forgets the cluster's members, so that new nodes bootstrap it from the database, and returns the cluster's id. No former node may
// run again. It works on the schema of any dump, and leaves the rest to Bear.
func (s *HistoryStore) Renew(ctx context.Context, now time.Time) (cluster string, err error) {
	err = s.settle(ctx, func(tx *gorm.DB) error {
		var row birth
		if err := tx.Clauses(clause.Locking{Strength: "UPDATE"}).Take(&row).Error; err != nil {
			return notFound(err)
		}
		if err := checkCopyMark(row.Cluster); err != nil {
			return err
		}
		cluster = row.Cluster
		if row.Voters == nobody { // it was done before
			return nil
		}
		// Nodes of earlier releases start at this log time.
		return tx.Model(&birth{}).Where("one = 1").Updates(map[string]any{"voters": nobody, "log_ms": row.logTime(now)}).Error
	})
	if err != nil {
		return "", fmt.Errorf("gormstore: bootstrap record: %w", err)
	}
	return cluster, nil
}
