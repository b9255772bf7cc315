package gormstore

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// ChatStore has chat messages, conversations, mutes and the limit on public chat.
type ChatStore struct {
	*connection
	history *HistoryStore
}

// chatLine is a message in the lobby (low and high are 0), between two players (low is the smaller id), or in a match (see inMatch).
type chatLine struct {
	Low    int64 `gorm:"primaryKey;autoIncrement:false"`
	High   int64 `gorm:"primaryKey;autoIncrement:false"`
	Number int64 `gorm:"primaryKey;autoIncrement:false"`
	Player int64
	Name   string
	Text   string
	Emote  int32
	AtMs   int64
	SayKey int64
	Hidden bool // hidden from the recipient, who has blocked the sender; in a match, store.Line.Unheard

	Withheld uint32 // in a match: bit set of the seats that do not receive it
}

// chatTalk is Player's view of a conversation. Given, the last message number assigned, is in the row of the smaller player ID.
type chatTalk struct {
	Player int64 `gorm:"primaryKey;autoIncrement:false"`
	Other  int64 `gorm:"primaryKey;autoIncrement:false"`
	Given  int64
	Last   int64 // last message visible to Player; 0 = none
	Unread uint32
	AtMs   int64
}

// mute bars a player from chat.
type mute struct {
	Player  int64 `gorm:"primaryKey;autoIncrement:false"`
	UntilMs int64
}

// chatReport is a player's report of a chat message.
type chatReport struct {
	Player int64 `gorm:"primaryKey;autoIncrement:false"`
	Other  int64 `gorm:"primaryKey;autoIncrement:false"`
	Number int64 `gorm:"primaryKey;autoIncrement:false"`
	About  int64
	Text   string
	Around string
	AtMs   int64

	Verdict verdict `gorm:"embedded"`
}

// pair returns a conversation's key. b = 0 means the lobby.
func pair(a, b game.PlayerID) (low, high int64) {
	if b == 0 {
		return 0, 0
	}
	return min(int64(a), int64(b)), max(int64(a), int64(b))
}

