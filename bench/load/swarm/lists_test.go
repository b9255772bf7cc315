package swarm

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestParseStages(t *testing.T) {
	got, err := ParseStages(" 1m:500, 1m30s : 500,0s:3000,2m:0\r\n")
	if want := []Stage{{time.Minute, 500}, {90 * time.Second, 500}, {0, 3000}, {2 * time.Minute, 0}}; err != nil || !slices.Equal(got, want) {
		t.Errorf("%v, %v", got, err)
	}
	for text, want := range map[string]string{
		"": "stage 1 is empty", "1m:5,": "stage 2 is empty", "1m": "no colon", "60:5": `"60" is not a duration`, "500:1m": "not a duration",
		"-1s:5": "not a duration", "1m:-5": "not a whole number", "1m:1.5": "not a whole number", "1m:3,000": `stage 2, "000"`,
		"1m:5 2m:6": "not a whole number", "1m:9999999": "not a whole number", "1m:0": "no stage has", "0s:5": "no stage has",
		"1m:5，2m:6": `"，" is neither`, strings.Repeat("1s:1,", 100) + "1s:1": "more than 100",
	} {
		if _, err := ParseStages(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", text, err, want)
		}
	}
}

func TestParseMix(t *testing.T) {
	got, err := ParseMix("bench/xuezhan:3, eu:west : 0.5")
	if err != nil || !slices.Equal(got, []Share{{"bench/xuezhan", 3}, {"eu:west", 0.5}}) {
		t.Errorf("%v, %v", got, err)
	}
	for text, want := range map[string]string{
		"a": "no colon", ":1": "no queue", "a:0": "above 0", "a:NaN": "above 0", "a:Inf": "above 0", "a:70%": "not a number", "a:1,a:2": "twice",
	} {
		if _, err := ParseMix(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", text, err, want)
		}
	}
}

func FuzzLists(f *testing.F) {
	f.Add("1m:500,5m:500,30s:3000,2m:0")
	f.Add("bench/xuezhan:3,quiz:0.5")
	f.Fuzz(func(t *testing.T, text string) {
		if stages, err := ParseStages(text); err == nil {
			var entries []string
			for _, s := range stages {
				entries = append(entries, fmt.Sprintf("%v:%d", s.Length, s.Players))
			}
			again, err := ParseStages(strings.Join(entries, ","))
			if length, peak := span(stages); err != nil || !slices.Equal(again, stages) || length <= 0 || peak <= 0 {
				t.Errorf("%v reads back as %v, %v", stages, again, err)
			}
		}
		mix, _ := ParseMix(text)
		if slices.ContainsFunc(mix, func(s Share) bool { return s.Queue == "" || !(s.Weight > 0) }) {
			t.Errorf("accepted %v", mix)
		}
	})
}
