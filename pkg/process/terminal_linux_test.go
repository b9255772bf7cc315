package process

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// startInTerminal starts the test program with a controlling terminal, and returns the terminal's other end.
func startInTerminal(t *testing.T, prepare func(*exec.Cmd), args ...string) (*child, *os.File) {
	t.Helper()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	window, err := os.OpenFile("/dev/ptmx", os.O_RDWR|unix.O_NOCTTY, 0)
	must(err)
	t.Cleanup(func() { window.Close() })
	must(unix.IoctlSetPointerInt(int(window.Fd()), unix.TIOCSPTLCK, 0))
	number, err := unix.IoctlGetInt(int(window.Fd()), unix.TIOCGPTN)
	must(err)
	terminal, err := os.OpenFile(fmt.Sprint("/dev/pts/", number), os.O_RDWR|unix.O_NOCTTY, 0)
	must(err)
	defer terminal.Close()
	r := start(t, func(cmd *exec.Cmd) {
		cmd.ExtraFiles = []*os.File{terminal}
		cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true, Ctty: 3}
		prepare(cmd)
	}, args...)
	r.reads(t, "ready")
	return r, window
}

// throughEnv starts the program with this option of env, whatever the test itself has inherited.
func throughEnv(option string) func(*exec.Cmd) {
	return func(cmd *exec.Cmd) {
		cmd.Path, cmd.Args = "/usr/bin/env", append([]string{"env", option}, cmd.Args...)
	}
}

func TestToolEndsWithItsTerminal(t *testing.T) {
	t.Parallel()
	r, window := startInTerminal(t, throughEnv("--default-signal=HUP"))
	window.Close()
	r.reads(t, "ending")
}

func TestHangupThatEndsNothing(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		option string
		args   []string
		closes bool
	}{
		"the terminal stays open": {"--default-signal=HUP", nil, false},
		"under nohup":             {"--ignore-signal=HUP", nil, true},
		"a server":                {"--default-signal=HUP", []string{"serve"}, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r, window := startInTerminal(t, throughEnv(c.option), c.args...)
			if c.closes {
				window.Close()
			}
			r.Process.Signal(syscall.SIGHUP)
			time.Sleep(300 * time.Millisecond) // on a slow machine this can only miss a fault
			r.in.Close()
			if rest, _ := io.ReadAll(r.out); len(rest) > 0 {
				t.Errorf("after the hangup, it prints %q", rest)
			}
		})
	}
}
