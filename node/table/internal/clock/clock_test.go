package clock

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
)

const start = 10_000

func newClock(rules *tablepb.Clock) *Clock { return newClockFor(game.Traits{}, rules) }

func newClockFor(traits game.Traits, rules *tablepb.Clock) *Clock {
	c := &Clock{Policy: policy.Of(&tablepb.Timing{AutoMs: 500, DesertedMs: 60_000, Clock: rules}, traits)}
	for range 3 {
		c.Seats = append(c.Seats, &Seat{Reserve: c.FullReserve()})
	}
	return c
}

func (c *Clock) open(seat int, p game.Prompt, now uint64) {
	c.Open(seat, p, now)
	c.Seats[seat].Prompt.Number = 1
}

func TestDeadlineOfAPrompt(t *testing.T) {
	second := game.Prompt{Serial: 1, Limit: time.Second}
	for name, c := range map[string]struct {
		rules  *tablepb.Clock
		prompt game.Prompt
		spent  bool
		want   string // limit+reserve, and the time until it is due
	}{
		"level 1":               {nil, second, false, "1000+0 1000"},
		"undeclared, own grace": {&tablepb.Clock{ReserveMs: 50}, second, false, "1000+50 1050"},
		"undeclared, secret":    {&tablepb.Clock{ReserveMs: 50}, game.Prompt{Limit: time.Second, Secret: true}, false, "1000+0 1200"},
		"the longest grace":     {&tablepb.Clock{Declared: true, ReserveMs: 50}, second, false, "1000+50 1250"},
		"turn limit":            {&tablepb.Clock{Declared: true, TurnMs: 70}, second, false, "70+0 270"},
		"own limit":             {&tablepb.Clock{Declared: true, TurnMs: 70}, game.Prompt{Limit: time.Second, OwnLimit: true}, false, "1000+0 1200"},
		"bank only":             {&tablepb.Clock{Declared: true, ReserveMs: 50, NoTurnLimit: true}, second, false, "0+50 250"},
		"empty bank":            {&tablepb.Clock{Declared: true, ReserveMs: 50}, game.Prompt{}, true, "1+0 201"},
		"secret, bank only":     {&tablepb.Clock{Declared: true, ReserveMs: 50}, game.Prompt{Secret: true}, true, "50+0 250"},
		"neither":               {&tablepb.Clock{Declared: true}, game.Prompt{}, false, "0+0 3600200"},
		"untimed":               {&tablepb.Clock{Declared: true, Untimed: true}, second, false, "0+0 3600200"},
		"untimed, long limit":   {&tablepb.Clock{Declared: true, Untimed: true}, game.Prompt{Limit: 24 * time.Hour}, false, "0+0 86400200"},
		"beyond 32 bits":        {&tablepb.Clock{Declared: true}, game.Prompt{Limit: 2000 * time.Hour}, false, "2592000000+0 2592000200"},
	} {
		clock := newClock(c.rules)
		if clock.Hear(1, 200); c.spent {
			clock.Seats[0].Reserve = 0
		}
		clock.open(0, c.prompt, start)
		if p := clock.Seats[0].Prompt; fmt.Sprintf("%d+%d %d", p.Limit, p.Reserve, clock.Next()-start) != c.want {
			t.Errorf("%s: %+v, want %s", name, p, c.want)
		}
	}
}

func TestTimeBank(t *testing.T) {
	for name, c := range map[string]struct {
		increment uint32
		prompt    game.Prompt
		want      uint32
	}{
		"the grace is free":     {0, game.Prompt{Limit: time.Second}, 8500},
		"a chess clock":         {300, game.Prompt{Limit: time.Second}, 8300},
		"no limit":              {0, game.Prompt{}, 7000},
		"secret: no trace":      {300, game.Prompt{Limit: time.Second, Secret: true}, 10_000},
		"optional: no earnings": {300, game.Prompt{Optional: true}, 10_000},
	} {
		clock := newClock(&tablepb.Clock{Declared: true, ReserveMs: 10_000, IncrementMs: c.increment})
		clock.open(0, c.prompt, start)
		clock.Credit(0)
		if clock.Close(0, start+3000); clock.Seats[0].Reserve != c.want {
			t.Errorf("%s: %d ms are left, want %d", name, clock.Seats[0].Reserve, c.want)
		}
	}
}

func TestLate(t *testing.T) {
	c := newClock(&tablepb.Clock{Declared: true})
	c.open(0, game.Prompt{Limit: 2 * time.Second}, start)
	c.Hear(2, 300)
	c.open(1, game.Prompt{Limit: time.Second}, start+1000)
	c.open(2, game.Prompt{Limit: time.Minute}, start)
	want := func(seat uint32, seats []int, early bool) {
		t.Helper()
		if got, auto := c.Late(&tablepb.Deadline{Seat: seat}); !slices.Equal(got, seats) || auto != early {
			t.Errorf("for seat %d: %v, early %t; want %v, %t", seat, got, auto, seats, early)
		}
	}
	want(0, []int{0, 1}, false)
	want(2, []int{0, 1}, false)
	c.SetAuto(2, true, start+1600)
	want(2, []int{2}, true)
	c.Enter(game.Phase{Serial: 1, Limit: 2 * time.Second}, start)
	want(1, nil, false)
}

func TestTakeOver(t *testing.T) {
	for _, c := range []struct {
		declared         bool
		limit, after, to uint64
	}{{false, 60_000, 50_000, 60_000}, {true, 60_000, 50_000, 10_000}, {true, 60_000, 59_000, 3000}, {true, 60_000, 60_300, 3000}, {true, 1000, 900, 1000}} {
		clock := newClock(&tablepb.Clock{Declared: c.declared})
		clock.open(0, game.Prompt{Limit: time.Duration(c.limit) * time.Millisecond}, start)
		takeOver := clock.Refill
		if c.declared {
			takeOver = clock.Extend
		}
		e := takeOver(start + c.after)
		if left := clock.Seats[0].Prompt.Due - start - c.after; left != c.to || e.Changed != (left != c.limit-c.after) {
			t.Errorf("%+v: %d ms are left, %+v", c, left, e)
		}
	}
}

func TestAbsence(t *testing.T) {
	for name, c := range map[string]struct {
		rules    *tablepb.Clock
		forfeits bool
		want     string // auto-play after a secret and two public timeouts; whether the table can be deserted
	}{
		"undeclared":           {&tablepb.Clock{}, true, "[false true true] true"},
		"undeclared, no auto":  {&tablepb.Clock{NoAuto: true}, false, "[false false false] true"},
		"declared":             {&tablepb.Clock{Declared: true}, false, "[false false true] true"},
		"declared, no auto":    {&tablepb.Clock{Declared: true, NoAuto: true}, false, "[false false false] false"},
		"a game that forfeits": {&tablepb.Clock{Declared: true}, true, "[false false false] false"},
	} {
		clock := newClockFor(game.Traits{Forfeits: c.forfeits}, c.rules)
		var autos []bool
		for i := range 3 {
			auto, _ := clock.Missed(0, i == 0)
			autos = append(autos, auto)
		}
		clock.Visit(start)
		if got := fmt.Sprint(autos, clock.DesertedDue != 0); got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
		for _, s := range clock.Seats {
			s.Resigned = 1
		}
		if clock.Visit(start); !clock.Deserted {
			t.Errorf("%s: the table waits for players who have resigned", name)
		}
	}
}
