package shard

import (
	"teahouse/node/table/tablepb"
)

// budgetOldTables applies the size limits of package budget to the live tables created below level 11, once per term.
func (l *leadership) budgetOldTables() {
	if l.budgeted || !l.tookOver || l.takeover.running() {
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
