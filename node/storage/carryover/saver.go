// Package carryover keeps in the database what a restore must bring back of the coordinator's state, and gives it to a restored cluster.
//
// The coordinator's leader runs a Saver, so every copy of the database has the carryover as of a moment before. A restored cluster
// gets the settings in the entry of its bootstrap (Load), and the other records while it searches for its matches (Restore).
//
// node/host wires it.
package carryover

import (
	"context"
	"errors"
	"hash/maphash"
	"iter"
	"reflect"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/store/gormstore"
)

const (
	// One query, transaction or command has at most batchRows records, and ends with the record that reaches batchBytes.
	batchRows, batchBytes = 200, 256 << 10
	// checkEvery is the number of steps without a write after which a Saver checks that the database still has its last one.
	checkEvery = 10
)

// Coordinator is this node's replica of the coordinator. coordinator.Coordinator documents the methods.
type Coordinator interface {
	View() coordinator.View
	Searching() bool
	Carryover() state.Carryover
}

// Saver writes the records that differ from the database's. One goroutine uses it.
type Saver struct {
	Store       *gormstore.CarryoverStore
	Coordinator Coordinator
	Leads       func() bool // whether this node serves the coordinator as its leader

	// What the database holds, as of its revision; stored is nil while that is unknown.
	stored     map[gormstore.CarriedKey]*stored
	safeguards gormstore.Carryover
	revision   int64

	seed  maphash.Seed
	steps uint64
}

type stored struct {
	hash    uint64
	version any    // the state.Record.Version that is known to have this hash, or nil
	step    uint64 // the last step in which the state had the record
}

// Forget makes the next step read the database again, as it must after another node has led.
func (s *Saver) Forget() { s.stored = nil }

// Step brings the database up to date, if this node leads.
func (s *Saver) Step(ctx context.Context) error {
	err := s.step(ctx)
	if errors.Is(err, gormstore.ErrCarryoverChanged) { // a former leader has written late, or the database has lost writes
		s.Forget()
		err = s.step(ctx)
	}
	if err != nil {
		s.Forget()
	}
	return err
}

func (s *Saver) step(ctx context.Context) error {
	if s.stored == nil {
		if err := s.read(ctx); err != nil {
			return err
		}
	}
	restoring := s.Coordinator.Searching() // read first: once it is false, the state has all records
	safeguards, current := safeguardsOf(s.Coordinator.View()), s.Coordinator.Carryover()
	if !s.Leads() { // the state may be out of date, or empty
		return nil
	}
	s.steps++
	before := s.revision
	if !reflect.DeepEqual(safeguards, s.safeguards) {
		if err := s.Store.SaveCarryover(ctx, safeguards); err != nil {
			return err
		}
		if err := s.write(ctx, nil); err != nil { // a new revision, by which the loss of the safeguards would show
			return err
		}
		s.safeguards = safeguards
	}
	changes, err := s.changes(current.Records(), restoring)
	if err != nil {
		return err
	}
	for batch := range batches(changes) {
		if err := s.write(ctx, batch); err != nil {
			return err
		}
	}
	if s.revision != before || s.steps%checkEvery != 0 {
		return nil
	}
	revision, err := s.Store.CarryoverRevision(ctx)
	if err == nil && revision != s.revision {
		return gormstore.ErrCarryoverChanged
	}
	return err
}

// read finds out what the database holds.
func (s *Saver) read(ctx context.Context) (err error) {
	s.revision, err = s.Store.CarryoverRevision(ctx)
	if err != nil {
		return err
	}
	s.seed, s.safeguards = maphash.MakeSeed(), gormstore.Carryover{}
	all := make(map[gormstore.CarriedKey]*stored)
	err = eachPage(ctx, s.Store, gormstore.CarriedKey{}, func(rows []gormstore.Carried) error {
		for _, row := range rows {
			all[row.CarriedKey] = &stored{hash: maphash.Bytes(s.seed, row.Data)}
		}
		return nil
	})
	s.stored = all
	return err
}

// changes lists the rows to write and, without data, those to delete. It records them as stored.
func (s *Saver) changes(records []state.Record, restoring bool) (rows []gormstore.Carried, err error) {
	if restoring {
		records = records[:1] // only the settings: Restore reads the others, also at the next leader
	}
	for _, r := range records {
		key := gormstore.CarriedKey{Kind: r.Kind, ID: int64(r.ID)}
		known := s.stored[key]
		if known != nil && known.version == r.Version {
			known.step = s.steps
			continue
		}
		data, err := proto.MarshalOptions{Deterministic: true}.Marshal(r.Message())
		if err != nil {
			return nil, err
		}
		next := &stored{hash: maphash.Bytes(s.seed, data), version: r.Version, step: s.steps}
		if known == nil || known.hash != next.hash {
			rows = append(rows, gormstore.Carried{CarriedKey: key, Data: data})
		}
		s.stored[key] = next
	}
	for key, known := range s.stored {
		if known.step != s.steps && !restoring {
			rows = append(rows, gormstore.Carried{CarriedKey: key})
			delete(s.stored, key)
		}
	}
	return rows, nil
}

func (s *Saver) write(ctx context.Context, rows []gormstore.Carried) (err error) {
	s.revision, err = s.Store.ChangeCarried(ctx, s.revision, rows)
	return err
}

func safeguardsOf(v coordinator.View) gormstore.Carryover {
	c := gormstore.Carryover{Level: state.Level(v.Members), ManualAdmission: v.Manual, Revoked: make(map[string]int64)}
	for _, cert := range v.Members.GetRevoked() {
		c.Revoked[cert.Serial] = cert.UntilS
	}
	return c
}

// batches splits rows by batchRows and batchBytes.
func batches(rows []gormstore.Carried) iter.Seq[[]gormstore.Carried] {
	return func(yield func([]gormstore.Carried) bool) {
		first, size := 0, 0
		for i, row := range rows {
			size += len(row.Data)
			if i+1 < len(rows) && i+1-first < batchRows && size < batchBytes {
				continue
			}
			if !yield(rows[first : i+1]) {
				return
			}
			first, size = i+1, 0
		}
	}
}

// eachPage calls f with the rows after a key, in order.
func eachPage(ctx context.Context, store *gormstore.CarryoverStore, after gormstore.CarriedKey, f func([]gormstore.Carried) error) error {
	for {
		rows, err := store.Carried(ctx, after, batchRows)
		if err != nil || len(rows) == 0 {
			return err
		}
		if err := f(rows); err != nil {
			return err
		}
		after = rows[len(rows)-1].CarriedKey
	}
}
