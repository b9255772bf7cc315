package screen

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"teahouse/pkg/mahjong/tablegame/mahjongpb"
)

// pressBetween handles a key between hands or after the round.
func (m *Model) pressBetween(k Key) []any {
	t := m.t
	switch {
	case m.scrolls(k):
	case k.Name == "r":
		m.sheet, m.scroll = rules, 0
	case k.Name == "q":
		if t.Ended {
			return []any{Quit{}}
		}
		m.sheet = leave
	case m.busy:
	case k.Name == "a" && !t.Ended:
		return m.action(AutoPlay{!t.Seats[t.Own].Auto})
	case k.Name == "enter" && t.Released:
		return m.action(Lobby{})
	case k.Name == "enter" && !t.Ended && !t.Seats[t.Own].Ready && t.Hand < t.Hands:
		return m.action(Ready{t.Hand + 1})
	}
	return nil
}

// settlementView shows the result of a hand for each seat, with every payment.
func (m *Model) settlementView() string {
	t := m.t
	end := t.Mahjong.GetEnd()
	title := m.say("Hand %d is over", "第 %d 局结束", t.Hand)
	switch end.GetReason() {
	case mahjongpb.End_WALL_EMPTY:
		title += m.say(": the wall is empty", "：流局")
	case mahjongpb.End_THREE_WON:
		title += m.say(": three players won", "：三家胡了")
	case mahjongpb.End_ONE_LEFT:
		title += m.say(": one player left", "：只剩一家")
	}
	if t.Ended {
		title = m.outcome()
	}
	saved := ""
	if t.Result != nil && t.Result.Hand == t.Hand && !t.Voided {
		saved = m.say("saving the result..", "正在保存结果..")
		if t.Result.Saved {
			saved = m.say("result saved", "结果已保存")
		}
	}
	var body []string
	if t.Reason != "" {
		body = append(wrap(" "+clean(t.Reason), m.width), "")
	}
	for _, at := range m.ranking(end) {
		body = append(body, m.settledSeat(at, end)...)
	}
	foot := m.betweenFoot()
	room := m.height - 2 - len(foot)
	m.scroll = min(m.scroll, max(0, len(body)-room))
	if len(body) > room {
		saved = m.say("up, down: more", "上下键：更多") + "   " + saved
	}
	return page([]string{ends(" "+bold(title), faint(saved)+" ", m.width), ""}, body[m.scroll:], foot, m.width, m.height)
}

func (m *Model) betweenFoot() []string {
	t := m.t
	state := m.state()
	if state == "" && t.Delayed {
		state = m.say("Saving the result. Play will resume automatically.", "结算排队中，牌局会自动继续。")
	}
	if c := m.checked; state == "" && c != nil && c.Deals > 0 {
		state = m.say("Deals checked: %d. All were verified as fair.", "已验证 %d 局，发牌公平。", c.Deals)
		if c.Wrong > 0 {
			state = inverse(m.say(" %d of %d deals failed the fairness check! ", " %d 局（共 %d 局）未通过公平性验证！ ", c.Wrong, c.Deals))
		}
	}
	keys := ""
	switch {
	case t.Released:
		keys = m.say("Enter  back to lobby   r rules   q quit", "回车  回大厅   r 规则   q 退出")
	case t.Ended:
		keys = m.say("Leaving the table..", "正在离座..")
	case t.Hand >= t.Hands:
		keys = m.say("Calculating scores..", "正在结算..")
	case t.Seats[t.Own].Ready:
		keys = m.say("Waiting for other players", "等待其他玩家") + m.nextDeal()
	default:
		keys = m.say("Enter  next hand", "回车  下一局") + m.nextDeal() + m.say("   r rules   ? keys   q leave", "   r 规则   ? 按键   q 离开")
	}
	return []string{" " + state, " " + bold(keys)}
}

// nextDeal formats the longest time until the next deal.
func (m *Model) nextDeal() string {
	if left := m.t.DealBy.Sub(m.now); left > 0 {
		return " (" + m.span(left) + ")"
	}
	return ""
}

// ranking orders the seats: after a hand, winners first in the order of winning; after a round, by points.
func (m *Model) ranking(end *mahjongpb.End) []int {
	order := make([]int, len(m.t.Seats))
	for i := range order {
		order[i] = i
	}
	won := m.places()
	slices.SortStableFunc(order, func(a, b int) int {
		if m.t.Ended {
			return cmp.Compare(m.t.Seats[b].Total, m.t.Seats[a].Total)
		}
		return cmp.Or(cmp.Compare(won[a], won[b]), cmp.Compare(m.score(b, end), m.score(a, end)))
	})
	return order
}

// places returns each seat's position in the order of first wins. Seats without a win come last.
func (m *Model) places() []int {
	won := make([]int, len(m.t.Seats))
	for i := range won {
		won[i] = len(won)
	}
	n := 0
	for _, l := range m.t.Log {
		if w := l.Mahjong.GetWin(); w != nil && int(w.Seat) < len(won) && won[w.Seat] == len(won) {
			won[w.Seat] = n
			n++
		}
	}
	return won
}

// score returns the seat's points for the hand.
func (m *Model) score(at int, end *mahjongpb.End) int64 {
	if r := m.t.Result; r != nil && r.Hand == m.t.Hand && at < len(r.Scores) {
		return r.Scores[at]
	}
	if at < len(end.GetScores()) {
		return end.Scores[at] * m.t.Stake
	}
	return 0
}

