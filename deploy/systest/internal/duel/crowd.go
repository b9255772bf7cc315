package duel

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/wire/wirepb"
)

// pace is the time that a player takes for a move.
const pace = 100 * time.Millisecond

// lastRound limits how long Audit waits for a player to finish.
const lastRound = 3 * time.Minute

// patience is how long a player waits for the answer to a purchase, or for a turn at an open table, before giving up.
const patience = 3 * time.Second

// Queues is the queue file for a Crowd that resigns and leaves early.
const Queues = `{"queues": [
	{"name": "duel", "bots_after": "1s", "modes": [{"name": "duel", "game": "duel"}]},
	{"name": "open", "open_seats": true, "bots_after": "1s", "modes": [{"name": "duel", "game": "duel"}]}]}`

// Crowd is players that buy the next card whenever they can, bring their best deck to the rated queue, and queue again at once. Some
// resign, and some come straight from a hand that they have left at an open table. Each checks that it is dealt its current inventory,
// and that a round's reward has arrived when the round ends.
type Crowd struct {
	t       *testing.T
	cancel  context.CancelFunc
	players []*player
	playing sync.WaitGroup
	stopped atomic.Bool
	rounds  atomic.Int64
}

type player struct {
	*client.Client
	quits     bool  // the player resigns and leaves early
	round     int   // starts at another number for each player
	spent     int64 // the prices of the acknowledged purchases
	repeats   int   // of purchases whose outcome the player has not learned
	exits     int   // the hands that the player has left early
	unsettled bool  // the player has not finished a round since visiting an open table
	resigned  []game.TableID
}

// outcome is what a player has seen of a round.
type outcome struct {
	dealt  *int64 // the coins that the table has shown; nil = none
	earned int64
}

// Start logs n guests in. They play until Audit is called or the test ends. Only with cfg.OpenTables, which needs Queues, do they
// resign and leave early.
func Start(t *testing.T, n int, cfg client.Config) *Crowd {
	ctx, cancel := context.WithCancel(t.Context())
	c := &Crowd{t: t, cancel: cancel}
	for i := range n {
		guest, err := client.Dial(t.Context(), cfg)
		if err != nil {
			t.Fatal(err)
		}
		p := &player{Client: guest, round: i, quits: cfg.OpenTables}
		c.players = append(c.players, p)
		c.playing.Go(func() {
			defer p.Close()
			for !c.stopped.Load() || p.unsettled {
				if err := p.playRound(ctx); err != nil {
					t.Errorf("player %d: %v", p.Player(), err)
					return
				}
				c.rounds.Add(1)
			}
		})
	}
	t.Cleanup(c.playing.Wait)
	return c
}

// Rounds returns the number of rounds that an average player has finished.
func (c *Crowd) Rounds() int64 { return c.rounds.Load() / int64(len(c.players)) }

// interrupted reports whether a ticket or a round has ended during a fault.
func interrupted(err error) bool {
	code := game.CodeOf(err, wirepb.Code_OK)
	return code == wirepb.Code_WAS_AWAY || code == wirepb.Code_NO_TICKET || code == wirepb.Code_TABLE_GONE
}

func (p *player) playRound(ctx context.Context) error {
	p.round++
	before, err := p.shop(ctx)
	if err != nil {
		return err
	}
	least, exits := before.Coins, p.exits
	if p.quits && p.round%4 == 0 {
		err = p.leaveEarly(ctx, before)
	}
	if p.exits > exits {
		least += reward(0)
	}
	var o outcome
	if err == nil {
		o, err = p.play(ctx, before)
	}
	if interrupted(err) {
		return nil
	}
	if err != nil || o.dealt == nil {
		return err
	}
	var after Wallet
	if err := p.Inventory(ctx, "duel", &after); err != nil {
		return err
	}
	unexplained := *o.dealt > least && !p.unsettled
	if *o.dealt < least || unexplained || after.Coins != *o.dealt+o.earned {
		return fmt.Errorf("a round has dealt %d coins for %d, and has left %d after earning %d", *o.dealt, least, after.Coins, o.earned)
	}
	p.unsettled = false
	return nil
}

func (p *player) shop(ctx context.Context) (own Wallet, err error) {
	if err := p.Inventory(ctx, "duel", &own); err != nil {
		return own, err
	}
	next := slices.Max(own.Cards) + 1
	if own.Coins < int64(next) {
		return own, nil
	}
	if err := p.request(ctx, fmt.Sprint("card ", next), Request{Buy: next}, nil); err != nil {
		return own, err
	}
	p.spent += int64(next)
	err = p.request(ctx, fmt.Sprint("deck ", next), Request{Deck: []int{next - 2, next - 1, next}}, &own)
	return own, err
}

// request gives up on a slow answer, and repeats the request with its key, as the guide says.
func (p *player) request(ctx context.Context, key string, r Request, own any) error {
	for ; ; p.repeats++ {
		attempt, cancel := context.WithTimeout(ctx, patience)
		err := p.ChangeInventoryWithKey(attempt, "duel", key, r, own)
		cancel()
		if err == nil || ctx.Err() != nil || game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_APP_REFUSED {
			return err
		}
		time.Sleep(pace)
	}
}

