package health

import (
	"crypto/x509"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
)

var noon = time.Date(2027, 1, 1, 12, 0, 0, 0, time.UTC)

// cluster is the findings of three nodes and two gateways, which a test spoils.
type cluster struct {
	Findings
	members  *linkpb.Members
	reports  map[string]*linkpb.ProcessReport
	gateways map[string]*linkpb.HeardGateway // as every node has them
}

func healthy() *cluster {
	c := &cluster{
		Findings: Findings{Now: noon, Nodes: map[string]Answer{}}, members: &linkpb.Members{Number: 2},
		reports: map[string]*linkpb.ProcessReport{}, gateways: map[string]*linkpb.HeardGateway{},
	}
	var heard []*linkpb.HeardGateway
	for i, name := range strings.Fields("gateway-1 gateway-2 node-1 node-2 node-3") {
		r := &linkpb.ProcessReport{
			Run: uint64(i + 1), NowUnixMs: noon.UnixMilli(), UptimeMs: 3_600_000, Release: "v1", MaxLevel: 15, TokenKeys: keys("key"),
			Settings:    map[string]string{},
			Certificate: &linkpb.ClusterCertificate{Serial: name, UntilUnixMs: noon.AddDate(1, 0, 0).UnixMilli(), Issuers: []uint64{1}, Trusted: []uint64{1}},
		}
		c.reports[name] = r
		if i < 2 {
			r.Registered = []string{fmt.Sprint("gateway-", 2-i)}
			c.gateways[name] = &linkpb.HeardGateway{Name: name, Process: r, Linked: true, Clients: 7}
			heard = append(heard, c.gateways[name])
			continue
		}
		r.Settings["time-zone"] = "UTC"
		c.members.Members = append(c.members.Members, &linkpb.Member{Name: name})
		c.Nodes[name] = Answer{At: noon, Report: &linkpb.NodeReport{Name: name, Process: r, Members: c.members, Gateways: slices.Clone(heard)}}
	}
	return c
}

func keys(all ...string) (keys [][]byte) {
	for _, key := range all {
		keys = append(keys, []byte(key))
	}
	return keys
}

const nodes, everyone = "node-1 node-2 node-3", "node-1 node-2 node-3 gateway-1 gateway-2"

// loseUnused adds a member that is down, and that these nodes know to have no replica.
func (c *cluster) loseUnused(name, knowing string) {
	c.members.Members = append(c.members.Members, &linkpb.Member{Name: name})
	c.lose(name, syscall.ECONNREFUSED)
	for node := range strings.FieldsSeq(knowing) {
		c.Nodes[node].Report.Unused = []string{name}
	}
}

// have gives the processes a condition of this age in seconds, once for each of about.
func (c *cluster) have(processes, name string, age float64, about ...string) {
	if about == nil {
		about = []string{""}
	}
	for process := range strings.FieldsSeq(processes) {
		for _, one := range about {
			if r := c.reports[process]; one != process {
				r.Conditions = append(r.Conditions, &linkpb.Condition{Name: name, About: one, Text: "has it", AgeMs: uint64(age * 1000)})
			}
		}
	}
}

// lose makes a node answer neither the operator nor its peers, for a minute.
func (c *cluster) lose(node string, err error) {
	c.Nodes[node] = Answer{Report: &linkpb.NodeReport{Failure: "no link"}, Err: err}
	c.have(everyone, NodeUnlinked, 60, node)
}

func (c *cluster) silence(gateway string, seconds float64) {
	c.gateways[gateway].AgeMs, c.gateways[gateway].Linked = uint64(seconds*1000), false
	c.reports[gateway].NowUnixMs -= int64(seconds * 1000)
}

func (c *cluster) unregister() { c.reports["gateway-1"].Registered = nil }

func (c *cluster) isolate(err error) {
	c.Asker, c.Own = "gateway-1", c.gateways["gateway-1"]
	c.have("gateway-1", NodeUnlinked, 60, "node-1", "node-2", "node-3")
	for name := range c.Nodes {
		c.Nodes[name] = Answer{Err: err}
	}
}

func summary(r Result) string {
	var lines []string
	for _, p := range r.Problems {
		lines = append(lines, fmt.Sprintf("%s %s %s %v", p.Severity, p.Runbook, strings.Join(p.Where, "+"), noon.Sub(p.Since).Seconds()))
	}
	for _, u := range r.Unchecked {
		lines = append(lines, "unchecked "+u.Where)
	}
	return strings.Join(lines, "; ")
}

