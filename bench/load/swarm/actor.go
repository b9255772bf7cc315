package swarm

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"teahouse/bench/audit"
	"teahouse/bench/load/playerpool"
	"teahouse/bench/report"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	scripted "teahouse/pkg/game/player"
	"teahouse/pkg/wire/wirepb"
)

const (
	minWake, maxWake = 10 * time.Millisecond, 24 * time.Hour
	// maxUnread limits the signals that wait for a player's next call, and maxChats its unanswered chat messages.
	maxUnread, maxChats = 256, 8
)

// actor lets the player script play a sitting. It never blocks the player's goroutine, which must read signals as they come. Think
// times, calls, moves and chat run elsewhere, and post their results to it.
type actor struct {
	*sitting
	life   context.Context // ends with the sitting
	cancel context.CancelFunc
	tasks  sync.WaitGroup
	log    *audit.SignalLog

	mu    sync.Mutex
	inbox []func() error

	// The rest is owned by the player's goroutine.
	hand        uint32
	inHand      bool   // the hand is in play
	read        uint64 // the number of the latest event
	connections int64  // player.connections at the latest signal

	place  scripted.Place // as the script knows it
	next   scripted.Call  // what the script has not been told yet
	due    time.Time      // since when a call is due; zero = none is
	wakeAt time.Time      // zero = the script has asked for no call
	timer  *time.Timer

	prompt       *wirepb.OpenPrompt // nil = none is open
	turn         turn               // of prompt
	stopThinking context.CancelFunc
	ready        bool // the think time is over

	calling, moving bool
	chats           int
}

func newActor(ctx context.Context, s *sitting) *actor {
	a := &actor{sitting: s, log: s.s.logs.join(s.table.ID()), stopThinking: func() {}, timer: time.AfterFunc(maxWake, s.parking.wake)}
	a.life, a.cancel = context.WithCancel(ctx)
	a.connections = s.player.connections.Load()
	a.seat.Signals.Connected(time.Now())
	return a
}

// end waits for the reply to a move in flight, which the audit needs.
func (a *actor) end() {
	a.cancel()
	a.timer.Stop()
	a.tasks.Wait()
	a.thinking = a.prompt != nil || !a.wakeAt.IsZero()
	a.s.logs.leave(a.table.ID())
}

// post has the player's goroutine run result.
func (a *actor) post(result func() error) {
	a.mu.Lock()
	a.inbox = append(a.inbox, result)
	a.mu.Unlock()
	a.parking.wake()
}

// follow takes an event or a snapshot.
func (a *actor) follow(e client.Event) {
	a.read = e.Number
	if v := e.View; v != nil {
		a.hand, a.inHand = v.Hand, len(v.Game) > 0 && v.Finished == nil && !v.RoundEnded
		a.see(v.Game)
		a.ask(v.Prompt, e.At)
		return
	}
	switch b := e.Event.GetBody().(type) {
	case *wirepb.TableEvent_HandStarted:
		a.hand, a.inHand, a.next.Signals = b.HandStarted.Hand, true, nil
	case *wirepb.TableEvent_Game:
		a.see(b.Game)
	case *wirepb.TableEvent_Prompt:
		a.ask(&wirepb.OpenPrompt{Number: e.Number, Prompt: b.Prompt}, e.At)
	case *wirepb.TableEvent_Closed:
		a.ask(nil, e.At)
	case *wirepb.TableEvent_HandEnded, *wirepb.TableEvent_RoundEnded:
		a.inHand, a.view, a.due, a.wakeAt = false, nil, time.Time{}, time.Time{}
		a.ask(nil, e.At)
	}
}

func (a *actor) see(view []byte) {
	if a.inHand && !slices.Equal(view, a.view) {
		a.view, a.next.View = view, view
		a.want(time.Now())
	}
}

// want makes a call due.
func (a *actor) want(since time.Time) { a.due = cmp.Or(a.due, since) }

