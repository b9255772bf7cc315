package placement

import (
	"fmt"
	"strings"
	"testing"
)

// Five voters must not put a majority into one zone if three would not.
func TestVotersSurviveAZone(t *testing.T) {
	for zones, want := range map[string]int{"aaabbcc": 5, "aaaabbc": 5, "aaaaabc": 3, "aaaaaaa": 5, "aaaabbb": 5, "-------": 5, "aaaa---": 5, "aaaaa--": 3} {
		var c Cluster
		for i, zone := range zones {
			c.Members = append(c.Members, Member{Name: fmt.Sprint(i), Zone: strings.Trim(string(zone), "-"), Fit: true})
		}
		if got := newPlanner(c).votes(); got != want {
			t.Errorf("%s: %d voters, want %d", zones, got, want)
		}
	}
}
