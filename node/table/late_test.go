package table_test

import (
	"testing"

	"teahouse/node/table/tablepb"
)

// If the game cannot end a hand against a seat that runs out of time, the table resigns that seat.
func TestEmptyBankResigns(t *testing.T) {
	for _, bankOnly := range []bool{true, false} {
		r := newRig(t, `{}`, 1).withClock(&tablepb.Clock{Declared: true, NoAuto: true, ReserveMs: 300, NoTurnLimit: bankOnly, Late: tablepb.Clock_LATE_RESIGN})
		r.attachAll()
		for seat := range 3 {
			r.answer(seat, 2)
		}
		r.pass()
		resigned := r.table.Summary().GetResigned()
		if got := resigned != nil && resigned[3] && !resigned[0]; got != bankOnly {
			t.Errorf("with only the bank running: %t; the seats that have resigned: %v", bankOnly, resigned)
		}
	}
}
