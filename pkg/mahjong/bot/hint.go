package bot

import (
	"math/bits"

	"teahouse/pkg/mahjong"
)

// Reason explains the strong player's choice. Each constant's comment starts with the Hint fields that it sets.
type Reason uint8

// The reasons.
const (
	Promising Reason = iota + 1 // the best answer overall, with no single reason
	Forced                      // there is no other answer
	Locked                      // the hand has won and is fixed, so accepting an offer costs nothing
	LeastSuit                   // Suit, Tiles: the least needed of the eligible suits, and the number of its tiles held
	VoidFirst                   // Tiles: the number of void-suit tiles held, which must be discarded first
	Safer                       // Instead: a tile that the hand needs less, but that is more likely to give an opponent a win
	Ready                       // Waits, Tiles: the kinds that the hand then waits for, and the number of those tiles unseen
	Nearer                      // Away, Tiles: the resulting distance from waiting, and the number of unseen tiles that reduce it
	Higher                      // Aim: the scoring patterns that justify a slower win
	WinNow                      // Later: the expected value of playing on, which is not clearly above the certain win
	PlayOn                      // Now, Later: the value of this win, and the higher expected value of playing on
	FreeGang                    // the gang costs the hand nothing and brings another draw
	PaidGang                    // the gang pays more than the hand loses by it
	Closed                      // the hand is worth more without the meld
)

// Hint is the strong player's answer and its reason.
type Hint struct {
	Command mahjong.Command
	Why     Reason

	Suit       mahjong.Suit
	Instead    mahjong.Kind
	Waits      mahjong.KindSet
	Tiles      int
	Away       int
	Aim        []mahjong.FanID
	Now, Later float64 // points, before a table's stake
}

// Hint answers the open prompt of view as Choose does, and gives the reason. It returns the zero Hint if no prompt is
// open or p is not a strong player. It takes up to three times as long as Choose.
func (p *Player) Hint(view *mahjong.View) Hint {
	s, is := p.style.(*strong)
	if !is || view.Prompt.Kind == mahjong.PromptNone {
		return Hint{}
	}
	h := Hint{Command: p.Choose(view), Suit: mahjong.NoSuit, Instead: mahjong.NoKind}
	switch a := h.Command.Action; a {
	case mahjong.ActSwap:
		h.needsLeast(view, h.Command.Tiles[0].Kind().Suit())
	case mahjong.ActVoid:
		h.needsLeast(view, h.Command.Suit)
	default:
		if view.Seats[view.Seat].Locked {
			h.Why = Locked
			break
		}
		o := s.look(view)
		switch a {
		case mahjong.ActDiscard:
			o.whyDiscard(view, &h)
		case mahjong.ActPass:
			o.whyPass(view, &h)
		case mahjong.ActPeng:
			o.whyPeng(view, &h)
		case mahjong.ActHu:
			h.Why, h.Later = WinNow, o.points(o.without(view))
		default:
			o.whyGang(view, &h)
		}
	}
	return h
}

func (h *Hint) needsLeast(view *mahjong.View, suit mahjong.Suit) {
	counts := mahjong.Count(view.Hand)
	h.Why, h.Suit, h.Tiles = LeastSuit, suit, counts.InSuit(suit)
}

// points converts multiples of the base score to points.
func (o *outlook) points(units float64) float64 { return units * float64(o.rules.Base) }

// without returns the hand's value if it declines the offered win or gang.
func (o *outlook) without(view *mahjong.View) float64 {
	if view.Prompt.Kind == mahjong.PromptTurn {
		_, v := o.discard(view.Prompt.Discard)
		return v
	}
	return o.value(o.rounds())
}

func (o *outlook) whyDiscard(view *mahjong.View, h *Hint) {
	k := h.Command.Tile.Kind()
	only := true
	for _, t := range view.Prompt.Discard {
		only = only && t.Kind() == k
	}
	switch {
	case view.Prompt.Hu:
		h.Why, h.Now, h.Later = PlayOn, o.points(o.selfDrawn(view)), o.points(o.without(view))
		return
	case k.Suit() == o.missing:
		counts := mahjong.Count(view.Hand)
		h.Why, h.Tiles = VoidFirst, counts.InSuit(o.missing)
		return
	case only:
		h.Why = Forced
		return
	}
	if other := o.leastNeeded(view.Prompt.Discard); other != k {
		h.Why, h.Instead = Safer, other
		return
	}
	least := farthest
	for _, t := range view.Prompt.Discard {
		o.counts[t.Kind()]--
		least = min(least, o.shanten())
		o.counts[t.Kind()]++
	}
	o.counts[k]--
	o.whyHand(least, h)
}

