package screen

import (
	"slices"

	"teahouse/bench/games/play/seat"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
)

// logLines returns the newest n lines of the event log, wrapped to width w, oldest first.
func (m *Model) logLines(n, w int) (lines []string) {
	for _, l := range slices.Backward(m.t.Log) {
		if len(lines) >= n {
			break
		}
		text, strong := m.told(l)
		if text == "" {
			continue
		}
		parts := wrap(text, w)
		slices.Reverse(parts)
		for _, p := range parts {
			if strong {
				p = bold(p)
			} else {
				p = faint(p)
			}
			lines = append(lines, p)
		}
	}
	lines = lines[:min(n, len(lines))]
	slices.Reverse(lines)
	return lines
}

// told describes an event, or returns "" if the table already shows it. strong marks important events.
func (m *Model) told(l seat.Line) (text string, strong bool) {
	switch {
	case l.Auto != nil:
		who := m.name(int(l.Auto.Seat))
		if !l.Auto.On {
			return m.say("%s: auto-play off", "%s取消托管", who), false
		}
		return m.say("%s: auto-play", "%s托管中", who), false
	case l.Seat != nil:
		if l.Seat.Here {
			return m.say("%s: online", "%s已上线", m.name(int(l.Seat.Seat))), false
		}
		return m.say("%s: offline", "%s离线", m.name(int(l.Seat.Seat))), false
	case l.Mahjong != nil:
		return m.toldMahjong(l.Mahjong)
	}
	return "", false
}

func (m *Model) toldMahjong(e *mahjongpb.Event) (text string, strong bool) {
	switch b := e.Body.(type) {
	case *mahjongpb.Event_Swapped:
		to := m.say([]string{"right", "across", "left"}[min(max(b.Swapped.Direction, 1), 3)-1], []string{"下家", "对家", "上家"}[min(max(b.Swapped.Direction, 1), 3)-1])
		return m.say("Tiles passed %s. You received %s.", "换给%s，换来 %s。", to, m.tiles(b.Swapped.Received)), true
	case *mahjongpb.Event_Discard:
		return m.say("%s: %s", "%s打出%s", m.name(int(b.Discard.Seat)), m.tile(b.Discard.GetTile())), false
	case *mahjongpb.Event_Peng:
		return m.say("%s: pung %s", "%s碰%s", m.name(int(b.Peng.Seat)), m.tile(b.Peng.Meld.GetKind())), true
	case *mahjongpb.Event_BuGangDeclared:
		return m.say("%s: added kong %s", "%s补杠%s", m.name(int(b.BuGangDeclared.Seat)), m.tile(b.BuGangDeclared.GetTile())), true
	case *mahjongpb.Event_Gang:
		text = m.say("%s: kong", "%s杠", m.name(int(b.Gang.Seat)))
		if b.Gang.Meld.GetKind() != 0 || b.Gang.Meld != nil && b.Gang.Meld.Kind != nil {
			text += " " + m.tile(b.Gang.Meld.GetKind())
		}
		return text + m.gain(e.Items, b.Gang.Seat), true
	case *mahjongpb.Event_Win:
		w := b.Win
		how := m.say("self-draw", "自摸")
		if w.How != mahjongpb.Win_ZIMO {
			how = m.say("from %s", "%s点炮", m.name(int(w.From)))
		}
		return m.say("%s: WIN %s, %s! %s, %d fan", "%s胡%s，%s！%s %d 番",
			m.name(int(w.Seat)), m.tile(w.GetTile()), how, m.title(w.Title, w.Fans), w.Fan) + m.gain(e.Items, w.Seat), true
	case *mahjongpb.Event_Left:
		return m.say("%s: out of points for this hand", "%s积分不足，本局出局", m.name(int(b.Left.Seat))), true
	}
	return "", false
}

// gain formats the points that a seat received in an event.
func (m *Model) gain(items []*mahjongpb.Item, to uint32) string {
	sum := int64(0)
	for _, i := range items {
		if i.To == to {
			sum += i.Points * m.t.Stake
		}
	}
	if sum == 0 {
		return ""
	}
	return " " + points(sum)
}

// helpLines returns the key help.
func (m *Model) helpLines() []string {
	rows := [][3]string{
		{"1 2 .. 0 - = [ ]", "select a tile; press again to discard it", "选中对应的牌；再按一次打出"},
		{"<- ->  Enter", "select with arrows, then discard, swap or place", "方向键选牌或落点，回车确定"},
		{"d", "select the drawn tile", "选中刚摸的牌"},
		{"h  g  p  x", "win, kong, pung, pass", "胡、杠、碰、过"},
		{"s", "hint for the swap and void suit; in practice, for any move", "推荐换牌和定缺；练习场里推荐所有选择"},
		{"a", "auto-play on or off", "开启或取消托管"},
		{"r", "the rules of this table or mode", "本桌或所选玩法的规则"},
		{"L", "中文", "English"},
		{"q", "leave; your seat is kept", "离开，座位会保留"},
		{"Ctrl-C", "quit at once; your seat is kept", "马上退出，座位会保留"},
	}
	if !m.mahjong() {
		rows = append([][3]string{{"arrows  Enter", "select, then confirm", "方向键选择，回车确定"}}, rows[5:]...)
	}
	var lines []string
	for _, r := range rows {
		lines = append(lines, "  "+bold(fit(r[0], 18))+m.say(r[1], r[2]))
	}
	if !m.mahjong() {
		return lines
	}
	return append(lines, "",
		"  "+m.say("Suits: m is Characters, p is Dots, s is Bamboo.", "牌面：万、筒、条。"),
		"  "+m.say("555m is a pung, 5555m a kong, (5555m) a concealed kong. D is the dealer.", "555万 是碰，5555万 是杠，(5555万) 是暗杠。"),
		"  "+m.say("Players are listed in turn order; > marks the turn. [5m] can be claimed.", "从上往下是出牌顺序；> 表示轮到谁。[5万] 可以碰、杠、胡。"),
		"  "+m.say("Skipping a win or a kong asks for confirmation: press y.", "放过胡或杠时会再问一次，按 y 确认。"))
}
