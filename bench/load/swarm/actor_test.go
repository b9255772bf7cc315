package swarm

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/bench/audit"
	"teahouse/bench/load/playerpool"
	"teahouse/bench/report"
	"teahouse/pkg/client/engine"
	scripted "teahouse/pkg/game/player"
	"teahouse/pkg/wire/wirepb"
)

// inProcess is a player script that needs no worker. Each call takes a time.
type inProcess struct {
	takes  time.Duration
	decide func(calls int, c scripted.Call) playerpool.Action

	mu    sync.Mutex
	calls []scripted.Call
}

func (s *inProcess) Submit(c scripted.Call, done func(playerpool.Action)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.calls = append(s.calls, c)
	action := s.decide(len(s.calls), c)
	time.AfterFunc(s.takes, func() { done(action) })
}

func (s *inProcess) Busy() time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	return time.Duration(len(s.calls)) * s.takes
}

func (s *inProcess) Stack(time.Time) string { return "at draw" }

// stage is a table of one player, which a test directs.
type stage struct {
	line
	*Swarm
	events uint64
	onMove func(*stage, *wirepb.Call) // default: accept it
	onChat func(*stage, *wirepb.Call) // default: accept it

	mu   sync.Mutex
	sent []string // by the player
}

func (s *stage) tell(e *wirepb.TableEvent) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.events++
	s.push(&wirepb.Push{Kind: wirepb.Push_EVENT, Table: 7, Number: s.events, Payload: payloadOf(e), TimeMs: uint64(time.Now().UnixMilli())})
}

func (s *stage) show(view string) {
	s.tell(&wirepb.TableEvent{Body: &wirepb.TableEvent_Game{Game: []byte(view)}})
}

func (s *stage) ask(p *wirepb.Prompt) {
	s.tell(&wirepb.TableEvent{Body: &wirepb.TableEvent_Prompt{Prompt: p}})
}

func (s *stage) deal(hand uint32) {
	s.tell(&wirepb.TableEvent{Body: &wirepb.TableEvent_HandStarted{HandStarted: &wirepb.HandStarted{Hand: hand}}})
	s.show(`{"n":0}`)
}

func (s *stage) note(format string, args ...any) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.sent = append(s.sent, fmt.Sprintf(format, args...))
}

func (s *stage) took() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	defer func() { s.sent = nil }()
	return strings.Join(s.sent, ", ")
}

// await returns what the player has sent, once that includes a text or a minute has passed.
func (s *stage) await(text string) string {
	for end := time.Now().Add(time.Minute); ; time.Sleep(time.Millisecond) {
		s.mu.Lock()
		sent := strings.Join(s.sent, ", ")
		s.mu.Unlock()
		if strings.Contains(sent, text) || time.Now().After(end) {
			return sent
		}
	}
}

func refuseMove(s *stage, c *wirepb.Call) { s.reply(c, wirepb.Code_NOT_OFFERED, nil) }

