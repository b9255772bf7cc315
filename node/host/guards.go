package host

import (
	"context"
	"time"

	"teahouse/node/runtime/ingress"
	"teahouse/node/runtime/workers"
	"teahouse/node/storage/revocation"
	"teahouse/node/storage/visits"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// guards check each login and token before its handler runs. They use the database for what the coordinator no longer remembers.
type guards struct {
	keeper *revocation.Keeper
	gate   *revocation.Gate
	visits *visits.Book
}

func (n *node) clusterLevel() uint32 { return n.raft.Level() }

// newKeeper creates the service that saves revoked logins to the database. It may be called before n.coord is set.
func (n *node) newKeeper() *revocation.Keeper {
	return revocation.NewKeeper(revocation.KeeperConfig{
		Marks: n.store.Marks, Save: n.store.Accounts.SaveRevocations, Leads: n.member.ServesCoordinator, Logger: n.log,
		List: func(after uint64) *linkpb.RevokedReply { return n.coord.Revocations(after) },
	})
}

func (n *node) newGuards(keeper *revocation.Keeper) guards {
	return guards{
		keeper: keeper,
		gate: revocation.NewGate(revocation.GateConfig{
			Accounts: n.store.Accounts, Marks: n.store.Marks, Pool: n.lookup,
			Copy: n.roster.Revocations(), Replica: n.coord.RevocationReason, Renewed: n.birth.Log,
		}),
		visits: visits.New(visits.Config{
			Accounts: n.store.Accounts, Marks: n.store.Marks, Names: n.store.Standings.Names, Pool: n.lookup,
			Remembered: n.roster.Name, Leads: n.member.ServesCoordinator, Logger: n.log,
			Everybody: func(yield func(game.PlayerID, string) bool) { n.coord.Roll().All(yield) },
		}),
	}
}

func (g guards) wrap(next ingress.Handler) ingress.Handler { return g.gate.Guard(g.visits.Guard(next)) }

// tell sends a notice to a player whose session the coordinator does not know. Errors are ignored, because notices may be lost anyway.
func (n *node) tell(player game.PlayerID, m *wirepb.Notice) {
	workers.Within(n.talks, 2*time.Second, func(ctx context.Context) ([]game.PlayerID, error) {
		return n.topics.Tell(ctx, []game.PlayerID{player}, m), nil
	}, func([]game.PlayerID, error) {})
}
