package gormstore

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	mysqldriver "github.com/go-sql-driver/mysql"
	"gorm.io/gorm"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

type object struct {
	ID             int64 `gorm:"primaryKey;autoIncrement"`
	Bucket, Upload int64
	Name           []byte
	Gone, Parts    bool // Gone: removed; Parts: a multipart upload that has not been published
	Size           int64
	Tag            string
	Headers        []byte
	AtMs, EndsMs   int64
}

func (o object) object() (out store.Object, err error) {
	out = store.Object{
		ID: uint64(o.ID), Bucket: uint64(o.Bucket), Upload: uint64(o.Upload), Name: string(o.Name), Size: o.Size, Tag: o.Tag, At: time.UnixMilli(o.AtMs).UTC(), Gone: o.Gone,
	}
	if o.EndsMs != 0 {
		out.Ends = time.UnixMilli(o.EndsMs).UTC()
	}
	if len(o.Headers) > 0 {
		err = json.Unmarshal(o.Headers, &out.Headers)
	}
	return out, err
}

func objectRow(o store.Object) (object, error) {
	row := object{
		ID: int64(o.ID), Bucket: int64(o.Bucket), Upload: int64(o.Upload), Name: []byte(o.Name), Size: o.Size, Tag: o.Tag, Headers: []byte{}, AtMs: o.At.UnixMilli(), EndsMs: ends(o.Ends),
	}
	if len(o.Headers) == 0 {
		return row, nil
	}
	var err error
	row.Headers, err = json.Marshal(o.Headers)
	return row, err
}

func ends(at time.Time) int64 {
	if at.IsZero() {
		return 0
	}
	return at.UnixMilli()
}

type objectPart struct {
	ID     int64 `gorm:"primaryKey;autoIncrement"`
	Object int64
	Number int
	Size   int64
	Sum    []byte
	AtMs   int64
}

type objectPiece struct {
	Object []byte `gorm:"primaryKey"`
	Part   int64
	Number int
	Size   int64
}

// errDuplicate is MySQL's error number for a duplicate key.
const errDuplicate = 1062

func newUpload() int64 { return 1 + rand.Int64N(1<<62) }

// Object implements store.Buckets.
func (s *BucketStore) Object(ctx context.Context, bucket uint64, name string) (store.Object, error) {
	return s.oneObject(ctx, func(db *gorm.DB) *gorm.DB {
		return db.Where("bucket = ? AND upload = 0 AND name = ?", int64(bucket), []byte(name))
	})
}

// OpenedUpload implements store.Buckets.
func (s *BucketStore) OpenedUpload(ctx context.Context, bucket, upload uint64) (store.Object, error) {
	return s.oneObject(ctx, func(db *gorm.DB) *gorm.DB {
		return db.Where("bucket = ? AND upload = ? AND upload > 0 AND parts AND NOT gone", int64(bucket), int64(upload))
	})
}

func (s *BucketStore) oneObject(ctx context.Context, where func(*gorm.DB) *gorm.DB) (store.Object, error) {
	var row object
	err := s.read(ctx, func(db *gorm.DB) error { return where(db).Take(&row).Error })
	if err != nil {
		return store.Object{}, fmt.Errorf("gormstore: object: %w", notFound(err))
	}
	return row.object()
}

// Objects implements store.Buckets.
func (s *BucketStore) Objects(ctx context.Context, bucket uint64, prefix, from string, limit int) ([]store.Object, error) {
	return s.manyObjects(ctx, func(db *gorm.DB) *gorm.DB {
		return named(db.Where("bucket = ? AND upload = 0", int64(bucket)), prefix, from).Order("name").Limit(limit)
	})
}

// OpenedUploads implements store.Buckets.
func (s *BucketStore) OpenedUploads(ctx context.Context, bucket uint64, prefix string, after uint64, limit int) ([]store.Object, error) {
	return s.manyObjects(ctx, func(db *gorm.DB) *gorm.DB {
		return named(db.Where("bucket = ? AND upload > ? AND parts AND NOT gone", int64(bucket), int64(after)), prefix, "").Order("upload").Limit(limit)
	})
}

// EndedObjects implements store.Buckets.
func (s *BucketStore) EndedObjects(ctx context.Context, now time.Time, limit int) ([]store.Object, error) {
	return s.manyObjects(ctx, func(db *gorm.DB) *gorm.DB {
		return db.Where("ends_ms > 0 AND ends_ms <= ? AND (upload = 0 OR gone)", now.UnixMilli()).Order("ends_ms").Limit(limit)
	})
}

