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
	"node/services/traffic/lostfile.go", "node/services/traffic/rebalance.go", "node/services/traffic/traffic.go", "pkg/store/gormstore/inventory.go", "pkg/admin/health/monitor.go",
	"node/coordinator/witness.go", "node/storage/dbmonitor/monitor.go", "node/storage/dbmonitor/record.go", "pkg/store/gormstore/evidence.go", "node/runtime/workwatch/peers.go", "node/services/matches/matches.go", "node/membership/report.go",
	"node/storage/revocation/keeper.go", "node/storage/revocation/stored.go", "pkg/store/gormstore/guest.go",
	"node/services/backend/admin.go", "node/services/webhook/endpoint.go", "pkg/store/gormstore/webhook.go", "pkg/admin/operator/backend.go",
	"node/services/chat/moderation.go", "node/services/admin/bans.go", "node/services/idp/claims.go", "node/services/login/revoke.go", "node/services/login/sanctions.go", "pkg/store/gormstore/ban.go",
	"node/coordinator/matches.go", "node/table/listing.go", "pkg/store/gormstore/checkpoint.go", "pkg/store/gormstore/matchresult.go",
	"node/services/admin/banmatches.go", "node/services/matches/talk.go", "node/table/missed.go",
	"node/storage/restore/restore.go", "node/shard/restore.go", "node/services/idp/traits.go", "pkg/store/gormstore/stamp.go", "node/storage/carryover/restore.go",
	"node/services/admin/moderation.go", "pkg/store/gormstore/cases.go", "pkg/store/gormstore/search.go",
	"node/settings/stored.go", "node/services/enrollment/decide.go", "node/services/enrollment/tokens.go", "pkg/admin/cli/tokens.go", "pkg/store/gormstore/jointoken.go", "registry/mesh/mesh.go",
	"gateway/edge/availability.go", "gateway/conn/access/conn.go",
	"pkg/store/gormstore/lasting.go", "pkg/store/gormstore/lastingtakedown.go", "pkg/store/gormstore/matchtalk.go", "pkg/store/gormstore/takedown.go", "pkg/wire/chat/circle.go",
	"gateway/front/certs/certs.go", "gateway/dashboard/board.go", "gateway/dashboard/story.go", "gateway/session/family.go", "gateway/session/maintenance.go", "gateway/session/session.go",
	"node/services/archive/links.go", "node/storage/buckets/content.go", "node/services/chat/chat.go", "node/coordinator/matches.go", "node/coordinator/members.go", "node/services/daily/daily.go", "node/coordinator/operate.go", "node/services/admin/audit.go", "node/services/admin/data.go", "node/host/connect.go",
	"node/membership/hosting/groups.go", "node/services/people/news.go", "node/services/people/people.go", "node/services/rank/periods.go", "node/services/rank/rank.go", "node/shard/talk.go", "node/shard/spectatorchat.go", "node/coordinator/roomtalk.go",
	"node/services/login/bots.go", "node/services/login/login.go", "node/services/login/settings.go", "pkg/client/conn.go", "pkg/store/gormstore/account.go", "pkg/store/gormstore/birth.go", "pkg/store/gormstore/buckets.go", "pkg/store/gormstore/objects.go", "pkg/store/gormstore/audit.go", "pkg/store/gormstore/expire.go", "pkg/store/gormstore/link.go", "pkg/store/gormstore/packs.go", "pkg/store/gormstore/people.go", "pkg/store/gormstore/points.go", "pkg/store/gormstore/report.go", "pkg/store/gormstore/settle.go", "pkg/store/gormstore/standing.go", "pkg/store/gormstore/talk.go", "pkg/store/gormstore/upload.go", "node/storage/objects/answer.go",
	"pkg/admin/cli/chat.go", "pkg/process/metrics/metrics.go", "pkg/admin/operator/links.go", "pkg/cluster/peer/credentials.go", "pkg/cluster/raftgroup/internal/hashicorp/time.go", "pkg/store/redisstore/boards.go", "pkg/store/redisstore/inspect.go", "registry/registrytest/suite.go", "registry/signed/entry.go",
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
