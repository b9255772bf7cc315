package state

import (
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/wire/wirepb"
)

func TestATesterGetsNoChairAtAClosingTable(t *testing.T) {
	c := newCasino(t, 3)
	c.starts(0, 1)
	testers := []uint64{uint64(c.all[2].Player)}
	c.one(&coordpb.Command{Body: &coordpb.Command_Maintenance{Maintenance: &coordpb.Maintenance{FromUnixMs: 1, Begun: true, Testers: testers}}})
	c.joins(2, "cash", wirepb.Code_OK)
	c.do(0, matchWith(1))
	if items := c.unconfirmed(); len(items) != 0 {
		t.Errorf("the tester is sent to a table that closes for the maintenance: %v", items[0].Create)
	}
}

func TestABackendUnseatsAPlayerOnlyFromItsTable(t *testing.T) {
	c := newCasino(t, 2)
	table, seats := c.starts(0, 1)
	unseat := func(table uint64) uint64 {
		return c.one(&coordpb.Command{Body: &coordpb.Command_Unseat{Unseat: &coordpb.Unseat{Table: table, Player: seats[0].Player}}}).Stay()
	}
	if stay := unseat(uint64(table) + 1); stay != 0 || len(c.Forfeits()) != 0 {
		t.Errorf("another table ends stay %d: %v", stay, c.Forfeits())
	}
	if stay, marked := unseat(uint64(table)), c.Forfeits(); stay != seats[0].Ticket || len(marked) != 1 || marked[0].Stay != stay {
		t.Errorf("got stay %d and %v, want %d", stay, marked, seats[0].Ticket)
	}
}
