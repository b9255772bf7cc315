package raftstore

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"github.com/hashicorp/raft"

	"teahouse/pkg/base/durable"
)

// Tombstones. A server that has deleted its replica may be added to the group again, and could then vote for a candidate that
// lacks entries which this server had acknowledged. So raft's term and vote stay on the disk, along with a tombstone that records
// where the deleted log ended. Until the new log is at least as up to date as the deleted one, by Raft's rule for comparing logs,
// the replica neither votes nor campaigns. After that its vote is as safe as it would be with the old log.

// tombstoneKey is the name of the tombstone in the group's stable store.
const tombstoneKey = "Forgotten"

// Tombstone is stored as term(8) index(8) deleting(1), big endian.
type Tombstone struct {
	term, index uint64 // position of the last entry of the deleted log, or of its snapshot
	deleting    bool   // the snapshots are not deleted yet
}

func (t Tombstone) encode() []byte {
	b := binary.BigEndian.AppendUint64(nil, t.term)
	b = binary.BigEndian.AppendUint64(b, t.index)
	if t.deleting {
		return append(b, 1)
	}
	return append(b, 0)
}

// ReachedBy reports whether a log that ends at this entry is as up to date as the deleted one was.
func (t Tombstone) ReachedBy(term, index uint64) bool {
	return term > t.term || term == t.term && index >= t.index
}

func decodeTombstone(b []byte) (Tombstone, error) {
	if len(b) != 8+8+1 {
		return Tombstone{}, fmt.Errorf("%w: tombstone of %d bytes", errDamaged, len(b))
	}
	return Tombstone{binary.BigEndian.Uint64(b), binary.BigEndian.Uint64(b[8:]), b[16] != 0}, nil
}

// Groups returns the groups whose replicas are on this disk, whether they run or not, in order.
func (d *Disk) Groups() []GroupID {
	ids, err := d.groups()
	if err != nil {
		d.logger.Warn("cannot read the snapshot directory", "error", err)
	}
	return ids
}

func (d *Disk) groups() (ids []GroupID, err error) {
	d.mu.Lock()
	for id := range d.extents {
		ids = append(ids, id)
	}
	d.mu.Unlock()
	folders, err := os.ReadDir(filepath.Join(d.dir, snapDir)) // until it is forgotten, a replica has a subdirectory here, even without snapshots
	if errors.Is(err, fs.ErrNotExist) {
		err = nil
	}
	for _, f := range folders {
		if id, err := strconv.ParseUint(f.Name(), 10, 32); err == nil {
			ids = append(ids, GroupID(id))
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids), err
}

// Used reports whether any group has ever been started on the disk under its current id.
func (d *Disk) Used() bool {
	if len(d.Groups()) > 0 {
		return true
	}
	for _, s := range []*engine{d.main, d.coordinator} {
		for _, name := range []string{currentTermKey, tombstoneKey} {
			if ids, err := s.holders(name); err != nil || len(ids) > 0 {
				return true // also after an error, because a used disk must not pass for a new one
			}
		}
	}
	return false
}

// Forget deletes a replica that does not run.
func (d *Disk) Forget(id GroupID) error {
	l := d.log(id)
	if err := d.finishForgetting(l); err != nil {
		return err
	}
	if ids, err := d.groups(); err != nil || !slices.Contains(ids, id) {
		return err
	}
	end, err := d.end(l)
	if err != nil {
		return err
	}
	if err := l.bury(end); err != nil {
		return err
	}
	d.mu.Lock()
	delete(d.extents, id)
	d.mu.Unlock()
	return d.deleteSnapshots(l, end)
}

// end returns the most up-to-date position among a replica's log, its snapshots, and any earlier tombstone.
func (d *Disk) end(l *Log) (Tombstone, error) {
	end, _, err := l.Tombstone()
	if err != nil {
		return end, err
	}
	reach := func(term, index uint64) {
		if !end.ReachedBy(term, index) {
			return
		}
		end.term, end.index = term, index
	}
	if last := l.lastIndex(); last > 0 {
		var entry raft.Log
		if err := l.GetLog(last, &entry); err != nil {
			return end, err
		}
		reach(entry.Term, last)
	}
	snaps, err := d.snapshots(l.id)
	if err != nil {
		return end, err
	}
	metas, err := snaps.List()
	for _, m := range metas {
		reach(m.Term, m.Index)
	}
	return end, err
}

// deleteSnapshots deletes the snapshots that remain after bury, and records that in the tombstone.
func (d *Disk) deleteSnapshots(l *Log, t Tombstone) error {
	all := filepath.Join(d.dir, snapDir)
	if err := os.RemoveAll(filepath.Join(all, strconv.FormatUint(uint64(l.id), 10))); err != nil {
		return err
	}
	if err := durable.SyncFile(all); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	t.deleting = false
	return l.Set([]byte(tombstoneKey), t.encode())
}

// finishForgetting deletes the snapshots of a replica whose deletion was interrupted. That must happen before new snapshots arrive.
func (d *Disk) finishForgetting(l *Log) error {
	t, _, err := l.Tombstone()
	if err != nil || !t.deleting {
		return err
	}
	return d.deleteSnapshots(l, t)
}

func (d *Disk) finishAllForgetting() error {
	for _, s := range []*engine{d.main, d.coordinator} {
		ids, err := s.holders(tombstoneKey)
		if err != nil {
			return err
		}
		for _, id := range ids {
			if err := d.finishForgetting(d.log(id)); err != nil {
				return err
			}
		}
	}
	return nil
}

// Tombstone returns the group's tombstone, if there is one.
func (l *Log) Tombstone() (t Tombstone, found bool, err error) {
	b, err := l.Get([]byte(tombstoneKey))
	if errors.Is(err, errNotFound) {
		return t, false, nil
	} else if err != nil {
		return t, false, err
	}
	t, err = decodeTombstone(b)
	return t, err == nil, err
}

// bury replaces the whole log by a tombstone, in one write.
func (l *Log) bury(t Tombstone) error {
	t.deleting = true
	l.mu.Lock()
	defer l.mu.Unlock()
	err := l.s.write(func(b batch) error {
		if err := b.Set(stableKey(l.id, []byte(tombstoneKey)), t.encode(), nil); err != nil {
			return err
		}
		return b.DeleteRange(logKey(l.id, 0), append(logKey(l.id, ^uint64(0)), 0), nil)
	})
	if err != nil {
		return err
	}
	l.extent = extent{}
	return l.s.reclaim()
}

// Dig removes the tombstone.
func (l *Log) Dig() error {
	return l.s.write(func(b batch) error {
		return b.Delete(stableKey(l.id, []byte(tombstoneKey)), nil)
	})
}
