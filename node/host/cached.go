package host

import (
	"context"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/service"
	"teahouse/node/storage/cache"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

// cached has the stores whose profiles and names are cached in memory. Writes that affect them must go through it.
type cached struct {
	known     *cache.Cache
	accounts  *cachedAccounts
	results   *cachedResults
	standings *cachedStandings
}

func newCached(n *node) (*cached, error) {
	known, err := cache.New(cache.Config{Profile: n.store.Results.Profile, Names: n.store.Standings.Names, Tell: n.invalidatePlayers})
	return &cached{
		known:     known,
		accounts:  &cachedAccounts{n.store.Accounts, known},
		results:   &cachedResults{n.store.Results, known, n.recordSettlement},
		standings: &cachedStandings{n.store.Standings, known},
	}, err
}

// invalidatePlayers invalidates players in the other nodes' caches. A node that misses this catches up after cache.Config.Lifetime.
func (n *node) invalidatePlayers(players []game.PlayerID) {
	m := new(linkpb.Stale)
	for _, p := range players {
		if p != 0 {
			m.Players = append(m.Players, uint64(p))
		}
	}
	if len(m.Players) > 0 {
		n.broadcastStale(m)
	}
}

func (n *node) broadcastStale(m *linkpb.Stale) {
	payload, err := proto.Marshal(m)
	if err != nil {
		return
	}
	for _, member := range n.member.View().Members.GetMembers() {
		if member.Name == n.name || !n.peers.Linked(member.Name) {
			continue
		}
		deadline := time.Now().Add(time.Second) // includes the wait for a worker
		n.lookup.Submit(func() {                // if the pool is full, the message is dropped as if it were lost
			ctx, cancel := context.WithDeadline(context.Background(), deadline)
			defer cancel()
			n.peers.Ask(ctx, member.Name, &linkpb.Request{Method: link.MethodStale, Payload: payload})
		})
	}
}

// stale answers cluster.stale.
func (n *node) stale(c service.Call[linkpb.Stale]) {
	for _, p := range c.Body.Players {
		n.cached.known.Forget(game.PlayerID(p))
	}
	if c.Body.Blocker != 0 {
		n.blocks.Note(store.Block{Player: game.PlayerID(c.Body.Blocker), Other: game.PlayerID(c.Body.Blocked)}, !c.Body.Unblocked)
	}
	if c.Body.Muted != 0 {
		n.chat.NoteMute(game.PlayerID(c.Body.Muted), !c.Body.Unmuted)
	}
	if c.Body.Removed != nil {
		n.lookup.Submit(func() { n.forgetContent(c.Body, time.Now()) }) // if the pool is full, followTakedowns does it
	}
	c.Reply(&linkpb.Response{})
}

type cachedStandings struct {
	*gormstore.StandingStore
	known *cache.Cache
}

func (c *cachedStandings) Names(ctx context.Context, players []game.PlayerID) (map[game.PlayerID]string, error) {
	return c.known.Names(ctx, players)
}

type cachedResults struct {
	*gormstore.ResultStore
	known  *cache.Cache
	record func(store.HandResult, error) // is told of each attempt to settle a hand
}

func (c *cachedResults) Profile(ctx context.Context, player game.PlayerID) (store.Profile, error) {
	return c.known.Profile(ctx, player)
}

func (c *cachedResults) Settle(ctx context.Context, r store.HandResult) error {
	err := c.ResultStore.Settle(ctx, r)
	c.record(r, err)
	if !r.Practice { // also after an error: the write may have succeeded
		c.known.Changed(r.Players...)
	}
	return err
}

func (c *cachedResults) Points(ctx context.Context, player game.PlayerID, least int64, now time.Time) (int64, error) {
	points, err := c.ResultStore.Points(ctx, player, least, now)
	if points == game.StartPoints { // the player's points may just have been topped up
		c.known.Changed(player)
	}
	return points, err
}

type cachedAccounts struct {
	*gormstore.AccountStore
	known *cache.Cache
}

func (c *cachedAccounts) Register(ctx context.Context, a store.Account) error {
	defer c.known.Changed(a.Player)
	return c.AccountStore.Register(ctx, a)
}

func (c *cachedAccounts) RegisterExternal(ctx context.Context, a store.Account, l store.ExternalLogin) error {
	defer c.known.Changed(a.Player)
	return c.AccountStore.RegisterExternal(ctx, a, l)
}

func (c *cachedAccounts) Change(ctx context.Context, player game.PlayerID, now time.Time, f func(*store.Account) error) (store.Account, error) {
	renamed := false
	a, err := c.AccountStore.Change(ctx, player, now, func(a *store.Account) error {
		before := a.Name
		err := f(a)
		renamed = a.Name != before
		return err
	})
	if renamed {
		c.known.Changed(player)
	}
	return a, err
}

func (c *cachedAccounts) WithdrawName(ctx context.Context, player game.PlayerID, withdrawn, replacement string, keys []string) error {
	defer c.known.Changed(player)
	return c.AccountStore.WithdrawName(ctx, player, withdrawn, replacement, keys)
}

func (c *cachedAccounts) Delete(ctx context.Context, player game.PlayerID, anonymous string) error {
	defer c.known.Changed(player)
	return c.AccountStore.Delete(ctx, player, anonymous)
}
