package webhook

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

func TestDataOfChallengesAndRestores(t *testing.T) {
	at := func(day int) time.Time { return time.Date(2030, 1, day, 0, 0, 0, 0, time.UTC) }
	sent := store.Webhook{Result: store.WebhookResult{Challenge: &store.ChallengeEvent{Players: []game.PlayerID{1, 2}}}}
	twice := store.Webhook{Type: store.ClusterRestored, Restores: store.Restores{{Generation: 5, To: at(1), Until: at(2)}, {Generation: 9, To: at(3), Until: at(4)}}}
	for want, e := range map[string]store.Webhook{
		`"challenger":{"player":"1"},"opponents":[{"player":"2"}]`: sent,
		`{"generation":9,"restored_to":"2030-01-03T00:00:00Z","kept":[` +
			`{"generation":0,"until":"2030-01-02T00:00:00Z","later":[]},{"generation":5,"until":"2030-01-04T00:00:00Z","later":[]}]}`: twice,
	} {
		if got, err := json.Marshal(messageOf(e, nil).Data); err != nil || !strings.Contains(string(got), want) {
			t.Errorf("%s, want %s: %v", got, want, err)
		}
	}
}
