package gormstore

import (
	"context"
	"fmt"
	"math"
	"slices"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// The chat of a correspondence match is a conversation in chat_lines whose low is the match's id and whose high is inMatch. So
// retention, renaming and account deletion treat its messages like all others, and no pair of players has its key.
const (
	inMatch = -1
	// matchLines is how many messages of each player a match keeps. A limit for all together would let one player erase the others'.
	matchLines = 100
)

// matchMember is a player of a correspondence match that has messages, or that the player has left early.
type matchMember struct {
	MatchID   int64 `gorm:"primaryKey;autoIncrement:false"`
	Player    int64 `gorm:"primaryKey;autoIncrement:false"`
	Seat      int
	LastRead  int64      // number of the last message that the player has read
	Departure wirepb.Out // why the player is out; set while the match continues without the player
}

func linesOfMatch(db *gorm.DB, id game.TableID) *gorm.DB {
	return db.Model(&chatLine{}).Where("low = ? AND high = -1", int64(id))
}

// SayInMatch stores a message of a correspondence match. A repeated key returns the earlier message. told lists the other
// players that receive a new message. The error is store.ErrMuted for a muted or banned player.
func (s *MatchStore) SayInMatch(ctx context.Context, l store.MatchLine) (said store.Line, told []game.PlayerID, err error) {
	err = s.write(ctx, func(tx *gorm.DB) (err error) {
		said, told, err = s.sayInMatch(tx, l)
		return err
	})
	if err != nil {
		return said, nil, fmt.Errorf("gormstore: message in match %v: %w", l.Match, err)
	}
	return said, told, nil
}

func (s *MatchStore) sayInMatch(tx *gorm.DB, l store.MatchLine) (said store.Line, told []game.PlayerID, err error) {
	members, err := enrol(tx, l.Match, l.Players)
	if err != nil {
		return said, nil, err
	}
	var blocking, blocked []game.PlayerID
	err = tx.Model(&block{}).Where("player IN ? AND other = ?", signed(l.Players), int64(l.Player)).Pluck("player", &blocking).Error
	if err != nil {
		return said, nil, err
	}
	err = tx.Model(&block{}).Where("player = ? AND other IN ?", int64(l.Player), signed(l.Players)).Pluck("other", &blocked).Error
	if err != nil {
		return said, nil, err
	}
	place := chatLine{Low: int64(l.Match), High: inMatch, Hidden: l.Unheard}
	if l.NumberByTime {
		place.Number = numberFloor(uint64(l.At.UnixMilli()))
	}
	for _, m := range members {
		switch player := game.PlayerID(m.Player); {
		case player == l.Player:
		case slices.Contains(l.Hearers, player) && !slices.Contains(blocking, player) && !slices.Contains(blocked, player):
			told = append(told, player)
		default:
			place.Withheld |= 1 << m.Seat
		}
	}
	lines := []store.Line{l.Line}
	fresh, err := s.chat.keep(tx, place, lines)
	switch said = lines[0]; {
	case err != nil:
		return said, nil, err
	case said.Number == 0:
		return said, nil, store.ErrMuted
	case !fresh:
		return said, nil, nil
	}
	if err := trimLines(tx, l.Match, said); err != nil || len(told) == 0 {
		return said, nil, err
	}
	// A result that its player has dismissed returns to the list, or the message would never be noticed.
	return said, told, tx.Model(&matchSeat{}).Where("match_id = ? AND player IN ?", int64(l.Match), signed(told)).Update("unseen", true).Error
}

// enrol returns the members of a match, after adding those of its players that are missing.
func enrol(tx *gorm.DB, id game.TableID, players []game.PlayerID) (members []matchMember, err error) {
	if err := tx.Where("match_id = ?", int64(id)).Order("player").Find(&members).Error; err != nil {
		return nil, err
	}
	var missing []matchMember
	for seat, player := range signed(players) {
		if player != 0 && !slices.ContainsFunc(members, func(m matchMember) bool { return m.Player == player }) {
			missing = append(missing, matchMember{MatchID: int64(id), Player: player, Seat: seat})
		}
	}
	if len(missing) == 0 {
		return members, nil
	}
	return append(members, missing...), tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&missing).Error
}