// perform seats one player of a JSON game, deals a hand, and runs direct before it stops the swarm.
func (s *stage) perform(t *testing.T, cfg Config, script *inProcess, direct func()) (sum report.Summary, err error) {
	attached := make(chan struct{})
	m := methods{
		"queue.list": func(l line, c *wirepb.Call) {
			mode := &wirepb.ModeInfo{Name: "quiz", Game: "quiz", Seats: 1, Json: true}
			l.reply(c, wirepb.Code_OK, &wirepb.ListReply{Queues: []*wirepb.QueueInfo{{Name: "bench", Hands: []uint32{1}, Modes: []*wirepb.ModeInfo{mode}}}})
		},
		"queue.join": line.seat,
		"table.attach": func(l line, c *wirepb.Call) {
			if closed(attached) { // after an abandoned move
				return
			}
			s.line = l
			l.reply(c, wirepb.Code_OK, &wirepb.AttachReply{NextNumber: 1})
			s.tell(&wirepb.TableEvent{Body: &wirepb.TableEvent_Opened{Opened: &wirepb.Opened{Game: "quiz", Json: true}}})
			s.deal(1)
			close(attached)
		},
		"table.move": func(l line, c *wirepb.Call) {
			move := decoded(c, new(wirepb.MoveRequest))
			s.note("move %s%s", move.Move, map[bool]string{true: "auto"}[move.AutoPlay == wirepb.AutoPlay_AUTO_ON])
			if s.onMove != nil && move.Move != nil {
				s.onMove(s, c)
			} else {
				l.reply(c, wirepb.Code_OK, &wirepb.MoveReply{})
			}
		},
		"table.talk": func(l line, c *wirepb.Call) {
			s.note("chat %s", decoded(c, new(wirepb.TalkRequest)).Text)
			if s.onChat != nil {
				s.onChat(s, c)
			} else {
				l.reply(c, wirepb.Code_OK, &wirepb.TalkReply{})
			}
		},
		signalMethod: func(_ line, c *wirepb.Call) {
			signal := decoded(c, new(wirepb.Signal))
			s.note("signal %s %v %v", signal.Value, signal.Keep, signal.Clear)
		},
	}
	cfg.Players, cfg.UntilStop, cfg.Grace = 1, true, time.Millisecond
	cfg.Dial = func(context.Context, string) (net.Conn, error) {
		ours, theirs := net.Pipe()
		go m.serve(theirs)
		return ours, nil
	}
	s.Swarm = unconnected(t, cfg)
	if script != nil {
		s.script = script
	}
	ended := make(chan bool)
	go func() {
		defer close(ended)
		sum, err = s.Run(t.Context())
	}()
	select {
	case <-attached:
		direct()
	case <-ended:
	}
	s.Stop()
	<-ended
	return sum, err
}

func values(texts ...string) (all []json.RawMessage) {
	for _, text := range texts {
		all = append(all, json.RawMessage(text))
	}
	return all
}

func answers(_ int, c scripted.Call) (a playerpool.Action) {
	if c.Prompt != nil {
		a.Move = []byte("5")
	}
	return a
}

func hesitates(calls int, c scripted.Call) playerpool.Action {
	if calls%2 == 0 {
		return playerpool.Action{WakeMS: 20}
	}
	return answers(calls, c)
}

func TestScriptIsToldWhatHasChanged(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, script := new(stage), &inProcess{decide: answers}
		step := func(do func()) {
			do()
			time.Sleep(time.Minute)
		}
		sum, _ := s.perform(t, Config{Pace: time.Second, Seed: 4}, script, func() {
			time.Sleep(time.Second)
			step(func() { s.show(`{"n":0}`) })
			step(func() {
				s.out <- &wirepb.Envelope{Body: &wirepb.Envelope_Signal{Signal: &wirepb.Signal{Seat: 2, Value: []byte("9")}}}
			})
			step(func() { s.show(`{"n":1}`) })
			step(func() { s.ask(&wirepb.Prompt{Game: []byte(`{"moves":[5]}`)}) })
			step(func() {
				s.ask(&wirepb.Prompt{Optional: true})
				s.tell(&wirepb.TableEvent{Body: &wirepb.TableEvent_Closed{Closed: &wirepb.Closed{}}})
			})
			step(func() { s.ask(&wirepb.Prompt{Optional: true}) })
			step(func() {
				s.ask(&wirepb.Prompt{})
				s.tell(&wirepb.TableEvent{Body: &wirepb.TableEvent_HandEnded{HandEnded: &wirepb.HandEnded{}}})
				s.show(`{"n":2}`)
			})
			step(func() { s.deal(2) })
		})
		got, _ := json.Marshal(script.calls)
		place := func(hand int) string {
			return fmt.Sprintf(`"place":{"game":"quiz","table":"%v","hand":%d,"seat":0},"view":{"n":0}}`, s.players[0].seating.last, hand)
		}
		want := `[{"id":0,"seed":"4:0",` + place(1) + `,{"id":0,"view":{"n":1},"signals":[{"seat":2,"value":9,"cleared":false}]},` +
			`{"id":0,"prompt":{"moves":[5],"optional":false}},{"id":0,"prompt":{"moves":[],"optional":true}},{"id":0,` + place(2) + `]`
		if string(got) != want || s.took() != "move 5, move 5" || sum.MovesAcked != 2 || sum.Signals.Received != 1 || sum.Signals.Untimed != 1 {
			t.Errorf("got  %s\nwant %s\n%d moves, %+v", got, want, sum.MovesAcked, sum.Signals)
		}
		not := strings.Join(sum.NotAudited, "\n")
		if !strings.Contains(not, "order of 1 received") || !strings.Contains(not, "audience of 1 of 1") || sum.Audit.Skipped&^report.AllChecks != report.CheckSignalOrder|report.CheckAudience {
			t.Errorf("a stranger's signal counts as audited: %s, %#v", not, sum.Audit)
		}
	})
}

