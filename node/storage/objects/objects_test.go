package objects

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/store/blobstore"
	"teahouse/pkg/store/blobstore/blobstoretest"
	"teahouse/pkg/store/blobstore/folder"
)

var errAway = errors.New("away")

// town is a cluster in memory, with real disks.
type town struct {
	t     *testing.T
	names []string
	dirs  map[string]string
	full  map[string]bool

	vacated map[string]bool

	mu    sync.Mutex
	nodes map[string]*Store
	away  map[string]bool
	calls func(to string, m *linkpb.Object) // hook that runs before each request
}

func newTown(t *testing.T, n int) *town {
	w := &town{t: t, dirs: make(map[string]string), full: make(map[string]bool), nodes: make(map[string]*Store), away: make(map[string]bool)}
	for i := range n {
		name := fmt.Sprintf("node-%d", i+1)
		w.names = append(w.names, name)
		w.dirs[name] = t.TempDir()
		w.start(name)
	}
	w.members(members(1, w.names...))
	return w
}

// start opens a node's store on its existing disk, as after a restart.
func (w *town) start(name string) *Store {
	w.t.Helper()
	disk, err := folder.Open(folder.Config{Dir: w.dirs[name], Free: func() (uint64, error) {
		w.mu.Lock()
		defer w.mu.Unlock()
		if w.full[name] {
			return 0, nil
		}
		return 1 << 40, nil
	}})
	if err != nil {
		w.t.Fatal(err)
	}
	s, err := New(Config{Self: name, Disk: disk, Rate: 1 << 30, Vacated: func(node string) bool { return w.vacated[node] }, Ask: func(ctx context.Context, node string, m *linkpb.Object) (*linkpb.ObjectReply, error) {
		w.mu.Lock()
		to, away, calls := w.nodes[node], w.away[node] || w.away[name], w.calls
		w.mu.Unlock()
		if calls != nil {
			calls(node, m)
		}
		if away || to == nil {
			return nil, errAway
		}
		return to.Answer(ctx, m), nil
	}})
	if err != nil {
		w.t.Fatal(err)
	}
	w.mu.Lock()
	w.nodes[name], w.away[name] = s, false
	w.mu.Unlock()
	return s
}

func (w *town) members(m *linkpb.Members) {
	for _, s := range w.nodes {
		s.SetMembers(m)
	}
}

func (w *town) leave(name string, away bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.away[name] = away
}

func (w *town) repair(times int) {
	w.t.Helper()
	for range times {
		for _, name := range w.names {
			if !w.away[name] {
				if err := w.nodes[name].repair(w.t.Context()); err != nil {
					w.t.Errorf("%s: %v", name, err)
				}
			}
		}
	}
}

// audit asks every node for every object.
func (w *town) audit(what string, objects map[blobstore.ID][]byte) {
	w.t.Helper()
	for id, data := range objects {
		for _, name := range w.names {
			if w.away[name] {
				continue
			}
			got, err := blobstore.Read(w.t.Context(), w.nodes[name], id, 1<<30)
			if err != nil || !bytes.Equal(got, data) {
				w.t.Errorf("%s: object %s of %d bytes at %s: %d bytes, %v", what, id, len(data), name, len(got), err)
			}
		}
	}
}

// placed checks that exactly the holders have each object on their disks.
func (w *town) placed(what string, objects map[blobstore.ID][]byte) {
	w.t.Helper()
	for id := range objects {
		for _, name := range w.names {
			l := w.nodes[name].layout
			_, err := os.Stat(filepath.Join(w.dirs[name], id.String()[:2], id.String()))
			if want := strings.Contains(fmt.Sprint(l.holders(id)), name); want != (err == nil) && !w.away[name] {
				w.t.Errorf("%s: object %s at %s: %v, want it: %v", what, id, name, err, want)
			}
		}
	}
}

func (w *town) fill(n int, first uint64) map[blobstore.ID][]byte {
	w.t.Helper()
	objects := make(map[blobstore.ID][]byte)
	for i := range n {
		data := blobstoretest.Content(first+uint64(i), 1000+i*60_000)
		for _, name := range w.names {
			if !w.away[name] {
				objects[blobstoretest.Put(w.t, w.nodes[name], data)] = data
				break
			}
		}
	}
	return objects
}

func TestContract(t *testing.T) {
	for _, n := range []int{1, 4} {
		t.Run(fmt.Sprint(n, " nodes"), func(t *testing.T) {
			blobstoretest.Run(t, func(t *testing.T) blobstore.Store { return newTown(t, n).nodes["node-1"] })
		})
	}
}

