package gormstore

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"gorm.io/gorm"
)

// Prefixes of the rows in marks by which nodes prove a database. All values are Unix times in milliseconds.
const (
	stampPrefix  = "stamp:"
	beaconPrefix = "beacon:"
	// gapPrefix is followed by the start of a time in which no node wrote a beacon. The value is its end.
	gapPrefix = "gap:"
)

const (
	// minGapMs is far above the time between two beacons.
	minGapMs = 60_000
	// skewMs is how far an object store's clock may differ from the nodes'. S3 refuses requests beyond that.
	skewMs = 15 * 60_000
)

// beaconMark hashes the node's name, which may be longer than a mark's.
func beaconMark(node string) string {
	return fmt.Sprintf("%s%.16x", beaconPrefix, sha256.Sum256([]byte(node)))
}

// Stamp says that the database has what the node with a disk wrote until a time.
type Stamp struct {
	Disk string `json:"disk"`
	Ms   int64  `json:"ms"`
}

// Inquiry names the nodes whose beacons, and the disks whose stamps, to read.
type Inquiry struct{ Nodes, Disks []string }

// Evidence is what a database shows of its identity and age. Whatever is absent is 0.
type Evidence struct {
	CreatedMs  int64 // of the bootstrap record
	Log        uint64
	AcceptedMs int64            // see AcceptLoss
	Stamps     map[string]int64 // by disk
	Newest     Stamp            // of all disks
	Beacons    map[string]int64 // by node

	rollCall bool // one is open
}

// Holds returns until when the database has a disk's writes, or their loss is accepted.
func (e Evidence) Holds(disk string) int64 { return max(e.Stamps[disk], e.AcceptedMs) }

// inspect needs one statement, so that a distant database answers in time.
func inspect(db *gorm.DB, q Inquiry) (Evidence, error) {
	names := []string{acceptedMark, rollCallMark}
	for _, node := range q.Nodes {
		names = append(names, beaconMark(node))
	}
	for _, disk := range q.Disks {
		names = append(names, stampPrefix+disk)
	}
	var rows []mark
	err := db.Raw("SELECT name, reached FROM marks WHERE name IN ?"+
		" UNION ALL SELECT * FROM (SELECT name, reached FROM marks WHERE name > ? AND name < ? ORDER BY reached DESC LIMIT 1) AS newest"+
		" UNION ALL SELECT 'created', created_ms FROM births WHERE one = 1 UNION ALL SELECT 'log', log_ms FROM births WHERE one = 1",
		names, stampPrefix, pastPrefix(stampPrefix)).Scan(&rows).Error
	e := Evidence{Stamps: make(map[string]int64), Beacons: make(map[string]int64)}
	values := make(map[string]int64)
	for _, row := range rows {
		values[row.Name] = row.Reached
		disk, isStamp := strings.CutPrefix(row.Name, stampPrefix)
		if isStamp {
			e.Stamps[disk] = row.Reached
		}
		if isStamp && row.Reached > e.Newest.Ms {
			e.Newest = Stamp{disk, row.Reached}
		}
	}
	for _, node := range q.Nodes {
		e.Beacons[node] = values[beaconMark(node)]
	}
	e.CreatedMs, e.Log, e.AcceptedMs, e.rollCall = values["created"], uint64(values["log"]), values[acceptedMark], values[rollCallMark] != 0
	return e, err
}

// pastPrefix returns the lowest name above all that begin with a prefix. The prefix ends in ':', which ';' follows.
func pastPrefix(prefix string) string { return strings.TrimSuffix(prefix, ":") + ";" }

// Inspect reads the evidence, also from a read-only server. Call it before SetGuard.
func (s *Store) Inspect(ctx context.Context, q Inquiry) (Evidence, error) {
	return s.inspectBy(ctx, s.read, q)
}

// InspectPrimary is Inspect on the primary. It waits neither for the guard nor behind clients' queries.
func (s *Store) InspectPrimary(ctx context.Context, q Inquiry) (Evidence, error) {
	return s.inspectBy(ctx, s.readPrimary, q)
}

func (s *Store) inspectBy(ctx context.Context, read func(context.Context, func(*gorm.DB) error) error, q Inquiry) (e Evidence, err error) {
	err = read(ctx, func(db *gorm.DB) (err error) {
		e, err = inspect(db, q)
		return err
	})
	if err != nil {
		return e, fmt.Errorf("gormstore: read stamps: %w", s.unavailable(err))
	}
	return e, nil
}

// Attestation is what a node writes about itself. A value of 0 is not written.
type Attestation struct {
	Node   string
	Beacon int64
	Stamp  Stamp
}

// Attest reads the evidence, writes what decide returns for it, and answers a pending RollCall, all in one transaction. It also
// shows that writes commit. It waits neither for the guard nor behind clients' queries.
func (s *Store) Attest(ctx context.Context, q Inquiry, decide func(Evidence) Attestation) error {
	err := s.transact(ctx, s.cfg.Pool.Timeout, func(tx *gorm.DB) error {
		e, err := inspect(tx, q)
		if err != nil {
			return err
		}
		a := decide(e)
		marks := slices.DeleteFunc([]mark{{beaconMark(a.Node), a.Beacon}, {stampPrefix + a.Stamp.Disk, a.Stamp.Ms}}, func(m mark) bool { return m.Reached == 0 })
		if a.Beacon > e.Beacons[a.Node]+minGapMs {
			if err := noteGap(tx, a.Beacon); err != nil {
				return err
			}
		}
		if e.rollCall {
			marks = append(marks, mark{rollCallMark, 0})
		}
		if len(marks) == 0 {
			return nil
		}
		return replaceMarks(tx, marks...)
	})
	reached := !errors.Is(err, ErrUnreachable) && !refusedAsReadOnly(err) // the probes report these
	s.health.beacons.note(err, reached)
	if err != nil {
		return fmt.Errorf("gormstore: test write: %w", err)
	}
	return nil
}

// noteGap records that no node has used the database for a while. Meanwhile the cluster may have run on another.
func noteGap(tx *gorm.DB, nowMs int64) error {
	var last int64
	err := tx.Model(&mark{}).Select("COALESCE(MAX(reached), 0)").Where("name > ? AND name < ?", beaconPrefix, pastPrefix(beaconPrefix)).Scan(&last).Error
	if err != nil || nowMs <= last+minGapMs {
		return err
	}
	return replaceMarks(tx, mark{fmt.Sprint(gapPrefix, last), nowMs})
}

// Witnessed implements store.Packs. The database has seen the time since the last bootstrap or accepted loss, except for the gaps.
func (s *PackStore) Witnessed(ctx context.Context) (func(time.Time) bool, error) {
	var e Evidence
	var gaps []mark
	err := s.read(ctx, func(db *gorm.DB) (err error) {
		e, err = inspect(db, Inquiry{})
		if err != nil {
			return err
		}
		return db.Where("name > ? AND name < ?", gapPrefix, pastPrefix(gapPrefix)).Find(&gaps).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: read gaps: %w", err)
	}
	return func(at time.Time) bool {
		ms := at.UnixMilli()
		return e.CreatedMs != 0 && ms > max(e.CreatedMs, e.AcceptedMs)+skewMs && !slices.ContainsFunc(gaps, func(gap mark) bool {
			from, _ := strconv.ParseInt(strings.TrimPrefix(gap.Name, gapPrefix), 10, 64) // 0 keeps more objects
			return ms >= from-skewMs && ms <= gap.Reached+skewMs
		})
	}, nil
}
