package audit

import (
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/bench/report"
	"teahouse/pkg/game"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/wire/wirepb"
)

// Table is a table at which our clients sat.
type Table struct {
	ID    game.TableID
	Seats []*Seat         // the seats of our clients, in any order
	Hands map[uint32]Hand // the database's records, by hand number
	// Fetch replaces Hands if it is set. It is not called for a table whose seats were all cut off during the first hand.
	Fetch func() (map[uint32]Hand, error)
	// Unscored means that the database was not accessible, so there are archives but no scores.
	Unscored bool
	// Games returns the rules of a third-party game, or nil; it may be nil itself. Without rules no hand is replayed, so
	// events and views go unchecked. A scripted game needs none.
	Games func(name string) game.Game
}

// Hand is the database's record of a hand.
type Hand struct {
	Scores  [][]int64 // the scores of each settlement; there must be only one
	Archive []byte    // a HandArchive; nil = none could be read

	Players []game.PlayerID // by seat; only CheckStays needs them
	// Downloaded says that Archive is a player's copy, which does not identify the bystanders at an open table.
	Downloaded bool
}

// Result is the verdict on one or more tables.
type Result struct {
	report.Audit
	HandsFinished  int
	HandsShared    int             // finished hands at tables whose first player is not among Table.Seats
	Unreachable    []report.Period // one period for each prompt that timed out while its client could not answer
	AutoPlayed     int             // prompts that auto-play answered although the player had neither left nor asked for it
	LostTurns      []LostTurn      // each timeout and auto-play move; Add drops them
	Notes          []string        // descriptions of the findings, at most maxNotes
	Scripted       bool            // hands of a scripted game were replayed from their recorded positions
	RoundsVoided   int             // each also counts as an unfinished hand
	NewerTables    int             // not replayed, because they played a later version of the game, or used features of a later release
	WithheldTables int             // not replayed, because their downloaded archives lack private data
	Anonymous      int             // events compared without the identities of unseated players, which a downloaded archive lacks
	Passed         int             // prompts that timed out because a player script left them unanswered
	Records        report.Records  // of the replayed hands

	// Of the received signals, the unknown ones have no sender's log, and the confirmed ones have had their audience checked.
	SignalsReceived, SignalsUnknown, SignalsConfirmed int
}

// maxNotes limits the notes of a Result. Further findings are still counted.
const maxNotes = 20

// Add adds another verdict.
func (r *Result) Add(o Result) {
	r.Audit.Add(o.Audit)
	r.HandsFinished += o.HandsFinished
	r.HandsShared += o.HandsShared
	r.AutoPlayed += o.AutoPlayed
	r.RoundsVoided += o.RoundsVoided
	r.NewerTables += o.NewerTables
	r.WithheldTables += o.WithheldTables
	r.Anonymous += o.Anonymous
	r.Passed += o.Passed
	r.Records.Add(o.Records)
	r.SignalsReceived += o.SignalsReceived
	r.SignalsUnknown += o.SignalsUnknown
	r.SignalsConfirmed += o.SignalsConfirmed
	r.Scripted = r.Scripted || o.Scripted
	r.Unreachable = append(r.Unreachable, o.Unreachable...)
	r.Notes = append(r.Notes, o.Notes[:min(len(o.Notes), maxNotes-len(r.Notes))]...)
}

func (r *Result) note(format string, args ...any) {
	if len(r.Notes) < maxNotes {
		r.Notes = append(r.Notes, fmt.Sprintf(format, args...))
	}
}

// Check audits one table.
func Check(t Table) (Result, error) {
	c := newChecker(t)
	if err := c.fetch(); err != nil {
		return Result{}, err
	}
	return c.run((*checker).checkRound)
}

func (c *checker) checkRound() error {
	opened := played(c.table)
	if err := c.choose(opened); err != nil {
		return err
	}
	finished := c.finished(c.table.Hands)
	for _, hand := range finished {
		c.replay(hand)
		c.settlement(hand)
	}
	c.checkAudiences()
	c.finalTotals(finished)
	c.rest(len(finished))
	if !c.over || c.blind {
		for _, s := range c.seats {
			c.lostWithoutArchive(s, opened)
		}
	}
	if !c.hasFirstPlayer(opened) {
		c.HandsShared = c.HandsFinished
	}
	return nil
}

