package scriptpool

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"go.uber.org/goleak"

	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/script"
)

const described = `{"protocol":1,"name":"fake","min_seats":1}`

// The test binary is also the worker, a worker's child, and a node to be killed.
func TestMain(m *testing.M) {
	switch role := os.Args[len(os.Args)-1]; {
	case role == "sleep":
		time.Sleep(time.Hour)
	case role == "allocate":
		allocate()
	case os.Getenv("TEAHOUSE_WORKER") != "":
		fakeWorker(role)
	case os.Getenv("SCRIPTPOOL_NODE") != "":
		move, timeout := os.Getenv("SCRIPTPOOL_NODE"), time.Hour
		if move == "pause" {
			timeout = pausedLimit
		}
		p, err := Start(context.Background(), Config{
			Command: Command{Args: []string{os.Args[0], role}}, Workers: 1, Timeout: timeout, Memory: 1 << 40, Logger: slog.New(slog.NewTextHandler(os.Stdout, nil)),
		})
		if err == nil {
			_, err = p.Call(context.Background(), request(move))
		}
		fmt.Println("result:", err)
	default:
		goleak.VerifyTestMain(m)
	}
}

func allocate() {
	block := bytes.Repeat([]byte{1}, 200<<20)
	time.Sleep(time.Hour)
	runtime.KeepAlive(block)
}

// fakeWorker loads a file whose first line is its description, and does what each move says. Its state is the rest of the file.
func fakeWorker(file string) {
	text, _ := os.ReadFile(file)
	description, rules, _ := strings.Cut(string(text), "\n")
	if !strings.HasPrefix(description, "{") {
		fmt.Fprint(os.Stderr, description)
		syscall.Exit(3)
	}
	in, out := bufio.NewScanner(os.NewFile(3, "")), os.NewFile(4, "")
	in.Buffer(nil, maxLine)
	fmt.Fprintln(out, description)
	for in.Scan() {
		var r struct {
			ID          int
			Move, State string
		}
		json.Unmarshal(in.Bytes(), &r)
		state := rules + r.State
		switch verb, argument, _ := strings.Cut(r.Move, " "); verb {
		case "exit":
			syscall.Exit(1)
		case "throw":
			fmt.Fprintf(out, `{"id":%d,"error":"TypeError: \u001b[2J"}`+"\n", r.ID)
			continue
		case "write":
			fmt.Fprintln(out, argument)
		case "flood":
			out.Write(make([]byte, maxLine+1<<20))
		case "grow":
			state = strings.Repeat("x", 257<<10)
		case "allocate":
			allocate()
		case "delegate":
			exec.Command(os.Args[0], "allocate").Run()
		case "fork":
			child := exec.Command(os.Args[0], "sleep")
			child.Start()
			fmt.Printf("pids %d %d .\n", os.Getpid(), child.Process.Pid)
			fallthrough
		case "hang":
			time.Sleep(time.Hour)
		case "once": // hangs unless the file exists
			if f, err := os.OpenFile(argument, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600); err == nil {
				fmt.Fprint(f, os.Getpid())
				time.Sleep(time.Hour)
			}
		case "pause": // the node stops for longer than the limit, and the worker needs a little more time afterwards
			syscall.Kill(os.Getppid(), syscall.SIGSTOP)
			time.Sleep(pausedLimit + 100*time.Millisecond)
			syscall.Kill(os.Getppid(), syscall.SIGCONT)
			time.Sleep(100 * time.Millisecond)
		case "print":
			fmt.Print("\x1b[2Jhello\n", strings.Repeat("again\n", 10*linesPerSecond))
		case "env":
			state = strings.Join(os.Environ(), " ")
		}
		encoded, _ := json.Marshal(state)
		fmt.Fprintf(out, `{"id":%d,"state":%s,"public":{},"active":[0]}`+"\n", r.ID, encoded)
	}
	syscall.Exit(0) // os.Exit pauses under the race detector
}

func request(move string) *script.Request {
	return &script.Request{Table: "1-7", Op: script.Move, Seats: 1, Version: 1, Move: []byte(strconv.Quote(move)), State: []byte(`""`)}
}

