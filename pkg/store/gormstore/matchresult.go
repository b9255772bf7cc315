package gormstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"
	"gorm.io/gorm"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// matchSeat is a seat of a finished correspondence match. Names are kept here and not in the result's blobs, so that an UPDATE
// can erase them. Player 0 is a bot.
type matchSeat struct {
	MatchID int64  `gorm:"primaryKey;autoIncrement:false"`
	Cluster string `gorm:"primaryKey"`
	Seat    int    `gorm:"primaryKey;autoIncrement:false"`
	Player  int64
	Name    string
	Unseen  bool
	EndedMs int64

	Departure    wirepb.Out
	RatingChange *int64 // in the round's mode; nil = unrated, or not known
}

// shownSeats selects the columns that results show, with the name as players see it.
func shownSeats(db *gorm.DB) *gorm.DB {
	return db.Select("match_id, cluster, player, departure, rating_change, COALESCE(" + pendingName(renameInMatches, "match_seats") + ", name) AS name")
}

// swapNames returns a result whose seats have the given names, and their former names. Out and RatingChange come from own.
func swapNames(r store.MatchResult, names []string, own matchSeat) (_ store.MatchResult, old []string, err error) {
	summary, view := new(wirepb.Match), new(wirepb.TableView)
	if err := errors.Join(proto.Unmarshal(r.Summary, summary), proto.Unmarshal(r.View, view)); err != nil {
		return r, nil, err
	}
	summary.Out, summary.RatingChange = own.Departure, own.RatingChange
	old = make([]string, len(names))
	for _, seats := range [][]*wirepb.SeatInfo{view.GetOpened().GetSeats(), summary.GetSeats()} {
		for i, seat := range seats[:min(len(seats), len(names))] {
			old[i], seat.Name = seat.Name, names[i]
		}
	}
	if r.Summary, err = proto.Marshal(summary); err == nil && len(r.View) > 0 {
		r.View, err = proto.Marshal(view)
	}
	return r, old, err
}

// FinishMatch implements store.Checkpoints.
func (s *MatchStore) FinishMatch(ctx context.Context, cluster string, r store.MatchResult) error {
	r, names, err := swapNames(r, make([]string, len(r.Players)), matchSeat{})
	if err == nil {
		err = s.write(ctx, func(tx *gorm.DB) error { return s.finishMatch(tx, cluster, r, names) })
	}
	if err != nil {
		return fmt.Errorf("gormstore: finish match %v: %w", r.Match, err)
	}
	return nil
}

func (s *MatchStore) finishMatch(tx *gorm.DB, cluster string, r store.MatchResult, names []string) error {
	who, err := s.identify(tx, r.Players...)
	if err != nil {
		return err
	}
	stored, err := s.lockMatches(tx, cluster, []int64{int64(r.Match)})
	m := stored[int64(r.Match)]
	if err != nil || m.EndedMs != 0 {
		return err
	}
	m.EndedMs, m.Parts, m.Summary, m.FinalView = max(r.Ended.UnixMilli(), 1), 0, r.Summary, r.View
	m.Spec = r.Settings
	if err := errors.Join(upsert(tx, []match{m}), dropParts(tx, m)); err != nil || len(r.Players) == 0 {
		return err
	}
	changes, err := ratingChanges(tx, cluster, m.MatchID)
	if err != nil {
		return err
	}
	seats := make([]matchSeat, len(r.Players))
	for i, id := range signed(r.Players) {
		anonymous, deleted := who.deleted[id]
		seats[i] = matchSeat{
			MatchID: m.MatchID, Cluster: cluster, Seat: i, Player: id, Name: cmp.Or(anonymous, who.current[id], who.replaced[id], names[i]),
			Unseen: id != 0 && !deleted, EndedMs: m.EndedMs, RatingChange: changes[id],
		}
		if i < len(r.Outs) {
			seats[i].Departure = r.Outs[i]
		}
	}
	if err := tx.Model(&matchMember{}).Where("match_id = ? AND departure > 0", m.MatchID).Update("departure", 0).Error; err != nil {
		return err
	}
	return tx.Create(&seats).Error
}

// UnseenMatches implements store.MatchResults.
func (s *MatchStore) UnseenMatches(ctx context.Context, player game.PlayerID, limit int) ([]store.MatchResult, error) {
	return s.matchResults(ctx, player, "", func(db *gorm.DB) *gorm.DB {
		return db.Where("s.unseen = ?", true).Order("s.ended_ms DESC").Limit(limit)
	})
}

// PastMatches lists a player's results, seen or not, newest first and without View. before is the last match of the previous page, or 0.
func (s *MatchStore) PastMatches(ctx context.Context, player game.PlayerID, before game.TableID, limit int) ([]store.MatchResult, error) {
	ended := []int64{math.MaxInt64}
	if before != 0 {
		err := s.read(ctx, func(db *gorm.DB) error { // "+ 0" disables the indexes on player
			return db.Model(&matchSeat{}).Where("match_id = ? AND player + 0 = ?", int64(before), int64(player)).Pluck("ended_ms", &ended).Error
		})
		if err != nil {
			return nil, fmt.Errorf("gormstore: match results of player %d: %w", player, err)
		}
	}
	if len(ended) == 0 {
		return nil, nil
	}
	at := slices.Max(ended)
	return s.matchResults(ctx, player, "", func(db *gorm.DB) *gorm.DB {
		// MariaDB would not seek to a pair of values.
		return db.Where("s.ended_ms <= ? AND (s.ended_ms < ? OR s.match_id < ?)", at, at, int64(before)).Order("s.ended_ms DESC, s.match_id DESC").Limit(limit)
	})
}

