package play

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/bench/games/play/screen"
	"teahouse/bench/games/proof"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// session executes the player's actions on the network and sends updates (news) to the screen.
type session struct {
	addr   string
	games  func(string) game.Game
	log    *slog.Logger
	notify func(news any) // sends an update to the screen; never waits for the session
	file   string         // the login file

	mu    sync.Mutex
	login login

	actions chan any                     // actions for the run loop
	table   atomic.Pointer[client.Table] // the player's table; nil = not seated
}

// do executes an action. It handles table actions and language changes itself, and passes the rest to the run loop.
func (s *session) do(ctx context.Context, wish any) {
	var err error
	t := s.table.Load()
	switch w := wish.(type) {
	case screen.Speak:
		s.remember(func(l *login) { l.Language = w.Language })
		return
	case screen.Move:
		if t != nil {
			_, err = t.Move(ctx, w.Prompt, w.Payload)
		}
	case screen.AutoPlay:
		if t != nil {
			_, err = t.AutoPlay(ctx, w.On)
		}
	case screen.Ready:
		if t != nil {
			_, err = t.Ready(ctx, w.Hand)
		}
	default:
		select {
		case s.actions <- wish:
		case <-ctx.Done():
		}
		return
	}
	s.answered(ctx, err)
}

func (s *session) answered(ctx context.Context, err error) {
	if ctx.Err() == nil {
		s.notify(screen.Answered{Code: codeOf(err)})
	}
}

// codeOf is the code of an error, and OK without one.
func codeOf(err error) wirepb.Code {
	if err == nil {
		return wirepb.Code_OK
	}
	return game.CodeOf(err, wirepb.Code_UNAVAILABLE)
}

// remember updates the login and saves it. A failure is only logged: the player would be a new guest next time.
func (s *session) remember(change func(*login)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	old := s.login
	change(&s.login)
	if s.login == old {
		return
	}
	if err := s.login.write(s.file); err != nil {
		s.log.Warn("cannot save the login", "err", err)
	}
}

func (s *session) known() login {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.login
}

// run plays until ctx ends.
func (s *session) run(ctx context.Context) {
	for ctx.Err() == nil {
		c := s.dial(ctx)
		if c == nil {
			return
		}
		s.stay(ctx, c)
		s.keep(c)
		why := codeOf(c.Err())
		c.Close()
		s.table.Store(nil)
		if ctx.Err() != nil {
			return
		}
		if unknown(why) {
			s.remember(func(l *login) { l.Token = "" })
			continue
		}
		s.notify(screen.Over{Code: why})
		if !s.await(ctx, again) {
			return
		}
	}
}

func again(wish any) bool {
	_, ok := wish.(screen.TakeOver)
	return ok
}

// keep saves the client's newest token.
func (s *session) keep(c *client.Client) {
	if token := c.Token(); token != "" {
		s.remember(func(l *login) { l.Token = token })
	}
}

// await discards actions until meant accepts one. It returns false if ctx is done first.
func (s *session) await(ctx context.Context, meant func(wish any) bool) bool {
	for {
		select {
		case w := <-s.actions:
			if meant(w) {
				return true
			}
		case <-ctx.Done():
			return false
		}
	}
}

// unknown reports whether the code means that the token is permanently invalid.
func unknown(c wirepb.Code) bool {
	return c == wirepb.Code_TOKEN_INVALID || c == wirepb.Code_TOKEN_EXPIRED || c == wirepb.Code_LOGGED_OUT
}