type fixture struct {
	*Pool
	t    *testing.T
	file string

	textMu sync.Mutex
	text   bytes.Buffer // the log and the notices
}

func (f *fixture) Write(b []byte) (int, error) {
	f.textMu.Lock()
	defer f.textMu.Unlock()
	return f.text.Write(b)
}

func (f *fixture) said(text string) bool {
	f.textMu.Lock()
	defer f.textMu.Unlock()
	return strings.Contains(f.text.String(), text)
}

func (f *fixture) save(text string) {
	f.t.Helper()
	if err := errors.Join(os.WriteFile(f.file+".new", []byte(text), 0o600), os.Rename(f.file+".new", f.file)); err != nil {
		f.t.Fatal(err)
	}
}

func (f *fixture) state(r *script.Request) (state string) {
	f.t.Helper()
	reply, err := f.Call(f.t.Context(), r)
	if err == nil {
		err = json.Unmarshal(reply.State, &state)
	}
	if err != nil {
		f.t.Error(err)
	}
	return state
}

func (f *fixture) killAll() {
	f.mu.Lock()
	defer f.mu.Unlock()
	for w := range f.processes {
		syscall.Kill(w.pid, syscall.SIGKILL)
	}
}

func start(t *testing.T, text string, change func(*Config)) (*fixture, error) {
	f := &fixture{t: t, file: filepath.Join(t.TempDir(), "my game.js")}
	f.save(text)
	cfg := Config{
		Command: Command{Args: []string{os.Args[0], f.file}}, Workers: 1, Timeout: time.Minute, Memory: 1 << 40,
		Logger: slog.New(slog.NewTextHandler(f, nil)), Notice: func(text string) { fmt.Fprintln(f, text) },
	}
	if change != nil {
		change(&cfg)
	}
	var err error
	if f.Pool, err = Start(t.Context(), cfg); err == nil {
		t.Cleanup(func() { f.Close() })
	}
	return f, err
}

func running(t *testing.T, change func(*Config)) *fixture {
	t.Helper()
	f, err := start(t, described+"\nv1", change)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	for deadline := time.Now().Add(time.Minute); !holds(); time.Sleep(2 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("still waiting for %s", what)
		}
	}
}

func TestRepliesReachTheirCallers(t *testing.T) {
	t.Parallel()
	f := running(t, func(c *Config) { c.Workers = 2 })
	var callers sync.WaitGroup
	for i := range 50 {
		callers.Go(func() {
			r, own := request(""), strings.Repeat(fmt.Sprint(i, "茶"), 1+i/48*40_000) // two exceed a pipe's buffer
			if r.State = []byte(`"` + own + `"`); f.state(r) != "v1"+own {
				t.Errorf("caller %d got another state", i)
			}
		})
	}
	callers.Wait()
}

func TestCrashCountsWithoutAWorkerForTheRetry(t *testing.T) {
	t.Parallel()
	f := running(t, nil)
	f.state(request(""))
	f.save("no replacement starts")
	ctx, cancel := context.WithCancel(t.Context())
	cancel() // a canceled call still gets an idle worker
	if _, err := f.Call(ctx, request("exit")); !errors.Is(err, script.ErrFailed) || !f.said("exit status 1") {
		t.Errorf("got %v, want ErrFailed", err)
	}
}

func TestFailures(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		move, logged string
		reason       reason
		restarts     uint64
		change       func(*Config)
	}{
		{"throw", "TypeError", exited, 0, nil},
		{"exit", "exit status 1", exited, 2, nil},
		{"write hello", "malformed reply", violated, 2, nil},
		{`write {"id":99}`, "the request's id", violated, 2, nil},
		{"flood", "a line is longer", violated, 2, nil},
		{"grow", "the state has", violated, 0, nil},
		{"hang", "did not answer within", timedOut, 1, func(c *Config) { c.Timeout = 50 * time.Millisecond }},
		{"allocate", "--game-memory", outOfMemory, 2, func(c *Config) { c.Memory = 150 << 20 }},
		{"delegate", "--game-memory", outOfMemory, 2, func(c *Config) { c.Memory = 150 << 20 }},
	} {
		t.Run(c.move, func(t *testing.T) {
			t.Parallel()
			f := running(t, c.change)
			if _, err := f.Call(t.Context(), request(c.move)); !errors.Is(err, script.ErrFailed) || errors.Is(err, script.ErrException) != (c.move == "throw") {
				t.Fatalf("got %v after %d restarts", err, c.restarts)
			} else if c.move == "flood" && !errors.As(err, new(*budget.Exceeded)) {
				t.Errorf("%v does not name the limit", err)
			}
			eventually(t, "the restarts", func() bool { return f.Stats().Restarts[string(c.reason)] == c.restarts })
			if !f.said(c.logged) || !f.said("table=1-7") || f.said("\x1b") || f.Stats().Failures != 1 {
				t.Errorf("%+v after the log %s", f.Stats(), &f.text)
			}
			f.cfg.Timeout = time.Minute
			if got := f.state(request("")); got != "v1" {
				t.Errorf("the next request got %q", got)
			}
		})
	}
}

