package roster

import (
	"context"
	"maps"
	"slices"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/node/storage/revocation"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/game"
)

const (
	// keepNames is the longest that a fetched name is cached, and maxNames the size of that cache.
	keepNames = 5 * time.Second
	maxNames  = 10_000
	// whoWithin is the timeout for fetching names, which players can do without.
	whoWithin = 500 * time.Millisecond
)

// Replicates reports whether this node has a replica that follows the coordinator's log, and has caught up enough to list this node
// as a voter.
func (r *Roster) Replicates() bool {
	own := r.cfg.Replica.View()
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Contains(r.newest.Voters, r.cfg.Node) && slices.Contains(own.Voters, r.cfg.Node)
}

// Informed reports whether Ended is reliable. It is false on a node that has no replica and has not fetched the revocations yet.
func (r *Roster) Informed() bool {
	return r.revoked.Filled() || r.Replicates()
}

// Ended reports whether a login is known to be revoked.
func (r *Roster) Ended(player, family uint64) bool {
	return r.revoked.Reason(player, family) != "" || r.cfg.Replica.Ended(player, family)
}

// RevocationReason returns the text for refusing a token of the family; "" = this node has fetched no revocation for it.
func (r *Roster) RevocationReason(player, family uint64) string {
	return r.revoked.Reason(player, family)
}

// Revocations returns the revocations that this node has fetched.
func (r *Roster) Revocations() *revocation.Copy { return &r.revoked }

// PublicQueues lists the queues in which players play against each other.
func (r *Roster) PublicQueues() []string {
	if r.Replicates() {
		return r.cfg.Replica.PublicQueues()
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.queues
}

// Name returns a player's name if it is known without a remote call.
func (r *Roster) Name(player game.PlayerID) (name string, known bool) {
	if r.Replicates() {
		name = r.cfg.Replica.Who(player).Name
		return name, name != ""
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	name, known = r.names[player]
	return name, known
}

// ForgetName drops a player's name from the cache.
func (r *Roster) ForgetName(player game.PlayerID) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.names, player)
}

// Names returns the names of the players that the coordinator remembers. While it is unreachable, some are missing.
func (r *Roster) Names(ctx context.Context, players ...game.PlayerID) map[game.PlayerID]string {
	names := make(map[game.PlayerID]string, len(players))
	var others []game.PlayerID
	for _, p := range players {
		if name, known := r.Name(p); known {
			names[p] = name
		} else {
			others = append(others, p)
		}
	}
	for p, who := range r.who(ctx, others) {
		names[p] = who.Name
	}
	return names
}

// Tables returns the tables at which players can be watched. It omits a player who is at no such table. It asks the coordinator's
// leader, because a replica may not have the table of a player who has just sat down. While the leader is unreachable, it knows only
// the players in this node's replica, if there is one.
func (r *Roster) Tables(ctx context.Context, players ...game.PlayerID) map[game.PlayerID]game.TableID {
	tables := make(map[game.PlayerID]game.TableID)
	known := r.askWho(ctx, players)
	for _, p := range players {
		who, answered := known[p]
		if !answered && r.Replicates() {
			who = r.cfg.Replica.Who(p)
		}
		if who.Table != 0 && !who.Unwatched {
			tables[p] = who.Table
		}
	}
	return tables
}

// Seated reports whether a player has a seat at a live table. It reports false if no local replica knows the player and the
// coordinator's leader is unreachable.
func (r *Roster) Seated(ctx context.Context, player game.PlayerID) bool {
	return r.who(ctx, []game.PlayerID{player})[player].Table != 0
}

// Kicked reports whether a member's room, which has this code, has kicked another player. It reports false while the coordinator's
// leader is unreachable.
func (r *Roster) Kicked(ctx context.Context, member game.PlayerID, room uint32, other game.PlayerID) bool {
	who := r.askWho(ctx, []game.PlayerID{member})[member]
	return who.Room == room && slices.Contains(who.Kicked, other)
}

// who looks up the players that the coordinator remembers.
func (r *Roster) who(ctx context.Context, players []game.PlayerID) map[game.PlayerID]state.Who {
	all := make(map[game.PlayerID]state.Who, len(players))
	if r.Replicates() { // the replica lags a little, so ask the leader about players that it does not know
		players = slices.DeleteFunc(slices.Clone(players), func(p game.PlayerID) bool {
			who := r.cfg.Replica.Who(p)
			if who.Name != "" {
				all[p] = who
			}
			return who.Name != ""
		})
	}
	maps.Copy(all, r.askWho(ctx, players))
	return all
}

// askWho looks up players on the coordinator's leader.
func (r *Roster) askWho(ctx context.Context, players []game.PlayerID) map[game.PlayerID]state.Who {
	if len(players) == 0 {
		return nil
	}
	all := make(map[game.PlayerID]state.Who, len(players))
	ctx, cancel := context.WithTimeout(ctx, whoWithin)
	defer cancel()
	for some := range slices.Chunk(players, coordinator.MaxWho) {
		ask, answer := new(coordpb.Who), new(coordpb.WhoReply)
		for _, p := range some {
			ask.Players = append(ask.Players, uint64(p))
		}
		if err := r.cfg.Call(ctx, link.MethodWho, ask, answer); err != nil || len(answer.Players) != len(some) {
			r.cfg.Logger.Warn("cannot look up players: the coordinator is unreachable", "error", err)
			break
		}
		for i, p := range answer.Players {
			who := state.Who{Name: p.Name, Table: game.TableID(p.Table), Unwatched: p.Unwatched, Room: p.Room}
			for _, kicked := range p.Kicked {
				who.Kicked = append(who.Kicked, game.PlayerID(kicked))
			}
			if p.Name != "" {
				all[some[i]] = who
			}
		}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	for p, who := range all {
		if len(r.names) < maxNames {
			r.names[p] = who.Name
		}
	}
	return all
}