func TestDiagnose(t *testing.T) {
	timeout, expired := os.ErrDeadlineExceeded, fmt.Errorf("link: %w", x509.CertificateInvalidError{Reason: x509.Expired})
	for name, test := range map[string]struct {
		spoil       func(*cluster)
		want, words string
	}{
		"healthy": {func(*cluster) {}, "", ""},

		"dead node": {func(c *cluster) {
			c.lose("node-2", syscall.ECONNREFUSED)
			c.have("node-1", GroupDegraded, 60, "1", "2")
			c.have("node-1", NodeOnProbation, 9, "node-2")
		}, "ticket ProcessDown node-2 60", "is not running"},
		"stopped node": {func(c *cluster) {
			c.members.Members = append(c.members.Members, &linkpb.Member{Name: "node-4", Stopped: true})
			c.lose("node-4", syscall.ECONNREFUSED)
		}, "", ""},
		"stopped node of three": {func(c *cluster) {
			c.members.Members[1].Stopped = true
			c.lose("node-2", syscall.ECONNREFUSED)
		}, "ticket ProcessDown node-2 60", "is not running"},
		"crashed node whose replicas are rebuilt": {func(c *cluster) { c.loseUnused("node-4", nodes) }, "ticket ProcessDown node-4 60", "admin drain node-4 --dead"},
		"the same, before all nodes know":         {func(c *cluster) { c.loseUnused("node-4", "node-1") }, "ticket ProcessDown node-4 60", "play may stop"},
		"the same, and a needed node": {func(c *cluster) {
			c.loseUnused("node-4", nodes)
			c.lose("node-2", timeout)
		}, "ticket ProcessDown node-2 60; ticket ProcessDown node-4 60", "if another node fails, play stops"},
		"bare quorum": {func(c *cluster) { c.lose("node-2", timeout) }, "ticket ProcessDown node-2 60", "if another node fails, play stops"},
		"quorum lost a moment ago": {func(c *cluster) {
			c.lose("node-2", timeout)
			c.lose("node-3", syscall.ECONNREFUSED)
		}, "page ProcessDown node-2 60; page ProcessDown node-3 60", "play has stopped"},
		"one node down, one late": {func(c *cluster) {
			c.lose("node-2", timeout)
			c.Nodes["node-3"] = Answer{Err: timeout}
		}, "ticket ProcessDown node-2 60; unchecked node-3", "if another node fails"},
		"slow database": {func(c *cluster) { c.have(nodes, DatabaseSlow, 9) }, "ticket DatabaseSlow database 9", "answers every node late"},
		"multiplier of another role": {func(c *cluster) {
			for name, value := range map[string]string{"node-1": "6", "node-2": "6", "node-3": "1", "gateway-1": "1"} {
				c.reports[name].Settings[acrossRoles] = value
			}
		}, "ticket SettingsDiffer node-3+gateway-1 3600", "timeout-multiplier"},
		"short stalls": {func(c *cluster) {
			c.have("gateway-1 gateway-2", LinkUnsteady, 9, "node-2")
			c.reports["node-2"].Pauses, c.reports["node-3"].Pauses, c.reports["gateway-1"].Pauses = 2, 2, 1
		}, "ticket ProcessPausing node-2 9", "keeps being paused"},
		"long and short stalls": {func(c *cluster) {
			c.have("gateway-1 gateway-2", LinkUnsteady, 9, "node-2")
			c.reports["node-2"].Pauses = 2
			c.reports["node-1"].Conditions = Conditions{{Name: ProcessPausing, Text: keepsPausing, AgeMs: 20_000}}
		}, "ticket ProcessPausing node-1+node-2 20", "keeps being paused"},
		"two gateways with one name": {func(c *cluster) {
			c.have("gateway-2", LinkUnsteady, 9, "node-1", "node-2")
			c.have(nodes, DuplicateName, 9, "gateway-2")
		}, "ticket DuplicateName gateway-2 9", ""},
		"frozen node":               {func(c *cluster) { c.lose("node-2", timeout) }, "ticket ProcessDown node-2 60", "frozen, starting or cut off (i/o timeout)"},
		"node without address":      {func(c *cluster) { c.lose("node-2", nil) }, "ticket ProcessDown node-2 60", "does not answer"},
		"node killed just now":      {func(c *cluster) { c.Nodes["node-2"] = Answer{Report: &linkpb.NodeReport{}, Err: syscall.ECONNREFUSED} }, "ticket ProcessDown node-2 0", ""},
		"node that has expired":     {func(c *cluster) { c.lose("node-2", expired) }, "page CertificateExpired node-2 60", ""},
		"other invalid certificate": {func(c *cluster) { c.lose("node-2", x509.CertificateInvalidError{Reason: x509.IncompatibleUsage}) }, "ticket ProcessDown node-2 60", ""},
		"lost relay":                {func(c *cluster) { c.Nodes["node-2"] = Answer{Err: syscall.ECONNREFUSED} }, "unchecked node-2", ""},
		"former member":             {func(c *cluster) { c.Nodes["node-9"] = Answer{Err: timeout} }, "", ""},
		"outdated member list": {func(c *cluster) {
			c.Nodes["node-1"].Report.Members = &linkpb.Members{Number: 1, Members: []*linkpb.Member{{Name: "node-9"}}}
		}, "", ""},
		"lost quorum": {func(c *cluster) {
			c.lose("node-2", timeout)
			c.lose("node-3", timeout)
			c.have("node-1", ShardWithoutLeader, 59, "the coordinator", "shard 1")
			c.have("gateway-1", CertificateEnds, 1)
		}, "page ProcessDown node-2 60; page ProcessDown node-3 60; page ShardWithoutLeader cluster 59; ticket CertificateEnds gateway-1 1", "shard 1, the coordinator"},
		"late database during an election": {func(c *cluster) {
			c.have(nodes, ShardWithoutLeader, 59, "shard 1")
			c.have("node-2", DatabaseSlow, 9)
		}, "page ShardWithoutLeader cluster 59; ticket DatabaseSlow node-2 9", ""},
		"asked on the minority's side": {func(c *cluster) {
			c.Asker = "gateway-1"
			c.lose("node-2", timeout)
			c.lose("node-3", timeout)
			c.have("node-1", ShardWithoutLeader, 59, "shard 1")
		}, "page ProcessDown node-2 60; page ProcessDown node-3 60; page ShardWithoutLeader cluster 59", "try another gateway"},
		"one node knows no leader": {func(c *cluster) { c.have("node-1", ShardWithoutLeader, 9, "shard 1") }, "", ""},
		"election":                 {func(c *cluster) { c.have(nodes, ShardWithoutLeader, 4.9, "shard 1") }, "", ""},

		"crashed gateway":      {func(c *cluster) { c.silence("gateway-2", 2) }, "ticket ProcessDown gateway-2 2", "7 clients"},
		"gateway long gone":    {func(c *cluster) { c.silence("gateway-2", 3000); c.unregister() }, "ticket ProcessDown gateway-2 3000", ""},
		"cut-off gateway":      {func(c *cluster) { c.silence("gateway-2", 11) }, "ticket NodeUnlinked gateway-2 11", "running and registered"},
		"gateway that redials": {func(c *cluster) { c.silence("gateway-2", 1.5) }, "", ""},
		"late report":          {func(c *cluster) { c.gateways["gateway-2"].AgeMs = 4000 }, "", ""},
		"linked but silent":    {func(c *cluster) { c.gateways["gateway-2"].AgeMs = 5000 }, "ticket ProcessDown gateway-2 5", ""},
		"gateway never heard":  {func(c *cluster) { c.reports["gateway-1"].Registered = []string{"b"} }, "ticket NodeUnlinked gateway b 0", ""},
		"stale registry list":  {func(c *cluster) { c.reports["gateway-2"].Registered = []string{"b"}; c.silence("gateway-2", 9) }, "ticket ProcessDown gateway-2 9", ""},
		"one node missed the shutdown": {func(c *cluster) {
			c.silence("gateway-2", 60)
			c.Nodes["node-3"].Report.Gateways[1] = &linkpb.HeardGateway{Name: "gateway-2", AgeMs: 61_000, Process: &linkpb.ProcessReport{Run: 2, Stopped: true}}
		}, "", ""},
		"crash after a restart": {func(c *cluster) {
			c.silence("gateway-2", 9)
			c.Nodes["node-3"].Report.Gateways[1] = &linkpb.HeardGateway{Name: "gateway-2", AgeMs: 61_000, Process: &linkpb.ProcessReport{Run: 9, Stopped: true}}
		}, "ticket ProcessDown gateway-2 9", ""},
		"last gateway crashed": {func(c *cluster) { c.reports["gateway-1"].Stopped = true; c.silence("gateway-2", 9) }, "page ProcessDown gateway-2 9", ""},
		"all gateways stopped": {func(c *cluster) { c.reports["gateway-1"].Stopped, c.reports["gateway-2"].Stopped = true, true }, "page AllGatewaysDown cluster 0", "no gateway is running"},
		"one gateway drained":  {func(c *cluster) { c.gateways["gateway-1"].Drained = true }, "", ""},
		"all gateways drained": {func(c *cluster) { c.gateways["gateway-1"].Drained, c.gateways["gateway-2"].Drained = true, true }, "page AllGatewaysDown cluster 0", "drained"},
		"lost gateway has expired": {func(c *cluster) {
			c.silence("gateway-2", 20)
			c.reports["gateway-2"].Certificate.UntilUnixMs = noon.UnixMilli() - 1
		}, "page CertificateExpired gateway-2 20", ""},
		"lost gateway is revoked": {func(c *cluster) {
			c.silence("gateway-2", 20)
			c.members.Revoked = []*linkpb.Certificate{{Serial: "gateway-2"}}
		}, "page CertificateRejected gateway-2 20", ""},
		"nodes have just started": {func(c *cluster) {
			c.reports["gateway-1"].Registered = []string{"b"}
			for node := range strings.FieldsSeq(nodes) {
				c.reports[node].UptimeMs = 4000
			}
		}, "unchecked gateways", ""},
		"so has the whole cluster": {func(c *cluster) {
			for _, r := range c.reports {
				r.UptimeMs = 1000
			}
		}, "", ""},

		"one link":       {func(c *cluster) { c.have("gateway-2", NodeUnlinked, 5, "node-3") }, "ticket NodeUnlinked gateway-2+node-3 5", "gateway-2 has no link to node-3"},
		"one way":        {func(c *cluster) { c.have("node-1", LinkUnsteady, 0, "node-3") }, "ticket LinkUnsteady node-1+node-3 0", ""},
		"brief break":    {func(c *cluster) { c.have("gateway-2", NodeUnlinked, 4.9, "node-3") }, "", ""},
		"restarted peer": {func(c *cluster) { c.have(everyone, NodeUnlinked, 60, "node-3"); c.reports["node-3"].UptimeMs = 900 }, "", ""},
		"gateway reaches one node": {func(c *cluster) {
			c.have("gateway-2", NodeUnlinked, 9, "node-1")
			c.have("gateway-2", LinkUnsteady, 20, "node-2")
		}, "ticket NodeUnlinked gateway-2 20", "has no link to node-1, and has a lossy or flapping link to node-2"},
		"node cut from the gateways": {func(c *cluster) {
			c.have("gateway-1 gateway-2", NodeUnlinked, 9, "node-2")
			c.have("node-1", NodeSlow, 60, "node-2")
		}, "ticket NodeUnlinked node-2 9", "gateway-1, gateway-2"},
		"two faults": {func(c *cluster) {
			c.have("gateway-1", NodeUnlinked, 9, "node-1")
			c.have("node-3", LinkUnsteady, 9, "node-2")
		}, "ticket NodeUnlinked gateway-1+node-1 9; ticket LinkUnsteady node-3+node-2 9", ""},
		"flapping gateway between reports": {func(c *cluster) {
			c.have("gateway-2", LinkUnsteady, 9, "node-1", "node-2", "node-3")
			c.silence("gateway-2", 15)
		}, "ticket LinkUnsteady gateway-2 24", ""},
		"pausing gateway": {func(c *cluster) { c.have("gateway-2", ProcessPausing, 9); c.silence("gateway-2", 3) }, "ticket ProcessPausing gateway-2 12", ""},
		"pausing node":    {func(c *cluster) { c.have("node-2", ProcessPausing, 9); c.have(everyone, LinkUnsteady, 9, "node-2") }, "ticket ProcessPausing node-2 9", ""},
		"asker is cut off": {func(c *cluster) { c.isolate(timeout); c.have("gateway-1", ClockSkew, 70) },
			"page ClockSkew gateway-1 70; page NodeUnlinked gateway-1 60; unchecked cluster", "reaches no node"},
		"all nodes are down":   {func(c *cluster) { c.isolate(syscall.ECONNREFUSED) }, "page AllNodesDown gateway-1 60; unchecked cluster", "reaches no node"},
		"asker knows no nodes": {func(c *cluster) { c.isolate(nil); clear(c.Nodes) }, "page NodeUnlinked gateway-1 0; unchecked cluster", "knows no node's address"},
		"operator is cut off":  {func(c *cluster) { c.isolate(timeout); c.Asker, c.Own = "", nil }, "page AllNodesDown cluster 0; unchecked cluster", ""},
		"asker's operator certificate": {func(c *cluster) {
			c.isolate(errors.New("refused"))
			c.have("gateway-1", CertificateExpired, 99, "admin-cert")
		},
			"page CertificateExpired gateway-1 99; page NodeUnlinked gateway-1 60; unchecked cluster", ""},

		"node cut from the database": {func(c *cluster) {
			c.have("node-2", DatabaseDegraded, 9)
			c.have("node-1", NodeSlow, 60, "node-2")
		}, "page DatabaseDegraded node-2 9", ""},
		"two nodes are":      {func(c *cluster) { c.have("node-2", DatabaseDegraded, 9); c.have("node-3", DatabaseDegraded, 20) }, "page DatabaseDegraded node-2+node-3 20", ""},
		"database is down":   {func(c *cluster) { c.have(nodes, DatabaseDegraded, 9); c.reports["node-3"].Conditions[0].Text = "too" }, "page DatabaseDegraded database 9", ""},
		"registry is down":   {func(c *cluster) { c.have(everyone, RegistryDegraded, 9) }, "ticket RegistryDegraded registry 9", ""},
		"only for the nodes": {func(c *cluster) { c.have(nodes, RegistryDegraded, 9) }, "ticket RegistryDegraded node-1+node-2+node-3 9", ""},
		"slow node":          {func(c *cluster) { c.have("node-1", NodeSlow, 10, "node-2") }, "ticket NodeSlow node-2 10", ""},
		"slow node and a full gateway": {func(c *cluster) {
			c.have("node-1", NodeSlow, 10, "node-2")
			c.have("gateway-2", GatewayFull, 5)
			c.silence("gateway-1", 9)
		},
			"page GatewayFull gateway-2 5; ticket ProcessDown gateway-1 9; ticket NodeSlow node-2 10", ""},
		"degraded group":  {func(c *cluster) { c.have("node-1", GroupDegraded, 60, "2") }, "ticket GroupDegraded cluster 60", ""},
		"a later release": {func(c *cluster) { c.have("node-1", "Novel", 9) }, "ticket Novel node-1 9", ""},

		"expired certificate": {func(c *cluster) {
			c.have("gateway-2", CertificateExpired, 9, useCluster)
			c.have("gateway-2", NodeUnlinked, 8, "node-1")
			c.have("gateway-2", RegistryDegraded, 8)
		}, "page CertificateExpired gateway-2 9", ""},
		"revoked node": {func(c *cluster) {
			c.members.Revoked = []*linkpb.Certificate{{Serial: "node-2"}}
			c.have(everyone, NodeUnlinked, 9, "node-2")
		}, "page CertificateRejected node-2 0", "revoked"},
		"issued by a new CA": {func(c *cluster) {
			c.reports["node-2"].Certificate.Issuers = []uint64{2}
			c.have(everyone, NodeUnlinked, 9, "node-2")
		}, "page CertificateRejected node-2 0", ""},
		"trusts only a new CA": {func(c *cluster) { c.reports["gateway-1"].Certificate.Trusted = []uint64{2} }, "page CertificateRejected gateway-1 0", ""},

		"fast gateway": {func(c *cluster) { c.reports["gateway-1"].NowUnixMs += 600_000; c.have("gateway-1", ClockSkew, 70) }, "ticket ClockSkew gateway-1 70", "10m0s ahead"},
		"slow clock":   {func(c *cluster) { c.reports["node-1"].NowUnixMs -= 31_000 }, "ticket ClockSkew node-1 0", "31s behind"},
		"small skew":   {func(c *cluster) { c.reports["node-1"].NowUnixMs -= 30_000 }, "", ""},
		"operator's clock": {func(c *cluster) {
			for _, r := range c.reports {
				r.NowUnixMs += 600_000
			}
		}, "", ""},
		"gateway's key": {func(c *cluster) { c.reports["gateway-2"].TokenKeys = keys("other") }, "ticket TokenKeyMismatch gateway-2 0", "lacks the signing key of node-1, node-2, node-3"},
		"every gateway's key": {func(c *cluster) {
			c.reports["gateway-1"].TokenKeys = keys("other")
			c.reports["gateway-2"].TokenKeys = keys("other")
			c.reports["node-1"].Conditions = []*linkpb.Condition{{Name: TokenKeyMismatch, AgeMs: 40_000}}
		}, "page TokenKeyMismatch gateway-1 40; page TokenKeyMismatch gateway-2 40", "no other gateway reports that key"},
		"node's key":       {func(c *cluster) { c.reports["node-1"].TokenKeys = keys("other") }, "ticket TokenKeyMismatch node-1 0", "than node-2, node-3"},
		"rotation begins":  {func(c *cluster) { c.reports["gateway-2"].TokenKeys = keys("next", "key") }, "", ""},
		"setting":          {func(c *cluster) { c.reports["node-1"].Settings["time-zone"] = "Asia/Shanghai" }, "ticket SettingsDiffer node-1 3600", `time-zone is "Asia/Shanghai", but "UTC" on node-2, node-3`},
		"one domain":       {func(c *cluster) { c.reports["gateway-2"].Settings["domain"] = "a" }, "", ""},
		"build":            {func(c *cluster) { c.reports["node-3"].Release = "v2" }, "ticket ReleasesDiffer node-3 3600", "v2, but v1"},
		"game's own build": {func(c *cluster) { c.reports["gateway-1"].Release, c.reports["gateway-2"].Release = "v2", "v2" }, "", ""},
		"level":            {func(c *cluster) { c.reports["gateway-2"].MaxLevel, c.reports["gateway-2"].Release = 16, "v2" }, "ticket ReleasesDiffer gateway-2 3600", "16, but 15"},

		"a gateway that has not reported": {func(c *cluster) { c.gateways["gateway-2"].Process = nil }, "unchecked gateway-2", ""},
		"a node that has just been dialed": {func(c *cluster) {
			c.gateways["gateway-2"].AgeMs = 900
			c.Nodes["node-1"].Report.Gateways[1] = &linkpb.HeardGateway{Name: "gateway-2", Linked: true}
		}, "", ""},
	} {
		c := healthy()
		test.spoil(c)
		r := Diagnose(c.Findings)
		if got := summary(r); got != test.want || r.Healthy != (got == "") || !strings.Contains(fmt.Sprint(r.Problems), test.words) {
			t.Errorf("%s: %q, want %q with %q\n%+v", name, got, test.want, test.words, r)
		}
	}
}

