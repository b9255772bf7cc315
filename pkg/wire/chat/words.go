package chat

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/rivo/uniseg"
	"go.mau.fi/util/confusable"
	"golang.org/x/text/unicode/norm"

	"teahouse/pkg/base/textfile"
)

// Limits of a blocklist.
const (
	maxWords    = 100_000
	maxLetter   = 64 // letters per entry
	maxWarnings = 20
)

// Words is an immutable chat blocklist. A nil *Words hides nothing.
//
// It matches with an Aho-Corasick automaton, in time independent of the number of entries. The available libraries work on
// bytes with full transition tables, which take 68 MiB for 20,000 Chinese words, so it is implemented here.
type Words struct {
	next map[edge]int32 // trie of the entries; node 0 is the root
	node []node

	// symbols has the entries with emoji, or is nil. They need their own pass, because other entries are matched with emoji skipped.
	symbols  *Words
	warnings []error
}

type edge struct {
	from int32
	r    rune
}

type node struct {
	fail   int32  // node of the longest proper suffix that is a prefix of an entry
	ends   int32  // node of the longest proper suffix that is an entry; 0 = none
	length int16  // letters in the entry that ends here, if any
	inside bool   // the entry also matches within longer words
	whole  bool   // an entry ends here
	spaces uint64 // a bit for each letter of the entry that is preceded by a space
}

// Parse reads a list with one word or phrase on each line, or several words separated by commas. A # starts a comment.
// An entry in an alphabetic script matches only whole words, unless it starts or ends with *. An entry in Chinese, Japanese,
// Korean or Thai matches anywhere.
// An entry that cannot be matched is skipped, see Warnings, unless the list has no other.
func Parse(r io.Reader) (*Words, error) {
	text, err := textfile.ReadAll("", r, maxList)
	if err != nil {
		return nil, err
	}
	w, symbols := newWords(), newWords()
	warned := 0
	warn := func(line int, text string) {
		if warned++; warned <= maxWarnings {
			w.warnings = append(w.warnings, textfile.Errorf("", line, "%s", text))
		}
	}
	list, err := readList(string(text), warn)
	if err != nil {
		return nil, err
	}
	rule := fmt.Sprintf("an entry must have 1 to %d letters, digits or emoji", maxLetter)
	for _, word := range list {
		into, letters := w, fold(word.text, false)
		if len(letters) == 0 || strings.ContainsFunc(word.text, pictograph) {
			into, letters = symbols, fold(word.text, true)
		}
		if len(letters) == 0 || len(letters) > maxLetter {
			warn(word.line, "skipped: "+rule)
			continue
		}
		into.add(letters, strings.HasPrefix(word.text, "*") || strings.HasSuffix(word.text, "*"))
	}
	if len(list) > 0 && len(w.next)+len(symbols.next) == 0 {
		return nil, textfile.Errorf("", list[0].line, "%s", rule)
	}
	if warned > maxWarnings {
		w.warnings = append(w.warnings, fmt.Errorf("%d more warnings are not shown", warned-maxWarnings))
	}
	w.link()
	if len(symbols.next) > 0 {
		symbols.link()
		w.symbols = symbols
	}
	return w, nil
}

func newWords() *Words { return &Words{next: make(map[edge]int32), node: make([]node, 1)} }

// Warnings describes the lines that Parse skipped or found ambiguous.
func (w *Words) Warnings() []error {
	if w == nil {
		return nil
	}
	return slices.Clone(w.warnings)
}

func (w *Words) add(letters []letter, inside bool) {
	at := int32(0)
	for _, l := range letters {
		to, ok := w.next[edge{at, l.r}]
		if !ok {
			to = int32(len(w.node))
			w.node = append(w.node, node{})
			w.next[edge{at, l.r}] = to
		}
		at = to
	}
	n := &w.node[at]
	n.length = int16(len(letters))
	n.inside, n.whole = n.inside || inside, true
	for i, l := range letters {
		if l.spaced {
			n.spaces |= 1 << i
		}
	}
}

// link sets each node's fail and ends, breadth first.
func (w *Words) link() {
	children := make([][]edge, len(w.node))
	for e := range w.next {
		children[e.from] = append(children[e.from], e)
	}
	queue := []int32{0}
	for len(queue) > 0 {
		at := queue[0]
		queue = queue[1:]
		for _, e := range children[at] {
			to := w.next[e]
			if at != 0 {
				w.node[to].fail = w.step(w.node[at].fail, e.r)
			}
			if f := w.node[to].fail; w.node[f].whole {
				w.node[to].ends = f
			} else {
				w.node[to].ends = w.node[f].ends
			}
			queue = append(queue, to)
		}
	}
}

// step returns the automaton's next node for the letter r.
func (w *Words) step(at int32, r rune) int32 {
	for {
		if to, ok := w.next[edge{at, r}]; ok {
			return to
		}
		if at == 0 {
			return 0
		}
		at = w.node[at].fail
	}
}

// mark sets hidden for the bytes of each match, and reports whether there was one.
func (w *Words) mark(letters []letter, hidden []bool) (found bool) {
	at := int32(0)
	for i, l := range letters {
		at = w.step(at, l.r)
		end := at
		if !w.node[end].whole {
			end = w.node[end].ends
		}
		for ; end != 0; end = w.node[end].ends {
			from := i + 1 - int(w.node[end].length)
			if !fits(letters, from, i+1, w.node[end]) {
				continue
			}
			found = true
			for j := letters[from].at; j <= l.at; j++ {
				hidden[j] = true
			}
		}
	}
	return found
}