// newChecker returns a checker that has read the seats' streams.
func newChecker(t Table) *checker {
	c := &checker{table: t, round: round{ended: map[uint32][]int64{}}, numbers: map[moveKey]bool{}}
	for _, s := range t.Seats {
		s.Stream.unpack()
		c.seats = append(c.seats, newSeatCheck(s))
	}
	for _, s := range c.seats {
		c.listen(s)
	}
	return c
}

// fetch reads the table's records, unless there is no hand to compare them with.
func (c *checker) fetch() (err error) {
	nothingEnded := c.allCut() && !c.over && len(c.finished(nil)) == 0
	if c.table.Fetch != nil && !nothingEnded {
		c.table.Hands, err = c.table.Fetch()
	}
	return err
}

// hasFirstPlayer reports whether the first seat that is not a bot's is among the audited ones.
func (c *checker) hasFirstPlayer(o *wirepb.Opened) bool {
	for _, seat := range o.GetSeats() {
		if seat.Player != 0 {
			return slices.ContainsFunc(c.seats, func(s *seatCheck) bool { return uint64(s.Player) == seat.Player })
		}
	}
	return true
}

// checker is the audit of one table.
type checker struct {
	Result
	table   Table
	seats   []*seatCheck
	game    game.Game // nil = its rules are not available
	zeroSum bool
	open    bool            // the game hides nothing, or the audit cannot tell what it hides
	known   tablegame.Audit // tracks the tiles that each seat may know in the replayed hand; not checked if open is set

	round
	numbers map[moveKey]bool // moves in the archives
	blind   bool             // an archive is missing or broken, so a move that is in no archive does not count as lost
}

type moveKey struct {
	player game.PlayerID
	number uint64
}

// seatCheck is a seat and what has been checked about it.
type seatCheck struct {
	*Seat
	moves   map[uint64]*sent // the client's moves, by prompt number
	covered []reach          // the parts of its stream that belong to replayed hands
	settled map[uint32]bool  // hands for which the seat received HandSettled
}

type sent struct {
	Move
	found bool
}

type reach struct{ first, last uint64 }

func newSeatCheck(s *Seat) *seatCheck {
	c := &seatCheck{Seat: s, moves: make(map[uint64]*sent, len(s.Moves)), settled: map[uint32]bool{}}
	for _, m := range s.Moves {
		// A refused answer may be followed by another one to the same prompt.
		if old := c.moves[m.Prompt]; old == nil || m.Number != 0 {
			c.moves[m.Prompt] = &sent{Move: m}
		}
	}
	return c
}

func (s *seatCheck) covers(number uint64) bool {
	return slices.ContainsFunc(s.covered, func(r reach) bool { return r.first <= number && number <= r.last })
}

// listen collects what a seat received about the progress of the round.
func (c *checker) listen(s *seatCheck) {
	if n := s.Stream.disorder; n > 0 {
		c.EventsWrong += n
		c.note("table %v player %d: %d messages were duplicated or out of order", c.table.ID, s.Player, n)
	}
	for i, e := range s.Stream.events {
		m := new(wirepb.TableEvent)
		if err := proto.Unmarshal(s.Stream.payload(i), m); err != nil {
			c.EventsWrong++
			c.note("table %v player %d event %d: %v", c.table.ID, s.Player, e.number, err)
			continue
		}
		c.round.event(m)
		if settled := m.GetHandSettled(); settled != nil {
			if s.settled[settled.Hand] {
				c.HandsTwice++
				c.note("table %v player %d event %d: hand %d was settled twice", c.table.ID, s.Player, e.number, settled.Hand)
			}
			s.settled[settled.Hand] = true
		}
	}
	for _, snap := range s.Stream.snapshots {
		if m := new(wirepb.TableView); proto.Unmarshal(snap.payload, m) == nil { // the replay reports a malformed one
			c.round.snapshot(m)
		}
	}
}

// finalTotals compares the sum of the stored scores with the totals that the seats received at the end of the round.
// This also covers a hand whose end no seat received and which cannot be replayed.
func (c *checker) finalTotals(finished []uint32) {
	if !c.over || c.voided || c.ScoreSumNonzero > 0 {
		return
	}
	sums := make([]int64, len(c.totals))
	for _, hand := range finished {
		scores := c.table.Hands[hand].Scores
		if len(scores) == 0 {
			return // checker.settlement reports the missing scores
		}
		for seat := range min(len(sums), len(scores[0])) {
			sums[seat] += scores[0][seat]
		}
	}
	if !slices.Equal(sums, c.totals) {
		c.ScoreSumNonzero++
		c.note("table %v: the scores in the database add up to %v, but the players saw %v", c.table.ID, sums, c.totals)
	}
}

