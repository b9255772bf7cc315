// Package logging makes the log of a process:
//
//	log, err := logging.Open(logging.Config{Level: slog.LevelInfo, File: "/var/log/teahouse/node-1.log"})
//	log.Info("cluster", "id", id)
//	defer log.Close()
//
// A line goes into a bounded queue and from there, by one goroutine, to the file or to
// standard error. So whoever logs never waits: not for a slow disk, a full one, a pipe that
// nobody reads or one that is closed. Lines that could not be queued or written are counted,
// and the count is a line of its own once writing works again.
//
// A log file may be renamed, truncated or deleted at any time; the next line goes to the
// file that then has the name. Reopen does the same at once.
//
// A warning or an error that is repeated is written once at once; what is equal to it within the
// next 10 s is counted, and then one line says how often it came, with the values that it had last:
//
//	level=WARN msg="failed to heartbeat to" repeated=31 group=4 peer=node-2 "backoff time"=250ms error="connection refused"
//
// Equal means the same level, message and attributes; times, durations and the ports of callers (of
// the attribute from, and in errors of connections) may differ. At most 256 different lines are
// watched at a time, beyond that all are written. Close writes the counts; a process that is killed
// loses those of its last 10 s.
//
// It keeps nothing between processes, rotates nothing and ships nothing. The programs, and
// what assembles processes, import it; everybody else gets a *slog.Logger.
package logging

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/spf13/pflag"

	"teahouse/pkg/value"
)

// Formats of a line.
const (
	Text = "text" // key=value, slog's own
	JSON = "json"
)

// Config says what is logged, and where to. The zero value logs Info and above as text to
// standard error.
type Config struct {
	Level  slog.Level
	Format string    // Text or JSON; default Text
	File   string    // is appended to, made with mode 0600; empty = Out
	Out    io.Writer // default: standard error
	// Burst is the number of lines of up to 512 bytes that may wait to be written. Default and minimum: 4096.
	Burst int
}

// AddFlags adds --log-level, --log-format and --log-file; what c holds is the default.
func (c *Config) AddFlags(f *pflag.FlagSet) {
	if c.Format == "" {
		c.Format = Text
	}
	f.TextVar((*levelName)(&c.Level), "log-level", levelName(c.Level), "minimum `LEVEL` to log: debug, info, warn or error")
	f.StringVar(&c.Format, "log-format", c.Format, "`FORMAT` of log lines: text or json")
	f.StringVar(&c.File, "log-file", c.File, "`FILE` to append the log to; it may be rotated, truncated or deleted at any time (default: standard error)")
}

// levelName is a level as people type it.
type levelName slog.Level

func (l levelName) MarshalText() ([]byte, error) { return slog.Level(l).MarshalText() }

func (l *levelName) UnmarshalText(text []byte) error {
	name := strings.ToLower(value.Narrow(string(text)))
	if name == "warning" {
		name = "warn"
	}
	if (*slog.Level)(l).UnmarshalText([]byte(name)) != nil {
		return fmt.Errorf("%q is not a log level; use debug, info, warn or error", text)
	}
	return nil
}

// Log is a logger and what it writes to.
type Log struct {
	*slog.Logger
	level   *slog.LevelVar
	queue   *queue
	repeats *repeats

	mu    sync.Mutex
	usual slog.Level  // as the settings have it
	back  *time.Timer // returns to that; nil = level is the usual one, or stays
	until time.Time
}

// Of returns the log that a logger writes to; nil if it is not one of Open's.
func Of(l *slog.Logger) *Log {
	if h, ok := l.Handler().(*collapse); ok {
		return h.repeats.log
	}
	return nil
}

// Open begins a log. The error says that Format is unknown or that File cannot be written.
func Open(cfg Config) (*Log, error) {
	var to target
	switch {
	case cfg.File != "":
		f := &file{path: cfg.File}
		if err := f.reopen(); err != nil {
			return nil, fmt.Errorf("logging: cannot write the log file %s (check that its directory exists and is writable): %w", cfg.File, errors.Unwrap(err))
		}
		to = f
	case cfg.Out != nil:
		to = newStream(cfg.Out)
	default:
		to = newStream(os.Stderr)
	}
	var handler func(io.Writer) slog.Handler
	level := new(slog.LevelVar)
	level.Set(cfg.Level)
	options := &slog.HandlerOptions{Level: level}
	switch strings.ToLower(cfg.Format) {
	case Text, "":
		handler = func(w io.Writer) slog.Handler { return slog.NewTextHandler(w, options) }
	case JSON:
		handler = func(w io.Writer) slog.Handler { return slog.NewJSONHandler(w, options) }
	default:
		to.close()
		return nil, fmt.Errorf("logging: unknown format %q; use %s or %s", cfg.Format, Text, JSON)
	}
	q := newQueue(to, cfg.Burst, func(lost uint64) []byte {
		var line bytes.Buffer
		// Past the level: what is missing must be known even where only errors are wanted.
		r := slog.NewRecord(time.Now(), slog.LevelWarn, "log lines were lost", 0)
		r.AddAttrs(slog.Uint64("lines", lost))
		handler(&line).Handle(context.Background(), r)
		return line.Bytes()
	})
	r, root := newRepeats(), handler(q)
	r.log = &Log{Logger: slog.New(&collapse{next: root, root: root, repeats: r}), level: level, queue: q, repeats: r, usual: cfg.Level}
	return r.log, nil
}

// Reopen opens the log file anew before the next line; operators ask for it with SIGHUP.
func (l *Log) Reopen() {
	select {
	case l.queue.reopen <- struct{}{}:
	default: // one is on its way
	}
}

// SetLevel changes which lines are written from now on, as the settings have it.
func (l *Log) SetLevel(least slog.Level) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.usual = least
	l.settleLocked()
}

// settleLocked returns to what the settings say; mu is held.
func (l *Log) settleLocked() {
	if l.back != nil {
		l.back.Stop()
		l.back = nil
	}
	l.level.Set(l.usual)
}

// Vary has lines from another level on written for a time; 0 = until the settings are read again. An empty name only asks. It returns the level that
// holds now, and for how long it does if that will end. The error says that there is no such level. A nil Log has none.
func (l *Log) Vary(least string, lasts time.Duration) (now string, left time.Duration, err error) {
	if l == nil {
		return "", 0, errors.New("this process has no log")
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if least != "" {
		var level slog.Level
		if err := (*levelName)(&level).UnmarshalText([]byte(least)); err != nil {
			return "", 0, err
		}
		l.settleLocked()
		if l.level.Set(level); lasts > 0 {
			var timer *time.Timer
			timer = time.AfterFunc(lasts, func() {
				l.mu.Lock()
				defer l.mu.Unlock()
				if l.back == timer { // else something else was said meanwhile
					l.settleLocked()
				}
			})
			l.back, l.until = timer, time.Now().Add(lasts)
		}
	}
	if l.back != nil {
		left = max(0, time.Until(l.until))
	}
	return strings.ToLower(l.level.Level().String()), left, nil
}

// Lost counts the lines that were not written.
func (l *Log) Lost() uint64 { return l.queue.lost.Load() }

// Close writes what is queued, for at most a second, and ends the log. What is logged later
// is lost.
func (l *Log) Close() {
	l.SetLevel(l.level.Level())
	l.repeats.close()
	l.queue.close(time.Second)
}
