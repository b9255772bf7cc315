package playerpool

import (
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"teahouse/node/shard/scriptpool"
	"teahouse/pkg/game/player"
)

// The same script in three languages. It reports what it has been told, or misbehaves as its view says.
const (
	javascript = `
import { play } from "%s/gateway/web/kit/dist/worker.js";
play(function misbehave({ id, game, hand, seat, view, prompt, signals, memory, random }) {
  if (view.do === "throw") throw new Error("oops");
  if (view.do === "exit") console.log("oops"), process.exit(3);
  while (view.do === "hang");
  if (view.do === "nothing") return;
  memory.calls = (memory.calls ?? 0) + 1;
  const chat = [id, game, hand, seat, view.do, memory.calls].join(" ");
  return { move: prompt?.moves[1], signals: signals.map((s) => s.value), keep: true, chat, wakeMs: 1 + random.int(1e9) };
});`
	python = `
import sys
sys.path.append("%s/deploy/example/scripts")
from teahouse_worker import Action, play
def misbehave(p):
    if p.view["do"] == "throw": raise ValueError("oops")
    if p.view["do"] == "exit": sys.exit("oops")
    while p.view["do"] == "hang": pass
    if p.view["do"] == "nothing": return None
    p.memory["calls"] = p.memory.get("calls", 0) + 1
    chat = f"{p.id} {p.game} {p.hand} {p.seat} {p.view['do']} {p.memory['calls']}"
    return Action(move=p.prompt and p.prompt.moves[1], signals=[s.value for s in p.signals], keep=True, chat=chat, wake_ms=p.random.randint(1, 10**9))
play(misbehave)`
)

func misbehave(p *player.Player[struct{ Do string }, int]) (a player.Action) {
	switch p.View.Do {
	case "throw":
		panic("oops")
	case "exit":
		fmt.Println("oops")
		os.Exit(3)
	case "hang":
		time.Sleep(time.Hour)
	case "nothing":
		return a
	}
	p.Memory++
	if p.Prompt != nil {
		a.Move = p.Prompt.Moves[1]
	}
	for _, s := range p.Signals {
		var value any
		json.Unmarshal(s.Value, &value)
		a.Signals = append(a.Signals, value)
	}
	a.Keep, a.Chat, a.WakeMS = true, fmt.Sprintf("%d %s %d %d %s %d", p.ID, p.Game, p.Hand, p.Seat, p.View.Do, p.Memory), float64(1+p.Random.IntN(1e9))
	return a
}

func TestMain(m *testing.M) {
	if os.Getenv("TEAHOUSE_WORKER") != "" {
		player.Serve(misbehave)
	}
	m.Run()
}

func eachLanguage(t *testing.T, test func(*testing.T, scriptpool.Command)) {
	top, _ := filepath.Abs("../../..")
	for name, args := range map[string][]string{
		"Go":         {os.Args[0]},
		"JavaScript": {"node", "--input-type=module", "-e", fmt.Sprintf(javascript, top)},
		"Python":     {"python3", "-B", "-c", fmt.Sprintf(python, top)},
	} {
		t.Run(name, func(t *testing.T) {
			if _, err := exec.LookPath(args[0]); err != nil {
				t.Skip(err)
			}
			t.Parallel()
			test(t, scriptpool.Command{Args: args})
		})
	}
}

