package gormstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// InventoryStore has players' inventories.
type InventoryStore struct {
	*connection
	history *HistoryStore

	skipped atomic.Pointer[skippedChange] // the latest; nil = none
}

// inventory is a player's inventory in one game.
type inventory struct {
	Player int64  `gorm:"primaryKey;autoIncrement:false"`
	Game   string `gorm:"primaryKey"`
	Data   []byte
	// Revision is random, so that a database that has lost writes does not issue their versions again. 0 = the row does not exist.
	Revision  int64
	Requests  []uint64 `gorm:"serializer:json"`
	ChangedMs int64
	// Uncredited equals Revision until a backend writes the row. Release 0.9.0 changes only Revision and does not tell a backend's
	// writes from others, so all of its writes count as credits.
	Uncredited int64
}

func (i *inventory) credited() bool { return i.Uncredited != i.Revision }

// set gives the row a new value and a new revision.
func (i *inventory) set(data []byte) {
	credited := i.credited()
	i.Data, i.Revision, i.ChangedMs = data, 1+rand.Int64N(math.MaxInt64), time.Now().UnixMilli()
	if !credited {
		i.Uncredited = i.Revision
	}
	if i.Requests == nil {
		i.Requests = []uint64{} // nil would be stored as NULL
	}
}

// declared returns a game's declaration, or nil.
func (s *InventoryStore) declared(name string) *game.Inventory {
	if s.cfg.Inventory == nil {
		return nil
	}
	return s.cfg.Inventory(name)
}

// completed returns a row's inventory as game.Inventory.Complete does.
func (s *InventoryStore) completed(row inventory) []byte {
	return s.declared(row.Game).Complete(row.Data)
}

// versionOf includes the generation, so that no version from before a restore matches after it.
func (s *InventoryStore) versionOf(row inventory) string {
	return fmt.Sprintf("%x-%x", s.history.Restores().Last().Generation, row.Revision)
}

// Inventory returns a player's inventory in a game. If none is stored, the result has only a version.
func (s *InventoryStore) Inventory(ctx context.Context, player game.PlayerID, name string) (store.StoredInventory, error) {
	var row inventory
	err := s.read(ctx, func(db *gorm.DB) error { return ignoreNone(inventoryOf(db, player, name).Take(&row).Error) })
	if err != nil {
		return store.StoredInventory{}, fmt.Errorf("gormstore: read the inventory of player %d: %w", player, err)
	}
	return store.StoredInventory{Player: player, Game: name, JSON: row.Data, Version: s.versionOf(row), Requests: row.Requests}, nil
}

// InventoriesOf returns a player's stored inventories, by game.
func (s *InventoryStore) InventoriesOf(ctx context.Context, player game.PlayerID) (map[string]string, error) {
	var rows []inventory
	if err := s.read(ctx, func(db *gorm.DB) error { return db.Where("player = ?", int64(player)).Find(&rows).Error }); err != nil {
		return nil, fmt.Errorf("gormstore: list the inventories of player %d: %w", player, err)
	}
	all := make(map[string]string)
	for _, row := range rows {
		all[row.Game] = string(s.completed(row))
	}
	return all, nil
}

// Credited reports whether a backend has written one of a player's inventories.
func (s *InventoryStore) Credited(ctx context.Context, player game.PlayerID) (bool, error) {
	var credited []int64
	err := s.read(ctx, func(db *gorm.DB) (err error) {
		credited, err = creditedAmong(db, []int64{int64(player)})
		return err
	})
	if err != nil {
		return false, fmt.Errorf("gormstore: look for the credits of player %d: %w", player, err)
	}
	return len(credited) > 0, nil
}

// creditedAmong returns the players that have a credited inventory. It reads all their rows, so that a locking query holds off a
// backend's write to any of them.
func creditedAmong(query *gorm.DB, players []int64) (credited []int64, err error) {
	var rows []inventory
	err = query.Select("player, revision, uncredited").Where("player IN ?", players).Order("player, game").Find(&rows).Error
	for _, row := range rows {
		if row.credited() {
			credited = append(credited, row.Player)
		}
	}
	return credited, err
}

// WriteInventory stores v if the inventory still has v.Version, and returns the new version. Otherwise the error has the code
// INVENTORY_CHANGED, or NOT_FOUND for a deleted account.
func (s *InventoryStore) WriteInventory(ctx context.Context, v store.StoredInventory) (version string, err error) {
	var row inventory
	err = s.write(ctx, func(tx *gorm.DB) error {
		deleted, err := s.anyDeleted(tx, v.Player)
		if err != nil {
			return err
		}
		if deleted {
			return game.Errorf(wirepb.Code_NOT_FOUND, "the account has been deleted")
		}
		old, err := s.lockInventory(tx, v.Player, v.Game)
		if err != nil {
			return err
		}
		if s.versionOf(old) != v.Version {
			return store.ErrInventoryChanged
		}
		row = old
		row.Player, row.Game, row.Requests = int64(v.Player), v.Game, v.Requests
		row.set(v.JSON)
		if v.Credit {
			row.Uncredited = 0
		}
		if old.Revision != 0 {
			return tx.Save(&row).Error
		}
		inserted := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&row)
		if inserted.Error == nil && inserted.RowsAffected == 0 { // a missing row cannot be locked
			return store.ErrInventoryChanged
		}
		return inserted.Error
	})
	if err != nil {
		return "", fmt.Errorf("gormstore: write the inventory of player %d: %w", v.Player, err)
	}
	return s.versionOf(row), nil
}

