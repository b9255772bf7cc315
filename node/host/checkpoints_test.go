package host

import (
	"context"
	"log/slog"
	"strings"
	"testing"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/node/table/tabletest"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/store"
)

// checkpoints lists one match on each page. A match without a state has just finished.
type checkpoints struct {
	store.Checkpoints
	states [][]byte // states[i] belongs to match i+1
}

func (c checkpoints) OpenMatches(_ context.Context, _ string, after game.TableID, _ int) ([]store.Checkpoint, error) {
	if int(after) == len(c.states) {
		return nil, nil
	}
	return []store.Checkpoint{{Match: after + 1, Table: after + 1}}, nil
}

func (c checkpoints) Checkpoint(_ context.Context, _ string, match game.TableID) (store.Checkpoint, error) {
	if c.states[match-1] == nil {
		return store.Checkpoint{}, store.ErrNotFound
	}
	return store.Checkpoint{State: c.states[match-1]}, nil
}

func checkpointOf(t *testing.T, match uint64, g game.Game, encodedScript []byte) []byte {
	created, err := table.New(g, &tablepb.Create{
		Spec:   &linkpb.CreateTable{Table: match, Secret: make([]byte, 32), Game: g.Name(), Hands: 1, Seats: []*linkpb.Seat{{Player: 1}, {}, {}, {}}},
		Timing: &tablepb.Timing{Clock: &tablepb.Clock{Declared: true, Correspondence: true, TurnMs: 60_000}}, Script: encodedScript,
	}, 1)
	if err != nil {
		t.Fatal(err)
	}
	encode, _ := created.Checkpoint()
	return encode().State
}

func TestCheckMatchesNamesWhatABuildLacks(t *testing.T) {
	race, err := script.Decode([]byte(`{"protocol": 1, "name": "race", "min_seats": 4, "moves": true}`))
	if err != nil {
		t.Fatal(err)
	}
	tiny := tabletest.Game{}
	store := checkpoints{states: [][]byte{checkpointOf(t, 1, tiny, nil), nil, checkpointOf(t, 3, tiny, nil), checkpointOf(t, 4, race, race.Encoded()), {}}}
	for want, own := range map[string][]game.Game{"tiny: 2 passed, 0 failed": {tiny}, "does not have the Go game": nil} {
		out := new(strings.Builder)
		err := Scripts{}.CheckMatches(t.Context(), own, store, "cluster", slog.New(slog.DiscardHandler), out)
		for _, want := range []string{want, "a script needs --game", "(unreadable): 0 passed, 1 failed"} {
			if err == nil || !strings.Contains(out.String(), want) {
				t.Errorf("the check ends with %v, and its report lacks %q:\n%s", err, want, out)
			}
		}
	}
	out := new(strings.Builder)
	if err := (Scripts{}).CheckMatches(t.Context(), nil, checkpoints{}, "cluster", slog.New(slog.DiscardHandler), out); err != nil || out.String() != "there are no open matches\n" {
		t.Errorf("without matches: %q, %v", out, err)
	}
}
