package gormstore

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// RecordStays implements store.Results. It discards the events of a void table, whose stays VoidRound has ended.
func (s *ResultStore) RecordStays(ctx context.Context, cluster string, events []store.StayEvent) error {
	if !s.webhooks.enabled.Load() || len(events) == 0 {
		return nil
	}
	table := events[0].Table
	err := s.settle(ctx, func(tx *gorm.DB) error {
		if err := s.webhooks.enqueueStays(tx, cluster, events); err != nil {
			return err
		}
		void, err := s.listed(tx, &voidedTable{}, cluster, table) // check after the write, as Settle does, to notice a concurrent void
		if void {
			return errVoid
		}
		return err
	})
	if err != nil && !errors.Is(err, errVoid) {
		return fmt.Errorf("gormstore: players of table %v: %w", table, err)
	}
	return nil
}

// enqueueStays writes the webhooks of arrivals and departures, unless they exist. Their ids sort before the round's last event.
//
// Unlike a result, a departure keeps its id after a restore, and lists that id in Supersedes. A receiver that only deduplicates by id then
// pays each stay once.
func (s *WebhookStore) enqueueStays(tx *gorm.DB, cluster string, events []store.StayEvent) error {
	var rows []webhook
	var begun []unpairedEvent
	for _, e := range events {
		row := newWebhook(e.Type, cluster, e.Table, fmt.Sprint("dep", e.Stay.Number), time.Now())
		row.Data.Generation = s.history.Restores().Last().Generation
		row.Data.WebhookResult = store.WebhookResult{
			Game: e.Game, Queue: e.Queue, Hand: e.Hand, BackendKey: e.BackendKey, Players: []game.PlayerID{e.Player}, Reason: e.Reason, Stay: &e.Stay,
		}
		switch {
		case e.Type == store.PlayerArrived:
			begun = append(begun, unpairedEvent{row.EventID, row.TableID, row.Data})
			row.EventID = eventID(cluster, e.Table, fmt.Sprint("arr", e.Stay.Number))
		case e.Table.Seq() < row.Data.Generation:
			row.Data.Supersedes = []string{row.EventID}
		}
		rows = append(rows, row)
	}
	return enqueuePaired(tx, rows, begun)
}

// endStays writes the departures that a table will never report. Each has the score of the stay's settled hands.
func (s *WebhookStore) endStays(tx *gorm.DB, cluster string, table game.TableID) error {
	arrivals, err := s.arrivals(tx, table)
	if err != nil || len(arrivals) == 0 {
		return err
	}
	var scores []handScore
	err = tx.Raw("SELECT hand, player, score FROM settlements JOIN scores ON settlement_id = id WHERE cluster = ? AND table_id = ?",
		cluster, int64(table)).Scan(&scores).Error
	if err != nil {
		return err
	}
	return s.enqueueStays(tx, cluster, departures(table, arrivals, scores))
}

// arrivals returns a table's arrivals in order: all that are unpaired, and those that are still in the outbox. Only the outbox has
// those that a node of release 0.5.0 has written.
func (s *WebhookStore) arrivals(tx *gorm.DB, table game.TableID) ([]store.WebhookResult, error) {
	const ofKind = "event_id BETWEEN ? AND ?"
	prefix := eventPrefix(table)
	query := tx.Where(ofKind, prefix+"dep", prefix+"dep~")
	if s.dialect.rowLocks { // lock the rows, to wait for a concurrent RecordStays that has not seen that the table is void
		query = query.Clauses(clause.Locking{Strength: clause.LockingStrengthUpdate})
	}
	var unpaired, sent []unpairedEvent
	if err := query.Find(&unpaired).Error; err != nil {
		return nil, err
	}
	if err := tx.Table("webhooks").Select("data").Where(ofKind, prefix+"arr", prefix+"arr~").Find(&sent).Error; err != nil {
		return nil, err
	}
	byNumber := make(map[uint64]store.WebhookResult)
	for _, e := range slices.Concat(unpaired, sent) {
		byNumber[e.Data.Stay.Number] = e.Data.WebhookResult
	}
	var all []store.WebhookResult
	for _, number := range slices.Sorted(maps.Keys(byNumber)) {
		all = append(all, byNumber[number])
	}
	return all, nil
}

// handScore is a player's score in a settled hand.
type handScore struct {
	Hand   uint32
	Player int64
	Score  int64
}

// departures ends the stays of ordered arrivals. A score belongs to the last stay of its player that began before the hand's deal.
func departures(table game.TableID, arrivals []store.WebhookResult, scores []handScore) []store.StayEvent {
	events := make([]store.StayEvent, len(arrivals))
	ofPlayer := make(map[game.PlayerID][]int)
	for i, a := range arrivals {
		events[i] = store.StayEvent{
			Type: store.PlayerLeft, Table: table, Game: a.Game, Queue: a.Queue, BackendKey: a.BackendKey, Hand: a.Hand,
			Player: a.Players[0], Reason: game.LeftClosed, Stay: *a.Stay,
		}
		ofPlayer[a.Players[0]] = append(ofPlayer[a.Players[0]], i)
	}
	for _, s := range scores {
		for _, i := range slices.Backward(ofPlayer[game.PlayerID(s.Player)]) {
			e := &events[i]
			if arrivals[i].Hand < s.Hand {
				e.Hand = max(e.Hand, s.Hand)
				e.Stay.Score += s.Score
				e.Stay.Total += s.Score
				break
			}
			if e.Stay.Heir && arrivals[i].Hand == s.Hand {
				e.Stay.Total += s.Score
			}
		}
	}
	return events
}
