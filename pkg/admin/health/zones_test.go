package health

import (
	"fmt"
	"strings"
	"testing"

	"teahouse/pkg/cluster/link/linkpb"
)

// inZones returns members with a letter for each one's zone, or "-" for none.
func inZones(zones string) *linkpb.Members {
	list := new(linkpb.Members)
	for i, zone := range zones {
		list.Members = append(list.Members, &linkpb.Member{Name: fmt.Sprint("node-", i+1), Zone: strings.Trim(string(zone), "-")})
	}
	return list
}

// The first node leaves. The warning before that and the problem afterwards agree.
func TestWhichNodeAZoneNeeds(t *testing.T) {
	for zones, needed := range map[string]bool{
		"caab": true, "baaa": true, "caa-": true, "cab": true,
		"aabc": false, "dabc": false, "aaaa": false, "bbaa": false, "----": false, "a---": false, "-aab": false, "ca--": false, "a--": false,
	} {
		list := inZones(zones)
		risk := ZoneRisk(list, "node-1")
		if lost := LostZones(list); lost != "" {
			t.Errorf("%s, before any stop: %s", zones, lost)
		}
		list.Evicted, list.Members = []*linkpb.Eviction{{Name: "node-1", Zone: list.Members[0].Zone}}, list.Members[1:]
		for _, text := range []string{risk, LostZones(list)} {
			names := strings.Contains(text, "zone "+zones[:1]) && strings.Contains(text, "node-1")
			if names != needed || !needed && text != "" {
				t.Errorf("%s: %q", zones, text)
			}
		}
	}
}

func TestLeavingNodeKeepsNoZone(t *testing.T) {
	for _, other := range []*linkpb.Member{{Zone: "c", Draining: true}, {Zone: "c", Stopped: true}} {
		list := inZones("caab")
		list.Members = append(list.Members, other)
		if ZoneRisk(list, "node-1") == "" {
			t.Errorf("node-1 may leave beside %v", other)
		}
	}
}
