// Package ledger says what live tables are charged against the allowance of their node:
//
//	prices := ledger.Read(budget)
//	charge := prices.Charge(kind, tables)
//
// The package is pure, and computes with integers. Package price learns the prices on the coordinator's leader, and the
// coordinator's state admits tables by them, so a change of a result here needs a new cluster level.
package ledger

import (
	"cmp"

	"teahouse/node/coordinator/coordpb"
)

// Node is the cost that saturates a resource of a typical node.
const Node = 100_000_000

// Growth is how many tables each one that has played vouches for.
const Growth = 2

// Private is the Queue of the tables that rooms and backends open.
const Private = "private"

// Kind is what tables of a similar cost have in common. A table that was confirmed below level 17 has no numbers.
type Kind struct {
	Game, Queue, Mode string
	Version           uint32 // of the game
	Seats             uint32 // with the bots, and with the free chairs of an open table
	Bots              uint32
}

// KindOf returns the kind that an account is for.
func KindOf(a *coordpb.Account) Kind {
	return Kind{a.Game, a.Queue, a.Mode, a.Version, a.Seats, a.Bots}
}

// Account returns an empty account for the kind.
func (k Kind) Account() *coordpb.Account {
	return &coordpb.Account{Game: k.Game, Queue: k.Queue, Mode: k.Mode, Version: k.Version, Seats: k.Seats, Bots: k.Bots}
}

// Compare orders kinds.
func (k Kind) Compare(o Kind) int {
	return cmp.Or(cmp.Compare(k.Game, o.Game), cmp.Compare(k.Queue, o.Queue), cmp.Compare(k.Mode, o.Mode),
		cmp.Compare(k.Version, o.Version), cmp.Compare(k.Seats, o.Seats), cmp.Compare(k.Bots, o.Bots))
}

// In reports whether the kind counts against the budget of a game, or with "" that of all games.
func (k Kind) In(budget string) bool { return budget == "" || budget == k.Game }

// Like reports whether tickets that wait for a table of the kind wanted may get one of k. A zero in wanted stands for any number.
func (k Kind) Like(wanted Kind) bool {
	sameLine := k.Game == wanted.Game && k.Queue == wanted.Queue && k.Mode == wanted.Mode
	return sameLine && cmp.Or(wanted.Version, k.Version) == k.Version && cmp.Or(wanted.Seats, k.Seats) == k.Seats
}

// Brisk returns the most moves per second that a table pays for: one for each seat. Players who answer at once saturate a node with
// any number of tables, but each has only one move outstanding, so they delay the others no more than players at this pace do.
func (k Kind) Brisk() uint32 { return max(2, k.Seats) }

// Prices are the accounts of one budget.
type Prices struct {
	accounts    map[Kind]*coordpb.Account
	dearestMove map[string]uint32 // by game
	unknownMove uint32
}

// Read indexes a budget's accounts.
func Read(b *coordpb.Budget) Prices {
	p := Prices{make(map[Kind]*coordpb.Account), make(map[string]uint32), b.GetUnknownMove()}
	for _, a := range b.GetAccounts() {
		p.accounts[KindOf(a)] = a
		p.dearestMove[a.Game] = max(p.dearestMove[a.Game], a.Move)
	}
	return p
}

// Price returns the learned cost of a table; 0 = unknown.
func (p Prices) Price(k Kind) uint64 { return uint64(p.accounts[k].GetPrice()) }

// Vouched returns how many tables of a kind pay its price.
func (p Prices) Vouched(k Kind) int { return Growth * int(p.accounts[k].GetProven()) }

// Trial returns the charge for each further table: the most that it can cost. So a kind is admitted in growing steps, which are the
// larger the cheaper its moves are.
//
// Only a queue's tables pay a guess before their moves are measured, because a queue can seat a crowd in one instant. Rooms and
// backends may open tables long before their players move, and a guess would keep an idle cluster closed meanwhile.
func (p Prices) Trial(k Kind) uint64 {
	unmeasured := p.dearestMove[k.Game]
	if k.Queue != Private {
		unmeasured = max(unmeasured, p.unknownMove)
	}
	move := cmp.Or(p.accounts[k].GetMove(), unmeasured)
	return max(p.Price(k), uint64(move)*uint64(k.Brisk()))
}

// Charge returns what all the cluster's tables of a kind are charged together.
func (p Prices) Charge(k Kind, tables int) uint64 {
	vouched := min(tables, p.Vouched(k))
	return uint64(vouched)*p.Price(k) + uint64(tables-vouched)*p.Trial(k)
}

// Need returns the price of the dearest table that waiting tickets may get; 0 = unknown.
func (p Prices) Need(wanted Kind) (need uint64) {
	for k, a := range p.accounts {
		if k.Like(wanted) {
			need = max(need, uint64(a.Price))
		}
	}
	return need
}
