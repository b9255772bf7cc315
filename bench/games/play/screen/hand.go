package screen

import (
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/bench/games/play/seat"
	"teahouse/pkg/game"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
)

// hand is the player's mahjong hand in display order, with the current selection.
type hand struct {
	tiles []uint32 // tile kinds; the void suit comes last, followed only by the drawn tile
	drawn int      // index of the drawn tile, shown apart; -1 = none

	asked  uint64 // number of the newest prompt
	since  time.Time
	sent   uint64 // prompt whose answer is in flight or accepted
	picked []int  // selected indices into tiles
	suit   int    // selected void suit; -1 = none
	sure   answer // the move awaiting confirmation
	hint   string
}

// answer is a move and the text that asks to confirm it.
type answer struct {
	move *mahjongpb.Move
	why  string
}

// guard is how long keys are ignored after a new prompt: they may have been meant for the previous screen.
const guard = 250 * time.Millisecond

// told brings the hand up to date with the table.
func (h *hand) told(t *seat.Table, now time.Time) {
	if v := t.Mahjong; v != nil {
		tiles := slices.Clone(v.Hand)
		h.drawn = -1
		if v.Drawn != nil {
			if i := slices.Index(tiles, *v.Drawn); i >= 0 {
				tiles = slices.Delete(tiles, i, i+1)
			}
		}
		if v.Void != nil {
			slices.SortStableFunc(tiles, func(a, b uint32) int { return last(a, *v.Void) - last(b, *v.Void) })
		}
		if v.Drawn != nil {
			h.drawn = len(tiles)
			tiles = append(tiles, *v.Drawn)
		}
		if !slices.Equal(tiles, h.tiles) {
			h.tiles, h.picked = tiles, nil
		}
	}
	if q := t.Question; q != nil && q.Number != h.asked {
		h.asked, h.since = q.Number, now
		h.picked, h.suit, h.sure, h.hint = nil, -1, answer{}, ""
	}
}

func last(kind, void uint32) int {
	if kind/9 == void {
		return 1
	}
	return 0
}

// positions are the keyboard keys that select the hand's tiles, from left to right.
const positions = "1234567890-=[]"

// question returns the prompt that can be answered now, or nil.
func (m *Model) question() *seat.Question {
	if m.t == nil || m.t.Question == nil || m.t.Question.Number == m.play.sent {
		return nil
	}
	return m.t.Question
}

func (m *Model) prompt() *mahjongpb.Prompt {
	if q := m.question(); q != nil {
		return q.Mahjong
	}
	return nil
}

// choice is an answer that has a key of its own.
type choice struct {
	key, label, brings string
	move               *mahjongpb.Move
}

func call(c mahjongpb.Call) *mahjongpb.Move {
	return &mahjongpb.Move{Answer: &mahjongpb.Move_Call{Call: c}}
}

// choices lists the calls that a prompt offers.
func (m *Model) choices(p *mahjongpb.Prompt) (all []choice) {
	preview := func(a mahjongpb.Preview_Answer, kind uint32) string {
		for _, v := range p.Previews {
			if v.Answer != a || v.Kind != nil && *v.Kind != kind {
				continue
			}
			if v.Later {
				return m.say("paid at the end", "局末结算")
			}
			sum := int64(0)
			for _, payer := range v.Payers {
				sum += payer.Points * m.t.Stake
			}
			if a == mahjongpb.Preview_HU {
				return m.say("%s, %d fan, %s", "%s %d 番 %s", m.title(v.Title, v.Fans), v.Fan, points(sum))
			}
			return points(sum)
		}
		return ""
	}
	own := p.Kind == mahjongpb.Prompt_TURN
	if p.Hu {
		label := m.say("Win", "胡")
		switch {
		case own:
			label = m.say("Self-draw", "自摸")
		case p.Kind == mahjongpb.Prompt_ROB:
			label = m.say("Rob the kong", "抢杠胡")
		}
		all = append(all, choice{"h", label, preview(mahjongpb.Preview_HU, 0), call(mahjongpb.Call_HU)})
	}
	gangs := []string{"g", "f", "v", "b"} // a hand allows at most four kongs
	gang := func(a mahjongpb.Preview_Answer, kind uint32, move *mahjongpb.Move) {
		if len(gangs) > 0 {
			all = append(all, choice{gangs[0], m.say("Kong ", "杠") + m.tile(kind), preview(a, kind), move})
			gangs = gangs[1:]
		}
	}
	if p.Gang {
		gang(mahjongpb.Preview_GANG, p.GetTile(), call(mahjongpb.Call_GANG))
	}
	for _, k := range p.AnGang {
		gang(mahjongpb.Preview_AN_GANG, k, &mahjongpb.Move{Answer: &mahjongpb.Move_AnGang{AnGang: k}})
	}
	for _, k := range p.BuGang {
		gang(mahjongpb.Preview_BU_GANG, k, &mahjongpb.Move{Answer: &mahjongpb.Move_BuGang{BuGang: k}})
	}
	if p.Peng {
		all = append(all, choice{"p", m.say("Pung ", "碰") + m.tile(p.GetTile()), "", call(mahjongpb.Call_PENG)})
	}
	if !own && len(all) > 0 {
		all = append(all, choice{"x", m.say("Pass", "过"), "", call(mahjongpb.Call_PASS)})
	}
	return all
}