// Say implements store.Talks.
func (s *ChatStore) Say(ctx context.Context, lines []store.Line) (said []store.Line, err error) {
	if len(lines) == 0 {
		return nil, nil
	}
	err = s.write(ctx, func(tx *gorm.DB) error {
		said = slices.Clone(lines)
		_, err := s.keep(tx, chatLine{}, said)
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: lobby messages: %w", err)
	}
	return said, nil
}

// Whisper implements store.Talks.
func (s *ChatStore) Whisper(ctx context.Context, l store.Line) (said store.Line, heard bool, err error) {
	if l.To == 0 || l.To == l.Player {
		return l, false, fmt.Errorf("gormstore: message from player %d to %d", l.Player, l.To)
	}
	low, high := pair(l.Player, l.To)
	err = s.write(ctx, func(tx *gorm.DB) error {
		blocked, err := checkBlocks(tx, l.Player, l.To)
		if err != nil {
			return err
		}
		heard = !blocked
		lines := []store.Line{l}
		fresh, err := s.keep(tx, chatLine{Low: low, High: high, Hidden: blocked}, lines)
		switch said = lines[0]; {
		case err != nil:
			return err
		case said.Number == 0:
			return store.ErrMuted
		case !fresh:
			return nil
		}
		see := func(player, other game.PlayerID, unread int) error {
			row := chatTalk{Player: int64(player), Other: int64(other), Last: int64(said.Number), Unread: uint32(unread), AtMs: said.At.UnixMilli()}
			return tx.Clauses(clause.OnConflict{
				Columns: []clause.Column{{Name: "player"}, {Name: "other"}},
				DoUpdates: clause.Assignments(map[string]any{
					"last": row.Last, "at_ms": row.AtMs, "unread": gorm.Expr("chat_talks.unread + ?", unread),
				}),
			}).Create(&row).Error
		}
		if err := see(l.Player, l.To, 0); err != nil || blocked {
			return err
		}
		return see(l.To, l.Player, 1)
	})
	if err != nil {
		return l, false, fmt.Errorf("gormstore: message from player %d to %d: %w", l.Player, l.To, err)
	}
	return said, heard, nil
}

// keep numbers and stores the messages of one conversation, except those of muted and banned players. It locks the conversation's
// row, so that numbers become visible in order. fresh reports whether any message is new. place has the conversation's key, and
// says who receives the messages. Their numbers are above place.Number.
func (s *ChatStore) keep(tx *gorm.DB, place chatLine, lines []store.Line) (fresh bool, err error) {
	low, high := place.Low, place.High
	row := chatTalk{Player: low, Other: high, AtMs: lines[0].At.UnixMilli()}
	err = tx.Clauses(clause.OnConflict{
		Columns:   []clause.Column{{Name: "player"}, {Name: "other"}},
		DoUpdates: clause.Assignments(map[string]any{"given": gorm.Expr("chat_talks.given")}), // a no-op update that locks the row
	}).Create(&row).Error
	if err != nil {
		return false, err
	}
	if err := tx.Where("player = ? AND other = ?", low, high).Take(&row).Error; err != nil {
		return false, err
	}
	floor, err := s.chatFloor(tx)
	if err != nil {
		return false, err
	}
	row.Given = max(row.Given, floor, place.Number)
	speakers, keys := make([]game.PlayerID, len(lines)), make([]int64, len(lines))
	for i, l := range lines {
		speakers[i], keys[i] = l.Player, int64(l.Key)
	}
	who, err := s.identify(tx, speakers...)
	if err != nil {
		return false, err
	}
	players := signed(speakers)
	var muted []mute
	if err := tx.Where("player IN ?", players).Find(&muted).Error; err != nil {
		return false, err
	}
	banned, err := bannedAmong(tx, players) // a banned player's sessions last until the gateways learn of the ban
	if err != nil {
		return false, err
	}
	var before []chatLine
	// Filter by conversation afterwards: with that condition in the query, SQLite would scan the whole conversation by its primary key.
	if err := tx.Where("player IN ? AND say_key IN ?", players, keys).Find(&before).Error; err != nil {
		return false, err
	}
	before = slices.DeleteFunc(before, func(r chatLine) bool { return r.Low != low || r.High != high })
	var rows []chatLine
	for i := range lines {
		l := &lines[i]
		if slices.Contains(banned, int64(l.Player)) ||
			slices.ContainsFunc(muted, func(m mute) bool { return m.Player == int64(l.Player) && m.UntilMs > l.At.UnixMilli() }) {
			continue
		}
		same := func(r chatLine) bool { return r.Player == int64(l.Player) && r.SayKey == int64(l.Key) }
		if j := slices.IndexFunc(before, same); j >= 0 {
			*l = before[j].value(l.Player)
			continue
		}
		row.Given++
		l.Number, l.Name = uint64(row.Given), cmp.Or(who.deleted[int64(l.Player)], who.current[int64(l.Player)], who.replaced[int64(l.Player)], l.Name)
		r := chatLine{
			Low: low, High: high, Number: row.Given, Player: int64(l.Player), Name: l.Name, Text: l.Text, Emote: l.Emote,
			AtMs: l.At.UnixMilli(), SayKey: int64(l.Key), Hidden: place.Hidden, Withheld: place.Withheld,
		}
		rows, before = append(rows, r), append(before, r)
	}
	if len(rows) == 0 {
		return false, nil
	}
	if err := tx.Create(&rows).Error; err != nil {
		return false, err
	}
	return true, tx.Model(&chatTalk{}).Where("player = ? AND other = ?", low, high).Update("given", row.Given).Error
}

// shownLines selects the columns that value uses, with the name as players see it.
func shownLines(db *gorm.DB) *gorm.DB {
	return db.Select("low, high, number, player, text, emote, at_ms, say_key, hidden, COALESCE(" + pendingName(renameInMessages, "chat_lines") + ", name) AS name")
}

// value converts the row to a store.Line.
func (r chatLine) value(player game.PlayerID) store.Line {
	l := store.Line{
		Number: uint64(r.Number), Player: game.PlayerID(r.Player), Name: r.Name, Text: r.Text, Emote: r.Emote,
		At: time.UnixMilli(r.AtMs).UTC(), Key: uint64(r.SayKey), Unheard: r.High == inMatch && r.Hidden,
	}
	if r.High > 0 {
		l.To = game.PlayerID(r.Low + r.High - r.Player)
	}
	return l
}

// Lines implements store.Talks.
func (s *ChatStore) Lines(ctx context.Context, player, with game.PlayerID, after, before uint64, limit int) (lines []store.Line, last uint64, err error) {
	low, high := pair(player, with)
	var talk chatTalk
	var rows []chatLine
	err = s.read(ctx, func(db *gorm.DB) error {
		// Read the last number first, and leave any message that arrives meanwhile to the next call.
		err := db.Where("player = ? AND other = ?", low, high).Take(&talk).Error
		if errors.Is(err, gorm.ErrRecordNotFound) {
			return nil
		}
		if err != nil {
			return err
		}
		newest := talk.Given // merge the two upper bounds, because SQLite's index seek would use only one
		if before != 0 {
			newest = int64(min(before-1, uint64(talk.Given)))
		}
		query := shownLines(db).Where("low = ? AND high = ? AND number <= ? AND (hidden = ? OR player = ?)", low, high, newest, false, int64(player)).Limit(limit)
		if before == 0 {
			return query.Where("number > ?", int64(min(after, math.MaxInt64))).Order("number").Find(&rows).Error
		}
		err = query.Order("number DESC").Find(&rows).Error
		slices.Reverse(rows)
		return err
	})
	if err != nil {
		return nil, 0, fmt.Errorf("gormstore: messages of player %d with %d: %w", player, with, err)
	}
	for _, r := range rows {
		lines = append(lines, r.value(player))
	}
	return lines, uint64(talk.Given), nil
}

// Said implements store.Talks.
func (s *ChatStore) Said(ctx context.Context, player game.PlayerID, from uint64, limit int) (lines []store.Line, next uint64, err error) {
	// Only lobby messages have high = 0. Adding low = 0 would let the database scan the whole lobby by its primary key.
	rows, next, err := s.said(ctx, player, "high = 0", from, limit)
	for _, r := range rows {
		lines = append(lines, r.value(player))
	}
	return lines, next, err
}

// said returns a page of a player's messages that meet a condition, ordered by their signed keys. The cursors from and next
// have the sign bit flipped, so that 0 is the lowest key.
func (s *ChatStore) said(ctx context.Context, player game.PlayerID, condition string, from uint64, limit int) (rows []chatLine, next uint64, err error) {
	const sign = 1 << 63
	const examined = 1000 // by one statement: few of the player's messages may meet the condition
	for start, more := int64(from^sign), true; more && len(rows) <= limit; {
		var end []int64
		var found []chatLine
		err := s.read(ctx, func(db *gorm.DB) error {
			err := db.Model(&chatLine{}).Where("player = ? AND say_key > ?", int64(player), start).Order("say_key").Offset(examined).Limit(1).Pluck("say_key", &end).Error
			if err != nil {
				return err
			}
			query := db.Where("player = ? AND say_key >= ? AND "+condition, int64(player), start)
			if len(end) > 0 {
				query = query.Where("say_key < ?", end[0])
			}
			return query.Order("say_key").Limit(limit + 1 - len(rows)).Find(&found).Error
		})
		if err != nil {
			return nil, 0, fmt.Errorf("gormstore: messages of player %d: %w", player, err)
		}
		rows, more = append(rows, found...), len(end) > 0
		if more {
			start = end[0]
		}
	}
	if len(rows) <= limit {
		return rows, 0, nil
	}
	// A client may use one key in several matches. Such messages go to the same page, unless they fill more than one.
	boundary := rows[limit].SayKey
	if end := slices.IndexFunc(rows, func(r chatLine) bool { return r.SayKey == boundary }); end > 0 {
		return rows[:end], uint64(boundary) ^ sign, nil
	}
	return rows[:limit], (uint64(boundary) ^ sign) + 1, nil
}

// Talks implements store.Talks.
func (s *ChatStore) Talks(ctx context.Context, player game.PlayerID, behind store.Talk, limit int) (talks []store.Talk, err error) {
	var rows []chatTalk
	err = s.read(ctx, func(db *gorm.DB) error {
		if at := behind.At.UnixMilli(); behind.With != 0 {
			db = db.Where("at_ms <= ? AND (at_ms < ? OR other < ?)", at, at, int64(behind.With))
		}
		return db.Where("player = ? AND last > 0", int64(player)).Order("at_ms DESC, other DESC").Limit(limit).Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: conversations of player %d: %w", player, err)
	}
	for _, r := range rows {
		talks = append(talks, store.Talk{With: game.PlayerID(r.Other), Last: uint64(r.Last), Unread: r.Unread, At: time.UnixMilli(r.AtMs).UTC()})
	}
	return talks, nil
}

// Read implements store.Talks.
func (s *ChatStore) Read(ctx context.Context, player, with game.PlayerID) error {
	err := s.write(ctx, func(tx *gorm.DB) error {
		return tx.Model(&chatTalk{}).Where("player = ? AND other = ?", int64(player), int64(with)).Update("unread", 0).Error
	})
	if err != nil {
		return fmt.Errorf("gormstore: read marker of player %d: %w", player, err)
	}
	return nil
}

// Mute implements store.Talks.
func (s *ChatStore) Mute(ctx context.Context, player game.PlayerID, until time.Time) error {
	err := s.write(ctx, func(tx *gorm.DB) error {
		if until.IsZero() {
			return tx.Where("player = ?", int64(player)).Delete(&mute{}).Error
		}
		return upsert(tx, []mute{{int64(player), until.UnixMilli()}})
	})
	if err != nil {
		return fmt.Errorf("gormstore: mute player %d: %w", player, err)
	}
	return nil
}

// MutedAfter lists all muted players in pages of up to limit. next is after for the following page; 0 = there is none.
func (s *ChatStore) MutedAfter(ctx context.Context, now time.Time, after game.PlayerID, limit int) (players []game.PlayerID, next game.PlayerID, err error) {
	var rows []mute
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Where("player > ?", int64(after)).Order("player").Limit(limit).Find(&rows).Error
	})
	if err != nil {
		return nil, 0, fmt.Errorf("gormstore: muted players: %w", err)
	}
	for _, r := range rows {
		if r.UntilMs > now.UnixMilli() {
			players = append(players, game.PlayerID(r.Player))
		}
	}
	if len(rows) > 0 && len(rows) == limit {
		next = game.PlayerID(rows[limit-1].Player)
	}
	return players, next, nil
}

