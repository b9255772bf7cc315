// Package monitoring holds the Prometheus and Grafana configuration. It has tests only.
package monitoring

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"teahouse/pkg/admin/health"
)

// samples maps a series as a process exports it to its value. "+N" is a counter that grows by N each minute.
type samples map[string]string

// cluster maps the host of a scrape target to its samples. A target without samples is down.
type cluster map[string]samples

func healthy() cluster {
	c := cluster{}
	for i, name := range []string{"node-1", "node-2", "node-3"} {
		c[name] = samples{
			`groups{}`: "3", `disk_low{}`: "0", `packs_missing{}`: "0", `objects_thin{}`: "0",
			`database_degraded{}`: "0", `redis_degraded{}`: "0", `registry_degraded{}`: "0", `database_refused_total{}`: "+30",
			`backend_webhooks_oldest_seconds{}`: "600", `backend_webhooks_usage{}`: "0.5", `backend_webhooks_dropped_total{}`: "2", `backend_provider_down{}`: "0",
			`certificate_until_timestamp_seconds{}`:         fmt.Sprint(31 * 86400),
			`peers_linked{peer="node-9",role="node"}`:       "1",
			`peers_linked{peer="gateway-1",role="gateway"}`: "1", `peers_linked{peer="gateway-2",role="gateway"}`: "1",
			`members_max_level{node="node-1"}`: "15", `members_max_level{node="node-2"}`: "15", `members_max_level{node="node-3"}`: "15",
			`members_spared{node="node-1"}`: "0", `members_spared{node="node-2"}`: "0", `members_spared{node="node-3"}`: "0",
			`gateways_lost{gateway="gone"}`:            fmt.Sprint(i % 2), // one node has missed its shutdown
			`peers_linked{peer="gone",role="gateway"}`: "0",               // a stopped gateway stays listed for ten minutes
			`raft_synced_seconds_bucket{le="0.05"}`:    "+1000", `raft_synced_seconds_bucket{le="1"}`: "+1001", `raft_synced_seconds_bucket{le="+Inf"}`: "+1001",
		}
		for group := range 3 {
			for metric, value := range map[string]bool{"serving": group == i, "halted": false, "settlement_delayed": false} {
				c[name][fmt.Sprintf(`replicas_%s{group="%d"}`, metric, group)] = map[bool]string{false: "0", true: "1"}[value]
			}
		}
		c[name][`replicas_voided_total{group="1"}`], c[name][`replicas_settlement_conflicts_total{group="1"}`] = "2", "2" // old incidents: constant counters must not alert
		c[name][`replicas_diverged_total{group="1"}`] = "2"
	}
	for _, name := range []string{"gateway-1", "gateway-2"} {
		c[name] = samples{
			`public_certificate_until_timestamp_seconds{}`: fmt.Sprint(8 * 86400),
			`public_certificates_missing{}`:                "0", `problems{problem="ClockSkew"}`: "0",
			`certificates_until_timestamp_seconds{use="tls.crt",public="true"}`:  fmt.Sprint(8 * 86400),
			`certificates_until_timestamp_seconds{use="cluster",public="false"}`: fmt.Sprint(31 * 86400),
			`door_conns{}`: "900", `door_max_conns{}`: "1000", `peers_linked{peer="node-1",role="node"}`: "1",
			`nodes_took_seconds_bucket{le="0.25"}`: "+1000", `nodes_took_seconds_bucket{le="2"}`: "+1001", `nodes_took_seconds_bucket{le="+Inf"}`: "+1001",
		}
	}
	return c
}

func set(host, series, value string) func(cluster) {
	return func(c cluster) { c[host][series] = value }
}

// heap gives a process a heap of some bytes, 50 bytes of stacks and a limit of 1,000.
func heap(host, bytes string) func(cluster) {
	return func(c cluster) {
		maps.Copy(c[host], samples{`go_memstats_heap_alloc_bytes{}`: bytes, `go_memstats_stack_inuse_bytes{}`: "50", `go_gc_gomemlimit_bytes{}`: "1000"})
	}
}

