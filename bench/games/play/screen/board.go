package screen

import (
	"fmt"
	"math"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/gomoku/gomokupb"
)

func (m *Model) pressBoard(k Key) []any {
	v := m.t.Gomoku
	size := int(v.Size)
	if m.play.sure.why != "" { // a resignation awaits confirmation
		m.play.sure = answer{}
		if k.Name == "y" {
			return m.stone(&gomokupb.Move{Answer: &gomokupb.Move_Resign{Resign: &gomokupb.Resign{}}})
		}
		return nil
	}
	switch k.Name {
	case "left":
		m.point[0] = max(0, m.point[0]-1)
	case "right":
		m.point[0] = min(size-1, m.point[0]+1)
	case "up":
		m.point[1] = max(0, m.point[1]-1)
	case "down":
		m.point[1] = min(size-1, m.point[1]+1)
	case "g":
		m.play.sure.why = m.say("Resign this game?", "确定认输？")
	case "enter", "space":
		x, y := uint32(m.point[0]), uint32(m.point[1])
		if slices.ContainsFunc(v.Stones, func(p *gomokupb.Point) bool { return p.X == x && p.Y == y }) {
			m.notice, m.noticed = m.say("That point is taken.", "此处已有棋子。"), m.now
			return nil
		}
		return m.stone(&gomokupb.Move{Answer: &gomokupb.Move_Place{Place: &gomokupb.Point{X: x, Y: y}}})
	}
	return nil
}

// free moves the cursor to the nearest free point.
func (m *Model) free() {
	v := m.t.Gomoku
	taken := func(x, y int) bool {
		return slices.ContainsFunc(v.Stones, func(p *gomokupb.Point) bool { return int(p.X) == x && int(p.Y) == y })
	}
	size, best := int(v.Size), math.MaxInt
	at := m.point
	for y := range size {
		for x := range size {
			if far := (x-at[0])*(x-at[0]) + (y-at[1])*(y-at[1]); far < best && !taken(x, y) {
				m.point, best = [2]int{x, y}, far
			}
		}
	}
}

func (m *Model) stone(move *gomokupb.Move) []any {
	payload, err := proto.Marshal(move)
	if err != nil {
		return nil // a Move always encodes
	}
	m.play.sent = m.t.Question.Number
	return m.action(Move{m.t.Question.Number, payload})
}

// boardView draws the board: X is black, O is white, the newest stone is in parentheses and the cursor in brackets.
func (m *Model) boardView() string {
	t, v := m.t, m.t.Gomoku
	if v == nil {
		return m.centred([]string{m.say("Setting up the board..", "正在摆棋盘..")})
	}
	size := int(v.Size)
	stones := make(map[[2]int]string)
	for i, p := range v.Stones {
		stones[[2]int{int(p.X), int(p.Y)}] = []string{"X", "O"}[i%2]
	}
	newest := [2]int{-1, -1}
	if n := len(v.Stones); n > 0 {
		newest = [2]int{int(v.Stones[n-1].X), int(v.Stones[n-1].Y)}
	}
	line := make(map[[2]int]bool)
	for _, p := range v.Over.GetLine() {
		line[[2]int{int(p.X), int(p.Y)}] = true
	}
	asked := m.question() != nil
	columns := "    "
	for x := range size {
		columns += fmt.Sprintf(" %c ", 'A'+x)
	}
	body := []string{faint(columns)}
	for y := range size {
		row := faint(fmt.Sprintf("%3d ", y+1))
		for x := range size {
			at := [2]int{x, y}
			stone := stones[at]
			if stone == "" {
				stone = faint(".")
			}
			switch {
			case asked && at == m.point:
				row += inverse("[" + stone + "]")
			case line[at]:
				row += inverse(" " + stone + " ")
			case at == newest:
				row += bold("(" + stone + ")")
			default:
				row += " " + stone + " "
			}
		}
		body = append(body, row)
	}
	for i, l := range m.boardSide() {
		if i < len(body) {
			body[i] = fit(body[i], 4+3*size+2) + l
		}
	}
	foot := []string{" " + m.state(), " " + faint(m.say("arrows, Enter: place   g resign   ? keys   q leave", "方向键、回车：落子   g 认输   ? 按键   q 离开"))}
	if t.Between {
		foot = m.betweenFoot()
	}
	return page([]string{" " + bold(m.say("Gomoku", "五子棋")) + m.say("   hand %d/%d", "   第 %d/%d 局", t.Hand, t.Hands) + times(t.Stake), ""}, body, foot, m.width, m.height)
}

// times shows the multiplier of a table's scores, unless it is 1.
func times(stake int64) string {
	if stake <= 1 {
		return ""
	}
	return fmt.Sprintf("   x%d", stake)
}

// boardSide returns the lines shown beside the board.
func (m *Model) boardSide() (lines []string) {
	t, v := m.t, m.t.Gomoku
	for at, s := range t.Seats {
		stone, mark := "O", "  "
		if at == int(v.Black) {
			stone = "X"
		}
		if v.Turn != nil && int(*v.Turn) == at {
			mark = "> "
		}
		line := mark + stone + " " + fit(m.name(at), 12) + " " + points(s.Total)
		if left, shown := t.Turn.Left(at, m.now); shown {
			line += " " + countdown(left)
		}
		lines = append(lines, line)
	}
	lines = append(lines, "")
	switch over := v.Over; {
	case over == nil && m.play.sure.why != "":
		lines = append(lines, inverse(" "+m.play.sure.why+" "), m.say("y  yes", "y  确定"))
	case over == nil && m.t.Seats[t.Own].Auto:
		lines = append(lines, m.say("Auto-play is on", "托管中"), m.say("a  resume", "a  取消托管"))
	case over == nil && m.question() != nil:
		lines = append(lines, bold(m.say("Place a stone", "轮到你落子")), m.clock(t.Question.Clock))
	case over == nil && t.Turn != nil:
		lines = append(lines, m.say("Opponent's turn..", "对方思考中.."), m.clock(t.Turn.Clock))
	case over != nil && over.Winner == nil:
		lines = append(lines, bold(m.say("Draw", "平局")))
	case over != nil:
		why := m.say("five in a row", "五子连珠")
		switch over.Reason {
		case gomokupb.Over_RESIGNED:
			why = m.say("by resignation", "一方认输")
		case gomokupb.Over_TIMED_OUT:
			why = m.say("on time", "一方超时")
		}
		lines = append(lines, bold(m.say("Winner: ", "胜者：")+m.name(int(*over.Winner))), why)
	}
	return lines
}
