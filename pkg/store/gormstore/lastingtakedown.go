package gormstore

import (
	"errors"

	"gorm.io/gorm/clause"

	"teahouse/pkg/store"
)

// carryRemovals deletes the messages and announcements that a moderator has taken down. It copies their records, so that another restore
// finds them too.
func (c *carrier) carryRemovals() error {
	return inBatches(c.from.Where("name > ? AND name < ?", takedownPrefix, pastPrefix(takedownPrefix)), func(marks []mark) error {
		for _, m := range marks {
			t, err := takedownOf(m)
			if err != nil {
				return reading(err)
			}
			added := c.to.Clauses(clause.OnConflict{DoNothing: true}).Create(&m)
			if added.Error != nil {
				return added.Error
			}
			if added.RowsAffected == 0 || t.Kind == store.NameTakenDown {
				continue
			}
			if err := c.remove(t); err != nil {
				return err
			}
			c.takedowns++
		}
		return nil
	})
}

// remove deletes the content of a takedown. The backup may be the newer database, so later content stays.
func (c *carrier) remove(t store.Takedown) error {
	earlier := c.to.Where("at_ms <= ?", t.At.UnixMilli())
	switch t.Kind {
	case store.MessagesTakenDown:
		return earlier.Where("player = ? AND high <= 0", int64(t.ID)).Delete(&chatLine{}).Error
	case store.LobbyMessageTakenDown:
		return earlier.Where("low = 0 AND high = 0 AND number = ?", int64(t.ID)).Delete(&chatLine{}).Error
	case store.AnnouncementTakenDown:
		return earlier.Where("id = ?", int64(t.ID)).Delete(&announcement{}).Error
	}
	return nil
}

// carryNames withdraws the names that a moderator has taken down.
func (c *carrier) carryNames() error {
	return inBatches(c.from, func(rows []replacedName) error {
		for _, theirs := range rows {
			var ours replacedName
			if err := ignoreNone(c.to.Where("player = ?", theirs.Player).Take(&ours).Error); err != nil {
				return err
			}
			mayBeOlder := ours.Player != 0 && c.knownMs != allKnown
			if ours == theirs || mayBeOlder {
				continue
			}
			if err := c.carryName(theirs); err != nil {
				return err
			}
		}
		return nil
	})
}

func (c *carrier) carryName(r replacedName) error {
	var erased int64
	if err := c.to.Model(&erasure{}).Where("player = ?", r.Player).Count(&erased).Error; err != nil || erased > 0 {
		return err
	}
	var theirs, ours account
	var keys []string
	err := errors.Join(
		ignoreNone(c.from.Where("player = ?", r.Player).Take(&theirs).Error),
		c.from.Model(&name{}).Where("player = ? AND until_ms = ?", r.Player, int64(withdrawnName)).Pluck("name_key", &keys).Error,
	)
	if err != nil {
		return reading(err)
	}
	c.takedowns++
	err = errors.Join(withdrawName(c.to, r, keys), ignoreNone(c.to.Where("player = ?", r.Player).Take(&ours).Error))
	if err != nil || ours.Player == 0 {
		return err
	}
	ours.Name = r.Name
	if theirs.Player != 0 {
		switch err := c.accounts.takeKeys(c.to, theirs.value(), theirs.RenamedMs); {
		case err == nil:
			ours.Name, ours.NameKey, ours.LookKey = theirs.Name, theirs.NameKey, theirs.LookKey
		case !errors.Is(err, store.ErrNameTaken): // otherwise the account logs in with its name in the backup
			return err
		}
	}
	return errors.Join(c.to.Save(&ours).Error, renamePlayer(c.to, ours.Player, ours.Name))
}
