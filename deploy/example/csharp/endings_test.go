//go:build csharp

package csharp

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/wire/wirepb"
)

type endingState struct{ How, Move string }

// endingGame ends at the first move of any seat. Its option how can make a view that is too large, or too deep for the C# client.
var endingGame = typed.New(typed.Game[endingState, string, map[string]any]{
	Name: "ending", MinSeats: 4,
	Options: []game.Option{typed.Choice("how", "plain", "large", "deep")},
	Setup:   func(t typed.Table) endingState { return endingState{How: t.Choice("how")} },
	Active:  func(s *endingState, _ int) bool { return s.Move == "" },
	Move: func(_ typed.Table, s *endingState, _ int, move string) error {
		s.Move = move
		return nil
	},
	Resign: func(_ typed.Table, s *endingState, _ int) { s.Move = "resign" },
	View: func(s *endingState, _ int) map[string]any {
		view := map[string]any{"moved": s.Move != ""}
		switch {
		case s.How == "large":
			view["map"] = strings.Repeat("x", 300_000)
		case s.How == "deep" && s.Move != "":
			view["map"] = json.RawMessage(strings.Repeat("[", 600) + strings.Repeat("]", 600))
		}
		return view
	},
	Result: func(s *endingState) ([]int64, bool) { return make([]int64, 4), s.Move != "" },
})

// ending is a round with one seat for each client. The Go client's seat brings the end about.
type ending struct {
	queue, how, limit string
	act               string // a move, "resign", "cancel" for an operator's command, or "" to wait
	want, wantCSharp  string // the expected ending, and the "moved" field of the final view; wantCSharp is set where it differs
}

// playEndings lets the Go, npm and C# clients see every kind of ending, over TLS with the cluster's own CA.
func playEndings(t *testing.T, s *shell) {
	endings := []ending{
		{queue: "played", act: "finish", want: "played true"},
		{queue: "resigned", act: "resign", want: "resignation true"},
		{queue: "timeout", limit: "2s", want: "timeout false"},
		{queue: "cancelled", act: "cancel", want: "voided false"},
		{queue: "fault-at-deal", how: "large", want: "voided null"},
		{queue: "unreadable", how: "deep", act: "finish", want: "played true", wantCSharp: "lost BadFrame"},
	}
	var queues, names []string
	for _, e := range endings {
		names = append(names, e.queue)
		queues = append(queues, fmt.Sprintf(`{"name": %q, "modes": [{"name": "m", "game": "ending", "rules": {"how": %q}}], "hands": [1], "turn_limit": %q, "reserve": "0s"}`,
			e.queue, cmp.Or(e.how, "plain"), cmp.Or(e.limit, "5m")))
	}
	_, state := start(t, s, `{"queues": [`+strings.Join(queues, ",")+`]}`, cluster.Config{Nodes: 1, TLS: true})
	authority, err := os.ReadFile(state.Authority)
	must(t, err)
	env := writeCases(t, map[string]any{"url": "https://" + state.Address, "authority": string(authority), "queues": names})

	ctx, cancel := context.WithTimeout(s.ctx, 2*time.Minute)
	var playing sync.WaitGroup
	defer playing.Wait()
	defer cancel()
	seenByGo := make(chan string, 1)
	playing.Go(func() {
		var lines string
		for _, e := range endings {
			outcome, err := e.play(ctx, state)
			if err != nil {
				outcome = err.Error()
			}
			lines += fmt.Sprintf("%s: %s\n", e.queue, outcome)
		}
		seenByGo <- lines
	})
	suite := s.suite(env, "ClusterDrivenTests.Endings")
	clients := runtimes()
	if !*withMono { // the game needs four players
		suite = append(suite, suite[0])
		clients = append(clients, clients[0])
	}
	outputs := s.run(t, append(suite, env+"NODE_EXTRA_CA_CERTS='"+state.Authority+"' node endings.mjs")...)
	outputs = append(outputs, <-seenByGo)
	for i, name := range append(clients, "npm", "Go") {
		var want string
		for _, e := range endings {
			outcome := e.want
			if i < len(suite) {
				outcome = cmp.Or(e.wantCSharp, e.want)
			}
			want += fmt.Sprintf("%s: %s\n", e.queue, outcome)
		}
		if !strings.HasPrefix(outputs[i], want) {
			t.Errorf("%s saw\n%swant\n%s", name, outputs[i], want)
		}
	}
}

// writeCases writes the input of the C# ClusterDrivenTests to a file, and returns a shell prefix that exports its path.
func writeCases(t *testing.T, cases any) string {
	text, err := json.Marshal(cases)
	must(t, err)
	file := filepath.Join(t.TempDir(), "cases.json")
	must(t, os.WriteFile(file, text, 0o600))
	return "export TEAHOUSE_CASES='" + file + "'; "
}

func (e ending) play(ctx context.Context, state cluster.State) (outcome string, err error) {
	c, err := client.Dial(ctx, client.Config{Addr: "wss://" + state.Address + "?ca=" + state.Authority})
	if err != nil {
		return "", err
	}
	defer c.Close()
	if _, err := c.Join(ctx, &wirepb.JoinRequest{Queue: e.queue}); err != nil {
		return "", err
	}
	id, err := c.WaitMatched(ctx)
	if err != nil {
		return "", err
	}
	table, err := c.Attach(ctx, id)
	for err == nil {
		var next client.Event
		next, err = table.Receive(ctx)
		if end := next.Event.GetRoundEnded(); end != nil {
			return describe(end.Ending, end.Voided, end.View)
		}
		if next.View.GetRoundEnded() {
			return describe(next.View.Ending, next.View.Voided, next.View.FinalView)
		}
		if next.Event.GetPrompt() != nil {
			err = e.bringAbout(ctx, state, table, next.Number)
		}
	}
	return "", err
}

func (e ending) bringAbout(ctx context.Context, state cluster.State, table *client.Table, prompt uint64) (err error) {
	switch e.act {
	case "":
	case "resign":
		_, err = table.Resign(ctx)
	case "cancel":
		links, err := state.Operator()
		if err != nil {
			return err
		}
		return links.Ask(ctx, link.MethodEndTable, &linkpb.EndTable{Table: uint64(table.ID()), Reason: "Postponed."}, new(linkpb.EndTableReply))
	default:
		_, err = table.Move(ctx, prompt, fmt.Appendf(nil, "%q", e.act))
	}
	return err
}

func describe(ending wirepb.Ending, voided bool, view []byte) (string, error) {
	if voided {
		ending = wirepb.Ending_ENDING_VOIDED
	}
	var fields struct{ Moved json.RawMessage }
	var err error
	if len(view) > 0 {
		err = json.Unmarshal(view, &fields)
	}
	return strings.ToLower(strings.TrimPrefix(ending.String(), "ENDING_")) + " " + cmp.Or(string(fields.Moved), "null"), err
}
