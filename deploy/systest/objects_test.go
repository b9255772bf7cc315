package systest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/deploy/cluster"
	"teahouse/node/storage/objects"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/store/blobstore"
	"teahouse/pkg/store/blobstore/blobstoretest"
	"teahouse/pkg/wire/wirepb"
)

// keeper puts objects as a node of the cluster does, and remembers what was acknowledged.
type keeper struct {
	lossy
	*objects.Store
	nodes []string
	pool  *link.Pool

	copies int // copies found by the last audit

	mu     sync.Mutex
	next   int
	kept   map[blobstore.ID]int // seed of each acknowledged object's content
	failed int
}

const largestObject = 700_000

func content(seed int) []byte {
	return blobstoretest.Content(uint64(seed), 1000+seed*7919%largestObject)
}

func newKeeper(l lossy) *keeper {
	l.Helper()
	keys := cluster.Keys(l.data)
	if err := keys.Issue(peer.RoleNode, "auditor", time.Hour); err != nil {
		l.Fatal(err)
	}
	creds, err := peer.Load(keys.Certs("auditor"), warnings(l.T))
	if err != nil {
		l.Fatal(err)
	}
	transport, err := peer.New(peer.Config{Credentials: creds})
	if err != nil {
		l.Fatal(err)
	}
	pool, err := link.NewPool(link.PoolConfig{Link: link.Config{Transport: transport}})
	if err != nil {
		l.Fatal(err)
	}
	l.Cleanup(pool.Close)
	k := &keeper{lossy: l, pool: pool, kept: make(map[blobstore.ID]int)}
	k.linked()
	for _, p := range l.state().Processes {
		if p.Role == "node" {
			k.nodes = append(k.nodes, p.Name)
		}
	}
	k.Store = k.client(k.nodes...)
	return k
}

// ask sends a request to a node. It retries while the node is running, because links sometimes break on a busy machine.
func (k *keeper) ask(ctx context.Context, node string, m *linkpb.Object) (*linkpb.ObjectReply, error) {
	payload, err := proto.Marshal(m)
	if err != nil {
		return nil, err
	}
	for k.runs(ctx, node) {
		if conn := k.pool.Conn(node); conn != nil {
			if r, err := conn.Call(ctx, &linkpb.Request{Method: link.MethodObject, Payload: payload}); err == nil {
				if r.Code != wirepb.Code_OK {
					return nil, errors.New(r.Code.String())
				}
				reply := new(linkpb.ObjectReply)
				return reply, proto.Unmarshal(r.Payload, reply)
			}
		}
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-time.After(20 * time.Millisecond):
		}
	}
	return nil, errors.New(node + " does not run")
}

// runs reports whether a node has a link, or at least a process.
func (k *keeper) runs(ctx context.Context, node string) bool {
	if k.pool.Conn(node) != nil {
		return true
	}
	state, err := k.State(ctx)
	return err == nil && slices.ContainsFunc(state.Processes, func(p cluster.Process) bool { return p.Name == node && p.Runs() })
}

// linked makes links to all nodes, which may have other addresses than before.
func (k *keeper) linked() {
	k.Helper()
	eventually(k.T, "links to all nodes", func() bool {
		addresses := make(map[string]string)
		for _, p := range k.state().Processes {
			if p.Role == "node" {
				addresses[p.Name] = p.Addresses["link"]
			}
		}
		k.pool.SetTargets(addresses)
		for name := range addresses {
			if k.pool.Conn(name) == nil {
				return false
			}
		}
		return true
	})
}

// client returns an object store client that uses only these nodes.
func (k *keeper) client(nodes ...string) *objects.Store {
	k.Helper()
	s, err := objects.New(objects.Config{Ask: k.ask})
	if err != nil {
		k.Fatal(err)
	}
	m := new(linkpb.Members)
	for _, name := range nodes {
		m.Members = append(m.Members, &linkpb.Member{Name: name, Weight: 1})
	}
	s.SetMembers(m)
	return s
}

// put tries to store one more object.
func (k *keeper) put(ctx context.Context) error {
	k.mu.Lock()
	k.next++
	seed := k.next
	k.mu.Unlock()
	data := content(seed)
	id := blobstore.Sum(data)
	err := k.Put(ctx, id, int64(len(data)), bytes.NewReader(data))
	k.mu.Lock()
	defer k.mu.Unlock()
	if err != nil {
		k.failed++
		return err
	}
	k.kept[id] = seed
	return nil
}

// putting runs step while two goroutines, started before it, call put `each` times. The count is fixed so that a slow machine
// does not get more objects to audit.
func putting(t *testing.T, each int, put func(context.Context) error, step func()) {
	var begun, ended sync.WaitGroup
	defer ended.Wait()
	for range 2 {
		begun.Add(1)
		ended.Go(func() {
			put(t.Context()) // put itself counts failures
			begun.Done()
			for range each - 1 {
				put(t.Context())
				time.Sleep(50 * time.Millisecond) // so that the writes overlap the step
			}
		})
	}
	begun.Wait()
	step()
}

