package state

import (
	"fmt"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/wire/wirepb"
)

func TestRematchKeepsTheQueuesPolicy(t *testing.T) {
	timers := &linkpb.Timers{NoAuto: true, Spectators: new(false), NoTimeCredit: true}
	w := newPeople(t, 4)
	queues := QueueMessages(Settings{}.WithDefaults().Queues, newest)
	bench := queues[len(queues)-1]
	bench.Untimed, bench.Conceal, bench.DesertedMs, bench.Timers = true, new(true), 7000, timers
	w.one(&coordpb.Command{Body: &coordpb.Command_Queues{Queues: &coordpb.Queues{Queues: queues}}})
	for i := range w.all {
		w.joinRated(i, 1000)
	}
	first, _ := w.matched(1)
	id := w.unconfirmed()[0].ID()
	w.do(0, created(id, false), ended(id, w.all[0].Player))
	w.ask(0, rematch(id), wirepb.Code_OK)
	if !w.Room(w.all[0].Player).Play.GetUntimed() {
		t.Error("the rematch of an untimed queue is timed")
	}
	edited := playing(4, true) // only the settings that a host can send, without those inherited from the queue
	edited.Untimed = true
	w.ask(0, change(edited), wirepb.Code_OK)
	w.ask(0, start, wirepb.Code_OK)
	second, _ := w.matched(2)
	for _, c := range []*linkpb.CreateTable{first, second} {
		if !c.Untimed || !c.GetConceal() || c.DesertedMs != 7000 || !proto.Equal(c.Timers, timers) {
			t.Errorf("the table of queue %s is %v", c.Queue, c)
		}
	}
}

func TestHostTakesBackSpectators(t *testing.T) {
	w := newPeople(t, 1)
	w.one(tookOver(func(s *coordpb.Settings) { s.Games = []*coordpb.Declaration{{Game: "mahjong", NoSpectators: true}} }))
	admitted := playing(4, true)
	admitted.WatchS, admitted.Timers = 60, &linkpb.Timers{Spectators: new(true)}
	w.ask(0, create(admitted), wirepb.Code_OK)
	before := w.Room(w.all[0].Player).Play.Unwatched
	w.ask(0, change(playing(4, true)), wirepb.Code_OK)
	if after := w.Room(w.all[0].Player).Play.Unwatched; before || !after {
		t.Errorf("unwatched is %t with a delay, and %t without one", before, after)
	}
}

func TestQueueTurnsTheTimeCreditOff(t *testing.T) {
	read := func(keys string) ([]Queue, error) {
		return ReadQueues(fmt.Appendf(nil, `{"queues": [{"name": "q", %s, "modes": [{"name": "m", "game": "plain"}]}]}`, keys), completeRounds)
	}
	for _, credit := range []bool{true, false} {
		queues, err := read(fmt.Sprintf(`"alone": true, "time_credit": %t`, credit))
		if err != nil {
			t.Fatal(err)
		}
		below := versions.Liveness.Level() - 1
		if old := QueueMessages(queues, below); len(old) != 1 || old[0].Timers != nil {
			t.Errorf("%t: level %d stores %v", credit, below, old)
		}
		file, _ := QueuesFile(QueueMessages(queues, newest))
		if queues, err = ReadQueues(file, completeRounds); err != nil {
			t.Fatal(err)
		}
		w := newWorld(t, func(s *coordpb.Settings) { s.Queues = QueueMessages(queues, newest) })
		w.queued(1, "q")
		w.do(0, matchWith(1))
		if table := w.unconfirmed()[0].Create; table.GetTimers().GetNoTimeCredit() == credit {
			t.Errorf("%t: the queue starts the table %v", credit, table)
		}
	}
	for keys, want := range map[string]string{
		`"correspondence": true, "time_credit": false`: "<nil>",
		`"correspondence": true, "time_credit": true`:  "line 1: queues[0].time_credit: not allowed with correspondence",
		`"time_credit": "30s"`:                         "time_credit",
	} {
		if _, err := read(keys); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: %v, want %s", keys, err, want)
		}
	}
}
