package swarm

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"teahouse/bench/audit"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// At open tables, players leave after a random number of hands and queue again. Some vanish first, as if they had closed the tab. The
// audit takes their stays in batches, because a table may never end.

const (
	staysPerAudit = 32
	settlePoll    = 200 * time.Millisecond
	maxAbsence    = 30 * time.Second // longest absence of a player that vanishes
)

// departure is a player's plan to leave an open table.
type departure uint8

const (
	staying  departure = iota
	atPrompt           // leave in the next hand, instead of answering a prompt
	atOnce
)

// leaves follows an event at an open table, and reports whether the player leaves now. Half of the departures interrupt a hand.
func (s *sitting) leaves(e client.Event) bool {
	sitsOut := func(status *wirepb.SeatStatus) bool {
		return status.GetSitsOut() && int(status.GetSeat()) == s.table.Seat()
	}
	listed := func(b *wirepb.Bystander) bool { return b.GetSitsOut() && b.GetInfo().GetPlayer() == uint64(s.id) }
	switch {
	case sitsOut(e.Event.GetSeatStatus()), slices.ContainsFunc(e.View.GetStatuses(), sitsOut), slices.ContainsFunc(e.View.GetSeating().GetBystanders(), listed):
		return true // the player sits out after timeouts, such as those of an outage
	case e.Event.GetSeating().GetMoveOffered(), e.View.GetSeating().GetMoveOffered():
		return true
	case e.Event.GetPrompt() != nil:
		return s.departure == atPrompt
	case e.Event.GetHandEnded() == nil || s.table.Seat() == game.Public:
	case s.departure != staying, s.s.crew.crowded(s.lane):
		return true
	case s.rand.Float64()*s.s.cfg.Stay < 1:
		s.departure = []departure{atPrompt, atOnce}[s.rand.IntN(2)]
	}
	return s.departure == atOnce
}

// vanishes decides at random whether a planned departure is a disconnect.
func (s *sitting) vanishes() bool {
	return s.departure != staying && !s.s.over() && s.rand.Float64() < s.s.cfg.Vanish
}

// vanish closes the player's client while it holds a chair. After a while, or when queueing ends, the player logs in again and leaves.
func (p *player) vanish(ctx, queueing context.Context) error {
	token := p.hangUp()
	p.sitting.rise()
	p.sitting, p.readySince = nil, time.Time{}
	p.s.meter.vanished.Add(1)
	retry.Sleep(queueing, time.Duration(p.rand.Int64N(int64(maxAbsence))))
	if err := p.connect(ctx, token); err != nil {
		return err
	}
	id := p.client.Table()
	if id == 0 {
		return nil
	}
	p.seat.Store(&seat{table: id}) // not audited: attaching again only repeats the events of the stay that was already recorded
	defer p.seat.Store(nil)
	defer func() { p.comeback.end(&p.s.meter, time.Now()) }()
	table, err := p.client.Attach(ctx, id)
	if err == nil {
		err = table.Leave(ctx)
	}
	if code := game.CodeOf(err, wirepb.Code_OK); code == wirepb.Code_NOT_SEATED || code == wirepb.Code_TABLE_GONE {
		return nil // the table has just removed the player
	}
	return err
}

// clientStats returns the connection counts of all of the player's clients.
func (p *player) clientStats() client.Stats {
	all := p.earlier
	if p.client != nil {
		now := p.client.Stats()
		all.Disconnects += now.Disconnects
		all.Resumes += now.Resumes
		all.Departures += now.Departures
	}
	return all
}

// timeWait follows an event, to time the wait from one of the player's hands to the next.
func (s *sitting) timeWait(e client.Event) {
	switch {
	case s.table.Seat() == game.Public:
	case e.Event.GetHandEnded() != nil:
		s.beginWait()
	case e.Event.GetHandStarted() != nil, e.View.GetPrompt() != nil, e.Event.GetPrompt() != nil:
		s.endWait()
	}
}

// beginWait notes that the player is ready for a hand at an open table. A wait continues across tables and tickets.
func (p *player) beginWait() {
	if p.lane.churns() && p.readySince.IsZero() && !p.s.over() {
		p.readySince = time.Now()
	}
}

