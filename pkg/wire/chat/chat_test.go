package chat

import (
	"strings"
	"testing"
	"unicode"

	"github.com/rivo/uniseg"
	"golang.org/x/text/unicode/norm"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func TestClean(t *testing.T) {
	for _, c := range []struct{ name, in, want string }{
		{"plain", "Anybody for tea? 有人喝茶吗？", "Anybody for tea? 有人喝茶吗？"},
		{"spaces", "  a \t\r\n b\u2028c\u00a0\u3000d ", "a b c d"},
		{"colour", "\x1b[31mred\x1b[0m", "red"},
		{"title of a terminal", "\x1b]0;owned\x07hi", "hi"},
		{"a sequence in another one", "\x1b[\x1b[31m1mx", "1mx"},
		{"eight-bit control", "\u009b31mx", "31mx"},
		{"bell, backspace, delete", "a\x07\b\x7fb", "ab"},
		{"override", "user\u202egnp.exe", "usergnp.exe"},
		{"isolates", "\u2066a\u2067b\u2068c\u2069", "abc"},
		{"marks of direction", "\u200ea\u200f\u061cb", "ab"},
		{"invisible", "a\u200b\u2060\ufeff\u00ad\u034fb", "ab"},
		{"fillers", "a\u3164\uffa0\u115fb", "ab"},
		{"tags", "a\U000e0041\U000e0042", "a"},
		{"private use", "a\ue000", "a"},
		{"form C", "e\u0301", "é"},
		{"a tower", "h" + strings.Repeat("\u0300\u0316\u0330\u033c", 20) + "i", "h\u0316\u0330i"},
		{"a tower of one sign", "ก" + strings.Repeat("็", 30), "ก็"},
		{"a mark without a letter", "\u0301a", "a"},
		{"Vietnamese", "Tiếng Việt", "Tiếng Việt"},
		{"Thai", "ที่นี่", "ที่นี่"},
		{"Hindi", "क्षत्रिय", "क्षत्रिय"},
		{"Burmese", "ကြွေး", "ကြွေး"},
		{"Persian", "می\u200cخواهم", "می\u200cخواهم"},
		{"a family", "👨\u200d👩\u200d👧", "👨\u200d👩\u200d👧"},
		{"a heart", "❤\ufe0f", "❤\ufe0f"},
		{"a joiner that joins nothing", "a\u200db\u200d", "ab"},
		{"broken bytes", "a\xff\xc0b", "ab"},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got, err := Clean(c.in); err != nil || got != c.want {
				t.Errorf("Clean(%+q) = %+q, %v; want %+q", c.in, got, err, c.want)
			}
		})
	}
}

func TestLength(t *testing.T) {
	family := "👨\u200d👩\u200d👧"
	for _, c := range []struct {
		name, in string
		ok       bool
	}{
		{"as long as may be", strings.Repeat("茶", MaxText), true},
		{"too long", strings.Repeat("茶", MaxText+1), false},
		{"people count what they see", strings.Repeat(family, MaxText/2), true},
		{"one character without an end", "👨" + strings.Repeat("\u200d👩", maxPoints), false},
		{"nothing", "", false},
		{"nothing that is seen", " \u200b\u3164\u202e\x1b[31m", false},
		{"a megabyte", strings.Repeat("\u200b", 1<<20), false},
	} {
		if _, err := Clean(c.in); (err == nil) != c.ok || err != nil && game.CodeOf(err, 0) != wirepb.Code_BAD_REQUEST {
			t.Errorf("%s: %v", c.name, err)
		}
	}
}

const list = `# what nobody is to read
darn
*heck
rascal
go to bed
傻瓜
чёрт
64
`

func words(t testing.TB) *Words {
	w, err := Parse(strings.NewReader(list))
	if err != nil {
		t.Fatal(err)
	}
	return w
}

