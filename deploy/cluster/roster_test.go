package cluster

import (
	"os"
	"path/filepath"
	"reflect"
	"testing"
)

// TestRosterOfOldFolder: the number of nodes of a folder without a roster is known even if one of the nodes' folders is lost.
func TestRosterOfOldFolder(t *testing.T) {
	for _, test := range []struct {
		folders []string
		wanted  int
		has     int // expected number of nodes; 0 = an error
	}{
		{nil, 0, 3},
		{nil, 5, 5},
		{[]string{"node-1", "node-2", "node-3"}, 3, 3},
		{[]string{"node-1", "node-2", "node-3"}, 5, 0},
		{[]string{"node-1", "node-2", "node-3"}, 1, 0},
		{[]string{"node-1", "node-3", "logs"}, 3, 3},
		{[]string{"node-1", "node-2"}, 3, 0},
		{[]string{"node-1", "node-2"}, 0, 2},
	} {
		data := t.TempDir()
		for _, name := range test.folders {
			if err := os.Mkdir(filepath.Join(data, name), 0o700); err != nil {
				t.Fatal(err)
			}
		}
		r, err := readRoster(data, test.wanted)
		if test.has == 0 && err == nil || test.has > 0 && (err != nil || len(r.Nodes) != test.has) {
			t.Errorf("%v with %d nodes: %+v, %v", test.folders, test.wanted, r, err)
		}
	}
}

// TestNamesAreNew: node names are never reused, even after a restart, and only the initial nodes wait for each other to bootstrap.
func TestNamesAreNew(t *testing.T) {
	data := t.TempDir()
	r := newRoster(3)
	if n := r.add(""); n.name() != "node-4" || r.expect(n) != 0 {
		t.Errorf("the first new one is %s and expects %d", n.name(), r.expect(n))
	}
	r.remove("node-4")
	r.remove("node-2")
	if err := r.write(data); err != nil {
		t.Fatal(err)
	}
	kept, err := readRoster(data, 0)
	if err != nil || !reflect.DeepEqual(kept, r) {
		t.Fatalf("%+v is kept as %+v, %v", r, kept, err)
	}
	if n := kept.add("b"); n.name() != "node-5" || n.Zone != "b" || kept.expect(kept.Nodes[0]) != 3 {
		t.Errorf("the next is %+v", n)
	}
	if _, err := readRoster(data, 3); err == nil {
		t.Error("a cluster of two nodes is started with three")
	}
}
