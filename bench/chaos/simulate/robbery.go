package simulate

import (
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/mahjong/notation"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
)

// robbery is a deal in which weak bots soon rob a kong; in shuffled deals that is too rare to coincide with an election. The dealer
// discards 1m, the fourth seat claims it and draws the last 1m, and by then the second seat is waiting on that tile.
const robbery = `rules {"min_claim_ms":0}
0 156788m23456799p
1 23555666m1144p1s
2 234789m2356788p
3 114799m123789p2s
wall 3s4p4s1m1p5s9p`

func robberyDeal() *notation.Scenario {
	s, err := notation.ParseScenario(robbery)
	if err != nil {
		panic(err)
	}
	return &s
}

func asksToRob(prompt []byte) bool {
	var p mahjongpb.Prompt
	return proto.Unmarshal(prompt, &p) == nil && p.Kind == mahjongpb.Prompt_ROB
}

// robbing reports whether a seat at the table is being asked to rob a kong.
func (w *world) robbing(t *tablepb.Table) bool {
	if t.Game != tablegame.Name || t.Phase != tablepb.Phase_PLAYING {
		return false
	}
	hand, err := w.book.games[t.Game].Restore(t.Play)
	return err == nil && slices.ContainsFunc([]int{0, 1, 2, 3}, func(seat int) bool { return asksToRob(hand.Prompt(seat).Payload) })
}

// disturbRobber triggers leader changes while a player considers robbing a kong, and returns the player's think time.
func (d *device) disturbRobber() time.Duration {
	const elections, apart = 4, 150 * time.Millisecond
	w, shard := d.w, d.w.groups[d.table.ID().Shard()]
	for i := range elections {
		w.after(time.Duration(i)*apart, func() {
			if l := shard.leader(); l != nil && !w.calm {
				w.moment(l)
			}
		})
	}
	return w.between(2*apart, (elections+1)*apart)
}
