package price

import (
	"testing"
	"time"

	"teahouse/node/coordinator/ledger"
)

func TestHeirOfAGameWithoutMovesKeepsThePrice(t *testing.T) {
	var a account
	a.adopt(0.01, 0, 50, true)
	a.setMove(0.05)
	if a.price != 0.01 || a.move != 0.05 {
		t.Errorf("the price is %v, and a move costs %v", a.price, a.move)
	}
}

func TestEndedTablesAreForgotten(t *testing.T) {
	began := time.Unix(0, 0)
	p := Pool{played: map[uint64]*table{1: {exists: began}, 2: {exists: began}}}
	f := Facts{KindOf: func(id uint64) (ledger.Kind, bool) { return ledger.Kind{}, id == 1 }}
	for i, want := range []int{2, 2, 1} {
		if got := p.countPlaying(began.Add(time.Duration(i)*patience), f)[ledger.Kind{}]; got != want {
			t.Errorf("%d tables count after %d periods, want %d", got, i, want)
		}
	}
}
