package coordinator

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// everyKey sets the keys of queues.json that can be combined to something other than their defaults.
const everyKey = `{"queues": [{
	"name": "blitz", "stakes": [2, 3], "hands": [1, 5], "bots_after": "7s", "window": 10, "widen_per_second": 20, "max_window": 30,
	"open_to_bots": true, "abandon_after": 4, "abandon_wait": "9m0s", "conceal": false, "deserted_after": "1h0m0s",
	"start_after": "2s", "turn_limit": "50ms", "reserve": "0s", "auto_play_after": 3, "auto_play_delay": "10ms",
	"increment": "2s", "auto_play": true, "spectators": false,
	"modes": [{"name": "long", "game": "quiz", "rules": {"questions": 9}, "min_seats": 3, "max_seats": 6, "hands": 5}]
}]}`

func TestSetQueuesKeepsEveryKey(t *testing.T) {
	s := newStepped(t, nil)
	s.lead(true)
	s.settle()
	queues, err := state.ReadQueues([]byte(everyKey), func(m *state.Mode) error {
		m.Seats = 12
		m.SetTraits(game.Traits{MinSeats: 2, Scoring: game.Points})
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	var answer *linkpb.Response
	if err := s.c.SetQueues(queues, func(r *linkpb.Response) { answer = r }); err != nil {
		t.Fatal(err)
	}
	if s.settle(); answer == nil || answer.Code != wirepb.Code_OK {
		t.Fatalf("the answer is %v", answer)
	}
	queues[0].Hands = []uint32{1, 20}
	if s.c.SetQueues(queues, nil) == nil {
		t.Error("20 hands are accepted")
	}
	file, err := s.c.QueuesFile()
	var got, want any
	if err != nil || json.Unmarshal(file, &got) != nil || json.Unmarshal([]byte(everyKey), &want) != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("%v: the queues are %s", err, file)
	}
}

func TestQueueKeysWithoutEffectAreErrors(t *testing.T) {
	for keys, want := range map[string]string{
		`"bots_aftr": "5s"`:                     "bots_aftr",
		`"bots_after": "0s"`:                    "bots_after: 0s is too short",
		`"deserted_after": "0s"`:                "deserted_after: 0s is too short",
		`"window": 100, "max_window": 50`:       "max_window: 50 is below window",
		`"window": 100, "max_window": 500`:      "without widen_per_second",
		`"window": 100, "widen_per_second": 10`: "without max_window",
	} {
		file := `{"queues": [{"name": "q", "modes": [{"name": "m", "game": "g"}],` + "\n" + keys + `}]}`
		_, err := state.ReadQueues([]byte(file), func(*state.Mode) error { return nil })
		if err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "line 2") {
			t.Errorf("%s: %v", keys, err)
		}
	}
}
