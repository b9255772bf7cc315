// Package health finds out what is wrong with a cluster. Each process runs a Monitor, which tracks the conditions that the process
// observes and exports them. Diagnose turns the reports of all processes into one list of problems, with causes instead of their effects.
//
//	monitor := health.NewMonitor(health.Config{Transport: transport, Observe: observe})
//	go monitor.Run(ctx)
//	result := health.Diagnose(findings) // package operator collects the findings
//
// Rates and trends are left to Prometheus. Nodes, gateways and the packages for operators import this package.
package health

import (
	"slices"
	"time"
)

// The names of problems. Each is the title of a runbook, and the name of an alert if one exists.
const (
	AllGatewaysDown           = "AllGatewaysDown"
	AllNodesDown              = "AllNodesDown"
	ArchivesMissing           = "ArchivesMissing"
	CertificateEnds           = "CertificateEnds"
	CertificateExpired        = "CertificateExpired"
	CertificateNotLoaded      = "CertificateNotLoaded"
	CertificateRejected       = "CertificateRejected"
	ClockSkew                 = "ClockSkew"
	ClusterFull               = "ClusterFull"
	DatabaseBehind            = "DatabaseBehind"
	DatabaseConnectionLimit   = "DatabaseConnectionLimit"
	DatabaseDegraded          = "DatabaseDegraded"
	DatabaseSlow              = "DatabaseSlow"
	DiskLow                   = "DiskLow"
	DiskSlow                  = "DiskSlow"
	DrainSuspended            = "DrainSuspended"
	DuplicateName             = "DuplicateName"
	GameFailed                = "GameFailed"
	GameIncompatible          = "GameIncompatible"
	GameUnavailable           = "GameUnavailable"
	GatewayFull               = "GatewayFull"
	GroupDegraded             = "GroupDegraded"
	HandUnsettled             = "HandUnsettled"
	IdentityProviderDown      = "IdentityProviderDown"
	InventoryChangeSkipped    = "InventoryChangeSkipped"
	JobFailing                = "JobFailing"
	LinkUnsteady              = "LinkUnsteady"
	MatchClocksPaused         = "MatchClocksPaused"
	MatchesNotRestored        = "MatchesNotRestored"
	MatchesPaused             = "MatchesPaused"
	MatchesUnsaved            = "MatchesUnsaved"
	NoSpareCapacity           = "NoSpareCapacity"
	NodeOnProbation           = "NodeOnProbation"
	NodeSlow                  = "NodeSlow"
	NodeUnlinked              = "NodeUnlinked"
	ObjectsThin               = "ObjectsThin"
	ProcessDown               = "ProcessDown"
	ProcessPausing            = "ProcessPausing"
	PublicCertificateExpired  = "PublicCertificateExpired"
	PublicCertificateExpiring = "PublicCertificateExpiring"
	PublicCertificateMissing  = "PublicCertificateMissing"
	RedisDegraded             = "RedisDegraded"
	RegistryDegraded          = "RegistryDegraded"
	ReleasesDiffer            = "ReleasesDiffer"
	ReplicaHalted             = "ReplicaHalted"
	RetentionDiffers          = "RetentionDiffers"
	RevocationsNearLimit      = "RevocationsNearLimit"
	RevocationsUnsaved        = "RevocationsUnsaved"
	SettingNotApplied         = "SettingNotApplied"
	SettingsDiffer            = "SettingsDiffer"
	SettlementDelayed         = "SettlementDelayed"
	ShardWithoutLeader        = "ShardWithoutLeader"
	StopDelayed               = "StopDelayed"
	TableBroken               = "TableBroken"
	TokenKeyMismatch          = "TokenKeyMismatch"
	WebhookBacklogHigh        = "WebhookBacklogHigh"
	WebhooksDelayed           = "WebhooksDelayed"
	ZoneLost                  = "ZoneLost"
)

// The severities, as in the alert rules.
const (
	page   = "page"   // needs action now
	ticket = "ticket" // can wait for working hours
)

// settling is how long an election, a restart's redial or a reload may take. A condition that ends sooner is no problem.
const settling = 5 * time.Second

// source says how Diagnose learns of a kind of problem.
type source int

const (
	own       source = iota // a process's condition is the problem
	crossed                 // Diagnose decides from all reports; a process exports what it sees by itself
	diagnosed               // no process can see it by itself
	symptom                 // the coordinator's leader reports it, and any disruption of a node explains it
)

type kind struct {
	name     string
	severity string
	after    time.Duration // how long the condition must last
	source   source
	disrupts bool     // on a node, it can cost replicas, leaders or time
	service  string   // the outside service that is to blame if all its users have the condition
	causes   []string // the conditions of the same process that explain it
}

var (
	byPauses   = []string{ProcessPausing}
	byDatabase = []string{DatabaseDegraded}
)