func (p *player) sit(ctx context.Context, queue string) (*client.Table, error) {
	if _, err := p.Join(ctx, &wirepb.JoinRequest{Queue: queue}); err != nil {
		return nil, err
	}
	id, err := p.WaitMatched(ctx)
	if err != nil {
		return nil, err
	}
	return p.Attach(ctx, id)
}

// promptOf returns the number of the prompt that an event or a snapshot has, or 0.
func promptOf(e client.Event) uint64 {
	if e.Event.GetPrompt() != nil {
		return e.Number
	}
	return e.View.GetPrompt().GetNumber()
}

// leaveEarly plays one card at an open table, and leaves the rest of the hand to auto-play.
func (p *player) leaveEarly(ctx context.Context, own Wallet) error {
	p.unsettled = true
	table, err := p.sit(ctx, "open")
	if err != nil {
		return err
	}
	waiting, cancel := context.WithTimeout(ctx, 3*patience)
	defer cancel()
	var e client.Event
	for err == nil && promptOf(e) == 0 {
		e, err = table.Receive(waiting)
	}
	if err == nil {
		_, err = table.Move(ctx, promptOf(e), fmt.Append(nil, own.Deck[0]))
	}
	if err == nil {
		p.exits++
	}
	return table.Leave(ctx)
}

// play plays a rated round to its end. Only seat 0 resigns, so that its resignation is what ends the hand.
func (p *player) play(ctx context.Context, own Wallet) (o outcome, err error) {
	table, err := p.sit(ctx, "duel")
	if err != nil {
		return o, err
	}
	var view View
	for {
		e, err := table.Receive(ctx)
		if err != nil {
			return o, err
		}
		text, ended := e.Event.GetGame(), e.Event.GetRoundEnded()
		if e.View != nil {
			text = e.View.Game
		}
		if e.View.GetRoundEnded() {
			ended = &wirepb.RoundEnded{Totals: e.View.Totals, Voided: e.View.Voided}
		}
		if len(text) > 0 {
			err := json.Unmarshal(text, &view)
			foreign := slices.ContainsFunc(view.Hand, func(card int) bool { return !slices.Contains(own.Deck, card) })
			if err != nil || foreign {
				return o, fmt.Errorf("table %v shows %s to a player with %+v: %v", table.ID(), text, own, err)
			}
			o.dealt = &view.Coins
		}
		if prompt := promptOf(e); prompt != 0 {
			if err := p.answer(ctx, table, prompt, view); err != nil && game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_PROMPT_GONE {
				return o, err
			}
		}
		if ended != nil && !ended.Voided && !slices.Contains(p.resigned, table.ID()) {
			o.earned = reward(ended.Totals[table.Seat()])
		}
		if e.Event.GetReleased() != nil || e.View.GetReleased() {
			return o, table.Leave(ctx)
		}
	}
}

func (p *player) answer(ctx context.Context, table *client.Table, prompt uint64, view View) error {
	if slices.Contains(p.resigned, table.ID()) {
		return nil
	}
	time.Sleep(pace)
	if resigns := p.quits && p.round%3 == 0 && table.Seat() == 0 && len(view.Hand) == 2; !resigns {
		_, err := table.Move(ctx, prompt, fmt.Append(nil, view.Hand[table.Seat()%len(view.Hand)]))
		return err
	}
	_, err := table.Resign(ctx)
	if err == nil {
		p.resigned = append(p.resigned, table.ID())
	}
	return err
}

// Audit lets the players finish their rounds. Then each must have the rewards of the hands in the database that it has not resigned,
// minus its own count of purchases. It returns how often a player has repeated a purchase.
func (c *Crowd) Audit(dsn string) (repeats int) {
	c.stopped.Store(true)
	limit := time.AfterFunc(lastRound, c.cancel)
	defer limit.Stop()
	c.playing.Wait()
	t, ctx := c.t, c.t.Context()
	store, err := gormstore.Open(ctx, gormstore.Config{DSN: dsn})
	if err != nil {
		t.Fatal(err)
	}
	defer store.Close()
	var settled, purchases, resignations, exits int
	for _, p := range c.players {
		hands, listed := store.Results.Hands(ctx, p.Player(), 0, 1000)
		stored, read := store.Inventories.Inventory(ctx, p.Player(), "duel")
		var own Wallet
		if err := errors.Join(listed, read, json.Unmarshal(stored.JSON, &own)); err != nil {
			t.Fatal(err)
		}
		want := initialCoins - p.spent
		for _, h := range hands {
			if !slices.Contains(p.resigned, h.Table) {
				want += reward(h.Score)
			}
		}
		if own.Coins != want || len(hands) == 0 || p.spent == 0 {
			t.Errorf("player %d has %+v after %d hands and purchases for %d coins, want %d coins", p.Player(), own, len(hands), p.spent, want)
		}
		settled, purchases = settled+len(hands), purchases+len(own.Cards)-3
		resignations, exits, repeats = resignations+len(p.resigned), exits+p.exits, repeats+p.repeats
	}
	if untried := resignations == 0 || exits == 0; untried && c.players[0].quits {
		t.Error("no player has resigned, or none has left early")
	}
	t.Logf("%d hands and %d purchases add up, with %d resignations, %d early exits and %d repeats", settled, purchases, resignations, exits, repeats)
	return repeats
}
