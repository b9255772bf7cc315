package audit

import (
	"context"
	"encoding/json"
	"fmt"
	"testing"

	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/wirepb"
)

// countdown is a worker whose seats take turns until its state reaches 0.
type countdown struct{}

func (countdown) Describe() *script.Description {
	return &script.Description{Protocol: 1, Name: "countdown", MinSeats: 4}
}

func (countdown) Call(_ context.Context, r *script.Request) (*script.Reply, error) {
	left := 7
	if r.Op != script.Setup && json.Unmarshal(r.State, &left) != nil {
		return nil, script.ErrFailed
	}
	p := script.Position{State: fmt.Append(nil, left-1), Public: fmt.Appendf(nil, `{"left":%d}`, left), Active: []int{left % 4}}
	if left == 0 {
		p.Result = []int64{1, 2, 3, 4}
	}
	return &script.Reply{Position: p}, nil
}

// The archives of a scripted game are enough to check its events.
func TestScriptedGame(t *testing.T) {
	g, err := script.New(countdown{})
	if err != nil {
		t.Fatal(err)
	}
	s := simulateGame(t, g, "", 2, -1)
	if r := check(t, s); !r.Clean() || !r.Scripted || r.HandsFinished != 2 {
		t.Fatalf("%+v", r)
	}
	for _, e := range s.Seats[0].Stream.events {
		s.edit(t, 0, e.number, func(m *wirepb.TableEvent) {
			if string(m.GetGame()) == `{"left":3}` {
				m.Body = &wirepb.TableEvent_Game{Game: []byte(`{"left":9}`)}
			}
		})
	}
	if r := check(t, s); r.EventsWrong != 2 {
		t.Errorf("a wrong view in each hand: %+v", r)
	}
}