func TestScriptSignalsChatsAndSleeps(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(stage)
		script := &inProcess{takes: 30 * time.Millisecond, decide: func(calls int, _ scripted.Call) playerpool.Action {
			if calls == 1 {
				return playerpool.Action{Signals: values("[1, 2]", "null"), Keep: true, Clear: true, WakeMS: 100}
			}
			return playerpool.Action{Chat: "hi", WakeMS: 100}
		}}
		sum, _ := s.perform(t, Config{}, script, func() {
			time.Sleep(50 * time.Millisecond)
			if sent := s.took(); sent != "signal  false true, signal [1, 2] true false, signal null true false" {
				t.Error(sent)
			}
			if s.Busy(anywhere) != 1 {
				t.Error("a fault would hit no signal")
			}
			s.out <- &wirepb.Envelope{Body: &wirepb.Envelope_SignalsDropped{SignalsDropped: &wirepb.SignalsDropped{Reason: wirepb.SignalsDropped_RATE, Count: 1}}}
			time.Sleep(1200 * time.Millisecond)
			i := s.Measure()
			if s.Busy(anywhere) != 0 || i.Signals.Sent != 3 || i.Effort.Late != 0 || !near(1e4*i.Effort.Script, 3.1) || s.Measure().Signals.Any() {
				t.Errorf("%+v", i)
			}
			s.tell(&wirepb.TableEvent{Body: &wirepb.TableEvent_HandEnded{HandEnded: &wirepb.HandEnded{}}})
			time.Sleep(1750 * time.Millisecond)
		})
		if len(script.calls) != 13 || sum.Chats != 12 || sum.Signals.Sent != 3 || sum.Signals.SentPerS != 1 || sum.Signals.Lost() != 1 || sum.Incomplete() != report.ErrIdle {
			t.Errorf("%d calls, %d messages, %+v: %v", len(script.calls), sum.Chats, sum.Signals, sum.Incomplete())
		}
	})
}

func TestSlowScriptIsTheBottleneck(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(stage)
		script := &inProcess{takes: 40 * time.Millisecond, decide: func(int, scripted.Call) playerpool.Action { return playerpool.Action{WakeMS: 1} }}
		s.perform(t, Config{}, script, func() {
			time.Sleep(2 * time.Second)
			if i := s.Measure(); i.Effort.Late < 0.7 || !i.Starved() || !strings.HasSuffix(i.Effort.ScriptLimit(), "at draw") {
				t.Errorf("%+v", i.Effort)
			}
		})
	})
}

func TestSlowRepliesLowerThePace(t *testing.T) {
	for name, c := range map[string]struct {
		script      *inProcess
		pace, reply time.Duration
		slowed      bool
		limitMS     uint32
	}{
		"a script":              {&inProcess{decide: answers}, 50 * time.Millisecond, 150 * time.Millisecond, true, 0},
		"listed moves":          {nil, 50 * time.Millisecond, 150 * time.Millisecond, true, 0},
		"a human pace":          {nil, 2 * time.Second, 150 * time.Millisecond, false, 60_000},
		"a short limit":         {nil, time.Second, 500 * time.Millisecond, true, 2000},
		"quick replies":         {nil, time.Millisecond, 9 * time.Millisecond, false, 0},
		"no pace":               {&inProcess{decide: answers}, 0, 150 * time.Millisecond, false, 1000},
		"the script's own pace": {&inProcess{decide: hesitates}, 0, 150 * time.Millisecond, true, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			prompt := &wirepb.Prompt{LimitMs: c.limitMS, Game: []byte(`{"moves":[5]}`)}
			s := &stage{onMove: func(s *stage, call *wirepb.Call) {
				time.Sleep(c.reply)
				s.ask(prompt)
				synctest.Wait()
				s.reply(call, wirepb.Code_OK, &wirepb.MoveReply{})
			}}
			s.perform(t, Config{Pace: c.pace}, c.script, func() {
				s.ask(prompt)
				time.Sleep(5 * (c.pace + c.reply))
				if few := s.Measure(); few.Slowdown != 0 {
					t.Errorf("%s: %d moves were judged", name, few.MovesAcked)
				}
				time.Sleep(40 * (c.pace + c.reply))
				if i := s.Measure(); (i.Slowdown >= report.MaxSlowdown) != c.slowed || i.MovesAcked < 25 {
					t.Errorf("%s: a slowdown of %.2f in %d moves", name, i.Slowdown, i.MovesAcked)
				}
			})
			time.Sleep(time.Minute)
		})
	}
}

func TestRefusedMoveIsAskedForAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		codes := []wirepb.Code{wirepb.Code_NOT_OFFERED, wirepb.Code_OK, wirepb.Code_NOT_OFFERED}
		s := &stage{onMove: func(s *stage, c *wirepb.Call) {
			s.reply(c, codes[0], &wirepb.MoveReply{})
			codes = codes[1:]
		}}
		script := &inProcess{decide: func(calls int, c scripted.Call) playerpool.Action {
			if calls > 4 {
				return playerpool.Action{}
			}
			return answers(calls, c)
		}}
		var seat *audit.Seat
		sum, _ := s.perform(t, Config{Pace: time.Second}, script, func() {
			for range 2 {
				s.ask(&wirepb.Prompt{LimitMs: 60_000})
				time.Sleep(time.Minute)
			}
			seat = &s.players[0].seat.Load().Seat
		})
		if sum.MovesAcked != 1 || sum.Errors["NOT_OFFERED"] != 2 || len(script.calls) != 5 || !slices.Equal(slices.Compact(seat.Passed), []uint64{s.events}) {
			t.Errorf("%d moves, %v, %d calls; passed %v", sum.MovesAcked, sum.Errors, len(script.calls), seat.Passed)
		}
	})
}

func TestScriptsMistakeEndsTheRun(t *testing.T) {
	for want, action := range map[string]playerpool.Action{
		"without having a prompt": {Move: []byte("1")}, "negative wakeMs": {WakeMS: -1}, "the gateway allows 20": {Signals: values(strings.Repeat("1", 21))},
	} {
		synctest.Test(t, func(t *testing.T) {
			s := new(stage)
			sum, err := s.perform(t, Config{Hurry: true}, &inProcess{decide: func(int, scripted.Call) playerpool.Action { return action }}, func() { <-s.Ending() })
			if _, named := errors.AsType[*ScriptError](err); !named || !strings.Contains(sum.Error, want) || !sum.Audit.Clean() || sum.MovesAcked != 0 || strings.Contains(fmt.Sprint(sum.NotAudited), "resigned") {
				t.Errorf("%v; audit %v, %d moves", err, sum.Audit, sum.MovesAcked)
			}
		})
	}
}

func TestAutoPlayIsNoPlay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(stage)
		sum, _ := s.perform(t, Config{}, nil, func() {
			s.ask(&wirepb.Prompt{})
			time.Sleep(time.Second)
		})
		if sent := s.took(); sent != "move auto" || sum.Incomplete() != report.ErrIdle {
			t.Errorf("%s: %v", sent, sum.Incomplete())
		}
	})
}

func TestPlayerAtALeaderlessTableIsOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(stage)
		s.perform(t, Config{}, nil, func() {
			waiting := func(over bool) {
				s.push(&wirepb.Push{Kind: wirepb.Push_NOTICE, Payload: payloadOf(&wirepb.Notice{Body: &wirepb.Notice_Waiting{Waiting: &wirepb.Waiting{Table: 7, Over: over}}})})
			}
			for i, do := range []func(){func() {}, func() { waiting(false) }, func() { waiting(true) }, func() { waiting(false) }, func() { s.show("{}") }} {
				do()
				time.Sleep(time.Second)
				if _, out := s.standing(time.Now()); out != i%2 {
					t.Errorf("step %d: %d are out", i, out)
				}
			}
		})
	})
}

