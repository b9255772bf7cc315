package swarm

import (
	"slices"
	"testing"
	"time"

	"teahouse/pkg/client"
	"teahouse/pkg/wire/wirepb"
)

func TestOneOptionalMovePerPhase(t *testing.T) {
	prompt := func(optional bool, turn *wirepb.Turn) *wirepb.TableEvent {
		return &wirepb.TableEvent{Body: &wirepb.TableEvent_Prompt{Prompt: &wirepb.Prompt{Optional: optional}}, Turn: turn}
	}
	closed := &wirepb.TableEvent{Body: &wirepb.TableEvent_Closed{Closed: &wirepb.Closed{}}}
	events := []*wirepb.TableEvent{ // one a second
		1:  prompt(true, &wirepb.Turn{PhaseMs: 6000}),
		2:  prompt(true, nil),
		3:  prompt(true, &wirepb.Turn{PhaseMs: 4020}), // the same phase
		4:  {Turn: &wirepb.Turn{PhaseMs: 6000}},       // a new phase, in which prompt 3 is still open
		5:  prompt(true, nil),
		6:  closed,
		7:  {Turn: &wirepb.Turn{Seats: []uint32{1}}},
		8:  prompt(true, nil),
		9:  prompt(false, nil),
		10: prompt(false, nil),
		11: prompt(true, nil),
		12: prompt(true, nil),
	}
	var seat turns
	var answered []uint64
	for n := 1; n < len(events); n++ {
		if open := seat.next(client.Event{Number: uint64(n), Event: events[n], At: time.Unix(int64(n), 0)}); open != nil {
			answered = append(answered, open.Number)
		}
	}
	if want := []uint64{1, 3, 8, 9, 10, 11}; !slices.Equal(answered, want) {
		t.Errorf("answered prompts %v, want %v", answered, want)
	}
}

func TestGameWithAPhasePerMoveGoesOn(t *testing.T) {
	var seat turns
	for n := range 3 {
		e := &wirepb.TableEvent{Body: &wirepb.TableEvent_Prompt{Prompt: &wirepb.Prompt{Optional: true}}, Turn: &wirepb.Turn{PhaseMs: 600_000}}
		if seat.next(client.Event{Event: e, At: time.UnixMilli(int64(n))}) == nil {
			t.Fatalf("prompt %d is not answered", n)
		}
	}
}

func TestThinkingFitsEveryDeadline(t *testing.T) {
	now := time.Unix(100, 0)
	for name, c := range map[string]struct {
		prompt   *wirepb.Prompt
		phaseEnd time.Time
		want     time.Duration
	}{
		"untimed":     {&wirepb.Prompt{}, time.Time{}, 0},
		"limit":       {&wirepb.Prompt{LimitMs: 15_000, ReserveMs: 20_000}, time.Time{}, 15 * time.Second},
		"chess clock": {&wirepb.Prompt{ReserveMs: 60_000}, time.Time{}, 3 * time.Second},
		"last moment": {&wirepb.Prompt{ReserveMs: 1}, time.Time{}, time.Millisecond},
		"phase":       {&wirepb.Prompt{LimitMs: 30_000}, now.Add(2 * time.Second), 2 * time.Second},
		"optional":    {&wirepb.Prompt{Optional: true}, now.Add(time.Hour), time.Second},
	} {
		if got := (&turns{phaseEnd: c.phaseEnd}).limit(c.prompt, now); got != c.want {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}
