package screen

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"teahouse/bench/games/play/seat"
	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
)

// sideWidth is the width of the log beside the table, if the terminal is wide enough for both.
const sideWidth = 38

func (m *Model) tableView() string {
	t := m.t
	if m.sheet == leave {
		meanwhile := m.say("Auto-play takes over until you return.", "离开后将自动托管，返回后可继续。")
		if t.Waits {
			meanwhile = m.say("Your seat is kept, and your clock keeps running.", "座位会保留，计时仍在继续。")
		}
		return m.centred([]string{
			bold(m.say("Leave the table?", "离开对局？")), "", meanwhile, "",
			m.say("y  leave      any other key: stay", "y  离开      其他键：取消"),
		})
	}
	switch {
	case len(t.Seats) == 0:
		return m.centred([]string{m.say("Joining the table..", "正在入座..")})
	case t.Game == "gomoku":
		return m.boardView()
	case t.JSON:
		return m.genericView()
	case t.Game != tablegame.Name:
		return m.unknownView()
	case t.Between && t.Hand > 0 && t.Mahjong.GetEnd() != nil || t.Ended:
		return m.settlementView()
	case t.Mahjong == nil || len(t.Mahjong.Seats) != len(t.Seats):
		lines := []string{m.say("Shuffling..", "正在洗牌.."), ""}
		if t.Hand == 0 {
			lines[0] = m.say("Waiting for other players to join..", "等待其他玩家入座..")
		}
		return m.centred(append(lines, faint(m.say("The wall is fixed before the deal, and every player helps shuffle it.", "牌墙在发牌前就定好，每家都参与洗牌。"))))
	}
	return m.mahjongView()
}

func (m *Model) unknownView() string {
	return m.centred([]string{
		bold(m.say("The terminal client cannot show %q.", "终端客户端不支持 %q。", clean(m.t.Game))), "",
		m.say("Use the game's own client.", "请使用该游戏自己的客户端。"), "",
		m.say("q  quit", "q  退出"),
	})
}

func (m *Model) mahjongView() string {
	w, side := m.width, 0
	if m.width >= minWidth+sideWidth {
		side = sideWidth
		w -= side
	}
	var body []string
	for i := 1; i <= len(m.t.Seats); i++ { // in the order of play, the own seat last
		body = append(body, m.seatLines((m.t.Own+i)%len(m.t.Seats), w)...)
		if m.height >= 30 {
			body = append(body, "")
		}
	}
	body = append(body, faint(strings.Repeat("-", w-1)))
	body = append(body, m.handLines()...)
	body = append(body, m.questionLines(w)...)
	foot := []string{" " + m.state(), " " + faint(m.tableKeys())}
	room := m.height - 1 - len(body) - len(foot)
	if side == 0 {
		for _, l := range m.logLines(max(room, 1), w-2) {
			body = append(body, " "+l)
		}
	} else {
		for len(body) < m.height-1-len(foot) {
			body = append(body, "")
		}
		log := m.logLines(len(body), side-3)
		for i := range body {
			text := ""
			if i < len(log) {
				text = log[i]
			}
			body[i] = fit(body[i], w) + faint("| ") + text
		}
	}
	return page([]string{m.tableHead()}, body, foot, m.width, m.height)
}

func (m *Model) tableHead() string {
	t := m.t
	mode := m.say("Sichuan mahjong", "四川麻将")
	if strings.Contains(string(t.Rules), `"mode":"xueliu"`) {
		mode, _ = m.modeName("xueliu", t.Game)
	} else if strings.Contains(string(t.Rules), `"mode":"xuezhan"`) {
		mode, _ = m.modeName("xuezhan", t.Game)
	}
	left := " " + bold(mode) + m.say("   hand %d/%d   stake %d", "   第 %d/%d 局   底分 %d", t.Hand, t.Hands, t.Stake)
	if t.Slow {
		left += m.say("   practice", "   练习")
	}
	return ends(left, m.say("wall ", "余 ")+bold(fmt.Sprint(t.Mahjong.GetWall()))+" ", m.width)
}

// where names a seat's position relative to the player.
func (m *Model) where(at int) string {
	switch (at - m.t.Own + len(m.t.Seats)) % len(m.t.Seats) {
	case 0:
		return m.say("you", "我")
	case 1:
		return m.say("right", "下家")
	case 2:
		return m.say("across", "对家")
	}
	return m.say("left", "上家")
}

// name returns a seat's name for use in a sentence.
func (m *Model) name(at int) string {
	if at == m.t.Own || at < 0 || at >= len(m.t.Seats) {
		return m.say("you", "我")
	}
	return short(m.t.Seats[at].Name)
}

