package state_test

import (
	"bytes"
	"compress/gzip"
	"encoding/gob"
	"errors"
	"flag"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"teahouse/node/coordinator/state"
)

var recordLogs = flag.String("record-logs", "", "write the entries that testdata/record.sh has collected as the logs of release `NAME`")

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
// on a higher level. The recordings are never regenerated. Each has the levels that its release adds to the recording before it.
func TestReleasedLogsReplay(t *testing.T) {
	if *recordLogs != "" {
		writeRecording(t, "testdata/logs-"+*recordLogs+".gob.gz")
		return
	}
	files, err := filepath.Glob("testdata/logs-*.gob.gz")
	if err != nil || len(files) == 0 {
		t.Fatalf("no recordings: %v", err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) { replayRecording(t, file) })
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

// writeRecording keeps the small runs in $TEAHOUSE_ENTRIES that reach a new statement, and an even sample of the others.
func writeRecording(t *testing.T, name string) {
	const sample, largest = 100, 8 << 10 // runs of each test program, and bytes of a run
	files, err := filepath.Glob(filepath.Join(os.Getenv("TEAHOUSE_ENTRIES"), "*.test"))
	if err != nil || len(files) == 0 {
		t.Fatalf("no entries; testdata/record.sh collects them: %v", err)
	}
	var kept []run
	for _, file := range files {
		runs := readEntries(t, file)
		for i, r := range runs {
			if len(r.Snapshot)+len(slices.Concat(r.Entries...)) > largest {
				continue
			}
			before := testing.Coverage()
			r.Digests, err = r.digests() // fails for a test's deliberately damaged entry
			if err == nil && (testing.Coverage() > before || i%(len(runs)/sample+1) == 0) {
				kept = append(kept, *r)
			}
		}
	}
	var zipped bytes.Buffer
	w := gzip.NewWriter(&zipped)
	if err := gob.NewEncoder(w).Encode(kept); err != nil {
		t.Fatal(err)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(name, zipped.Bytes(), 0o644); err != nil {
		t.Fatal(err)
	}
}

// readEntries reads what testdata/recorder.go has written.
func readEntries(t *testing.T, name string) (runs []*run) {
	data, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	byNumber := make(map[int]*run)
	for in := gob.NewDecoder(bytes.NewReader(data)); ; {
		var e struct {
			Run, Index      int
			Snapshot, Entry []byte
		}
		err := in.Decode(&e)
		if errors.Is(err, io.EOF) {
			return runs
		}
		if err != nil {
			t.Fatal(err)
		}
		if e.Index == 0 {
			byNumber[e.Run] = &run{Name: fmt.Sprintf("%s, run %d", filepath.Base(name), e.Run), Snapshot: e.Snapshot}
			runs = append(runs, byNumber[e.Run])
		}
		byNumber[e.Run].Entries = append(byNumber[e.Run].Entries, e.Entry)
	}
}