func (m *Model) pressTable(k Key) []any {
	t := m.t
	if t.Between && (t.Ended || t.Result != nil || t.Mahjong.GetEnd() != nil || t.Gomoku.GetOver() != nil) {
		return m.pressBetween(k)
	}
	own := t.Own < len(t.Seats) && t.Seats[t.Own].Auto
	switch {
	case k.Name == "q" || k.Name == "esc" && m.play.sure.move == nil && len(m.play.picked) == 0 && m.prompt() == nil:
		m.sheet = leave
		return nil
	case k.Name == "r":
		m.sheet, m.scroll = rules, 0
		return nil
	case k.Name == "a" && !m.busy:
		return m.action(AutoPlay{!own})
	case t.JSON && m.scrolls(k):
		return nil
	case m.question() == nil || m.busy || m.now.Sub(m.play.since) < guard:
		return nil
	case t.JSON:
		return m.pressGeneric(k)
	case t.Gomoku != nil:
		return m.pressBoard(k)
	}
	if p := m.prompt(); p != nil {
		return m.pressQuestion(k, p)
	}
	return nil
}

func (m *Model) pressQuestion(k Key, p *mahjongpb.Prompt) []any {
	h := &m.play
	if h.sure.move != nil { // any key but y cancels
		move := h.sure.move
		h.sure = answer{}
		if k.Name == "y" {
			return m.answer(move)
		}
		return nil
	}
	if k.Name == "s" {
		m.suggest(p)
		return nil
	}
	if k.Name == "esc" {
		h.picked, h.suit = nil, -1
		return nil
	}
	switch p.Kind {
	case mahjongpb.Prompt_SWAP:
		m.pick(k, func(kind uint32) bool { return m.anySuit() || len(h.picked) == 0 || h.tiles[h.picked[0]]/9 == kind/9 }, 3)
		if k.Name == "enter" && len(h.picked) == 3 {
			swap := &mahjongpb.Swap{}
			for _, i := range h.picked {
				swap.Tiles = append(swap.Tiles, h.tiles[i])
			}
			return m.answer(&mahjongpb.Move{Answer: &mahjongpb.Move_Swap{Swap: swap}})
		}
		return nil
	case mahjongpb.Prompt_VOID:
		switch k.Name {
		case "1", "2", "3":
			h.suit = int(k.Name[0] - '1')
		case "right", "down":
			h.suit = (h.suit + 1) % 3
		case "left", "up":
			h.suit = (max(h.suit, 0) + 2) % 3
		case "enter":
			if h.suit >= 0 {
				return m.answer(&mahjongpb.Move{Answer: &mahjongpb.Move_Void{Void: uint32(h.suit)}})
			}
		}
		return nil
	}
	for _, c := range m.choices(p) {
		if c.key == k.Name {
			return m.consider(c.move, p)
		}
	}
	if p.Kind != mahjongpb.Prompt_TURN {
		return nil
	}
	if k.Name == "d" && h.drawn >= 0 && slices.Contains(p.Discard, h.tiles[h.drawn]) {
		h.picked = []int{h.drawn}
	}
	before := slices.Clone(h.picked)
	m.pick(k, func(kind uint32) bool { return slices.Contains(p.Discard, kind) }, 1)
	again := len(k.Name) == 1 && strings.Contains(positions, k.Name) && len(before) == 1 && len(h.picked) == 0
	if again {
		h.picked = before // pressing the key again confirms the discard
	}
	if (again || k.Name == "enter") && len(h.picked) == 1 {
		return m.consider(&mahjongpb.Move{Answer: &mahjongpb.Move_Discard{Discard: h.tiles[h.picked[0]]}}, p)
	}
	return nil
}