// EndedUploads implements store.Buckets.
func (s *BucketStore) EndedUploads(ctx context.Context, now time.Time, limit int) ([]store.Object, error) {
	return s.manyObjects(ctx, func(db *gorm.DB) *gorm.DB {
		return db.Where("ends_ms > 0 AND ends_ms <= ? AND upload <> 0 AND NOT gone", now.UnixMilli()).Order("ends_ms").Limit(limit)
	})
}

func (s *BucketStore) manyObjects(ctx context.Context, where func(*gorm.DB) *gorm.DB) (all []store.Object, err error) {
	var rows []object
	if err := s.read(ctx, func(db *gorm.DB) error { return where(db).Find(&rows).Error }); err != nil {
		return nil, fmt.Errorf("gormstore: objects: %w", err)
	}
	for _, r := range rows {
		o, err := r.object()
		if err != nil {
			return nil, fmt.Errorf("gormstore: object %d: %w", r.ID, err)
		}
		all = append(all, o)
	}
	return all, nil
}

// named restricts a query to names that have prefix and are not below from.
func named(db *gorm.DB, prefix, from string) *gorm.DB {
	if from = max(from, prefix); from != "" {
		db = db.Where("name >= ?", []byte(from))
	}
	if behind := behind(prefix); behind != nil {
		db = db.Where("name < ?", behind)
	}
	return db
}

// behind returns the smallest name above all names with prefix, or nil if there is none.
func behind(prefix string) []byte {
	end := []byte(prefix)
	for bytes.HasSuffix(end, []byte{0xff}) { // TrimRight compares runes, and would also trim U+FFFD and any invalid byte
		end = end[:len(end)-1]
	}
	if len(end) == 0 {
		return nil
	}
	end[len(end)-1]++
	return end
}

// OpenUpload implements store.Buckets.
func (s *BucketStore) OpenUpload(ctx context.Context, o store.Object) (store.Object, error) {
	row, err := objectRow(o)
	if err == nil {
		row.Parts = true
		err = s.write(ctx, func(tx *gorm.DB) error {
			row.ID, row.Upload = 0, newUpload()
			return tx.Create(&row).Error
		})
	}
	if err != nil {
		return o, fmt.Errorf("gormstore: upload: %w", err)
	}
	return row.object()
}

// OpenWithin implements store.Buckets.
func (s *BucketStore) OpenWithin(ctx context.Context, o store.Object, most store.Allowance) (store.Object, error) {
	row, err := objectRow(o)
	if err != nil {
		return o, err
	}
	err = s.write(ctx, func(tx *gorm.DB) error {
		var in bucket // locked, so that concurrent uploads count each other
		if err := s.held(tx).Where("id = ?", row.Bucket).Take(&in).Error; err != nil {
			return err
		}
		if in.Quota > 0 && in.Used+o.Size > in.Quota {
			return store.ErrQuota
		}
		if err := checkAllowance(tx, row, most); err != nil {
			return err
		}
		row.ID, row.Upload = 0, newUpload()
		return tx.Create(&row).Error
	})
	if err != nil {
		return o, fmt.Errorf("gormstore: upload: %w", notFound(err))
	}
	return row.object()
}

// refuseLateClip returns store.ErrNotFound for a clip whose uploader's account was deleted during the upload.
func (s *BucketStore) refuseLateClip(tx *gorm.DB, o store.Object) error {
	owner, _, _ := strings.Cut(o.Name, "-")
	player, err := strconv.ParseUint(owner, 10, 64)
	if err != nil {
		return nil // not a clip's name
	}
	var clips int64
	if err := tx.Model(&bucket{}).Where("id = ? AND name = ?", int64(o.Bucket), store.ClipsBucket).Count(&clips).Error; err != nil || clips == 0 {
		return err
	}
	deleted, err := s.anyDeleted(tx, game.PlayerID(player))
	if deleted {
		return store.ErrNotFound
	}
	return err
}

// endClips expires all of a player's clips.
func endClips(tx *gorm.DB, player game.PlayerID) error {
	var in []int64
	if err := tx.Model(&bucket{}).Where("name = ?", store.ClipsBucket).Pluck("id", &in).Error; err != nil || len(in) == 0 {
		return err
	}
	return named(tx.Model(&object{}).Where("bucket = ? AND upload = 0", in[0]), store.ClipsOf(player), "").Update("ends_ms", 1).Error
}