// ask replaces the prompt, and starts the think time after which the script sees it.
func (a *actor) ask(open *wirepb.OpenPrompt, asked time.Time) {
	if open.GetNumber() == a.prompt.GetNumber() {
		return
	}
	a.stopThinking()
	a.prompt, a.ready = open, false
	if open == nil {
		return
	}
	var limit time.Duration
	a.turn, limit = a.beginTurn(open, asked)
	if open.Prompt.GetOptional() {
		a.turn.latest, a.turn.pace, limit = time.Time{}, a.s.cfg.Pace, 0
	}
	if a.s.cfg.Pace == 0 {
		a.thought()
		return
	}
	ctx, stop := context.WithCancel(a.life)
	a.stopThinking = stop
	d := a.thinkTime(limit)
	a.tasks.Go(func() {
		a.s.pacer.wait(ctx, d)
		a.post(func() error {
			if ctx.Err() == nil {
				a.thought()
			}
			return nil
		})
	})
}

// thought ends the think time. From now on, it is the script's choice if the prompt times out.
func (a *actor) thought() {
	a.ready = true
	if !a.moving { // else the reply to that move makes the call due
		a.want(time.Now())
	}
	if !a.prompt.Prompt.GetOptional() {
		a.seat.Passed = append(a.seat.Passed, a.prompt.Number)
	}
}

// hear takes a signal.
func (a *actor) hear(s *client.Signal) {
	if now := a.player.connections.Load(); now != a.connections {
		a.connections = now
		a.seat.Signals.Connected(time.Now())
	}
	from := audit.Source{Hand: a.hand, Seat: s.Seat, Kept: s.Kept || s.Cleared}
	a.s.signals.arrived(a.seat.Signals.Receive(a.log, from, s.Value, a.table.Seat()))
	a.lane.played.Store(true)
	unread := a.next.Signals[max(0, len(a.next.Signals)+1-maxUnread):]
	a.next.Signals = append(unread, scripted.Signal{Seat: s.Seat, Value: s.Value, Cleared: s.Cleared})
}

// proceed takes the posted results, and calls the script if that is due. The player calls it when it has read all events.
func (a *actor) proceed(ctx context.Context) error {
	a.mu.Lock()
	results := a.inbox
	a.inbox = nil
	a.mu.Unlock()
	for _, result := range results {
		if err := result(); err != nil {
			return err
		}
	}
	woken := !a.wakeAt.IsZero() && !time.Now().Before(a.wakeAt)
	if woken {
		a.due = a.wakeAt
	}
	if !a.due.IsZero() && !a.calling && a.view != nil && a.ending != resigned && a.table.Seat() != game.Public {
		a.call(ctx, woken)
	}
	return nil
}

// call submits what has changed since the last call.
func (a *actor) call(ctx context.Context, woken bool) {
	call, t := a.next, a.turn
	call.ID = a.index
	if !a.introduced {
		call.Seed, a.introduced = fmt.Sprintf("%d:%d", a.s.cfg.Seed, a.index), true
	}
	place := scripted.Place{Game: a.lane.mode.GetGame(), Table: a.table.ID().String(), Hand: int(a.hand), Seat: a.table.Seat()}
	if place != a.place {
		call.Place, a.place = place, place
	}
	if a.ready && !a.moving {
		call.Prompt = &scripted.Prompt{Moves: []json.RawMessage{}, Optional: a.prompt.Prompt.GetOptional()}
		_ = json.Unmarshal(a.prompt.Prompt.GetGame(), call.Prompt) // a prompt of another form lists no moves
	}
	t.thought = a.due
	if woken { // the script has added a wait of its own
		t.pace = max(t.pace, t.thought.Sub(t.began))
	}
	a.next, a.due, a.wakeAt, a.calling = scripted.Call{}, time.Time{}, time.Time{}, true
	prompted := call.Prompt != nil
	a.s.script.Submit(call, func(action playerpool.Action) {
		a.post(func() error {
			a.calling = false
			if !a.inHand || int(a.hand) != place.Hand || a.ending == resigned {
				return nil
			}
			if err := a.act(ctx, action, t, prompted); err != nil {
				a.s.scriptFailed(err)
			}
			return nil
		})
	})
}

