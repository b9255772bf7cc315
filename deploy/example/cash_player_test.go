package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// gambler is a player that the backend seats again and again.
type gambler struct {
	*cashTable
	client *client.Client
	name   string
	rand   *rand.Rand
}

// stay is what a gambler has received between a buy-in and leaving.
type stay struct {
	key    string
	player game.PlayerID
	buyIn  int64
	hands  map[uint32]*seenHand
}

type seenHand struct {
	seat     int  // game.Public = the player was not dealt in
	fromDeal bool // the first view is that of the deal
	views    [][]byte
}

func (c *cashTable) newGambler(i int) *gambler {
	g := &gambler{cashTable: c, name: fmt.Sprint("Gambler", i), rand: rand.New(rand.NewPCG(1, uint64(i)))}
	var err error
	g.client, err = client.Dial(c.ctx, client.Config{Addr: c.address, Name: g.name, OpenTables: true})
	c.must(err)
	c.Cleanup(func() { g.client.Close() })
	return g
}

func (g *gambler) over() bool { return g.dealt.Load() > cashHands || g.Failed() || g.ctx.Err() != nil }

func (g *gambler) comeAndGo() {
	for n := 0; !g.over(); n++ {
		s := &stay{key: fmt.Sprint(g.name, "/", n), player: g.client.Player(), buyIn: 20 + g.rand.Int64N(200), hands: make(map[uint32]*seenHand)}
		seated, err := g.buyIn(s)
		if seated {
			err = g.play(s)
		}
		if err != nil {
			g.Errorf("%s: %v", s.key, err)
		}
		time.Sleep(100 * time.Millisecond) // another player may take the chair
	}
}

// buyIn repeats the backend's request until its outcome is definite.
func (g *gambler) buyIn(s *stay) (seated bool, err error) {
	arrival := operator.Arrival{Key: s.key, Player: fmt.Sprint(uint64(s.player)), SeatData: fmt.Appendf(nil, `{"buy_in":%d}`, s.buyIn)}
	for ; g.ctx.Err() == nil; time.Sleep(50 * time.Millisecond) {
		_, err = g.links.Load().SeatPlayer(g.ctx, g.id, arrival)
		refusal, _ := errors.AsType[operator.Refusal](err)
		switch {
		case err == nil:
			g.mu.Lock()
			defer g.mu.Unlock()
			g.stays = append(g.stays, s)
			return true, nil
		case refusal.Code == wirepb.Code_TABLE_FULL:
			return false, nil
		case slices.Contains([]game.Code{wirepb.Code_TABLE_GONE, wirepb.Code_BAD_REQUEST, wirepb.Code_NOT_FOUND, wirepb.Code_RULES_INVALID}, refusal.Code):
			return false, err
		}
	}
	return false, err
}

// play plays for a random number of prompts or of hands, whichever runs out first, so the player may leave mid-hand. It may sit out once.
func (g *gambler) play(s *stay) error {
	if _, err := g.client.WaitMatched(g.ctx); err != nil {
		return err
	}
	table, err := g.client.Attach(g.ctx, g.id)
	if err != nil {
		return err
	}
	prompts, hands, pauseAt := 1+g.rand.IntN(40), 1+g.rand.IntN(20), 1+g.rand.IntN(20)
	seen, sitsOut := new(seenHand), false
	enter := func(hand uint32) {
		g.noteHand(hand)
		if seen = s.hands[hand]; seen == nil {
			seen = &seenHand{seat: table.Seat()}
			s.hands[hand] = seen
		}
	}
	for prompts > 0 && hands > 0 && !g.over() {
		e, err := table.Receive(g.ctx)
		if err != nil {
			return err
		}
		view, prompt := e.Event.GetGame(), &wirepb.OpenPrompt{Number: e.Number, Prompt: e.Event.GetPrompt()}
		switch {
		case e.Event.GetReleased() != nil, e.View.GetReleased(): // the player is out of chips
			return table.Leave(g.ctx)
		case len(e.View.GetGame()) > 0:
			enter(e.View.GetHand())
			view, prompt = e.View.GetGame(), e.View.GetPrompt()
		case e.Event.GetHandStarted() != nil:
			enter(e.Event.GetHandStarted().GetHand())
			seen.fromDeal = true
		case e.Event.GetHandEnded() != nil:
			view = e.Event.GetHandEnded().GetGame()
			if hands--; hands == pauseAt {
				_, sitsOut = table.SitOut(g.ctx), true
			}
			_, _ = table.Ready(g.ctx, e.Event.GetHandEnded().GetHand()+1) // the next hand may have begun
		}
		if needed := e.Event.GetHandStarted() != nil || e.Event.GetSeating().GetTooFew(); sitsOut && needed {
			_, sitsOut = table.SitIn(g.ctx), false
		}
		if len(view) > 0 {
			seen.views = append(seen.views, view)
		}
		if prompt.GetPrompt() == nil {
			continue
		}
		if prompts--; prompts > 0 {
			if err := g.answer(table, prompt); err != nil {
				return err
			}
		}
	}
	return table.Leave(g.ctx)
}

// answer makes a random move. It usually picks one of the first two listed, which favours fold, check and call.
func (g *gambler) answer(table *client.Table, prompt *wirepb.OpenPrompt) error {
	var listed struct{ Moves []json.RawMessage }
	if err := json.Unmarshal(prompt.GetPrompt().GetGame(), &listed); err != nil {
		return err
	}
	choices := min(len(listed.Moves), 2)
	if g.rand.IntN(8) == 0 {
		choices = len(listed.Moves)
	}
	_, err := table.Move(g.ctx, prompt.GetNumber(), listed.Moves[g.rand.IntN(choices)])
	if game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_PROMPT_GONE { // the others have left
		return nil
	}
	return err
}