func TestKilledWorkersFailNoRequest(t *testing.T) {
	t.Parallel()
	f := running(t, func(c *Config) { c.Workers = 2 })
	eventually(t, "both workers", func() bool { return f.Stats().Workers == 2 })
	f.killAll() // kills idle workers
	f.state(request(""))

	mark, answered := filepath.Join(t.TempDir(), "pid"), make(chan string)
	go func() { answered <- f.state(request("once " + mark)) }()
	var pid int
	eventually(t, "the request", func() bool {
		text, _ := os.ReadFile(mark)
		pid, _ = strconv.Atoi(string(text))
		return pid != 0
	})
	syscall.Kill(pid, syscall.SIGTERM) // kills a busy worker
	if got := <-answered; got != "v1" || f.Stats().Failures != 0 {
		t.Errorf("got %q and %+v", got, f.Stats())
	}
}

func TestUnavailable(t *testing.T) {
	t.Parallel()
	f := running(t, nil)
	unavailable := func(r *script.Request) {
		t.Helper()
		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Millisecond)
		defer cancel()
		if _, err := f.Call(ctx, r); !errors.Is(err, script.ErrUnavailable) || f.Stats().Queued != 0 {
			t.Errorf("got %v and %+v", err, f.Stats())
		}
	}
	newer := request("")
	newer.Version = 2
	unavailable(newer)

	f.save(strings.Replace(described, "fake", "other", 1))
	f.killAll()
	eventually(t, "refused replacements", f.Down)
	if f.Stats().FailedStarts == 0 {
		t.Error("the pool is down before a replacement has failed")
	}
	unavailable(request(""))
	f.save(described + "\nrepaired")
	if got := f.state(request("")); got != "repaired" || f.Down() {
		t.Errorf("got %q; down: %t", got, f.Down())
	}
	f.Close()
	unavailable(request(""))
}

func TestStartErrors(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"SyntaxError: \x1b[2J": "exit status 3)\n    SyntaxError: \ufffd[2J",
		"":                     "does the script call serve?",
		"{":                    "not a description",
		`{"protocol":5}`:       "protocol 5",
		`{"protocol":1,"name":"a b","min_seats":1}`: "1 to 32 letters",
	} {
		if _, err := start(t, text, nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", text, err, want)
		}
	}
	_, err := start(t, "", func(c *Config) { c.Command.Args = []string{"no-such-quiz.js"} })
	if !errors.Is(err, exec.ErrNotFound) || !strings.Contains(err.Error(), "needs its interpreter") {
		t.Errorf("got %v", err)
	}
}

func TestOutputAndEnvironment(t *testing.T) {
	t.Setenv("TEAHOUSE_DB", "secret")
	t.Setenv("NODE_AUTH_TOKEN", "secret")
	t.Setenv("NODE_ENV", "production")
	f := running(t, func(c *Config) { c.Command.Env = []string{"OWN=1"} })
	if env := f.state(request("env")); strings.Contains(env, "=secret") || !strings.Contains(env, "NODE_ENV=production") || !strings.Contains(env, "OWN=1") {
		t.Errorf("the worker's environment is %s", env)
	}
	f.state(request("print"))
	f.Close()
	if !f.said(`text="\x1b[2Jhello"`) || f.Stats().DroppedLines == 0 {
		t.Errorf("%+v after the log %.500s", f.Stats(), &f.text)
	}
}