// latencies gives the nodes these mean latencies in ms. A node with 0 gets no calls.
func latencies(means ...int) func(cluster) {
	return func(c cluster) {
		for i, ms := range means {
			c["gateway-1"][fmt.Sprintf(`upstream_took_seconds_sum{node="node-%d"}`, i+1)] = fmt.Sprint("+", ms)
			c["gateway-1"][fmt.Sprintf(`upstream_took_seconds_count{node="node-%d"}`, i+1)] = fmt.Sprint("+", 1000*min(1, ms))
		}
	}
}

func stop(hosts ...string) func(cluster) {
	return func(c cluster) {
		for _, host := range hosts {
			c[host] = nil
		}
	}
}

// without removes a host's series that begin with prefix, and makes further changes.
func without(host, prefix string, more ...func(cluster)) func(cluster) {
	return func(c cluster) {
		maps.DeleteFunc(c[host], func(series, _ string) bool { return strings.HasPrefix(series, prefix) })
		for _, change := range more {
			change(c)
		}
	}
}

// left adds a node that has stopped gracefully and is still a member, and makes further changes.
func left(host string, more ...func(cluster)) func(cluster) {
	return func(c cluster) {
		for _, name := range []string{"node-1", "node-2", "node-3"} {
			c[name][`members_spared{node="`+host+`"}`], c[name][`members_max_level{node="`+host+`"}`] = "1", "15"
			c[name][`peers_linked{peer="`+host+`",role="node"}`] = "0"
		}
		c[host] = nil
		for _, change := range more {
			change(c)
		}
	}
}

func forget(host string) func(cluster) { return func(c cluster) { delete(c, host) } }

func problem(host, name string) func(cluster) { return set(host, `problems{problem="`+name+`"}`, "1") }

// scenario lists all alerts that fire, as NAME or NAME@HOST, so it also checks that the others stay quiet.
type scenario struct {
	change  func(cluster)
	minutes int
	firing  string
}

// blindSpots has, for every alert, a scenario in which its series is missing for a bad reason, and this or another alert fires.
var blindSpots = map[string]scenario{
	// service discovery lists no target
	"AllNodesDown AllGatewaysDown ProcessNotScraped GatewayLost": {func(c cluster) { clear(c) }, 2, "AllNodesDown AllGatewaysDown"},
	// a node that runs is not among the targets
	`ProcessDown ProcessProblem ClusterFull ProcessRestarting ReplicaHalted SnapshotDamaged SettlementConflict TableBroken GameIncompatible TableDiverged
	DatabaseBehind RedisDegraded DatabaseBusy DiskLow WebhooksDropped IdentityProviderDown ArchivesMissing ObjectsThin`: {
		func(c cluster) { delete(c, "node-3"); c["node-1"][`replicas_serving{group="2"}`] = "1" }, 6, "ProcessNotScraped",
	},
	// nor is a gateway
	"GatewayFull MovesSlow MemoryLow RegistryDegraded PublicCertificateMissing": {forget("gateway-2"), 6, "ProcessNotScraped"},
	// a process waits at its start, as for a valid certificate, and answers scrapes with 503
	"CertificateEnds CertificateExpired": {stop("gateway-1"), 2, "ProcessDown@gateway-1"},
	// only the coordinator's leader has the figure, and there is none
	"GroupDegraded NodeOnProbation GatewayOutdated MatchesNotRestored RevocationsUnsaved RevocationsNearLimit WebhooksDelayed WebhookBacklogHigh": {
		set("node-1", `replicas_serving{group="0"}`, "0"), 1, "ShardWithoutLeader",
	},
	// the same for a shard
	"MatchesPaused MatchClocksPaused HandUnsettled MatchesUnsaved": {set("node-2", `replicas_serving{group="1"}`, "0"), 1, "ShardWithoutLeader"},
	// no running node has a replica of a group
	"ShardWithoutLeader SettlementDelayed": {set("node-1", `groups{}`, "4"), 2, "ShardDown"},
	"ShardDown":                            {stop("node-1", "node-2", "node-3"), 2, "AllNodesDown ProcessDown@node-1 ProcessDown@node-2 ProcessDown@node-3"},
	// a gateway knows no node's address
	"NodeUnlinked NodeSlow": {without("gateway-1", "peers_", problem("gateway-1", "NodeUnlinked")), 2, "NodeUnlinked@gateway-1"},
	// no sync completes
	"DiskSlow": {without("node-3", "raft_synced", problem("node-3", "DiskSlow")), 6, "DiskSlow@node-3"},
	// the path loses packets, and the store's own check succeeds
	"DatabaseDegraded": {problem("node-3", "DatabaseDegraded"), 2, "DatabaseDegraded@node-3"},
	// the CA has issued nothing
	"PublicCertificateExpiring PublicCertificateExpired": {
		without("gateway-1", "public_", set("gateway-1", `public_certificates_missing{}`, "1")), 6, "PublicCertificateMissing@gateway-1",
	},
}

