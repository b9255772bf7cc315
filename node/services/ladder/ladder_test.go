package ladder

import (
	"bytes"
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/home"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
	"teahouse/pkg/wire/wiretest"
)

const guest, person, bot = 1, 2, 3

// rig is a service with a store for one bot, and a pool that runs tasks at once.
type rig struct {
	*testing.T
	s      *Service
	stored store.Rung
	fails  error // returned by Climb
}

func (r *rig) Submit(task func()) error { task(); return nil }

func (r *rig) Rung(_ context.Context, player game.PlayerID) (store.Rung, error) {
	if r.stored.Player != player {
		return store.Rung{}, store.ErrNotFound
	}
	return r.stored, nil
}

func (r *rig) Climb(_ context.Context, next store.Rung) error {
	if r.fails == nil {
		r.stored = next
	}
	return r.fails
}

func (r *rig) Rungs(context.Context, int) ([]store.Rung, error) { return []store.Rung{r.stored}, nil }

func bubble(t *testing.T, run func(*rig)) {
	mahjong, err := tablegame.New(tablegame.Config{})
	if err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		r := &rig{T: t}
		r.s, err = New(Config{
			Ladder: r, Pool: r, Game: mahjong, Thinkers: home.NewThinkers(), Names: home.Names{Remembered: home.Each(func(game.PlayerID) string { return "bot-Deep" })},
			Account: func(_ context.Context, player game.PlayerID) (a store.Account, err error) {
				switch player {
				case guest:
					err = store.ErrNotFound
				case bot:
					a.Owner = person
				}
				return a, err
			},
		})
		if err != nil {
			t.Fatal(err)
		}
		run(r)
	})
}

func (r *rig) play(player, turn uint64, move []byte, want wirepb.Code) *wirepb.LadderPlayReply {
	r.Helper()
	payload, err := proto.Marshal(&wirepb.LadderPlayRequest{Turn: turn, Move: move})
	if err != nil {
		r.Fatal(err)
	}
	var answer *linkpb.Response
	told, began := new(wirepb.LadderPlayReply), time.Now()
	r.s.Play("gateway", &linkpb.Request{Player: player, Payload: payload}, func(a *linkpb.Response) { answer = a })
	wiretest.Answered(r.T, "ladder.play", answer.Code)
	if err := proto.Unmarshal(answer.Payload, told); err != nil || answer.Code != want || want == wirepb.Code_OK && time.Since(began) != beat {
		r.Fatalf("turn %d: %v after %v, %v; want %v", turn, answer.Code, time.Since(began), err, want)
	}
	if bytes.Contains(answer.Payload, r.stored.Seed[:]) {
		r.Fatal("the seed is told")
	}
	return told
}

func (r *rig) think(q *wirepb.LadderPlayReply, strength game.Strength) []byte {
	move, err := r.s.cfg.Game.Think(q.Rules, q.View, q.Prompt, strength)
	if err != nil {
		r.Fatal(err)
	}
	return move
}

// Duplicate scoring cancels a deal's luck: playing like the strong bot scores 0 in every deal, and playing weakly does not.
func TestDuplicate(t *testing.T) {
	bubble(t, func(r *rig) {
		q, seeds := r.play(bot, 0, nil, wirepb.Code_OK), make(map[[32]byte]bool)
		for q.Own.Deals < 4 {
			seeds[r.stored.Seed] = true
			q = r.play(bot, q.Turn, r.think(q, game.Strong), wirepb.Code_OK)
		}
		if !slices.Equal(r.stored.Leads, make([]int64, 4)) || len(seeds) != 4 {
			r.Errorf("leads %v in %d deals", r.stored.Leads, len(seeds))
		}
		for q.Own.Mean == 0 {
			if q = r.play(bot, q.Turn, r.think(q, game.Weak), wirepb.Code_OK); q.Own.Deals > 100 {
				r.Fatal("the weak bot is always even")
			}
		}
		shown := new(wirepb.LadderReply)
		r.s.Show("gateway", &linkpb.Request{Player: guest}, func(a *linkpb.Response) { _ = proto.Unmarshal(a.Payload, shown) })
		if q.Own.Name = "bot-Deep"; len(shown.Rungs) != 1 || !proto.Equal(shown.Rungs[0], q.Own) {
			r.Errorf("%v is shown, want %v", shown, q.Own)
		}
	})
}

func TestAnswersCountOnce(t *testing.T) {
	bubble(t, func(r *rig) {
		first := r.play(bot, 0, nil, wirepb.Code_OK)
		move := r.think(first, game.Weak)
		r.play(bot, first.Turn, []byte{0xff}, wirepb.Code_MOVE_MALFORMED)
		r.fails = store.ErrReplaced
		if told := r.play(bot, first.Turn, move, wirepb.Code_BUSY); proto.Size(told) > 0 {
			r.Errorf("what is not stored is told: %v", told)
		}
		r.fails = nil
		second := r.play(bot, first.Turn, move, wirepb.Code_OK)
		for _, turn := range []uint64{0, first.Turn, 99} {
			if again := r.play(bot, turn, move, wirepb.Code_OK); again.Turn != 2 || !proto.Equal(again, second) {
				r.Errorf("turn %d: %v, want %v", turn, again, second)
			}
		}
		r.stored.Hand = []byte("damaged")
		if anew := r.play(bot, second.Turn, move, wirepb.Code_OK); anew.Turn != 3 || anew.Own.Deals != 0 {
			r.Errorf("after a damaged hand: %v", anew)
		}
	})
}

func TestWhoMayPlay(t *testing.T) {
	bubble(t, func(r *rig) {
		r.play(guest, 0, nil, wirepb.Code_NOT_FOUND)
		r.play(person, 0, nil, wirepb.Code_NOT_FOUND)
		r.s.enter(bot)
		r.play(bot, 0, nil, wirepb.Code_BUSY)
		r.s.leave(bot)
		for other := range game.PlayerID(maxPlaying) {
			r.play(bot, 0, nil, wirepb.Code_OK)
			r.s.enter(100 + other)
		}
		r.play(bot, 0, nil, wirepb.Code_BUSY)
	})
}

func TestCount(t *testing.T) {
	var r store.Rung
	for i := range int64(100) {
		if count(&r, 11-20*(i%2)); r.Ranked != (i+1 >= leastDeals) {
			t.Fatalf("ranked after %d deals: %t", i+1, r.Ranked)
		}
	}
	if r.Mean != 100 || r.Sure != -97 { // 1 ± 1.96 × 10.05 / √100
		t.Errorf("mean %d, sure %d", r.Mean, r.Sure)
	}
	for range lastDeals {
		count(&r, 2)
	}
	if r.Mean != 200 || r.Sure != 200 || len(r.Leads) != lastDeals || r.Deals != 100+lastDeals {
		t.Errorf("improved: mean %d, sure %d, by %d of %d deals", r.Mean, r.Sure, len(r.Leads), r.Deals)
	}
}
