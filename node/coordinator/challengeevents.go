package coordinator

import (
	"strings"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/internal/policy"
	"teahouse/pkg/game"
)

const (
	eventsAtOnce = 256
	eventsAgain  = time.Second // pause after a write has failed
)

// eventSaver copies the webhooks of challenges from the state to the database during one leadership term. The state keeps an event
// until the log says that it is saved, so a new leader may write it again. Its id stays the same.
type eventSaver struct {
	saved uint64 // the number up to which the database has the events
	busy  bool
	again time.Time // nothing is written before
}

// saveEvents starts the next write if it is due. It returns the time of the next retry, zero if there is none.
func (l *reign) saveEvents() (wake time.Time) {
	sv := &l.events
	switch {
	case sv.busy || l.agenda.Challenges.LastEvent <= sv.saved || l.c.cfg.Challenges == nil:
		return time.Time{}
	case l.Now().Before(sv.again):
		return sv.again
	}
	l.c.mu.Lock()
	batch := l.c.state.ChallengeEvents(sv.saved, eventsAtOnce)
	l.c.mu.Unlock()
	if len(batch) == 0 {
		return time.Time{}
	}
	events := make([]game.ChallengeEvent, len(batch))
	for i, e := range batch {
		events[i] = challengeEvent(e)
	}
	sv.busy = true
	l.c.cfg.Challenges.SaveEvents(events, func(err error) {
		l.Post(func() {
			sv.busy = false
			if err != nil {
				l.c.cfg.Logger.Debug("cannot store the webhooks of challenges yet, will retry", "error", err)
				sv.again = l.Now().Add(eventsAgain)
				return
			}
			sv.saved = batch[len(batch)-1].GetNumber()
		})
	})
	return time.Time{}
}

func challengeEvent(e *coordpb.ChallengeEvent) game.ChallengeEvent {
	c, play := e.GetChallenge(), e.GetChallenge().GetPlay()
	out := game.ChallengeEvent{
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

// challengesDueAt returns when a challenge expires next; zero = never.
func (l *reign) challengesDueAt() time.Time {
	if due := l.agenda.Challenges.DueUnixMs; due != 0 {
		return time.UnixMilli(int64(due))
	}
	return time.Time{}
}

// challengeUpkeep returns a ChallengeUpkeep if something has expired, or the state holds events that are saved.
func (l *reign) challengeUpkeep() []*coordpb.Command {
	agenda := l.agenda.Challenges
	saved := agenda.FirstEvent != 0 && agenda.FirstEvent <= l.events.saved
	expired := agenda.DueUnixMs != 0 && agenda.DueUnixMs <= l.c.unixMs()
	if !saved && !expired {
		return nil
	}
	upkeep := &coordpb.ChallengeUpkeep{UnixMs: l.c.unixMs(), Saved: l.events.saved}
	return []*coordpb.Command{{Body: &coordpb.Command_ChallengeUpkeep{ChallengeUpkeep: upkeep}}}
}