// endWait records the player's wait, if there is one.
func (p *player) endWait() {
	if !p.readySince.IsZero() {
		p.s.meter.dealt(time.Since(p.readySince))
		p.readySince = time.Time{}
	}
}

// listenNoLonger records that the player leaves a table that continues, so that the audit expects no later events.
func (s *seat) listenNoLonger() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.Cut = time.Now()
}

// holdRecords keeps the records of the stay's hands for its audit, starting at its first event.
func (s *sitting) holdRecords(e client.Event) {
	l, hasDatabase := s.s.book.ledger.(*ledger)
	if hasDatabase && s.lane.churns() && s.release == nil {
		s.release = l.shelf.hold(s.table.ID(), e.View.GetHand())
	}
}

// auditStays checks a batch of stays. Without the database it can check nothing, because players get no archive of a running round.
func (b *book) auditStays(ctx context.Context, c *chapter) (audit.Result, error) {
	l, ok := b.ledger.(*ledger)
	if !ok {
		return audit.Result{}, nil
	}
	fetch := func(hands []uint32) (map[uint32]audit.Hand, error) { return l.takeHands(ctx, c.id, hands) }
	return audit.CheckStays(audit.Table{ID: c.id, Seats: c.seats, Games: b.games}, fetch)
}

// takeHands returns the records of some hands, given in ascending order. It waits up to askTimeout for the settlements, because the
// last hand may have continued after its players left.
func (l *ledger) takeHands(ctx context.Context, table game.TableID, wanted []uint32) (map[uint32]audit.Hand, error) {
	hands := make(map[uint32]audit.Hand, len(wanted))
	for deadline := time.Now().Add(askTimeout); len(hands) < len(wanted) && time.Now().Before(deadline); {
		settlements, err := l.store.Results.TableSettlements(ctx, l.cluster, table)
		if err != nil {
			return nil, err
		}
		clear(hands)
		for _, s := range settlements {
			if _, found := slices.BinarySearch(wanted, s.Key.Hand); found {
				hands[s.Key.Hand] = audit.Hand{Scores: append(hands[s.Key.Hand].Scores, s.Scores), Players: s.Players}
			}
		}
		if len(hands) < len(wanted) {
			retry.Sleep(ctx, settlePoll)
		}
	}
	for number, hand := range hands {
		key := store.HandKey{Cluster: l.cluster, Table: table, Hand: number}
		var err error
		hand.Archive, err = l.storedRecord(ctx, key, hand.Players)
		if errors.Is(err, errPacked) {
			hand.Downloaded = true
			hand.Archive, err = l.downloadRecord(ctx, key, hand.Players)
		}
		if err != nil {
			return nil, fmt.Errorf("archive of table %v hand %d: %w", table, number, err)
		}
		hands[number] = hand
	}
	return hands, nil
}

// storedRecord returns the record of a settled hand from the shelf or the database, or nil if the cluster has none.
func (l *ledger) storedRecord(ctx context.Context, key store.HandKey, players []game.PlayerID) ([]byte, error) {
	if record, _ := l.shelf.get(key); record != nil {
		return record, nil
	}
	record, _, err := l.store.Results.SeatArchive(ctx, key, slices.Max(players))
	if absent(err) {
		return nil, nil
	}
	return record, err
}

// errTableRuns means that a record can be read only after its open table has closed.
var errTableRuns = errors.New("the record is in the archive store, and its table is still open; raise the nodes' --archive-after")

// downloadRecord reads a record from the archive store, through the connection of any of the hand's players.
func (l *ledger) downloadRecord(ctx context.Context, key store.HandKey, players []game.PlayerID) ([]byte, error) {
	failure := errNotOurs
	for _, player := range players {
		record, err := l.download(ctx, player, key.Table, key.Hand)
		switch {
		case err == nil:
			return record, nil
		case game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_NOT_OVER:
			return nil, errTableRuns
		case !errors.Is(err, errNotOurs):
			failure = err
		}
	}
	return nil, fmt.Errorf("%w: %w", errPacked, failure)
}
