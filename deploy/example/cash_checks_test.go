package main

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// pokerView is the part of the game's view that the checks read.
type pokerView struct {
	Cards []string
	Seats []struct {
		Stack, Bet    int64
		Status, Shows string
	}
}

func (c *cashTable) decode(payload []byte) (v pokerView) {
	c.must(json.Unmarshal(payload, &v))
	return v
}

// checkChips follows each stay's stack from its buy-in to the backend's payout.
func (c *cashTable) checkChips() {
	scores, unpaid := make(map[uint32][]int64), make(map[game.PlayerID]int64)
	for _, hook := range c.webhooks("hand.settled") {
		for _, seat := range hook.Data.Seats {
			scores[hook.Data.Hand] = append(scores[hook.Data.Hand], seat.Score)
			unpaid[seat.Player] += seat.Score
		}
	}
	payouts := make(map[string]int64)
	var sum int64
	for _, hook := range c.webhooks("player.left") {
		payouts[hook.Data.Key] = hook.Data.Score
		sum += hook.Data.Score
	}
	if arrivals := len(c.webhooks("player.arrived")); sum != 0 || len(payouts) != len(c.stays) || arrivals != len(c.stays) {
		c.Errorf("%d stays have %d arrivals and %d payouts, which add up to %d", len(c.stays), arrivals, len(payouts), sum)
	}
	for _, s := range c.stays {
		stack := s.buyIn
		for _, hand := range slices.Sorted(maps.Keys(s.hands)) {
			seen := s.hands[hand]
			if seen.seat == game.Public {
				continue
			}
			if seen.fromDeal && len(seen.views) > 0 {
				if own := c.decode(seen.views[0]).Seats[seen.seat]; own.Stack+own.Bet != stack {
					c.Errorf("%s starts hand %d with %+v, want %d chips", s.key, hand, own, stack)
				}
			}
			stack += scores[hand][seen.seat]
		}
		unpaid[s.player] -= payouts[s.key]
		if s.buyIn+payouts[s.key] < 0 {
			c.Errorf("%s loses %d chips of %d", s.key, -payouts[s.key], s.buyIn)
		}
	}
	for player, chips := range unpaid {
		if chips != 0 {
			c.Errorf("the payouts of player %d differ from the hands' scores by %d", player, chips)
		}
	}
}

// checkHand compares a hand's replay with its settlement and with what every player has received.
func (c *cashTable) checkHand(settled webhook, gamblers map[game.PlayerID]*gambler) {
	hand, seats := settled.Data.Hand, settled.Data.Seats
	var replay wirepb.EventsReply
	var sum int64
	views := make([][][]byte, len(seats))
	for i, seat := range seats {
		c.must(gamblers[seat.Player].client.Repeat(c.ctx, "archive.events", 0, &wirepb.EventsRequest{Table: uint64(c.id), Hand: hand}, &replay))
		for _, event := range replay.Events {
			for _, told := range event.Told {
				if !slices.Equal(told.Seats, []uint32{uint32(i)}) {
					c.Errorf("hand %d: the replay of seat %d has a view of the seats %v", hand, i, told.Seats)
				}
				views[i] = append(views[i], told.Game)
			}
		}
		sum += seat.Score
		if name := replay.Hand.Opened.Seats[i].Name; name != gamblers[seat.Player].name || replay.Hand.Scores[i] != seat.Score {
			c.Errorf("hand %d: the replay has %s with %d at seat %d, and the settlement %+v", hand, name, replay.Hand.Scores[i], i, seat)
		}
	}
	if sum != 0 {
		c.Errorf("hand %d creates %d chips", hand, sum)
	}
	for _, s := range c.stays {
		seen := s.hands[hand]
		if seen == nil {
			continue
		}
		if seen.seat != game.Public && seats[seen.seat].Player != s.player {
			c.Fatalf("hand %d: %s had seat %d, which is settled for another player", hand, s.key, seen.seat)
		}
		for _, view := range seen.views {
			c.checkView(s, hand, view, views, replay.Hand.Summary)
		}
	}
}

// checkEvidence checks that an operator reads every seat, although poker has no open replays.
func (c *cashTable) checkEvidence() {
	evidence, replay := new(linkpb.EvidenceReply), new(wirepb.EventsReply)
	c.must(c.links.Load().Ask(c.ctx, link.MethodEvidence, &linkpb.Evidence{Table: uint64(c.id), Hand: 1}, evidence))
	c.must(proto.Unmarshal(evidence.Events, replay))
	if deal := replay.Events[0]; len(deal.Told) != len(replay.Hand.Scores) {
		c.Errorf("the evidence of the deal is %v", deal)
	}
}

// checkView checks that a received view is in the replay, and has another seat's cards only at that seat's showdown.
func (c *cashTable) checkView(s *stay, hand uint32, view []byte, replayed [][][]byte, summary []byte) {
	own, got := s.hands[hand].seat, c.decode(view)
	same := func(other []byte) bool { return bytes.Equal(other, view) }
	if own != game.Public && !same(summary) && !slices.ContainsFunc(replayed[own], same) {
		c.Errorf("hand %d: %s has received %s, which the replay lacks", hand, s.key, view)
	}
	for seat, views := range replayed {
		shown := got.Seats[seat].Shows != "" && got.Seats[seat].Status != "folded" && c.decode(summary).Seats[seat].Shows != ""
		for _, card := range c.decode(views[0]).Cards {
			if seat != own && !shown && bytes.Contains(view, []byte(card)) {
				c.Errorf("hand %d: %s sees the %s of seat %d in %s", hand, s.key, card, seat, view)
			}
		}
	}
}
