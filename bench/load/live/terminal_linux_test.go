package live

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"

	"github.com/charmbracelet/x/ansi"
	"golang.org/x/sys/unix"

	"teahouse/pkg/process"
)

// TestChild is the child process that TestTerminal runs in a pseudo-terminal. It runs until it is stopped.
func TestChild(t *testing.T) {
	if os.Getenv(childEnv) == "" {
		return // not started by TestTerminal
	}
	view := New("a play")
	if view == nil {
		fmt.Println("NO VIEW")
		return
	}
	stopped := make(chan struct{})
	err := view.Run(func() { close(stopped) }, func() error {
		view.Progress(second(1))
		fmt.Fprintln(view.Lines(os.Stdout), "A LINE")
		<-stopped
		if os.Getenv(childEnv) == "stubborn" {
			select {}
		}
		return nil
	})
	if !Interrupted() {
		t.Error("Ctrl-C does not count as an interruption")
	}
	fmt.Println("SUMMARY", err)
}

// In a pseudo-terminal, Ctrl-C closes the view and restores the screen. After a graceful stop, the deferred output follows.
func TestTerminal(t *testing.T) {
	for _, c := range []struct {
		mode    string
		presses int
		status  int
	}{{"plays", 1, 0}, {"stubborn", 2, process.Interrupted}} {
		t.Run(c.mode, func(t *testing.T) {
			master, slave := terminal(t)
			cmd := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestChild$")
			cmd.Env = append(os.Environ(), childEnv+"="+c.mode, "TERM=xterm-256color")
			cmd.Stdin, cmd.Stdout, cmd.Stderr = slave, slave, slave
			cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
			if err := cmd.Start(); err != nil {
				t.Fatal(err)
			}
			slave.Close()
			var out bytes.Buffer
			buffer := make([]byte, 4096)
			for presses := 0; ; {
				n, err := master.Read(buffer)
				out.Write(buffer[:n])
				if err != nil { // the child has closed the terminal
					break
				}
				// Wait for the expected text before each Ctrl-C.
				if seen := []string{"A LINE", "again"}; presses < c.presses && strings.Contains(ansi.Strip(out.String()), seen[presses]) {
					presses++
					master.Write([]byte{3})
				}
			}
			cmd.Wait()
			text := out.String()
			if status := cmd.ProcessState.ExitCode(); status != c.status {
				t.Errorf("status %d, want %d\n%q", status, c.status, text)
			}
			before, after, left := strings.Cut(text, ansi.ResetModeAltScreenSaveCursor)
			if !left || !strings.Contains(before, ansi.SetModeAltScreenSaveCursor) {
				t.Fatalf("the terminal is not as it was: %q", text)
			}
			if c.status == 0 && (!strings.Contains(after, "A LINE") || !strings.Contains(after, "SUMMARY <nil>")) {
				t.Errorf("after it: %q", after)
			}
		})
	}
}

// terminal is a pseudo-terminal of 80 × 24.
func terminal(t *testing.T) (master, slave *os.File) {
	t.Helper()
	master, err := os.OpenFile("/dev/ptmx", os.O_RDWR|unix.O_NOCTTY, 0)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { master.Close() })
	if err := unix.IoctlSetPointerInt(int(master.Fd()), unix.TIOCSPTLCK, 0); err != nil {
		t.Fatal(err)
	}
	number, err := unix.IoctlGetInt(int(master.Fd()), unix.TIOCGPTN)
	if err != nil {
		t.Fatal(err)
	}
	slave, err = os.OpenFile(fmt.Sprintf("/dev/pts/%d", number), os.O_RDWR|unix.O_NOCTTY, 0)
	if err != nil {
		t.Fatal(err)
	}
	if err := unix.IoctlSetWinsize(int(slave.Fd()), unix.TIOCSWINSZ, &unix.Winsize{Row: 24, Col: 80}); err != nil {
		t.Fatal(err)
	}
	return master, slave
}
