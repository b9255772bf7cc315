package gormstore

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

type chatLimit struct {
	One   int `gorm:"primaryKey;autoIncrement:false"`
	Hands int64
}

// SetChatLimit sets which players may post to public chat.
func (s *ChatStore) SetChatLimit(ctx context.Context, limit store.ChatLimit) error {
	if err := s.write(ctx, func(tx *gorm.DB) error { return upsert(tx, []chatLimit{{1, int64(limit)}}) }); err != nil {
		return fmt.Errorf("gormstore: set the chat limit: %w", err)
	}
	return nil
}

// ChatLimit returns the limit on public chat, and those of the players who meet it.
func (s *ChatStore) ChatLimit(ctx context.Context, players ...game.PlayerID) (limit store.ChatLimit, admitted []game.PlayerID, err error) {
	err = s.read(ctx, func(db *gorm.DB) error {
		var row chatLimit
		if err := ignoreNone(db.Where("one = 1").Take(&row).Error); err != nil {
			return err
		}
		if limit = store.ChatLimit(row.Hands); limit == store.ChatForEveryone || len(players) == 0 {
			admitted = players
			return nil
		}
		ids := signed(players)
		return db.Raw("SELECT player FROM accounts WHERE player IN ? UNION SELECT player FROM players WHERE player IN ? AND ? BETWEEN 1 AND hands",
			ids, ids, row.Hands).Scan(&admitted).Error
	})
	if err != nil {
		return 0, nil, fmt.Errorf("gormstore: chat limit: %w", err)
	}
	return limit, admitted, nil
}