func TestNothingOutlivesAKilledNode(t *testing.T) {
	t.Parallel()
	f := &fixture{t: t, file: filepath.Join(t.TempDir(), "game")}
	f.save(described)
	node := exec.Command(os.Args[0], f.file)
	node.Env, node.Stdout = append(os.Environ(), "SCRIPTPOOL_NODE=fork and hang"), f
	if err := node.Start(); err != nil {
		t.Fatal(err)
	}
	defer node.Process.Kill()
	eventually(t, "the worker's child", func() bool { return f.said(` ."`) })
	node.Process.Kill()
	node.Wait()
	var worker, child int
	_, pids, _ := strings.Cut(f.text.String(), "pids ")
	if _, err := fmt.Sscan(pids, &worker, &child); err != nil {
		t.Fatal(err)
	}
	for _, pid := range []int{worker, child} {
		eventually(t, fmt.Sprint("the end of process ", pid), func() bool {
			stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid)) // a container may have no init to reap it
			return syscall.Kill(pid, 0) != nil || bytes.Contains(stat, []byte(") Z "))
		})
	}
}

const pausedLimit = 2 * time.Second

func TestAPauseIsNotAHang(t *testing.T) {
	if os.Getenv("TEAHOUSE_SLOW") == "" {
		t.Skip("TEAHOUSE_SLOW is not set")
	}
	t.Parallel()
	f := &fixture{t: t, file: filepath.Join(t.TempDir(), "game")}
	f.save(described)
	node := exec.Command(os.Args[0], f.file)
	node.Env = append(os.Environ(), "SCRIPTPOOL_NODE=pause")
	if out, err := node.Output(); err != nil || !bytes.Contains(out, []byte("result: <nil>")) {
		t.Errorf("%v: %s", err, out)
	}
}

func TestReload(t *testing.T) {
	t.Parallel()
	f := running(t, func(c *Config) { c.Watch = true })
	at := func(build string) string {
		r := request("")
		r.Build = build
		return f.state(r)
	}
	first := f.Describe().Build
	f.save(described + "\nv2")
	eventually(t, "the reload", func() bool { return f.said("fake: reloaded") })
	second := f.Describe().Build
	for text, notice := range map[string]string{
		"SyntaxError": "    SyntaxError",
		strings.Replace(described, ":1}", ":2}", 1):             "game's seats, so restart",
		strings.Replace(described, ":1}", `:2,"version":2}`, 1): "run local upgrade",
	} {
		f.save(text)
		eventually(t, notice, func() bool { return f.said(notice) })
	}
	if got := []string{at(first), at(second), at("unknown")}; !slices.Equal(got, []string{"v1", "v2", "v2"}) || f.Describe().Build != second {
		t.Errorf("the builds answer %q", got)
	}

	// The first build's workers cannot be restarted, so its tables switch to the current build.
	f.save(described + "\nv2")
	f.killAll()
	if got := at(first); got != "v2" {
		t.Errorf("got %q", got)
	}
}

func TestSources(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range strings.Fields("game/a.js game/lib/b.mjs game/out.json game/c.py game/node_modules/d.js game/.git/e.js f.js") {
		if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o700), os.WriteFile(name, nil, 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	for command, want := range map[string]string{
		"node --no-warnings ./game/a.js": "game/a.js game/lib/b.mjs",
		"python3 -m game.c":              "f.js game/a.js game/c.py game/lib/b.mjs",
	} {
		if got := strings.Join(sources(Command{Args: strings.Fields(command)}), " "); got != want {
			t.Errorf("%s: got %s, want %s", command, got, want)
		}
	}
}

func TestFailedTrialsAreLoggedOnce(t *testing.T) {
	t.Parallel()
	f := running(t, nil)
	for _, table := range []string{"1-7", "1-8"} {
		r := request("throw")
		r.Table, r.Trial = table, true
		if _, err := f.Call(t.Context(), r); !errors.Is(err, script.ErrException) {
			t.Fatal(err)
		}
	}
	if !f.said("TypeError") || f.said("1-8") || f.Stats().Failures != 0 {
		t.Errorf("%+v after the log %s", f.Stats(), &f.text)
	}
}
