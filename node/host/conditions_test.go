package host

import (
	"errors"
	"strings"
	"testing"
	"time"

	"teahouse/node/membership"
	"teahouse/node/runtime/duty"
	"teahouse/pkg/admin/health"
	"teahouse/pkg/base/latency"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/registry/signed"
)

func names(c health.Conditions) string {
	var all []string
	for _, one := range c {
		all = append(all, one.Name+one.About)
	}
	return strings.Join(all, " ")
}

func TestStatusShowsConditions(t *testing.T) {
	for want, spoil := range map[string]func(s *Status, leader *GroupStatus){
		"": func(s *Status, g *GroupStatus) {
			s.Revocations.Usage, s.Backend.Webhooks.OldestSeconds, g.OldestSeconds, g.UnsavedSeconds = 0.8, 600, 60, 60
			s.Replicas[1] = GroupStatus{Paused: 1, ClocksPaused: true, UnsavedSeconds: 99}
			s.Health = membership.Stats{Nodes: []membership.NodeHealth{{Impaired: "yes"}}, Groups: []membership.GroupHealth{{}}}
		},
		health.RegistryDegraded:     func(s *Status, _ *GroupStatus) { s.Registry.Problem = "denied" },
		health.DatabaseDegraded:     func(s *Status, _ *GroupStatus) { s.Database.Degraded = true },
		health.DatabaseBehind:       func(s *Status, _ *GroupStatus) { s.DatabaseBehind = "by much" },
		health.RedisDegraded:        func(s *Status, _ *GroupStatus) { s.Redis.Degraded = true },
		health.DiskLow:              func(s *Status, _ *GroupStatus) { s.Disk.Low = true },
		health.MatchesNotRestored:   func(s *Status, _ *GroupStatus) { s.Restore.Waiting = 1 },
		health.RevocationsUnsaved:   func(s *Status, _ *GroupStatus) { s.Revocations.Unsaved = 1 },
		health.RevocationsNearLimit: func(s *Status, _ *GroupStatus) { s.Revocations.Usage = 0.81 },
		health.WebhooksDelayed:      func(s *Status, _ *GroupStatus) { s.Backend.Webhooks.OldestSeconds = 601 },
		health.WebhookBacklogHigh:   func(s *Status, _ *GroupStatus) { s.Backend.Webhooks.Usage = 0.51 },
		health.IdentityProviderDown: func(s *Status, _ *GroupStatus) { s.Backend.ProviderDown = true },
		health.ArchivesMissing:      func(s *Status, _ *GroupStatus) { s.Packs.Missing = 1 },
		health.GameUnavailable:      func(s *Status, _ *GroupStatus) { s.Restore.Refused = 1 },
		health.ObjectsThin:          func(s *Status, _ *GroupStatus) { s.Objects.Thin = 1 },
		health.ReplicaHalted:        func(s *Status, g *GroupStatus) { g.Halted, s.Replicas[1].Halted = "new", "new" },
		health.GameIncompatible:     func(s *Status, _ *GroupStatus) { s.Replicas[1].Incompatible = 1 },
		health.MatchesPaused:        func(_ *Status, g *GroupStatus) { g.Paused = 1 },
		health.MatchClocksPaused:    func(_ *Status, g *GroupStatus) { g.ClocksPaused = true },
		health.SettlementDelayed:    func(_ *Status, g *GroupStatus) { g.Delayed = true },
		health.HandUnsettled:        func(_ *Status, g *GroupStatus) { g.OldestSeconds = 61 },
		health.MatchesUnsaved:       func(_ *Status, g *GroupStatus) { g.UnsavedSeconds = 61 },
		"NodeOnProbationa": func(s *Status, _ *GroupStatus) {
			s.Health.Nodes = []membership.NodeHealth{{Node: "a", Probation: "flapping"}}
		},
		"GroupDegraded2": func(s *Status, _ *GroupStatus) {
			s.Health.Groups = []membership.GroupHealth{{Group: 2, Degraded: true}}
		},
	} {
		s := Status{Replicas: []GroupStatus{{Serving: true}, {}}}
		spoil(&s, &s.Replicas[0])
		var c health.Conditions
		if observeStatus(&c, s); names(c) != want {
			t.Errorf("%q, want %q", names(c), want)
		}
	}
}

func TestWithdrawnTablesAreNamedWithTheirRemedy(t *testing.T) {
	for _, shards := range []uint32{1, 64} {
		var s Status
		for group := range shards {
			s.Replicas = append(s.Replicas, GroupStatus{Group: group + 1, Withdrawn: "quiz version 2 (1000 open)"})
		}
		var c health.Conditions
		observeStatus(&c, s)
		if len(c) != 1 || c[0].Name != health.GameUnavailable || !strings.Contains(c[0].Text, "quiz version 2 (1000 open) on shard 1") ||
			!strings.HasSuffix(c[0].Text, "--version N --reason TEXT") {
			t.Errorf("%d shards: %v", shards, c)
		}
	}
}

func TestSlowDisksAndNodes(t *testing.T) {
	var watch diskWatch
	var synced latency.Histogram
	for i, step := range []struct {
		sync time.Duration // 0 = none
		want string
	}{{0, ""}, {slowSync - time.Millisecond, ""}, {slowSync, health.DiskSlow}, {0, health.DiskSlow}, {time.Millisecond, ""}} {
		if step.sync > 0 {
			synced.Observe(step.sync)
		}
		var c health.Conditions
		if watch.observe(&c, synced.Snapshot()); names(c) != step.want {
			t.Errorf("step %d: %q", i, names(c))
		}
	}
	var c health.Conditions
	observeLatencies(&c, []*linkpb.NodeLatency{{Node: "a", MeanUs: 99_000, Outlier: true}, {Node: "b", MeanUs: 100_000, Outlier: true}, {Node: "c", MeanUs: 500_000}})
	if names(c) != "NodeSlowb" {
		t.Error(c)
	}
	down := signed.Stats{Degraded: true}
	if addressObstacle("127.0.0.1:0", down) == nil || addressObstacle("127.0.0.1:7700", down) != nil || addressObstacle("127.0.0.1:0", signed.Stats{}) != nil {
		t.Error("only a new address needs the registry")
	}
}

func TestDatabaseOutageExcusesOnlyTheJobsThatNeedIt(t *testing.T) {
	var jobs duty.Ledger
	ctx := jobs.Attach(t.Context())
	for _, job := range []duty.Job{duty.Retention, duty.ObjectRepair, duty.ObjectScrub, duty.DiskCheck, duty.WordList, duty.SecretReload} {
		job.End(ctx, errors.New("denied"))
		job.End(ctx, errors.New("denied"))
	}
	for _, outage := range []bool{true, false} {
		var c health.Conditions
		c.When(outage, health.DatabaseDegraded, "cannot use the database")
		observeJobs(&c, &jobs)
		var failing []string
		for _, one := range c {
			if one.Name == health.JobFailing {
				failing = append(failing, one.About)
			}
		}
		if got := strings.Join(failing, ", "); got != "backend secret, disk check, object repair, object scrub, word list" {
			t.Errorf("outage %v: %q are failing", outage, got)
		}
	}
}
