package tablegame

import (
	"fmt"
	"strings"
	"testing"
)

func TestRoomsDoNotKeepTheUsualRulesOut(t *testing.T) {
	var sets ruleSets
	for base := 1; base <= 3*maxRuleSets; base++ {
		for range 2 { // first parsed, then from the cache
			if r, err := sets.of(fmt.Appendf(nil, `{"base":%d}`, base)); err != nil || r.Base != base || len(sets.kept) > maxRuleSets {
				t.Fatalf("base %d: got %d, %v; %d are kept", base, r.Base, err, len(sets.kept))
			}
		}
	}
	usual, long := "{}", "{"+strings.Repeat(" ", maxRuleText)+"}"
	for text, want := range map[string]bool{usual: true, long: false} {
		_, err := sets.of([]byte(text))
		if _, kept := sets.kept[text]; err != nil || kept != want {
			t.Errorf("a text of %d bytes: kept %t, %v", len(text), kept, err)
		}
	}
}
