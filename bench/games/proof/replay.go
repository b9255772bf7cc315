package proof

import (
	"bytes"
	"errors"
	"fmt"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/game/fair"
	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
)

// checkHand redeals the hand, replays the moves that the seat observed, and checks that the resulting events match those
// received. follower is the seat's Follower, before the deal.
func (r *Record) checkHand(g game.Game, seed [fair.SeedLen]byte, follower game.Follower, v *Verdict) error {
	rules, err := mahjong.ParseRules(r.Rules)
	if err != nil {
		return err
	}
	deal := mahjong.DealFromSeed(seed, r.Dealer)
	l, err := newLedger(rules, &deal)
	if err != nil {
		return err
	}
	setup := game.Setup{Rules: r.Rules, Seed: seed, Dealer: r.Dealer, Version: g.Version(), Totals: r.Totals}
	hand, err := g.Deal(setup)
	if err != nil {
		return err
	}
	p := &replay{hand: hand, seat: r.Seat, told: r.Told, multiHu: rules.MultiHu}
	if err := p.compare(hand.Opening()); err != nil {
		return err
	}
	for i, payload := range r.Told {
		e := new(mahjongpb.Event)
		err := proto.Unmarshal(payload, e)
		if err == nil {
			err = follower.Told(payload)
		}
		if err == nil {
			err = l.told(e)
		}
		if err != nil {
			return fmt.Errorf("event %d: %w", i+1, err)
		}
		p.events = append(p.events, e)
	}
	v.Wall = deal.Wall[:]
	if !l.over {
		v.Unproven = append(v.Unproven, "anything beyond this seat's tiles: the hands were not revealed at the end")
		return nil
	}
	if p.given, err = l.swaps(r.Seat); err != nil {
		return err
	}
	return p.run()
}

// replay drives a hand from the events that one seat received.
type replay struct {
	hand    game.Hand
	seat    int
	told    []Hex
	events  []*mahjongpb.Event // the decoded form of told
	at      int                // number of events that the replay has reproduced
	given   [mahjong.Seats]kinds
	multiHu bool
}

func (p *replay) run() error {
	for p.at < len(p.told) {
		step, err := p.next()
		if err != nil {
			return fmt.Errorf("event %d, {%v}, is not valid at this point: %w", p.at+1, p.events[p.at], err)
		}
		if err := p.compare(step.Events); err != nil {
			return err
		}
	}
	return nil
}

// compare matches the replay's events against the next received ones.
func (p *replay) compare(events []game.Event) error {
	for _, e := range events {
		want := e.Seats[p.seat]
		if want == nil {
			continue
		}
		if p.at == len(p.told) {
			return fmt.Errorf("the seat received %d events, but the replay has more", p.at)
		}
		if !bytes.Equal(want, p.told[p.at]) {
			var told, honest mahjongpb.Event
			if err := errors.Join(proto.Unmarshal(p.told[p.at], &told), proto.Unmarshal(want, &honest)); err != nil {
				return err
			}
			return fmt.Errorf("event %d was {%v}, but the wall and the rules give {%v}", p.at+1, &told, &honest)
		}
		p.at++
	}
	return nil
}

// next performs the step that must have preceded the next event: one move, or the end of a claim window's minimum delay.
func (p *replay) next() (game.Step, error) {
	if own := p.events[p.at].GetAnswered(); own != nil {
		return p.move(p.seat, own.Move)
	}
	for seat := range mahjong.Seats {
		open := p.hand.Prompt(seat)
		if open.Serial == 0 {
			continue
		}
		asked := new(mahjongpb.Prompt)
		if err := proto.Unmarshal(open.Payload, asked); err != nil {
			return game.Step{}, err
		}
		// The seat's own secret answers appear as events, and are handled above.
		if asked.Kind != mahjongpb.Prompt_TURN && seat == p.seat {
			continue
		}
		if move := p.answer(seat, asked); move != nil {
			return p.move(seat, move)
		}
	}
	if p.hand.Hold() > 0 {
		return p.hand.Release()
	}
	return game.Step{}, errors.New("no prompt is open")
}

func (p *replay) move(seat int, m *mahjongpb.Move) (game.Step, error) {
	payload, err := proto.Marshal(m)
	if err != nil {
		return game.Step{}, err
	}
	return p.hand.Move(seat, payload)
}

// answer infers a seat's move from the next event, or returns nil if no move leads to it.
func (p *replay) answer(seat int, asked *mahjongpb.Prompt) *mahjongpb.Move {
	next := p.events[p.at]
	switch asked.Kind {
	case mahjongpb.Prompt_SWAP:
		return &mahjongpb.Move{Answer: &mahjongpb.Move_Swap{Swap: &mahjongpb.Swap{Tiles: p.given[seat].list()}}}
	case mahjongpb.Prompt_VOID:
		if voids := next.GetVoids(); voids != nil {
			return &mahjongpb.Move{Answer: &mahjongpb.Move_Void{Void: voids.Suits[seat]}}
		}
	case mahjongpb.Prompt_TURN:
		switch b := next.GetBody().(type) {
		case *mahjongpb.Event_Discard:
			return &mahjongpb.Move{Answer: &mahjongpb.Move_Discard{Discard: b.Discard.GetTile()}}
		case *mahjongpb.Event_BuGangDeclared:
			return &mahjongpb.Move{Answer: &mahjongpb.Move_BuGang{BuGang: b.BuGangDeclared.GetTile()}}
		case *mahjongpb.Event_Gang:
			return &mahjongpb.Move{Answer: &mahjongpb.Move_AnGang{AnGang: p.anGang(seat, asked)}}
		case *mahjongpb.Event_Win:
			return call(mahjongpb.Call_HU)
		}
	default:
		return call(p.claim(uint32(seat), asked))
	}
	return nil
}

func call(c mahjongpb.Call) *mahjongpb.Move {
	return &mahjongpb.Move{Answer: &mahjongpb.Move_Call{Call: c}}
}

// anGang returns the tile kind of a seat's concealed kong (an-gang), which may have been hidden until the hand's end.
func (p *replay) anGang(seat int, asked *mahjongpb.Prompt) uint32 {
	for _, m := range p.events[len(p.events)-1].GetHandOver().GetMelds()[seat].GetMelds() {
		for _, kind := range asked.AnGang {
			if m.Type == mahjongpb.Meld_AN_GANG && m.GetKind() == kind {
				return kind
			}
		}
	}
	return mahjong.NumKinds // an invalid kind, which the engine rejects
}

// claim infers the answer of a seat that was offered a tile.
func (p *replay) claim(seat uint32, asked *mahjongpb.Prompt) mahjongpb.Call {
	switch b := p.events[p.at].GetBody().(type) {
	case *mahjongpb.Event_Peng:
		if b.Peng.Seat == seat {
			return mahjongpb.Call_PENG
		}
	case *mahjongpb.Event_Gang:
		if b.Gang.Seat == seat {
			return mahjongpb.Call_GANG
		}
	case *mahjongpb.Event_Win:
		for _, e := range p.events[p.at:] {
			if e.GetWin() == nil {
				break
			}
			if e.GetWin().Seat == seat {
				return mahjongpb.Call_HU
			}
		}
		// If only one seat may win, a later seat may also have claimed the win. Passing could bar it from the next
		// win, so assuming a claim accepts more valid histories.
		after := func(s uint32) uint32 { return (s + mahjong.Seats - b.Win.From) % mahjong.Seats }
		if asked.Hu && !p.multiHu && after(seat) > after(b.Win.Seat) {
			return mahjongpb.Call_HU
		}
	}
	return mahjongpb.Call_PASS
}
