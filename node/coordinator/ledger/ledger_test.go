package ledger

import (
	"testing"

	"teahouse/node/coordinator/coordpb"
)

func TestNeedIsThePriceOfTheLinesOwnTables(t *testing.T) {
	prices := Read(&coordpb.Budget{Accounts: []*coordpb.Account{
		{Game: "quiz", Queue: "casual", Mode: "short", Version: 1, Seats: 2, Price: 10},
		{Game: "quiz", Queue: "casual", Mode: "short", Version: 1, Seats: 4, Price: 20},
		{Game: "quiz", Queue: "casual", Mode: "short", Version: 2, Seats: 2, Price: 30},
		{Game: "quiz", Queue: "casual", Mode: "long", Version: 1, Seats: 2, Price: 100},
		{Game: "quiz", Queue: "blitz", Mode: "short", Version: 1, Seats: 2, Price: 200},
		{Game: "dice", Queue: "casual", Mode: "short", Version: 1, Seats: 2, Price: 300},
	}})
	for _, c := range []struct {
		version, seats uint32
		want           uint64
	}{{1, 2, 10}, {1, 0, 20}, {0, 0, 30}, {3, 0, 0}} {
		wanted := Kind{Game: "quiz", Queue: "casual", Mode: "short", Version: c.version, Seats: c.seats}
		if got := prices.Need(wanted); got != c.want {
			t.Errorf("%+v needs %d, want %d", wanted, got, c.want)
		}
	}
}

func TestOnlyQueuesPayAGuess(t *testing.T) {
	measured := &coordpb.Account{Game: "quiz", Queue: "casual", Seats: 2, Move: 3}
	prices := Read(&coordpb.Budget{UnknownMove: 100, Accounts: []*coordpb.Account{measured}})
	for kind, want := range map[Kind]uint64{
		KindOf(measured):                         2 * 3,
		{Game: "quiz", Queue: "blitz", Seats: 4}: 4 * 100,
		{Game: "quiz", Queue: Private, Seats: 4}: 4 * 3,
		{Game: "dice", Queue: Private, Seats: 4}: 0,
	} {
		if got := prices.Trial(kind); got != want {
			t.Errorf("%+v is charged %d, want %d", kind, got, want)
		}
	}
}
