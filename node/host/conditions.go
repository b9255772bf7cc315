package host

import (
	"fmt"
	"strings"
	"time"

	"teahouse/node/runtime/duty"
	"teahouse/pkg/admin/health"
	"teahouse/pkg/base/latency"
	"teahouse/pkg/cluster/link/linkpb"
)

// The limits of the alerts with the same names.
const (
	overdueSeconds        = 60  // HandUnsettled, MatchesUnsaved
	overdueWebhookSeconds = 600 // WebhooksDelayed
	manyWebhooks          = 0.5 // WebhookBacklogHigh
	manyRevocations       = 0.8 // RevocationsNearLimit
	slowSync              = 100 * time.Millisecond
)

// slowCalls is the mean latency from which an outlier among the nodes is a problem. Below it, the one busy node of a quiet cluster
// stands out too.
const slowCalls = 100 * time.Millisecond

// skipShown is how long a skipped change to an inventory remains a problem.
const skipShown = time.Hour

// observe implements health.Config.Observe.
func (n *node) observe(c *health.Conditions, disk *diskWatch) {
	s := n.figures()
	n.member.Observe(c)
	n.load.Observe(c)
	if n.transport.Pauses().Within(2*time.Second) > 0 { // the latest syncs may include that pause
		disk.seen = s.Raft.Synced
	}
	disk.observe(c, s.Raft.Synced)
	observeStatus(c, s)
	c.AddDatabasePath(n.db.Path())
	observeJobs(c, &n.jobs)
	limit := n.store.ConnectionLimit()
	c.When(limit != nil, health.DatabaseConnectionLimit, "gets no further database connections: %v", limit)
	skipped := n.store.Inventories.SkippedChange(time.Now().Add(-skipShown))
	c.When(skipped != nil, health.InventoryChangeSkipped, "has skipped a hand's change to an inventory: %v", skipped)
	difference := n.keep.Difference()
	c.When(difference != "", health.RetentionDiffers, "%s", difference)
	n.settings.Problems(func(about, text string) { c.Add(health.SettingNotApplied, about, "%s", text) })
	c.When(!n.traffic.Signs(), health.TokenKeyMismatch, "no gateway accepts its token key")
	n.observeGameFailures(c)
	down := n.gamesDown()
	c.When(len(down) > 0, health.GameUnavailable, "cannot start a worker of %s", strings.Join(down, ", "))
	for _, work := range n.scriptCalls.State() {
		c.When(work.FailingMs != 0, health.GameUnavailable, "its workers hang or crash on %s", work.Kind)
	}
	if n.member.ServesCoordinator() {
		missing := n.missingGames()
		c.When(len(missing) > 0, health.GameUnavailable, "lacks %s, which a queue offers", strings.Join(missing, ", "))
		observeLatencies(c, n.traffic.Summary().Nodes)
	}
}

// observeStatus adds the conditions that a node's status shows.
func observeStatus(c *health.Conditions, s Status) {
	c.AddRegistry(s.Registry.Problem)
	c.When(s.Database.Degraded, health.DatabaseDegraded, "cannot use the database: %s", s.Database.Problem)
	c.When(s.DatabaseBehind != "", health.DatabaseBehind, "the database is behind this node: %s", s.DatabaseBehind)
	c.When(s.Redis.Degraded, health.RedisDegraded, "cannot use Redis: %s", s.Redis.Problem)
	c.When(s.Disk.Low, health.DiskLow, "its disk is nearly full, so it accepts no new tables")
	c.When(s.Restore.Refused > 0, health.GameUnavailable, "cannot restore %d correspondence matches, whose game may be missing", s.Restore.Refused)
	c.When(s.Restore.Waiting > 0, health.MatchesNotRestored, "%d correspondence matches wait for a restore", s.Restore.Waiting)
	c.When(s.Revocations.Unsaved > 0, health.RevocationsUnsaved, "%d revoked logins are not saved in the database", s.Revocations.Unsaved)
	c.When(s.Revocations.Usage > manyRevocations, health.RevocationsNearLimit, "revoked logins have reached 80%% of a limit")
	c.When(s.Backend.Webhooks.OldestSeconds > overdueWebhookSeconds, health.WebhooksDelayed, "a webhook event has waited for over 10 minutes")
	backlog := s.Backend.Webhooks.Usage
	c.When(backlog > manyWebhooks, health.WebhookBacklogHigh, "undelivered webhook events have reached %.0f%% of --webhook-backlog", 100*backlog)
	c.When(s.Backend.ProviderDown, health.IdentityProviderDown, "cannot fetch the keys of an OIDC provider")
	c.When(s.Packs.Missing > 0, health.ArchivesMissing, "%d hand archives are missing from the object store", s.Packs.Missing)
	c.When(s.Objects.Thin > 0, health.ObjectsThin, "%d of its objects are under-replicated", s.Objects.Thin)
	for _, g := range s.Replicas {
		observeReplica(c, g)
	}
	observeWithdrawn(c, s.Replicas)
	for _, node := range s.Health.Nodes {
		const text = "is on probation (%s), and gets no replicas or leadership"
		switch node.Probation {
		case "":
		case "flapping":
			c.Add(health.NodeOnProbation, node.Node, text+": it has kept crashing or losing contact", node.Probation)
		default:
			c.Add(health.NodeOnProbation, node.Node, text, node.Probation)
		}
	}
	for _, g := range s.Health.Groups {
		if g.Degraded {
			c.Add(health.GroupDegraded, fmt.Sprint(g.Group), "group %d lacks a replica that is in sync", g.Group)
		}
	}
}

