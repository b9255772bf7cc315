package screen

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"time"
	"unicode/utf8"

	"teahouse/pkg/wire/wirepb"
)

// maxMove bounds a typed move, in bytes.
const maxMove = 4096

// entry is what the player has selected or typed at the table of a JSON game.
type entry struct {
	at     int // index of the selected move among the listed ones
	typing bool
	text   string
}

// pressGeneric selects and sends a listed move, or starts a typed one.
func (m *Model) pressGeneric(k Key) []any {
	moves := m.t.Question.Moves
	at := min(m.entry.at, len(moves)-1)
	switch {
	case k.Name == "t" || k.Name == "enter" && len(moves) == 0:
		m.entry.typing = true
	case k.Name == "left":
		m.entry.at = max(0, at-1)
	case k.Name == "right":
		m.entry.at = max(0, min(len(moves)-1, at+1))
	case k.Name == "enter":
		return m.send(moves[at])
	}
	return nil
}

// pressTyping edits a move. Text that is not JSON is sent as a string.
func (m *Model) pressTyping(k Key) []any {
	e := &m.entry
	switch k.Name {
	case "esc":
		*e = entry{}
	case "backspace":
		_, n := utf8.DecodeLastRuneInString(e.text)
		e.text = e.text[:len(e.text)-n]
	case "enter":
		if m.question() == nil || m.busy || e.text == "" {
			return nil
		}
		move := []byte(e.text)
		if !json.Valid(move) {
			move, _ = json.Marshal(e.text) // a string always encodes
		}
		return m.send(move)
	default:
		if len(e.text)+len(k.Text) <= maxMove {
			e.text += clean(k.Text)
		}
	}
	return nil
}

func (m *Model) send(move []byte) []any {
	m.entry, m.play.sent = entry{}, m.t.Question.Number
	return m.action(Move{m.t.Question.Number, move})
}

// genericView is the table of any JSON game: the seats, the view and the moves.
func (m *Model) genericView() string {
	t := m.t
	head := " " + bold(m.gameName(t.Title, t.Game))
	if t.Hand > 0 {
		head += m.say("   hand %d/%d", "   第 %d/%d 局", t.Hand, t.Hands)
	}
	phase := ""
	if t.Turn != nil && !t.Turn.PhaseEnd.IsZero() {
		phase = m.say("phase ends in ", "本阶段剩余 ") + bold(countdown(t.Turn.PhaseEnd.Sub(m.now))) + " "
	}
	var body []string
	for at := range t.Seats {
		body = append(body, m.genericSeat(at))
	}
	view := t.View
	if len(t.Final) > 0 {
		view = t.Final
	}
	body = append(append(body, ""), viewLines(view, m.width-2)...)

	foot := m.genericFoot()
	room := m.height - 2 - len(foot)
	m.scroll = min(m.scroll, max(0, len(body)-room))
	if len(body) > room {
		phase = faint(m.say("up, down: more", "上下键：更多")) + "   " + phase
	}
	return page([]string{ends(head, phase, m.width), ""}, body[m.scroll:], foot, m.width, m.height)
}

// genericSeat is one seat's line. Seats count from 0, as in the game's views and moves.
func (m *Model) genericSeat(at int) string {
	t, s := m.t, m.t.Seats[at]
	line := "  "
	if t.Turn != nil && slices.Contains(t.Turn.Seats, uint32(at)) {
		line = "> "
	}
	line += fmt.Sprintf("%2d  %s %s", at, fit(m.name(at), 12), right(points(s.Total), 6))
	if s.Team > 0 {
		line += m.say("   team %d", "   %d 队", s.Team)
	}
	if left, shown := t.Turn.Left(at, m.now); shown {
		line += "   " + countdown(left)
	}
	switch {
	case at < len(t.Places):
		line += m.say("   place %d", "   第 %d 名", t.Places[at])
	case !s.Here:
		line += m.say("   away", "   离线")
	case s.Auto:
		line += m.say("   auto", "   托管")
	}
	return line
}

func (m *Model) genericFoot() []string {
	t, q := m.t, m.question()
	switch {
	case t.Ended:
		return append([]string{" " + bold(m.outcome()) + " " + clean(t.Reason)}, m.betweenFoot()...)
	case t.Between && t.Hand > 0:
		return m.betweenFoot()
	}
	status, time, moves := m.say("Waiting..", "等待中.."), "", ""
	if q != nil {
		status, time, moves = m.say("Your turn", "轮到你了"), m.clock(q.Clock), m.moveLine(q.Moves)
		if q.Optional {
			status = m.say("You may move", "你可以操作，也可以不操作")
		}
		if q.Moves != nil && len(q.Moves) == 0 {
			status = m.say("You have no legal move", "你没有可用的操作")
		}
	}
	keys := m.say("left, right, Enter: move   t type a move   r rules   q leave", "左右键、回车：操作   t 手动输入   r 规则   q 离开")
	if m.entry.typing {
		lines := wrap(m.entry.text+"_", m.width-4)
		moves, keys = inverse(" "+lines[len(lines)-1]+" "), m.say("Enter  send as JSON or text   Esc  cancel", "回车  发送（JSON 或文本）   Esc  取消")
	}
	return []string{ends(" "+bold(status), bold(time), m.width-1), " " + moves, " " + m.state(), " " + faint(keys)}
}

// moveLine shows the selected move and as many of the following ones as fit.
func (m *Model) moveLine(moves []json.RawMessage) string {
	if len(moves) == 0 {
		return ""
	}
	at := min(m.entry.at, len(moves)-1)
	line := faint(fmt.Sprintf("%d/%d ", at+1, len(moves))) + inverse("["+clean(string(moves[at]))+"]")
	for _, move := range moves[at+1:] {
		if width(line) > m.width {
			break
		}
		line += "  " + clean(string(move))
	}
	return line
}

// outcome says why the round ended.
func (m *Model) outcome() string {
	switch {
	case m.t.Voided:
		return m.say("Round canceled: the unfinished hand does not count", "本场已中止，未完成的一局不计分")
	case m.t.Ending == wirepb.Ending_ENDING_TIMEOUT:
		return m.say("The round is over: a player ran out of time", "本场结束：有玩家超时")
	case m.t.Ending == wirepb.Ending_ENDING_RESIGNATION:
		return m.say("The round is over: a player resigned", "本场结束：有玩家认输")
	}
	return m.say("The round is over", "本场结束")
}

// viewLines writes each field of a JSON object on its own lines, in the game's order, and any other value as it is.
func viewLines(view []byte, n int) (lines []string) {
	add := func(text string) {
		for _, l := range wrap(clean(text), n) {
			lines = append(lines, " "+l)
		}
	}
	d := json.NewDecoder(bytes.NewReader(view))
	if first, _ := d.Token(); first != json.Delim('{') {
		add(string(view))
		return lines
	}
	for d.More() {
		var value json.RawMessage
		key, err := d.Token()
		if err != nil || d.Decode(&value) != nil {
			break
		}
		add(fmt.Sprintf("%s: %s", key, value))
	}
	return lines
}

// countdown writes remaining time as a clock does: 4:07, or 23:59:07.
func countdown(d time.Duration) string {
	s := seconds(d)
	if s < 3600 {
		return fmt.Sprintf("%d:%02d", s/60, s%60)
	}
	return fmt.Sprintf("%d:%02d:%02d", s/3600, s/60%60, s%60)
}