var scenarios = append(slices.Collect(maps.Values(blindSpots)), []scenario{
	{func(cluster) {}, 70, ""},
	{stop("gateway-2"), 0, ""},
	{stop("gateway-2"), 2, "ProcessDown@gateway-2"},
	{stop("gateway-1", "gateway-2"), 2, "AllGatewaysDown ProcessDown@gateway-1 ProcessDown@gateway-2"},
	{stop("node-2", "node-3"), 2, "ShardWithoutLeader ProcessDown@node-2 ProcessDown@node-3"},
	{left("node-4"), 6, ""},
	{left("node-4", forget("node-4")), 6, ""},
	{stop("node-4"), 6, ""}, // it is forgotten, but still a target
	{left("node-4", stop("gateway-2")), 2, "ProcessDown@gateway-2"},
	{left("node-4", stop("node-3")), 2, "ShardWithoutLeader ProcessDown@node-3 ProcessDown@node-4"},
	{stop("gateway-2"), 6, "ProcessDown@gateway-2"}, // it is among the targets
	{func(c cluster) {
		c["node-1"][`gateways_lost{gateway="gone"}`], c["node-3"][`gateways_lost{gateway="gone"}`] = "1", "1"
	}, 2, "GatewayLost"},
	{problem("gateway-1", "ClockSkew"), 2, "ProcessProblem@gateway-1"},
	{problem("node-1", "ClusterFull"), 2, "ClusterFull@node-1"},
	{set("node-1", `health_groups_degraded{group="1"}`, "1"), 4, ""}, // a restart or a repair
	{set("node-1", `health_groups_degraded{group="1"}`, "1"), 6, "GroupDegraded"},
	{set("node-1", `health_groups_degraded{group="1"}`, "1 1 0 1 1 0 1 1 0 1"), 10, "GroupDegraded"},
	{set("node-1", `health_nodes_probation{node="node-2"}`, "1"), 2, ""},
	{set("node-1", `health_nodes_probation{node="node-2"}`, "1"), 6, "NodeOnProbation"},
	{set("node-2", `process_start_time_seconds{}`, "+60"), 3, ""},
	{set("node-2", `process_start_time_seconds{}`, "+60"), 4, "ProcessRestarting@node-2"},
	{set("node-1", `replicas_halted{group="1"}`, "1"), 1, "ReplicaHalted@node-1"},
	{set("node-1", `raft_damaged_snapshots_total{}`, "0 1 1 1"), 3, "SnapshotDamaged@node-1"},
	{set("node-2", `replicas_settlement_conflicts_total{group="1"}`, "+1"), 2, "SettlementConflict@node-2"},
	{set("node-1", `revocations_unsaved{}`, "3"), 2, ""},
	{set("node-1", `revocations_unsaved{}`, "3"), 7, "RevocationsUnsaved"},
	{set("node-1", `revocations_usage{}`, "0.8"), 1, ""},
	{set("node-1", `revocations_usage{}`, "0.81"), 1, "RevocationsNearLimit"},
	{set("node-1", `restore_waiting{}`, "3"), 2, ""},
	{set("node-1", `restore_waiting{}`, "3"), 12, "MatchesNotRestored@node-1"},
	{set("node-2", `replicas_voided_total{group="1"}`, "+1"), 2, "TableBroken@node-2"},
	{set("node-2", `replicas_paused_matches{group="1"}`, "3"), 0, ""}, // a worker restarts
	{set("node-2", `replicas_paused_matches{group="1"}`, "3"), 2, "MatchesPaused"},
	{set("node-2", `replicas_match_clocks_paused{group="1"}`, "1"), 50, ""},
	{set("node-2", `replicas_match_clocks_paused{group="1"}`, "1"), 62, "MatchClocksPaused"},
	{set("node-3", `replicas_match_clocks_paused{group="1"}`, "1"), 62, ""}, // a follower that has missed the resume
	{set("node-3", `replicas_incompatible_tables{group="1"}`, "3"), 0, ""},  // no alert yet: replaying the rest of the log may end the tables
	{set("node-3", `replicas_incompatible_tables{group="1"}`, "3"), 2, "GameIncompatible@node-3"},
	{set("node-2", `replicas_diverged_total{group="1"}`, "+1"), 2, "TableDiverged@node-2"},
	{set("node-2", `replicas_settlement_delayed{group="1"}`, "1"), 2, "SettlementDelayed"},
	{set("node-2", `replicas_unsettled_oldest_seconds{group="1"}`, "60"), 1, ""},
	{set("node-2", `replicas_unsettled_oldest_seconds{group="1"}`, "61"), 1, "HandUnsettled"},
	{set("node-3", `replicas_unsettled_oldest_seconds{group="1"}`, "61"), 1, ""}, // a follower
	{set("node-2", `replicas_unsaved_oldest_seconds{group="1"}`, "60"), 1, ""},
	{set("node-2", `replicas_unsaved_oldest_seconds{group="1"}`, "61"), 1, "MatchesUnsaved"},
	{set("node-3", `replicas_unsaved_oldest_seconds{group="1"}`, "61"), 1, ""}, // a follower
	{set("gateway-1", `registry_degraded{}`, "1"), 0, ""},
	{set("gateway-1", `registry_degraded{}`, "1"), 2, "RegistryDegraded@gateway-1"},
	{set("node-1", `database_degraded{}`, "1"), 0, ""}, // a switchover that recovers in time
	{set("node-1", `database_degraded{}`, "1"), 2, "DatabaseDegraded@node-1"},
	{set("node-1", `database_behind{}`, "1"), 1, "DatabaseBehind@node-1"},
	{set("node-1", `health_gateways_outdated{gateway="gateway-2"}`, "1"), 12, ""}, // a rolling upgrade
	{set("node-1", `health_gateways_outdated{gateway="gateway-2"}`, "1"), 31, "GatewayOutdated"},
	{set("node-1", `redis_degraded{}`, "1"), 2, "RedisDegraded@node-1"},
	{set("node-1", `database_refused_total{}`, "+120"), 12, "DatabaseBusy@node-1"},
	{heap("node-1", "650"), 12, ""},
	{heap("node-1", "651"), 12, "MemoryLow@node-1"},
	{set("node-3", `disk_low{}`, "1"), 1, "DiskLow@node-3"},
	{set("node-3", `raft_synced_seconds_bucket{le="0.05"}`, "+900"), 12, "DiskSlow@node-3"},
	{set("node-1", `peers_linked{peer="node-9",role="node"}`, "0"), 2, "NodeUnlinked@node-1"},
	{set("gateway-1", `peers_linked{peer="node-1",role="node"}`, "0"), 2, "NodeUnlinked@gateway-1"},
	{set("gateway-1", `nodes_took_seconds_bucket{le="0.25"}`, "+900"), 12, "MovesSlow"},
	{latencies(2, 45, 3), 2, ""},
	{latencies(2, 45, 3), 5, "NodeSlow"},
	{latencies(2, 45, 0, 0), 5, "NodeSlow"},
	{latencies(2, 19, 3), 5, ""},
	{latencies(2, 100, 390), 5, ""},
	{set("gateway-1", `door_conns{}`, "901"), 2, "GatewayFull@gateway-1"},
	{set("node-2", `backend_webhooks_oldest_seconds{}`, "601"), 1, "WebhooksDelayed"},
	{set("node-2", `backend_webhooks_usage{}`, "0.51"), 1, "WebhookBacklogHigh"},
	{set("node-2", `backend_webhooks_dropped_total{}`, "+1"), 2, "WebhooksDropped@node-2"},
	{set("node-2", `backend_provider_down{}`, "1"), 2, ""},
	{set("node-2", `backend_provider_down{}`, "1"), 6, "IdentityProviderDown@node-2"},
	{set("node-1", `packs_missing{}`, "1"), 1, "ArchivesMissing@node-1"},
	{set("node-1", `objects_thin{}`, "1"), 50, ""},
	{set("node-1", `objects_thin{}`, "1"), 70, "ObjectsThin@node-1"},
	{set("node-1", `certificate_until_timestamp_seconds{}`, fmt.Sprint(29*86400)), 1, "CertificateEnds@node-1"},
	{set("gateway-1", `public_certificate_until_timestamp_seconds{}`, fmt.Sprint(6*86400)), 1, "PublicCertificateExpiring@gateway-1"},
	{set("gateway-1", `public_certificate_until_timestamp_seconds{}`, "1"), 1, "PublicCertificateExpired@gateway-1"},
	{set("gateway-1", `certificates_until_timestamp_seconds{use="admin-cert",public="false"}`, fmt.Sprint(29*86400)), 1, "CertificateEnds@gateway-1"},
	{set("gateway-1", `certificates_until_timestamp_seconds{use="cluster",public="false"}`, "1"), 1, "CertificateExpired@gateway-1"},
	{set("node-1", `certificate_until_timestamp_seconds{}`, "1"), 1, "CertificateExpired@node-1"},
}...)