// dial logs in with the saved token, or else asks for a name and logs in as a guest. It returns nil once ctx is done.
func (s *session) dial(ctx context.Context) *client.Client {
	why := wirepb.Code_OK
	for {
		who := s.known()
		if who.Token == "" {
			s.notify(screen.Door{Code: why})
			sat := s.await(ctx, func(w any) bool {
				guest, ok := w.(screen.SitDown)
				who.Name = guest.Name
				return ok
			})
			if !sat {
				return nil
			}
		}
		c, err := client.Dial(ctx, client.Config{
			Addr: s.addr, Name: who.Name, Token: who.Token, Program: "teahouse-play", Games: s.games, Logger: s.log,
			BackoffMax: time.Second, // retry quickly: a person is waiting
			Hooks: client.Hooks{
				Disconnected: func(error) { s.notify(screen.Line{Up: false}) },
				Resumed:      func() { s.notify(screen.Line{Up: true}) },
				Noticed: func(n *wirepb.Notice) {
					if w := n.GetWaiting(); w != nil {
						s.notify(screen.Leader{Known: w.Over})
					}
				},
			},
		})
		if err == nil {
			s.remember(func(l *login) { l.Name, l.Token = who.Name, c.Token() })
			return c
		}
		if ctx.Err() != nil {
			return nil
		}
		why = codeOf(err)
		if unknown(why) {
			s.remember(func(l *login) { l.Token = "" })
		} else if who.Token != "" { // the token is still valid
			s.notify(screen.Over{Code: why})
			if !s.await(ctx, again) {
				return nil
			}
		}
	}
}

// stay alternates between the lobby and tables until the client closes.
func (s *session) stay(ctx context.Context, c *client.Client) {
	ctx, cancel := context.WithCancel(ctx)
	var watch sync.WaitGroup
	defer watch.Wait()
	defer cancel()
	watch.Go(func() {
		select {
		case <-c.Done():
			cancel()
		case <-ctx.Done():
		}
	})
	at := c.Table()
	for ctx.Err() == nil {
		if at == 0 {
			at = s.lobby(ctx, c)
			continue
		}
		if err := s.sit(ctx, c, at); err != nil {
			s.notify(screen.In{})
			s.answered(ctx, err)
		}
		s.table.Store(nil)
		at = 0
	}
}

// lookEvery is how often the lobby refreshes the queue list.
const lookEvery = 2 * time.Second

// found is the outcome of waiting in a queue.
type found struct {
	table game.TableID
	err   error
}

// lobby shows the available games and handles queueing. It returns the matched table, or 0 if ctx is done.
func (s *session) lobby(ctx context.Context, c *client.Client) game.TableID {
	s.notify(screen.In{})
	s.standing(ctx, c)
	tick := time.NewTicker(lookEvery)
	defer tick.Stop()
	var ticket atomic.Uint64
	var ended chan found
	stop := func() {}
	defer func() { stop() }()
	queue := func() {
		stop()
		waiting, cancel := context.WithCancel(ctx)
		var one sync.WaitGroup
		stop = func() {
			cancel()
			one.Wait() // otherwise it could still report progress of a stale ticket
		}
		out := make(chan found, 1)
		one.Go(func() { s.queue(waiting, c, &ticket, out) })
		ended = out
	}
	queue() // a ticket from the program's previous run may still be queued
	for {
		if ticket.Load() == 0 {
			list := &wirepb.ListReply{}
			if err := c.Repeat(ctx, "queue.list", 0, &wirepb.ListRequest{}, list); err == nil {
				s.notify(screen.Offers{Queues: list.Queues})
			}
		}
		select {
		case <-ctx.Done():
			return 0
		case <-tick.C:
		case f := <-ended:
			if f.err == nil {
				return f.table
			}
			ticket.Store(0)
			ended = nil
			s.notify(screen.In{})
			s.answered(ctx, f.err)
		case w := <-s.actions:
			switch w := w.(type) {
			case screen.Join:
				stop()
				id, err := c.Join(ctx, w.JoinRequest)
				switch codeOf(err) {
				case wirepb.Code_OK, wirepb.Code_ALREADY_QUEUED:
					ticket.Store(id)
					s.notify(screen.Waiting{})
					queue()
				case wirepb.Code_AT_TABLE:
					return c.Table()
				default:
					s.answered(ctx, err)
				}
			case screen.Cancel:
				err := c.Cancel(ctx, ticket.Load())
				if codeOf(err) == wirepb.Code_AT_TABLE {
					return c.Table()
				}
				stop()
				ticket.Store(0)
				ended = nil
				s.notify(screen.In{})
			}
		}
	}
}

