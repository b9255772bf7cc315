package chaos

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"teahouse/deploy/systest/netlab"
)

func TestPlansOfTheProgram(t *testing.T) {
	if len(Plans()) == 0 {
		t.Fatal("there are none")
	}
	for _, name := range Plans() {
		if p, err := Open(name); err != nil || p.About == "" {
			t.Errorf("%s: %q, %v", name, p.About, err)
		} else if last := p.Steps[len(p.Steps)-1]; last.Action != "mend" {
			t.Errorf("%s ends with %q: nobody sees whether play goes on", name, last.Text)
		}
	}
}

func TestParse(t *testing.T) {
	p, err := Parse("# About\n# this.\n1s line a,b * loss=0.5 delay=10ms reject # here\n\n2s kill a\n2s mend\n")
	want := Plan{About: "About this.", Steps: []Step{
		{At: time.Second, Text: "line a,b * loss=0.5 delay=10ms reject", Action: "line", From: []string{"a", "b"}, To: []string{""},
			Line: netlab.Line{Loss: 0.5, Delay: 10 * time.Millisecond, Answer: netlab.Reject}},
		{At: 2 * time.Second, Text: "kill a", Action: "kill", From: []string{"a"}},
		{At: 2 * time.Second, Text: "mend", Action: "mend"},
	}}
	if err != nil || !reflect.DeepEqual(p, want) {
		t.Errorf("%+v, %v", p, err)
	}
	for text, says := range map[string]string{
		"":                            "no steps",
		"now mend":                    "expected the time",
		"-1s mend":                    "expected the time",
		"1s":                          "no action",
		"1s explode":                  "expected line",
		"1s kill":                     "takes 1 names",
		"1s disk-stall a":             "disk-stall:2s",
		"1s kill a b":                 "takes 1 names",
		"1s line a":                   "takes 2 names",
		"1s mend a":                   "takes 0 names",
		"1s line a b loss=2":          "from 0 to 1",
		"1s line a b loss=NaN":        "not a number",
		"1s line a b delay=-1s":       "must not be negative",
		"1s line a b rate=0":          "above zero",
		"1s line a b gone":            "expected loss=",
		"# comment\n2s mend\n1s mend": "line 3: 1s is earlier",
	} {
		if _, err := Parse(text); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("%q: %v, want %q", text, err, says)
		}
	}
}
