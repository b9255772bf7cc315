//go:build linux && (amd64 || arm64)

package teardown

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

const ballast = 32 << 20 // bytes

// With TEARDOWN_VICTIM set, TestMain runs the process that the tests kill. That process exits when its stdin closes.
func TestMain(m *testing.M) {
	if os.Getenv("TEARDOWN_VICTIM") == "" {
		os.Exit(m.Run())
	}
	stop, err := async()
	held := bytes.Repeat([]byte{1}, ballast)
	fmt.Println(err)
	io.Copy(io.Discard, os.Stdin)
	runtime.KeepAlive(held)
	stop()
}

type victim struct {
	*exec.Cmd
	in   io.Closer
	out  io.Reader
	heir int // PID of the helper process that frees the victim's memory
}

// startVictim returns once the victim's helper is waiting. The test becomes a subreaper, so that it can reap the orphaned helper.
func startVictim(t *testing.T) victim {
	must(t, unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0))
	v := victim{Cmd: exec.Command(os.Args[0])}
	v.Env = append(os.Environ(), "TEARDOWN_VICTIM=1")
	v.SysProcAttr = &unix.SysProcAttr{Setpgid: true}
	var err error
	v.in, err = v.StdinPipe()
	must(t, err)
	v.out, err = v.StdoutPipe()
	must(t, err)
	must(t, v.Start())
	t.Cleanup(func() { v.Process.Kill(); v.Wait() })
	said, err := bufio.NewReader(v.out).ReadString('\n')
	must(t, err)
	if said != "<nil>\n" {
		t.Fatal(said)
	}
	until(func() bool {
		all, _ := filepath.Glob("/proc/[0-9]*")
		for _, dir := range all {
			pid, _ := strconv.Atoi(filepath.Base(dir))
			if field(pid, "Name") == "teardown" && field(pid, "PPid") == strconv.Itoa(v.Process.Pid) {
				v.heir = pid
			}
		}
		return v.heir != 0
	})
	return v
}

// field returns a value from /proc/PID/status, or "" if it is missing.
func field(pid int, name string) string {
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	for line := range strings.Lines(string(status)) {
		if value, ok := strings.CutPrefix(line, name+":"); ok {
			return strings.TrimSpace(value)
		}
	}
	return ""
}

// kill kills the victim's group, and returns when its files are closed.
func (v victim) kill(t *testing.T) {
	must(t, unix.Kill(-v.Process.Pid, unix.SIGKILL))
	_, err := io.ReadAll(v.out)
	must(t, err)
	v.Wait() // the error only reports the kill
}

// awaitHeir checks that the helper process exits by itself.
func (v victim) awaitHeir(t *testing.T) {
	var status unix.WaitStatus
	until(func() bool {
		_, err := unix.Wait4(v.heir, &status, 0, nil)
		if err != unix.EINTR {
			must(t, err)
		}
		return err == nil
	})
	if status != 0 {
		t.Errorf("it ended with %#x", status)
	}
}

func until(done func() bool) {
	for !done() {
		time.Sleep(time.Millisecond)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestFilesCloseBeforeMemoryIsFreed(t *testing.T) {
	v := startVictim(t)
	must(t, unix.Kill(v.heir, unix.SIGSTOP)) // pause the helper, so that the test can inspect it
	until(func() bool { return strings.HasPrefix(field(v.heir, "State"), "T") })
	files, err := os.ReadDir(fmt.Sprintf("/proc/%d/fd", v.heir))
	must(t, err)
	if len(files) != 1 {
		t.Errorf("it has the files %v, want its pipe alone", files)
	}

	v.kill(t)
	var kB int
	fmt.Sscan(field(v.heir, "RssAnon"), &kB)
	if kB < ballast>>10 {
		t.Errorf("it has %d kB, want what the victim took after starting it", kB)
	}

	must(t, unix.Kill(v.heir, unix.SIGCONT))
	v.awaitHeir(t)
}

// A signal sent to all processes of a service must neither run a handler in the helper nor terminate it.
func TestSignalsDoNotReachIt(t *testing.T) {
	v := startVictim(t)
	for _, s := range []unix.Signal{unix.SIGINT, unix.SIGTERM, unix.SIGHUP, unix.SIGQUIT, unix.SIGURG, unix.SIGPROF} {
		must(t, unix.Kill(v.heir, s))
	}
	v.kill(t)
	v.awaitHeir(t)
}

func TestStopLeavesNothing(t *testing.T) {
	v := startVictim(t)
	must(t, unix.Kill(v.heir, unix.SIGSTOP))
	v.in.Close()
	must(t, v.Wait())
	if state := field(v.heir, "State"); state != "" {
		t.Errorf("it is still there: %s", state)
	}
}

func TestItCanBeTurnedOff(t *testing.T) {
	helpers := func() (n int) {
		all, _ := filepath.Glob("/proc/[0-9]*")
		for _, dir := range all {
			pid, _ := strconv.Atoi(filepath.Base(dir))
			if field(pid, "PPid") == strconv.Itoa(os.Getpid()) {
				n++
			}
		}
		return n
	}
	for value, want := range map[string]int{"true": 1, "false": 0, "nonsense": 0} {
		t.Setenv(variable, value)
		before := helpers()
		stop := Async(slog.New(slog.DiscardHandler))
		if got := helpers() - before; got != want {
			t.Errorf("%s=%s starts %d processes", variable, value, got)
		}
		stop()
	}
}
