package gormstore

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"maps"
	"math"
	"reflect"
	"slices"
	"strings"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"
	gormlogger "gorm.io/gorm/logger"
)

// The lasting changes are those that a restore must not undo, because they take access or content away: deletions, bans, takedowns, password
// changes and revocations. A restore carries them over from the database that it replaces.

// lastingBatch is how many rows of the replaced database are compared at a time.
const lastingBatch = 500

// allKnown is the carrier.knownMs of a replaced database that has gone through everything in the backup.
const allKnown = math.MaxInt64

// unreadable is a failure to read the replaced database. It does not stop a restore, because damage is a reason for one.
type unreadable struct{ error }

func reading(err error) error {
	if err == nil {
		return nil
	}
	return unreadable{err}
}

// carrier copies the lasting changes from a replaced database into a restored one.
type carrier struct {
	from, to *gorm.DB
	accounts *AccountStore // of to

	// knownMs is the time up to which from shares the backup's history. from need not be the newer one: it may itself come from an
	// older backup. So the absence of a row from it means something only up to this time.
	knownMs int64

	deletions, bans, lifted, mutes, passwords, revocations, takedowns int64
}

// carryLasting applies the lasting changes in a SQLite file to a backup of cluster, which has the current schema and is not yet renewed.
// It returns a report for the operator.
func (s *Store) carryLasting(ctx context.Context, file, cluster string) (report string, err error) {
	replaced := &Saved{File: file}
	opened := false
	err = replaced.query(func(db *sql.DB) error {
		from, err := gorm.Open(sqliteDialector{db}, &gorm.Config{Logger: gormlogger.Discard})
		if err != nil {
			return err
		}
		opened = true
		return s.db.WithContext(ctx).Transaction(func(tx *gorm.DB) error {
			c := &carrier{from: from.WithContext(ctx), to: tx, accounts: s.Accounts}
			report, err = c.run(cluster)
			return err
		})
	})
	_, damaged := errors.AsType[unreadable](err)
	if damaged || !opened {
		report = fmt.Sprintf("NOT carried over: the deletions, bans, takedowns, password changes and revocations since the backup, "+
			"because the replaced database cannot be read: %v\n", err)
		err = nil
	}
	return report, cmp.Or(ctx.Err(), err)
}

func (c *carrier) run(cluster string) (string, error) {
	var theirs, ours birth
	if err := c.from.Take(&theirs).Error; err != nil {
		return "", reading(err)
	}
	if err := c.to.Take(&ours).Error; err != nil {
		return "", err
	}
	if theirs.Cluster != cluster || theirs.foundedAfter(ours) || ours.foundedAfter(theirs) { // its player ids stand for other people
		return "carried nothing over, because the replaced database is of another cluster or installation\n", nil
	}
	if err := c.findKnown(theirs, ours); err != nil {
		return "", err
	}
	var report strings.Builder
	for _, step := range []struct {
		what  string
		carry func() error
	}{
		{"deletions", c.carryDeletions}, // first, so that nothing is carried over for a deleted account
		{"bans", c.carryBans},
		{"mutes", c.carryMutes},
		{"password changes", c.carryCredentials},
		{"revoked logins", c.carryRevocations},
		{"revoked certificates", func() error { return c.raiseMarks(certificateMark) }},
		{"withdrawn token keys", func() error { return c.raiseMarks(TokenKeyMarks) }},
		{"revoked join tokens", func() error { return c.raiseMarks(joinLimitMarks) }},
		{"revoked S3 keys", func() error { return c.dropRevoked(&bucketKey{}, "access", "made_ms") }},
		{"disabled replay links", func() error { return c.dropRevoked(&link{}, "token", "at_ms") }},
		{"removed names", c.carryNames},
		{"removed messages", c.carryRemovals},
	} {
		err := step.carry()
		if _, damaged := errors.AsType[unreadable](err); damaged {
			fmt.Fprintf(&report, "NOT carried over: some or all %s, because the replaced database cannot be read: %v\n", step.what, err)
		} else if err != nil {
			return "", fmt.Errorf("cannot carry over %s: %w", step.what, err)
		}
	}
	fmt.Fprintf(&report, "carried over from the replaced database: %s, %s, %s, %s, %s, %s and %s\n",
		counted(c.deletions, "deletion"), counted(c.bans, "ban"), counted(c.lifted, "lifted ban"), counted(c.mutes, "mute"), counted(c.takedowns, "takedown"),
		counted(c.passwords, "password change"), counted(c.revocations, "revocation"))
	return report.String(), nil
}

func counted(n int64, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return fmt.Sprint(n, " ", noun)
}