// linesAround is the number of messages that a report stores before and after the reported one.
const linesAround = 10

// Complain implements store.Talks.
func (s *ChatStore) Complain(ctx context.Context, c store.Complaint) error {
	low, high := pair(c.By, c.With)
	err := s.write(ctx, func(tx *gorm.DB) error {
		var rows []chatLine
		number := int64(min(c.Number, math.MaxInt64/2))
		err := tx.Where("low = ? AND high = ? AND number BETWEEN ? AND ? AND (hidden = ? OR player = ?)",
			low, high, number-linesAround, number+linesAround, false, int64(c.By)).Order("number").Find(&rows).Error
		if err != nil {
			return err
		}
		return s.fileReport(tx, chatReport{Player: int64(c.By), Other: int64(c.With), Number: number, Text: c.Text, AtMs: c.At.UnixMilli()}, rows)
	})
	if err != nil {
		return fmt.Errorf("gormstore: complaint of player %d: %w", c.By, err)
	}
	return nil
}

// fileReport stores a report with the messages around the reported one, which must be among rows and another player's.
func (s *ChatStore) fileReport(tx *gorm.DB, report chatReport, rows []chatLine) error {
	i := slices.IndexFunc(rows, func(r chatLine) bool { return r.Number == report.Number && r.Player != report.Player })
	if i < 0 {
		return store.ErrNotFound
	}
	report.About, rows = rows[i].Player, rows[max(0, i-linesAround):min(len(rows), i+linesAround+1)]
	var speakers []game.PlayerID
	for _, r := range rows {
		speakers = append(speakers, game.PlayerID(r.Player))
	}
	who, err := s.identify(tx, speakers...)
	if err != nil {
		return err
	}
	var around []store.Line
	for _, r := range rows {
		// Deleting an account erases its name only from reports by or about it, so store other accounts' messages without names.
		if r.Player != report.Player && r.Player != report.About && who.current[r.Player] != "" {
			r.Name = ""
		}
		r.Name = cmp.Or(who.deleted[r.Player], r.Name)
		around = append(around, r.value(game.PlayerID(report.Player)))
	}
	text, err := json.Marshal(around)
	if err != nil {
		return err
	}
	report.Around = string(text)
	return upsert(tx, []chatReport{report})
}
