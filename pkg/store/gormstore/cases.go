package gormstore

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// ModerationStore has players' reports, and answers moderators' searches.
type ModerationStore struct{ *connection }

// maxRoomCode tells room codes from table IDs, which start far above it. The column chat_reports.other stores both negated.
const maxRoomCode = 1 << 32

// ComplainNearby stores the report of a message at a table or in a room. It returns store.ErrNotFound unless c.Lines has the message.
func (s *ChatStore) ComplainNearby(ctx context.Context, c store.NearbyComplaint) error {
	rows := make([]chatLine, len(c.Lines))
	for i, l := range c.Lines {
		rows[i] = chatLine{Number: int64(l.Number), Player: int64(l.Player), Name: l.Name, Text: l.Text, Emote: l.Emote, AtMs: l.At.UnixMilli()}
	}
	report := chatReport{Player: int64(c.By), Other: -cmp.Or(int64(c.Table), int64(c.Room)), Number: int64(c.Number), Text: c.Text, AtMs: c.At.UnixMilli()}
	if err := s.write(ctx, func(tx *gorm.DB) error { return s.fileReport(tx, report, rows) }); err != nil {
		return fmt.Errorf("gormstore: complaint of player %d: %w", c.By, err)
	}
	return nil
}

// Cases lists reports of messages and of play. next is CaseQuery.Before for the following page; zero = there is none.
func (s *ModerationStore) Cases(ctx context.Context, q store.CaseQuery) (all []store.Case, next time.Time, err error) {
	var chats []chatReport
	var plays []report
	page := func(db *gorm.DB) *gorm.DB {
		if q.About != 0 {
			db = db.Where("about = ?", int64(q.About))
		} else {
			db = db.Where("resolved = ?", q.Resolved)
		}
		if !q.Before.IsZero() {
			db = db.Where("at_ms < ?", q.Before.UnixMilli())
		}
		return db.Order("at_ms DESC").Limit(q.Limit + 1)
	}
	err = s.read(ctx, func(db *gorm.DB) error { return page(db).Find(&chats).Error })
	if err == nil {
		err = s.read(ctx, func(db *gorm.DB) error { return page(db).Find(&plays).Error })
	}
	if err != nil {
		return nil, next, fmt.Errorf("gormstore: reports: %w", err)
	}
	for _, r := range chats {
		c, err := r.asCase()
		if err != nil {
			return nil, next, fmt.Errorf("gormstore: report %s: %w", c.ID, err)
		}
		all = append(all, c)
	}
	for _, r := range plays {
		all = append(all, r.asCase())
	}
	slices.SortFunc(all, func(a, b store.Case) int { return cmp.Or(b.At.Compare(a.At), cmp.Compare(a.ID, b.ID)) })
	if len(all) <= q.Limit {
		return all, next, nil
	}
	// The reports of one millisecond go to the same page, unless they fill more than a page.
	boundary := all[q.Limit].At
	if end := slices.IndexFunc(all, func(c store.Case) bool { return c.At.Equal(boundary) }); end > 0 {
		return all[:end], boundary.Add(time.Millisecond), nil
	}
	return all[:q.Limit], boundary, nil
}

const chatCaseID, playCaseID = "chat:%d:%d:%d", "play:%d:%d:%d"

func (r chatReport) asCase() (store.Case, error) {
	c := r.Verdict.apply(store.Case{
		ID: fmt.Sprintf(chatCaseID, r.Player, r.Other, r.Number), By: game.PlayerID(r.Player), About: game.PlayerID(r.About),
		Text: r.Text, At: time.UnixMilli(r.AtMs).UTC(), Number: uint64(r.Number),
	})
	switch {
	case r.Other == 0:
		c.Kind = store.CaseLobby
	case r.Other > 0:
		c.Kind = store.CaseDirect
	case -r.Other < maxRoomCode:
		c.Kind, c.Room = store.CaseRoom, uint32(-r.Other)
	default:
		c.Kind, c.Table = store.CaseTable, game.TableID(-r.Other)
	}
	err := json.Unmarshal([]byte(r.Around), &c.Lines)
	return c, err
}

func (r report) asCase() store.Case {
	return r.Verdict.apply(store.Case{
		ID: fmt.Sprintf(playCaseID, r.Player, r.TableID, r.About), Kind: store.CasePlay, By: game.PlayerID(r.Player), About: game.PlayerID(r.About),
		Text: r.Text, At: time.UnixMilli(r.AtMs).UTC(), Table: game.TableID(r.TableID), Hand: r.Hand,
	})
}

// verdict is the part of a report that a moderator writes. Filing the same report again resets it.
type verdict struct {
	Resolved   bool
	ResolvedMs int64
	Resolution string
}

func (v verdict) apply(c store.Case) store.Case {
	if v.Resolved {
		c.Resolved, c.Resolution = time.UnixMilli(v.ResolvedMs).UTC(), v.Resolution
	}
	return c
}

// Resolve closes a case with a note, or reopens it if at is zero. It returns store.ErrNotFound for an unknown ID.
func (s *ModerationStore) Resolve(ctx context.Context, id, note string, at time.Time) error {
	var a, b, c int64
	is := func(format string) bool {
		_, err := fmt.Sscanf(id, format, &a, &b, &c)
		return err == nil && fmt.Sprintf(format, a, b, c) == id
	}
	var row any
	var key string
	switch {
	case is(chatCaseID):
		row, key = &chatReport{}, "player = ? AND other = ? AND number = ?"
	case is(playCaseID):
		row, key = &report{}, "player = ? AND table_id = ? AND about = ?"
	default:
		return store.ErrNotFound
	}
	values := map[string]any{"resolved": false, "resolved_ms": 0, "resolution": ""}
	if !at.IsZero() {
		values = map[string]any{"resolved": true, "resolved_ms": at.UnixMilli(), "resolution": note}
	}
	var found int64 // counted separately, because MySQL's affected rows exclude a row that an update leaves unchanged
	err := s.write(ctx, func(tx *gorm.DB) error {
		if err := tx.Model(row).Where(key, a, b, c).Count(&found).Error; err != nil {
			return err
		}
		return tx.Model(row).Where(key, a, b, c).Updates(values).Error
	})
	if err == nil && found == 0 {
		err = store.ErrNotFound
	}
	if err != nil {
		return fmt.Errorf("gormstore: report %s: %w", id, err)
	}
	return nil
}
