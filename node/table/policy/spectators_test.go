package policy

import (
	"testing"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
)

func TestPrivateUnlessOpened(t *testing.T) {
	admits := &linkpb.Timers{Spectators: new(true)}
	for name, c := range map[string]struct {
		spec   *linkpb.CreateTable
		closed bool
	}{
		"a queue":                        {&linkpb.CreateTable{Queue: "standard"}, false},
		"a room":                         {&linkpb.CreateTable{Queue: PrivateQueue}, true},
		"an opened room":                 {&linkpb.CreateTable{Queue: PrivateQueue, WatchS: 1}, false},
		"a room that forbids them":       {&linkpb.CreateTable{Queue: PrivateQueue, WatchS: 1, Unwatched: true}, true},
		"a rematch of a watchable queue": {&linkpb.CreateTable{Queue: PrivateQueue, Timers: admits}, true},
		"a rated challenge":              {&linkpb.CreateTable{Queue: "days", Challenge: true, Timers: admits}, true},
		"an opened rated challenge":      {&linkpb.CreateTable{Queue: "days", Challenge: true, WatchS: 1}, false},
		"a backend":                      {&linkpb.CreateTable{Queue: PrivateQueue, Key: "k"}, true},
		"a backend that opens it":        {&linkpb.CreateTable{Queue: PrivateQueue, Key: "k", Timers: admits}, false},
	} {
		for _, level := range []uint32{versions.Balancing.Level(), versions.Custody.Level()} {
			timing := &tablepb.Timing{Clock: &tablepb.Clock{}}
			Resolve(timing, Game{}, c.spec, level)
			if timing.Unwatched != c.closed {
				t.Errorf("%s at level %d: unwatched is %t", name, level, timing.Unwatched)
			}
		}
	}
}
