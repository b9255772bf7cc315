package chat

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"teahouse/pkg/base/textfile/textfiletest"
)

const rude, polite = "傻瓜 and 笨蛋, idiot, 1 rude", "** and **, *****, 1 rude"

func TestListEncodings(t *testing.T) {
	textfiletest.Check(t, "# rude\n傻瓜\n笨蛋\nidiot\n", polite, func(path string) (string, error) {
		raw, _ := os.ReadFile(path)
		w, err := Parse(strings.NewReader(string(raw)))
		return w.Hide(rude), err
	})
}

func TestListLayouts(t *testing.T) {
	for _, list := range []string{
		"傻瓜 # rude\n笨蛋#rude\nidiot // rude", "傻瓜，笨蛋、idiot", "傻瓜, 笨蛋;\nidiot,\n,,", "傻瓜\t1\n笨蛋\t2\t0.5\nidiot   3", `"傻瓜","笨蛋","idiot"`,
		"＃ rude\n傻 瓜\n笨蛋\nidiot\nf#ck\ncatch 22\n250", "傻瓜\n笨蛋\nidiot\nsh|t\nhttp://spam.example",
	} {
		if w, err := Parse(strings.NewReader(list)); err != nil || w.Hide(rude) != polite {
			t.Errorf("%q: %q, %v", list, w.Hide(rude), err)
		}
	}
	for list, want := range map[string]string{
		"a\n傻瓜\trude": "line 2", "1\t傻瓜": "line 1", "傻瓜,1": "line 1", "# c\n傻瓜,rude\nidiot,rude": "line 2", "idiot 3\nfool 2": "line 1",
		"idiot|insult\nfool|insult": "line 1", "idiot=***\nfool=***": "line 1", "idiot: mild\nfool (old)": "line 1", "1. idiot\n2. fool": "line 1",
		"傻瓜 笨蛋": "line 1", "傻瓜 3 n": "line 1", "shut up, idiot": "line 1", "a\n\xc9\xb5\xb9\xcf": "line 2: the text is not valid UTF-8",
	} {
		if _, err := Parse(strings.NewReader(list)); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%q: %v, want %q", list, err, want)
		}
	}
}

func TestPublishedListShapes(t *testing.T) {
	const plain = "idiot\nfool\ndolt\noaf\nlout\n"
	for _, c := range []struct{ list, text, want, warning string }{
		{"🖕", "a🖕b 🖕🏽 👍🏽", "a*b * 👍🏽", ""},
		{plain + "🖕", "id🖕iot fo👍ol", "****** *****", ""},
		{"☠️\n👉👌", "☠ ☠️ 👉 👌, 👌", "* * * *, 👌", ""},
		{"eat 💩", "eat rice, EAT 💩", "eat rice, *** *", ""},
		{"🇺🇸", "🇦🇺🇸🇪 🇦🇺🇺🇸", "🇦🇺🇸🇪 🇦🇺*", ""},
		{"idiot\ngo away, for good", "for good: go away for good", "for good: ** **** *** ****", "line 2: read as one phrase"},
		{`"well, well"`, "well? no. well, well", "well? no. ***** ****", ""},
		{`"shut up","go away"`, "go away", "** ****", ""},
		{"oaf, shut up, dolt, 69, go away", "shut up 69 go", "**** ** ** go", ""},
		{plain + "shut  up", "up, shut up", "up, **** **", "line 6: read as one phrase"},
		{plain + "1,000 curses", "1 or 1,000 curses", "1 or ***** ******", "line 6: read as one phrase"},
		{plain + "twit, twerp", "twit", "****", "line 6: read as several"},
		{"-----\nidiot", "----- idiot", "----- *****", "line 1: skipped"},
		{"idiot\n" + strings.Repeat("x", maxLetter+1), "idiot", "*****", "line 2: skipped"},
		{"idiot" + strings.Repeat("\n?", maxWarnings+3), "idiot?", "*****?", "3 more"},
	} {
		w, err := Parse(strings.NewReader(c.list))
		if got := w.Warnings(); err != nil || w.Hide(c.text) != c.want || (len(got) == 0) != (c.warning == "") || !strings.Contains(fmt.Sprint(got), c.warning) {
			t.Errorf("%q: %q, %v, %v", c.list, w.Hide(c.text), got, err)
		}
	}
}

func FuzzList(f *testing.F) {
	f.Add("傻瓜, idiot # rude\n*fool\t1\n\"a, b\"\n🇺🇸🖕")
	f.Fuzz(func(t *testing.T, text string) {
		list, _ := readList(text, func(int, string) {})
		for _, word := range list {
			if word.text == "" || strings.Contains(word.text, "\n") {
				t.Errorf("%q gives the word %q", text, word.text)
			}
		}
		if w, _ := Parse(strings.NewReader(text)); len(w.Hide(text)) > len(text) {
			t.Errorf("%q grows when it is hidden", text)
		}
	})
}
