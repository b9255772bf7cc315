package directory

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/runtime/home"
	"teahouse/node/runtime/workers"
	"teahouse/node/services/login"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// saveWithin bounds one write of the webhooks of challenges.
const saveWithin = 10 * time.Second

// Challenges implements coordinator.Config.Challenges. It is safe for concurrent use. All fields are required.
type Challenges struct {
	Accounts interface {
		Account(context.Context, game.PlayerID) (store.Account, error)
		Identities(context.Context, []game.PlayerID) (names map[game.PlayerID]string, banned map[game.PlayerID]bool, err error)
	}
	People interface {
		Blocked(context.Context, game.PlayerID) ([]game.PlayerID, error)
		FriendsOf(context.Context, []game.PlayerID) (map[game.PlayerID][]game.PlayerID, error)
	}
	Matches interface {
		FinishedMatch(ctx context.Context, cluster string, player game.PlayerID, id game.TableID) (store.MatchResult, error)
	}
	Outbox interface {
		SaveChallengeEvents(ctx context.Context, cluster string, events []store.ChallengeEvent) error
	}
	Known      *KnownBlocks
	Cluster    string
	Pool       home.Pool
	Remembered func(game.PlayerID) string                           // the name that the coordinator has for a player; "" = none
	Find       func(context.Context, string) (game.PlayerID, error) // the account with a name, or store.ErrNotFound
}

// Parties describes the caller, the other players, and the accounts with the given names, in this order. If the lookup fails,
// done gets the error together with lastKnown.
func (d Challenges) Parties(caller game.PlayerID, others []game.PlayerID, names []string, done func([]*coordpb.ChallengeParty, error)) {
	workers.Within(d.Pool, identifyWithin, func(ctx context.Context) ([]*coordpb.ChallengeParty, error) {
		players := append([]game.PlayerID{caller}, others...)
		for _, name := range names {
			id, err := d.Find(ctx, name)
			if errors.Is(err, store.ErrNotFound) {
				return nil, game.Errorf(wirepb.Code_NOT_FOUND, "no account is named %q", name)
			} else if err != nil {
				return nil, err
			}
			players = append(players, id)
		}
		return d.describe(ctx, players)
	}, func(parties []*coordpb.ChallengeParty, err error) {
		if err != nil {
			parties = d.lastKnown(caller, others)
		}
		done(parties, err)
	})
}

// lastKnown describes the caller and the others by their last known blocks alone. It returns nil if this node knows none.
func (d Challenges) lastKnown(caller game.PlayerID, others []game.PlayerID) (parties []*coordpb.ChallengeParty) {
	for _, id := range append([]game.PlayerID{caller}, others...) {
		blocks, _ := d.Known.Has(store.Block{Player: id, Other: caller})
		blocked, known := d.Known.Has(store.Block{Player: caller, Other: id})
		if !known {
			return nil
		}
		parties = append(parties, &coordpb.ChallengeParty{Player: uint64(id), Blocks: blocks, Blocked: blocked})
	}
	return parties
}

// describe looks up players, and their relations to the first one.
func (d Challenges) describe(ctx context.Context, players []game.PlayerID) (parties []*coordpb.ChallengeParty, err error) {
	stored, banned, err := d.Accounts.Identities(ctx, players)
	if err != nil {
		return nil, err
	}
	caller := players[0]
	friends, err := d.People.FriendsOf(ctx, players[:1])
	if err != nil {
		return nil, err
	}
	blocked := make(map[game.PlayerID][]game.PlayerID) // each player's block list
	for _, id := range players {
		if blocked[id], err = d.People.Blocked(ctx, id); err != nil {
			return nil, err
		}
		_, err := d.Accounts.Account(ctx, id)
		if err != nil && !errors.Is(err, store.ErrNotFound) {
			return nil, err
		}
		name := cmp.Or(d.Remembered(id), stored[id])
		parties = append(parties, &coordpb.ChallengeParty{
			Player: uint64(id), Name: name, Account: err == nil, Gone: banned[id] || name == login.DeletedName || stored[id] == login.DeletedName,
			Friend: slices.Contains(friends[caller], id), Blocks: slices.Contains(blocked[id], caller), Blocked: slices.Contains(blocked[caller], id),
		})
	}
	return parties, nil
}

// Finished returns a finished match of a player with its settings, or store.ErrNotFound.
func (d Challenges) Finished(player game.PlayerID, match game.TableID, done func(store.MatchResult, error)) {
	workers.Within(d.Pool, identifyWithin, func(ctx context.Context) (store.MatchResult, error) {
		return d.Matches.FinishedMatch(ctx, d.Cluster, player, match)
	}, done)
}

// SaveEvents puts webhooks into the database's outbox.
func (d Challenges) SaveEvents(events []store.ChallengeEvent, done func(error)) {
	workers.Within(d.Pool, saveWithin, func(ctx context.Context) (struct{}, error) {
		return struct{}{}, d.Outbox.SaveChallengeEvents(ctx, d.Cluster, events)
	}, func(_ struct{}, err error) { done(err) })
}
