package carryover

import (
	"context"
	"log/slog"
	"maps"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/store/gormstore"
)

// carryWithin bounds the lookups and the command of one batch.
const carryWithin = 10 * time.Second

// Saved is what a restored cluster applies at its bootstrap. The cluster level is in the bootstrap record.
type Saved struct {
	safeguards gormstore.Carryover
	settings   *coordpb.CarriedSettings // nil in a backup of release 0.9.0 or earlier
}

// Load reads the settings.
func Load(ctx context.Context, store *gormstore.CarryoverStore, log *slog.Logger) (s Saved, err error) {
	s.safeguards, err = store.Carryover(ctx)
	if err != nil {
		return s, err
	}
	rows, err := store.Carried(ctx, gormstore.CarriedKey{}, 1)
	if len(rows) > 0 {
		s.settings = decode(rows[0], log).GetSettings()
	}
	return s, err
}

// HasQueues reports whether the backup has queues, which then replace those of the nodes' configuration.
func (s Saved) HasQueues() bool { return len(s.settings.GetQueues()) > 0 }

// Apply adds the settings to the start of a cluster.
func (s Saved) Apply(b coordinator.Birth, now time.Time) coordinator.Birth {
	if s.safeguards.ManualAdmission {
		b.Commands = append(b.Commands, &coordpb.Command{Body: &coordpb.Command_Tend{Tend: &coordpb.Tend{Manual: new(true)}}})
	}
	for _, serial := range slices.Sorted(maps.Keys(s.safeguards.Revoked)) {
		cert := &linkpb.Certificate{Serial: serial, UntilS: s.safeguards.Revoked[serial], NowS: now.Unix()} // the state machine ignores an expired certificate
		b.Commands = append(b.Commands, &coordpb.Command{Body: &coordpb.Command_Distrust{Distrust: cert}})
	}
	return b.With(s.settings)
}

// decode returns an empty record for a row that this binary cannot read: in the log, it would halt the replicas.
func decode(row gormstore.Carried, log *slog.Logger) *coordpb.Carried {
	m := new(coordpb.Carried)
	if err := proto.Unmarshal(row.Data, m); err != nil || versions.Unknown(m) != "" {
		log.Warn("a row of the table carryover is damaged or from a newer release; a restore goes without it", "kind", row.Kind, "id", row.ID)
		return new(coordpb.Carried)
	}
	return m
}

// Restorer gives a restored cluster the records other than the settings. Only the coordinator's leader uses it.
type Restorer struct {
	Store       *gormstore.CarryoverStore
	Accounts    *gormstore.AccountStore
	Outbox      *gormstore.WebhookStore
	Coordinator interface {
		View() coordinator.View
		Carry(context.Context, *coordpb.Carry) error
	}
	Logger *slog.Logger
}

// Restore puts all records into the log. It may be repeated for as long as the coordinator is searching.
func (r Restorer) Restore(ctx context.Context) error {
	var sent uint64
	return r.each(ctx, state.CarriedRated, func(records []*coordpb.Carried) error {
		ctx, cancel := context.WithTimeout(ctx, carryWithin)
		defer cancel()
		players, err := r.players(ctx, records)
		if err != nil {
			return err
		}
		m := &coordpb.Carry{First: sent, Records: records, Players: players}
		sent += uint64(len(records))
		return r.Coordinator.Carry(ctx, m)
	})
}

// EndInterrupted has the database write the end events of the stays and challenges that the restore has lost. It must succeed before a
// Saver's first step, because only the rows as the backup had them tell which challenges continue.
func (r Restorer) EndInterrupted(ctx context.Context, cluster string) error {
	continuing := make(map[uint64]bool)
	err := r.each(ctx, state.CarriedChallenge, func(records []*coordpb.Carried) error {
		for _, record := range records {
			if c := record.GetChallenge(); c != nil && c.Stage <= coordpb.Challenge_STARTING {
				continuing[c.Id] = true
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	return r.Outbox.EndInterrupted(ctx, cluster, continuing)
}

// each calls f with batches of the records from a kind on, unless the cluster's level allows none.
func (r Restorer) each(ctx context.Context, kind int, f func([]*coordpb.Carried) error) error {
	if !versions.Carrying.At(state.Level(r.Coordinator.View().Members)) {
		return nil
	}
	return eachPage(ctx, r.Store, gormstore.CarriedKey{Kind: kind}, func(rows []gormstore.Carried) error {
		for batch := range batches(rows) {
			var records []*coordpb.Carried
			for _, row := range batch {
				records = append(records, decode(row, r.Logger))
			}
			if err := f(records); err != nil {
				return err
			}
		}
		return nil
	})
}

// players looks up the current names of the records' players, and who of them is banned or deleted.
func (r Restorer) players(ctx context.Context, records []*coordpb.Carried) (parties []*coordpb.ChallengeParty, err error) {
	var ids []game.PlayerID
	for _, record := range records {
		ids = append(ids, state.CarriedPlayers(record)...)
	}
	if len(ids) == 0 {
		return nil, nil
	}
	slices.Sort(ids)
	ids = slices.Compact(ids)
	names, _, err := r.Accounts.Identities(ctx, ids)
	if err != nil {
		return nil, err
	}
	gone, err := r.Accounts.Departed(ctx, ids)
	for _, id := range ids {
		parties = append(parties, &coordpb.ChallengeParty{Player: uint64(id), Name: names[id], Gone: slices.Contains(gone, id)})
	}
	return parties, err
}
