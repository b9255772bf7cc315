package commands

import (
	"bufio"
	"context"
	"errors"
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"

	"github.com/spf13/cobra"
)

// terminated runs bench, sends it SIGTERM after its first line of output, and returns its exit status and standard error.
func terminated(t *testing.T, args ...string) (int, string) {
	t.Helper()
	var said strings.Builder
	run := exec.CommandContext(t.Context(), os.Args[0], args...)
	run.Env, run.Stderr = append(os.Environ(), asBench+"=1"), &said
	out, err := run.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := run.Start(); err != nil {
		t.Fatal(err)
	}
	bufio.NewReader(out).ReadString('\n')
	run.Process.Signal(syscall.SIGTERM)
	io.Copy(io.Discard, out)
	run.Wait()
	return run.ProcessState.ExitCode(), said.String()
}

func TestOnlyAServerPassesAfterASignal(t *testing.T) {
	if status, said := terminated(t, "simulate", "--trace", "--seeds", "1000000"); status == 0 || !strings.Contains(said, "run to its end") {
		t.Errorf("a simulation exits with %d: %s", status, said)
	}
	if status, said := terminated(t, "echo-server"); status != 0 {
		t.Errorf("a server exits with %d: %s", status, said)
	}
}

func TestInterruptionHidesNoViolation(t *testing.T) {
	cmd := &cobra.Command{RunE: func(*cobra.Command, []string) error { return errBroken }}
	failIfInterrupted(nil, cmd)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	cmd.SetContext(ctx)
	if err := cmd.RunE(cmd, nil); !errors.Is(err, errBroken) || !errors.Is(err, errInterrupted) {
		t.Error(err)
	}
}