// pick selects up to n tiles by position keys or, if n is 1, by arrows. may reports whether a kind can be selected.
func (m *Model) pick(k Key, may func(kind uint32) bool, n int) {
	h := &m.play
	at := -1
	if len(k.Name) == 1 {
		at = strings.Index(positions, k.Name)
	}
	if step := map[string]int{"left": -1, "right": 1}[k.Name]; step != 0 && n == 1 && len(h.tiles) > 0 {
		at = len(h.tiles) - 1 // start at the drawn tile
		if len(h.picked) == 1 {
			at = h.picked[0] + step
		}
		for at >= 0 && at < len(h.tiles) && !may(h.tiles[at]) {
			at += step
		}
		if at >= 0 && at < len(h.tiles) {
			h.picked = []int{at}
		}
		return
	}
	if at < 0 || at >= len(h.tiles) {
		return
	}
	if i := slices.Index(h.picked, at); i >= 0 {
		h.picked = slices.Delete(h.picked, i, i+1)
		return
	}
	switch {
	case n == 1 && may(h.tiles[at]):
		h.picked = []int{at}
	case n == 1:
		m.notice, m.noticed = m.say("Discard your void suit first.", "请先打出缺门的牌。"), m.now
	case !may(h.tiles[at]): // another suit: restart the selection
		h.picked = []int{at}
	case len(h.picked) < n:
		h.picked = append(h.picked, at)
	}
}

func (m *Model) anySuit() bool { return strings.Contains(string(m.t.Rules), `"swap_suits":"any"`) }

// consider sends the move, or first asks for confirmation if it would skip a win or a kong.
func (m *Model) consider(move *mahjongpb.Move, p *mahjongpb.Prompt) []any {
	switch {
	case move.GetCall() == mahjongpb.Call_HU:
	case p.Hu:
		m.play.sure = answer{move, m.say("You can win. Skip the win?", "可以胡牌，确定放弃？")}
		return nil
	case move.GetCall() == mahjongpb.Call_PASS && p.Gang:
		m.play.sure = answer{move, m.say("You can kong. Skip the kong?", "可以杠牌，确定放弃？")}
		return nil
	}
	return m.answer(move)
}

func (m *Model) answer(move *mahjongpb.Move) []any {
	payload, err := proto.Marshal(move)
	if err != nil {
		return nil // a Move always encodes
	}
	m.play.sent = m.t.Question.Number
	m.play.picked = nil
	return m.action(Move{m.t.Question.Number, payload})
}

// suggest selects a bot's choice. It works for the swap and the void suit at any table, and for all prompts at an untimed one.
func (m *Model) suggest(p *mahjongpb.Prompt) {
	free := p.Kind == mahjongpb.Prompt_SWAP || p.Kind == mahjongpb.Prompt_VOID
	g := m.games(m.t.Game)
	if g == nil || !free && !m.t.Slow {
		return
	}
	payload, err := g.Think(m.t.Rules, m.t.View, m.t.Question.Payload, game.Strong)
	move := &mahjongpb.Move{}
	if err != nil || proto.Unmarshal(payload, move) != nil {
		return
	}
	h := &m.play
	switch a := move.Answer.(type) {
	case *mahjongpb.Move_Swap:
		h.picked = nil
		for _, kind := range a.Swap.Tiles {
			for i, k := range h.tiles {
				if k == kind && !slices.Contains(h.picked, i) {
					h.picked = append(h.picked, i)
					break
				}
			}
		}
	case *mahjongpb.Move_Void:
		h.suit = int(a.Void)
	case *mahjongpb.Move_Discard:
		if i := slices.Index(h.tiles, a.Discard); i >= 0 {
			h.picked = []int{i}
			h.hint = m.say("Hint: discard %s.", "提示：打%s。", m.tile(a.Discard))
		}
	default:
		for _, c := range m.choices(p) {
			if proto.Equal(c.move, move) {
				h.hint = m.say("Hint: %s.", "提示：%s。", c.label)
			}
		}
	}
}
