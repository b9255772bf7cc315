package screen

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"teahouse/pkg/game"
	"teahouse/pkg/game/rulebook"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/wire/wirepb"
)

// offer is one mode of one queue.
type offer struct {
	queue *wirepb.QueueInfo
	mode  *wirepb.ModeInfo
}

// offered stores the available modes, except those of the bench queue.
func (m *Model) offered(queues []*wirepb.QueueInfo) {
	var all []offer
	for _, q := range queues {
		if q.Name == "bench" {
			continue
		}
		for _, mode := range q.Modes {
			all = append(all, offer{q, mode})
		}
	}
	if len(m.offers) == 0 { // preselect a bots-only queue for a new player, who then keeps no other player waiting
		for i, o := range all {
			if o.queue.Alone && m.profile.GetHands() == 0 {
				m.at = i
				break
			}
		}
	}
	m.offers = all
	m.at = min(m.at, max(0, len(all)-1))
}

// chosen returns the selected stake and number of hands. The selection of hands begins at the game's default.
func (m *Model) chosen(o offer) (stake, hands uint32) {
	of := func(list []uint32, at int) uint32 {
		if len(list) == 0 {
			return 0
		}
		return list[at%len(list)]
	}
	return of(o.queue.Stakes, m.stake), of(o.queue.Hands, max(0, slices.Index(o.queue.Hands, o.mode.Hands))+m.hands)
}

func (m *Model) pressLogin(k Key) []any {
	switch {
	case m.busy:
	case k.Name == "enter":
		return m.action(SitDown{strings.TrimSpace(m.typed)})
	case k.Name == "backspace":
		_, n := utf8.DecodeLastRuneInString(m.typed)
		m.typed = m.typed[:len(m.typed)-n]
	case k.Name == "tab":
		return m.speak()
	case k.Name == "esc":
		return []any{Quit{}}
	default:
		if text := clean(k.Text); utf8.RuneCountInString(m.typed+text) <= maxName {
			m.typed += text
		}
	}
	return nil
}

// maxName is the longest name that auth.guest accepts, in characters.
const maxName = 32

func (m *Model) loginView() string {
	lines := []string{
		bold(m.say("Teahouse", "茶馆")),
		m.say("Play against other players or bots.", "与真人或机器人对战。"),
		"",
		m.say("Your name: ", "昵称：") + inverse(" "+m.typed+"_ "),
		"",
		m.say("Enter  play as a guest (the name is optional)", "回车  游客登录（昵称可不填）"),
		m.say("Tab    ", "Tab   ") + m.other(),
		m.say("Esc    quit", "Esc   退出"),
	}
	if m.busy {
		lines[len(lines)-3] = m.say("Loading..", "加载中..")
	}
	return m.centred(lines)
}

// other returns the name of the other language, in that language.
func (m *Model) other() string { return m.say("中文", "English") }

func (m *Model) pressLobby(k Key) []any {
	switch k.Name {
	case "up", "k":
		m.at = max(0, m.at-1)
	case "down", "j":
		m.at = min(len(m.offers)-1, m.at+1)
	case "s":
		m.stake++
	case "h":
		m.hands++
	case "r":
		m.sheet, m.scroll = rules, 0
	case "p":
		m.sheet, m.scroll = record, 0
	case "q":
		return []any{Quit{}}
	case "enter", "space":
		if m.busy || m.at < 0 || m.at >= len(m.offers) {
			return nil
		}
		o := m.offers[m.at]
		stake, hands := m.chosen(o)
		return m.action(Join{&wirepb.JoinRequest{Queue: o.queue.Name, Mode: o.mode.Name, Stake: stake, Hands: hands}})
	}
	m.at = max(0, m.at)
	return nil
}

// modeName returns the label and help of a mode, from the game's preset of the same name.
func (m *Model) modeName(mode, of string) (label, help string) {
	if g := m.games(of); g != nil {
		for _, p := range g.Options().Presets {
			if p.Name == mode {
				return p.Label.In(m.Language), p.Help.In(m.Language)
			}
		}
	}
	if mode == "gomoku" {
		return m.say("Gomoku", "五子棋"), m.say("Five in a row.", "五子连珠。")
	}
	return clean(mode), ""
}

// gameName is a game's title, or its name if it has none.
func (m *Model) gameName(title, name string) string { return clean(cmp.Or(title, name)) }

