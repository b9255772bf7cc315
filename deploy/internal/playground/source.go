package playground

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/game"
	"teahouse/pkg/game/gamepipe"
)

const (
	watchInterval = 400 * time.Millisecond
	// callTimeout is how long a Go game may take for one call before its process is replaced.
	callTimeout = 10 * time.Second
)

// Source supplies games whose rules can change.
type Source interface {
	// Games returns the games with the newest rules. Their hands run the rules during each call. Games that an earlier
	// call has returned may stop working.
	Games(ctx context.Context) ([]game.Game, error)
	// Build returns an identifier of the current rules, which changes when there are new ones.
	Build() string
	Close() error
}

func closeAll(sources []Source) (err error) {
	for _, s := range sources {
		err = errors.Join(err, s.Close())
	}
	return err
}

// program provides the Go games of an author's binary.
type program struct {
	binary   string
	argument string
	dir      string // directory of the main package; empty = the author builds the binary
	root     string // root of the module that contains dir; empty if dir is empty
	log      *console
	timeout  time.Duration // time limit for one call of the game

	builds        atomic.Int64 // successful builds since the start
	stop          context.CancelFunc
	watcher       sync.WaitGroup
	scratch       string       // temporary directory with the newest build; the watcher sets it before incrementing builds
	removeScratch func() error // nil without scratch

	// Owned by the session.
	process *process // nil = none is running
	running int64    // the value of builds when process was started
	games   []game.Game
}

func watchProgram(cfg Config, log *console) *program {
	ctx, stop := context.WithCancel(context.Background())
	p := &program{binary: cfg.Binary, argument: cfg.Argument, dir: cfg.Build, log: log, timeout: callTimeout, stop: stop}
	if p.dir != "" {
		p.root = moduleRoot(p.dir)
	}
	built := p.stamp()
	p.watcher.Go(func() { p.watch(ctx, built) })
	return p
}

// moduleRoot returns the nearest directory with a go.mod, or dir itself.
func moduleRoot(dir string) string {
	at, err := filepath.Abs(dir)
	for ; err == nil && at != filepath.Dir(at); at = filepath.Dir(at) {
		if _, err := os.Stat(filepath.Join(at, "go.mod")); err == nil {
			return at
		}
	}
	return dir
}

// stamp changes when a source file is saved, or without sources when the binary is replaced.
func (p *program) stamp() string {
	sum, root := sha256.New(), cmp.Or(p.root, p.binary)
	_ = filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error { // a file that cannot be read is left out
		if err != nil {
			return nil
		}
		name := d.Name()
		ignored := path != root && (strings.HasPrefix(name, ".") || name == "node_modules" || name == "testdata")
		if ignored && d.IsDir() {
			return filepath.SkipDir
		}
		compiled := name == "go.mod" || strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go")
		watched := !ignored && (compiled || path == p.binary)
		if !watched {
			return nil
		}
		if info, err := os.Stat(path); err == nil {
			fmt.Fprintln(sum, path, info.Size(), info.ModTime())
		}
		return nil
	})
	return string(sum.Sum(nil))
}

// watch starts a new build whenever the files have changed and then stayed the same for one interval.
func (p *program) watch(ctx context.Context, built string) {
	tick := time.NewTicker(watchInterval)
	defer tick.Stop()
	for seen := built; ; {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
		now := p.stamp()
		if now != seen || now == built {
			seen = now
			continue
		}
		built = now
		if err := p.compile(ctx); err != nil {
			p.log.add(failure, "the build failed; keeping the previous rules: "+err.Error())
		} else {
			p.builds.Add(1)
		}
	}
}

// compile builds into p.scratch. It must not replace the cluster's binary, from which the nodes restart.
func (p *program) compile(ctx context.Context) (err error) {
	if p.dir == "" {
		return nil
	}
	p.log.add(status, "Compiling…")
	if p.scratch == "" {
		p.scratch, p.removeScratch, err = durable.TempDir("playground")
		if err != nil {
			return err
		}
	}
	next := filepath.Join(p.scratch, "next")
	build := exec.CommandContext(ctx, "go", "build", "-buildmode=exe", "-ldflags=-s -w", "-o", next, ".")
	build.Dir, build.WaitDelay = p.dir, time.Second
	if out, err := build.CombinedOutput(); err != nil {
		return fmt.Errorf("%w\n%s", err, out)
	}
	return os.Rename(next, filepath.Join(p.scratch, "game"))
}

func (p *program) Build() string { return strconv.FormatInt(p.builds.Load(), 10) }

func (p *program) Games(ctx context.Context) (_ []game.Game, err error) {
	build := p.builds.Load()
	if p.process != nil && !p.process.broken && p.running == build {
		return p.games, nil
	}
	p.endProcess()
	binary := p.binary
	if build > 0 && p.dir != "" {
		binary = filepath.Join(p.scratch, "game")
	}
	p.process, err = startProcess(exec.CommandContext(ctx, binary, p.argument), p.timeout, p.log)
	if err != nil {
		return nil, err
	}
	p.running = build
	p.games, err = gamepipe.Connect(p.process, p.process)
	if err != nil {
		p.endProcess()
		return nil, fmt.Errorf("%s: %w; its main must pass the games to cluster.Main", binary, err)
	}
	return p.games, nil
}

func (p *program) endProcess() {
	if p.process != nil {
		p.process.end()
		p.process = nil
	}
}

func (p *program) Close() error {
	p.stop()
	p.watcher.Wait()
	p.endProcess()
	if p.removeScratch == nil {
		return nil
	}
	return p.removeScratch()
}

// process is the pipes of a binary that serves its games. After an error it is broken, and has been killed.
type process struct {
	cmd               *exec.Cmd
	requests, replies *os.File
	timeout           time.Duration
	broken            bool
}

func startProcess(cmd *exec.Cmd, timeout time.Duration, log *console) (*process, error) {
	p := &process{cmd: cmd, timeout: timeout}
	stdin, requests, errIn := os.Pipe()
	replies, stdout, errOut := os.Pipe()
	defer stdin.Close()
	defer stdout.Close()
	p.requests, p.replies = requests, replies
	p.cmd.Stdin, p.cmd.Stdout, p.cmd.Stderr, p.cmd.WaitDelay = stdin, stdout, log, time.Second
	err := errors.Join(errIn, errOut)
	if err == nil {
		err = p.cmd.Start()
	}
	if err != nil {
		return nil, errors.Join(err, requests.Close(), replies.Close())
	}
	return p, nil
}

// Write sends a request to the process, and sets the deadline for both the request and its reply.
func (p *process) Write(b []byte) (int, error) {
	deadline := time.Now().Add(p.timeout)
	if err := errors.Join(p.requests.SetDeadline(deadline), p.replies.SetDeadline(deadline)); err != nil {
		return p.checked(0, err)
	}
	return p.checked(p.requests.Write(b))
}

func (p *process) Read(b []byte) (int, error) { return p.checked(p.replies.Read(b)) }

func (p *process) checked(n int, err error) (int, error) {
	if err == nil {
		return n, nil
	}
	p.end()
	if errors.Is(err, os.ErrDeadlineExceeded) {
		return n, fmt.Errorf("the game did not answer within %v", p.timeout)
	}
	return n, fmt.Errorf("the game's process has ended (%v)", p.cmd.ProcessState)
}

func (p *process) end() {
	if p.broken {
		return
	}
	p.broken = true
	p.requests.Close()
	p.replies.Close()
	_ = p.cmd.Process.Kill() // it may have exited
	_ = p.cmd.Wait()
}
