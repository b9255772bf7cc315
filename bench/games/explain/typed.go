package explain

import (
	"errors"
	"strings"
	"unicode"
	"unicode/utf8"

	"teahouse/pkg/base/value"
	"teahouse/pkg/mahjong/notation"
)

// spellings are pairs of what people type and its notation. A longer spelling precedes its prefix.
var spellings = strings.Split("自摸| zimo |杠上开花| gangshanghua |杠上花| gangshanghua |杠上炮| gangshangpao |抢杠胡| qiangganghu |抢杠| qiangganghu |"+
	"海底捞月| haidilaoyue |海底捞| haidilaoyue |海底炮| haidipao |天胡| tianhu |地胡| dihu |定缺=| void=|定缺| void=|缺=| void=|缺| void=|胡| +|"+
	"万|m|萬|m|筒|p|饼|p|餅|p|条|s|條|s|索|s|一|1|二|2|三|3|四|4|五|5|六|6|七|7|八|8|九|9|【|[|】|]|,| |、| |。| ", "|")

// parse reads a hand in the notation, and also in Chinese, upper case or full-width characters.
// The position of an error counts the characters that were typed.
func parse(typed string) (*notation.Hand, error) {
	if len(typed) > notation.MaxLength {
		return notation.Parse(typed)
	}
	var narrow []rune
	for _, c := range typed {
		if s := value.Narrow(string(c)); s == "" || c == '\ufeff' {
			c = ' '
		} else if c == '“' || c == '”' {
			c = '"'
		} else {
			c, _ = utf8.DecodeRuneInString(s)
		}
		narrow = append(narrow, c)
	}
	var text strings.Builder
	var columns []int // for each character of text, its column in typed
	for at, depth := 0, 0; at < len(narrow); {
		c := narrow[at]
		out, n := string(c), 1
		switch {
		case c == '{':
			depth++
		case c == '}':
			depth--
		case depth == 0: // outside the JSON options, which are case-sensitive
			out, n = respell(narrow[at:])
		}
		text.WriteString(out)
		for range out {
			columns = append(columns, at+1)
		}
		at += n
	}
	hand, err := notation.Parse(text.String())
	if wrong, ok := errors.AsType[*notation.SyntaxError](err); ok {
		wrong.Position = append(columns, len(narrow)+1)[wrong.Position-1]
	}
	return hand, err
}

// respell returns the notation for the start of typed, and how many characters it stands for.
func respell(typed []rune) (string, int) {
	start := string(typed[:min(len(typed), 4)])
	for i := 0; i < len(spellings); i += 2 {
		if strings.HasPrefix(start, spellings[i]) {
			return spellings[i+1], utf8.RuneCountInString(spellings[i])
		}
	}
	return string(unicode.ToLower(typed[0])), 1
}