type job struct {
	Name    string `json:"job_name"`
	Honor   bool   `json:"honor_labels"`
	Statics []struct {
		Targets []string
		Labels  map[string]string
	} `json:"static_configs"`
}

// scrape returns promtool's input series: the cluster's samples with the labels that Prometheus gives them under this job.
func (j job) scrape(c cluster, minutes int) (series []any) {
	add := func(name string, labels map[string]string, value string) {
		var pairs []string
		for _, key := range slices.Sorted(maps.Keys(labels)) {
			pairs = append(pairs, fmt.Sprintf("%s=%q", key, labels[key]))
		}
		if value[0] == '+' {
			value = "0" + value
		} else {
			value += "+0"
		}
		series = append(series, map[string]string{"series": name + "{" + strings.Join(pairs, ",") + "}", "values": fmt.Sprintf("%sx%d", value, minutes+1)})
	}
	for _, static := range j.Statics {
		for _, address := range static.Targets {
			host, _, _ := strings.Cut(address, ":")
			exported, discovered := c[host]
			if !discovered {
				continue
			}
			target := map[string]string{"job": j.Name, "instance": host}
			maps.Copy(target, static.Labels)
			add("up", target, fmt.Sprint(min(len(exported), 1)))
			for text, value := range exported {
				name, own, _ := strings.Cut(strings.TrimSuffix(text, "}"), "{")
				labels := maps.Clone(target)
				for pair := range strings.FieldsFuncSeq(own, func(r rune) bool { return r == ',' }) {
					key, quoted, _ := strings.Cut(pair, "=")
					if target[key] != "" && !j.Honor {
						key = "exported_" + key
					}
					labels[key] = strings.Trim(quoted, `"`)
				}
				if !strings.HasPrefix(name, "go_") && !strings.HasPrefix(name, "process_") {
					name = "teahouse_" + name
				}
				add(name, labels, value)
			}
		}
	}
	return series
}

