package challenges

import (
	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
)

// addEvent queues the webhook of a challenge that has been created or closed.
func (b *Book) addEvent(c *coordpb.Challenge, by game.PlayerID) {
	play := c.Play
	summary := &coordpb.Challenge{
		Id: c.Id, Stage: c.Stage, Queue: c.Queue, Rated: c.Rated, ExpiresUnixMs: c.ExpiresUnixMs, Rematch: c.Rematch, Match: c.Match,
		Play: &coordpb.RoomPlay{Game: play.GetGame(), Hands: play.GetHands(), Timers: play.GetTimers()},
	}
	for _, seat := range c.Seats {
		if !seat.Hidden {
			summary.Seats = append(summary.Seats, &coordpb.ChallengeSeat{Player: seat.Player})
		}
	}
	b.lastEvent++
	b.events = append(b.events, &coordpb.ChallengeEvent{Number: b.lastEvent, Challenge: summary, By: uint64(by)})
	if len(b.events) > maxChallengeEvents {
		b.events = b.events[1:]
	}
}

// EventsAfter returns the queued events with numbers above the given one.
func (b *Book) EventsAfter(number uint64) []*coordpb.ChallengeEvent {
	newer := min(b.lastEvent-min(number, b.lastEvent), uint64(len(b.events)))
	if newer == 0 {
		return nil
	}
	return b.events[len(b.events)-int(newer):]
}

// EventsSaved forgets the events up to a number, which the database has.
func (b *Book) EventsSaved(number uint64) { b.events = b.EventsAfter(number) }
