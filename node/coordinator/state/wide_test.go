package state

import (
	"strings"
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func quizQueues(queue, mode string) ([]Queue, error) {
	file := `{"queues":[{"name":"quiz",` + queue + `"modes":[{` + mode + `"name":"quiz","game":"quiz"}]}]}`
	return ReadQueues([]byte(file), completeQuiz)
}

func completeQuiz(m *Mode) error {
	m.Seats, m.Floor = 16, 1
	m.SetTraits(game.Traits{MinSeats: 2, Scoring: game.Points, JSON: true, NoBots: true})
	return nil
}

func TestQueueWithSeatRange(t *testing.T) {
	queues, err := quizQueues(`"start_after":"2s","turn_limit":"50ms","reserve":"0s","auto_play":false,`, `"min_seats":3,"max_seats":12,`)
	if err != nil {
		t.Fatal(err)
	}
	if len(QueueMessages(queues, LevelWide-1)) != 0 || len(QueueMessages(queues, LevelWide)) == 0 {
		t.Error("the queue is not bound to its level")
	}
	// What the cluster prints must read back the same.
	file, err := QueuesFile(QueueMessages(queues, LevelWide))
	if err == nil {
		queues, err = ReadQueues(file, completeQuiz)
	}
	if err != nil {
		t.Fatal(err)
	}
	w := &world{t: t, State: New()}
	w.do(0, birthAt(LevelWide, "node-1"), tookOverAt(LevelWide, func(s *coordpb.Settings) { s.Queues = QueueMessages(queues, LevelWide) }))
	w.queued(15, "quiz")
	if w.do(1999, matchWith(1)); len(w.unconfirmed()) != 1 || len(w.unconfirmed()[0].Create.Seats) != 12 {
		t.Fatalf("before the wait is over: %d tables", len(w.unconfirmed()))
	}
	w.do(1, matchWith(2))
	all := w.unconfirmed()
	if len(all) != 2 || len(all[0].Create.Seats)+len(all[1].Create.Seats) != 15 {
		t.Fatalf("after the wait: %d tables", len(all))
	}
	if got := all[0].Create.Timers; got.GetTurnMs() != 50 || got.ReserveMs == nil || *got.ReserveMs != 0 || !got.NoAuto {
		t.Errorf("timers %v", got)
	}
}

func TestWideQueueErrors(t *testing.T) {
	for _, c := range [][3]string{
		{``, `"max_seats":17,`, ".max_seats"}, {``, `"min_seats":1,`, ".min_seats"}, {``, `"min_seats":5,"max_seats":4,`, ".min_seats"},
		{`"bots_after":"1s",`, ``, "has no bots"}, {`"turn_limit":"0s",`, ``, ".turn_limit"}, {`"reserve":"25h",`, ``, ".reserve"},
		{`"untimed":true,"turn_limit":"1s",`, ``, ".turn_limit"}, {`"auto_play":false,"auto_play_after":1,`, ``, ".auto_play_after"},
	} {
		if _, err := quizQueues(c[0], c[1]); err == nil || !strings.Contains(err.Error(), c[2]) {
			t.Errorf("%s%s: %v", c[0], c[1], err)
		}
	}
}

func TestRoomWithSeatRange(t *testing.T) {
	for _, bots := range []bool{false, true} {
		p := newPeople(t, 2)
		play := playing(12, bots)
		play.MinSeats = 2
		p.ask(0, create(play), wirepb.Code_OK)
		if !bots {
			p.ask(0, start, wirepb.Code_ROOM_UNREADY)
			p.ask(1, enter(p.room(0).Code()), wirepb.Code_OK)
			p.ask(1, ready(p.room(0).PlayRevision()), wirepb.Code_OK)
		}
		p.ask(0, start, wirepb.Code_OK)
		if seats := p.seated().Create.Seats; len(seats) != 2 {
			t.Errorf("bots %v: seats %v", bots, seats)
		}
	}
}

// described is a game of which only the name and the traits are read.
type described struct {
	game.Game
	name   string
	traits game.Traits
}

func (g described) Name() string        { return g.name }
func (g described) Seats() int          { return 4 }
func (g described) Traits() game.Traits { return g.traits }

func TestWithGames(t *testing.T) {
	queues := WithGames([]Queue{{Name: "standard"}, {Name: "bench"}, {Name: "practice", Alone: true}}, []game.Game{
		described{name: "quiz", traits: game.Traits{MinSeats: 2}},
		described{name: "essay", traits: game.Traits{MinSeats: 2, NoBots: true}},
		described{name: "solo", traits: game.Traits{MinSeats: 1, NoBots: true}},
		described{name: "standard", traits: game.Traits{MinSeats: 2}},
	})
	var got []string
	for _, q := range queues {
		line := q.Name + " " + q.BotsAfter.String() + ":"
		for _, m := range q.Modes {
			line += " " + m.Game
		}
		got = append(got, line)
	}
	want := "standard 0s: standard; bench 0s: quiz essay solo standard; practice 0s: quiz solo standard; quiz 10s: quiz; essay 0s: essay; solo 0s: solo"
	if got := strings.Join(got, "; "); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
