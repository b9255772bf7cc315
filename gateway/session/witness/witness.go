// Package witness remembers the correspondence matches that have started while a gateway ran. A cluster that is restored from a dump
// knows nothing of the matches that began after it, so the gateway reports them, and the cluster voids them with an explanation.
//
//	j.Add(push.Payload) // for each push without a session
//	j.Suspect()         // when the coordinator has a new leader
//	j.Report(now, call) // at regular intervals
//
// The journal is best effort: it is bounded, and ends with the process. Only gateway/session uses it.
package witness

import (
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	// maxBytes holds about 100,000 matches of two players. Beyond it the oldest are forgotten.
	maxBytes      = 16 << 20
	entryOverhead = 48 // bytes counted per entry, in addition to its length
	batch         = 64 // matches in one report
	retryAfter    = time.Second
)

// Call sends a request to the nodes, like upstream.Upstream.Call.
type Call func(*linkpb.Request, wirepb.Scope, func(*linkpb.Response))

// Journal is safe for concurrent use. The zero value is empty.
type Journal struct {
	mu      sync.Mutex // not held during a Call
	entries [][]byte   // encoded linkpb.StartedMatch, oldest first
	bytes   int

	generation uint64    // identifies the last restore that the coordinator has reported; 0 = none
	unreported int       // this many of the oldest entries have yet to be reported since the last restore
	suspected  bool      // the cluster may have been restored since the last report
	calling    bool      // a report is in flight
	retry      time.Time // when to retry a failed report
}

// Add remembers an encoded linkpb.StartedMatch.
func (j *Journal) Add(entry []byte) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.entries = append(j.entries, entry)
	j.bytes += len(entry) + entryOverhead
	for j.bytes > maxBytes {
		j.bytes -= len(j.entries[0]) + entryOverhead
		j.entries[0] = nil
		j.entries = j.entries[1:]
		j.unreported = max(0, j.unreported-1)
	}
}

// Suspect makes the next Report ask whether the cluster has been restored.
func (j *Journal) Suspect() {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.suspected = len(j.entries) > 0
}

// Report starts whatever report is due, newest matches first, and does not wait for it.
func (j *Journal) Report(now time.Time, call Call) {
	j.mu.Lock()
	due := j.suspected || j.unreported > 0
	if !due || j.calling || now.Before(j.retry) {
		j.mu.Unlock()
		return
	}
	j.calling, j.suspected = true, false
	report, sent := new(linkpb.ReportMatches), min(j.unreported, batch)
	for _, entry := range j.entries[j.unreported-sent : j.unreported] {
		m := new(linkpb.StartedMatch)
		if proto.Unmarshal(entry, m) == nil && game.TableID(m.Match).Seq() < j.generation {
			report.Matches = append(report.Matches, m)
		}
	}
	j.mu.Unlock()
	payload, _ := proto.Marshal(report) // cannot fail: the entries have just been decoded
	call(&linkpb.Request{Method: link.MethodReportMatches, Payload: payload}, wirepb.Scope_CLUSTER, func(r *linkpb.Response) {
		j.answered(r, sent, now)
		j.Report(now, call)
	})
}

func (j *Journal) answered(r *linkpb.Response, sent int, began time.Time) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.calling = false
	reply := new(linkpb.ReportMatchesReply)
	switch {
	case r.Code != wirepb.Code_OK || proto.Unmarshal(r.Payload, reply) != nil:
		j.suspected, j.retry = true, began.Add(retryAfter)
	case reply.Generation > j.generation:
		j.generation, j.unreported = reply.Generation, len(j.entries)
	default:
		j.unreported = max(0, j.unreported-sent)
	}
}