// observeJobs adds the background jobs in trouble, unless a condition in c explains them.
func observeJobs(c *health.Conditions, jobs *duty.Ledger) {
	if c.Has(health.DatabaseDegraded) {
		jobs.Excuse()
	}
	for _, t := range jobs.Troubles() {
		lacksDatabase := t.Job.Database && c.Has(health.DatabaseDegraded)
		lacksRedis := t.Job == duty.Leaderboards && c.Has(health.RedisDegraded)
		if lacksDatabase || lacksRedis {
			continue
		}
		c.Add(health.JobFailing, t.Job.Name, "its background job %q %s", t.Job.Name, t.What)
		(*c)[len(*c)-1].AgeMs = uint64(time.Since(t.Since).Milliseconds())
	}
}

func observeReplica(c *health.Conditions, g GroupStatus) {
	c.When(g.Halted != "", health.ReplicaHalted, "has halted a replica, because the log needs a newer release")
	c.When(g.Incompatible > 0, health.GameIncompatible, "its build cannot continue tables of %s", g.IncompatibleGames)
	if !g.Serving { // a follower that is cut off has outdated figures
		return
	}
	c.When(g.Paused > 0, health.MatchesPaused, "has paused correspondence matches, because their game is failing or missing")
	c.When(g.ClocksPaused, health.MatchClocksPaused, "an operator has paused all correspondence matches")
	c.When(g.Delayed, health.SettlementDelayed, "has stopped dealing, because the database does not accept results")
	c.When(g.OldestSeconds > overdueSeconds, health.HandUnsettled, "a finished hand has been unsettled for over a minute")
	c.When(g.UnsavedSeconds > overdueSeconds, health.MatchesUnsaved, "correspondence matches have had no checkpoint for over a minute")
}

// observeWithdrawn adds one condition for the live tables whose game version the node lacks, in however many shards.
func observeWithdrawn(c *health.Conditions, replicas []GroupStatus) {
	var shards []string
	for _, g := range replicas {
		if g.Withdrawn != "" {
			shards = append(shards, fmt.Sprintf("%s on shard %d", g.Withdrawn, g.Group))
		}
	}
	if len(shards) == 0 {
		return
	}
	const named = 2 // so that the remedy fits into a condition's text
	if len(shards) > named {
		shards = append(shards[:named], "more (see admin games)")
	}
	c.Add(health.GameUnavailable, "withdrawn", "cannot play the live tables of %s. A rollback waits for them; if no node has that version, they are "+
		"voided after 10 minutes. Deploy a release that has it, or run admin end-table --game NAME --version N --reason TEXT", strings.Join(shards, ", "))
}

func observeLatencies(c *health.Conditions, nodes []*linkpb.NodeLatency) {
	for _, node := range nodes {
		mean := time.Duration(node.MeanUs) * time.Microsecond
		if node.Outlier && mean >= slowCalls {
			c.Add(health.NodeSlow, node.Node, "takes %v per call of a gateway, much longer than its peers", mean.Round(time.Millisecond))
		}
	}
}

// diskWatch judges the latest syncs of the Raft log. Its verdict stands until there are newer ones.
type diskWatch struct {
	seen latency.Snapshot
	mean time.Duration
}

func (w *diskWatch) observe(c *health.Conditions, synced latency.Snapshot) {
	recent, syncs := synced.Since(w.seen), uint64(0)
	for _, count := range recent.Counts {
		syncs += count
	}
	if syncs > 0 {
		w.seen, w.mean = synced, time.Duration(recent.SumUS/syncs)*time.Microsecond
	}
	if w.mean >= slowSync {
		c.Add(health.DiskSlow, "", "a sync of its disk takes %v", w.mean.Round(time.Millisecond))
	}
}
