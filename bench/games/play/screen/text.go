package screen

import (
	"strings"
	"unicode"

	"github.com/charmbracelet/x/ansi"
)

// Styles. No information depends on colour alone, and the other styles still work with NO_COLOR.

func bold(s string) string    { return ansi.NewStyle().Bold().Styled(s) }
func faint(s string) string   { return ansi.NewStyle().Faint().Styled(s) }
func inverse(s string) string { return ansi.NewStyle().Reverse(true).Styled(s) }

func coloured(c ansi.BasicColor, s string) string {
	return ansi.NewStyle().ForegroundColor(c).Styled(s)
}

// ofSuit renders s in the colour of a suit.
func ofSuit(suit uint32, s string) string {
	return coloured([]ansi.BasicColor{ansi.Red, ansi.Cyan, ansi.Green}[min(suit, 2)], s)
}

func width(s string) int { return ansi.StringWidth(s) }

// fit makes a text exactly n cells wide.
func fit(s string, n int) string {
	if width(s) > n {
		s = ansi.Truncate(s, n, "..")
	}
	return s + strings.Repeat(" ", max(0, n-width(s)))
}

// right puts a text at the right end of n cells.
func right(s string, n int) string { return strings.Repeat(" ", max(0, n-width(s))) + s }

// ends puts one text at the left and one at the right end.
func ends(a, b string, n int) string { return fit(a, max(0, n-width(b)-1)) + " " + b }

// flow joins parts with a gap and wraps at n cells. Lines after the first are indented.
func flow(parts []string, gap string, n int, indent string) (lines []string) {
	line := ""
	for _, p := range parts {
		switch {
		case line == "":
			line = p
		case width(line)+width(gap)+width(p) > n:
			lines, line = append(lines, line), indent+p
		default:
			line += gap + p
		}
	}
	if line != "" {
		lines = append(lines, line)
	}
	return lines
}

// wrap breaks a text into lines, also between Chinese characters.
func wrap(s string, n int) []string { return strings.Split(ansi.Wrap(s, n, ""), "\n") }

// clean removes unprintable characters, such as terminal escapes, from untrusted text.
func clean(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsPrint(r) {
			return r
		}
		return -1
	}, s)
}

// page lays out h lines of at most w cells: the head, as much of the body as fits, and the foot at the bottom.
func page(head, body, foot []string, w, h int) string {
	room := max(0, h-len(head)-len(foot))
	if len(body) > room {
		body = body[:room]
	}
	lines := append(append([]string{}, head...), body...)
	for len(lines) < h-len(foot) {
		lines = append(lines, "")
	}
	lines = append(lines, foot...)
	for i, l := range lines {
		if width(l) > w {
			lines[i] = ansi.Truncate(l, w, "..")
		}
	}
	return strings.Join(lines, "\n")
}