func (m *Model) settledSeat(at int, end *mahjongpb.End) (lines []string) {
	t := m.t
	head := " " + fit(m.where(at), 6) + " " + bold(fit(short(t.Seats[at].Name), 12)) + " " +
		right(points(m.score(at, end)), 5) + "  " + fit(m.say("total %+d", "总分 %+d", t.Seats[at].Total), 12) + " "
	if at >= len(t.Mahjong.GetSeats()) || end == nil {
		return []string{head}
	}
	v := t.Mahjong.Seats[at]
	lines = append(lines, head+m.found(at, end))
	var parts []string
	for _, meld := range v.Melds {
		parts = append(parts, m.openMeld(meld))
	}
	hand := slices.Clone(v.Hand)
	slices.Sort(hand)
	if n := len(v.Wins); n > 0 && v.Wins[n-1].How == mahjongpb.Win_ZIMO && !v.Locked {
		// A self-drawn winning tile is still in v.Hand. Remove it, because it is shown separately.
		if i := slices.Index(hand, v.Wins[n-1].GetTile()); i >= 0 {
			hand = slices.Delete(hand, i, i+1)
		}
	}
	if len(hand) > 0 {
		parts = append(parts, m.group(hand))
	}
	for _, w := range v.Wins {
		parts = append(parts, bold("["+m.tile(w.GetTile())+"]"))
	}
	body := flow(parts, " ", m.width-10, "")
	for _, w := range v.Wins {
		from := m.say("self-draw", "自摸")
		switch w.How {
		case mahjongpb.Win_DIANPAO:
			from = m.say("from %s", "%s点炮", m.name(int(w.From)))
		case mahjongpb.Win_QIANGGANG:
			from = m.say("robbed from %s", "抢%s的杠", m.name(int(w.From)))
		}
		body = append(body, wrap(from+m.say(": ", "：")+m.title(w.Title, w.Fans)+m.say(", ", "，")+m.sum(w.Fans, w.Fan), m.width-10)...)
	}
	body = append(body, flow(m.items(at), "   ", m.width-10, "")...)
	for _, l := range body {
		lines = append(lines, "        "+l)
	}
	return lines
}

// found describes a seat's status at the end of the hand.
func (m *Model) found(at int, end *mahjongpb.End) string {
	if wins := len(m.t.Mahjong.Seats[at].Wins); wins > 1 {
		return bold(m.say("%d wins", "胡 %d 次", wins))
	} else if wins == 1 {
		place := m.places()[at] + 1
		if place > len(m.t.Seats) {
			return bold(m.say("won", "已胡"))
		}
		return bold(m.say([]string{"won first", "won second", "won third", "won last"}[min(place, 4)-1], fmt.Sprintf("第 %d 个胡", place)))
	}
	if at >= len(end.Status) {
		return ""
	}
	switch end.Status[at] {
	case mahjongpb.End_PIG:
		return m.say("void suit not cleared", "花猪：还有缺门的牌")
	case mahjongpb.End_READY:
		return m.say("ready", "听牌")
	case mahjongpb.End_NOT_READY:
		return m.say("not ready", "未听牌")
	case mahjongpb.End_OUT:
		return m.say("out of points", "积分不足")
	}
	return m.say("no win", "未胡")
}

// items lists the points that a seat received and paid, one entry per event, naming the other players.
func (m *Model) items(at int) (all []string) {
	type key struct {
		event uint32
		why   mahjongpb.Item_Why
		gets  bool
	}
	sums, others := make(map[key]int64), make(map[key][]string)
	var order []key
	if m.t.Result == nil || m.t.Result.Hand != m.t.Hand {
		return nil
	}
	for _, i := range m.t.Result.Mahjong.GetItems() {
		if int(i.From) != at && int(i.To) != at {
			continue
		}
		k, other, sign := key{i.Event, i.Why, int(i.To) == at}, int(i.From), int64(1)
		if !k.gets {
			other, sign = int(i.To), -1
		}
		if _, seen := sums[k]; !seen {
			order = append(order, k)
		}
		sums[k] += sign * i.Points * m.t.Stake
		if name := m.name(other); !slices.Contains(others[k], name) {
			others[k] = append(others[k], name)
		}
	}
	for _, k := range order {
		name := m.list(others[k])
		if len(others[k]) > 1 && len(others[k]) == len(m.t.Seats)-1 {
			name = m.say("all", "各家")
		}
		direction := m.say("from ", "来自")
		if !k.gets {
			direction = m.say("to ", "付给")
		}
		all = append(all, m.why(k.why)+" "+direction+name+" "+bold(points(sums[k])))
	}
	return all
}

// why names the reason for a payment.
func (m *Model) why(w mahjongpb.Item_Why) string {
	switch w {
	case mahjongpb.Item_WIN:
		return m.say("win", "胡牌")
	case mahjongpb.Item_ZHI_GANG:
		return m.say("kong", "直杠")
	case mahjongpb.Item_BU_GANG:
		return m.say("added kong", "补杠")
	case mahjongpb.Item_AN_GANG:
		return m.say("concealed kong", "暗杠")
	case mahjongpb.Item_TRANSFER:
		return m.say("kong transfer", "呼叫转移")
	case mahjongpb.Item_HUA_ZHU:
		return m.say("void suit penalty", "查花猪")
	case mahjongpb.Item_TUI_SHUI:
		return m.say("kong refund", "退税")
	case mahjongpb.Item_DA_JIAO:
		return m.say("not-ready penalty", "查大叫")
	}
	return strings.ToLower(w.String())
}
