package script

import (
	"errors"
	"reflect"
	"strings"
	"testing"

	"teahouse/pkg/game"
)

const whispering = `{"state":0,"public":{},"active":[0],"signal_to":[[1,-1,1],[],[2]],"chat_to":[[],[0,2],null]}`

func dealtWithAudiences(t *testing.T) (*canned, *Hand) {
	w := &canned{d: Description{Protocol: 4, Name: "g", MinSeats: 3, SignalTo: true, ChatTo: true}}
	g, err := New(w)
	if err != nil || !g.Traits().Policy.Audiences {
		t.Fatal(g, err)
	}
	h, _ := g.Deal(game.Setup{Rules: []byte("{}")})
	w.play(t, h.(*Hand), Action{Op: Setup}, whispering)
	return w, h.(*Hand)
}

func TestReplicaWithoutAWorkerKnowsTheAudiences(t *testing.T) {
	w, h := dealtWithAudiences(t)
	replica, err := Decode(h.g.Encoded())
	if err != nil {
		t.Fatal(err)
	}
	restored, err := replica.Restore(h.Snapshot())
	if err != nil {
		t.Fatal(err)
	}
	var nobody game.Audience
	want := game.Audiences{Signals: []game.Audience{nobody.With(1).With(game.Public), 0, nobody.With(2)}, Chat: []game.Audience{0, nobody.With(0).With(2), 0}}
	if got := game.AudiencesOf(restored, 3); !reflect.DeepEqual(got, want) || restored.Prompt(0).Serial == 0 {
		t.Errorf("got %v, want %v", got, want)
	}
	w.play(t, h, Action{Op: Move}, `{"state":0,"public":{},"result":[1,2,3],"chat_to":[[9]]}`)
	if r, _ := h.Result(); len(r.Scores) != 3 || h.Audiences(3).Chat != nil {
		t.Errorf("after the result %v: %v", r, h.Audiences(3))
	}
}

func TestWrongAudiencesFail(t *testing.T) {
	for lists, want := range map[string]string{
		`"signal_to":[[3],[],[]],"chat_to":[[],[],[]]`:  "signal_to of seat 0 lists seat 3 at a table of 3",
		`"signal_to":[[],[],[]],"chat_to":[[],[-2],[]]`: "chat_to of seat 1 lists seat -2",
		`"signal_to":[[],[],[]],"chat_to":[]`:           "chat_to has 0 lists for 3 seats",
		`"signal_to":[[],[],[]]`:                        "if the description declares them",
		`"chat_to":[[],[],[]]`:                          "if the description declares them",
	} {
		w, h := dealtWithAudiences(t)
		w.reply = `{"state":0,"public":{},"active":[0],` + lists + `}`
		if _, err := h.Task("", Action{Op: Move}, []byte("1")).Run(t.Context(), w); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", lists, err, want)
		}
	}
	for _, declared := range []Declaration{{SignalTo: true}, {ChatTo: true}} {
		d := Description{Protocol: 3, Name: "g", MinSeats: 2, Declaration: declared}
		if err := d.Validate(); err == nil || !strings.Contains(err.Error(), "protocol 4") {
			t.Errorf("a worker that an older node would accept, with %+v: %v", declared, err)
		}
	}
}

func TestScriptThatLosesChatToCannotContinueItsTables(t *testing.T) {
	w, h := dealtWithAudiences(t)
	w.d.SignalTo = false
	w.play(t, h, Action{Op: Move}, `{"state":0,"public":{},"active":[0],"chat_to":[[],[],[]]}`)
	w.reply = `{"reject":"no"}`
	if _, err := h.Task("", Action{Op: Move}, []byte("1")).Run(t.Context(), w); !rejected(err) {
		t.Errorf("a rejection becomes %v", err)
	}
	w.d.ChatTo, w.reply = false, `{"state":0,"public":{},"active":[0]}`
	if _, err := h.Task("", Action{Op: Move}, []byte("1")).Run(t.Context(), w); !errors.Is(err, ErrFailed) {
		t.Errorf("a move: %v", err)
	}
	if err := h.Check("")(t.Context(), w, false); Playable(err) {
		t.Errorf("the trial: %v", err)
	}
}

func TestOlderTableGainsAudiencesOnlyAtTheirLevel(t *testing.T) {
	for _, below := range []bool{true, false} {
		w, h := dealt(t, `{"state":0,"public":{},"active":[0]}`)
		w.d.SignalTo, w.d.ChatTo, w.reply = true, true, whispering
		task := h.Task("", Action{Op: Move}, []byte("1"))
		task.DropAudiences = below
		r, err := task.Run(t.Context(), w)
		if err == nil {
			_, err = h.Install(Action{Op: Move}, r.Delta, r.State)
		}
		if got := h.Audiences(3); err != nil || (got.Chat == nil) != below || (got.Signals == nil) != below {
			t.Errorf("below the level %v: %v, %v", below, got, err)
		}
	}
}
