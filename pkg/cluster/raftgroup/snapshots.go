package raftgroup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// checkedSnapshots is a group's snapshot store as Raft sees it. It notices when the newest snapshot is missing or corrupt, which Raft
// would retry forever. The file store skips a snapshot with unreadable metadata and has no checksum for metadata, so this type
// keeps that of the newest snapshot in memory.
type checkedSnapshots struct {
	raft.SnapshotStore
	fsm *fsm

	mu     sync.Mutex
	newest *raft.SnapshotMeta // nil until a snapshot has been restored or written
	damage error              // why newest cannot be opened
}

// List offers only the newest snapshot once that is known, because the entries after an older one may have been deleted.
func (s *checkedSnapshots) List() ([]*raft.SnapshotMeta, error) {
	s.mu.Lock()
	newest := s.newest
	s.mu.Unlock()
	if newest == nil {
		return s.SnapshotStore.List()
	}
	return []*raft.SnapshotMeta{newest}, nil
}

// Open records any damage to the newest snapshot. It passes a readable snapshot's size and the index of its configuration to fsm,
// so that a replica which has restored a large snapshot does not write the next one at once.
func (s *checkedSnapshots) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	meta, r, err := s.SnapshotStore.Open(id)
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case s.newest == nil:
		s.newest = meta
	case s.newest.ID != id:
	case err != nil:
		s.damage = err
	case !reflect.DeepEqual(meta, s.newest):
		r.Close()
		err = errors.New("the snapshot's metadata has changed on disk")
		s.damage = err
	}
	if err != nil {
		return nil, nil, err
	}
	raise(&s.fsm.config, meta.ConfigurationIndex)
	s.fsm.snapshotSize.Store(meta.Size)
	return meta, r, nil
}

func (s *checkedSnapshots) Create(v raft.SnapshotVersion, index, term uint64, c raft.Configuration, ci uint64, t raft.Transport) (raft.SnapshotSink, error) {
	sink, err := s.SnapshotStore.Create(v, index, term, c, ci, t)
	if err != nil {
		return nil, err
	}
	return checkedSink{sink, s}, nil
}

type checkedSink struct {
	raft.SnapshotSink
	store *checkedSnapshots
}

func (s checkedSink) Close() error {
	if err := s.SnapshotSink.Close(); err != nil {
		return err
	}
	return s.store.written(s.ID())
}

// written makes a finished snapshot the newest one, and deletes a damaged predecessor, which a restart might otherwise prefer.
func (s *checkedSnapshots) written(id string) error {
	stored, err := s.SnapshotStore.List()
	if err != nil {
		return err
	}
	i := slices.IndexFunc(stored, func(m *raft.SnapshotMeta) bool { return m.ID == id })
	if i < 0 {
		return fmt.Errorf("raftgroup: cannot read the new snapshot %s", id)
	}
	damaged := s.advance(stored[i])
	if files, ok := s.SnapshotStore.(interface{ Remove(id string) error }); ok && damaged != "" {
		return files.Remove(damaged)
	}
	return nil
}

// advance records a new snapshot, and returns the id of the damaged one that it replaces, or "".
func (s *checkedSnapshots) advance(meta *raft.SnapshotMeta) (damaged string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.newest != nil && meta.Index < s.newest.Index { // the leader has installed a later one meanwhile
		return ""
	}
	if s.damage != nil && s.newest.ID != meta.ID {
		damaged = s.newest.ID
	}
	s.newest = meta
	s.damage = nil
	return damaged
}

// problem returns why the newest snapshot could not be opened, or nil.
func (s *checkedSnapshots) problem() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.damage
}

// replaceDamagedSnapshot takes a new snapshot from memory if the newest one is damaged. If that fails, a leader transfers its
// leadership, so that another replica can fill the follower. The next attempt follows after Timings.Snapshot.
func (g *Group) replaceDamagedSnapshot() {
	damage := g.snapshots.problem()
	if damage == nil || g.snapshotting.Swap(true) {
		return
	}
	g.host.damagedSnapshots.Add(1)
	g.host.net.Go(func() {
		defer g.snapshotting.Store(false)
		log := g.host.cfg.Logger.With("group", g.id)
		log.Error("snapshot is missing or corrupt; taking a new one from memory", "error", damage)
		err := g.change(context.Background(), func() error { return g.raft.Snapshot().Error() })
		if err != nil {
			log.Error("cannot replace the damaged snapshot; leaving the leadership to another replica", "error", err)
			g.transferToAnyVoter()
		}
		select {
		case <-time.After(g.host.cfg.Timings.Snapshot):
		case <-g.done:
		case <-g.host.net.Done():
		}
	})
}

// transferToAnyVoter tries the voters that have caught up until one leads. It does nothing on a follower.
func (g *Group) transferToAnyVoter() {
	status := g.Status()
	others, _ := g.otherVoters()
	for _, id := range others {
		if status.level(id) && g.Transfer(context.Background(), id) == nil {
			return
		}
	}
}