func TestObstacles(t *testing.T) {
	ends := func(process string, in time.Duration) func(*cluster) {
		return func(c *cluster) { c.reports[process].Certificate.UntilUnixMs = noon.Add(in).UnixMilli() }
	}
	for name, test := range map[string]struct {
		spoil func(*cluster)
		want  string // the processes that are not safe to stop
	}{
		"healthy":                 {func(*cluster) {}, ""},
		"gateway has expired":     {ends("gateway-2", -time.Hour), nodes + " gateway-2"},
		"node is about to":        {ends("node-1", restartWithin-time.Second), everyone},
		"node has time left":      {ends("node-1", restartWithin), ""},
		"lost gateway":            {func(c *cluster) { ends("gateway-2", -time.Hour)(c); c.silence("gateway-2", 60) }, ""},
		"revoked":                 {func(c *cluster) { c.members.Revoked = []*linkpb.Certificate{{Serial: "gateway-1"}} }, nodes + " gateway-1"},
		"gateway with a new CA":   {func(c *cluster) { c.reports["gateway-1"].Certificate.Issuers = []uint64{2} }, nodes + " gateway-1"},
		"damaged files":           {func(c *cluster) { c.reports["node-2"].RestartObstacles = []string{"cannot load"} }, "node-2"},
		"database is down":        {func(c *cluster) { c.have(nodes, DatabaseDegraded, 60) }, nodes},
		"one node lacks it":       {func(c *cluster) { c.have("node-2", DatabaseDegraded, 60) }, ""},
		"database is behind":      {func(c *cluster) { c.have(nodes, DatabaseDegraded, 60); c.have(nodes, DatabaseBehind, 60) }, ""},
		"without certificates":    {func(c *cluster) { c.reports["node-2"].Certificate = nil }, ""},
		"expired and unreachable": {func(c *cluster) { c.lose("node-2", x509.CertificateInvalidError{Reason: x509.Expired}) }, "node-2"},
	} {
		c := healthy()
		test.spoil(c)
		safe := func(process string) bool {
			role, _, _ := strings.Cut(process, "-")
			return c.Obstacles(role, process) == nil
		}
		if got := strings.Join(slices.DeleteFunc(strings.Fields(everyone), safe), " "); got != test.want {
			t.Errorf("%s: %q may not stop, want %q", name, got, test.want)
		}
	}
}