// mahjong reports whether the player is at a mahjong table or is offered one.
func (m *Model) mahjong() bool {
	if m.place == table {
		return m.t.Game == tablegame.Name
	}
	return slices.ContainsFunc(m.offers, func(o offer) bool { return o.mode.Game == tablegame.Name })
}

// stakeName is the name of a table's score multiplier.
func (m *Model) stakeName() string {
	if m.mahjong() {
		return m.say("stake", "底分")
	}
	return m.say("multiplier", "倍率")
}

func (m *Model) queueName(q *wirepb.QueueInfo) string {
	switch q.Name {
	case "standard":
		return m.say("multiplayer", "真人对局")
	case "practice":
		return m.say("practice", "练习场")
	}
	return clean(q.Name)
}

// wait describes the expected wait for a player who joins now.
func (m *Model) wait(o offer) string {
	stake, hands := m.chosen(o)
	if o.queue.Alone {
		return m.say("bots, no wait", "人机对战，立即开始")
	}
	for _, f := range o.mode.Forming {
		if f.Stake == stake && f.Hands == hands && f.WaitMs > 0 {
			return m.say("about ", "约 ") + m.span(time.Duration(f.WaitMs)*time.Millisecond)
		}
	}
	if after := time.Duration(o.queue.BotsAfterMs) * time.Millisecond; after > 0 {
		return m.say("bots after ", "机器人补位：") + m.span(after)
	}
	return ""
}

// own returns the player's name. The database has it only after the first hand, so the typed name is the fallback.
func (m *Model) own() string {
	if name := clean(m.profile.GetName()); name != "" {
		return name
	}
	return m.typed
}

func (m *Model) lobbyView() string {
	left := " " + bold(m.say("Teahouse", "茶馆"))
	standing := ""
	if p := m.profile; p != nil {
		standing = m.say("%s   %d points   %d hands", "%s   %d 分   %d 局", m.own(), p.Points, p.Hands) + " "
	}
	body := []string{}
	for i, o := range m.offers {
		label, says := m.modeName(o.mode.Name, o.mode.Game)
		if o.mode.Json && o.mode.Name == o.mode.Game {
			label = m.gameName(o.mode.Title, o.mode.Game)
		}
		people := m.say("%d waiting, %d playing", "%d 人匹配中，%d 人游戏中", o.mode.Waiting, o.mode.Playing)
		line := fit(label, 22) + " " + fit(m.queueName(o.queue), 12) + " " + fit(people, 22) + " " + m.wait(o)
		if i != m.at {
			body = append(body, "   "+line)
			continue
		}
		body = append(body, inverse(fit(" > "+line, m.width-1)))
		stake, hands := m.chosen(o)
		detail := m.say("%s %d   hands %d", "%s %d   局数 %d", m.stakeName(), stake, hands)
		if floor := uint64(o.mode.Floor) * uint64(stake); floor > 0 && !o.queue.Untimed {
			detail += m.say("   needs %d points", "   需要 %d 分", floor)
		}
		if o.queue.Untimed {
			detail += m.say("   no timer, unrated", "   不限时，不计等级分")
		}
		body = append(body, "     "+detail)
		if says != "" {
			body = append(body, "     "+faint(says))
		}
	}
	if len(m.offers) == 0 {
		body = []string{"   " + m.say("Loading games..", "正在加载玩法..")}
	}
	foot := []string{
		" " + m.state(),
		" " + faint(m.say("Enter play   up, down select   s %s   h hands   r rules   p stats", "回车 开始   上下键 选择   s %s   h 局数   r 规则   p 战绩", m.stakeName())),
		" " + faint(m.say("L ", "L ")+m.other()+m.say("   ? keys   q quit", "   ? 按键   q 退出")),
	}
	return page([]string{ends(left, standing, m.width), ""}, body, foot, m.width, m.height)
}

func (m *Model) queueView() string {
	lines := []string{bold(m.say("Finding a table..", "正在匹配..")), ""}
	if p := m.waiting; p.GetFull() {
		lines = append(lines, m.say("The servers are full.", "服务器已满。"), m.say("You are number %d in line.", "你排在第 %d 位。", p.Place))
	} else if p != nil {
		ms := func(n uint32) string { return m.span(time.Duration(n) * time.Millisecond) }
		lines = append(lines, m.say("%d of %d seats filled", "%[2]d 个座位已有 %[1]d 人", p.People, p.Seats))
		if p.WaitMs > 0 {
			lines = append(lines, m.say("usually about ", "预计 ")+ms(p.WaitMs))
		}
		if p.BotsInMs > 0 {
			lines = append(lines, m.say("bots fill the table in ", "机器人补位还有 ")+ms(p.BotsInMs))
		}
	}
	return m.centred(append(lines, "", m.say("Esc  cancel", "Esc  取消")))
}