// kinds has causes before their effects. Problems of one severity are listed in this order.
var kinds = []kind{
	{name: CertificateExpired, severity: page, disrupts: true},
	{name: CertificateRejected, severity: page, source: diagnosed, disrupts: true},
	{name: ClockSkew, severity: ticket, after: settling, source: crossed},
	{name: AllNodesDown, severity: page, source: diagnosed},
	{name: AllGatewaysDown, severity: page, source: diagnosed},
	{name: ProcessDown, severity: ticket, source: diagnosed, disrupts: true},
	{name: ProcessPausing, severity: ticket, disrupts: true},
	{name: DuplicateName, severity: ticket, source: crossed},
	{name: NodeUnlinked, severity: ticket, after: settling, source: crossed, disrupts: true},
	{name: LinkUnsteady, severity: ticket, source: crossed, disrupts: true, causes: byPauses},
	{name: TokenKeyMismatch, severity: ticket, after: settling, source: crossed},
	{name: DatabaseBehind, severity: page},
	{name: DatabaseDegraded, severity: page, after: settling, disrupts: true, service: "database", causes: byPauses},
	{name: DatabaseSlow, severity: ticket, disrupts: true, service: "database", causes: []string{ProcessPausing, DatabaseDegraded}},
	{name: DatabaseConnectionLimit, severity: ticket},
	{name: DiskLow, severity: page},
	{name: DiskSlow, severity: ticket, after: 12 * time.Second, disrupts: true, causes: byPauses}, // longer than an idle node's disk probes are apart
	{name: ReplicaHalted, severity: page, disrupts: true},
	{name: GameIncompatible, severity: page, after: 2 * settling, disrupts: true},
	{name: GameUnavailable, severity: page, after: settling},
	{name: ShardWithoutLeader, severity: page, after: settling, source: crossed, disrupts: true},
	{name: StopDelayed, severity: page}, // only the node knows whether its wait is an ordinary one
	{name: PublicCertificateExpired, severity: page},
	{name: PublicCertificateMissing, severity: page, after: 3 * settling},
	{name: GatewayFull, severity: page, after: settling},
	{name: ClusterFull, severity: page},
	{name: MatchesPaused, severity: page, after: 2 * settling},
	{name: MatchesNotRestored, severity: page, after: 10 * time.Minute, causes: byDatabase},
	{name: SettlementDelayed, severity: page, after: 3 * settling, causes: byDatabase},
	{name: HandUnsettled, severity: page, causes: byDatabase},
	{name: MatchesUnsaved, severity: page, causes: byDatabase},
	{name: RevocationsNearLimit, severity: page},
	{name: WebhookBacklogHigh, severity: page, causes: byDatabase},
	{name: ArchivesMissing, severity: page},
	{name: RegistryDegraded, severity: ticket, after: settling, service: "registry", causes: byPauses},
	{name: RedisDegraded, severity: ticket, after: settling, service: "Redis", causes: byPauses},
	{name: IdentityProviderDown, severity: ticket, after: settling},
	{name: ReleasesDiffer, severity: ticket, source: diagnosed},
	{name: SettingNotApplied, severity: ticket},
	{name: SettingsDiffer, severity: ticket, source: diagnosed},
	{name: RetentionDiffers, severity: ticket},
	{name: DrainSuspended, severity: ticket, after: settling},
	{name: CertificateNotLoaded, severity: ticket, after: 2 * settling, causes: []string{PublicCertificateMissing}},
	{name: PublicCertificateExpiring, severity: ticket},
	{name: CertificateEnds, severity: ticket},
	{name: NoSpareCapacity, severity: ticket, after: settling, causes: []string{ClusterFull}},
	{name: ZoneLost, severity: ticket},
	{name: NodeOnProbation, severity: ticket, source: symptom},
	{name: NodeSlow, severity: ticket, after: 2 * settling, source: symptom},
	{name: GroupDegraded, severity: ticket, after: time.Minute, source: symptom},
	{name: RevocationsUnsaved, severity: ticket, after: 5 * time.Minute, causes: byDatabase},
	{name: WebhooksDelayed, severity: ticket, causes: byDatabase},
	{name: TableBroken, severity: ticket},
	{name: GameFailed, severity: ticket}, // no other problem hides it, because it alone has the exception
	{name: InventoryChangeSkipped, severity: ticket},
	{name: JobFailing, severity: ticket, after: time.Minute}, // only the process knows which of its jobs an outage explains
	{name: MatchClocksPaused, severity: ticket, after: time.Hour},
	{name: ObjectsThin, severity: ticket, after: time.Hour},
}

// rank is a kind's place in kinds. The unknown kinds of a later release come last.
func rank(name string) int {
	if i := slices.IndexFunc(kinds, func(k kind) bool { return k.name == name }); i >= 0 {
		return i
	}
	return len(kinds)
}

func kindOf(name string) kind {
	if i := rank(name); i < len(kinds) {
		return kinds[i]
	}
	return kind{name: name, severity: ticket, after: settling}
}

// Names lists the names of all problems, each with whether a process can export it.
func Names() map[string]bool {
	names := make(map[string]bool)
	for _, k := range kinds {
		names[k.name] = k.source != diagnosed
	}
	return names
}