// queue reports a ticket's progress to the screen and sends the outcome to ended. Without a ticket it sends nothing.
func (s *session) queue(ctx context.Context, c *client.Client, ticket *atomic.Uint64, ended chan<- found) {
	p, err := c.WaitProgress(ctx, nil)
	for ; p != nil; p, err = c.WaitProgress(ctx, p) {
		ticket.Store(p.Ticket)
		s.notify(screen.Waiting{Progress: p})
	}
	if err != nil || ticket.Load() == 0 {
		return
	}
	table, err := c.WaitMatched(ctx)
	if ctx.Err() == nil {
		ended <- found{table, err}
	}
}

// standing fetches the player's profile, recent hands and ratings for the screen.
func (s *session) standing(ctx context.Context, c *client.Client) {
	profile, hands := &wirepb.ProfileReply{}, &wirepb.HandsReply{}
	err := errors.Join(c.Call(ctx, "account.profile", 0, &wirepb.ProfileRequest{}, profile),
		c.Call(ctx, "account.hands", 0, &wirepb.HandsRequest{Limit: 100}, hands))
	if err == nil {
		public := &wirepb.PersonReply{}
		_ = c.Call(ctx, "player.profile", 0, &wirepb.PersonRequest{Player: uint64(c.Player())}, public) // a new guest has no profile yet
		s.notify(screen.Standing{Profile: profile, Hands: hands.Hands, Ratings: public.Modes})
	}
}

// sit shows a table until the player goes back to the lobby.
func (s *session) sit(ctx context.Context, c *client.Client, id game.TableID) error {
	t, err := c.Attach(ctx, id)
	if err != nil {
		return err
	}
	s.table.Store(t)
	s.notify(screen.Seated{Table: id, Own: t.Seat()})
	witness := proof.NewWitness(id, t.Seat())
	for {
		e, err := t.Receive(ctx)
		if err != nil {
			return err
		}
		if e.View != nil {
			witness.Missed(e.View)
		} else {
			witness.Told(e.Event)
		}
		s.notify(screen.Happened{Event: e, View: t.View().Game()})
		if committed := e.Event.GetCommitted(); committed != nil {
			s.contribute(ctx, t, witness, committed.Hand)
		}
		if e.Event.GetRoundEnded() != nil || e.View.GetRoundEnded() {
			s.notify(s.check(witness))
		}
		if e.Event.GetReleased() != nil || e.View.GetReleased() {
			break
		}
	}
	s.keep(c)
	if err := t.Leave(ctx); err != nil {
		s.log.Info("the table does not know that it is left", "err", err) // harmless: the table closes even if Leave fails
	}
	s.await(ctx, func(w any) bool { _, ok := w.(screen.Lobby); return ok })
	return nil
}

// contribute sends a secret nonce for the deal, so that the server cannot choose the wall.
func (s *session) contribute(ctx context.Context, t *client.Table, w *proof.Witness, hand uint32) {
	nonce := s.known().nonce(t.ID(), hand)
	if _, err := t.Contribute(ctx, hand, nonce); err == nil {
		w.Contributed(hand, nonce)
	}
}

// check verifies the round's deals against the table's commitments.
func (s *session) check(w *proof.Witness) (c screen.Checked) {
	for _, r := range w.Records() {
		// An earlier start of this program may have added the nonce.
		if mine := s.known().nonce(game.TableID(r.Table), r.Hand); len(r.Nonce) == 0 && r.Seat < len(r.Nonces) && bytes.Equal(r.Nonces[r.Seat], mine) {
			r.Nonce = mine
		}
		c.Deals++
		if len(r.Check().Problems) > 0 {
			c.Wrong++
		}
	}
	return c
}