// audit reads every acknowledged object, and then each node's copies. A node may lack an object, but must never return wrong content.
func (k *keeper) audit(what string) {
	k.Helper()
	k.mu.Lock()
	kept := make(map[blobstore.ID]int)
	for id, seed := range k.kept {
		kept[id] = seed
	}
	k.mu.Unlock()
	began, read := time.Now(), 0
	for id, seed := range kept {
		got, err := blobstore.Read(k.Context(), k, id, 1<<20)
		if err != nil || !bytes.Equal(got, content(seed)) {
			k.Errorf("%s: object %s was acknowledged, and is not there: %d bytes, %v", what, id, len(got), err)
		}
		read += len(got)
	}
	took := time.Since(began)
	k.copies = 0
	for _, name := range k.nodes {
		one := k.client(name)
		for id, seed := range kept {
			got, err := blobstore.Read(k.Context(), one, id, 1<<20)
			if err != nil {
				continue
			}
			if k.copies++; !bytes.Equal(got, content(seed)) {
				k.Errorf("%s: %s shows a wrong object %s", what, name, id)
			}
		}
	}
	k.Logf("%s: %d objects, %.1f MB in %v; %d copies", what, len(kept), float64(read)/1e6, took.Round(time.Millisecond), k.copies)
}

// repaired waits until there are three copies of every object.
func (k *keeper) repaired(what string) {
	k.Helper()
	began := time.Now()
	eventually(k.T, what, func() bool {
		copies := int64(0)
		for _, name := range k.nodes {
			copies += k.status(name).Objects.Objects
		}
		return copies >= 3*int64(len(k.kept))
	})
	k.Logf("%s: after %v", what, time.Since(began).Round(time.Millisecond))
}

// TestObjectsSurvive kills a node, wipes its disk and flips bits on another node while objects are being stored. No acknowledged object
// may be lost or returned corrupted.
func TestObjectsSurvive(t *testing.T) {
	slow(t)
	t.Parallel()
	data := t.TempDir()
	c := start(t, cluster.Config{Nodes: 4, Data: data, MinFree: 1 << 20})
	k := newKeeper(lossy{t, c, data})
	began := time.Now()
	for range 60 {
		if err := k.put(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	k.Logf("60 objects were put, one after the other, in %v", time.Since(began).Round(time.Millisecond))
	k.audit("at first")

	flipped := make(map[string]blobstore.ID) // by file
	for id := range k.kept {
		file := filepath.Join(data, "node-3", "objects", id.String()[:2], id.String())
		if b, err := os.ReadFile(file); err == nil {
			b[len(b)/3] ^= 1
			if err := os.WriteFile(file, b, 0o600); err != nil {
				t.Fatal(err)
			}
			flipped[file] = id
		}
	}
	k.audit(fmt.Sprint("one bit is wrong in ", len(flipped), " files"))
	one := k.client("node-3")
	eventually(t, "the damage to be repaired", func() bool {
		wrong := 0
		for file, id := range flipped {
			_, err := blobstore.Read(t.Context(), one, id, 1<<20)    // a read detects the corruption
			if _, gone := os.Stat(file); err != nil && gone == nil { // a surplus copy may be deleted instead of repaired
				wrong++
			}
		}
		return wrong == 0
	})
	if found := k.status("node-3").Objects.Damaged; found == 0 {
		t.Error("no damage was found")
	}
	k.audit("the bits are right again")

	putting(t, 15, k.put, func() {
		k.kill("node-2")
		k.audit("one node is dead")
	})
	putting(t, 15, k.put, func() {
		k.move("node-2", "lost")
		k.start("node-2")
		k.linked()
		k.audit("and comes back on an empty disk")
	})
	k.Logf("%d objects were not acknowledged meanwhile", k.failed)
	k.whole()
	k.repaired("the repair of a wiped disk")
	k.Logf("node-2: %+v", k.status("node-2").Objects)
	if k.audit("after the repair"); k.copies < 3*len(k.kept) {
		t.Errorf("%d copies of %d objects", k.copies, len(k.kept))
	}

	// A drained node hands over all its objects before it leaves.
	if _, err := k.Drain(t.Context(), &linkpb.Nodes{Drain: "node-1"}); err != nil {
		t.Fatal(err)
	}
	if err := k.AwaitGone(t.Context(), "node-1", func(string) {}); err != nil {
		t.Fatal(err)
	}
	k.nodes = k.nodes[1:]
	k.Store = k.client(k.nodes...)
	if k.audit("a node has left"); k.copies != 3*len(k.kept) {
		t.Errorf("%d copies of %d objects", k.copies, len(k.kept))
	}
}
