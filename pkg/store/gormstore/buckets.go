package gormstore

import (
	"context"
	"database/sql"
	"fmt"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/store"
)

// BucketStore has the buckets, their keys, and the names and pieces of their objects.
type BucketStore struct{ *connection }

type bucket struct {
	ID                          int64 `gorm:"primaryKey;autoIncrement"`
	Name, Owner                 string
	Quota, KeepMs, Used, MadeMs int64
	CORS                        sql.NullString `gorm:"column:cors"`
}

func (b bucket) bucket() store.Bucket {
	return store.Bucket{
		ID: uint64(b.ID), Name: b.Name, Owner: b.Owner, Quota: b.Quota, Keep: time.Duration(b.KeepMs) * time.Millisecond, Used: b.Used, Made: time.UnixMilli(b.MadeMs).UTC(),
		CORS: b.CORS.String,
	}
}

type bucketKey struct {
	Access        string `gorm:"primaryKey"`
	Secret, Owner string
	ReadsOnly     bool
	MadeMs        int64
}

func (k bucketKey) key() store.BucketKey {
	return store.BucketKey{Access: k.Access, Secret: k.Secret, Owner: k.Owner, ReadsOnly: k.ReadsOnly, Made: time.UnixMilli(k.MadeMs).UTC()}
}

// Buckets implements store.Buckets.
func (s *BucketStore) Buckets(ctx context.Context) (all []store.Bucket, err error) {
	rows, err := readAll(ctx, s, "name", func(b bucket) string { return b.Name })
	if err != nil {
		return nil, fmt.Errorf("gormstore: buckets: %w", err)
	}
	for _, r := range rows {
		all = append(all, r.bucket())
	}
	return all, nil
}

// readAll reads a table in pages, in the order of a unique column.
func readAll[Row any](ctx context.Context, s *BucketStore, column string, key func(Row) string) (all []Row, err error) {
	const pageRows = 1000
	for after := ""; ; after = key(all[len(all)-1]) {
		var rows []Row
		err := s.read(ctx, func(db *gorm.DB) error {
			return db.Where(column+" > ?", after).Order(column).Limit(pageRows).Find(&rows).Error
		})
		all = append(all, rows...)
		if err != nil || len(rows) < pageRows {
			return all, err
		}
	}
}

// ChangeBucket implements store.Buckets.
func (s *BucketStore) ChangeBucket(ctx context.Context, initial store.Bucket, change store.BucketChange) error {
	b := change.Apply(initial)
	row := bucket{Name: b.Name, Owner: b.Owner, Quota: b.Quota, KeepMs: b.Keep.Milliseconds(), MadeMs: b.Made.UnixMilli()}
	changed := []string{"name"} // the statement needs a column even if nothing is given
	if change.Owner != nil {
		changed = append(changed, "owner")
	}
	if change.Quota != nil {
		changed = append(changed, "quota")
	}
	if change.Keep != nil {
		changed = append(changed, "keep_ms")
	}
	err := s.write(ctx, func(tx *gorm.DB) error {
		row.ID = 0
		return tx.Omit("cors").Clauses(clause.OnConflict{Columns: []clause.Column{{Name: "name"}}, DoUpdates: clause.AssignmentColumns(changed)}).Create(&row).Error
	})
	if err != nil {
		return fmt.Errorf("gormstore: bucket %q: %w", b.Name, err)
	}
	return nil
}

// SetBucketCORS replaces a bucket's CORS configuration; "" removes it.
func (s *BucketStore) SetBucketCORS(ctx context.Context, id uint64, document string) error {
	err := s.write(ctx, func(tx *gorm.DB) error {
		return tx.Model(&bucket{}).Where("id = ?", int64(id)).Update("cors", document).Error
	})
	if err != nil {
		return fmt.Errorf("gormstore: CORS configuration of bucket %d: %w", id, err)
	}
	return nil
}

// DropBucket implements store.Buckets.
func (s *BucketStore) DropBucket(ctx context.Context, name string) error {
	err := s.write(ctx, func(tx *gorm.DB) error {
		var row bucket
		if err := s.held(tx).Where("name = ?", asciiKey(name)).Take(&row).Error; err != nil {
			return err
		}
		var one []int64
		if err := tx.Model(&object{}).Where("bucket = ?", row.ID).Limit(1).Pluck("id", &one).Error; err != nil {
			return err
		}
		if len(one) > 0 {
			return store.ErrNotEmpty
		}
		return tx.Delete(&row).Error
	})
	if err != nil {
		return fmt.Errorf("gormstore: bucket %q: %w", name, notFound(err))
	}
	return nil
}

// held makes a query lock its rows until the transaction ends (SELECT ... FOR UPDATE).
func (s *connection) held(tx *gorm.DB) *gorm.DB {
	if s.dialect.rowLocks {
		return tx.Clauses(clause.Locking{Strength: clause.LockingStrengthUpdate})
	}
	return tx
}

// BucketKeys implements store.Buckets.
func (s *BucketStore) BucketKeys(ctx context.Context) (all []store.BucketKey, err error) {
	rows, err := readAll(ctx, s, "access", func(k bucketKey) string { return k.Access })
	if err != nil {
		return nil, fmt.Errorf("gormstore: access keys: %w", err)
	}
	for _, r := range rows {
		all = append(all, r.key())
	}
	return all, nil
}

// AddBucketKey implements store.Buckets.
func (s *BucketStore) AddBucketKey(ctx context.Context, k store.BucketKey) error {
	row := bucketKey{k.Access, k.Secret, k.Owner, k.ReadsOnly, k.Made.UnixMilli()}
	if err := s.write(ctx, func(tx *gorm.DB) error { return tx.Create(&row).Error }); err != nil {
		return fmt.Errorf("gormstore: access key: %w", err)
	}
	return nil
}

// DropBucketKey implements store.Buckets.
func (s *BucketStore) DropBucketKey(ctx context.Context, access string) error {
	err := s.write(ctx, func(tx *gorm.DB) error {
		done := tx.Where("access = ?", asciiKey(access)).Delete(&bucketKey{})
		if done.Error == nil && done.RowsAffected == 0 {
			return store.ErrNotFound
		}
		return done.Error
	})
	if err != nil {
		return fmt.Errorf("gormstore: access key: %w", err)
	}
	return nil
}