// trimLines deletes the oldest messages of newest's author in a match, so that matchLines remain.
func trimLines(tx *gorm.DB, id game.TableID, newest store.Line) error {
	if newest.Number <= matchLines {
		return nil
	}
	var numbers []int64
	// "+ 0" disables the index on player, which would scan all of the player's messages.
	err := linesOfMatch(tx, id).Where("player + 0 = ?", int64(newest.Player)).Order("number").Pluck("number", &numbers).Error
	if err != nil || len(numbers) <= matchLines {
		return err
	}
	return linesOfMatch(tx, id).Where("number IN ?", numbers[:len(numbers)-matchLines]).Delete(&chatLine{}).Error
}

// ReadMatchLines returns the newest limit messages of a match that a player may see and whose numbers are above after, oldest first.
// It marks all of the match's messages as read.
func (s *MatchStore) ReadMatchLines(ctx context.Context, player game.PlayerID, id game.TableID, after uint64, limit int) (lines []store.Line, err error) {
	var member matchMember
	var talk chatTalk
	var rows []chatLine
	own := func(db *gorm.DB) *gorm.DB {
		return db.Model(&matchMember{}).Where("match_id = ? AND player = ?", int64(id), int64(player))
	}
	err = s.read(ctx, func(db *gorm.DB) error {
		if err := own(db).Take(&member).Error; err != nil {
			return ignoreNone(err)
		}
		// Read the last number first, so that a message that arrives meanwhile stays unread.
		if err := db.Where("player = ? AND other = -1", int64(id)).Take(&talk).Error; err != nil {
			return ignoreNone(err)
		}
		return linesOfMatch(shownLines(db), id).Where("number > ? AND number <= ? AND (withheld & ?) = 0", int64(min(after, math.MaxInt64)), talk.Given, 1<<member.Seat).
			Order("number DESC").Limit(limit).Find(&rows).Error
	})
	if err == nil && talk.Given > member.LastRead {
		err = s.write(ctx, func(tx *gorm.DB) error {
			return own(tx).Where("last_read < ?", talk.Given).Update("last_read", talk.Given).Error
		})
	}
	if err != nil {
		return nil, fmt.Errorf("gormstore: messages of match %v: %w", id, err)
	}
	for _, r := range slices.Backward(rows) {
		lines = append(lines, r.value(player))
	}
	return lines, nil
}

// UnreadInMatches counts the other players' messages that a player has yet to read, by match.
func (s *MatchStore) UnreadInMatches(ctx context.Context, player game.PlayerID, matches []game.TableID) (map[game.TableID]uint32, error) {
	ids := make([]int64, len(matches))
	for i, id := range matches {
		ids[i] = int64(id)
	}
	var rows []struct {
		MatchID int64
		Unread  uint32
	}
	err := s.read(ctx, func(db *gorm.DB) error {
		return db.Raw("SELECT m.match_id, (SELECT COUNT(*) FROM chat_lines l WHERE l.low = m.match_id AND l.high = -1 AND l.number > m.last_read"+
			" AND l.player <> m.player AND ((l.withheld >> m.seat) & 1) = 0) AS unread FROM match_members m WHERE m.match_id IN ? AND m.player + 0 = ?",
			ids, int64(player)).Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: unread messages of player %d: %w", player, err)
	}
	unread := make(map[game.TableID]uint32, len(rows))
	for _, r := range rows {
		unread[game.TableID(r.MatchID)] = r.Unread
	}
	return unread, nil
}

// SaidInMatches is Said for a player's messages in correspondence matches. It sets only Match and Line.
func (s *ChatStore) SaidInMatches(ctx context.Context, player game.PlayerID, from uint64, limit int) (lines []store.MatchLine, next uint64, err error) {
	rows, next, err := s.said(ctx, player, "high = -1", from, limit)
	for _, r := range rows {
		lines = append(lines, store.MatchLine{Match: game.TableID(r.Low), Line: r.value(player)})
	}
	return lines, next, err
}

// dropMatchTalks deletes the chat and the members of matches.
func dropMatchTalks(tx *gorm.DB, ids []int64) error {
	// For 200 keys or more, the server estimates by the average conversation. Where that is the lobby, it then scans and locks the table.
	const mostKeys = 199
	for some := range slices.Chunk(ids, mostKeys) {
		if err := tx.Where("low IN ? AND high = -1", some).Delete(&chatLine{}).Error; err != nil {
			return err
		}
	}
	if err := tx.Where("player IN ? AND other = -1", ids).Delete(&chatTalk{}).Error; err != nil {
		return err
	}
	return tx.Where("match_id IN ?", ids).Delete(&matchMember{}).Error
}