// ruleLines returns the rules of the current table, or of the selected mode.
func (m *Model) ruleLines() (lines []string) {
	of, text := "", []byte(nil)
	if m.place == table {
		of, text = m.t.Game, m.t.Rules
	} else if m.at < len(m.offers) {
		of, text = m.offers[m.at].mode.Game, m.offers[m.at].mode.Rules
	}
	add := func(s string) {
		for _, l := range wrap(s, min(m.width, 100)-4) {
			lines = append(lines, "  "+l)
		}
	}
	g := m.games(of)
	if g == nil {
		help := m.say("This game has no rules text.", "该游戏没有规则说明。")
		if at := slices.IndexFunc(m.offers, func(o offer) bool { return o.mode.Game == of }); at >= 0 {
			help = cmp.Or(m.offers[at].mode.Help, help)
		}
		for line := range strings.Lines(help) {
			add(clean(line))
		}
		return append(append(lines, ""), viewLines(text, m.width-2)...)
	}
	for _, s := range m.howTo(of) {
		add(s)
	}
	if len(lines) > 0 {
		lines = append(lines, "")
	}
	sheet, err := rulebook.Read(g.Options(), text)
	if err != nil {
		add(err.Error())
		return lines
	}
	var b strings.Builder
	if err := sheet.Write(&b, m.Language); err != nil {
		add(err.Error())
	}
	for _, l := range strings.Split(strings.TrimRight(b.String(), "\n"), "\n") {
		add(l)
	}
	return lines
}

func (m *Model) howTo(of string) []string {
	if of == "gomoku" {
		return []string{m.say("Black and White take turns. The first to get five stones in a row, in any direction, wins.", "黑白轮流落子，横、竖、斜先连成五子者胜。")}
	}
	if m.Language == game.Chinese {
		return []string{
			"万、筒、条各九种，每种四张。四副加一对将，或七对，就能胡。",
			"开局定缺。缺门的牌要先打，手里还有缺门就不能胡。",
			"别人打的牌可以碰、可以杠，杠牌立即结算。不能吃。",
			"有人胡了牌局不停，直到三家胡牌或牌墙摸完。流局时花猪受罚，未听牌的玩家赔付听牌的玩家。",
		}
	}
	return []string{
		"Three suits of nine, four tiles of each. Four sets and a pair win, or seven pairs.",
		"Choose a void suit at the start. Discard its tiles first: you cannot win while you hold one.",
		"Claim a discard to make a pung (three of a kind) or a kong (four). Kongs pay at once. There are no chows.",
		"A win does not end the hand: play continues until three players have won or the wall is empty. Then players who " +
			"still hold their void suit pay a penalty, and those who are not ready pay those who are.",
	}
}

func (m *Model) recordLines() (lines []string) {
	p := m.profile
	if p == nil {
		return []string{"  " + m.say("Loading..", "加载中..")}
	}
	lines = append(lines,
		"  "+bold(m.own()),
		"  "+m.say("points %d   score %+d   rating %d   hands %d", "积分 %d   总得分 %+d   等级分 %d   局数 %d", p.Points, p.Score, p.Rating, p.Hands))
	for _, r := range m.ratings {
		name, _ := m.modeName(r.Mode, tablegame.Name)
		lines = append(lines, "  "+m.say("%s: rating %d", "%s：等级分 %d", name, r.Rating))
	}
	lines = append(lines, "")
	if len(m.past) == 0 {
		lines = append(lines, "  "+m.say("No hands played yet.", "暂无对局记录。"))
	}
	for _, h := range m.past {
		when := time.UnixMilli(h.FinishedUnixMs).In(m.now.Location()).Format("01-02 15:04")
		lines = append(lines, fmt.Sprintf("  %s  %s  %s  %s", when, fit(m.queueName(&wirepb.QueueInfo{Name: h.Queue}), 12),
			fit(m.say("hand %d", "第 %d 局", h.Hand), 8), right(points(h.Score), 6)))
	}
	return lines
}
