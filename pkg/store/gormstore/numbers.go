package gormstore

import "gorm.io/gorm"

// Clients and operators remember numbers that the database counts: those of chat messages, announcements, hands and audit log
// entries. A dump lacks the latest ones, so after a restore or an accepted loss the counters continue above anything that they
// can have reached.

// numbersPerMs is more than any counter uses in a millisecond of log time. Until 2054, numbers stay below the 48 bits that the
// cursor of a hand can hold.
const numbersPerMs = 100

// numberFloor returns the number above which the counters of a generation continue.
func numberFloor(generation uint64) int64 { return int64(generation) * numbersPerMs }

// chatFloor returns the number above which every conversation continues. An operator accepts a loss while nodes run, so that time
// is read from the database.
func (s *ChatStore) chatFloor(tx *gorm.DB) (int64, error) {
	var accepted mark
	err := ignoreNone(tx.Where("name = ?", acceptedMark).Take(&accepted).Error)
	return numberFloor(max(s.history.Restores().Last().Generation, uint64(accepted.Reached))), err
}

// skipLostIDs raises the auto-increment counters to a generation's floor. It inserts and deletes a row with that id, because a
// node's account may not alter tables.
func skipLostIDs(tx *gorm.DB, generation uint64) error {
	id := numberFloor(generation)
	for _, row := range []any{&announcement{ID: id}, &auditEntry{ID: id}, &settlement{ID: id, Hash: make([]byte, 32)}} {
		var taken int64
		if err := tx.Model(row).Where("id = ?", id).Count(&taken).Error; err != nil {
			return err
		}
		if taken > 0 {
			continue
		}
		if err := tx.Create(row).Error; err != nil {
			return err
		}
		if err := tx.Delete(row).Error; err != nil {
			return err
		}
	}
	return nil
}
