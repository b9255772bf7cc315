package state_test

import (
	"compress/gzip"
	"encoding/gob"
	"fmt"
	"hash/crc32"
	"os"
	"testing"

	"teahouse/node/coordinator/state"
)

// A run is a log that a release has applied in its simulation or its tests.
type run struct {
	Name     string
	Snapshot []byte // state before the first entry; empty for a new state
	Entries  [][]byte
	Digests  []uint32 // digest of each entry, as the release computed it
}

// digests applies a run, and returns a checksum of each entry's results and of the snapshot after it. It names the fields that
// release 0.5.0 had, so new fields do not change it.
func (r run) digests() (all []uint32, err error) {
	s := state.New()
	if len(r.Snapshot) > 0 {
		s, err = state.Restore(r.Snapshot)
		if err != nil {
			return nil, err
		}
	}
	for i, entry := range r.Entries {
		batch, unknown := state.Read(entry)
		if unknown != "" {
			return nil, fmt.Errorf("entry %d: %s", i, unknown)
		}
		e, sum := s.Apply(batch), crc32.NewIEEE()
		for _, r := range e.Results {
			lost := r.Lost.Message()
			fmt.Fprintf(sum, "%d %d %q %d %d %d %d %d %d %d %d\n",
				r.Code, r.Player, r.Name, r.Epoch, r.Ticket, r.Table, lost.GetTicket(), lost.GetCode(), r.Floor, r.Points, r.Room)
		}
		fmt.Fprintf(sum, "%d %t\n", e.Outbox, e.Viewed)
		if _, err := s.Snapshot().WriteTo(sum); err != nil {
			return nil, err
		}
		all = append(all, sum.Sum32())
	}
	return all, nil
}

// Replicas of this build and of a release must agree on every log of a level that the release knows. If this test fails, gate the change
// on a higher level. The recordings are never regenerated: that of 0.5.0 has the levels up to 12, and that of 0.9.0 has 13 to 16.
func TestReleasedLogsReplay(t *testing.T) {
	for _, release := range []string{"0.5.0", "0.9.0"} {
		t.Run(release, func(t *testing.T) { replayRecording(t, "testdata/logs-"+release+".gob.gz") })
	}
}

func replayRecording(t *testing.T, name string) {
	file, err := os.Open(name)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	unzipped, err := gzip.NewReader(file)
	if err != nil {
		t.Fatal(err)
	}
	var runs []run
	if err := gob.NewDecoder(unzipped).Decode(&runs); err != nil || len(runs) == 0 {
		t.Fatalf("%d runs: %v", len(runs), err)
	}
	for _, r := range runs {
		got, err := r.digests()
		if err != nil {
			t.Fatalf("%s: %v", r.Name, err)
		}
		for i, want := range r.Digests {
			if got[i] != want {
				batch, _ := state.Read(r.Entries[i])
				t.Errorf("%s: entry %d has other results or another snapshot than in the release: %v", r.Name, i, batch)
				break
			}
		}
	}
}
