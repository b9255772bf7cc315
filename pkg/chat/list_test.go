package chat

import (
	"os"
	"strings"
	"testing"

	"teahouse/pkg/textfile/textfiletest"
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

func FuzzList(f *testing.F) {
	f.Add("傻瓜, idiot # rude\n*fool\t1\n")
	f.Fuzz(func(t *testing.T, text string) {
		list, _ := readList(text)
		for _, word := range list {
			if word.text == "" || strings.ContainsAny(word.text, ",\t\n") {
				t.Errorf("%q gives the word %q", text, word.text)
			}
		}
	})
}