// short truncates a name to 12 cells.
func short(name string) string { return strings.TrimRight(fit(clean(name), 12), " ") }

// seatLines returns a seat's three lines: the player and melds, then the discards and wins.
func (m *Model) seatLines(at, w int) []string {
	s, v, t := m.t.Seats[at], m.t.Mahjong.Seats[at], m.t
	mark := "  "
	if t.Turn != nil && slices.Contains(t.Turn.Seats, uint32(at)) || t.Mahjong.Phase == mahjongpb.View_TURN && int(t.Mahjong.GetTurn()) == at {
		mark = "> "
	}
	dealer, void := "  ", "      "
	if at == t.Dealer {
		dealer = m.say("D ", "庄")
	}
	chosen := v.Void
	if at == t.Own && t.Mahjong.Void != nil {
		chosen = t.Mahjong.Void
	}
	if chosen != nil {
		void = fit(m.say("void ", "缺")+ofSuit(*chosen, m.suit(*chosen)), 6)
	}
	name := fit(short(s.Name), 12)
	if mark != "  " {
		name = bold(name)
	}
	head := mark + fit(m.where(at), 6) + " " + name + " " + dealer + " " + right(points(s.Total+v.Score*t.Stake), 5) + " " + void + " "
	var parts []string
	if state := m.seatState(at); state != "" {
		parts = append(parts, state)
	}
	for _, meld := range v.Melds {
		parts = append(parts, m.openMeld(meld))
	}
	head += strings.Join(parts, " ")
	river := m.river(at, w-9)
	var wins []string
	for _, win := range v.Wins {
		wins = append(wins, m.win(win))
	}
	second := ""
	if len(wins) > 0 {
		second = bold(m.say("won ", "胡 ") + m.list(wins))
		river = m.shortRiver(at, w-9)
	} else if len(river) > 1 {
		second = river[1]
	}
	first := ""
	if len(river) > 0 {
		first = river[0]
	}
	return []string{head, "         " + first, "         " + second}
}

func (m *Model) openMeld(meld *mahjongpb.Meld) string {
	if meld.Kind == nil {
		return m.meld(meld)
	}
	return ofSuit(*meld.Kind/9, m.meld(meld))
}

func (m *Model) seatState(at int) string {
	s, v := m.t.Seats[at], m.t.Mahjong.Seats[at]
	switch {
	case v.Out && len(v.Wins) == 0:
		return m.say("out", "出局")
	case len(v.Wins) > 0:
		return ""
	case !s.Here:
		return m.say("away", "离线")
	case s.Auto:
		return m.say("auto", "托管")
	}
	return ""
}

// win describes the winning tile and its source.
func (m *Model) win(w *mahjongpb.Win) string {
	text := m.tile(w.GetTile())
	if w.How == mahjongpb.Win_ZIMO {
		return text + m.say(" self-drawn", " 自摸")
	}
	return text + m.say(" from ", " 点炮：") + m.name(int(w.From))
}

// discards returns a seat's unclaimed discards. One that can be claimed now is in brackets.
func (m *Model) discards(at int) (tiles []string) {
	v := m.t.Mahjong
	s := v.Seats[at]
	for i, k := range s.River {
		if i < len(s.ClaimedBy) && s.ClaimedBy[i] != 0 {
			continue
		}
		text := ofSuit(k/9, m.tile(k))
		if v.Phase == mahjongpb.View_CLAIM && int(v.GetTurn()) == at && i == len(s.River)-1 {
			text = bold("[" + m.tile(k) + "]")
		}
		tiles = append(tiles, text)
	}
	return tiles
}

// river is the discards in two lines at most.
func (m *Model) river(at, w int) []string {
	tiles := m.discards(at)
	lines := flow(tiles, " ", w, "")
	if len(lines) > 2 {
		lines = flow(tiles, "", w, "")
	}
	return lines[:min(len(lines), 2)]
}

// shortRiver is the discards in one line, without the first ones if there is no room for them.
func (m *Model) shortRiver(at, w int) []string {
	tiles := m.discards(at)
	for cut := 0; ; cut++ {
		line := strings.Join(tiles[cut:], " ")
		if cut > 0 {
			line = ".. " + line
		}
		if width(line) <= w {
			return []string{line}
		}
	}
}

