// record.sh adds this file to the package, and renames the real Apply.

package state

import (
	"bytes"
	"encoding/gob"
	"os"
	"path/filepath"
	"sync"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/versions"
)

// recordedEntry is an entry with its place in a run. Only the first of a run has the snapshot.
type recordedEntry struct {
	Run, Index      int
	Snapshot, Entry []byte
}

const entriesPerRun = 25

var recorder = struct {
	sync.Mutex
	runs int
	last map[*State]recordedEntry
}{last: make(map[*State]recordedEntry)}

var recording = sync.OnceValue(func() *gob.Encoder {
	file, err := os.Create(filepath.Join(os.Getenv("TEAHOUSE_ENTRIES"), filepath.Base(os.Args[0])))
	if err != nil {
		panic(err)
	}
	return gob.NewEncoder(file)
})

// Apply runs one batch, and writes it to a file in $TEAHOUSE_ENTRIES if the state is then at the highest level.
func (s *State) Apply(b *coordpb.Batch) *Effects {
	recorder.Lock()
	defer recorder.Unlock()
	last, began := recorder.last[s]
	next := recordedEntry{Run: last.Run, Index: last.Index + 1}
	if !began || next.Index == entriesPerRun {
		var snapshot bytes.Buffer
		if s.topology.Cluster() != "" {
			s.Snapshot().WriteTo(&snapshot)
		}
		recorder.runs++
		next = recordedEntry{Run: recorder.runs, Snapshot: snapshot.Bytes()}
	}
	next.Entry, _ = proto.Marshal(b)
	e := s.unrecorded(b)
	if s.topology.Level() != versions.Levels().Max {
		return e
	}
	recorder.last[s] = recordedEntry{Run: next.Run, Index: next.Index}
	if err := recording().Encode(next); err != nil {
		panic(err)
	}
	return e
}