// foundedAfter reports whether b began with an empty database, at a time when the cluster of other existed already.
func (b birth) foundedAfter(other birth) bool {
	existedMs := other.CreatedMs
	if len(other.Restores) > 0 {
		existedMs = other.Restores[0].To.UnixMilli()
	}
	return b.LogMs == 0 && b.CreatedMs > existedMs
}

// findKnown sets knownMs. Two databases share their history up to the first restore that only one of them has gone through.
func (c *carrier) findKnown(theirs, ours birth) error {
	shared := 0
	for shared < min(len(theirs.Restores), len(ours.Restores)) && theirs.Restores[shared].Generation == ours.Restores[shared].Generation {
		shared++
	}
	them, err := progressOf(c.from)
	if err != nil { // knownMs stays 0, and the steps report the damage
		return nil
	}
	us, err := progressOf(c.to)
	if err != nil || them.AcceptedMs > us.AcceptedMs { // the replaced database has lost unknown writes
		return err
	}
	knownMs, neededMs := them.WrittenMs, us.WrittenMs
	if shared < len(theirs.Restores) {
		knownMs = theirs.Restores[shared].To.UnixMilli()
		neededMs, err = newestChange(c.to)
	}
	switch {
	case shared < len(ours.Restores):
		c.knownMs = min(knownMs, ours.Restores[shared].To.UnixMilli())
	case knownMs < neededMs:
		c.knownMs = knownMs
	default:
		c.knownMs = allKnown
	}
	return err
}

// progress has the Unix times of a database's newest stamp, and of its last accepted loss. 0 = it has none.
type progress struct{ WrittenMs, AcceptedMs int64 }

func progressOf(db *gorm.DB) (p progress, err error) {
	err = db.Raw("SELECT (SELECT COALESCE(MAX(reached), 0) FROM marks WHERE name > ? AND name < ?) AS written_ms, "+
		"(SELECT COALESCE(MAX(reached), 0) FROM marks WHERE name = ?) AS accepted_ms", stampPrefix, pastPrefix(stampPrefix), acceptedMark).Scan(&p).Error
	return p, err
}

// inBatches calls f with all rows that a query finds in the replaced database, or with those before the first that is unreadable.
func inBatches[Row any](query *gorm.DB, f func([]Row) error) error {
	rows, err := query.Model(new(Row)).Rows()
	if err != nil {
		return reading(err)
	}
	defer rows.Close()
	var damage error
	for more := true; more; {
		var batch []Row
		for len(batch) < lastingBatch && rows.Next() {
			var row Row
			if err := query.ScanRows(rows, &row); err != nil {
				damage = err
				continue
			}
			batch = append(batch, row)
		}
		more = len(batch) == lastingBatch
		if len(batch) == 0 {
			break
		}
		if err := f(batch); err != nil {
			return err
		}
	}
	return reading(cmp.Or(damage, rows.Err()))
}

// carryDeletions also deletes the players that the backup knows only as guests, or not at all. Their logins would continue as guests.
func (c *carrier) carryDeletions() error {
	return inBatches(c.from, func(erased []erasure) error {
		var ids, known []int64
		for _, e := range erased {
			ids = append(ids, e.Player)
		}
		if err := c.to.Model(&erasure{}).Where("player IN ?", ids).Pluck("player", &known).Error; err != nil {
			return err
		}
		for _, e := range erased {
			if slices.Contains(known, e.Player) {
				continue
			}
			if err := c.accounts.remove(c.to, e.Player, e.Name); err != nil {
				return err
			}
			c.deletions++
		}
		return nil
	})
}

// bansInForce returns the bans by player. A bot that is banned only with its owner has none.
func bansInForce(db *gorm.DB) (map[int64]ban, error) {
	var rows []ban
	err := db.Raw("SELECT player, name, until_ms FROM bans WHERE guest = ? UNION ALL "+
		"SELECT a.player, a.name, COALESCE(b.until_ms, ?) FROM accounts a LEFT JOIN bans b ON b.player = a.player "+
		"WHERE a.banned = ? AND (a.owner = 0 OR b.player IS NOT NULL)", true, int64(forGood), true).Scan(&rows).Error
	all := make(map[int64]ban, len(rows))
	for _, b := range rows {
		all[b.Player] = b
	}
	return all, err
}

