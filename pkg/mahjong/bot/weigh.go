package bot

import (
	"cmp"
	"slices"

	"teahouse/pkg/mahjong"
)

// Option is a legal answer with the strong player's evaluation.
type Option struct {
	Command mahjong.Command
	Value   float64 // expected points until the end of the hand, before the table's stake
	Danger  float64 // expected immediate loss of a discard, in points; already subtracted from Value
}

// Weigh returns the answers to the open prompt of view: Choose's first, then the rest by value. It returns nil for the secret
// choices before the first turn, which are made by heuristics, for a locked hand, and if p is not a strong player.
func (p *Player) Weigh(view *mahjong.View) []Option {
	s, is := p.style.(*strong)
	if !is || view.Seats[view.Seat].Locked {
		return nil
	}
	var all []Option
	add := func(c mahjong.Command, value, danger float64) {
		c.Seat = view.Seat
		all = append(all, Option{c, value, danger})
	}
	q := &view.Prompt
	switch q.Kind {
	case mahjong.PromptTurn:
		o := s.look(view)
		for i, t := range q.Discard {
			if !slices.ContainsFunc(q.Discard[:i], func(other mahjong.Tile) bool { return other.Kind() == t.Kind() }) {
				_, v := o.discard([]mahjong.Tile{t})
				add(mahjong.Command{Action: mahjong.ActDiscard, Tile: t}, v, o.danger(t.Kind()))
			}
		}
		for _, k := range q.An {
			add(mahjong.Command{Action: mahjong.ActAnGang, Kind: k}, o.gang(k, mahjong.AnGang), 0)
		}
		for _, k := range q.Bu {
			add(mahjong.Command{Action: mahjong.ActBuGang, Kind: k}, o.gang(k, mahjong.BuGang)-2*o.danger(k), 0)
		}
		if q.Hu {
			add(mahjong.Command{Action: mahjong.ActHu}, o.selfDrawn(view), 0)
		}
	case mahjong.PromptClaim, mahjong.PromptRob:
		o := s.look(view)
		add(mahjong.Command{Action: mahjong.ActPass}, o.value(o.rounds()), 0)
		if q.Hu {
			add(mahjong.Command{Action: mahjong.ActHu}, o.claimed(view), 0)
		}
		if q.Gang {
			add(mahjong.Command{Action: mahjong.ActGang}, o.gang(q.Tile.Kind(), mahjong.ZhiGang), 0)
		}
		if q.Peng {
			add(mahjong.Command{Action: mahjong.ActPeng}, o.peng(view), 0)
		}
	default:
		return nil
	}
	chosen := p.Choose(view)
	for i := range all {
		all[i].Value, all[i].Danger = all[i].Value*float64(s.rules.Base), all[i].Danger*float64(s.rules.Base)
	}
	slices.SortStableFunc(all, func(a, b Option) int { return cmp.Compare(b.Value, a.Value) })
	i := slices.IndexFunc(all, func(o Option) bool { return same(o.Command, chosen) })
	best := all[i]
	// A certain win is preferred to guesses that are a little higher.
	best.Value = max(best.Value, all[0].Value)
	return slices.Insert(slices.Delete(all, i, i+1), 0, best)
}

// same reports whether two answers to one prompt are equal, ignoring which copy of a tile they name.
func same(a, b mahjong.Command) bool {
	return a.Action == b.Action && (a.Action != mahjong.ActDiscard || a.Tile.Kind() == b.Tile.Kind()) &&
		(a.Action != mahjong.ActAnGang && a.Action != mahjong.ActBuGang || a.Kind == b.Kind)
}
