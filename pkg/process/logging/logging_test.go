package logging

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/spf13/pflag"
	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func open(t *testing.T, cfg Config) *Log {
	t.Helper()
	l, err := Open(cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(l.Close)
	return l
}

// written waits until everything that was logged so far has been dealt with.
func written(t *testing.T, l *Log) {
	t.Helper()
	deadline := time.Now().Add(30 * time.Second)
	for l.queue.bytes.Load() > 0 || len(l.queue.lines) > 0 {
		if time.Now().After(deadline) {
			t.Fatal("the queue is not empty")
		}
		time.Sleep(time.Millisecond)
	}
}

func TestFlags(t *testing.T) {
	c := Config{Level: slog.LevelWarn}
	f := pflag.NewFlagSet("", pflag.ContinueOnError)
	c.AddFlags(f)
	if c.Level != slog.LevelWarn || c.Format != Text || c.File != "" {
		t.Errorf("without flags: %+v", c)
	}
	if err := f.Parse([]string{"--log-level", "debug", "--log-format=json", "--log-file", "x"}); err != nil {
		t.Fatal(err)
	}
	if c.Level != slog.LevelDebug || c.Format != JSON || c.File != "x" {
		t.Errorf("%+v", c)
	}
	if err := f.Parse([]string{"--log-level", "loud"}); err == nil {
		t.Error("an unknown level was accepted")
	}
}

func TestFormats(t *testing.T) {
	var out bytes.Buffer
	l := open(t, Config{Format: JSON, Level: slog.LevelWarn, Out: &out})
	l.Info("no")
	l.Warn("yes", "key", 7)
	l.Close()
	var line map[string]any
	if err := json.Unmarshal(out.Bytes(), &line); err != nil || line["msg"] != "yes" || line["key"] != 7.0 {
		t.Errorf("%q, %v", out.String(), err)
	}
	for _, cfg := range []Config{{Format: "xml"}, {File: filepath.Join(t.TempDir(), "none", "log")}, {File: t.TempDir()}} {
		if l, err := Open(cfg); err == nil {
			l.Close()
			t.Errorf("%+v is fine", cfg)
		}
	}
}

// Whatever happens to the log file, the next line goes to the file at the configured path.
func TestFile(t *testing.T) {
	for name, harm := range map[string]func(t *testing.T, path string){
		"renamed": func(t *testing.T, path string) {
			if err := os.Rename(path, path+".1"); err != nil {
				t.Fatal(err)
			}
		},
		"deleted": func(t *testing.T, path string) {
			if err := os.Remove(path); err != nil {
				t.Fatal(err)
			}
		},
		"truncated": func(t *testing.T, path string) {
			if err := os.Truncate(path, 0); err != nil {
				t.Fatal(err)
			}
		},
		"replaced": func(t *testing.T, path string) {
			if err := os.WriteFile(path+".new", nil, 0o600); err != nil {
				t.Fatal(err)
			}
			if err := os.Rename(path+".new", path); err != nil {
				t.Fatal(err)
			}
		},
		"folder renamed and made again": func(t *testing.T, path string) {
			if err := os.Rename(filepath.Dir(path), filepath.Dir(path)+".1"); err != nil {
				t.Fatal(err)
			}
			if err := os.Mkdir(filepath.Dir(path), 0o700); err != nil {
				t.Fatal(err)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "logs", "log")
			if err := os.Mkdir(filepath.Dir(path), 0o700); err != nil {
				t.Fatal(err)
			}
			l := open(t, Config{File: path})
			l.Info("before")
			written(t, l)
			harm(t, path)
			l.Info("after")
			l.Close()
			text, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			if !strings.Contains(string(text), "after") || strings.Contains(string(text), "before") || strings.Contains(string(text), "\x00") || l.Lost() != 0 {
				t.Errorf("%q, %d lost", text, l.Lost())
			}
		})
	}
}

