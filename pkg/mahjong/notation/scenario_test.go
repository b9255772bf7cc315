package notation_test

import (
	"strings"
	"testing"

	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/notation"
)

const dealt = "0 11m99m11p99p4m7m56p2p8m\n1 46m222p333p88p678m\n2 46m777p444p55p678m\n3 22m33m99m11p99p66p8m\n"

func TestScenarioMistakes(t *testing.T) {
	for line, says := range map[string]string{
		"dealer 4":  "line 5: want a seat",
		"dealer":    "line 5: want a seat",
		"dealer 1":  "seat 0 has 14 tiles, want 13",
		"void ssxs": "want m, p or s",
		"wall 9m":   "five tiles 9m",
		"last 12":   "without a suit",
		"wall 0m":   "neither a rank nor a suit",
		"draws 1s":  `no line begins with "draws"`,
	} {
		if _, err := notation.ParseScenario(dealt + line); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("%q: %v, want %q", line, err, says)
		}
	}
}

// FuzzScenario checks that the engine accepts the rules and deal of every scenario that parses.
func FuzzScenario(f *testing.F) {
	f.Add(dealt + "void mpss\nwall 5m1s\nlast 55m\n> 0 swap 119m, end\n")
	f.Fuzz(func(t *testing.T, text string) {
		if s, err := notation.ParseScenario(text); err == nil {
			if _, err := mahjong.New(s.Rules, s.Deal); err != nil {
				t.Fatal(err)
			}
		}
	})
}
