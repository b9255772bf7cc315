package rockets

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// The refusals that a Player's methods return. They repeat a call after any other error, until it has a definite outcome.
var (
	ErrHeld      = errors.New("a table holds the inventory")
	ErrRejected  = errors.New("the player cannot afford it")
	ErrForfeited = errors.New("the player has forfeited the round")
)

// Player writes one inventory, and keeps a model of it. Play, Shop and Write may each run on a goroutine of its own.
type Player struct {
	client  *client.Client
	backend *operator.Links
	game    string
	keys    atomic.Uint64

	mu       sync.Mutex
	accepted []Action
}

// NewPlayer returns a player that has not played the game yet.
func NewPlayer(c *client.Client, backend *operator.Links, name string) *Player {
	return &Player{client: c, backend: backend, game: name}
}

func (p *Player) id() string     { return fmt.Sprint(uint64(p.client.Player())) }
func (p *Player) newKey() string { return fmt.Sprint(p.id(), "-", p.keys.Add(1)) }

func (p *Player) accept(a Action) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.accepted = append(p.accepted, a)
}

// persist repeats a call until it succeeds or is refused, or ctx ends. A refusal that follows an unknown outcome counts only if the
// call itself looks for that outcome first.
func persist(ctx context.Context, call func() error) error {
	for {
		err := call()
		code := game.CodeOf(err, wirepb.Code_OK)
		if refusal, is := errors.AsType[operator.Refusal](err); is {
			code = refusal.Code
		}
		switch {
		case code == wirepb.Code_AT_TABLE:
			return ErrHeld
		case code == wirepb.Code_APP_REFUSED:
			return ErrRejected
		case err == nil, errors.Is(err, ErrRejected), ctx.Err() != nil:
			return err
		}
		time.Sleep(200 * time.Millisecond)
	}
}

// Open has a backend start a live table or a correspondence match against a bot.
func (p *Player) Open(ctx context.Context, correspondence bool) (id game.TableID, err error) {
	order := operator.TableOrder{Key: p.newKey(), Game: p.game, Players: []string{p.id(), "bot"}, Correspondence: correspondence}
	if !correspondence {
		order.Untimed, order.AutoPlay = true, new(false)
	}
	err = persist(ctx, func() error {
		opened, err := p.backend.OpenTable(ctx, order)
		id = opened.Table
		return err
	})
	return id, err
}

// Play attaches to a table, and calls choose once the hand is dealt, with whether it offers a rocket. If choose returns a move, Play
// makes it and waits until the player is free. Otherwise it detaches.
func (p *Player) Play(ctx context.Context, id game.TableID, choose func(rocket bool) Action) error {
	var table *client.Table
	err := persist(ctx, func() (err error) {
		table, err = p.client.Attach(ctx, id)
		return err
	})
	var move Action
	var forfeited bool
	for err == nil {
		var e client.Event
		e, err = table.Receive(ctx)
		if err != nil {
			break
		}
		if e.Event.GetRoundEnded().GetVoided() || e.View.GetVoided() {
			return fmt.Errorf("table %v is voided", id)
		}
		results := slices.Concat(e.Event.GetRoundEnded().GetSeatResults(), e.View.GetSeatResults())
		forfeited = forfeited || slices.ContainsFunc(results, (*wirepb.SeatResult).GetForfeited)
		number, prompt := e.View.GetPrompt().GetNumber(), e.View.GetPrompt().GetPrompt()
		if e.Event.GetPrompt() != nil {
			number, prompt = e.Number, e.Event.GetPrompt()
		}
		switch {
		case e.Event.GetReleased() != nil || e.View.GetReleased():
			_ = table.Leave(ctx) // the table may be gone already
			if forfeited {
				return ErrForfeited
			}
			p.accept(move)
			return nil
		case number != 0 && move == "":
			var offered struct{ Moves []Action }
			_ = json.Unmarshal(prompt.GetGame(), &offered) // the table's own JSON
			move = choose(slices.Contains(offered.Moves, Rocket))
			if move == "" {
				table.Detach()
				return nil
			}
			_, err = table.Move(ctx, number, fmt.Appendf(nil, "%q", move))
		}
	}
	return fmt.Errorf("table %v: %w", id, err)
}

// Shop sends a request to the game's shop.
func (p *Player) Shop(ctx context.Context, request Action) error {
	key := p.newKey()
	err := persist(ctx, func() error { return p.client.ChangeInventoryWithKey(ctx, p.game, key, request, nil) })
	if err == nil {
		p.accept(request)
	}
	return err
}

// Write has a backend change the inventory as the manual says: it records its order there, and looks for it first.
func (p *Player) Write(ctx context.Context, a Action) error {
	order := p.newKey()
	err := persist(ctx, func() error {
		stored := &linkpb.Inventory{Player: p.id(), Game: p.game}
		if err := p.backend.Ask(ctx, link.MethodReadInventory, &linkpb.Inventory{Player: p.id(), Game: p.game}, stored); err != nil {
			return err
		}
		var own Wallet
		if err := json.Unmarshal(stored.Json, &own); err != nil || own.LastOrder == order {
			return err
		}
		own.add(a)
		if own.Rockets < 0 {
			return ErrRejected
		}
		own.LastOrder = order
		stored.Json, _ = json.Marshal(own) // cannot fail: it has only numbers and strings
		return p.backend.Ask(ctx, link.MethodWriteInventory, stored, new(linkpb.Inventory))
	})
	if err == nil {
		p.accept(a)
	}
	return err
}

// Audit fails unless the inventory is the sum of all accepted actions, and no rocket was spent that the player did not have.
func (p *Player) Audit(ctx context.Context) error {
	var got Wallet
	if err := persist(ctx, func() error { return p.client.Inventory(ctx, p.game, &got) }); err != nil {
		return err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	want := initial()
	for _, a := range p.accepted {
		want.add(a)
	}
	slices.Sort(got.Cards)
	slices.Sort(want.Cards)
	if got.Rockets != want.Rockets || got.Coins != want.Coins || !slices.Equal(got.Cards, want.Cards) || got.Rockets < 0 {
		return fmt.Errorf("player %s has %+v, want %+v and no debt, after %v", p.id(), got, want, p.accepted)
	}
	return nil
}