func load(t *testing.T, file string, into any) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	var tree map[string]any
	err = yaml.Unmarshal(text, &tree)
	if err == nil {
		text, err = json.Marshal(tree)
	}
	if err == nil {
		err = json.Unmarshal(text, into)
	}
	if err != nil {
		t.Fatalf("%s: %v", file, err)
	}
}

// Every alert has a scenario in which it fires, one without its series, a severity, a summary and a runbook. Every problem of admin health
// has a runbook, and an alert if a process exports it.
func TestEveryAlertIsCovered(t *testing.T) {
	var rules struct {
		Groups []struct {
			Rules []struct {
				Alert, Expr string
				Labels      struct{ Severity string }
				Annotations struct{ Summary string }
			}
		}
	}
	load(t, "alerts.yaml", &rules)
	runbooks, err := os.ReadFile("../docs/en/operating/alerts.md")
	if err != nil {
		t.Fatal(err)
	}
	covered := make(map[string]bool)
	for _, s := range scenarios {
		for alert := range strings.FieldsSeq(s.firing) {
			name, _, _ := strings.Cut(alert, "@")
			covered[name] = true
		}
	}
	blind := strings.Fields(strings.Join(slices.Collect(maps.Keys(blindSpots)), " "))
	alerted := make(map[string]int)
	for _, group := range rules.Groups {
		for _, r := range group.Rules {
			alerted[r.Alert]++
			if r.Alert == "ProcessProblem" {
				for name := range strings.SplitSeq(strings.Split(r.Expr, `"`)[1], "|") {
					alerted[name]++
				}
			}
			if !slices.Contains(blind, r.Alert) {
				t.Errorf("%s needs an entry in blindSpots", r.Alert)
			}
			if !covered[r.Alert] || !strings.Contains(string(runbooks), "\n## "+r.Alert+"\n") {
				t.Errorf("%s needs a scenario and a runbook", r.Alert)
			}
			if !slices.Contains([]string{"page", "ticket"}, r.Labels.Severity) || r.Annotations.Summary == "" {
				t.Errorf("%s needs a severity and a summary", r.Alert)
			}
		}
	}
	for name, exported := range health.Names() {
		if exported && alerted[name] != 1 {
			t.Errorf("%d rules cover the problem %s, want its own or ProcessProblem", alerted[name], name)
		}
		if !strings.Contains(string(runbooks), "\n## "+name+"\n") {
			t.Errorf("the problem %s needs a runbook", name)
		}
	}
}