func (c *carrier) carryBans() error {
	theirs, err := bansInForce(c.from)
	if err != nil {
		return reading(err)
	}
	ours, err := bansInForce(c.to)
	if err != nil {
		return err
	}
	for _, player := range slices.Sorted(maps.Keys(ours)) {
		if _, stays := theirs[player]; stays || c.knownMs != allKnown {
			continue
		}
		if err := errors.Join(c.to.Where("player = ?", player).Delete(&ban{}).Error, c.setBanned(player, false, unbanMark)); err != nil {
			return err
		}
		c.lifted++
	}
	for _, player := range slices.Sorted(maps.Keys(theirs)) {
		b, untilMs := theirs[player], ours[player].UntilMs
		isShorter := b.UntilMs < untilMs
		if b.UntilMs == untilMs || isShorter && c.knownMs != allKnown {
			continue
		}
		var accounts int64
		if err := c.to.Model(&account{}).Where("player = ?", player).Count(&accounts).Error; err != nil {
			return err
		}
		b.Guest = accounts == 0 // the login of an account that is newer than the backup continues as a guest's
		if err := errors.Join(upsert(c.to, []ban{b}), c.setBanned(player, true, banMark)); err != nil {
			return err
		}
		c.bans++
	}
	return nil
}

// setBanned changes a player's account and bots, if there are any, and has the leaderboards updated.
func (c *carrier) setBanned(player int64, banned bool, mark int64) error {
	if err := c.to.Model(&account{}).Where("player = ? OR owner = ?", player, player).Update("banned", banned).Error; err != nil {
		return err
	}
	return markWithBots(c.to, player, mark)
}

func (c *carrier) carryMutes() error {
	return inBatches(c.from, func(mutes []mute) error {
		for _, m := range mutes {
			var ours mute
			if err := ignoreNone(c.to.Where("player = ?", m.Player).Take(&ours).Error); err != nil {
				return err
			}
			if m.UntilMs <= ours.UntilMs {
				continue
			}
			if err := upsert(c.to, []mute{m}); err != nil {
				return err
			}
			c.mutes++
		}
		return nil
	})
}

// carryCredentials gives each account its newer password, bot key and recovery codes. The list of logins goes with them, so that
// the login which has changed a password stays valid.
func (c *carrier) carryCredentials() error {
	return inBatches(c.from, func(batch []account) error {
		replaced := make(map[int64]account, len(batch))
		for _, a := range batch {
			replaced[a.Player] = a
		}
		var restored []account
		if err := c.to.Where("player IN ?", slices.Collect(maps.Keys(replaced))).Find(&restored).Error; err != nil {
			return err
		}
		for _, ours := range restored {
			theirs, next := replaced[ours.Player], ours
			next.Password, next.Codes, next.ResetCode, next.RevokedMs = theirs.Password, theirs.Codes, theirs.ResetCode, theirs.RevokedMs
			isNewer := theirs.RevokedMs > ours.RevokedMs // every change of a password raises it
			isAsNew := theirs.RevokedMs == ours.RevokedMs && c.knownMs == allKnown
			if !isNewer && !isAsNew || reflect.DeepEqual(next, ours) {
				continue
			}
			next.Logins = theirs.Logins
			if err := c.to.Save(&next).Error; err != nil {
				return err
			}
			if next.Password != ours.Password {
				c.passwords++
			}
		}
		return nil
	})
}

func (c *carrier) carryRevocations() error {
	return inBatches(c.from, func(rows []revocation) error {
		added := c.to.Clauses(clause.OnConflict{DoNothing: true}).Create(&rows)
		c.revocations += added.RowsAffected
		return added.Error
	})
}

// raiseMarks raises the marks with a prefix to their values in the replaced database.
func (c *carrier) raiseMarks(prefix string) error {
	return inBatches(c.from.Where("name > ? AND name < ?", prefix, pastPrefix(prefix)), func(marks []mark) error {
		for _, m := range marks {
			var ours mark
			if err := ignoreNone(c.to.Where("name = ?", m.Name).Take(&ours).Error); err != nil {
				return err
			}
			if m.Reached <= ours.Reached {
				continue
			}
			if err := replaceMarks(c.to, m); err != nil {
				return err
			}
			if prefix != TokenKeyMarks || m.Reached == TokenKeyWithdrawn {
				c.revocations++
			}
		}
		return nil
	})
}

// dropRevoked deletes the rows that the replaced database has had and deleted. made is the column with a row's time of creation.
func (c *carrier) dropRevoked(table any, key, made string) error {
	var theirs, ours []string
	if err := c.from.Model(table).Pluck(key, &theirs).Error; err != nil {
		return reading(err)
	}
	if err := c.to.Model(table).Where(made+" <= ?", c.knownMs).Pluck(key, &ours).Error; err != nil {
		return err
	}
	slices.Sort(theirs)
	revoked := slices.DeleteFunc(ours, func(k string) bool {
		_, kept := slices.BinarySearch(theirs, k)
		return kept
	})
	for keys := range slices.Chunk(revoked, lastingBatch) {
		if err := c.to.Where(key+" IN ?", keys).Delete(table).Error; err != nil {
			return err
		}
	}
	c.revocations += int64(len(revoked))
	return nil
}
