package live

import (
	"fmt"
	"strings"
	"time"

	"github.com/charmbracelet/x/ansi"

	"teahouse/bench/report"
)

// point is one second of the charts.
type point struct {
	moves, median, slow, outage float64
	kind                        string // the most severe kind of mark in that second; "" = none
}

// event is a line of the event list. One without a kind is a message from the program, and has no time.
type event struct {
	at   time.Duration
	kind string
	text string
}

// signs has the symbol and colour for each kind of mark, so that no information depends on colour alone.
var signs = map[string]struct {
	sign   string
	colour ansi.BasicColor
}{
	report.Fault: {"x", ansi.Red}, report.Back: {"o", ansi.Green}, report.Term: {"|", ansi.Blue},
}

func worse(a, b string) string {
	for _, kind := range []string{report.Fault, report.Back, report.Term} {
		if a == kind || b == kind {
			return kind
		}
	}
	return ""
}

func faint(s string) string { return ansi.NewStyle().Faint().Styled(s) }
func bold(s string) string  { return ansi.NewStyle().Bold().Styled(s) }

func coloured(c ansi.BasicColor, s string) string {
	return ansi.NewStyle().ForegroundColor(c).Styled(s)
}

// left is the width of the labels and values to the left of the charts.
const left = 26

// render draws the screen, clipped to the terminal's width and height.
func (m *model) render() string {
	var rows []string
	add := func(row string) { rows = append(rows, row) }
	state := m.state()
	add(bold(m.title) + strings.Repeat(" ", max(2, m.width-ansi.StringWidth(m.title)-ansi.StringWidth(state))) + state)
	add("")
	for _, row := range m.charts() {
		add(row)
	}
	add(faint(fmt.Sprintf("%-*s", left, "x down  o back  | leader")) + m.happened(m.width-left))
	add("")

	p, last := m.now, m.now.Last
	out := ""
	if p.Out > 0 {
		out = fmt.Sprintf(", %d CUT OFF NOW", p.Out)
	}
	add(fmt.Sprintf("players     %d at %d tables, %d connections lost%s", p.Players, p.Tables, p.Disconnects, out))
	what, how, _ := strings.Cut(m.called().Done, " ")
	add(fmt.Sprintf("%-11s %d %s", what, p.Hands, how))
	add(fmt.Sprintf("CPU cores   nodes %.2f  gateways %.2f  players %.2f", last.NodesCPU, last.GatewayCPU, last.SwarmCPU))
	add(fmt.Sprintf("memory      nodes %.0f MB  gateways %.0f MB  players %.0f MB", last.NodesMB, last.GatewayMB, last.SwarmMB))
	add("")

	room := max(0, m.height-len(rows)-2)
	for _, e := range m.events[max(0, len(m.events)-room):] {
		if e.kind == "" {
			add(clean(e.text))
			continue
		}
		add(faint(fmt.Sprintf("%7.1f s ", e.at.Seconds())) + coloured(signs[e.kind].colour, signs[e.kind].sign) + " " + clean(e.text))
	}
	for len(rows) < m.height-1 {
		add("")
	}
	rows = append(rows[:max(0, m.height-1)], faint(m.hint()))
	for i, row := range rows {
		rows[i] = ansi.Truncate(row, m.width, "")
	}
	return strings.Join(rows, "\n")
}

