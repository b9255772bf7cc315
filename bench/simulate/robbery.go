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

// robbery is a deal in which weak players rob a gang at once; shuffled ones do so too rarely to ever meet an election. The dealer
// discards 1m, the fourth seat takes it and draws the last one, and by then the second seat waits for that.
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

// robbing reports whether a gang is declared at a table, and somebody is asked whether he robs it.
func (w *world) robbing(t *tablepb.Table) bool {
	if t.Game != tablegame.Name || t.Phase != tablepb.Phase_PLAYING {
		return false
	}
	hand, err := w.book.games[t.Game].Restore(t.Play)
	return err == nil && slices.ContainsFunc([]int{0, 1, 2, 3}, func(seat int) bool { return asksToRob(hand.Prompt(seat).Payload) })
}

// disturbRobber has leaders change while a player thinks about robbing a gang, and returns for how long he does.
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
