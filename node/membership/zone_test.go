package membership

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"teahouse/node/membership/internal/notes"
	problem "teahouse/pkg/admin/health"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/simnet"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

func (c *cluster) zoneOf(name string) string {
	members := c.nodes(new(linkpb.Nodes)).Members.Members
	return members[slices.IndexFunc(members, func(m *linkpb.Member) bool { return m.Name == name })].Zone
}

func (c *cluster) setZone(name, zone string) {
	c.nodes(&linkpb.Nodes{Zone: &linkpb.Nodes_Zone{Node: name, Name: zone}})
}

func TestZoneSettingTakesEffectAtEachStart(t *testing.T) {
	withCluster(t, 3, versions.Stops.Level(), func(c *cluster) {
		m := c.machines["node-2"]
		override := func(zone string) func() { return func() { c.setZone("node-2", zone) } }
		asAfterAnUpgrade := func() {
			if err := os.Remove(filepath.Join(m.dir, notes.Zone)); err != nil {
				c.Fatal(err)
			}
		}
		newDisk := func() { m.dir, m.logs = c.TempDir(), vfs.NewMem() }
		interrupted := func() {
			m.zone = "up"
			c.net.Between("node-2", "node-1", simnet.Line{Break: simnet.Reset})
			c.net.Between("node-2", "node-3", simnet.Line{Break: simnet.Reset})
			c.start("node-2")
			time.Sleep(time.Second)
			c.stop("node-2")
			c.net.Between("node-2", "node-1", simnet.Line{})
			c.net.Between("node-2", "node-3", simnet.Line{})
		}
		for _, step := range []struct {
			what          string
			before        func()
			setting, want string
		}{
			{"added", func() {}, "east", "east"},
			{"changed", func() {}, "west", "west"},
			{"overridden", override("north"), "west", "north"},
			{"overridden in release 0.10.0", asAfterAnUpgrade, "west", "north"},
			{"changed after an override", func() {}, "east", "east"},
			{"on a new disk", newDisk, "south", "south"},
			{"changed at a start that reached no leader", interrupted, "up", "up"},
			{"removed", func() {}, "", ""},
			{"added in release 0.10.0", asAfterAnUpgrade, "west", "west"},
		} {
			c.settle()
			c.stop("node-2")
			step.before()
			m.zone = step.setting
			c.start("node-2")
			time.Sleep(8 * time.Second)
			if got := c.zoneOf("node-2"); got != step.want {
				c.Errorf("%s: the zone is %q, want %q", step.what, got, step.want)
			}
		}
	})
}

func TestShrinkingNamesALostZone(t *testing.T) {
	withCluster(t, 4, newestLevel, func(c *cluster) {
		for name, zone := range map[string]string{"node-1": "east", "node-2": "east", "node-3": "west", "node-4": "north"} {
			c.setZone(name, zone)
		}
		c.settle()
		for refusal, change := range map[*string]*linkpb.Nodes{
			new("last node of zone north"): {Drain: "node-4"},
			new("last node of zone west"):  {Drain: "node-3", Successor: "node-1"},
			new("<nil>"):                   {Drain: "node-2"},
			new("<nil>"):                   {Drain: "node-2", Successor: "node-1"},
			new("<nil>"):                   {Drain: "node-4", Force: true},
			new("<nil>"):                   {Drain: "node-4", Shrink: true},
		} {
			change.DryRun = true
			c.wantError(c.call(game.Coordinator, link.MethodNodes, change, new(linkpb.NodesReply)), *refusal)
		}
		reporters := func() (count int) {
			for _, name := range []string{"node-1", "node-2", "node-3"} {
				var seen problem.Conditions
				c.machines[name].Observe(&seen)
				count += truth(slices.ContainsFunc(seen.Lasting(), func(one *linkpb.Condition) bool {
					return one.Name == problem.ZoneLost && strings.Contains(one.Text, "zone north")
				}))
			}
			return count
		}
		c.term("node-4")
		if took := c.awaitExit("node-4"); took > time.Second || reporters() != 0 {
			c.Errorf("what may be a restart takes %v, and %d nodes report it", took, reporters())
		}
		c.nodes(&linkpb.Nodes{Drain: "node-4", Dead: true, DryRun: true})
		c.await("the leader reports the zone", func() bool { return reporters() == 1 })
		c.nodes(&linkpb.Nodes{Drain: "node-4"})
		c.await("the operator has accepted the loss", func() bool { return reporters() == 0 })
	})
}
