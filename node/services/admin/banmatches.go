package admin

import (
	"context"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// A ban without an end makes the coordinator resign all of a player's correspondence matches. For a timed ban, each match's shard resigns
// the player only if a deadline could pass during the ban. If the shard does not answer, the match continues with its clock running.

const forfeitsAtOnce = 16

// matchSeat is a player's seat in a correspondence match.
type matchSeat struct {
	player game.PlayerID
	table  game.TableID // 0 = the match waits for a restore
}

// keepsMatches reports whether a ban that ends at until lets each match's shard decide whether the player resigns.
func keepsMatches(until time.Time) bool { return !until.IsZero() }

// closeAccount keeps an account and its bots from logging in.
func (s *Service) closeAccount(ctx context.Context, player game.PlayerID, until time.Time) error {
	if keepsMatches(until) {
		return s.cfg.Accounts.Suspend(ctx, player)
	}
	return s.cfg.Accounts.Close(ctx, player, true)
}

// matchSeats lists the players' seats in correspondence matches. It is empty while a restore is searching for the matches.
func (s *Service) matchSeats(ctx context.Context, players []store.Account) (seats []matchSeat) {
	ctx, cancel := context.WithTimeout(ctx, queryTimeout/4) // leaves most of the call's time for the ban itself
	defer cancel()
	for _, a := range players {
		var bound linkpb.PlayerMatchesReply
		if !s.ask(ctx, game.Coordinator, 0, link.MethodPlayerMatches, &linkpb.PlayerMatches{Player: uint64(a.Player)}, &bound) {
			continue
		}
		for _, m := range bound.GetMatches() {
			seats = append(seats, matchSeat{a.Player, game.TableID(m.GetTable())})
		}
	}
	return seats
}

// resignMatches applies a ban to seats, and returns how many of them resign.
func (s *Service) resignMatches(ctx context.Context, seats []matchSeat, until time.Time) int {
	if !keepsMatches(until) {
		return len(seats)
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), queryTimeout)
	defer cancel()
	var resigned atomic.Int32
	var asking errgroup.Group
	asking.SetLimit(forfeitsAtOnce)
	for _, seat := range seats {
		asking.Go(func() error {
			forfeit, reply := &linkpb.Forfeit{Player: uint64(seat.player), BanEndsUnixMs: until.UnixMilli()}, new(linkpb.ForfeitReply)
			if seat.table != 0 && s.ask(ctx, seat.table.Shard(), seat.table, link.MethodForfeit, forfeit, reply) && !reply.GetKept() {
				resigned.Add(1)
			}
			return nil
		})
	}
	_ = asking.Wait() // no call returns an error
	return int(resigned.Load())
}

// ask calls the leader of a group, and reports whether that has succeeded.
func (s *Service) ask(ctx context.Context, group game.GroupID, table game.TableID, method string, m, reply proto.Message) bool {
	payload, err := proto.Marshal(m)
	if err != nil || s.cfg.Shards.Call == nil {
		return false
	}
	r, err := s.cfg.Shards.Call(ctx, group, &linkpb.Request{Method: method, Table: uint64(table), Payload: payload})
	return err == nil && r.GetCode() == wirepb.Code_OK && proto.Unmarshal(r.GetPayload(), reply) == nil
}