// Lines are lost while the log directory is missing, and the loss is reported afterwards.
func TestFolderGone(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "logs")
	path := filepath.Join(dir, "log")
	if err := os.Mkdir(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	l := open(t, Config{File: path, Level: slog.LevelError})
	if err := os.RemoveAll(dir); err != nil {
		t.Fatal(err)
	}
	l.Error("lost")
	l.Error("lost too")
	written(t, l)
	if err := os.Mkdir(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	l.Reopen()
	l.Error("after")
	l.Close()
	text, err := os.ReadFile(path)
	if err != nil || !strings.Contains(string(text), "msg=after") || !strings.Contains(string(text), `msg="log lines were lost" lines=2`) {
		t.Errorf("%q, %v", text, err)
	}
	l.Error("later")
	if l.Lost() != 3 {
		t.Errorf("%d lost, want three: the two and the one after the end", l.Lost())
	}
}

func TestFullDisk(t *testing.T) {
	if _, err := os.Stat("/dev/full"); err != nil {
		t.Skip("no /dev/full")
	}
	l := open(t, Config{File: "/dev/full"})
	for range 3 {
		l.Info("lost")
	}
	l.Close()
	if l.Lost() != 3 {
		t.Errorf("%d lost, want 3", l.Lost())
	}
}

// After a partial write, as on a full disk, the next entry starts on a new line, whichever process writes it.
func TestHalfLine(t *testing.T) {
	path := filepath.Join(t.TempDir(), "log")
	old, next := &file{path: path}, &file{path: path}
	defer old.close()
	defer next.close()
	for _, step := range []struct {
		by   *file
		text string
	}{{old, "one\n"}, {old, "tw"}, {old, "three\n"}, {old, "fo"}, {next, "five\n"}, {old, "si"}, {next, "seven\n"}, {old, "eight\n"}} {
		if err := step.by.write([]byte(step.text)); err != nil {
			t.Fatal(err)
		}
	}
	if text, _ := os.ReadFile(path); string(text) != "one\ntw\nthree\nfo\nfive\nsi\nseven\neight\n" {
		t.Errorf("the file has %q", text)
	}

	var text strings.Builder
	out := &stream{out: &text}
	for _, part := range []string{"on", "two\n", "three\n"} {
		out.write([]byte(part))
	}
	if text.String() != "on\ntwo\nthree\n" {
		t.Errorf("the stream has %q", &text)
	}
}

// gate is a sink that blocks while it is shut, and may fail.
type gate struct {
	mu   sync.Mutex // writes block while it is held
	fail error
	text bytes.Buffer
}

func (g *gate) Write(p []byte) (int, error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.fail != nil {
		return 0, g.fail
	}
	return g.text.Write(p)
}

// A blocked sink does not block callers. The queue stays within its limits, and every line is written or counted as lost.
func TestBlocked(t *testing.T) {
	for _, c := range []struct {
		name, line string
		all, lost  int // lines logged, and the minimum that must be lost
	}{
		{"lines", "x", maxLines + 1000, 999},
		{"bytes", strings.Repeat("x", 64<<10), maxBytes>>16 + 50, 49},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { // in fake time, a slow machine cannot make Close time out
				var g gate
				l := open(t, Config{Out: &g})
				synctest.Wait() // a writer that starts late would report the loss in two parts
				g.mu.Lock()
				for i := range c.all {
					l.Info(c.line, "i", i)
				}
				if got := l.queue.bytes.Load(); got > maxBytes {
					t.Errorf("%d bytes pending, the bound is %d", got, maxBytes)
				}
				lost := l.Lost()
				if lost < uint64(c.lost) {
					t.Errorf("%d lost, want %d or more", lost, c.lost)
				}
				g.mu.Unlock()
				l.Close()
				there := strings.Count(g.text.String(), "level=INFO")
				if there+int(lost) != c.all || l.Lost() != lost {
					t.Errorf("%d written, %d lost of %d", there, l.Lost(), c.all)
				}
				if want := fmt.Sprintf(`level=WARN msg="log lines were lost" lines=%d`, lost); !strings.Contains(g.text.String(), want) {
					t.Errorf("nothing says %s", want)
				}
			})
		})
	}
}

// Lost lines are reported exactly once when writing works again, even if nothing more is logged.
func TestBack(t *testing.T) {
	for name, fail := range map[string]error{"full": syscall.ENOSPC, "broken pipe": syscall.EPIPE, "closed": os.ErrClosed} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				g := &gate{fail: fail}
				l, err := Open(Config{Out: g, Format: JSON})
				if err != nil {
					t.Fatal(err)
				}
				l.Info("lost")
				l.Info("lost")
				time.Sleep(10 * reportEvery)
				synctest.Wait()
				g.mu.Lock()
				g.fail = nil
				g.mu.Unlock()
				time.Sleep(10 * reportEvery)
				synctest.Wait()
				if text := g.text.String(); strings.Count(text, "\n") != 1 || !strings.Contains(text, `"lines":2`) {
					t.Errorf("%q", text)
				}
				l.Close()
			})
		})
	}
}

// Close gives up on a blocked sink, so that the process can exit.
func TestCloseBlocked(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, w := io.Pipe()
		l, err := Open(Config{Out: w})
		if err != nil {
			t.Fatal(err)
		}
		l.Info("nobody reads this")
		began := time.Now()
		l.Close()
		if took := time.Since(began); took != time.Second {
			t.Errorf("it took %v", took)
		}
		r.CloseWithError(errors.New("gone")) // so that the writer ends
	})
}

// Open rejects a named pipe that has no reader.
func TestPipeWithoutReader(t *testing.T) {
	path := filepath.Join(t.TempDir(), "pipe")
	if err := syscall.Mkfifo(path, 0o600); err != nil {
		t.Skip(err)
	}
	if l, err := Open(Config{File: path}); err == nil {
		l.Close()
		t.Error("it is fine")
	}
}

// A level override lasts for its duration, unless the level is set again meanwhile.
func TestVary(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, err := Open(Config{Out: io.Discard})
		if err != nil {
			t.Fatal(err)
		}
		defer l.Close()
		if Of(l.With("a", 1)) != l || Of(slog.New(slog.DiscardHandler)) != nil {
			t.Error("a logger does not know its log")
		}
		is := func(want string, left time.Duration) {
			t.Helper()
			if got, lasts, err := l.Vary("", 0); got != want || lasts != left || err != nil {
				t.Errorf("%s for %v, %v, want %s for %v", got, lasts, err, want, left)
			}
		}
		is("info", 0)
		if _, _, err := l.Vary("loud", time.Hour); err == nil {
			t.Error("an unknown level was accepted")
		}
		l.Vary("debug", time.Minute)
		time.Sleep(20 * time.Second)
		is("debug", 40*time.Second)
		l.Vary("warn", time.Minute)
		time.Sleep(50 * time.Second) // past the expiry of the first override, which was replaced
		is("warn", 10*time.Second)
		time.Sleep(11 * time.Second)
		is("info", 0)
		l.Vary("debug", 0)
		time.Sleep(time.Hour)
		is("debug", 0)
		l.Vary("debug", time.Minute)
		l.SetLevel(slog.LevelError)
		is("error", 0)
		time.Sleep(time.Hour)
		is("error", 0)
	})
}
