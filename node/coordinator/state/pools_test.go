package state

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/versions"
)

func readModes(modes string) ([]Queue, error) {
	return ReadQueues(fmt.Appendf(nil, `{"queues": [{"name": "q", "alone": true, "modes": [%s]}]}`, modes), completeRounds)
}

func TestModeNamesItsRatingPool(t *testing.T) {
	for key, want := range map[string]string{"": "", `, "rating": "快棋-3_0"`: "快棋-3_0"} {
		queues, err := readModes(`{"name": "blitz", "game": "plain"` + key + `}`)
		if err != nil {
			t.Fatal(err)
		}
		file, _ := QueuesFile(QueueMessages(queues, newest))
		if queues, err = ReadQueues(file, completeRounds); err != nil {
			t.Fatal(err)
		}
		below := versions.Liveness.Level() - 1
		if offered := len(QueueMessages(queues, below)) == 1; offered != (want == "") {
			t.Errorf("%q at level %d: offered %t", want, below, offered)
		}
		w := newWorld(t, func(s *coordpb.Settings) { s.Queues = QueueMessages(queues, newest) })
		w.queued(1, "q")
		w.do(0, matchWith(1))
		table, listed := w.unconfirmed()[0].Create, w.Overview(nil, time.Time{}, 0).Reply().Queues[0].Modes[0]
		if table.RatingPool != want || listed.RatingMode != want {
			t.Errorf("%q: the mode %v starts the table %v", want, listed, table)
		}
	}
}

func TestRatingKeyIsChecked(t *testing.T) {
	for rating, want := range map[string]string{
		`"blitz"`:                           "",
		`"plain"`:                           "",
		`"` + strings.Repeat("x", 64) + `"`: "",
		`"` + strings.Repeat("x", 65) + `"`: "modes[2].rating: ",
		`""`:                                "modes[2].rating: want up to",
		`"blitz "`:                          "modes[2].rating: ",
		`"a/b"`:                             "modes[2].rating: ",
		`true`:                              "rating",
		`"uno"`:                             `modes[2].rating: "uno" is a rating of the game "uno"`,
		`"fast"`:                            `modes[2].rating: "fast" is a rating of the game "uno"`,
	} {
		_, err := readModes(`{"name": "a", "game": "uno", "rating": "fast"}, {"name": "b", "game": "plain", "rating": "blitz"},
			{"name": "c", "game": "plain", "rating": ` + rating + `}`)
		if (err == nil) != (want == "") || !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: %v, want %q", rating, err, want)
		}
	}
}
