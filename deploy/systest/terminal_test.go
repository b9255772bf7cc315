package systest

import (
	"context"
	"encoding/base64"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"teahouse/bench/games/play"
	"teahouse/deploy/cluster"
	"teahouse/pkg/game"
)

// terminalArgument makes the test binary run the terminal client. The next arguments are a state file and a login file.
const terminalArgument = "terminal"

func playInTerminal(ctx context.Context, state, login string, account ...string) error {
	now, err := cluster.ReadState(state)
	if err != nil {
		return err
	}
	cfg := play.Config{Addr: now.Address, Login: login, Language: game.English}
	if len(account) > 0 {
		cfg.Account, cfg.Register = account[0], len(account) > 1
	}
	return play.Run(ctx, cfg)
}

// terminal is a real 80 x 24 terminal that runs a shell.
type terminal struct {
	t      *testing.T
	socket string
}

func openTerminal(t *testing.T, script string) *terminal {
	t.Helper()
	term := &terminal{t, filepath.Join(t.TempDir(), "tmux")}
	term.tmux("-f", os.DevNull, "new-session", "-d", "-x", "80", "-y", "24", script)
	t.Cleanup(func() { exec.Command("tmux", "-S", term.socket, "kill-server").Run() })
	return term
}

func (term *terminal) tmux(args ...string) string {
	term.t.Helper()
	cmd := exec.Command("tmux", append([]string{"-u", "-S", term.socket}, args...)...)
	cmd.Env = append(os.Environ(), "LC_ALL=C.UTF-8", "TMUX=")
	out, err := cmd.CombinedOutput()
	if err != nil {
		term.t.Fatalf("tmux %v: %v\n%s", args, err, out)
	}
	return string(out)
}

func (term *terminal) screen() string { return term.tmux("capture-pane", "-p") }

func (term *terminal) press(keys ...string) { term.tmux(append([]string{"send-keys"}, keys...)...) }

// shows waits until text appears on the screen.
func (term *terminal) shows(text string) {
	term.t.Helper()
	last := ""
	defer func() {
		if term.t.Failed() {
			term.t.Log(last)
		}
	}()
	eventually(term.t, text, func() bool {
		last = term.screen()
		return strings.Contains(last, text)
	})
}

// plays follows the on-screen hints until the given text appears.
func (term *terminal) plays(until string) {
	term.t.Helper()
	last := ""
	defer func() {
		if term.t.Failed() {
			term.t.Log(last)
		}
	}()
	eventually(term.t, until, func() bool {
		if last = term.screen(); strings.Contains(last, until) {
			return true
		}
		term.press(advised(last))
		return false
	})
}

// advised returns the key for the move that the on-screen hint suggests or, without a hint, the key that requests one.
func advised(screen string) string {
	tiles, _ := regexp.MatchString(`\[\d[mps]\]`, screen)
	suit, _ := regexp.MatchString(`\[\d  [mps] `, screen)
	if strings.Contains(screen, "Swap three") && tiles || suit {
		return "Enter"
	}
	key := "s"
	for _, a := range [...][2]string{
		{"Hint: discard", "Enter"}, {"Hint: Win", "h"}, {"Hint: Self-draw", "h"}, {"Hint: Rob", "h"}, {"Hint: Kong", "g"},
		{"Hint: Pung", "p"}, {"Hint: Pass", "x"}, {"y  yes", "y"},
	} {
		if strings.Contains(screen, a[0]) {
			key = a[1]
		}
	}
	return key
}

// TestTerminal plays a practice hand to its settlement by keys, while a node and a gateway die and the player quits
// and comes back.
func TestTerminal(t *testing.T) {
	slow(t)
	t.Parallel()
	state, login := filepath.Join(t.TempDir(), "state.json"), filepath.Join(t.TempDir(), "login.json")
	c := start(t, cluster.Config{State: state, Gateways: 2})
	me, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	once := strings.Join([]string{me, terminalArgument, state, login}, " ")
	term := openTerminal(t, "stty -a >"+login+".before; echo BEFORE; "+once+"; echo LEFT $?; read go; "+once+
		"; echo LEFT AGAIN $?; stty -a >"+login+".after; echo DONE; read go")

	term.shows("Your name:")
	term.press("T", "i", "n", "g", "Enter")
	term.shows("> Blood Battle           practice")
	term.press("Enter")
	term.plays("Choose your void suit.")

	term.press("C-c")
	term.shows("LEFT 0")
	if !strings.Contains(term.screen(), "BEFORE") {
		t.Errorf("the terminal is not as before:\n%s", term.screen())
	}
	if info, err := os.Stat(login); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("the login's file: %v, %v", info, err)
	}
	term.press("Enter")
	term.plays("you: ") // the first discard
	for _, name := range []string{"node-1", "gateway-1"} {
		if err := c.Kill(t.Context(), name, syscall.SIGKILL); err != nil {
			t.Fatal(err)
		}
	}
	term.plays("back to lobby")
	for _, want := range []string{"The round is over", "Ting", "Deals checked: "} {
		if now := term.screen(); !strings.Contains(now, want) {
			t.Errorf("want %q:\n%s", want, now)
		}
	}
	term.press("Enter")
	term.shows("Enter play")
	term.press("q")
	term.shows("DONE")
	before, err := os.ReadFile(login + ".before")
	if err != nil {
		t.Fatal(err)
	}
	if after, err := os.ReadFile(login + ".after"); err != nil || string(after) != string(before) {
		t.Errorf("the terminal was\n%s\nand is, %v\n%s", before, err, after)
	}
}

// TestTerminalAccount: a guest registers an account. With a new login file, only the right password logs in as the same player.
func TestTerminalAccount(t *testing.T) {
	slow(t)
	t.Parallel()
	state, dir := filepath.Join(t.TempDir(), "state.json"), t.TempDir()
	start(t, cluster.Config{State: state})
	me, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	in := func(file string, more ...string) string {
		return strings.Join(append([]string{"clear;", me, terminalArgument, state, filepath.Join(dir, file)}, more...), " ") + "; echo LEFT $?; read go; "
	}
	term := openTerminal(t, in("a")+in("a", "Ting", "register")+in("b", "Ting")+in("b", "Ting")+"echo DONE; read go")
	quit := func(status string) {
		term.press("C-c")
		term.shows("LEFT " + status)
		term.press("Enter")
	}
	const password, lobby = "correct-horse", "> Blood Battle           practice"
	term.shows("Your name:")
	term.press("T", "i", "n", "g", "Enter")
	term.shows(lobby)
	quit("0")
	term.shows("Password of Ting:")
	term.press(password, "Enter")
	term.shows("Repeat the password")
	term.press(password, "Enter")
	term.shows(lobby)
	quit("0")
	term.shows("Password of Ting:")
	term.press("another-one", "Enter")
	term.shows("LOGIN_WRONG")
	term.press("Enter")
	term.shows("Password of Ting:")
	term.press(password, "Enter")
	term.shows(lobby)
	quit("0")
	term.shows("DONE")
	var players []string
	for _, file := range []string{"a", "b"} {
		text, err := os.ReadFile(filepath.Join(dir, file))
		if err != nil || strings.Contains(string(text), password) {
			t.Errorf("%s: %v, %s", file, err, text)
		}
		_, token, _ := strings.Cut(string(text), "v4.public.")
		claims, _ := base64.RawURLEncoding.DecodeString(token[:min(len(token), 400)]) // a partial decoding is enough
		players = append(players, regexp.MustCompile(`"sub":"\d+"`).FindString(string(claims)))
	}
	if players[0] == "" || players[0] != players[1] {
		t.Errorf("the account is %q", players)
	}
}