// A node may die at any message of a write. The object stays readable, and repairs complete its copies after the node returns.
func TestDeathInTheMidst(t *testing.T) {
	for at := 1; at <= 8; at++ {
		w := newTown(t, 4)
		data := blobstoretest.Content(1, 600_000)
		id := blobstore.Sum(data)
		calls, victim := 0, w.nodes["node-1"].layout.holders(id)[1]
		if victim == "node-1" {
			victim = w.nodes["node-1"].layout.holders(id)[0]
		}
		w.calls = func(string, *linkpb.Object) {
			w.mu.Lock()
			defer w.mu.Unlock()
			if calls++; calls >= at {
				w.away[victim] = true
			}
		}
		blobstoretest.Put(t, w.nodes["node-1"], data)
		w.calls = nil
		w.audit(fmt.Sprint("death at message ", at), map[blobstore.ID][]byte{id: data})
		w.start(victim).SetMembers(members(1, w.names...))
		w.repair(2)
		w.audit("after its return", map[blobstore.ID][]byte{id: data})
		w.placed("after its return", map[blobstore.ID][]byte{id: data})
	}
}

// Whatever happens to one disk at a time, every object that was acknowledged is served, whole, by every node.
func TestDisks(t *testing.T) {
	w := newTown(t, 4)
	objects := w.fill(12, 0)
	w.repair(1)
	w.placed("at first", objects)

	w.leave("node-2", true)
	for id, data := range w.fill(6, 100) { // written while one node is down
		objects[id] = data
	}
	w.audit("while a node is away", objects)
	if list, err := w.nodes["node-1"].List(t.Context(), blobstore.ID{}, 100); err != nil || len(list) != len(objects) {
		t.Errorf("%d objects are listed, want %d, %v", len(list), len(objects), err)
	}
	if err := w.nodes["node-1"].Delete(t.Context(), blobstore.Sum(nil)); err == nil {
		t.Error("something is deleted for good while a node is away")
	}

	w.dirs["node-2"] = t.TempDir() // it comes back on an empty disk
	w.start("node-2").SetMembers(members(1, w.names...))
	w.audit("with a wiped disk", objects)
	w.repair(2)
	w.audit("after the repair", objects)
	w.placed("after the repair", objects)

	// Flip one bit in each object on node-3.
	flipped := 0
	for id := range objects {
		name := filepath.Join(w.dirs["node-3"], id.String()[:2], id.String())
		b, err := os.ReadFile(name)
		if err != nil {
			continue
		}
		b[len(b)/2] ^= 4
		if err := os.WriteFile(name, b, 0o600); err != nil {
			t.Fatal(err)
		}
		flipped++
	}
	if err := w.nodes["node-3"].scrub(t.Context()); err != nil || w.nodes["node-3"].Stats().Damaged != int64(flipped) || flipped == 0 {
		t.Errorf("a scrub found %+v, %v; %d are damaged", w.nodes["node-3"].Stats(), err, flipped)
	}
	w.audit("with flipped bits", objects)
	w.repair(1)
	if err := w.nodes["node-3"].scrub(t.Context()); err != nil || w.nodes["node-3"].Stats().Damaged != int64(flipped) || len(w.nodes["node-3"].bad) != 0 {
		t.Errorf("after the repair: %+v, %v", w.nodes["node-3"].Stats(), err)
	}

	w.mu.Lock()
	w.full["node-1"], w.full["node-4"] = true, true
	w.mu.Unlock()
	data := []byte("two disks are full")
	id := blobstoretest.Put(t, w.nodes["node-1"], data)
	objects[id] = data
	w.audit("with full disks", objects)
	w.mu.Lock()
	w.full["node-2"] = true
	w.mu.Unlock()
	if err := w.nodes["node-1"].Put(t.Context(), blobstore.Sum([]byte("x")), 1, strings.NewReader("x")); !errors.Is(err, blobstore.ErrFull) {
		t.Errorf("one disk is not enough: %v", err)
	}
	w.audit("with three full disks", objects)
}

