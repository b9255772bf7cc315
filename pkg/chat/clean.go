package chat

import (
	"strings"
	"unicode"

	"github.com/charmbracelet/x/ansi"
	"github.com/rivo/uniseg"
	"golang.org/x/text/unicode/norm"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Bounds of what is said at once.
const (
	MaxText   = 200 // characters, as people count them
	maxPoints = 4 * MaxText
	maxBytes  = 4 * maxPoints // before it is cleaned
)

// Marks that may follow one letter: those of any script, of which towers are built; and all that take no room of their own.
const (
	maxAccents = 2
	maxMarks   = 4
	maxSpacing = 8 // those that do take room
)

// Clean returns text as others may see it: one line of plain characters, in Unicode's form C. It is BAD_REQUEST if nothing is left, or more
// than MaxText.
func Clean(text string) (string, error) {
	if len(text) > maxBytes {
		return "", tooLong()
	}
	// What an escape sequence has hidden may end another one; the bare control characters go in any case.
	text = norm.NFC.String(ansi.Strip(strings.ToValidUTF8(text, "")))
	// A character that goes may have kept others apart, so it takes another look. Two are enough but for what was made to need more.
	for range 8 {
		clean := norm.NFC.String(visible([]rune(text)))
		if clean == text {
			break
		}
		text = clean
	}
	switch n := uniseg.GraphemeClusterCount(text); {
	case n == 0:
		return "", game.Errorf(wirepb.Code_BAD_REQUEST, "the text has no visible characters")
	case n > MaxText || len([]rune(text)) > maxPoints:
		return "", tooLong()
	}
	return text, nil
}

func tooLong() error {
	return game.Errorf(wirepb.Code_BAD_REQUEST, "the text exceeds %d characters", MaxText)
}

// visible leaves out what shows nothing by itself but changes how other things look, and what takes the room of other lines.
func visible(text []rune) string {
	var b strings.Builder
	var last rune // that was kept; 0 = none
	var accents, marks, spacing int
	for i, r := range text {
		var next rune
		if i+1 < len(text) {
			next = text[i+1]
		}
		switch {
		case unicode.IsSpace(r), r == '\u2800': // an empty pattern of Braille
			if last == 0 || last == ' ' {
				continue
			}
			r = ' '
		case r == '\ufe0f': // makes a picture of a sign
			if !unicode.In(last, unicode.So, unicode.Sm, unicode.Po, unicode.Nd) {
				continue
			}
		case r == '\u200d', r == '\u200c':
			if !joins(last, r, next) {
				continue
			}
		case !unicode.IsGraphic(r), unicode.In(r, unicode.Other_Default_Ignorable_Code_Point, unicode.Variation_Selector), r == '\ufffc':
			continue
		case unicode.Is(unicode.Mc, r):
			if spacing++; last == 0 || spacing > maxSpacing {
				continue
			}
		case unicode.Is(unicode.M, r):
			if unicode.Is(unicode.Inherited, r) {
				accents++
			}
			if marks++; last == 0 || last == ' ' || r == last || accents > maxAccents || marks > maxMarks {
				continue
			}
		default:
			accents, marks, spacing = 0, 0, 0
		}
		b.WriteRune(r)
		last = r
	}
	return strings.TrimSuffix(b.String(), " ")
}

const virama = 9 // the combining class of signs that take a letter's vowel away

// joins reports whether a joiner, or what prevents joining, changes what is seen between last and next: in pictures of several parts, and
// in scripts whose letters are tied.
func joins(last, r, next rune) bool {
	if last == 0 || next == 0 {
		return false
	}
	if norm.NFC.PropertiesString(string(last)).CCC() == virama {
		return unicode.IsLetter(next)
	}
	if r == '\u200c' {
		return unicode.Is(unicode.Arabic, last) && unicode.Is(unicode.Arabic, next)
	}
	picture := last == '\ufe0f' || unicode.Is(unicode.So, last) || last >= 0x1f3fb && last <= 0x1f3ff // colours of skin
	return picture && unicode.Is(unicode.So, next)
}