func started(t *testing.T, command scriptpool.Command, workers int) (*Pool, chan error) {
	t.Helper()
	failures := make(chan error, workers)
	p, err := Start(t.Context(), Config{
		Command: command, Workers: workers, Players: 1000, Gather: time.Millisecond, Limit: time.Hour,
		Failed: func(err error) { failures <- err }, Logger: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Close)
	return p, failures
}

func firstCall(id int, do string) player.Call {
	return player.Call{ID: id, Seed: fmt.Sprint(id % 300), Place: player.Place{Game: "quiz", Hand: 2, Seat: 3}, View: fmt.Appendf(nil, `{"do":%q}`, do)}
}

func TestPlayersKeepTheirState(t *testing.T) {
	eachLanguage(t, func(t *testing.T, command scriptpool.Command) {
		p, failures := started(t, command, 2)
		ask := func(calls ...player.Call) []Action {
			actions, done := make([]Action, len(calls)), make(chan bool, len(calls))
			for i, call := range calls {
				p.Submit(call, func(a Action) { actions[i] = a; done <- true })
			}
			for range calls {
				select {
				case <-done:
				case err := <-failures:
					t.Fatal(err)
				}
			}
			return actions
		}
		var calls []player.Call
		for id := range 600 {
			calls = append(calls, firstCall(id, "play"))
		}
		first := ask(calls...)
		for id, a := range first {
			if a.Chat != fmt.Sprint(id, " quiz 2 3 play 1") || a.WakeMS != first[id%300].WakeMS || a.WakeMS == first[(id+1)%300].WakeMS {
				t.Fatalf("player %d: %+v", id, a)
			}
		}
		const value = `{"a":1.5,"b":"<茶>"}`
		got := ask(
			player.Call{ID: 7, Prompt: &player.Prompt{Moves: []json.RawMessage{[]byte("1"), []byte("0")}}, Signals: []player.Signal{{Value: []byte(value)}}},
			player.Call{ID: 7, View: []byte(`{"do":"rest"}`)}, player.Call{ID: 8, View: []byte(`{"do":"nothing"}`)},
		)
		if a := got[0]; a.Chat != "7 quiz 2 3 play 2" || string(a.Move) != "0" || !a.Keep || string(a.Signals[0]) != value {
			t.Errorf("%+v", a)
		}
		if a := got[1]; a.Chat != "7 quiz 2 3 rest 3" || a.Moves() || len(a.Signals) != 0 || got[2].Chat != "" {
			t.Errorf("%+v", got[1:])
		}
		if busy := p.Busy(); busy == 0 || p.Busy() != busy {
			t.Errorf("idle workers were busy for %v, and then for %v", busy, p.Busy())
		}
	})
}

func TestFailuresAreExplained(t *testing.T) {
	eachLanguage(t, func(t *testing.T, command scriptpool.Command) {
		for do, want := range map[string][]string{"throw": {"exception", "oops", "misbehave"}, "exit": {"exited", "oops"}, "hang": {"it was at", "misbehave"}} {
			p, failures := started(t, command, 1)
			for range 2 {
				p.Submit(firstCall(1, do), func(Action) { t.Errorf("%s: the call has returned", do) })
			}
			if do == "hang" {
				for p.Stack(time.Time{}) == "" {
					time.Sleep(10 * time.Millisecond)
				}
				if p.Busy() == 0 || p.Stack(time.Now().Add(time.Hour)) != "" {
					t.Error("a hanging worker is not busy, or has a stack from the future")
				}
				p.workers[0].Close() // as the time limit would
			}
			err := <-failures
			for _, text := range want {
				if !strings.Contains(err.Error(), text) {
					t.Errorf("%s: no %q in: %v", do, text, err)
				}
			}
		}
	})
}

func TestBrokenWorkers(t *testing.T) {
	shell := func(text string) scriptpool.Command { return scriptpool.Command{Args: []string{"sh", "-c", text}} }
	const greets = `echo '{"player":1}' >&4; read line <&3; `
	for text, want := range map[string]string{
		`echo '{"actions":[{"mvoe":1}]}' >&4; read line <&3`: `unknown field "mvoe"`,
		`echo '{"actions":[7]}' >&4; read line <&3`:          "must return an object",
		`echo '{"actions":[]}' >&4; read line <&3`:           "0 actions for 1 calls",
		`read line <&3`: "did not answer within 50ms",
	} {
		p, failures := started(t, shell(greets+text), 1)
		if strings.HasPrefix(text, "read") {
			p.cfg.Limit = 50 * time.Millisecond
		}
		p.Submit(firstCall(0, ""), nil)
		if err := <-failures; !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", text, err)
		}
	}
	for text, want := range map[string]string{
		`echo SyntaxError`: "SyntaxError", `echo '{"player":2}' >&4`: "library of this release", `echo '{"protocol":1}' >&4`: ErrGame.Error(),
	} {
		_, err := Start(t.Context(), Config{Command: shell(text + "; sleep 0.1"), Workers: 1, Logger: slog.New(slog.DiscardHandler)})
		if err == nil || !strings.Contains(err.Error(), want) || errors.Is(err, ErrGame) != (want == ErrGame.Error()) {
			t.Errorf("%s: %v", text, err)
		}
	}
}

func TestWorkerRunsInItsDirectory(t *testing.T) {
	dir := t.TempDir()
	os.WriteFile(filepath.Join(dir, "player.sh"), []byte(`echo '{"player":1}' >&4; read line <&3`), 0o600)
	started(t, scriptpool.Command{Args: []string{"sh", "player.sh"}, Dir: dir}, 1)
}

func TestOnlyASilentExitSuggestsAMissingCall(t *testing.T) {
	for text, hinted := range map[string]bool{"true": true, "echo no such file; exit 1": false} {
		_, err := Start(t.Context(), Config{Command: scriptpool.Command{Args: []string{"sh", "-c", text}}, Workers: 1, Logger: slog.New(slog.DiscardHandler)})
		if err == nil || strings.Contains(err.Error(), "must call play") != hinted {
			t.Errorf("%s: %v", text, err)
		}
	}
}

func TestCloseWaitsForTheActionsUnderWay(t *testing.T) {
	command := scriptpool.Command{Args: []string{"sh", "-c", `echo '{"player":1}' >&4; read line <&3; echo '{"actions":[null]}' >&4; read line <&3`}}
	p, err := Start(t.Context(), Config{Command: command, Workers: 1, Players: 1, Limit: time.Hour, Failed: func(error) {}, Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	began, ended := make(chan struct{}), make(chan struct{})
	p.Submit(firstCall(0, ""), func(Action) {
		close(began)
		time.Sleep(200 * time.Millisecond)
		close(ended)
	})
	<-began
	p.Close()
	select {
	case <-ended:
	default:
		t.Error("an action is still being handled")
	}
}
