package systest

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"teahouse/deploy/internal/checkout"
)

// wallClock matches conversions to Unix time, which drop the monotonic clock. A timeout measured that way fires early or late when the
// wall clock jumps.
var wallClock = regexp.MustCompile(`\.Unix(Nano|Micro|Milli)?\(\)`)

// calendars lists the files that may use Unix time, because their timestamps go to users, databases, tokens, certificates or other
// processes.
var calendars = []string{
	"node/internal/traffic/lostfile.go", "node/internal/traffic/rebalance.go", "node/internal/traffic/traffic.go", "pkg/gormstore/inventory.go", "pkg/health/monitor.go",
	"node/coordinator/witness.go", "node/internal/dbmonitor/monitor.go", "node/internal/dbmonitor/record.go", "pkg/gormstore/evidence.go", "node/internal/workwatch/peers.go", "node/internal/matches/matches.go", "node/internal/membership/survey.go",
	"node/internal/revocation/keeper.go", "node/internal/revocation/stored.go", "pkg/gormstore/guest.go",
	"node/backend/admin.go", "node/internal/webhook/endpoint.go", "pkg/gormstore/webhook.go", "pkg/operator/backend.go",
	"node/chat/moderation.go", "node/internal/admin/bans.go", "node/internal/idp/claims.go", "node/login/revoke.go", "node/login/sanctions.go", "pkg/gormstore/ban.go",
	"node/coordinator/matches.go", "node/table/listing.go", "pkg/gormstore/checkpoint.go", "pkg/gormstore/matchresult.go", "pkg/storetest/matches.go",
	"node/internal/admin/banmatches.go", "node/internal/matches/talk.go", "node/table/missed.go",
	"node/internal/restore/restore.go", "node/shard/restore.go", "node/internal/idp/traits.go", "pkg/gormstore/stamp.go", "node/internal/carryover/restore.go",
	"node/internal/admin/moderation.go", "pkg/gormstore/cases.go", "pkg/gormstore/search.go",
	"gateway/edge/availability.go", "gateway/internal/access/conn.go",
	"gateway/certs/certs.go", "gateway/dashboard/board.go", "gateway/dashboard/story.go", "gateway/session/family.go", "gateway/session/maintenance.go", "gateway/session/session.go",
	"node/account/account.go", "node/archive/links.go", "node/buckets/content.go", "node/chat/chat.go", "node/coordinator/matches.go", "node/coordinator/members.go", "node/daily/daily.go", "node/coordinator/operate.go", "node/internal/admin/audit.go", "node/internal/admin/data.go", "node/host/connect.go",
	"node/internal/membership/serve.go", "node/people/news.go", "node/people/people.go", "node/rank/periods.go", "node/rank/rank.go", "node/shard/talk.go", "node/shard/spectatorchat.go", "node/coordinator/roomtalk.go", "node/shard/settlement.go",
	"node/login/bots.go", "node/login/login.go", "node/login/settings.go", "pkg/client/conn.go", "pkg/gormstore/account.go", "pkg/gormstore/birth.go", "pkg/gormstore/buckets.go", "pkg/gormstore/objects.go", "pkg/gormstore/audit.go", "pkg/gormstore/expire.go", "pkg/gormstore/link.go", "pkg/gormstore/packs.go", "pkg/gormstore/people.go", "pkg/gormstore/points.go", "pkg/gormstore/report.go", "pkg/gormstore/settle.go", "pkg/gormstore/standing.go", "pkg/gormstore/talk.go", "pkg/gormstore/upload.go", "node/objects/answer.go",
	"pkg/admin/cli/chat.go", "pkg/metrics/metrics.go", "pkg/operator/links.go", "pkg/peer/credentials.go", "pkg/raftgroup/internal/hashicorp/time.go", "pkg/redisstore/boards.go", "pkg/redisstore/inspect.go", "pkg/storetest/daily.go", "pkg/storetest/retention.go", "pkg/storetest/standings.go", "registry/registrytest/suite.go", "registry/signed/entry.go",
}

func TestSilenceIsNotMeasuredByTheWallClock(t *testing.T) {
	var found []string
	for _, path := range checkout.Files(t, "../..", ".go", "gateway", "node", "pkg", "registry") {
		if !strings.HasSuffix(path, "_test.go") && wallClock.MatchString(contents(filepath.Join("../..", path))) {
			found = append(found, path)
		}
	}
	for _, file := range found {
		if !slices.Contains(calendars, file) {
			t.Errorf("%s reads the wall clock: use time.Since, or add it to the calendars", file)
		}
	}
	for _, file := range calendars {
		if !slices.Contains(found, file) {
			t.Errorf("%s reads the wall clock no more: take it off the calendars", file)
		}
	}
}
