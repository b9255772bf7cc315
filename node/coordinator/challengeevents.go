package coordinator

import (
	"context"
	"strings"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/runtime/duty"
	"teahouse/node/table/policy"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

const (
	eventsAtOnce = 256
	eventsAgain  = time.Second // pause after a write has failed
)

// eventSaver is the leader's task of expiring challenges, and of copying their webhook events from the state to the database. The
// state keeps an event until the log says that it is saved, so a new leader may write it again, with the same id.
type eventSaver struct {
	*leadership
	sender duty.Sender[struct{}]
	saved  uint64 // number of the last event that this leader has saved
}

func newEventSaver(l *leadership) *eventSaver {
	return &eventSaver{leadership: l, sender: newSender[struct{}](l, 0, eventsAgain)}
}

// save starts the next write if it is due.
func (sv *eventSaver) save() {
	if sv.agenda.Challenges.LastEvent <= sv.saved || sv.c.cfg.Challenges == nil || !sv.sender.Ready(struct{}{}, 1) {
		return
	}
	sv.c.mu.Lock()
	batch := sv.c.state.ChallengeEvents(sv.saved, eventsAtOnce)
	sv.c.mu.Unlock()
	if len(batch) == 0 {
		return
	}
	events := make([]store.ChallengeEvent, len(batch))
	for i, e := range batch {
		events[i] = challengeEvent(e)
	}
	call := func(_ context.Context, done func(error)) { sv.c.cfg.Challenges.SaveEvents(events, done) }
	sv.sender.Send(sv.ctx, struct{}{}, call, func(err error) bool {
		if err != nil {
			sv.c.cfg.Logger.Debug("cannot store the webhooks of challenges yet, will retry", "error", err)
			return true
		}
		sv.saved = batch[len(batch)-1].GetNumber()
		return false
	})
}

func challengeEvent(e *coordpb.ChallengeEvent) store.ChallengeEvent {
	c, play := e.GetChallenge(), e.GetChallenge().GetPlay()
	out := store.ChallengeEvent{
		ID: c.GetId(), Game: play.GetGame(), Queue: c.GetQueue(), Rated: c.GetRated(), Hands: play.GetHands(), TurnMs: policy.MatchTurn(play.GetTimers()),
		Rematch: game.TableID(c.GetRematch()), ExpiresMs: int64(c.GetExpiresUnixMs()), By: game.PlayerID(e.GetBy()), Match: game.TableID(c.GetMatch()),
	}
	if c.GetStage() != coordpb.Challenge_WAITING {
		out.Outcome = strings.ToLower(c.GetStage().String())
	}
	for _, seat := range c.GetSeats() {
		if seat.GetPlayer() == 0 {
			out.FreeSeats++
		} else {
			out.Players = append(out.Players, game.PlayerID(seat.Player))
		}
	}
	return out
}

// expiresAt returns when the next challenge, or the next record of a past one, expires; zero = never.
func (sv *eventSaver) expiresAt() time.Time {
	if due := sv.agenda.Challenges.DueUnixMs; due != 0 {
		return time.UnixMilli(int64(due))
	}
	return time.Time{}
}

// upkeep returns a ChallengeUpkeep if something has expired, or the state holds events that are saved.
func (sv *eventSaver) upkeep() []*coordpb.Command {
	agenda := sv.agenda.Challenges
	saved := agenda.FirstEvent != 0 && agenda.FirstEvent <= sv.saved
	expired := agenda.DueUnixMs != 0 && agenda.DueUnixMs <= sv.c.unixMs()
	if !saved && !expired {
		return nil
	}
	upkeep := &coordpb.ChallengeUpkeep{UnixMs: sv.c.unixMs(), Saved: sv.saved}
	return []*coordpb.Command{{Body: &coordpb.Command_ChallengeUpkeep{ChallengeUpkeep: upkeep}}}
}
