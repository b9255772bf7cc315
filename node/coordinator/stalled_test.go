package coordinator

import (
	"slices"
	"testing"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// A shard's late confirmation must neither seat the players nor keep the tombstone from being sent.
func TestConfirmationAfterAWithdrawal(t *testing.T) {
	s := newStepped(t, nil)
	s.lead(true)
	s.settle()
	s.queue(4)
	original := s.created[0]
	shard := game.TableID(original.Table).Shard()
	s.c.SetStalled([]uint32{uint32(shard)}, func(*linkpb.Response) {})
	s.settle()
	original.done(&linkpb.CreateTableReply{}, nil)
	s.settle()
	i := slices.IndexFunc(s.created, func(c *sentCreation) bool { return c.Table == original.Table && c.Withdrawn })
	if i < 0 || len(s.created) != 3 || s.c.Counts().Tables != 0 {
		t.Fatalf("sent %v; %+v", s.created, s.c.Counts())
	}
	for _, c := range s.created[1:] {
		c.done(&linkpb.CreateTableReply{Refused: c.Withdrawn}, nil)
	}
	s.settle()
	if n := s.c.Counts(); n.Tables != 1 || n.Pending != 0 || len(s.c.Withdrawn(shard)) != 0 {
		t.Errorf("%+v", n)
	}
}
