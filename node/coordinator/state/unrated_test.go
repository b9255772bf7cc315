package state

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

func TestUnratedQueue(t *testing.T) {
	for _, rated := range []bool{true, false} {
		queues, err := readQueue(fmt.Sprintf(`"rated": %t, "alone": true,`, rated), "plain")
		if err != nil {
			t.Fatal(err)
		}
		file, _ := QueuesFile(QueueMessages(queues, newest))
		if queues, err = ReadQueues(file, completeRounds); err != nil {
			t.Fatal(err)
		}
		below := versions.FairResults.Level() - 1
		if offered := len(QueueMessages(queues, below)) == 1; offered != rated {
			t.Errorf("rated %t, at level %d: offered %t", rated, below, offered)
		}
		w := newWorld(t, func(s *coordpb.Settings) { s.Queues = QueueMessages(queues, newest) })
		w.queued(1, "q")
		w.do(0, matchWith(1))
		table, listed := w.unconfirmed()[0].Create, w.Overview(nil, time.Time{}, 0).Reply().Queues[0]
		if table.Unrated == rated || table.Untimed || listed.Rated != rated {
			t.Errorf("rated %t: the queue %v starts the table %v", rated, listed, table)
		}
		queues[0].Modes[0].Floor = 64
		if needsPoints := QueueMessages(queues, newest)[0].Modes[0].Floor != 0; needsPoints != rated {
			t.Errorf("rated %t: a player needs points: %t", rated, needsPoints)
		}
	}
}

func TestRatedKeyIsChecked(t *testing.T) {
	for keys, game := range map[string]string{
		`"rated": "no",`:                     "plain",
		`"rated": true,`:                     "poker",
		`"rated": true, "untimed": true,`:    "plain",
		`"rated": true, "open_seats": true,`: "plain",
		`"rated": false, "correspondence": true, "rated_challenges": 1,`: "plain",
	} {
		if _, err := readQueue(keys, game); err == nil || !strings.Contains(err.Error(), "rated") {
			t.Errorf("%s for %s: %v", keys, game, err)
		}
	}
}

func TestLoadTestsPlayApart(t *testing.T) {
	for level, want := range map[uint32]string{versions.LoadTestsApart.Level() - 1: "[2 2]", newest: "[0 4]"} {
		w := newWorldAt(t, level, nil)
		for i := range 4 {
			for _, name := range []string{fmt.Sprint("player", i), store.LoadTestName(1, i)} {
				if r := w.one(join(w.one(guest(name)), 1, "standard")); r.Code != wirepb.Code_OK {
					t.Fatal(r.Code)
				}
			}
		}
		w.do(0, matchWith(1))
		guests := make([]int, len(w.unconfirmed()))
		for i, item := range w.unconfirmed() {
			for _, seat := range item.Create.Seats {
				if store.IsLoadTest(seat.Name) {
					guests[i]++
				}
			}
		}
		slices.Sort(guests)
		if got := fmt.Sprint(guests); got != want {
			t.Errorf("level %d: the tables have %s guests of the load test, want %s", level, got, want)
		}
	}
}