// TestAlerts runs the scenarios through promtool, with the shipped scrape job and with honor_labels inverted.
func TestAlerts(t *testing.T) {
	if os.Getenv("TEAHOUSE_SLOW") == "" {
		t.Skip("TEAHOUSE_SLOW is not set")
	}
	if _, err := exec.LookPath("promtool"); err != nil {
		t.Skip("promtool is not installed")
	}
	var config struct {
		Jobs []job `json:"scrape_configs"`
	}
	load(t, "prometheus.yaml", &config)
	config.Jobs[0].Statics[0].Targets = append(config.Jobs[0].Statics[0].Targets, "node-4:7780") // only some scenarios discover it
	shipped, inverted := config.Jobs[0], config.Jobs[0]
	inverted.Honor = !shipped.Honor

	var tests []any
	for _, j := range []job{shipped, inverted} {
		for i, s := range scenarios {
			if j.Honor != shipped.Honor && s.minutes > 10 { // the long scenarios cost most, and none depends on a peer's role
				continue
			}
			c := healthy()
			s.change(c)
			want := []any{}
			for alert := range strings.FieldsSeq(s.firing) {
				name, host, _ := strings.Cut(alert, "@")
				labels := fmt.Sprintf("{alertname=%q}", name)
				if host != "" {
					labels = fmt.Sprintf("{alertname=%q,instance=%q}", name, host)
				}
				want = append(want, map[string]any{"labels": labels, "value": 1})
			}
			tests = append(tests, map[string]any{
				"name": fmt.Sprintf("scenario %d, honor_labels %v", i, j.Honor), "interval": "1m", "input_series": j.scrape(c, s.minutes),
				"promql_expr_test": []any{map[string]any{
					"expr": `max by (alertname, instance) (ALERTS{alertstate="firing"})`, "eval_time": fmt.Sprint(s.minutes, "m"), "exp_samples": want,
				}},
			})
		}
	}
	rules, err := filepath.Abs("alerts.yaml")
	if err != nil {
		t.Fatal(err)
	}
	text, err := json.Marshal(map[string]any{"rule_files": []string{rules}, "evaluation_interval": "1m", "tests": tests})
	file := filepath.Join(t.TempDir(), "tests.yaml")
	if err == nil {
		err = os.WriteFile(file, text, 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{{"check", "config", "--syntax-only", "prometheus.yaml"}, {"test", "rules", file}} {
		if out, err := exec.Command("promtool", args...).CombinedOutput(); err != nil {
			t.Errorf("promtool %s: %v\n%s", args[0], err, out)
		}
	}
}