// handLines renders the player's tiles, with the key that selects each below it.
func (m *Model) handLines() []string {
	h, v := &m.play, m.t.Mahjong
	p := m.prompt()
	cell := m.say("    ", "     ")
	tiles, keys := " ", " "
	for i, k := range h.tiles {
		if i == h.drawn && i > 0 {
			tiles, keys = tiles+"   ", keys+"   "
		}
		may := p.GetKind() == mahjongpb.Prompt_SWAP || slices.Contains(p.GetDiscard(), k)
		text := ofSuit(k/9, m.tile(k))
		switch {
		case slices.Contains(h.picked, i):
			text = inverse("[" + m.tile(k) + "]")
		case may:
			text = " " + bold(text) + " "
		default:
			text = " " + text + " "
		}
		key := ""
		if may && i < len(positions) {
			key = " " + positions[i:i+1]
		}
		tiles, keys = tiles+fit(text, len(cell)), keys+fit(key, len(cell))
	}
	if own := v.Seats[m.t.Own]; own.Out && len(own.Wins) > 0 {
		keys = " " + m.say("You won. The other players continue.", "你已胡牌，其他玩家继续。")
	} else if own.Out {
		keys = " " + m.say("You are out of points for this hand.", "积分不足，本局出局。")
	} else if own.Locked {
		keys = " " + m.say("You won. Your hand is locked and plays automatically.", "你已胡牌，手牌锁定，自动出牌。")
	}
	return []string{tiles, faint(keys)}
}

// clock formats the remaining time, or returns "" if there is no limit.
func (m *Model) clock(c seat.Clock) string {
	if c.Limit.IsZero() {
		return ""
	}
	if all := c.Reserve.Sub(m.now); all >= 2*time.Minute {
		return countdown(all)
	}
	left, reserve := c.Limit.Sub(m.now), c.Reserve.Sub(c.Limit)
	if left < 0 {
		left, reserve = 0, c.Reserve.Sub(m.now)
	}
	text := m.say("%d s", "%d 秒", seconds(left))
	if reserve > 0 {
		text += m.say(" + %d s reserve", " + 备用 %d 秒", seconds(reserve))
	}
	return text
}

func seconds(d time.Duration) int { return int((max(0, d) + time.Second - 1) / time.Second) }

// questionLines returns exactly four lines with the prompt, its remaining time and the choices.
func (m *Model) questionLines(w int) []string {
	t, h := m.t, &m.play
	title, time, body := "", "", []string(nil)
	p := m.prompt()
	switch {
	case t.Seats[t.Own].Auto:
		title = bold(m.say("Auto-play is on.   a  resume", "托管中。   a  取消托管"))
	case p == nil && t.Turn != nil && len(t.Turn.Seats) > 0:
		names := make([]string, len(t.Turn.Seats))
		for i, s := range t.Turn.Seats {
			names[i] = m.name(int(s))
		}
		if len(names) == 1 && int(t.Turn.Seats[0]) != t.Own {
			title = m.say("Waiting for %s..", "%s 思考中..", names[0])
		} else {
			title = m.say("Waiting for other players..", "等待其他玩家..")
		}
		time = m.clock(t.Turn.Clock)
	}
	if p != nil {
		time = m.clock(t.Question.Clock)
		if asked, answers := m.asks(p, w); title == "" {
			title, body = asked, answers
		} else { // auto-play will answer, unless the player does
			body = answers
		}
	}
	if h.sure.move != nil {
		body = []string{inverse(" "+h.sure.why+" ") + m.say("   y  yes      any other key: no", "   y  确定      其他键：取消")}
	} else if h.hint != "" && p != nil {
		body = append(body, faint(h.hint))
	}
	if waits := m.waits(); waits != "" && len(body) < 3 {
		body = append(body, waits)
	}
	lines := []string{ends(" "+title, bold(time), w-1)}
	for _, l := range body {
		lines = append(lines, " "+l)
	}
	for len(lines) < 4 {
		lines = append(lines, "")
	}
	return lines[:4]
}