func TestGamesBotPlaysWhereNoMoveIsListed(t *testing.T) {
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip(err)
	}
	library, _ := filepath.Abs("../../../deploy/example/scripts")
	file := filepath.Join(t.TempDir(), "game.py")
	os.WriteFile(file, []byte(`
import sys
from teahouse_worker import Game, serve
class Quiz(Game):
    name, min_seats = sys.argv[1], 1
    def setup(self, table): return {}
    def active(self, state, seat): return True
    def move(self, table, state, seat, move): pass
    def view(self, state, seat): return {}
    def result(self, state): return None
    def bot(self, view, moves, random): return 12 // view["n"]
if len(sys.argv) > 2:
    Quiz.moves, Quiz.partial_moves = lambda self, state, seat: [1], sys.argv[2] == "partial"
serve(Quiz())`), 0o600)
	command := fmt.Sprintf("PYTHONPATH='%s' python3 -B '%s' ", library, file)

	s, moved := new(stage), make(chan bool, 2)
	s.onMove = func(s *stage, c *wirepb.Call) {
		s.reply(c, wirepb.Code_OK, &wirepb.MoveReply{})
		moved <- true
	}
	_, err := s.perform(t, Config{Player: command + "quiz"}, nil, func() {
		s.show(`{"n":4}`)
		s.ask(&wirepb.Prompt{})
		<-moved
		s.ask(&wirepb.Prompt{Game: []byte(`{"moves":[5]}`)})
		<-moved
		s.show(`{"n":0}`)
		s.ask(&wirepb.Prompt{})
		<-s.Ending()
	})
	if sent := s.took(); !strings.HasPrefix(sent, "move 3, move 5") || strings.Contains(sent, "auto") || err == nil || !strings.Contains(err.Error(), "ZeroDivisionError") {
		t.Errorf("%s: %v", sent, err)
	}
	s = &stage{onMove: refuseMove}
	_, err = s.perform(t, Config{Player: command + "quiz partial"}, nil, func() {
		s.show(`{"n":4}`)
		s.ask(&wirepb.Prompt{Optional: true})
		s.ask(&wirepb.Prompt{Game: []byte(`{"moves":[5]}`)})
		s.ask(&wirepb.Prompt{})
		sent := s.await("auto")
		if sent != "move 3, move 5, move 3, move auto" {
			t.Errorf("only the bot's refused answer to a required prompt needs auto-play: %s", sent)
		}
	})
	if s.took() == "" {
		t.Errorf("the bot of a game that lists only some moves has not played: %v", err)
	}
	s = new(stage)
	s.perform(t, Config{Player: fmt.Sprintf(`PYTHONPATH='%s' python3 -B -c 'from teahouse_worker import *; play(lambda p: Action(chat=p.game))'`, library)}, nil, func() {
		if sent := s.await("chat quiz"); !strings.Contains(sent, "chat quiz") {
			t.Errorf("a Python player has sent %q", sent)
		}
	})
	for _, other := range []string{"chess", "quiz listed"} { // another game, and one that lists all its moves
		if _, err := new(stage).perform(t, Config{Player: command + other}, nil, func() {}); err == nil || !strings.Contains(err.Error(), "name a player script instead") {
			t.Errorf("%s: %v", other, err)
		}
	}
	for _, cfg := range []Config{{Player: "node 'x"}, {Player: "node x", Rate: 1}} {
		cfg.Addr = "127.0.0.1:1"
		if _, err := New(cfg); err == nil || !strings.Contains(err.Error(), "--player") {
			t.Errorf("%q: %v", cfg.Player, err)
		}
	}
}

