package chat

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"teahouse/pkg/textfile"
	"teahouse/pkg/value"
)

// maxList bounds a word list, in bytes.
const maxList = 16 << 20

// listed is a word or phrase of a list.
type listed struct {
	text string
	line int
}

var (
	// A # within a word, as in f#ck, is a disguise and starts no comment.
	comment   = regexp.MustCompile(`(?:^|\s)(?:#|//).*|(\p{Han})(?:#|//).*|^;.*`)
	columns   = regexp.MustCompile(`\s*\t\s*|\s{2,}`)
	separator = regexp.MustCompile(`[,;、]|\s\|\s`)
	numeric   = regexp.MustCompile(`^[-+]?\d+(?:\.\d+)?$`)
	// Chinese needs no space within a phrase, so these are several words or a second column.
	spacedHan = regexp.MustCompile(`\p{Han}{2}[ |]\p{Han}{2}|\p{Han}[ |:=]\d+(?: |$)`)
	// annotated matches a word with a count, a label, a replacement or a row number.
	annotated = regexp.MustCompile(`\pL[ |:=]\d+(?:\.\d+)?$|\pL{2}(?:[|:] ?\pL{2}| ?=.| - .| ?\(.+\)$)|^\d+[.)] `)

	errColumns = errors.New("the line seems to have several columns or words; put one word or phrase on each line, and start a comment with #")
)

// readList splits a word list. It refuses a line that could be read in more than one way, because
// a wrong guess would hide nothing, or hide harmless words.
func readList(text string) ([]listed, error) {
	var all []listed
	lines, counted, widths := 0, 0, make(map[int]int) // widths counts the lines by their number of words
	number := 0
	for line := range strings.Lines(text) {
		number++
		line = strings.TrimSpace(comment.ReplaceAllString(value.Narrow(line), "$1"))
		if line == "" {
			continue
		}
		words, err := splitLine(line)
		if err != nil {
			return nil, &textfile.Error{Line: number, Err: err}
		}
		if len(words) == 0 { // an empty row of a spreadsheet
			continue
		}
		for _, word := range words {
			all = append(all, listed{word, number})
		}
		if len(all) > maxWords {
			return nil, textfile.Errorf("", number, "the list has more than the limit of %d words", maxWords)
		}
		lines++
		widths[len(words)]++
		if annotated.MatchString(words[len(words)-1]) {
			counted++
		}
	}
	// One line cannot tell "idiot,insult" from two words, or "idiot 3" from a phrase. A whole table can.
	for width, n := range widths {
		if lines > 1 && (width > 1 || counted >= max(2, lines-1)) && n >= max(2, lines-1) {
			return nil, &textfile.Error{Line: all[0].line, Err: errColumns}
		}
	}
	return all, nil
}

func splitLine(line string) ([]string, error) {
	cells := columns.Split(line, -1)
	if len(cells) > 1 && (numeric.MatchString(cells[0]) || slices.ContainsFunc(cells[1:], func(c string) bool { return !numeric.MatchString(c) })) {
		return nil, errColumns
	}
	var words []string
	for _, word := range separator.Split(cells[0], -1) { // further cells are counts or weights
		if word = strings.Trim(word, " \"'“”"); word != "" {
			words = append(words, word)
		}
	}
	for _, word := range words {
		if spacedHan.MatchString(word) || len(words) > 1 && (numeric.MatchString(word) || strings.Contains(word, " ")) {
			return nil, errColumns
		}
	}
	return words, nil
}
