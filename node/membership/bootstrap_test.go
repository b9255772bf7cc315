package membership

import (
	"strings"
	"testing"
	"testing/synctest"

	"github.com/cockroachdb/pebble/v2/vfs"

	"teahouse/node/membership/internal/membertest"
	"teahouse/pkg/cluster/raftgroup/raftstore"
	"teahouse/registry"
)

// A node with an empty database that has seen the cluster founds none, also after a restart while the registry lists nobody.
func TestNoSecondCluster(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		data, logs := t.TempDir(), vfs.NewMem()
		start := func(database *membertest.Births, listed ...registry.Instance) error {
			disk := must(raftstore.Open(data, raftstore.Config{Cluster: "k", Sync: true, FS: logs}))
			defer disk.Close()
			n := New(Config{Name: "b", Server: "b-disk", Data: data, Disk: disk, Expect: 1, Logger: discard})
			reg := new(listing)
			for _, i := range listed {
				must(reg.Register(t.Context(), i))
			}
			_, err := n.AwaitBirthRecord(t.Context(), database, reg, registry.Instance{Name: "b", Server: "b-disk", Meta: n.Meta()}, "k")
			return err
		}
		for _, listed := range [][]registry.Instance{{{Name: "a", Server: "a-disk"}}, nil} {
			empty := new(membertest.Births)
			if err := start(empty, listed...); err == nil || !strings.Contains(err.Error(), "has seen cluster k running") || empty.Birth != nil {
				t.Errorf("beside %v: %v, and the database has %+v", listed, err, empty.Birth)
			}
		}
		if err := start(&membertest.Births{Renewed: true}); err != nil {
			t.Errorf("a restore: %v", err)
		}
	})
}

// A restored database belongs to its cluster before any node has started on it.
func TestRenewedDatabaseIsRefused(t *testing.T) {
	for _, c := range []struct {
		cluster string
		used    bool
		want    string
	}{
		{"other", true, "belongs to cluster k"},
		{"other", false, "belongs to cluster k"},
		{"k", true, "check that --db names the right database. If it does, set the data aside"},
	} {
		n := &Node{cfg: Config{Data: t.TempDir()}, used: c.used}
		_, err := n.AwaitBirthRecord(t.Context(), &membertest.Births{Renewed: true}, new(listing), registry.Instance{}, c.cluster)
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%+v: %v", c, err)
		}
	}
}