func TestLineOfARampIsForgotten(t *testing.T) {
	var m turnoutMeter
	m.add(3)
	forget := m.excusing()
	for range 2 * lineSamples {
		m.add(100)
	}
	forget()
	m.add(1)
	m.end(0)
	stages := plannedStages([]Stage{{time.Minute, 50}, {time.Minute, 50}, {time.Minute, 80}})
	if m.worst != 2 || !report.IsRamp(stages, 0) || report.IsRamp(stages, 1) || report.IsRamp(stages, 2) {
		t.Errorf("the worst line is %v in %+v", m.worst, stages)
	}
}

func TestSignalsOfATableMateAreTimedAndAudited(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(stage)
		sum, _ := s.perform(t, Config{}, &inProcess{decide: answers}, func() {
			time.Sleep(time.Second)
			log := s.logs.join(7)
			for _, value := range values("1", "2", "3") {
				log.Add(audit.Source{Hand: 1, Seat: 1}, value, 3, time.Now())
			}
			time.Sleep(250 * time.Millisecond)
			for _, value := range values("1", "3", "3") {
				s.out <- &wirepb.Envelope{Body: &wirepb.Envelope_Signal{Signal: &wirepb.Signal{Seat: 1, Value: value}}}
			}
			time.Sleep(750 * time.Millisecond)
			s.logs.leave(7)
			if i := s.Measure(); s.Actions() != 3 || i.Signals.DelayMS.Max != 250 || !s.lanes[0].played.Load() {
				t.Errorf("%d actions, %+v", s.Actions(), i.Signals)
			}
		})
		got := sum.Signals
		if got.ReceivedPerS != 1.5 || got.DelayMS.Max != 250 || got.Missed != 1 || got.Untimed != 1 || len(sum.Histograms["signals.delay_ms"]) != 1 || len(s.logs.open) != 0 {
			t.Errorf("%+v; %d logs are left", got, len(s.logs.open))
		}
		if sum.Audit.SignalsDuplicated != 1 || sum.Audit.Skipped&report.CheckSignalOrder != 0 || sum.Incomplete() != nil {
			t.Errorf("%#v: %v", sum.Audit, sum.Incomplete())
		}
	})
}

func TestSignalsOfOtherPhasesAreNotInTheRates(t *testing.T) {
	var m signalMeter
	for _, next := range []func(){m.beginSteady, m.freeze, func() {}} {
		m.add(report.Signals{Sent: 1}, 0)
		next()
	}
	sum := report.Summary{DurationS: 1, Histograms: map[string]map[int64]int64{}}
	if m.into(&sum); sum.Signals.Sent != 3 || sum.Signals.SentPerS != 1 {
		t.Errorf("%+v", sum.Signals)
	}
}

func TestWaitBeforeAPromptIsNoPartOfItsMove(t *testing.T) {
	var m effortMeter
	now := time.Now()
	m.moved(turn{began: now, thought: now.Add(-time.Hour)}, now.Add(time.Second), now.Add(4*time.Second))
	if e := m.steady.end(0); e.Deciding != 0.25 {
		t.Errorf("%+v", e)
	}
}

func TestBotsComeFromTheLocalCluster(t *testing.T) {
	state := filepath.Join(t.TempDir(), "state.json")
	os.WriteFile(state, []byte(`{"games": ["node a.js", "python3 b.py"], "dir": "/game"}`), 0o600)
	for player, want := range map[string]string{"": "node a.js in /game; python3 b.py in /game; ", "node c.js": "node c.js in ; "} {
		got := ""
		for _, command := range (&Swarm{cfg: Config{State: state, Player: player}}).gameCommands() {
			got += fmt.Sprintf("%v in %s; ", command, command.Dir)
		}
		if got != want {
			t.Errorf("--player %q: %s", player, got)
		}
	}
}

func TestSenderWhoHasLeftIsNotBusy(t *testing.T) {
	s := unconnected(t, Config{Players: 1})
	s.players[0].signalledAt.Store(int64(time.Hour))
	if n := s.Busy(anywhere); n != 0 {
		t.Errorf("%d are busy", n)
	}
}

