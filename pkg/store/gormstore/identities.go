package gormstore

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"teahouse/pkg/game"
)

// identitiesQuery lists what each table has of some players. A later source overrides an earlier one.
const identitiesQuery = `SELECT 1 AS source, player, '' AS name, guest AS banned FROM bans WHERE player IN ?
UNION ALL SELECT 2, player, name, NULL FROM guests WHERE player IN ?
UNION ALL SELECT 3, player, name, NULL FROM players WHERE player IN ?
UNION ALL SELECT 4, player, name, banned FROM accounts WHERE player IN ?
ORDER BY source`

// Identities returns the names of accounts and guests, and which of them are banned, with one query. Unknown players have no name.
func (s *AccountStore) Identities(ctx context.Context, players []game.PlayerID) (names map[game.PlayerID]string, banned map[game.PlayerID]bool, err error) {
	var rows []struct {
		Player int64
		Name   string
		Banned *bool
	}
	ids := signed(players)
	err = s.read(ctx, func(db *gorm.DB) error { return db.Raw(identitiesQuery, ids, ids, ids, ids).Scan(&rows).Error })
	if err != nil {
		return nil, nil, fmt.Errorf("gormstore: identities: %w", err)
	}
	names, banned = make(map[game.PlayerID]string), make(map[game.PlayerID]bool)
	for _, r := range rows {
		names[game.PlayerID(r.Player)] = r.Name
		if r.Banned != nil {
			banned[game.PlayerID(r.Player)] = *r.Banned
		}
	}
	return names, banned, nil
}
