package gormstore

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"teahouse/pkg/store"
)

// PackStore records which archives have moved into which packs.
type PackStore struct{ *connection }

// pack is an object in the archive store that holds hand records moved out of the database.
type pack struct {
	ID     int64 `gorm:"primaryKey;autoIncrement"`
	Object []byte
	Size   int64
	Place  string
	MadeMs int64
}

func (p pack) pack() store.Pack {
	return store.Pack{Object: [32]byte(p.Object), Size: p.Size, Place: p.Place, Made: time.UnixMilli(p.MadeMs).UTC()}
}

// Unpacked implements store.Packs.
func (s *PackStore) Unpacked(ctx context.Context, limit int) (hands []store.Unpacked, err error) {
	var rows []settlement
	err = s.read(ctx, func(db *gorm.DB) error {
		var ids []int64
		if err := db.Model(&archive{}).Where("pack = 0").Order("settlement_id").Limit(limit).Pluck("settlement_id", &ids).Error; err != nil || len(ids) == 0 {
			return err
		}
		return db.Select("id", "finished_ms").Where("id IN ?", ids).Order("id").Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: unpacked archives: %w", err)
	}
	for _, r := range rows {
		hands = append(hands, store.Unpacked{ID: uint64(r.ID), Finished: time.UnixMilli(r.FinishedMs).UTC()})
	}
	return hands, nil
}

// Records implements store.Packs.
func (s *PackStore) Records(ctx context.Context, ids []uint64) (map[uint64][]byte, error) {
	var rows []archive
	err := s.read(ctx, func(db *gorm.DB) error {
		return db.Where("settlement_id IN ? AND pack + 0 = 0", signed(ids)).Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: archives: %w", err)
	}
	found := make(map[uint64][]byte, len(rows))
	for _, a := range rows {
		found[uint64(a.SettlementID)] = a.Data
	}
	return found, nil
}

// Packed implements store.Packs.
func (s *PackStore) Packed(ctx context.Context, term uint64, p store.Pack, at []store.InPack) error {
	err := s.write(ctx, func(tx *gorm.DB) error {
		if err := s.fenceTerm(tx, term); err != nil {
			return err
		}
		row := pack{Object: p.Object[:], Size: p.Size, Place: p.Place, MadeMs: p.Made.UnixMilli()}
		if err := tx.Create(&row).Error; err != nil {
			return err
		}
		for some := range slices.Chunk(at, statementRows) {
			ids := make([]int64, len(some))
			for i, a := range some {
				ids[i] = int64(a.ID)
			}
			// "+ 0" disables the index on pack, which would scan all waiting records.
			err := tx.Model(&archive{}).Where("settlement_id IN ? AND pack + 0 = 0", ids).Updates(map[string]any{
				"data": []byte{}, "pack": row.ID,
				"start":  caseOf("settlement_id", some, func(a store.InPack) (int64, any) { return int64(a.ID), a.Start }),
				"length": caseOf("settlement_id", some, func(a store.InPack) (int64, any) { return int64(a.ID), a.Length }),
			}).Error
			if err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return fmt.Errorf("gormstore: pack %x: %w", p.Object, err)
	}
	return nil
}

// Packs implements store.Packs.
func (s *PackStore) Packs(ctx context.Context, after [32]byte, limit int) (list []store.Pack, err error) {
	var rows []struct {
		Pack pack `gorm:"embedded"`
		Used bool
	}
	err = s.read(ctx, func(db *gorm.DB) error {
		// MariaDB may answer EXISTS by reading all archives.
		return db.Table("packs").Select("packs.*, (SELECT 1 FROM archives WHERE pack = packs.id LIMIT 1) IS NOT NULL AS used").
			Where("object > ?", after[:]).Order("object").Limit(limit).Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: packs: %w", err)
	}
	for _, r := range rows {
		p := r.Pack.pack()
		p.Used = r.Used
		list = append(list, p)
	}
	return list, nil
}

// ArchivePlaces returns the distinct Place values of the packs.
func (s *PackStore) ArchivePlaces(ctx context.Context) (places []string, err error) {
	if places, err = s.distinctTexts(ctx, &pack{}, "place"); err != nil {
		return nil, fmt.Errorf("gormstore: places of packs: %w", s.unavailable(err))
	}
	return places, nil
}

// Forget implements store.Packs.
func (s *PackStore) Forget(ctx context.Context, term uint64, object [32]byte) error {
	err := s.write(ctx, func(tx *gorm.DB) error {
		if err := s.fenceTerm(tx, term); err != nil {
			return err
		}
		var row pack
		if err := tx.Where("object = ?", object[:]).Take(&row).Error; err != nil {
			return ignore(err, gorm.ErrRecordNotFound)
		}
		var used []int64
		if err := tx.Model(&archive{}).Where("pack = ?", row.ID).Limit(1).Pluck("settlement_id", &used).Error; err != nil {
			return err
		}
		if len(used) > 0 {
			return errors.New("the pack is still in use")
		}
		return tx.Delete(&row).Error
	})
	if err != nil {
		return fmt.Errorf("gormstore: forget pack %x: %w", object, err)
	}
	return nil
}

func ignore(err, what error) error {
	if errors.Is(err, what) {
		return nil
	}
	return err
}

// packed reads a hand's record from its pack.
func (s *PackStore) packed(ctx context.Context, a archive, p pack) ([]byte, error) {
	if s.cfg.Packed == nil {
		return nil, fmt.Errorf("the record is in the archive store %s, which this process cannot read; check --archive", p.Place)
	}
	return s.cfg.Packed(ctx, p.pack(), store.InPack{ID: uint64(a.SettlementID), Start: int(a.Start), Length: int(a.Length)})
}