// Reserve implements store.Buckets.
func (s *BucketStore) Reserve(ctx context.Context, o store.Object, p store.Part, piece store.Piece) (store.Object, store.Part, error) {
	row, err := objectRow(o)
	if err != nil {
		return o, p, err
	}
	var partID int64
	err = s.write(ctx, func(tx *gorm.DB) error {
		if o.ID == 0 {
			row.ID, row.Upload = 0, newUpload()
			if err := tx.Create(&row).Error; err != nil {
				return err
			}
		} else if err := s.uploading(tx, row.ID); err != nil {
			return err
		} else if err := tx.Model(&row).Update("ends_ms", row.EndsMs).Error; err != nil {
			return err
		}
		part := objectPart{ID: int64(p.ID), Object: row.ID, Number: p.Number, Sum: []byte{}, AtMs: p.At.UnixMilli()}
		if p.ID == 0 {
			if err := tx.Create(&part).Error; err != nil {
				return err
			}
		}
		partID = part.ID
		if err := tx.Create(&objectPiece{piece.Object[:], part.ID, piece.Number, piece.Size}).Error; err != nil {
			return err
		}
		// Update the bucket last, because all uploads to it contend for this row.
		room := tx.Model(&bucket{}).Where("id = ? AND (quota = 0 OR used + ? <= quota)", row.Bucket, piece.Size).Update("used", gorm.Expr("used + ?", piece.Size))
		if room.Error == nil && room.RowsAffected == 0 {
			return store.ErrQuota
		}
		return room.Error
	})
	if err != nil {
		return o, p, fmt.Errorf("gormstore: reserve: %w", notFound(err))
	}
	o.ID, o.Upload, p.Object, p.ID = uint64(row.ID), uint64(row.Upload), uint64(row.ID), uint64(partID)
	return o, p, nil
}

// uploading locks an upload in progress. It fails if the object is published or deleted.
func (s *BucketStore) uploading(tx *gorm.DB, id int64) error {
	return s.held(tx).Where("id = ? AND upload > 0 AND NOT gone", id).Take(&object{}).Error
}

// RenewUpload implements store.Buckets.
func (s *BucketStore) RenewUpload(ctx context.Context, id uint64, ends time.Time) error {
	err := s.write(ctx, func(tx *gorm.DB) error {
		return tx.Model(&object{}).Where("id = ? AND upload > 0 AND NOT gone", int64(id)).Update("ends_ms", ends.UnixMilli()).Error
	})
	if err != nil {
		return fmt.Errorf("gormstore: upload %d: %w", id, err)
	}
	return nil
}

// FinishPart implements store.Buckets.
func (s *BucketStore) FinishPart(ctx context.Context, into store.Object, p store.Part, gone time.Time) error {
	from, to := int64(p.Object), int64(into.ID)
	err := s.write(ctx, func(tx *gorm.DB) error {
		for _, id := range []int64{to, from} {
			if err := s.uploading(tx, id); err != nil {
				return err
			}
		}
		var old []int64
		if err := tx.Model(&objectPart{}).Where("object = ? AND number = ? AND sum <> ?", to, p.Number, []byte{}).Pluck("id", &old).Error; err != nil {
			return err
		}
		if err := tx.Model(&objectPart{ID: int64(p.ID)}).Updates(map[string]any{"object": to, "size": p.Size, "sum": p.Sum, "at_ms": p.At.UnixMilli()}).Error; err != nil {
			return err
		}
		if err := tx.Delete(&object{ID: from}).Error; err != nil {
			return err
		}
		if err := tx.Model(&object{ID: to}).Update("ends_ms", ends(into.Ends)).Error; err != nil {
			return err
		}
		return discardParts(tx, to, old, gone)
	})
	if err != nil {
		return fmt.Errorf("gormstore: part %d: %w", p.Number, notFound(err))
	}
	return nil
}

// discardParts discards parts of an object by moving them to a new, deleted object that expires at gone.
func discardParts(tx *gorm.DB, of int64, parts []int64, gone time.Time) error {
	if len(parts) == 0 {
		return nil
	}
	var whose object
	if err := tx.Where("id = ?", of).Take(&whose).Error; err != nil {
		return err
	}
	rest := object{Bucket: whose.Bucket, Upload: newUpload(), Name: whose.Name, Gone: true, Headers: []byte{}, AtMs: whose.AtMs, EndsMs: gone.UnixMilli()}
	if err := tx.Create(&rest).Error; err != nil {
		return err
	}
	if err := tx.Model(&objectPart{}).Where("id IN ?", parts).Update("object", rest.ID).Error; err != nil {
		return err
	}
	return refund(tx, rest.ID)
}

