package archive_test

import (
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/services/archive"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/gomoku"
	"teahouse/pkg/gomoku/gomokupb"
	"teahouse/pkg/wire/wirepb"
	"teahouse/pkg/wire/wiretest"
)

// critic is a fake game.Reviewer for gomoku. A move's loss is its column, and a resignation is not rated.
type critic struct {
	game.Game
	asked *int
	err   error
}

func (c critic) Traits() game.Traits { return game.TraitsOf(c.Game) }

func (c critic) Review(_, view, prompt, move []byte) (game.Review, error) {
	*c.asked++
	var m gomokupb.Move
	if err := errors.Join(c.err, proto.Unmarshal(move, &m)); err != nil || len(view) == 0 {
		return game.Review{}, err
	}
	if m.GetPlace() == nil {
		return game.Review{Payload: move}, nil
	}
	x := float64(m.GetPlace().X)
	return game.Review{Payload: move, Choice: true, Accuracy: 1 - x/10, Loss: x}, nil
}

func TestAnalyse(t *testing.T) {
	asked, record := 0, played(t, 9) // the seats place stones at 0, 2, 4, 6, 8 and 1, 3, 5, 7; the second one resigns
	ask := func(g game.Game, player uint64, seat uint32) (*wirepb.AnalyseReply, wirepb.Code) {
		t.Helper()
		s, err := archive.New(archive.Config{Cluster: "c", Results: &shelf{record: record}, Links: &links{}, Games: map[string]game.Game{gomoku.Name: g}, Pool: pool{}})
		if err != nil {
			t.Fatal(err)
		}
		payload, err := proto.Marshal(&wirepb.AnalyseRequest{Table: 5, Hand: 1, Seat: seat})
		if err != nil {
			t.Fatal(err)
		}
		var got *linkpb.Response
		for range 2 { // the second call is served from the cache
			s.Analyse("gateway", &linkpb.Request{Player: player, Payload: payload}, func(r *linkpb.Response) { got = r })
		}
		wiretest.Answered(t, "archive.analyse", got.Code)
		reply := new(wirepb.AnalyseReply)
		if err := proto.Unmarshal(got.Payload, reply); err != nil {
			t.Fatal(err)
		}
		return reply, got.Code
	}
	first := critic{gomoku.New(), &asked, nil}
	own, code := ask(first, 7, 0)
	if code != wirepb.Code_OK || own.Choices != 5 || own.Accuracy != 600 || len(own.Judgements) != 5 || asked != 5 {
		t.Fatalf("%v: %v, %d asked", code, own, asked)
	}
	for i, want := range []uint32{0, 0, 3, 2, 1} {
		if j := own.Judgements[i]; j.Worst != want || i > 0 && j.Step <= own.Judgements[i-1].Step {
			t.Errorf("answer %d: %v, want place %d", i, j, want)
		}
	}
	if other, code := ask(first, 7, 2); code != wirepb.Code_OK || other.Choices != 4 || len(other.Judgements) != 5 || other.Judgements[4].Worst != 0 {
		t.Errorf("the other seat: %v, %v", code, other)
	}
	for name, got := range map[string]wirepb.Code{
		"no such seat":  second(ask(first, 7, 3)),
		"a stranger":    second(ask(first, 9, 1)),
		"no such bot":   second(ask(gomoku.New(), 7, 0)),
		"a broken game": second(ask(critic{gomoku.New(), &asked, errors.New("broken")}, 7, 0)),
	} {
		want := map[string]wirepb.Code{"no such seat": wirepb.Code_BAD_REQUEST, "a broken game": wirepb.Code_INTERNAL}[name]
		if want == 0 {
			want = wirepb.Code_NOT_FOUND
		}
		if got != want {
			t.Errorf("%s: %v, want %v", name, got, want)
		}
	}
}

// slow is a critic that takes 100 ms per move.
type slow struct{ critic }

func (s slow) Review(rules, view, prompt, move []byte) (game.Review, error) {
	time.Sleep(100 * time.Millisecond)
	return s.critic.Review(rules, view, prompt, move)
}

// Of a player's concurrent analysis requests, all but two get BUSY, so that they cannot occupy the database workers.
func TestAnalyseAgainAndAgain(t *testing.T) {
	record, asked := played(t, 9), 0
	synctest.Test(t, func(t *testing.T) {
		s, err := archive.New(archive.Config{
			Cluster: "c", Results: &shelf{record: record}, Links: &links{}, Games: map[string]game.Game{gomoku.Name: slow{critic{gomoku.New(), &asked, nil}}}, Pool: pool{},
		})
		if err != nil {
			t.Fatal(err)
		}
		payload, err := proto.Marshal(&wirepb.AnalyseRequest{Table: 5, Hand: 1})
		if err != nil {
			t.Fatal(err)
		}
		var busy, done atomic.Int32
		for range 32 {
			go s.Analyse("gateway", &linkpb.Request{Player: 7, Payload: payload}, func(r *linkpb.Response) {
				if r.Code == wirepb.Code_BUSY {
					busy.Add(1)
				}
				done.Add(1)
			})
		}
		synctest.Wait()
		if busy.Load() != 30 || done.Load() != 30 {
			t.Errorf("%d calls are refused, %d wait", busy.Load(), 32-done.Load())
		}
		time.Sleep(time.Minute)
		if done.Load() != 32 {
			t.Errorf("%d are answered", done.Load())
		}
	})
}

func second[A, B any](_ A, b B) B { return b }
