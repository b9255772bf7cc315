package screen_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"

	"teahouse/bench/games/play/screen"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func TestJSONGame(t *testing.T) {
	s := shape{game.English, screen.Size{Width: 80, Height: 24}}
	m, began, number := model(t, s), time.Unix(1000, 0), uint64(0)
	tell := func(e *wirepb.TableEvent) {
		number++
		m.Told(screen.Happened{Event: client.Event{Number: number, Event: e, At: began}})
	}
	shows := func(want ...string) {
		t.Helper()
		sound(t, s, m.View())
		text := ansi.Strip(m.View())
		for _, w := range want {
			if !regexp.MustCompile(w).MatchString(text) {
				t.Errorf("no %q in\n%s", w, text)
			}
		}
		if strings.Contains(m.View(), "\x1b[2J") || regexp.MustCompile(`(?i)mahjong|tile|stake|auto-play takes`).MatchString(text) {
			t.Errorf("an escape sequence or mahjong in\n%s", text)
		}
	}
	sends := func(want string, keys ...string) {
		t.Helper()
		wishes := press(m, keys...)
		if len(wishes) != 1 || string(wishes[0].(screen.Move).Payload) != want {
			t.Fatalf("%v sent %s, want %s", keys, wishes, want)
		}
		m.Told(screen.Answered{Code: wirepb.Code_NOT_OFFERED}) // the prompt stays open
	}

	mode := &wirepb.ModeInfo{Name: "wolf", Game: "wolf", Json: true, Title: "Werewolf", Help: "Find the wolf.\x1b[2J\nVote by day.", Hands: 3}
	m.Told(screen.Now{Time: began})
	m.Told(screen.In{})
	m.Told(screen.Offers{Queues: []*wirepb.QueueInfo{{Name: "wolf", Modes: []*wirepb.ModeInfo{mode}, Stakes: []uint32{1}, Hands: []uint32{1, 3}}}})
	shows("Werewolf", "hands 3")
	press(m, "?")
	shows("Keys")
	press(m, "x", "r")
	shows(`(?m)^  Vote by day\.`)

	m.Told(screen.Seated{Table: 1})
	seats := []*wirepb.SeatInfo{{Player: 1, Name: "Ann", Team: 1}, {Player: 2, Name: "Bo", Team: 2}}
	tell(&wirepb.TableEvent{Body: &wirepb.TableEvent_Opened{Opened: &wirepb.Opened{Game: "wolf", Title: "Werewolf", Json: true, Waits: true, Hands: 1, Seats: seats}}})
	tell(&wirepb.TableEvent{Body: &wirepb.TableEvent_HandStarted{HandStarted: &wirepb.HandStarted{Hand: 1}}})
	tell(&wirepb.TableEvent{
		Body: &wirepb.TableEvent_Prompt{Prompt: &wirepb.Prompt{Optional: true, Game: []byte(`{"moves":[{"vote":0},{"vote":1}]}`)}},
		Turn: &wirepb.Turn{Seats: []uint32{1}, PhaseMs: 60_000, Clocks: []*wirepb.SeatClock{{ReserveMs: 90_000}, {ReserveMs: 7_200_000, Running: true}}},
	})
	tell(&wirepb.TableEvent{Body: &wirepb.TableEvent_Game{Game: []byte(`{"day":2}`)}})
	m.Told(screen.Now{Time: began.Add(10 * time.Second)})
	shows("You may move", "phase ends in 0:50", "you .* team 1   1:30", "> .* Bo .* team 2   1:59:50", "day: 2")
	sends(`{"vote":1}`, "right", "right", "enter")
	sends(`"qL?"`, "t", "q", "L", "?", "enter")
	press(m, "q")
	shows("your clock keeps running")
	press(m, "n")

	tell(&wirepb.TableEvent{Body: &wirepb.TableEvent_Closed{Closed: &wirepb.Closed{Prompt: 3}}})
	shows("Waiting")
	tell(&wirepb.TableEvent{Turn: &wirepb.Turn{Seats: []uint32{1}, LimitMs: 36_000, Reconnecting: []uint32{1}}})
	shows("Bo is reconnecting")
	end := &wirepb.RoundEnded{Ending: wirepb.Ending_ENDING_TIMEOUT, Places: []uint32{1, 2}, View: []byte(`{"wolf":1}`)}
	tell(&wirepb.TableEvent{Body: &wirepb.TableEvent_RoundEnded{RoundEnded: end}})
	shows("ran out of time", "Bo .* place 2", "wolf: 1")
}
