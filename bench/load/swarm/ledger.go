package swarm

import (
	"context"
	"errors"
	"fmt"
	"time"

	"teahouse/bench/audit"
	"teahouse/bench/harness/target"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

// ledger reads results back from the cluster's database.
type ledger struct {
	store    *gormstore.Store
	cluster  string
	download downloader // for archives that have left the database
	shelf    shelf
}

type downloader func(ctx context.Context, player game.PlayerID, table game.TableID, hand uint32) ([]byte, error)

// errPacked means that a record has moved to the archive store, which only the nodes can read.
var errPacked = errors.New("the record is in the archive store")

func openLedger(ctx context.Context, t target.Target, dsn string, download downloader) (*ledger, error) {
	store, err := openStore(ctx, dsn)
	if err != nil {
		return nil, err
	}
	cluster, err := clusterID(ctx, t, store)
	if err != nil {
		store.Close()
		return nil, err
	}
	return &ledger{store: store, cluster: cluster, download: download}, nil
}

func openStore(ctx context.Context, dsn string) (*gormstore.Store, error) {
	return gormstore.Open(ctx, gormstore.Config{
		DSN: dsn, Existing: true, Pool: gormstore.Pool{Timeout: askTimeout},
		Packed: func(context.Context, store.Pack, store.InPack) ([]byte, error) { return nil, errPacked },
	})
}

// clusterID asks the nodes, or the database if no status endpoint is known. It retries, because a node that has just started
// may not know the id yet.
func clusterID(ctx context.Context, t target.Target, store *gormstore.Store) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	tick := time.NewTicker(100 * time.Millisecond)
	defer tick.Stop()
	for {
		for _, status := range t.Statuses(ctx) {
			if status.Cluster != "" {
				return status.Cluster, nil
			}
		}
		if !t.Visible() {
			birth, err := store.History.Born(ctx)
			if err != nil {
				return "", fmt.Errorf("--db does not point to a Teahouse database: %w", err)
			}
			return birth.Cluster, nil
		}
		select {
		case <-ctx.Done():
			return "", errors.New("no node reported the cluster ID")
		case <-tick.C:
		}
	}
}

func (l *ledger) close() { l.store.Close() }

// take returns the settlements and archives of a table at which player sat.
func (l *ledger) take(ctx context.Context, table game.TableID, player game.PlayerID) (map[uint32]audit.Hand, error) {
	settlements, err := l.store.Results.TableSettlements(ctx, l.cluster, table)
	if err != nil {
		return nil, err
	}
	hands := make(map[uint32]audit.Hand, len(settlements))
	for _, s := range settlements {
		archive, err := l.store.Results.Archive(ctx, s.Key, player)
		if errors.Is(err, errPacked) {
			archive, err = l.download(ctx, player, table, s.Key.Hand)
		}
		if err != nil && !absent(err) {
			return nil, fmt.Errorf("archive of table %v hand %d: %w", table, s.Key.Hand, err)
		}
		hands[s.Key.Hand] = audit.Hand{Scores: append(hands[s.Key.Hand].Scores, s.Scores), Archive: archive}
	}
	return hands, nil
}
