package playground

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"teahouse/node/table"
	"teahouse/pkg/game"
	"teahouse/pkg/gamecase"
)

const (
	tickInterval = 50 * time.Millisecond
	botDelayMS   = 300 // pause before a bot's move, so that the author can follow
	botTries     = 4   // moves that a bot may choose for a prompt if the rules reject them, as on a node
)

// entry is a line in the list of moves.
type entry struct {
	action
	bot     bool
	steps   []gamecase.Step // the calls into the game's rules that the entry caused when it was last applied
	failure string          // why the current rules cannot play it; empty = they can, or have not tried
	faulty  bool            // the failure is a bug in the rules, not the rejection of an illegal move
}

// offer is a game that the playground can play.
type offer struct {
	game.Game
	source   Source
	defaults []byte // default options, as JSON
}

// session is the playground's one table, with its list of moves. Going back to a move and reloading the rules both replace the table
// (a run) by a new one that replays the moves. While the author is at an earlier position in the list, neither bots nor deadlines act.
type session struct {
	sources []Source
	log     *console
	cases   string // directory for saved test cases (Config.Cases)

	mu       sync.Mutex
	builds   []string // Source.Build of each source, when its games were last loaded
	offers   []offer
	setup    gamecase.Case   // the hand's initial settings; Steps is empty
	opening  gamecase.Case   // setup of the round's first hand
	guests   gamecase.Guests // players at an open table
	history  []entry
	target   int    // how many entries of history to play: the position that the author has selected
	run      *run   // nil = no hand could be dealt
	failure  string // why run is nil
	tables   uint64 // runs so far
	bots     [game.MaxSeats]bool
	resting  [game.MaxSeats]bool // bots that wait for another seat's action
	enforced bool                // deadlines also expire for the seats that the author plays
	clients  map[*client]bool
	logins   uint64 // counts the frames' logins; the epoch of the latest
	closed   bool

	revision int
	logged   int           // number of the newest console line when revision last changed
	changed  chan struct{} // closed and replaced with each revision
}

// newSession starts the smallest table of the first game.
func newSession(ctx context.Context, sources []Source, log *console, cases string) (*session, error) {
	s := &session{sources: sources, log: log, cases: cases, clients: make(map[*client]bool), changed: make(chan struct{})}
	if err := s.loadLocked(ctx); err != nil {
		return nil, err
	}
	if len(s.offers) == 0 {
		return nil, errors.New("there is no typed or scripted game; add --game COMMAND or --build DIR")
	}
	g := s.offers[0]
	s.setup = gamecase.Case{Game: g.Name(), Seats: min(max(game.TraitsOf(g.Game).MinSeats, 2), g.Seats()), Seed: newSeed()}
	s.opening = s.setup
	s.replayLocked(ctx)
	return s, nil
}

func newSeed() string { return strings.ToLower(rand.Text()[:8]) }

func (s *session) close() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closed = true
	return closeAll(s.sources)
}

// loadLocked gets the newest rules of all games. If one source fails, it still loads the games of the others.
func (s *session) loadLocked(ctx context.Context) (err error) {
	if s.closed {
		return errors.New("the playground has stopped")
	}
	s.builds, s.offers = nil, nil
	for _, from := range s.sources {
		s.builds = append(s.builds, from.Build())
		games, failed := from.Games(ctx)
		err = errors.Join(err, failed)
		for _, g := range games {
			if game.TraitsOf(g).JSON {
				defaults, _ := g.Rules(nil) // if this fails, so does startRun, which reports the error
				s.offers = append(s.offers, offer{g, from, defaults})
			}
		}
	}
	return err
}

func (s *session) offerLocked(name string) (offer, error) {
	for _, o := range s.offers {
		if o.Name() == name {
			return o, nil
		}
	}
	return offer{}, fmt.Errorf("there is no typed or scripted game %.64q", name)
}

// replayLocked replaces the run by one that has played the history up to the target, or up to the first entry that fails.
func (s *session) replayLocked(ctx context.Context) {
	for count, done := s.target, false; !done; {
		count, done = s.tryReplayLocked(ctx, count)
	}
	clear(s.resting[:])
	for c := range s.clients {
		c.reseat(s.run)
	}
	s.publishLocked(nil)
}

// tryReplayLocked plays count entries at a new table. If one fails, that table is unusable, and played is the entry's index.
func (s *session) tryReplayLocked(ctx context.Context, count int) (played int, done bool) {
	s.run, s.failure = nil, ""
	s.tables++
	mark, loadErr := s.log.mark(), s.loadLocked(ctx)
	o, err := s.offerLocked(s.setup.Game)
	if err == nil {
		s.run, err = startRun(o.Game, &s.setup, game.MakeTableID(1, s.tables))
	}
	if err != nil {
		s.failure = s.log.explain(mark, errors.Join(loadErr, err))
		return 0, true
	}
	if s.guests == nil {
		s.guests = slices.Clone(s.run.hand.round.Guests)
	}
	for _, g := range s.guests {
		if g.SitsOut {
			s.run.showSittingOut(g)
		}
	}
	for i := range count {
		if _, err := s.applyLocked(&s.history[i]); err != nil {
			return i, false
		}
	}
	return count, true
}