// Objects follow the member list as nodes join, and a draining node ends up with none.
func TestMembersChange(t *testing.T) {
	w := newTown(t, 3)
	objects := w.fill(15, 0)
	stored := time.Now().Add(-time.Hour).Truncate(time.Second)
	for id := range objects {
		for _, s := range w.nodes {
			if err := s.cfg.Disk.SetModified(id, stored); err != nil {
				t.Fatal(err)
			}
		}
	}
	for _, name := range []string{"node-4", "node-5"} {
		w.names = append(w.names, name)
		w.dirs[name] = t.TempDir()
		w.start(name)
	}
	w.members(members(2, w.names...))
	w.audit("at once", objects)
	w.repair(2)
	w.placed("after two have joined", objects)
	w.audit("after two have joined", objects)
	list, err := w.nodes["node-4"].List(t.Context(), blobstore.ID{}, 99)
	if err != nil || len(list) != len(objects) {
		t.Fatal(list, err)
	}
	for _, o := range list {
		if !o.Modified.Equal(stored) {
			t.Errorf("a copy has changed the time of %s to %v", o.ID, o.Modified)
		}
	}

	leaving := members(3, w.names...)
	leaving.Members[0].Draining = true
	w.members(leaving)
	if keeps, err := w.nodes["node-2"].Keeps(t.Context(), "node-1"); err != nil || !keeps {
		t.Errorf("who is to leave keeps nothing yet: %v, %v", keeps, err)
	}
	w.repair(2)
	w.audit("while one leaves", objects)
	if keeps, err := w.nodes["node-2"].Keeps(t.Context(), "node-1"); err != nil || keeps {
		t.Errorf("who is to leave still keeps something: %v, %v", keeps, err)
	}
	w.placed("once one may leave", objects)
	for id := range objects {
		if err := w.nodes["node-4"].Delete(t.Context(), id); err != nil {
			t.Error(err)
		}
	}
	w.repair(2)
	if list, err := w.nodes["node-2"].List(t.Context(), blobstore.ID{}, 9); err != nil || len(list) != 0 {
		t.Errorf("deleted objects are back: %v, %v", list, err)
	}
}

// SetMembers is called repeatedly with the same list. Only a changed list triggers a repair.
func TestTheSameMembersChangeNothing(t *testing.T) {
	s := newTown(t, 3).nodes["node-1"]
	<-s.changed
	l := s.layout
	s.SetMembers(members(1, "node-1", "node-2", "node-3"))
	if len(s.changed) != 0 || s.layout != l {
		t.Error("the same members begin a repair")
	}
	s.SetMembers(members(2, "node-1", "node-2", "node-3"))
	if len(s.changed) != 1 || s.layout == l {
		t.Error("other members begin none")
	}
}

// Objects survive the replacement of every machine, although the dead ones are still members.
func TestReplacedMachines(t *testing.T) {
	w := newTown(t, 3)
	w.vacated = make(map[string]bool)
	objects := make(map[blobstore.ID][]byte)
	for i := range uint64(12) {
		data := blobstoretest.Content(i, 100)
		objects[blobstoretest.Put(t, w.nodes["node-1"], data)] = data
	}
	for i := range 3 {
		old, name, list := w.names[i], fmt.Sprint("node-", i+4), uint64(i+2)
		w.leave(old, true)
		w.names, w.dirs[name] = append(w.names, name), t.TempDir()
		s := w.start(name)
		w.members(members(list, w.names...))
		if w.repair(1); s.Settled(list) {
			t.Errorf("%s is settled while %s may return", name, old)
		}
		w.vacated[old] = true
		if w.repair(1); !s.Settled(list) || s.Stats().Fetched != int64(len(objects)) {
			t.Errorf("%s: settled %v with %d of %d objects", name, s.Settled(list), s.Stats().Fetched, len(objects))
		}
	}
	w.audit("after three replacements", objects)
}

func TestDrainBesideADeadMember(t *testing.T) {
	w := newTown(t, 5)
	objects := make(map[blobstore.ID][]byte)
	for i := range uint64(20) {
		data := blobstoretest.Content(i, 100)
		objects[blobstoretest.Put(t, w.nodes["node-1"], data)] = data
	}
	w.leave("node-5", true)
	list := members(2, w.names...)
	list.Members[3].Draining = true
	w.members(list)
	for _, vacated := range []bool{false, true} {
		w.vacated = map[string]bool{"node-5": vacated}
		w.repair(3)
		if keeps, err := w.nodes["node-1"].Keeps(t.Context(), "node-4"); err != nil || keeps == vacated {
			t.Errorf("the dead member hosts nothing: %v; the draining node keeps objects: %v, %v", vacated, keeps, err)
		}
	}
	for _, name := range w.names[1:4] { // node-1 has its own copy of each
		w.leave(name, true)
	}
	w.audit("after the drain", objects)
}
