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

// Limits of one message.
const (
	MaxText   = 200 // user-perceived characters (grapheme clusters)
	maxPoints = 4 * MaxText
	maxBytes  = 4 * maxPoints // limit on the raw text, before Clean
)

// Limits on combining marks after one letter: script-independent accents, which can be stacked, and all non-spacing marks.
const (
	maxAccents = 2
	maxMarks   = 4
	maxSpacing = 8 // spacing marks
)

// Clean returns text in a form that is safe to show: one line of plain characters, in Unicode NFC. It returns BAD_REQUEST if
// the result is empty or longer than MaxText.
func Clean(text string) (string, error) {
	if len(text) > maxBytes {
		return "", tooLong()
	}
	// Stripping one escape sequence may complete another, but bare control characters are removed below in any case.
	text = norm.NFC.String(ansi.Strip(strings.ToValidUTF8(text, "")))
	// Removing a character can bring others together, so repeat. Only crafted input needs more than two passes.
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

// visible drops invisible characters that affect the rendering of others, and marks that would spill into adjacent lines.
func visible(text []rune) string {
	var b strings.Builder
	var last rune // the last rune kept; 0 = none
	var accents, marks, spacing int
	for i, r := range text {
		var next rune
		if i+1 < len(text) {
			next = text[i+1]
		}
		switch {
		case unicode.IsSpace(r), r == '\u2800': // blank Braille pattern
			if last == 0 || last == ' ' {
				continue
			}
			r = ' '
		case r == '\ufe0f': // emoji presentation selector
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

const virama = 9 // combining class of the signs that suppress a letter's vowel

// joins reports whether r, a zero-width joiner or non-joiner, has a visible effect between last and next, as in emoji
// sequences and in scripts with connected letters.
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
	picture := last == '\ufe0f' || unicode.Is(unicode.So, last) || last >= 0x1f3fb && last <= 0x1f3ff // skin tones
	return picture && unicode.Is(unicode.So, next)
}
