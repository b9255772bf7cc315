package gormstore

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"

	"gorm.io/gorm"
)

// beaconMark hashes the node's name, which may be longer than a mark's.
func beaconMark(node string) string {
	return fmt.Sprintf("beacon:%.16x", sha256.Sum256([]byte(node)))
}

// RaiseBeacon gives a node's beacon a value that exceeds its stored one and is at least least, and returns it. Another node that then
// reads that value uses the same database. It also proves that writes commit, so it runs while the store is suspended too.
func (s *Store) RaiseBeacon(ctx context.Context, node string, least int64) (value int64, err error) {
	err = s.transact(ctx, s.cfg.Pool.Timeout, func(tx *gorm.DB) error {
		row := mark{Name: beaconMark(node)}
		if err := ignoreNone(tx.Take(&row).Error); err != nil {
			return err
		}
		value = max(row.Reached+1, least)
		return replaceMarks(tx, mark{row.Name, value})
	})
	reached := !errors.Is(err, ErrUnreachable) && !refusedAsReadOnly(err) // the probes report these
	s.health.beacons.note(err, reached)
	if err != nil {
		return 0, fmt.Errorf("gormstore: test write: %w", err)
	}
	return value, nil
}

// Beacons returns the values of the nodes' beacons on the primary; 0 = there is none.
func (s *Store) Beacons(ctx context.Context, nodes []string) (map[string]int64, error) {
	nodeOf := make(map[string]string)
	var names []string
	for _, node := range nodes {
		nodeOf[beaconMark(node)] = node
		names = append(names, beaconMark(node))
	}
	var rows []mark
	if err := s.readPrimary(ctx, func(tx *gorm.DB) error { return tx.Where("name IN ?", names).Find(&rows).Error }); err != nil {
		return nil, fmt.Errorf("gormstore: read beacons: %w", err)
	}
	values := make(map[string]int64)
	for _, row := range rows {
		values[nodeOf[row.Name]] = row.Reached
	}
	return values, nil
}