func TestHide(t *testing.T) {
	w := words(t)
	for in, want := range map[string]string{
		"Darn!":                  "****!",
		"darn, you rascal":       "****, you ******",
		"ＤＡＲＮ it":                "**** it",
		"d4rn dаrn dárn":         "**** **** ****", // the second has a Cyrillic a
		"d a r n":                "* * * *",
		"d.a-r_n":                "*******",
		"da.rn":                  "*****",
		"darning a sock":         "darning a sock",
		"the dar nation":         "the dar nation",
		"quad arn":               "quad arn",
		"da rn":                  "da rn", // a known limitation: matching across spaces would also mask "the pen is mine"
		"oh go to bed":           "oh ** ** ***",
		"goto bed":               "**** ***",
		"got o bed":              "got o bed",
		"checkered":              "c****ered",
		"rasca|":                 "rasca|",
		"rasc@l r@sc@l":          "****** ******",
		"你这个傻瓜蛋":                 "你这个**蛋",
		"你这个傻 瓜":                 "你这个* *",
		"傻👏瓜":                    "***",
		"ЧЁРТ возьми":            "**** возьми",
		"64, 164":                "**, 164",
		"nothing of the kind 茶馆": "nothing of the kind 茶馆",
	} {
		if got := w.Hide(in); got != want {
			t.Errorf("Hide(%q) = %q, want %q", in, got, want)
		}
	}
	if got := (*Words)(nil).Hide("darn"); got != "darn" {
		t.Errorf("without a list: %q", got)
	}
}

// A blocklist entry is found even inside a failed match of a longer entry.
func TestWordsInWords(t *testing.T) {
	w, err := Parse(strings.NewReader("abcd*\nbc*\nbcde\n笨蛋\n大笨蛋糕"))
	if err != nil {
		t.Fatal(err)
	}
	for in, want := range map[string]string{"xabcx": "xa**x", "abcde": "****e", "大笨蛋": "大**", "大笨蛋糕": "****"} {
		if got := w.Hide(in); got != want {
			t.Errorf("Hide(%q) = %q, want %q", in, got, want)
		}
	}
}

func TestParseRefuses(t *testing.T) {
	for _, bad := range []string{"...", strings.Repeat("x", maxLetter+1), strings.Repeat("a\n", maxWords+1)} {
		if _, err := Parse(strings.NewReader(bad)); err == nil {
			t.Errorf("%.20q… is a list of words", bad)
		}
	}
}

func TestLine(t *testing.T) {
	w := words(t)
	if l, err := w.Line(" darn\n", 0); err != nil || l.Text != "****" {
		t.Errorf("%v, %v", l, err)
	}
	for number := range wirepb.ChatLine_Emote_name {
		e := wirepb.ChatLine_Emote(number)
		l, err := w.Line("", e)
		if e == 0 {
			if err == nil {
				t.Error("nothing is a line")
			}
			continue
		}
		if err != nil || l.Emote != e || Seal(e) == "" {
			t.Errorf("%v: %v, %v, seal %q", e, l, err, Seal(e))
		}
		if _, err := w.Line("and a text", e); err == nil {
			t.Errorf("%v with a text is a line", e)
		}
	}
	for _, e := range []wirepb.ChatLine_Emote{-1, 99} {
		if _, err := w.Line("", e); err == nil {
			t.Errorf("emote %d is known", e)
		}
	}
}

func FuzzClean(f *testing.F) {
	for _, s := range []string{"a\u202eb", "\x1b[31mx", "e\u0301\u0301\u0301", "👨\u200d👩", "ก็็็", "می\u200cخ", "\u1100\u1160\u11a8", "a\u0316\u034f\u0300"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, in string) {
		out, err := Clean(in)
		if err != nil {
			return
		}
		if again, err := Clean(out); err != nil || again != out {
			t.Fatalf("Clean(%+q) = %+q, and that is %+q, %v", in, out, again, err)
		}
		if !norm.NFC.IsNormalString(out) || uniseg.GraphemeClusterCount(out) > MaxText || strings.TrimSpace(out) != out {
			t.Fatalf("Clean(%+q) = %+q", in, out)
		}
		for _, r := range out {
			if unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r) || !unicode.IsGraphic(r) && r != '\u200d' && r != '\u200c' {
				t.Fatalf("Clean(%+q) has %U", in, r)
			}
		}
	})
}

func FuzzHide(f *testing.F) {
	for _, s := range []string{"d a r n", "傻👏瓜", "ﬁ!|darn", "checkheck"} {
		f.Add(s)
	}
	w := words(f)
	f.Fuzz(func(t *testing.T, in string) {
		text, err := Clean(in)
		if err != nil {
			return
		}
		out := w.Hide(text)
		if uniseg.GraphemeClusterCount(out) > uniseg.GraphemeClusterCount(text) {
			t.Fatalf("Hide(%+q) = %+q is longer", text, out)
		}
		if strings.Contains(out, "傻瓜") || strings.Contains(out, "heck") {
			t.Fatalf("Hide(%+q) = %+q", text, out)
		}
	})
}

func BenchmarkHide(b *testing.B) {
	w := words(b)
	text := strings.Repeat("Anybody for tea? 有人喝茶吗？ ", 7)
	for b.Loop() {
		w.Hide(text)
	}
}