// applyLocked passes an entry to the run, and notes the outcome in it.
func (s *session) applyLocked(e *entry) (pushes []table.Push, err error) {
	mark := s.log.mark()
	e.steps, pushes, err = s.run.apply(e.action)
	e.failure, e.faulty = "", err != nil && !rejected(err)
	if e.faulty {
		e.failure = s.log.explain(mark, err)
	} else if err != nil {
		e.failure = "The rules reject it now: " + detailOf(err)
	}
	return pushes, err
}

// detailOf returns the text of an error without its code.
func detailOf(err error) string {
	if e, is := errors.AsType[*game.Error](err); is {
		return e.Detail
	}
	return err.Error()
}

var errFault = errors.New("the rules have failed")

// playLocked adds an action at the current position, and drops the entries after it. A rejected move changes nothing. An
// action on which the rules fail stays in the list, just after the position.
func (s *session) playLocked(ctx context.Context, a action, bot bool) error {
	if s.run == nil {
		return errors.New("there is no table")
	}
	a.waitMS = s.run.after(s.run.waited()) - s.run.nowMS
	e, position := entry{action: a, bot: bot}, s.run.played
	optional := bot && s.run.hand.Prompt(a.seat).Optional
	pushes, err := s.applyLocked(&e)
	if err != nil && !e.faulty {
		return err
	}
	s.history, s.target = append(s.history[:position], e), s.run.played
	if err != nil {
		s.replayLocked(ctx)
		return errFault
	}
	// An optional prompt may reopen after each move, and bots would never stop answering it.
	if optional {
		s.resting[a.seat] = true
	} else {
		clear(s.resting[:])
	}
	s.publishLocked(pushes)
	return nil
}

// publishLocked sends a change to the seats, the spectators and the page.
func (s *session) publishLocked(pushes []table.Push) {
	s.revision++
	for c := range s.clients {
		c.update(s.run, s.revision, pushes)
	}
	s.logged = s.log.mark()
	close(s.changed)
	s.changed = make(chan struct{})
}

// keepTime applies new rules, bots' moves and deadlines until ctx ends.
func (s *session) keepTime(ctx context.Context) {
	tick := time.NewTicker(tickInterval)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
			s.tick(ctx)
		}
	}
}

func (s *session) tick(ctx context.Context) {
	s.mu.Lock()
	defer s.mu.Unlock()
	live := s.run != nil && s.run.played == len(s.history) && !s.run.table.Over()
	switch {
	case !slices.EqualFunc(s.sources, s.builds, func(from Source, build string) bool { return from.Build() == build }):
		s.log.drop(failure)
		s.log.add(status, "Loaded the saved rules.")
		for i := range s.history {
			s.history[i].failure, s.history[i].faulty = "", false
		}
		s.replayLocked(ctx)
	case live && s.moveBotLocked(ctx):
	case live && s.deadlinePassesLocked():
		_ = s.playLocked(ctx, action{op: gamecase.Timeout}, false) // the page's move list shows a failure
	}
	if s.log.mark() != s.logged {
		s.publishLocked(nil)
	}
}

// moveBotLocked lets one bot act, and reports whether one has tried.
func (s *session) moveBotLocked(ctx context.Context) bool {
	for seat := range s.setup.Seats {
		waiting := s.bots[seat] && !s.resting[seat] && s.run.prompted(seat)
		if !waiting || s.run.waited() < botDelayMS {
			continue
		}
		mark, optional := s.log.mark(), s.run.hand.Prompt(seat).Optional
		var err error
		for range botTries {
			var move []byte
			if move, err = s.run.botMove(seat); err != nil && !rejected(err) {
				s.log.explain(mark, fmt.Errorf("the bot of seat %d: %w", seat, err))
				s.bots[seat] = false
				s.replayLocked(ctx) // the game's process may have ended
				return true
			} else if err == nil {
				err = s.playLocked(ctx, action{op: gamecase.Move, seat: seat, move: move}, true)
			}
			if !rejected(err) {
				return true
			}
		}
		s.resting[seat] = true
		if !optional {
			s.log.add(warning, fmt.Sprintf("the bot of seat %d finds no legal move: %s", seat, detailOf(err)))
		}
		return true
	}
	return false
}

// deadlinePassesLocked reports whether a deadline is due and need not wait for a seat that the author plays.
func (s *session) deadlinePassesLocked() bool {
	due := s.run.due()
	if due == nil {
		return false
	}
	if autoPlay := due.GetPrompt() != 0 && s.run.resigned(int(due.GetSeat())); autoPlay || s.enforced {
		return true
	}
	for seat := range s.setup.Seats {
		if !s.bots[seat] && s.run.prompted(seat) {
			return false
		}
	}
	return true
}