func TestScriptPlaysOnlyASnapshotOfAHandInPlay(t *testing.T) {
	view, prompt := []byte(`{"n":1}`), &wirepb.OpenPrompt{Number: 9, Prompt: &wirepb.Prompt{}}
	for name, c := range map[string]struct {
		snapshot *wirepb.TableView
		want     string
	}{
		"a hand in play":  {&wirepb.TableView{Hand: 2, Game: view, Prompt: prompt}, `hand 2 {"n":1}, move 5`},
		"a finished hand": {&wirepb.TableView{Hand: 2, Game: view, Finished: &wirepb.FinishedHand{}}, ""},
		"an ended round":  {&wirepb.TableView{Hand: 2, Game: view, RoundEnded: true}, ""},
		"no hand yet":     {&wirepb.TableView{}, ""},
	} {
		synctest.Test(t, func(t *testing.T) {
			s := new(stage)
			script := &inProcess{decide: func(calls int, call scripted.Call) playerpool.Action {
				if calls > 1 {
					s.note("hand %d %s", call.Place.Hand, call.View)
				}
				return answers(calls, call)
			}}
			s.perform(t, Config{}, script, func() {
				time.Sleep(time.Second)
				c.snapshot.Opened = &wirepb.Opened{Game: "quiz", Json: true}
				s.push(&wirepb.Push{Kind: wirepb.Push_SNAPSHOT, Table: 7, Number: 9, Payload: payloadOf(c.snapshot)})
				time.Sleep(time.Second)
				if got := s.took(); got != c.want {
					t.Errorf("%s: %q, want %q", name, got, c.want)
				}
			})
		})
	}
}

func TestSignalsAndTheirProbesAreNoWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(stage)
		sum, _ := s.perform(t, Config{}, &inProcess{decide: answers}, func() {
			time.Sleep(time.Second)
			s.players[0].sent(&wirepb.Envelope{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{Nonce: engine.ProbeNonce}}})
			s.players[0].sent(&wirepb.Envelope{Body: &wirepb.Envelope_Signal{Signal: &wirepb.Signal{}}})
			time.Sleep(3 * time.Second)
		})
		if sum.LongestOutageMS != 0 {
			t.Errorf("the player has waited %+v", sum.Outages)
		}
	})
}

func TestActionForAnEarlierHandIsDropped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(stage)
		script := &inProcess{takes: time.Second, decide: func(_ int, c scripted.Call) playerpool.Action {
			return playerpool.Action{Chat: fmt.Sprintf("hand %d, %d signals", c.Place.Hand, len(c.Signals))}
		}}
		s.perform(t, Config{}, script, func() {
			hear := func(n int) {
				for range n {
					s.out <- &wirepb.Envelope{Body: &wirepb.Envelope_Signal{Signal: &wirepb.Signal{Seat: 2, Value: []byte("9")}}}
				}
				synctest.Wait()
			}
			time.Sleep(100 * time.Millisecond)
			hear(1)
			s.deal(2)
			s.show(`{"n":1}`)
			time.Sleep(time.Minute)
			hear(maxUnread + 5)
			s.show(`{"n":2}`)
			time.Sleep(time.Minute)
			s.show(`{"n":3}`)
			time.Sleep(100 * time.Millisecond)
			s.tell(&wirepb.TableEvent{Body: &wirepb.TableEvent_HandEnded{HandEnded: &wirepb.HandEnded{}}})
			time.Sleep(time.Minute)
		})
		if got, want := s.took(), fmt.Sprintf("chat hand 2, 0 signals, chat hand 0, %d signals", maxUnread); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}

func TestChatIsLimitedAndItsRefusalsAreCounted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &stage{onChat: func(s *stage, c *wirepb.Call) {
			time.AfterFunc(time.Second, func() { s.reply(c, wirepb.Code_BAD_REQUEST, nil) })
		}}
		script := &inProcess{decide: func(calls int, _ scripted.Call) playerpool.Action {
			if calls > maxChats+3 {
				return playerpool.Action{}
			}
			return playerpool.Action{Chat: "hi", WakeMS: 10}
		}}
		sum, _ := s.perform(t, Config{}, script, func() { time.Sleep(3 * time.Second) })
		if sum.Chats != 0 || sum.Errors["BAD_REQUEST"] != maxChats || sum.Errors["table.talk not sent"] != 3 {
			t.Errorf("%d messages, %v", sum.Chats, sum.Errors)
		}
	})
}