// charts draws the three charts. They are taller on a taller terminal.
func (m *model) charts() (rows []string) {
	p, last := m.now, m.now.Last
	high := min(4, max(2, 2+(m.height-24)/8))
	waitColour := ansi.Cyan
	if p.OutageMS >= 1000 { // shorter waits are normal, so they are not highlighted
		waitColour = ansi.Red
	}
	for _, c := range []struct {
		name, value, note string
		colour            ansi.BasicColor
		of                func(point) float64
	}{
		{m.called().Rate, fmt.Sprintf("%.0f", p.MovesPerS), "", ansi.Green, func(p point) float64 { return p.moves }},
		{"p99", ms(last.P99), "p50 " + ms(last.P50), ansi.Yellow, func(p point) float64 { return p.slow }},
		{"wait", ms(last.OutageMS), "longest " + ms(p.OutageMS), waitColour, func(p point) float64 { return p.outage }},
	} {
		var values []float64
		for _, p := range m.points {
			for range m.stretch() {
				values = append(values, c.of(p))
			}
		}
		beside := []string{bold(fmt.Sprintf("%-9s%13s", c.name, c.value)), faint(fmt.Sprintf("%22s", c.note))}
		for i, row := range chart(values, m.width-left, high) {
			text := strings.Repeat(" ", left-4)
			if i < len(beside) {
				text = beside[i]
			}
			rows = append(rows, text+"    "+coloured(c.colour, row))
		}
	}
	return rows
}

// stretch returns the number of dot columns per point, so that a short run fills the charts too. A cell has two columns.
func (m *model) stretch() int {
	seconds := len(m.points) + int(m.now.Left.Seconds())
	return min(4, max(1, 2*(m.width-left)/max(1, seconds)))
}

// clean replaces control characters with spaces, so that a text cannot control the terminal.
func clean(s string) string {
	return strings.Map(func(r rune) rune {
		if r < ' ' || r >= 0x7f && r < 0xa0 {
			return ' '
		}
		return r
	}, s)
}

func (m *model) state() string {
	switch p := m.now; {
	case p.Over || m.stopping:
		return m.called().Over
	case !p.Playing:
		return fmt.Sprintf("%d logged in", p.Players)
	case p.Left > 30*time.Minute: // probably a run that lasts until it is stopped
		return "playing"
	default:
		return fmt.Sprintf("%.0f s left", p.Left.Seconds())
	}
}

func (m *model) hint() string {
	if m.stopping {
		return "Ctrl-C again: exit immediately, without a summary"
	}
	return "Ctrl-C: stop the run, then print the summary and audit"
}

func ms(v float64) string {
	switch {
	case v >= 10_000:
		return fmt.Sprintf("%.1f s", v/1000)
	case v >= 100 || v == 0:
		return fmt.Sprintf("%.0f ms", v)
	}
	return fmt.Sprintf("%.1f ms", v)
}

// dots has the bits of a braille character, by column and from the bottom up. Unlike blocks, braille has the same width everywhere.
var dots = [2][4]rune{{0x40, 0x04, 0x02, 0x01}, {0x80, 0x20, 0x10, 0x08}}

// chart draws the newest values as columns, two in a cell and four dots high in each row; the largest one has the whole height.
func chart(values []float64, width, height int) []string {
	width = max(width, 1)
	values = values[max(0, len(values)-2*width):]
	top := 0.0
	for _, v := range values {
		top = max(top, v)
	}
	cells := make([][]rune, height)
	for i := range cells {
		cells[i] = []rune(strings.Repeat(" ", width))
	}
	for i, v := range values {
		if v <= 0 {
			continue
		}
		for dot := range max(1, int(v/top*float64(4*height)+0.5)) {
			cell := &cells[height-1-dot/4][i/2]
			if *cell == ' ' {
				*cell = 0x2800
			}
			*cell |= dots[i%2][dot%4]
		}
	}
	rows := make([]string, height)
	for i, row := range cells {
		rows[i] = string(row)
	}
	return rows
}

// happened draws the row of mark symbols below the charts.
func (m *model) happened(width int) string {
	var kinds []string // by dot column
	for _, p := range m.points {
		kinds = append(kinds, p.kind)
		for range m.stretch() - 1 {
			kinds = append(kinds, "")
		}
	}
	kinds = kinds[max(0, len(kinds)-2*max(width, 1)):]
	var b strings.Builder
	for i := 0; i < len(kinds); i += 2 {
		kind := worse(kinds[i], kinds[min(i+1, len(kinds)-1)])
		if kind == "" {
			b.WriteByte(' ')
		} else {
			b.WriteString(coloured(signs[kind].colour, signs[kind].sign))
		}
	}
	return b.String()
}