// act carries out an action. An error is the script's fault.
func (a *actor) act(ctx context.Context, action playerpool.Action, t turn, prompted bool) error {
	switch {
	case action.Moves() && !prompted:
		return errors.New("it returned a move without having a prompt")
	case action.WakeMS < 0:
		return errors.New("it returned a negative wakeMs")
	case action.WakeMS > 0:
		a.sleep(t.thought, max(minWake, fromMillis(min(action.WakeMS, float64(maxWake.Milliseconds())))))
	}
	values := action.Signals
	if action.Clear {
		values = slices.Insert(values, 0, nil)
	}
	for _, value := range values {
		if err := a.signal(value, action.Keep); err != nil {
			return err
		}
	}
	if action.Chat != "" {
		a.chat(action.Chat)
	}
	if action.Moves() && t.number == a.prompt.GetNumber() {
		a.move(ctx, t, action.Move)
	}
	return nil
}

// sleep schedules the next call from when the last one was due, so that the time of a call does not slow the script's pace.
func (a *actor) sleep(from time.Time, d time.Duration) {
	late := max(0, time.Since(from)-d)
	if !a.s.over() {
		a.s.effort.slept(d, late)
	}
	a.wakeAt = from.Add(d + late)
	a.timer.Reset(time.Until(a.wakeAt))
}

// signal sends a value, or for nil a clear.
func (a *actor) signal(value []byte, keep bool) (err error) {
	from, now := audit.Source{Hand: a.hand, Seat: a.place.Seat, Kept: keep || value == nil}, time.Now()
	a.log.Add(from, value, a.read, now)
	var sent bool
	if value == nil {
		sent, err = a.table.ClearSignals()
	} else {
		sent, err = a.table.Signal(value, keep)
	}
	if !sent {
		a.log.Retract(from)
		a.s.signals.add(report.Signals{Sent: 1, Unsent: 1}, 0)
		return err
	}
	a.s.signals.add(report.Signals{Sent: 1}, 0)
	a.signalledAt.Store(int64(now.Sub(a.s.made)))
	return nil
}

func (a *actor) chat(text string) {
	if a.chats == maxChats {
		a.s.meter.count("table.talk not sent")
		return
	}
	a.chats++
	request := &wirepb.TalkRequest{Text: text, Key: rand.Uint64() | 1, Seen: a.read}
	a.tasks.Go(func() {
		err := a.client.Repeat(a.life, wirepb.MethodTableTalk, a.table.ID(), request, new(wirepb.TalkReply))
		if err == nil {
			a.s.meter.chats.Add(1)
		} else if a.life.Err() == nil {
			a.s.meter.failed(err)
			a.s.warnChat.Do(func() { a.s.cfg.Logger.Warn("a chat message of the player script was refused", "err", err) })
		}
		a.post(func() error {
			a.chats--
			return nil
		})
	})
}

// move sends a move. If the rules refuse it, the player thinks again.
func (a *actor) move(ctx context.Context, t turn, move []byte) {
	a.moving, a.ready = true, false
	a.tasks.Go(func() {
		refusal, err := a.send(ctx, t, move)
		if refusal != nil {
			a.s.warnMove.Do(func() {
				a.s.cfg.Logger.Warn("a move of the player script was refused", "move", fmt.Sprintf("%.200s", move), "err", refusal)
			})
		}
		a.post(func() error {
			a.moving = false
			if refusal == nil {
				a.seat.Passed = slices.DeleteFunc(a.seat.Passed, func(number uint64) bool { return number == t.number })
			}
			switch open := a.prompt; {
			case open.GetNumber() == t.number:
				a.ask(nil, t.asked)
				if refusal != nil {
					a.ask(open, t.asked)
				}
			case a.ready:
				a.want(time.Now())
			}
			return err
		})
	})
}
