package duty

import "time"

// Job is background work that admin health reports if it keeps failing or falls behind. The zero Job is not reported.
type Job struct {
	Name string // as in the runbook JobFailing
	// Within limits one attempt, and a backlog. 0 = no limit, for work that is throttled and grows with the data.
	Within time.Duration
}

// usual is far above what any frequent job needs.
const usual = 15 * time.Minute

// The jobs of a node. Settlement, checkpoints, revocations, webhook delivery and the OIDC keys have problems of their own.
var (
	AuditLog       = Job{"audit log", usual}
	BanExpiry      = Job{"ban expiry", usual}
	Blocks         = Job{"blocks", usual}
	Carryover      = Job{"carryover", usual}
	Cleanups       = Job{"history cleanup", usual}
	DailyHand      = Job{"daily hand", usual}
	DatabaseStamp  = Job{"database stamp", usual}
	DiskCheck      = Job{"disk check", usual}
	KeepSettings   = Job{"retention settings", usual}
	Leaderboards   = Job{"leaderboards", usual}
	MatchRestore   = Job{"match restore", 0}
	Mutes          = Job{"mutes", usual}
	ObjectExpiry   = Job{"object expiry", usual}
	ObjectRepair   = Job{"object repair", 0}
	ObjectScrub    = Job{"object scrub", 0}
	Packing        = Job{"packing", usual}
	Reconciliation = Job{"reconciliation", 24 * time.Hour}
	Retention      = Job{"retention", 24 * time.Hour}
	SecretReload   = Job{"backend secret", usual}
	Visits         = Job{"visits", usual}
	WebhookExpiry  = Job{"webhook expiry", usual}
	WordList       = Job{"word list", usual}
)
