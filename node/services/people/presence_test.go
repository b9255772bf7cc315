package people

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

type fullPool struct{}

func (fullPool) Submit(func()) error { return errors.New("full") }

// oneFriend is a slow store in which every player has one friend.
type oneFriend struct{ store.People }

func (oneFriend) Friends(context.Context, game.PlayerID) ([]store.Friendship, error) {
	time.Sleep(time.Millisecond)
	return []store.Friendship{{Player: 1, State: store.Friends}}, nil
}

// In a reconnect storm, friends learn each player's last presence.
func TestPresenceStorm(t *testing.T) {
	cfg := newRig(t).cfg
	synctest.Test(t, func(t *testing.T) {
		var last sync.Map
		cfg.Pool, cfg.People = fullPool{}, oneFriend{}
		cfg.Names.Stored = func(context.Context, []game.PlayerID) (map[game.PlayerID]string, error) { return nil, nil }
		cfg.Tell = func(_ context.Context, to []game.PlayerID, n *wirepb.Notice) []game.PlayerID {
			last.Store(n.GetFriend().GetPlayer(), n.GetFriend().GetPresence())
			return to
		}
		s, err := New(cfg)
		if err != nil {
			t.Fatal(err)
		}
		const players = 1000
		for player := range game.PlayerID(players) {
			s.Moved(player, wirepb.Friend_AWAY)
			s.Moved(player, wirepb.Friend_ONLINE)
		}
		time.Sleep(time.Minute)
		for player := range uint64(players) {
			if got, _ := last.Load(player); got != wirepb.Friend_ONLINE {
				t.Fatalf("player %d is shown as %v", player, got)
			}
		}
	})
}

// When a node fails, its players' new homes announce all of them at once. That must not take a query for each.
func TestPresenceSharesQueries(t *testing.T) {
	cfg := newRig(t).cfg
	synctest.Test(t, func(t *testing.T) {
		var queries, told atomic.Int64
		cfg.Pool, cfg.People = fullPool{}, oneFriend{}
		cfg.Names.Stored = func(context.Context, []game.PlayerID) (map[game.PlayerID]string, error) { return nil, nil }
		cfg.FriendsOf = func(_ context.Context, players []game.PlayerID) (map[game.PlayerID][]game.PlayerID, error) {
			queries.Add(1)
			time.Sleep(time.Millisecond)
			friends := make(map[game.PlayerID][]game.PlayerID)
			for _, p := range players {
				if p%2 == 0 {
					friends[p] = []game.PlayerID{p + 1}
				}
			}
			return friends, nil
		}
		cfg.Tell = func(_ context.Context, to []game.PlayerID, n *wirepb.Notice) []game.PlayerID {
			if p := game.PlayerID(n.GetFriend().GetPlayer()); len(to) != 1 || to[0] != p+1 {
				t.Errorf("the presence of player %d goes to %v", p, to)
			}
			told.Add(1)
			return to
		}
		s, err := New(cfg)
		if err != nil {
			t.Fatal(err)
		}
		const players = 3000
		for player := range game.PlayerID(players) {
			s.Moved(player, wirepb.Friend_ONLINE)
		}
		time.Sleep(time.Minute)
		if most := int64(players/maxMoves + 2*presenceLanes); told.Load() != players/2 || queries.Load() > most {
			t.Errorf("%d notices after %d queries, want %d after at most %d", told.Load(), queries.Load(), players/2, most)
		}
	})
}

// Friends are not told that a player has left if another node has the player, and a failed announcement is requested again.
func TestPresenceIsNeitherWrongNorLost(t *testing.T) {
	cfg := newRig(t).cfg
	synctest.Test(t, func(t *testing.T) {
		const moved, left, unlucky = 1, 2, 3
		var told, again sync.Map
		cfg.Pool = fullPool{}
		cfg.Names.Stored = func(context.Context, []game.PlayerID) (map[game.PlayerID]string, error) { return nil, nil }
		cfg.FriendsOf = func(_ context.Context, players []game.PlayerID) (map[game.PlayerID][]game.PlayerID, error) {
			if players[0] == unlucky {
				return nil, errors.New("no database")
			}
			return map[game.PlayerID][]game.PlayerID{players[0]: {9}}, nil
		}
		cfg.Here = func(_ context.Context, players []game.PlayerID) map[game.PlayerID]wirepb.Friend_Presence {
			if players[0] == moved {
				return map[game.PlayerID]wirepb.Friend_Presence{moved: wirepb.Friend_ONLINE}
			}
			return nil
		}
		cfg.Tell = func(_ context.Context, to []game.PlayerID, n *wirepb.Notice) []game.PlayerID {
			told.Store(game.PlayerID(n.GetFriend().GetPlayer()), true)
			return to
		}
		cfg.Unannounced = func(player game.PlayerID) { again.Store(player, true) }
		s, err := New(cfg)
		if err != nil {
			t.Fatal(err)
		}
		for _, player := range []game.PlayerID{moved, left, unlucky} {
			s.Moved(player, wirepb.Friend_AWAY)
			synctest.Wait()
			_, announced := told.Load(player)
			_, postponed := again.Load(player)
			if announced != (player == left) || postponed != (player == unlucky) {
				t.Errorf("player %d: announced %v, postponed %v", player, announced, postponed)
			}
		}
	})
}