// asks returns the title and the choices of a mahjong prompt.
func (m *Model) asks(p *mahjongpb.Prompt, w int) (title string, body []string) {
	v, h := m.t.Mahjong, &m.play
	switch p.Kind {
	case mahjongpb.Prompt_SWAP:
		title = m.say("Swap three tiles of one suit", "换三张：选同一花色")
		if m.anySuit() {
			title = m.say("Swap any three tiles", "换三张：任意三张")
		}
		return bold(title), []string{
			m.say("Select tiles by key, then Enter.   s  suggest", "按数字键选牌，回车换出。   s  推荐"),
			faint(m.say("The direction is drawn once everyone has chosen.", "所有人选好后随机决定方向。")),
		}
	case mahjongpb.Prompt_VOID:
		var suits []string
		for s := range uint32(3) {
			n := 0
			for _, k := range h.tiles {
				if k/9 == s {
					n++
				}
			}
			text := fmt.Sprintf("%d  %s (%d)", s+1, m.suitName(s), n)
			if int(s) == h.suit {
				text = inverse("[" + text + "]")
			} else {
				text = " " + text + " "
			}
			suits = append(suits, text)
		}
		body = []string{strings.Join(suits, "  ") + m.say("   then Enter.   s  suggest", "   回车确定。   s  推荐")}
		if len(v.Received) > 0 {
			body = append(body, m.say("You gave %s and received %s.", "换出 %s，换来 %s。", m.tiles(v.Given), m.tiles(v.Received)))
		}
		return bold(m.say("Choose your void suit. You must discard it first.", "定缺哪一门？缺门的牌要先打完。")), body
	case mahjongpb.Prompt_CLAIM:
		title = m.say("%s discards %s", "%s 打出 %s", m.name(int(p.GetFrom())), m.tile(p.GetTile()))
	case mahjongpb.Prompt_ROB:
		title = m.say("%s adds %s to a pung. Rob the kong?", "%s 补杠 %s，抢不抢？", m.name(int(p.GetFrom())), m.tile(p.GetTile()))
	default:
		title = m.say("Your turn", "轮到你了")
		if v.Drawn != nil {
			title += m.say(": you drew %s", "：摸到 %s", m.tile(*v.Drawn))
		}
	}
	var parts []string
	for _, c := range m.choices(p) {
		text := inverse(" "+c.key+" ") + " " + bold(c.label)
		if c.brings != "" {
			text += m.say(": ", "：") + c.brings
		}
		parts = append(parts, text)
	}
	body = flow(parts, "   ", w-3, "")
	if p.Kind == mahjongpb.Prompt_TURN && len(body) < 2 {
		body = append(body, m.say("Discard: press a key twice, or arrows and Enter.   d  drawn tile", "出牌：连按两次对应键，或方向键加回车。   d  刚摸的牌"))
	}
	return bold(title), body
}

// waits lists the tiles that would complete the hand. On the player's turn, it assumes that the selected tile is discarded.
func (m *Model) waits() string {
	v, h := m.t.Mahjong, &m.play
	if v.Void == nil || v.Seats[m.t.Own].Out || len(v.Seats[m.t.Own].Melds) > 4 {
		return ""
	}
	shape := mahjong.Shape{Void: mahjong.Suit(*v.Void)}
	for i, k := range h.tiles {
		if len(h.tiles)%3 == 2 && (len(h.picked) == 1 && h.picked[0] == i || len(h.picked) == 0 && h.drawn == i) {
			continue
		}
		shape.Concealed[k]++
	}
	for _, meld := range v.Seats[m.t.Own].Melds {
		kind := mahjong.Peng
		if meld.Type != mahjongpb.Meld_PENG {
			kind = mahjong.ZhiGang
		}
		shape.Melds = append(shape.Melds, mahjong.MeldShape{Type: kind, Kind: mahjong.Kind(meld.GetKind())})
	}
	if shape.Concealed.Len()%3 != 1 {
		return ""
	}
	var all []string
	for _, k := range shape.Waits().Kinds() {
		all = append(all, fmt.Sprintf("%s (%d)", m.tile(uint32(k)), m.unseen(uint32(k))))
	}
	if len(all) == 0 {
		return ""
	}
	return m.say("Waiting on ", "听 ") + bold(m.list(all)) + faint(m.say("  (tiles left)", "  括号内为剩余张数"))
}

// unseen is how many tiles of a kind the player cannot see.
func (m *Model) unseen(kind uint32) int {
	v := m.t.Mahjong
	seen := 0
	count := func(tiles []uint32) {
		for _, k := range tiles {
			if k == kind {
				seen++
			}
		}
	}
	count(v.Hand)
	for i, s := range v.Seats {
		count(s.River) // includes claimed tiles, so melds and wins add only their other tiles
		if i != m.t.Own {
			count(s.Hand)
		}
		for _, w := range s.Wins {
			if w.How == mahjongpb.Win_ZIMO && w.GetTile() == kind {
				seen++
			}
		}
		for _, meld := range s.Melds {
			if meld.Kind == nil || *meld.Kind != kind {
				continue
			}
			seen += map[mahjongpb.Meld_Type]int{
				mahjongpb.Meld_PENG: 2, mahjongpb.Meld_ZHI_GANG: 3, mahjongpb.Meld_BU_GANG: 3, mahjongpb.Meld_AN_GANG: 4,
			}[meld.Type]
		}
	}
	return max(0, 4-seen)
}

func (m *Model) tableKeys() string {
	return m.say("a auto-play   r rules   ? keys   L 中文   q leave", "a 托管   r 规则   ? 按键   L English   q 离开")
}