// settlement compares the database's record of a hand with what the seats saw.
func (c *checker) settlement(hand uint32) {
	scores := c.table.Hands[hand].Scores
	if known := len(scores) > 0 || c.table.Hands[hand].Archive != nil; !known && c.underway(hand) {
		c.HandsUnfinished++
		c.note("table %v: hand %d was not settled yet when its players left", c.table.ID, hand)
		return
	}
	c.HandsFinished++
	switch {
	case c.table.Unscored:
		return // a missing archive is found by the replay
	case len(scores) == 0:
		c.HandsUnsettled++
		c.note("table %v hand %d is not in the database", c.table.ID, hand)
		return
	case len(scores) > 1:
		c.HandsTwice++
		c.note("table %v hand %d is in the database %d times", c.table.ID, hand, len(scores))
	}
	sum := int64(0)
	for _, s := range scores[0] {
		sum += s
	}
	if want, known := c.ended[hand]; sum != 0 && c.zeroSum || known && !slices.Equal(scores[0], want) {
		c.ScoreSumNonzero++
		c.note("table %v hand %d: the database has %v, but the hand ended with %v", c.table.ID, hand, scores[0], want)
	}
}

// underway reports whether the hand may still be running: all audited players were cut off, and none received its
// HandSettled event.
func (c *checker) underway(hand uint32) bool {
	return c.allCut() && !slices.ContainsFunc(c.seats, func(s *seatCheck) bool { return s.settled[hand] })
}

func (c *checker) allCut() bool {
	return !slices.ContainsFunc(c.seats, func(s *seatCheck) bool { return s.Cut.IsZero() })
}

// rest checks that the round was completed, and checks the events and moves that belong to no replayed hand.
func (c *checker) rest(finished int) {
	endedByRules := c.openEnded && c.over && !c.voided
	whole := endedByRules || c.promised > 0 && finished >= int(c.promised)
	if !whole {
		if c.voided {
			c.RoundsVoided++
			c.note("table %v was voided", c.table.ID)
		}
		c.HandsUnfinished++
		c.note("table %v: %d of %d hands ended", c.table.ID, finished, c.promised)
	}
	for _, s := range c.seats {
		end := uint64(0) // last event replayed
		for _, r := range s.covered {
			end = max(end, r.last)
		}
		if c.blind {
			continue
		}
		for i, e := range s.Stream.events {
			if c.game != nil && !s.covers(e.number) && (whole || e.number < end) {
				c.between(s, e.number, s.Stream.payload(i))
			}
		}
		for _, m := range s.Moves {
			// The answers in an unfinished hand are in no archive yet.
			if m.Number != 0 && !s.moves[m.Prompt].found && (whole || m.Prompt <= end) {
				c.lost(s, m)
			}
		}
	}
}

func (c *checker) lost(s *seatCheck, m Move) {
	c.LostMoves++
	c.note("table %v player %d: move %d, on prompt %d, is missing from the archives", c.table.ID, s.Player, m.Number, m.Prompt)
}

// between checks an event outside the hands: it must not be one that belongs to a hand.
func (c *checker) between(s *seatCheck, number uint64, payload []byte) {
	var m wirepb.TableEvent
	if proto.Unmarshal(payload, &m) != nil {
		return // checker.listen has counted the malformed event
	}
	switch m.Body.(type) {
	case nil:
		if len(m.ProtoReflect().GetUnknown()) > 0 { // an event type of a later release
			return
		}
	case *wirepb.TableEvent_Opened, *wirepb.TableEvent_AutoPlay, *wirepb.TableEvent_HandSettled,
		*wirepb.TableEvent_RoundEnded, *wirepb.TableEvent_Released, *wirepb.TableEvent_Committed, *wirepb.TableEvent_Delayed,
		*wirepb.TableEvent_SeatChanged, *wirepb.TableEvent_Ready, *wirepb.TableEvent_Resigned, *wirepb.TableEvent_SeatStatus,
		*wirepb.TableEvent_EndDelayed:
		return
	}
	c.EventsWrong++
	c.note("table %v player %d event %d: %T outside of every archived hand", c.table.ID, s.Player, number, m.Body)
	c.known = tablegame.Audit{} // outside a hand, no tile is known
	c.tiles(s, 0, number, &m)
}
