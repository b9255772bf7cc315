package state

import (
	"fmt"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func completeRounds(m *Mode) error {
	declared := map[string]*game.Policy{"poker": {OpenSeats: true}, "uno": {EndsRound: true}, "bridge": {Teams: [][]int{{0, 2}, {1, 3}}}}
	m.Rules, m.Seats, m.Floor = "{}", 4, 1
	m.SetTraits(game.Traits{MinSeats: 2, Scoring: game.ZeroSum, Policy: declared[m.Game]})
	return nil
}

func readQueue(keys string, games ...string) ([]Queue, error) {
	var modes []string
	for _, name := range games {
		modes = append(modes, fmt.Sprintf(`{"name": %q, "game": %[1]q}`, name))
	}
	return ReadQueues(fmt.Appendf(nil, `{"queues": [{"name": "q", %s "modes": [%s]}]}`, keys, strings.Join(modes, ",")), completeRounds)
}

func TestQueuesOfOpenAndLongRounds(t *testing.T) {
	for _, c := range []struct {
		keys, game string
		open       bool
		hands      uint32
		level12    bool
	}{
		{``, "poker", true, game.MaxRoundHands, true},
		{`"hands": [200],`, "poker", true, 200, true},
		{`"open_seats": false,`, "poker", false, 1, true},
		{`"stakes": [1, 5],`, "poker", false, 1, true},
		{`"alone": true,`, "poker", false, 1, true},
		{``, "uno", false, game.MaxRoundHands, true},
		{`"open_seats": true, "close_after": "90s",`, "plain", true, game.MaxRoundHands, true},
		{`"open_seats": false,`, "plain", false, 1, false},
	} {
		queues, err := readQueue(c.keys, c.game)
		if err != nil {
			t.Fatalf("%+v: %v", c, err)
		}
		w, messages := newWorld(t, nil), QueueMessages(queues, newest)
		w.one(setQueues(messages))
		key, code := w.config.Resolve(&coordpb.Join{Queue: "q"}, 0, false)
		if code != wirepb.Code_OK || key.Hands != c.hands || w.config.Play(key.ModeKey).Open != c.open || c.open && w.config.LowestFloor(key.ModeKey) != 0 {
			t.Errorf("%+v: %v, %d hands, in %v", c, code, key.Hands, messages)
		}
		if offered := QueueMessages(queues, 11); (len(offered) == 0) != c.level12 {
			t.Errorf("%+v at level 11: %v", c, offered)
		}
		file, _ := QueuesFile(messages)
		again, err := ReadQueues(file, completeRounds)
		if err != nil || !proto.Equal(QueueMessages(again, newest)[0], messages[0]) {
			t.Errorf("%+v is not read back from %s: %v", c, file, err)
		}
	}
}

func TestLongRoundsAreOnlyForTheirModes(t *testing.T) {
	queues, err := readQueue(``, "uno", "plain")
	if err != nil {
		t.Fatal(err)
	}
	w := newWorld(t, nil)
	w.one(setQueues(QueueMessages(queues, newest)))
	for mode, want := range map[string]game.Code{"uno": wirepb.Code_OK, "plain": wirepb.Code_HANDS_UNKNOWN} {
		if _, code := w.config.Resolve(&coordpb.Join{Queue: "q", Mode: mode, Hands: game.MaxRoundHands}, 0, false); code != want {
			t.Errorf("%s: %v, want %v", mode, code, want)
		}
	}
	if old := QueueMessages(queues, 11)[0]; len(old.Modes) != 1 || old.MaxHands != 1 {
		t.Errorf("level 11 gets %v", old)
	}
}

func TestImpossibleOpenQueues(t *testing.T) {
	for _, c := range []struct{ keys, games, want string }{
		{`"open_seats": true, "stakes": [5],`, "poker", "open_seats: not allowed with stakes"},
		{`"open_seats": true, "correspondence": true,`, "poker", "open_seats: not allowed with correspondence"},
		{`"open_seats": true, "alone": true,`, "poker", "open_seats: not allowed with alone"},
		{`"open_seats": true,`, "bridge", "has teams"},
		{`"close_after": "1m",`, "plain", "only open tables close"},
		{`"close_after": "25h",`, "poker", "close_after: 25h0m0s: want"},
		{`"hands": [17],`, "plain", "from 1 to 16"},
		{`"hands": [10001],`, "uno", "from 1 to 10000"},
		{`"hands": [100, 4],`, "uno plain", "modes[1].hands: required"},
	} {
		if _, err := readQueue(c.keys, strings.Fields(c.games)...); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: %v, want %q", c.keys, err, c.want)
		}
	}
}
