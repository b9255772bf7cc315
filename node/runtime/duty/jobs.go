package duty

import "time"

// Job is background work that admin health reports if it keeps failing or falls behind. The zero Job is not reported.
type Job struct {
	Name string // as in the runbook JobFailing
	// Within limits one attempt, and a backlog. 0 = no limit, for work that is throttled and grows with the data.
	Within time.Duration
	// Database is whether the job needs the database, so that an outage explains its failures.
	Database bool
}

// usual is far above what any frequent job needs.
const usual = 15 * time.Minute

// The jobs of a node. Settlement, checkpoints, revocations, webhook delivery and the OIDC keys have problems of their own.
var (
	AuditLog       = Job{Name: "audit log", Within: usual, Database: true}
	BanExpiry      = Job{Name: "ban expiry", Within: usual, Database: true}
	Blocks         = Job{Name: "blocks", Within: usual, Database: true}
	Carryover      = Job{Name: "carryover", Within: usual, Database: true}
	Cleanups       = Job{Name: "history cleanup", Within: usual, Database: true}
	DailyHand      = Job{Name: "daily hand", Within: usual, Database: true}
	DatabaseStamp  = Job{Name: "database stamp", Within: usual, Database: true}
	DiskCheck      = Job{Name: "disk check", Within: usual}
	KeepSettings   = Job{Name: "retention settings", Within: usual, Database: true}
	Leaderboards   = Job{Name: "leaderboards", Within: usual, Database: true}
	MatchRestore   = Job{Name: "match restore", Database: true}
	Mutes          = Job{Name: "mutes", Within: usual, Database: true}
	ObjectExpiry   = Job{Name: "object expiry", Within: usual, Database: true}
	ObjectRepair   = Job{Name: "object repair"}
	ObjectScrub    = Job{Name: "object scrub"}
	Packing        = Job{Name: "packing", Within: usual, Database: true}
	Reconciliation = Job{Name: "reconciliation", Within: 24 * time.Hour, Database: true}
	Retention      = Job{Name: "retention", Within: 24 * time.Hour, Database: true}
	SecretReload   = Job{Name: "backend secret", Within: usual}
	SettingsCopy   = Job{Name: "settings copy", Within: usual, Database: true}
	Takedowns      = Job{Name: "takedowns", Within: usual, Database: true}
	Visits         = Job{Name: "visits", Within: usual, Database: true}
	WebhookExpiry  = Job{Name: "webhook expiry", Within: usual, Database: true}
	WordList       = Job{Name: "word list", Within: usual}
)