// ConfirmInventory waits for a write that is in progress, and returns INVENTORY_CHANGED unless the inventory still has v.Version.
func (s *InventoryStore) ConfirmInventory(ctx context.Context, v store.StoredInventory) error {
	err := s.write(ctx, func(tx *gorm.DB) error {
		row, err := s.lockInventory(tx, v.Player, v.Game)
		if err == nil && s.versionOf(row) != v.Version {
			return store.ErrInventoryChanged
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("gormstore: confirm the inventory of player %d: %w", v.Player, err)
	}
	return nil
}

// SeatInventories implements store.Inventories. A deleted account gets initial, but no row.
func (s *InventoryStore) SeatInventories(ctx context.Context, name string, players []game.PlayerID, initial []byte) (map[game.PlayerID][]byte, error) {
	all := make(map[game.PlayerID][]byte)
	// A transaction runs on the primary. A read could reach a replica that lacks the last settlement.
	err := s.settle(ctx, func(tx *gorm.DB) error {
		who, err := s.identify(tx, players...)
		if err != nil {
			return err
		}
		var fresh []inventory
		for _, player := range slices.Sorted(slices.Values(players)) {
			all[player] = initial
			if who.deleted[int64(player)] == "" {
				row := inventory{Player: int64(player), Game: name}
				row.set(initial)
				fresh = append(fresh, row)
			}
		}
		if len(fresh) == 0 {
			return nil
		}
		if err := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&fresh).Error; err != nil {
			return err
		}
		var rows []inventory
		if err := s.held(tx).Where("player IN ? AND game = ?", signed(players), name).Order("player").Find(&rows).Error; err != nil {
			return err
		}
		// The new revision stops a request that was admitted before the round. The completed value lets the table's changes apply to
		// what it has read, even on a node with another version of the game.
		for i, row := range rows {
			rows[i].set(s.completed(row))
			all[game.PlayerID(row.Player)] = rows[i].Data
		}
		return upsertSized(tx, rows, func(row inventory) int { return len(row.Data) })
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: read the inventories for a table: %w", err)
	}
	return all, nil
}

// skippedChange is a hand's change of which a part did not fit its inventory.
type skippedChange struct {
	at  time.Time
	why error
}

// SkippedChange describes the last change to an inventory that a settlement has skipped after a time, or returns nil. It quotes no value.
func (s *InventoryStore) SkippedChange(after time.Time) error {
	if last := s.skipped.Load(); last != nil && last.at.After(after) {
		return last.why
	}
	return nil
}

// changeInventories applies the changes of hands that are being settled in their order, and logs those that it skips in
// part. Its error may be a store.Overdraft. It locks the rows in the order of their players, as every transaction does.
func (s *InventoryStore) changeInventories(tx *gorm.DB, hands []*unsettled, who currentNames) error {
	type key struct {
		player int64
		game   string
	}
	type change struct {
		key
		hand *unsettled
		seat int
	}
	var changes []change
	var players []int64
	var games []string
	for _, h := range hands {
		for seat, json := range h.InventoryChanges {
			if player := int64(h.Players[seat]); len(json) > 0 && who.deleted[player] == "" {
				changes = append(changes, change{key{player, h.Game}, h, seat})
				players, games = append(players, player), append(games, h.Game)
			}
		}
	}
	if len(changes) == 0 {
		return nil
	}
	var rows []inventory
	if err := s.held(tx).Where("player IN ? AND game IN ?", distinct(players), distinct(games)).Order("player, game").Find(&rows).Error; err != nil {
		return err
	}
	stored, changed := make(map[key]inventory), make(map[key]inventory)
	for _, row := range rows {
		stored[key{row.Player, row.Game}] = row
	}
	for _, c := range changes {
		row, exists := stored[c.key]
		data, misfit := s.afterHand(row, &c.hand.HandResult, c.seat)
		if !exists {
			misfit = errors.New("the player has no inventory")
		}
		if errors.Is(misfit, game.ErrNotOwned) && !c.hand.Lost(c.seat) { // a loser has gained nothing by the item
			return store.Overdraft{Seat: c.seat}
		}
		if misfit != nil {
			s.cfg.Logger.Warn("skipped a hand's change to an inventory",
				"game", c.game, "table", c.hand.Key.Table.String(), "hand", c.hand.Key.Hand, "player", uint64(c.player), "why", misfit)
			s.skipped.Store(&skippedChange{time.Now(), fmt.Errorf("game %s, player %d: %w", c.game, uint64(c.player), misfit)})
		}
		if exists {
			row.set(data)
			stored[c.key], changed[c.key] = row, row
		}
	}
	rows = sorted(changed, func(a, b inventory) int { return cmp.Or(cmp.Compare(a.Player, b.Player), cmp.Compare(a.Game, b.Game)) })
	return upsertSized(tx, rows, func(row inventory) int { return len(row.Data) })
}

// afterHand returns a row's inventory with the change of a seat.
func (s *InventoryStore) afterHand(row inventory, r *store.HandResult, seat int) (changed []byte, misfit error) {
	declared, change := s.declared(r.Game), r.InventoryChanges[seat]
	if r.InventoriesRead == nil {
		return declared.Apply(s.completed(row), change)
	}
	// Both sides get the keys of a later version of the game, or their initial values would count as another write.
	return declared.Merge(s.completed(row), declared.Complete(r.InventoriesRead[seat]), change)
}

// lockInventory returns the zero value if there is no row.
func (s *InventoryStore) lockInventory(tx *gorm.DB, player game.PlayerID, name string) (row inventory, err error) {
	query := inventoryOf(tx, player, name)
	if s.dialect.rowLocks {
		query = query.Clauses(clause.Locking{Strength: clause.LockingStrengthUpdate})
	}
	err = ignoreNone(query.Take(&row).Error)
	return row, err
}

func inventoryOf(db *gorm.DB, player game.PlayerID, name string) *gorm.DB {
	return db.Where("player = ? AND game = ?", int64(player), name)
}
