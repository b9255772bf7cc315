package witness

import (
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// coordinator is a fake that counts how often each match is reported.
type coordinator struct {
	generation uint64
	failAt     int // number of the call that fails, counted from 1
	calls      int
	reported   map[uint64]int
}

func (c *coordinator) call(req *linkpb.Request, _ wirepb.Scope, done func(*linkpb.Response)) {
	report := new(linkpb.ReportMatches)
	c.calls++
	if c.calls == c.failAt || proto.Unmarshal(req.Payload, report) != nil {
		done(&linkpb.Response{Code: wirepb.Code_UNAVAILABLE})
		return
	}
	for _, m := range report.Matches {
		c.reported[game.TableID(m.Match).Seq()]++
	}
	payload, _ := proto.Marshal(&linkpb.ReportMatchesReply{Generation: c.generation})
	done(&linkpb.Response{Payload: payload})
}

func add(j *Journal, matches int, key string) {
	for seq := range uint64(matches) {
		entry, _ := proto.Marshal(&linkpb.StartedMatch{Match: uint64(game.MakeTableID(1, seq+1)), Key: key})
		j.Add(entry)
	}
}

func TestEachRestoreGetsTheEarlierMatchesOnce(t *testing.T) {
	var j Journal
	add(&j, 300, "")
	now := time.Now()
	for _, step := range []struct{ generation, failAt, want int }{{0, 0, 0}, {201, 3, 200}, {201, 0, 0}, {1000, 1, 300}} {
		c := &coordinator{generation: uint64(step.generation), failAt: step.failAt, reported: make(map[uint64]int)}
		j.Suspect()
		for range 3 {
			now = now.Add(retryAfter)
			j.Report(now, c.call)
		}
		for seq, n := range c.reported {
			if n != 1 || seq > uint64(step.want) {
				t.Errorf("%+v: match %d was reported %d times", step, seq, n)
			}
		}
		if len(c.reported) != step.want {
			t.Errorf("%+v: %d matches were reported", step, len(c.reported))
		}
	}
}

func TestTheOldestAreForgotten(t *testing.T) {
	var j Journal
	const size, matches = 1 << 20, 20
	add(&j, matches, strings.Repeat("k", size))
	c := &coordinator{generation: 1000, reported: make(map[uint64]int)}
	j.Suspect()
	j.Report(time.Now(), c.call)
	if len(c.reported) != maxBytes/size-1 || c.reported[matches] != 1 {
		t.Errorf("reported %v", c.reported)
	}
}