// PastMatch returns one of a player's results, seen or not, with its View, or store.ErrNotFound.
func (s *MatchStore) PastMatch(ctx context.Context, player game.PlayerID, id game.TableID) (store.MatchResult, error) {
	return s.matchResult(ctx, player, "s.match_id = ?", int64(id))
}

// matchResult reads the player's result that meets a condition, with its view.
func (s *MatchStore) matchResult(ctx context.Context, player game.PlayerID, condition string, args ...any) (store.MatchResult, error) {
	found, err := s.matchResults(ctx, player, ", m.final_view", func(db *gorm.DB) *gorm.DB { return db.Where(condition, args...) })
	if len(found) == 0 {
		return store.MatchResult{}, cmp.Or(err, store.ErrNotFound)
	}
	return found[0], nil
}

// matchResults reads the summaries and further columns of the player's results that pick selects, and restores their names.
func (s *MatchStore) matchResults(ctx context.Context, player game.PlayerID, columns string, pick func(*gorm.DB) *gorm.DB) (results []store.MatchResult, err error) {
	if player == 0 { // player 0 marks the seats of bots, which have no results
		return nil, nil
	}
	var rows []match
	var seats []matchSeat
	err = s.read(ctx, func(db *gorm.DB) error {
		err := pick(db.Table("match_seats s").Joins("JOIN matches m ON m.match_id = s.match_id AND m.cluster = s.cluster").
			Select("m.match_id, m.cluster, m.ended_ms, m.summary"+columns).Where("s.player = ?", int64(player))).Find(&rows).Error
		if err != nil || len(rows) == 0 {
			return err
		}
		var ids []int64
		for _, m := range rows {
			ids = append(ids, m.MatchID)
		}
		return shownSeats(db).Where("match_id IN ?", ids).Order("match_id, cluster, seat").Find(&seats).Error
	})
	for i := 0; err == nil && i < len(rows); i++ {
		m := rows[i]
		r := store.MatchResult{Match: game.TableID(m.MatchID), Ended: time.UnixMilli(m.EndedMs).UTC(), Summary: m.Summary, View: m.FinalView}
		var names []string
		var own matchSeat
		for _, seat := range seats {
			if seat.MatchID != m.MatchID || seat.Cluster != m.Cluster {
				continue
			}
			r.Players, names = append(r.Players, game.PlayerID(seat.Player)), append(names, seat.Name)
			if seat.Player == int64(player) {
				own = seat
			}
		}
		if r, _, err = swapNames(r, names, own); slices.Contains(r.Players, player) { // else it has expired between the two queries
			results = append(results, r)
		}
	}
	if err != nil {
		return nil, fmt.Errorf("gormstore: match results of player %d: %w", player, err)
	}
	return results, nil
}

// MatchPlayers returns the players of a finished match by seat, with 0 for a bot. It is empty for any other match.
func (s *MatchStore) MatchPlayers(ctx context.Context, id game.TableID) (players []*wirepb.Person, err error) {
	var seats []matchSeat
	err = s.read(ctx, func(db *gorm.DB) error {
		return shownSeats(db).Where("match_id = ?", int64(id)).Order("cluster, seat").Find(&seats).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: players of match %v: %w", id, err)
	}
	for _, seat := range seats {
		players = append(players, &wirepb.Person{Player: uint64(seat.Player), Name: seat.Name})
	}
	return players, nil
}

// SeeMatch implements store.MatchResults.
func (s *MatchStore) SeeMatch(ctx context.Context, player game.PlayerID, id game.TableID) error {
	err := s.write(ctx, func(tx *gorm.DB) error {
		return tx.Model(&matchSeat{}).Where("match_id = ? AND player = ?", int64(id), int64(player)).Update("unseen", false).Error
	})
	if err != nil {
		return fmt.Errorf("gormstore: mark match %v as seen: %w", id, err)
	}
	return nil
}

// expireMatches deletes finished matches with their seats and chat. Open ones have ended_ms 0, which no batch includes.
func expireMatches(db *gorm.DB, e store.Expiry) (store.Expired, error) {
	counting := e
	counting.DryRun = true
	out, err := byTime(&match{}, "ended_ms")(db, counting)
	if err != nil || e.DryRun || out.Gone == 0 {
		return out, err
	}
	var ids []int64
	if err := db.Model(&match{}).Where("ended_ms > ? AND ended_ms <= ?", e.After, out.After).Pluck("match_id", &ids).Error; err != nil {
		return out, err
	}
	for _, row := range []any{&match{}, &matchSeat{}} {
		if err := db.Where("match_id IN ? AND ended_ms > 0 AND ended_ms <= ?", ids, out.After).Delete(row).Error; err != nil {
			return out, err
		}
	}
	return out, dropMatchTalks(db, ids)
}
