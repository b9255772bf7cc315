package mahjong

// Preview is the immediate payout of an answer to an open prompt, with the same fan and points that Apply
// gives. It leaves out what is not yet known: whether a bu-gang will be robbed, and gang money that is
// transferred to the winners of a discard, since other winners may share it.
type Preview struct {
	Action Action // ActHu, ActGang, ActAnGang or ActBuGang
	Kind   Kind   // kind of the gang, or of the winning tile
	Score  Score  // set only for ActHu
	Pays   []Pays // actual payments, in order; omits seats that cannot pay
	Later  bool   // a gang's money is paid at the end, if the seat has won or is ready then
}

// Pays is one payment of a Preview.
type Pays struct{ From, Points int }

// Previews returns a Preview for each win and gang that seat i's open prompt offers.
func (h *Hand) Previews(i int) (all []Preview) {
	if i < 0 || i >= Seats {
		return nil
	}
	q := &h.asked[i]
	switch q.kind {
	case PromptTurn:
		if q.offer.hu {
			t, score, _, payers := h.drawWin(i)
			all = append(all, Preview{Action: ActHu, Kind: t.Kind(), Score: score, Pays: h.pays(payers)})
		}
		for _, k := range q.offer.an.Kinds() {
			all = append(all, h.previewGang(ActAnGang, k, h.anGangMoney(i)))
		}
		for _, k := range q.offer.bu.Kinds() {
			all = append(all, h.previewGang(ActBuGang, k, h.buGangMoney(i, k)))
		}
	case PromptClaim, PromptRob:
		k, from := h.window.tile.Kind(), h.turn.seat
		if q.offer.hu {
			score := h.window.scores[i]
			owed := []payment{{from, h.rules.Base << score.Fan}}
			all = append(all, Preview{Action: ActHu, Kind: k, Score: score, Pays: h.pays(owed)})
		}
		if q.offer.gang {
			all = append(all, h.previewGang(ActGang, k, h.zhiGangMoney(i, from)))
		}
	}
	return all
}

func (h *Hand) previewGang(a Action, k Kind, owed []payment) Preview {
	return Preview{Action: a, Kind: k, Pays: h.pays(owed), Later: h.rules.GangReady && len(owed) > 0}
}

// pays caps each payment at what its payer can afford.
func (h *Hand) pays(owed []payment) (all []Pays) {
	for _, p := range owed {
		if points := h.payable(p.from, p.points); points > 0 {
			all = append(all, Pays{p.from, points})
		}
	}
	return all
}
