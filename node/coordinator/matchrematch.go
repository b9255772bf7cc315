package coordinator

import (
	"bytes"
	"cmp"
	"errors"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/table/policy"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// rematch reads match.rematch, and sends a challenge with the settings that the database has of the finished match.
func (c *challengeCall) rematch(m *wirepb.MatchRematchRequest) error {
	if m.Key == 0 {
		return game.Errorf(wirepb.Code_BAD_REQUEST, "key must not be 0")
	}
	id := game.TableID(m.Id)
	_, open := c.MatchTable(id) // read this first: a match that finishes meanwhile is in the database before the coordinator drops it
	c.cfg.Challenges.Finished(c.player(), id, func(r store.MatchResult, err error) {
		var draft *coordpb.Challenge
		switch {
		case err == nil:
			draft, err = c.readRematch(c.player(), r)
		case errors.Is(err, store.ErrNotFound) && open:
			err = game.Errorf(wirepb.Code_NOT_OVER, "match %d has not finished", m.Id)
		case errors.Is(err, store.ErrNotFound):
			err = game.Errorf(wirepb.Code_NOT_FOUND, "you have no finished match %d", m.Id)
		}
		if err != nil {
			c.refuse(err)
			return
		}
		c.act.Key, c.act.Send = m.Key, draft
		c.check(draft, nil)
	})
	return nil
}

// readRematch returns the draft of a rematch that one of a finished match's players sends.
func (c *Coordinator) readRematch(challenger game.PlayerID, r store.MatchResult) (*coordpb.Challenge, error) {
	last, summary := &linkpb.CreateTable{}, &wirepb.Match{}
	if err := errors.Join(proto.Unmarshal(r.Settings, last), proto.Unmarshal(r.Summary, summary)); err != nil {
		return nil, game.Errorf(wirepb.Code_INTERNAL, "the result of match %d is damaged", uint64(r.Match))
	}
	players := slices.DeleteFunc(slices.Clone(r.Players), func(id game.PlayerID) bool { return id == 0 })
	seats := uint32(len(r.Players))
	asked := &wirepb.RoomPlay{Game: cmp.Or(last.Game, summary.Game), Hands: summary.Hands, Bots: len(players) < len(r.Players)}
	if len(r.Settings) == 0 { // an earlier release finished the match, or it had a backend's data; only its queue can supply the settings
		asked.Queue, asked.Mode = summary.Queue, c.modeOf(summary.Queue, asked.Game, nil, "").GetName()
		if asked.Mode == "" {
			return nil, invalid("the settings of this match are not available for a rematch; send a challenge instead")
		}
	} else {
		asked.Rules, asked.Data, asked.Seats, asked.MinSeats = last.Rules, last.Data, seats, seats
	}
	draft, err := c.readChallenge(asked, len(players))
	if err != nil {
		return nil, err
	}
	play := draft.Play
	if len(r.Settings) > 0 {
		play.Timers, play.WatchS, play.Unwatched = last.Timers, last.WatchS, last.Unwatched || last.WatchS == 0
		if mode := c.modeOf(summary.Queue, play.Game, play.Rules, last.RatingPool); mode != nil {
			draft.Queue, draft.Mode, play.Rules = summary.Queue, mode.Name, mode.Rules
		}
	}
	if play.Seats != seats {
		return nil, invalid("%s no longer has a table of %d seats", play.Game, seats)
	}
	draft.Rematch, draft.Rated = uint64(r.Match), draft.Queue != "" && !last.Unrated // the state machine decides whether the rematch may be rated

	var teams []uint32
	for _, seat := range summary.Seats {
		teams = append(teams, seat.GetTeam())
	}
	order, dealer := policy.NextRound(r.Players, teams, last.Dealer, false)
	if summary.Aborted {
		order, dealer = r.Players, last.Dealer
	}
	draft.Dealer = dealer
	others := slices.DeleteFunc(players, func(id game.PlayerID) bool { return id == challenger })
	for i, id := range append([]game.PlayerID{challenger}, others...) {
		draft.Seats[i].Player, draft.Seats[i].Chosen = uint64(id), uint32(1+slices.Index(order, id))
	}
	return draft, nil
}

// modeOf returns the first mode of a correspondence queue that plays a game with these complete rules, or with any if they are nil.
// It prefers a mode that has the given rating pool.
func (c *Coordinator) modeOf(queue, name string, rules []byte, pool string) (found *coordpb.Mode) {
	c.mu.Lock()
	queues := c.state.Queues(nil)
	c.mu.Unlock()
	for _, q := range queues {
		if q.GetName() != queue || !q.GetTimers().GetCorrespondence() {
			continue
		}
		for _, mode := range q.GetModes() {
			if mode.GetGame() != name {
				continue
			}
			whole, _, err := c.cfg.Play(name, mode.GetRules())
			same := err == nil && bytes.Equal(whole, rules)
			if !same && rules != nil {
				continue
			}
			if mode.GetRatingPool() == pool {
				return mode
			}
			found = cmp.Or(found, mode)
		}
	}
	return found
}
