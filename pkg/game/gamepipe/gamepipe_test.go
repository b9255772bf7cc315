package gamepipe

import (
	"bytes"
	"io"
	"reflect"
	"testing"

	"teahouse/pkg/game"
	author "teahouse/pkg/game/typed"
	"teahouse/pkg/game/typed/typedtest"
	"teahouse/pkg/gomoku"
)

func TestRemoteHandKnowsItsRound(t *testing.T) {
	local := author.New(author.Game[int, int, struct{}]{
		Name: "count", MinSeats: 2,
		Setup:    func(t author.Table) int { return t.Hand },
		Active:   func(*int, int) bool { return true },
		Moves:    func(s *int, _ int) []int { return []int{*s} },
		Move:     func(author.Table, *int, int, int) error { return nil },
		View:     func(*int, int) struct{} { return struct{}{} },
		Result:   func(*int) ([]int64, bool) { return nil, false },
		Finished: func(_ *int, seat int) bool { return seat == 1 },
		ChatTo:   func(_ *int, seat int) []int { return []int{game.Public, 1}[:seat] },
	})
	requests, client := io.Pipe()
	responses, server := io.Pipe()
	defer client.Close()
	go func() { _ = Serve(requests, server, []game.Game{local}) }()
	games, err := Connect(responses, client)
	if err != nil {
		t.Fatal(err)
	}
	h, err := games[0].Deal(game.Setup{Hand: 7})
	if err != nil {
		t.Fatal(err)
	}
	finisher, lister, prompt := h.(game.Finisher), h.(game.Lister), h.Prompt(0).Payload
	if finisher.Finished(0) || !finisher.Finished(1) || !lister.Lists(prompt, []byte("7")) || lister.Lists(prompt, []byte("8")) {
		t.Errorf("the hand with the prompt %s answers differently", prompt)
	}
	if got := game.AudiencesOf(h, 2); !reflect.DeepEqual(got, game.Audiences{Chat: []game.Audience{0, game.Audience(0).With(game.Public)}}) {
		t.Errorf("the audiences are %v", got)
	}
}

func TestRemoteGamePlaysLikeTheLocalOne(t *testing.T) {
	local := []game.Game{typedtest.Quiz(), gomoku.New()}
	requests, client := io.Pipe()
	responses, server := io.Pipe()
	served := make(chan error)
	go func() { served <- Serve(requests, server, local) }()
	games, err := Connect(responses, client)
	if err != nil || len(games) != len(local) {
		t.Fatal(games, err)
	}
	for i, g := range games {
		rules, err := g.Rules(nil)
		if err != nil || !reflect.DeepEqual(game.TraitsOf(g), game.TraitsOf(local[i])) {
			t.Fatalf("%s: %v, traits %+v", g.Name(), err, game.TraitsOf(g))
		}
		setup := game.Setup{Rules: rules, Seats: min(g.Seats(), 3)}
		want, _ := local[i].Deal(setup)
		got, err := g.Deal(setup)
		if err != nil || !reflect.DeepEqual(got.Opening(), want.Opening()) {
			t.Fatalf("%s: the opening differs: %v", g.Name(), err)
		}
		for n := range 12 {
			seat := n % setup.Seats
			if n%5 == 4 { // as a table does after a failed timeout
				if got, err = g.Restore(got.Snapshot()); err != nil {
					t.Fatalf("%s, move %d: %v", g.Name(), n, err)
				}
			}
			if got.Prompt(seat).Serial == 0 {
				continue
			}
			if _, err := got.Move(seat, []byte("nonsense")); err == nil {
				t.Errorf("%s accepted nonsense", g.Name())
			}
			f, _ := g.Follow(seat, rules, got.View(seat))
			move, err := g.Think(rules, got.View(seat), got.Prompt(seat).Payload, game.Middle)
			if err != nil {
				t.Fatal(err)
			}
			step, err := got.Move(seat, move)
			if wantStep, _ := want.Move(seat, move); err != nil || !reflect.DeepEqual(step, wantStep) {
				t.Fatalf("%s, move %d: %v", g.Name(), n, err)
			}
			for _, e := range step.Events {
				if e.Seats[seat] != nil {
					_ = f.Told(e.Seats[seat])
				}
			}
			if !bytes.Equal(f.View(), want.View(seat)) || !bytes.Equal(got.View(game.Public), want.View(game.Public)) {
				t.Fatalf("%s, move %d: a view differs", g.Name(), n)
			}
		}
	}
	client.Close()
	if err := <-served; err != nil {
		t.Error(err)
	}
}