// Parts implements store.Buckets.
func (s *BucketStore) Parts(ctx context.Context, of uint64) (all []store.Part, err error) {
	var rows []objectPart
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Where("object = ? AND sum <> ?", int64(of), []byte{}).Order("number").Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: parts: %w", err)
	}
	for _, r := range rows {
		all = append(all, store.Part{ID: uint64(r.ID), Object: of, Number: r.Number, Size: r.Size, Sum: r.Sum, At: time.UnixMilli(r.AtMs).UTC()})
	}
	return all, nil
}

// Publish implements store.Buckets.
func (s *BucketStore) Publish(ctx context.Context, o store.Object, parts []uint64, gone time.Time) error {
	return s.publishObject(ctx, o, parts, gone, nil)
}

// PublishOver is Publish if the name still belongs to the object with the ID previous (0 = to none). Otherwise it returns store.ErrReplaced.
func (s *BucketStore) PublishOver(ctx context.Context, o store.Object, parts []uint64, gone time.Time, previous uint64) error {
	return s.publishObject(ctx, o, parts, gone, &previous)
}

func (s *BucketStore) publishObject(ctx context.Context, o store.Object, parts []uint64, gone time.Time, previous *uint64) error {
	row, err := objectRow(o)
	if err != nil {
		return err
	}
	publish := func(tx *gorm.DB) error {
		if err := s.refuseLateClip(tx, o); err != nil {
			return err
		}
		if err := s.uploading(tx, row.ID); err != nil {
			return err
		}
		var all []int64
		if err := tx.Model(&objectPart{}).Where("object = ?", row.ID).Pluck("id", &all).Error; err != nil {
			return err
		}
		wanted := make(map[int64]bool, len(parts))
		for _, id := range parts {
			wanted[int64(id)] = true
		}
		left := slices.DeleteFunc(slices.Clone(all), func(id int64) bool { return wanted[id] })
		if len(all)-len(left) != len(wanted) {
			return store.ErrNotFound
		}
		if err := discardParts(tx, row.ID, left, gone); err != nil {
			return err
		}
		if previous != nil && *previous != 0 {
			if err := removeCurrent(tx, *previous, gone); err != nil {
				return err
			}
		}
		var before []int64
		if err := tx.Model(&object{}).Where("bucket = ? AND upload = 0 AND name = ?", row.Bucket, row.Name).Pluck("id", &before).Error; err != nil {
			return err
		}
		if previous != nil && len(before) > 0 {
			return store.ErrReplaced
		}
		for _, id := range before {
			if err := remove(tx, object{ID: id}, gone).Error; err != nil {
				return err
			}
		}
		return tx.Model(&object{ID: row.ID}).Updates(map[string]any{
			"upload": 0, "parts": false, "size": row.Size, "tag": row.Tag, "headers": row.Headers, "at_ms": row.AtMs, "ends_ms": row.EndsMs,
		}).Error
	}
	for try := 1; ; try++ {
		err = s.write(ctx, publish)
		if e, ok := errors.AsType[*mysqldriver.MySQLError](err); !ok || e.Number != errDuplicate || try == maxTries {
			break // otherwise a concurrent request just took the name, and the retry will find its object
		}
	}
	if err != nil {
		return fmt.Errorf("gormstore: object %d: %w", o.ID, notFound(err))
	}
	return nil
}

func remove(tx *gorm.DB, o object, gone time.Time) *gorm.DB {
	return tx.Model(&object{}).Where("id = ? AND upload = ? AND NOT gone", o.ID, o.Upload).Updates(map[string]any{"upload": newUpload(), "gone": true, "ends_ms": gone.UnixMilli()})
}

func removeCurrent(tx *gorm.DB, id uint64, gone time.Time) error {
	done := remove(tx, object{ID: int64(id)}, gone)
	if done.Error == nil && done.RowsAffected == 0 {
		return store.ErrReplaced
	}
	return done.Error
}

// RemoveCurrent is Remove for a published object. It returns store.ErrReplaced if another request has replaced or deleted the object.
func (s *BucketStore) RemoveCurrent(ctx context.Context, id uint64, gone time.Time) error {
	if err := s.write(ctx, func(tx *gorm.DB) error { return removeCurrent(tx, id, gone) }); err != nil {
		return fmt.Errorf("gormstore: object %d: %w", id, err)
	}
	return nil
}

