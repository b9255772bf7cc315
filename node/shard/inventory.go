package shard

import (
	"context"
	"time"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

// inventoryQuery is the work of a job that reads the inventories for a table.
type inventoryQuery struct {
	game    string
	initial []byte
	command *tablepb.Inventories // readInventories fills in its values
}

// findInventoryReads queues the reads that a table waits for. An open table gets a job for each player, so that a read that keeps
// failing delays no other arrival.
func (j *jobs) findInventoryReads(t *table.Table) {
	all, initial := t.InventoryQuery()
	add := func(player uint64, command *tablepb.Inventories) {
		if key := (jobKey{table: t.ID(), player: player, inventories: true}); !j.known[key] {
			j.add(t, &job{key: key, query: &inventoryQuery{t.Game().Name(), initial, command}})
		}
	}
	if all != nil && !t.ChangesSeats() {
		add(0, all)
		return
	}
	for _, e := range all.GetEntries() {
		add(e.Player, &tablepb.Inventories{Entries: []*tablepb.Inventories_Entry{e}})
	}
}

// readInventories is idempotent.
func (s *Shard) readInventories(ctx context.Context, q *inventoryQuery) error {
	var players []game.PlayerID
	for _, e := range q.command.Entries {
		players = append(players, game.PlayerID(e.Player))
	}
	stored, err := s.cfg.Inventories.SeatInventories(ctx, q.game, players, q.initial)
	if err != nil {
		return err
	}
	for _, e := range q.command.Entries {
		e.Json = stored[game.PlayerID(e.Player)]
	}
	return nil
}

// spendsTimeout limits how long a settlement waits for the coordinator. If that is down, a later hand tells it.
const spendsTimeout = time.Second

// prepareChanges gives a hand's result the inventories that the hand has read. If it spends from one, the coordinator is told first, so
// that the game's matches hold inventories by the time that the hand's players are free.
func (s *Shard) prepareChanges(ctx context.Context, one *job) {
	r := &one.result
	if r.InventoryChanges == nil || !versions.Holders.At(s.cfg.Level()) {
		return
	}
	r.InventoriesRead = table.InventoriesRead(r.Archive)
	key := gameVersion{r.Game, one.version}
	if _, told := s.spending.Load(key); told || s.cfg.Spends == nil {
		return
	}
	spends := false
	for seat, read := range r.InventoriesRead {
		spends = spends || game.Spends(read, r.InventoryChanges[seat])
	}
	if !spends {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, spendsTimeout)
	defer cancel()
	if s.cfg.Spends(ctx, key.name, key.version) == nil {
		s.spending.Store(key, true)
	}
}
