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

// An unfit member counts towards five voters only while it hosts a replica and has not failed.
func TestVotersOfUnfitMembers(t *testing.T) {
	for _, test := range []struct {
		hosts, failed bool
		want          int
	}{{true, false, 5}, {true, true, 3}, {false, false, 3}} {
		c := Cluster{Members: []Member{{Name: "unfit", Failed: test.failed}}}
		for i := range 6 {
			c.Members = append(c.Members, Member{Name: fmt.Sprint(i), Fit: true})
		}
		if test.hosts {
			c.Voters = []string{"unfit"}
		}
		if got := newPlanner(c).votes(); got != test.want {
			t.Errorf("%+v: %d voters", test, got)
		}
	}
}