// restartLocked replaces the table, its guests and its history, unless the setup is invalid.
func (s *session) restartLocked(ctx context.Context, setup gamecase.Case, guests gamecase.Guests) error {
	o, err := s.offerLocked(setup.Game)
	if err != nil {
		return err
	}
	setup.Steps, setup.State, setup.Scores, setup.Carry, setup.RoundOver, setup.Places = nil, nil, nil, nil, nil, nil
	if setup.Seed == "" {
		setup.Seed = newSeed()
	}
	if _, err := setup.Setup(o.Game); err != nil {
		return err
	}
	if setup.Game != s.setup.Game {
		clear(s.bots[:])
	}
	s.setup, s.guests, s.history, s.target = setup, guests, nil, 0
	s.replayLocked(ctx)
	return nil
}

// newRoundLocked replaces the table by the first hand of a round, unless the setup is invalid.
func (s *session) newRoundLocked(ctx context.Context, setup gamecase.Case) error {
	if err := s.restartLocked(ctx, setup, nil); err != nil {
		return err
	}
	s.opening = s.setup
	return nil
}

// playAgainLocked starts a round with the settings of the last one and a new seed.
func (s *session) playAgainLocked(ctx context.Context) {
	setup := s.opening
	setup.Seed = ""
	if err := s.newRoundLocked(ctx, setup); err != nil {
		s.log.add(failure, "Cannot start another round: "+detailOf(err))
	}
}

// nextHandLocked replaces the table by the next hand of its round.
func (s *session) nextHandLocked(ctx context.Context) error {
	if s.run == nil {
		return errors.New("there is no table")
	}
	round := *s.run.hand.round // work on a copy, in case the next hand cannot start
	round.Guests = slices.Clone(s.guests)
	continues, err := round.Close(s.run.hand.Hand)
	switch {
	case err != nil:
	case !continues:
		err = errors.New("the round is over")
	case round.Setup.OpenSeats:
		err = round.Reseat()
	}
	if err != nil {
		return err
	}
	bots := s.bots
	for seat, p := range round.Setup.Players { // a bot stays with its player
		before := s.run.seatOf(p.ID)
		s.bots[seat] = before >= 0 && bots[before]
	}
	err = s.restartLocked(ctx, following(s.setup, &round), round.Guests)
	if err != nil {
		s.bots = bots
	}
	return err
}

// following returns c with the setup of the round's current hand, including what carries over from the earlier hands.
func following(c gamecase.Case, round *gamecase.Round) gamecase.Case {
	next := round.Setup
	c.Seats, c.Hand, c.Totals, c.Carried, c.Dealer, c.Seed = next.Seats, next.Hand, next.Totals, next.Carried, next.Dealer, ""
	c.Inventories = nil
	if slices.ContainsFunc(next.Players, func(p game.Player) bool { return p.Inventory != nil }) {
		for _, p := range next.Players {
			c.Inventories = append(c.Inventories, p.Inventory)
		}
	}
	if !next.OpenSeats {
		c.Out = round.Out()
		return c
	}
	c.Players, c.Chairs, c.SeatData = nil, nil, nil
	for _, p := range next.Players {
		c.Players, c.Chairs, c.SeatData = append(c.Players, uint64(p.ID)), append(c.Chairs, p.Chair), append(c.SeatData, p.Data)
	}
	if !slices.ContainsFunc(next.Players, func(p game.Player) bool { return p.Data != nil }) {
		c.SeatData = nil
	}
	return c
}

// saveLocked saves the moves up to the current position as a test case. If the next move hits a bug in the rules, the case ends
// with that move and expects no state, so that it fails until the bug is fixed.
func (s *session) saveLocked(name string) (path string, err error) {
	if s.run == nil {
		return "", errors.New("there is no position to save")
	}
	c, entries := s.setup, s.history[:s.run.played]
	c.Options = s.run.setup.Rules // save every option, so that a changed default does not alter the case
	if next := s.run.played; next < len(s.history) && s.history[next].faulty {
		entries = s.history[:next+1]
	} else {
		c.State = gamecase.State(s.run.hand.Hand)
		if o := s.run.hand.outcome; o != nil {
			c.Scores, c.Carry = o.Scores, o.Carried
			if o.Ranked {
				c.Places = o.Places
			}
			if p := game.TraitsOf(s.run.table.Game()).Policy; p != nil && p.EndsRound {
				c.RoundOver = &o.Result.EndsRound
			}
		}
	}
	for _, e := range entries {
		c.Steps = append(c.Steps, e.steps...)
	}
	o, err := s.offerLocked(c.Game)
	if err != nil {
		return "", err
	}
	project := "."
	if p, is := o.source.(*program); is && p.root != "" {
		project = p.root
	}
	dir, err := filepath.Abs(cmp.Or(s.cases, filepath.Join(project, gamecase.Dir)))
	if err != nil {
		return "", err
	}
	return c.Save(dir, name)
}
