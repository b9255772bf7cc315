package chat

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"teahouse/pkg/base/textfile"
	"teahouse/pkg/base/value"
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
	comment = regexp.MustCompile(`(?:^|\s)(?:#|//).*|(\p{Han})(?:#|//).*|^;.*`)
	columns = regexp.MustCompile(`\s*\t\s*|\s{2,}`)
	// field matches the next entry of a line, quoted or not, with its separator.
	field   = regexp.MustCompile(`^ *(?:["“]((?:[^"“”]|"")*)["”] *|(?s:(.*?)))(?:[,;、]|\s\|\s|$)`)
	numeric = regexp.MustCompile(`^[-+]?\d+(?:\.\d+)?$`)
	// spacedHan matches Chinese text with a separator. A Chinese phrase needs none, so the line has several words or a second column.
	spacedHan = regexp.MustCompile(`\p{Han}{2}[ |]\p{Han}{2}|\p{Han}[ |:=]\d+(?: |$)`)
	// annotated matches a word with a count, a label, a replacement or a row number.
	annotated = regexp.MustCompile(`\pL[ |:=]\d+(?:\.\d+)?$|\pL{2}(?:[|:] ?\pL{2}| ?=.| - .| ?\(.+\)$)|^\d+[.)] `)

	errColumns = errors.New("the line seems to have several columns or words; put one word or phrase on each line, quote a phrase that contains a comma, and start a comment with #")
	// errPunctuated marks a line that is either one phrase or a few entries.
	errPunctuated = errors.New("the line could be one phrase or several entries; put each entry in double quotes")
)

const (
	// manyEntries is the number of fields from which a line is a list rather than a sentence.
	manyEntries = 5
	// Lines of one kind, or numeric fields, count as exceptions if they are outnumbered by about this factor.
	rare = 5
)

// readList splits a word list. An ambiguous line among lines with single entries is read as one phrase, which cannot hide a harmless
// word, and reported to warn. In other lists it is an error, because a wrong guess could disable most of the list.
func readList(text string, warn func(line int, text string)) ([]listed, error) {
	var all []listed
	var split []int // lines with several entries
	var ambiguous []*textfile.Error
	lines, counted, widths := 0, 0, make(map[int]int) // widths counts the unambiguous lines by their number of entries
	number := 0
	for line := range strings.Lines(text) {
		number++
		line = strings.TrimSpace(comment.ReplaceAllString(value.Narrow(line), "$1"))
		words, err := splitLine(line)
		if err != nil {
			ambiguous = append(ambiguous, &textfile.Error{Line: number, Err: err})
			words = []string{line}
		} else if len(words) > 0 { // a spreadsheet has empty rows
			lines++
			widths[len(words)]++
			if len(words) > 1 {
				split = append(split, number)
			}
			if annotated.MatchString(words[len(words)-1]) {
				counted++
			}
		}
		for _, word := range words {
			all = append(all, listed{word, number})
		}
		if len(all) > maxWords {
			return nil, textfile.Errorf("", number, "the list has more than the limit of %d words", maxWords)
		}
	}
	// On its own, "idiot,insult" may be two entries or an entry with a label, and "idiot 3" a phrase or an entry with a count. If nearly
	// all lines have such a form, the file is a table with extra columns, and is rejected.
	for width, n := range widths {
		if lines > 1 && (width > 1 || counted >= max(2, lines-1)) && n >= max(2, lines-1) {
			return nil, &textfile.Error{Line: all[0].line, Err: errColumns}
		}
	}
	for _, e := range ambiguous {
		if widths[1] < len(ambiguous) || e.Err == errColumns && widths[1] < rare*len(ambiguous) {
			return nil, e
		}
		warn(e.Line, "read as one phrase; put it in double quotes to confirm that, or put each entry on its own line")
	}
	if widths[1] >= rare*len(split) {
		for _, line := range split {
			warn(line, "read as several entries; put each on its own line, or put a phrase in double quotes")
		}
	}
	return all, nil
}

func splitLine(line string) (words []string, err error) {
	cells := columns.Split(line, -1)
	if strings.Count(line, `"`) == 2 && line[0] == '"' && line[len(line)-1] == '"' {
		cells = []string{line}
	}
	if len(cells) > 1 && (numeric.MatchString(cells[0]) || slices.ContainsFunc(cells[1:], func(c string) bool { return !numeric.MatchString(c) })) {
		return nil, errColumns
	}
	numbers, phrases := 0, 0
	for rest := cells[0]; rest != "" && len(words) <= maxWords; { // further cells are counts or weights
		m := field.FindStringSubmatch(rest)
		rest = rest[len(m[0]):]
		word, unquoted := strings.Trim(m[1]+m[2], " \"'“”"), m[2] != ""
		switch {
		case word == "":
			continue
		case numeric.MatchString(word):
			numbers++
		case unquoted && spacedHan.MatchString(word):
			return nil, errColumns
		case unquoted && strings.Contains(word, " "):
			phrases++
		}
		words = append(words, word)
	}
	switch {
	case len(words) < 2, len(words) >= manyEntries && numbers*rare <= len(words):
	case numbers > 0:
		return nil, errColumns
	case phrases > 0:
		return nil, errPunctuated
	}
	return words, nil
}
