package catalog

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"teahouse/node/coordinator/state"
	"teahouse/pkg/game"
)

func TestDifferencesOfAKeptCluster(t *testing.T) {
	path := filepath.Join(t.TempDir(), "queues.json")
	start := func(file string, declared *game.Policy) Start {
		g := sample{name: "own", traits: game.Traits{MinSeats: 2, Policy: declared}}
		err := os.WriteFile(path, []byte(`{"queues": [{"name": "own", "modes": [{"name": "m", "game": "own"}]`+file+`}]}`), 0o600)
		if err != nil {
			t.Fatal(err)
		}
		queues, err := gamesOf(nil, g).Queues(path, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		return Start{Level: 13, File: path, Queues: queues, Own: []game.Game{g}}
	}
	withoutFile := func(s Start) Start { s.File = ""; return s }
	plain, concluding := start("", nil), start("", &game.Policy{EndsRound: true, Concludes: true})
	other := withoutFile(concluding)
	other.Own = []game.Game{sample{name: "other", traits: game.TraitsOf(concluding.Own[0])}}
	for name, c := range map[string]struct {
		first, now Start
		level      uint32
		want       string // the admin commands in the advice
	}{
		"unchanged":             {concluding, concluding, 13, ""},
		"an earlier release":    {plain, plain, 12, "admin level raise"},
		"an edited file":        {plain, start(`, "bots_after": "9s"`, nil), 13, `admin queues set "FILE"`},
		"a spelt-out default":   {plain, start(`, "stakes": [1]`, nil), 13, ""},
		"a new afterHand":       {plain, concluding, 12, `admin level raise; admin queues set "FILE"`},
		"defaults, unchanged":   {concluding, withoutFile(concluding), 13, ""},
		"defaults, no hands":    {concluding, withoutFile(plain), 13, ""},
		"defaults, other queue": {plain, other, 13, ""},
		"defaults, afterHand":   {plain, withoutFile(concluding), 13, "admin queues > stored.json; admin queues set stored.json"},
	} {
		stored, err := state.QueuesFile(state.QueueMessages(c.first.Queues, c.level))
		if err != nil {
			t.Fatal(err)
		}
		var commands []string
		for _, text := range c.now.Differences(c.level, stored) {
			commands = append(commands, strings.Split(strings.ReplaceAll(text, path, "FILE"), "\n  ")[1:]...)
		}
		if got := strings.Join(commands, "; "); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