// Remove implements store.Buckets.
func (s *BucketStore) Remove(ctx context.Context, o store.Object, gone time.Time) error {
	row := object{ID: int64(o.ID), Upload: int64(o.Upload)}
	err := s.write(ctx, func(tx *gorm.DB) error {
		done := remove(tx, row, gone)
		if done.Error != nil || done.RowsAffected == 0 || row.Upload == 0 {
			return done.Error
		}
		return refund(tx, row.ID)
	})
	if err != nil {
		return fmt.Errorf("gormstore: object %d: %w", o.ID, err)
	}
	return nil
}

// Pieces implements store.Buckets.
func (s *BucketStore) Pieces(ctx context.Context, of uint64) (all []store.Piece, err error) {
	return s.piecesWhere(ctx, "object", of)
}

// PartPieces lists the pieces of one part in their order.
func (s *BucketStore) PartPieces(ctx context.Context, part uint64) ([]store.Piece, error) {
	return s.piecesWhere(ctx, "id", part)
}

// piecesWhere lists the pieces of the parts that have a value in a column of object_parts.
func (s *BucketStore) piecesWhere(ctx context.Context, column string, of uint64) (all []store.Piece, err error) {
	var rows []objectPiece
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Select("object_pieces.*").Joins("JOIN object_parts ON object_parts.id = part").Where("object_parts."+column+" = ?", int64(of)).
			Order("object_parts.number, object_parts.id, object_pieces.number").Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: pieces of parts with %s %d: %w", column, of, err)
	}
	for _, r := range rows {
		all = append(all, store.Piece{Object: [32]byte(r.Object), Number: r.Number, Size: r.Size})
	}
	return all, nil
}

// ForgetPieces implements store.Buckets.
func (s *BucketStore) ForgetPieces(ctx context.Context, of uint64, pieces []store.Piece) error {
	size, names := int64(0), make([][]byte, 0, len(pieces))
	for _, p := range pieces {
		size += p.Size
		names = append(names, p.Object[:])
	}
	err := s.write(ctx, func(tx *gorm.DB) error {
		var row object
		if err := tx.Where("id = ? AND gone", int64(of)).Take(&row).Error; err != nil {
			return err
		}
		if len(names) > 0 {
			done := tx.Where("object IN ?", names).Delete(&objectPiece{})
			if done.Error != nil {
				return done.Error
			}
			if done.RowsAffected != int64(len(names)) { // a concurrent call got some of them; do not subtract their size twice
				return store.ErrReplaced
			}
		}
		var left []int64
		err := tx.Model(&objectPiece{}).Joins("JOIN object_parts ON object_parts.id = part").Where("object_parts.object = ?", row.ID).Limit(1).Pluck("part", &left).Error
		if err == nil && len(left) == 0 {
			err = tx.Where("object = ?", row.ID).Delete(&objectPart{}).Error
			if err == nil {
				err = tx.Delete(&row).Error
			}
		}
		if err != nil {
			return err
		}
		return tx.Model(&bucket{}).Where("id = ?", row.Bucket).Update("used", gorm.Expr("used - ?", size)).Error
	})
	if err != nil {
		return fmt.Errorf("gormstore: pieces of object %d: %w", of, notFound(err))
	}
	return nil
}

// KnownPieces implements store.Buckets.
func (s *BucketStore) KnownPieces(ctx context.Context, after [32]byte, limit int) (pieces []store.Piece, kept []bool, err error) {
	var rows []struct {
		Object []byte
		Size   int64
		Kept   bool
	}
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Model(&objectPiece{}).Select("object_pieces.object, object_pieces.size, NOT objects.gone AND (objects.upload = 0 OR object_parts.sum <> ?) AS kept", []byte{}).
			Joins("JOIN object_parts ON object_parts.id = part").Joins("JOIN objects ON objects.id = object_parts.object").
			Where("object_pieces.object > ?", after[:]).Order("object_pieces.object").Limit(limit).Find(&rows).Error
	})
	if err != nil {
		return nil, nil, fmt.Errorf("gormstore: pieces: %w", err)
	}
	for _, r := range rows {
		pieces, kept = append(pieces, store.Piece{Object: [32]byte(r.Object), Size: r.Size}), append(kept, r.Kept)
	}
	return pieces, kept, nil
}
