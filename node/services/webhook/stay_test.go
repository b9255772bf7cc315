package webhook

import (
	"encoding/json"
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

func TestOnlyADepartureHasAScore(t *testing.T) {
	const head = `{"table":"7","game":"poker","queue":"cash","hand":0,"player":"5","stay":3,"chair":2`
	for kind, want := range map[string]string{store.PlayerArrived: head + `}`, store.PlayerLeft: head + `,"score":0,"total":-4}`} {
		result := store.WebhookResult{Game: "poker", Queue: "cash", Players: []game.PlayerID{5}, Stay: &store.Stay{Number: 3, Chair: 2, Total: -4}}
		if got, err := json.Marshal(messageOf(store.Webhook{Type: kind, Table: 7, Result: result}, nil).Data); err != nil || string(got) != want {
			t.Errorf("%s: %s, %v", kind, got, err)
		}
	}
}
