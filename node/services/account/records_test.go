package account_test

import (
	"context"
	"errors"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/services/account"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// The reply has all of the caller's records, or is an error.
func TestRecords(t *testing.T) {
	want := &wirepb.RecordsReply{
		Inventories: []*wirepb.GameInventory{{Game: "duel", Json: `{"coins":5}`}, {Game: "race", Json: `{}`}},
		Ratings:     []*wirepb.ModeRating{{Rating: 1040}, {Mode: "duel", Rating: 990}},
		Daily:       []*wirepb.DailyResult{{Day: 9, Done: true, Points: -3, Streak: 2}},
		Logins:      []*wirepb.ProviderLogin{{Issuer: "https://id.example", Subject: "ann"}},
	}
	for _, broken := range []string{"", "inventories", "ratings", "attempts", "logins"} {
		read := func(part string, player game.PlayerID) error {
			if part == broken || player != 7 {
				return errors.New("cannot read")
			}
			return nil
		}
		s, err := account.New(account.Config{
			Results: new(results), Pool: pool{}, Derive: derive,
			Ratings: func(_ context.Context, players []game.PlayerID) (map[game.PlayerID]map[string]int64, error) {
				return map[game.PlayerID]map[string]int64{7: {"duel": 990, "": 1040}}, read("ratings", players[0])
			},
			Records: account.Records{
				Inventories: func(_ context.Context, player game.PlayerID) (map[string]string, error) {
					return map[string]string{"race": `{}`, "duel": `{"coins":5}`}, read("inventories", player)
				},
				Attempts: func(_ context.Context, player game.PlayerID, _ int) ([]store.Attempt, error) {
					return []store.Attempt{{Day: 9, Done: true, Points: -3, Streak: 2}}, read("attempts", player)
				},
				Logins: func(_ context.Context, player game.PlayerID) ([]store.ExternalLogin, error) {
					return []store.ExternalLogin{{Issuer: "https://id.example", Subject: "ann"}}, read("logins", player)
				},
			},
		})
		if err != nil {
			t.Fatal(err)
		}
		var reply *linkpb.Response
		s.Records("gateway", &linkpb.Request{Player: 7}, func(r *linkpb.Response) { reply = r })
		got := new(wirepb.RecordsReply)
		if err := proto.Unmarshal(reply.Payload, got); err != nil {
			t.Fatal(err)
		}
		if broken == "" && !proto.Equal(got, want) {
			t.Errorf("the records are %v, want %v", got, want)
		}
		if broken != "" && reply.Code != wirepb.Code_UNAVAILABLE {
			t.Errorf("without the %s, the answer is %v", broken, reply)
		}
	}
}
