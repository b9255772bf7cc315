package shard

import (
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/typed"
)

// maxMove is the size in bytes of the largest move that a player may send.
func (c *Config) maxMove() int {
	if !c.allows(versions.Budgets) {
		return typed.MaxMove
	}
	return budget.Move
}

// budgetOldTables applies the size limits of package budget to the live tables created below level 11, once per term.
func (l *leadership) budgetOldTables() {
	if l.budgeted || !l.tookOver || l.takeover.running() || !l.s.cfg.allows(versions.Budgets) {
		return
	}
	l.budgeted = true
	l.s.mu.Lock()
	defer l.s.mu.Unlock()
	for _, id := range l.s.state.Live() {
		if !l.s.state.Table(id).Budgeted() {
			l.command(&tablepb.Command{Table: uint64(id), Body: &tablepb.Command_Budget{Budget: &tablepb.Budget{}}}, nil)
		}
	}
}
