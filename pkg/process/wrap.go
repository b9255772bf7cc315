package process

import (
	"os"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"
)

// helpWidth is $COLUMNS, or else the width of the terminal, or else 80, clamped to between 40 and 120.
func helpWidth() int {
	width, _ := strconv.Atoi(os.Getenv("COLUMNS"))
	if width <= 0 {
		width = terminalWidth()
	}
	if width <= 0 {
		width = 80
	}
	return min(max(width, 40), 120)
}

var (
	// lead matches a line's indentation and, in a list, the term before the description.
	lead = regexp.MustCompile(`^ +(?:\S.*?  +)?`)
	// softBreak matches a line of prose that the next line continues.
	softBreak = regexp.MustCompile(`(?m)^(\S.*[^:\n])\n(\S)`)
)

// reflow joins the lines of each paragraph. Indented lines stay as they are.
func reflow(text string) string {
	for softBreak.MatchString(text) {
		text = softBreak.ReplaceAllString(text, "$1 $2")
	}
	return text
}

// wrap breaks lines at spaces. In a list of terms and descriptions, a description gets a hanging indent, or starts below its term
// if there is too little room.
func wrap(text string, width int) string {
	const minRoom, ownIndent = 36, 10
	length := utf8.RuneCountInString
	var lines []string
	for line := range strings.SplitSeq(text, "\n") {
		if length(line) <= width {
			lines = append(lines, line)
			continue
		}
		current := lead.FindString(line)
		words, indent := strings.Fields(line[len(current):]), length(current)
		if width-indent < minRoom && indent > ownIndent {
			if term := strings.TrimRight(current, " "); term != "" {
				lines = append(lines, term)
			}
			current, indent = strings.Repeat(" ", ownIndent), ownIndent
		}
		for i, word := range words {
			if i > 0 && length(current)+1+length(word) > width {
				lines, current = append(lines, current), strings.Repeat(" ", indent)
			} else if i > 0 {
				current += " "
			}
			current += word
		}
		lines = append(lines, current)
	}
	return strings.Join(lines, "\n")
}