// leastNeeded returns the best discard if the risk of an opponent's win is ignored.
func (o *outlook) leastNeeded(may []mahjong.Tile) mahjong.Kind {
	calm := *o
	calm.sight = new(sight)
	*calm.sight = *o.sight
	for i := range calm.room {
		calm.room[i].ready = 0
	}
	calm.rivals = calm.room[:len(o.rivals)]
	t, _ := calm.discard(may)
	return t.Kind()
}

// whyHand sets the reason from the hand after its discard. least is the baseline shanten that it is compared with.
func (o *outlook) whyHand(least int, h *Hint) {
	shape := mahjong.Shape{Concealed: o.counts, Melds: o.melds, Void: o.missing}
	if h.Waits = shape.Waits(); h.Waits != 0 {
		h.Why = Ready
		for _, k := range h.Waits.Kinds() {
			h.Tiles += int(o.unseen[k])
		}
		return
	}
	away := o.shanten()
	if aim := o.aim(); len(aim) > 0 && away > least {
		h.Why, h.Aim = Higher, aim
		return
	}
	if away > least || away == 0 { // away == 0: the hand already holds every copy of its winning tiles
		h.Why = Promising
		return
	}
	h.Why, h.Away = Nearer, away
	for k := range mahjong.Kind(mahjong.NumKinds) {
		if o.unseen[k] == 0 || o.counts[k] == 4 || k.Suit() == o.missing {
			continue
		}
		o.counts[k]++
		if o.shanten() < away {
			h.Tiles += int(o.unseen[k])
		}
		o.counts[k]--
	}
}

// aim returns the scoring patterns of the best target, if that is worth more than the nearest win.
func (o *outlook) aim() (fans []mahjong.FanID) {
	rounds := min(o.rounds(), longest)
	var best float64
	if s := o.shanten(); s == 1 {
		best = o.nearly(rounds)
	} else {
		best = o.goal(plain, o.open(), s, rounds)
	}
	for _, g := range o.goals() {
		v := o.goal(g.form, g.suits, g.shanten, rounds)
		if v <= best {
			continue
		}
		best, fans = v, nil
		switch g.form {
		case triplets:
			fans = append(fans, mahjong.DuiDuiHu)
		case sevenPairs:
			fans = append(fans, mahjong.QiDui)
		}
		if bits.OnesCount(uint(g.suits)) == 1 {
			fans = append(fans, mahjong.QingYiSe)
		}
	}
	return fans
}

func (o *outlook) whyPass(view *mahjong.View, h *Hint) {
	h.Why = Closed
	if view.Prompt.Hu {
		h.Why, h.Now, h.Later = PlayOn, o.points(o.claimed(view)), o.points(o.without(view))
	}
}

func (o *outlook) whyPeng(view *mahjong.View, h *Hint) {
	before := o.shanten()
	k := view.Prompt.Tile.Kind()
	o.counts[k] -= 2
	o.melds = append(o.melds, mahjong.MeldShape{Type: mahjong.Peng, Kind: k})
	next, _ := o.discard(o.discards(view.Hand, k))
	if next.Kind().Suit() != o.missing {
		o.counts[next.Kind()]--
	}
	o.whyHand(before, h)
	if h.Why == Nearer && h.Away == before {
		h.Why, h.Away, h.Tiles = Promising, 0, 0
	}
}

func (o *outlook) whyGang(view *mahjong.View, h *Hint) {
	k, how := h.Command.Kind, mahjong.AnGang
	switch h.Command.Action {
	case mahjong.ActBuGang:
		how = mahjong.BuGang
	case mahjong.ActGang:
		k, how = view.Prompt.Tile.Kind(), mahjong.ZhiGang
	}
	hand := o.gang(k, how) - settled*o.money(how)
	late := how == mahjong.BuGang && (!view.Drawn.Valid() || view.Drawn.Kind() != k) // a gang added with a tile that was not just drawn may pay nothing
	switch {
	case hand >= o.without(view):
		h.Why = FreeGang
	case late:
		h.Why = Promising
	default:
		h.Why = PaidGang
	}
}
