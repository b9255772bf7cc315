package swarm

import (
	"context"
	"errors"
	"math"
	"time"

	"teahouse/bench/audit"
	"teahouse/bench/games/proof"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// sitting is the state of a player while it is at one table.
type sitting struct {
	*player
	seat       *seat
	table      *client.Table
	companions int            // number of this swarm's players at the table when it opened
	opening    *wirepb.Opened // the table's Opened event, reduced to the game and its encoding
	probing    bool           // this seat tests the download of hand records
	witness    *proof.Witness // nil = Config.Proof is not set
	turns      turns
	actor      *actor // nil = the player script does not play
	view       []byte // the latest one, if a script needs it
	departure  departure
	ending     ending
	thinking   bool   // the end of the wind-down has interrupted a think time
	release    func() // releases the hand records kept for the stay's audit; nil = none are kept
}

// errParked means that the player waits for an event. The goroutine must return without touching the player.
var errParked = errors.New("swarm: parked")

// errLeaving means that the player leaves an open table.
var errLeaving = errors.New("swarm: leaving")

// errVanishing means that the player disconnects from an open table without leaving it.
var errVanishing = errors.New("swarm: vanishing")

// attach attaches the player's client to the table, and sets up the seat's archive probe and proof witness if they are needed.
func (s *sitting) attach(ctx context.Context) (err error) {
	s.table, err = s.client.Attach(ctx, s.seat.table)
	if err != nil {
		return err
	}
	s.lane.seated.Add(1)
	if s.s.scripted(s.lane) {
		s.actor = newActor(ctx, s)
	}
	if s.lane.churns() {
		return nil
	}
	s.probing = s.sampled()
	if s.probing {
		s.probe(ctx, 1, wirepb.Code_NOT_FOUND)
	}
	if s.s.cfg.Proof != nil {
		s.witness = proof.NewWitness(s.table.ID(), s.table.Seat())
	}
	return nil
}

// proceed plays until the player parks or has left the table.
func (s *sitting) proceed(ctx context.Context) error {
	err := s.play(ctx)
	if err == errParked {
		return err
	}
	if s.actor != nil {
		s.actor.end()
	}
	if err == errLeaving {
		s.seat.listenNoLonger()
		err = nil
		if s.vanishes() {
			err = errVanishing
		}
	}
	s.phaseEnd.Store(0)
	s.lane.seated.Add(-1)
	if s.witness != nil {
		s.testify()
	}
	if err == nil {
		err = s.table.Leave(ctx)
	}
	if err == nil && !s.lane.churns() {
		s.past.left(s.table.ID())
	}
	return err
}

// shed reports whether the player must give up the round.
func (s *sitting) shed() bool { return s.seat.shed.Load() || s.s.failure.Load() != nil }

// next returns the next event, or parks the player. At an open table it returns errLeaving once the play is over.
func (s *sitting) next(ctx context.Context) (client.Event, error) {
	for {
		shed := s.shed()
		if s.lane.churns() && (shed || s.s.over()) {
			return client.Event{}, errLeaving
		}
		if shed && s.ending != resigned {
			s.ending, s.probing = resigned, false
			_, err := s.table.Resign(ctx)
			if err != nil && game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_OK { // a refusal means that the round is ending anyway
				return client.Event{}, err
			}
		}
		if e, ok, err := s.table.Poll(); ok || err != nil {
			return e, err
		}
		if ctx.Err() != nil {
			return client.Event{}, ctx.Err()
		}
		if s.actor != nil {
			if err := s.actor.proceed(ctx); err != nil {
				return client.Event{}, err
			}
		}
		if s.parking.park() {
			return client.Event{}, errParked
		}
	}
}

// play answers prompts until the table has released the player.
func (s *sitting) play(ctx context.Context) error {
	for {
		e, err := s.next(ctx)
		if err != nil {
			return err
		}
		if e.Signal != nil {
			if s.actor != nil {
				s.actor.hear(e.Signal)
			}
			continue
		}
		released := false
		s.witnessed(ctx, e)
		s.holdRecords(e)
		if e.View != nil {
			s.opened(e.View.Opened)
			released = e.View.Released
		} else {
			switch b := e.Event.Body.(type) {
			case *wirepb.TableEvent_Opened:
				s.opened(b.Opened)
			case *wirepb.TableEvent_HandEnded:
				if s.table.Seat() == 0 {
					s.lane.handsSeen.Add(1)
				}
			case *wirepb.TableEvent_Released:
				released = true
			}
		}
		if released && s.lane.churns() {
			return errLeaving
		}
		s.timeWait(e)
		if s.lane.churns() && s.leaves(e) {
			return errLeaving
		}
		open := s.turns.next(e)
		s.phaseEnd.Store(int64(s.turns.phaseEnd.Sub(s.s.made)))
		if s.lane.bot != nil {
			s.keepView(e)
		}
		if s.actor != nil {
			s.actor.follow(e)
		} else if open != nil {
			if err := s.answer(ctx, open, e.At); err != nil {
				return err
			}
		}
		if released {
			break
		}
	}
	if s.probing {
		s.probe(ctx, 1, wirepb.Code_OK)
	}
	return nil
}

// opened records the table's game, and counts this swarm's players at it.
func (s *sitting) opened(o *wirepb.Opened) {
	s.companions, s.opening = 0, &wirepb.Opened{Game: o.GetGame(), Json: o.GetJson()}
	for _, seat := range o.GetSeats() {
		if s.s.ours.get(game.PlayerID(seat.Player)) != nil {
			s.companions++
		}
	}
}

// keepView follows the view of a JSON game, whose events are whole views.
func (s *sitting) keepView(e client.Event) {
	if e.View != nil {
		s.view = e.View.Game
	} else if view := e.Event.GetGame(); view != nil {
		s.view = view
	}
}

// turn is the course of one prompt.
type turn struct {
	number  uint64
	asked   time.Time     // when the prompt was issued
	began   time.Time     // when the player read it
	thought time.Time     // when the player wanted to move
	latest  time.Time     // deadline for sending the move; zero = none
	due     time.Time     // in an open loop, when the move is scheduled
	pace    time.Duration // the mean time that the player is asked to wait before such a move; 0 = none
}

// beginTurn returns a prompt's turn, and its remaining limit for player.think. The player aims to move within half of the whole limit.
func (s *sitting) beginTurn(open *wirepb.OpenPrompt, asked time.Time) (t turn, limit time.Duration) {
	if s.seating.since.Load() != nil { // a prompt proves that the player is seated, so the wait for a table is over
		s.seating.end()
	}
	t = turn{number: open.Number, asked: asked, began: time.Now(), pace: s.s.cfg.Pace}
	if limit = s.turns.limit(open.Prompt, t.began); limit > 0 {
		t.latest = asked.Add(limit / 2)
		if t.pace > 0 { // the mean of think times that are cut off at half of the limit
			t.pace = time.Duration(-float64(t.pace) * math.Expm1(-float64(limit/2)/float64(t.pace)))
		}
		limit = max(1, limit-2*time.Since(asked))
	}
	return t, limit
}

// answer waits for a think time, then answers a prompt.
func (s *sitting) answer(ctx context.Context, open *wirepb.OpenPrompt, asked time.Time) error {
	t, limit := s.beginTurn(open, asked)
	if s.seat.AutoPlay || s.ending == resigned {
		return nil
	}
	t.due = s.think(ctx, limit)
	if ctx.Err() != nil {
		s.thinking = true
		return ctx.Err() // an abandoned move would make the client attach again
	}
	if s.shed() {
		return nil
	}
	t.thought = time.Now()
	move, err := s.decide(ctx, open.Prompt.GetGame())
	if err != nil {
		return err
	}
	if move == nil && (open.Prompt.GetOptional() || s.shed()) {
		return nil
	}
	if move != nil {
		refusal, err := s.send(ctx, t, move)
		ofBot := refusal != nil && s.lane.bot != nil && listedMove(s.rand, open.Prompt.GetGame()) == nil
		if !ofBot || open.Prompt.GetOptional() {
			return err
		}
	}
	return s.autoPlay(ctx)
}

// autoPlay leaves the seat to the cluster, because the player has no move that the rules accept.
func (s *sitting) autoPlay(ctx context.Context) error {
	s.seat.AutoPlay = true
	s.lane.autoPlayed.Store(true)
	if _, err := s.table.AutoPlay(ctx, true); game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_OK {
		return err
	}
	return nil // auto-play was refused, which the meter counts; the seat's prompts will time out
}

// send makes a move and records it. After a refusal, which the meter counts, the prompt is still open. An error ends the sitting.
func (s *sitting) send(ctx context.Context, t turn, move []byte) (refusal, err error) {
	sent := audit.Move{Prompt: t.number, Hash: audit.HashMove(move), Sent: time.Since(s.s.made)}
	s.movedAt.Store(int64(sent.Sent))
	s.moving.Store(uint64(s.table.ID()))
	sent.Number, err = s.table.Move(ctx, t.number, move)
	sent.Answered = time.Since(s.s.made)
	s.moving.Store(0)
	if !s.s.over() {
		s.s.effort.moved(t, s.s.made.Add(sent.Sent), s.s.made.Add(sent.Answered))
	}
	refused := game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_OK
	if err != nil && !refused {
		s.s.meter.abandoned(s.index, sent.Answered-sent.Sent)
	}
	if !refused && !t.due.IsZero() {
		s.s.meter.made(time.Since(t.due))
	}
	sent.Gone = game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_PROMPT_GONE
	s.seat.Moves = append(s.seat.Moves, sent)
	switch game.CodeOf(err, wirepb.Code_OK) {
	case wirepb.Code_PROMPT_GONE:
		if !t.latest.IsZero() && s.s.made.Add(sent.Sent).After(t.latest) {
			s.watch.missed(t.latest, time.Now())
		}
		return nil, nil
	case wirepb.Code_OK, wirepb.Code_TABLE_GONE, wirepb.Code_NOT_SEATED, wirepb.Code_SUPERSEDED:
		return nil, err
	}
	return err, nil
}

func (s *sitting) decide(ctx context.Context, prompt []byte) ([]byte, error) {
	if s.lane.bot != nil {
		if move := listedMove(s.rand, prompt); move != nil {
			return move, nil
		}
		return s.askBot(ctx), nil
	}
	if !s.seat.mahjong {
		return decide(s.opening, s.rand, s.table.View(), prompt)
	}
	s.seat.mu.Lock()
	hand := s.seat.tiles
	s.seat.mu.Unlock()
	return decideMahjong(s.rand, hand, prompt)
}

// sampled reports whether this seat should test the download of hand records. It picks seat 0 at one table in 16, starting with the first.
func (s *sitting) sampled() bool {
	return s.table.Seat() == 0 && s.s.sittings.Add(1)%16 == 1
}

// probe asks for a hand's archive and expects want.
func (s *sitting) probe(ctx context.Context, hand uint32, want wirepb.Code) {
	archive, err := s.s.downloadOwn(ctx, s.id, s.table.ID(), hand)
	if ctx.Err() != nil {
		return
	}
	if got := game.CodeOf(err, wirepb.Code_OK); err != nil && got == wirepb.Code_OK {
		s.s.meter.count("archive.hand unanswered")
	} else if got != want {
		s.s.meter.count("archive.hand " + got.String())
	} else if err == nil {
		s.s.book.sample(s.table.ID(), hand, s.id, archive)
	}
}
