package dbmonitor

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link/linkpb"
)

func TestDepartedPeersAreForgotten(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := &Monitor{sightings: make(map[string]sighting)}
		for i := range 20 {
			time.Sleep(sightingKept * 2 / 5)
			m.sight(service.Call[linkpb.Beacon]{From: fmt.Sprint("node-", i), Body: new(linkpb.Beacon)}, 0, false)
		}
		if len(m.sightings) != 3 {
			t.Errorf("%d peers are remembered, want those of the last hour", len(m.sightings))
		}
	})
}