// Hide replaces each character of a hidden word with a star.
func (w *Words) Hide(text string) string {
	if w == nil || len(w.next) == 0 && w.symbols == nil {
		return text
	}
	hidden := make([]bool, len(text)) // indexed by byte offset in text
	found := w.mark(fold(text, false), hidden)
	if w.symbols != nil {
		found = w.symbols.mark(fold(text, true), hidden) || found
	}
	if !found {
		return text
	}
	var b strings.Builder
	clusters := uniseg.NewGraphemes(text)
	for clusters.Next() {
		from, to := clusters.Positions()
		if cluster := clusters.Str(); cluster != " " && slices.Contains(hidden[from:to], true) {
			b.WriteByte('*')
		} else {
			b.WriteString(cluster)
		}
	}
	return b.String()
}

// letter is a normalized character with its position in the original text.
type letter struct {
	r         rune
	at        int  // byte offset of the original character
	connected bool // there is nothing between it and the letter before
	spaced    bool // a space separates it from the letter before
	alphabet  bool // its script puts spaces between words
}

// fits reports whether letters[from:to] reads as the word, rather than as parts of other words.
func fits(letters []letter, from, to int, word node) bool {
	if !word.inside {
		if from > 0 && letters[from].connected && letters[from].alphabet && letters[from-1].alphabet {
			return false
		}
		if to < len(letters) && letters[to].connected && letters[to].alphabet && letters[to-1].alphabet {
			return false
		}
	}
	// A match may span spaces only where the entry has them, or if it is spelled letter by letter. "The pen is mine" is harmless.
	spaces, listed := 0, true
	for i := from + 1; i < to; i++ {
		if letters[i].spaced && letters[i].alphabet && letters[i-1].alphabet {
			spaces++
			listed = listed && word.spaces&(1<<(i-from)) != 0
		}
	}
	return listed || spaces == to-from-1
}

// pictograph reports whether r is in the emoji blocks, which covers emoji that are newer than Go's tables.
func pictograph(r rune) bool { return r >= 0x1f000 && r <= 0x1faff }

// symbol reports whether r is an emoji or a similar sign. Skin tones are not, so an entry matches them all.
func symbol(r rune) bool {
	return r >= utf8.RuneSelf && !unicode.Is(unicode.Sk, r) && (unicode.IsSymbol(r) || pictograph(r))
}

// fold returns the letters and digits of a text, with look-alikes made equal, and optionally its symbols.
func fold(text string, symbols bool) []letter {
	letters := make([]letter, 0, len(text))
	connected, spaced := false, false
	for at, r := range text {
		plain := lookalike(r)
		if r == '!' || r == '|' { // a letter only between letters; otherwise punctuation
			if next, _ := utf8.DecodeRuneInString(text[at+1:]); !connected || !unicode.IsLetter(next) {
				plain = ""
			}
		}
		if symbols && plain == "" && symbol(r) {
			// A flag is a pair of regional indicators. Negating the second prevents a match across two flags.
			if connected && unicode.Is(unicode.Regional_Indicator, r) && unicode.Is(unicode.Regional_Indicator, letters[len(letters)-1].r) {
				r = -r
			}
			letters = append(letters, letter{r: r, at: at})
			connected, spaced = true, false
			continue
		}
		if plain == "" {
			if !unicode.Is(unicode.M, r) { // accents do not separate letters
				connected, spaced = false, spaced || unicode.IsSpace(r)
			}
			continue
		}
		for _, p := range plain {
			letters = append(letters, letter{
				r: p, at: at, connected: connected, spaced: spaced,
				alphabet: !unicode.In(p, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul, unicode.Thai),
			})
			connected, spaced = true, false
		}
	}
	return letters
}

// signs maps characters that are commonly substituted for letters.
var signs = map[rune]string{
	'0': "o", '1': "l", '3': "e", '4': "a", '5': "s", '7': "t", '@': "a", '$': "s", '!': "l", '|': "l", 'i': "l", 'I': "l", 'ı': "l",
}

// lookalike returns the letters that r stands for, or "". It removes accents, width and case, and maps a letter of another
// script to the Latin letter that it resembles.
func lookalike(r rune) string {
	if plain, ok := signs[r]; ok {
		return plain
	}
	if r < utf8.RuneSelf {
		if !unicode.IsLetter(r) && !unicode.IsDigit(r) {
			return ""
		}
		return string(unicode.ToLower(r))
	}
	var b strings.Builder
	for _, p := range norm.NFKD.String(string(r)) {
		if !unicode.IsLetter(p) && !unicode.IsNumber(p) {
			continue
		}
		if p >= utf8.RuneSelf && !unicode.Is(unicode.Han, p) {
			p = unicode.ToLower(p) // lower the case first, because capitals have different look-alikes
			if like := confusable.Skeleton(string(p)); len(like) == 1 {
				p = rune(like[0])
			}
		}
		if plain, ok := signs[p]; ok {
			b.WriteString(plain)
			continue
		}
		b.WriteRune(unicode.ToLower(p))
	}
	return b.String()
}
