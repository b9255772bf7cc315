package state

import (
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/wire/wirepb"
)

func TestStakesTakePoints(t *testing.T) {
	w := newWorld(t, func(s *coordpb.Settings) { s.Queues[0].Modes[0].Floor = 50 })
	for name, c := range map[string]struct {
		stake  uint32
		points *int64
		want   wirepb.Code
	}{
		"enough":               {5, proto.Int64(250), wirepb.Code_OK},
		"one too few":          {5, proto.Int64(249), wirepb.Code_POINTS_LOW},
		"debts":                {1, proto.Int64(-7), wirepb.Code_POINTS_LOW},
		"not known, lowest":    {1, nil, wirepb.Code_OK},
		"not known, a higher":  {5, nil, wirepb.Code_UNAVAILABLE},
		"no such stake at all": {3, proto.Int64(9999), wirepb.Code_STAKE_UNKNOWN},
	} {
		p := w.one(guest(""))
		j := joinFor(p, 1, "standard", c.stake, 0)
		j.GetJoin().Points = c.points
		first := w.one(j)
		if first.Code != c.want || c.want == wirepb.Code_POINTS_LOW && (first.Floor != 50*uint64(c.stake) || first.Points != *c.points) {
			t.Errorf("%s: %+v, want %v", name, first, c.want)
		}
		restored, err := Restore(w.bytes())
		if err != nil {
			t.Fatal(err)
		}
		j.GetJoin().Points = proto.Int64(1 << 40) // a retry gets the same answer, whatever points the player has now
		if again := resultOf(restored.join(j.GetJoin())); again != first {
			t.Errorf("%s: again %+v, first %+v", name, again, first)
		}
	}
}
