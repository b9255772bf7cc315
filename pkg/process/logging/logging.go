// Package logging provides a process's log:
//
//	log, err := logging.Open(logging.Config{Level: slog.LevelInfo, File: "/var/log/teahouse/node-1.log"})
//	log.Info("cluster", "id", id)
//	defer log.Close()
//
// Lines pass through a bounded queue, from which one goroutine writes them to the file or to
// standard error. Logging therefore never blocks, even on a slow or full disk or on an unread
// or closed pipe. Lines that could not be queued or written are counted, and the count is
// logged once writing works again.
//
// A log file may be renamed, truncated or deleted at any time; the next line goes to the
// file that then has the name. Reopen switches immediately.
//
// A warning or error is written immediately the first time. Equal lines in the next 10 s are only
// counted, and then one line gives the count and the latest values:
//
//	level=WARN msg="failed to heartbeat to" repeated=31 group=4 peer=node-2 error="connection refused"
//
// Lines are equal if they have the same level, message and attributes, ignoring times, durations and
// client ports (in the attribute "from" and in connection errors). At most 256 distinct lines are
// tracked at a time; others are written as they come. Close writes the pending counts; a killed
// process loses those of its last 10 s.
//
// The package does not rotate or ship logs. Packages that open a log or change its level import
// it; all others get a *slog.Logger.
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

	"teahouse/pkg/base/setting"
	"teahouse/pkg/base/value"
)

// Formats of a line.
const (
	Text = "text" // key=value, slog's own
	JSON = "json"
)

// Config sets the level, format and destination. The zero value logs Info and above as text to
// standard error.
type Config struct {
	Level  slog.Level
	Format string    // Text or JSON; default Text
	File   string    // appended to, and created with mode 0600; empty = use Out
	Out    io.Writer // default: standard error
	// Burst is the number of lines of up to 512 bytes that may wait to be written. Default and minimum: 4096.
	Burst int
}

// AddFlags adds --log-level, --log-format and --log-file, with c's values as defaults.
func (c *Config) AddFlags(f *pflag.FlagSet) {
	if c.Format == "" {
		c.Format = Text
	}
	f.TextVar((*levelName)(&c.Level), "log-level", levelName(c.Level), "minimum `LEVEL` to log: debug, info, warn or error")
	f.StringVar(&c.Format, "log-format", c.Format, "`FORMAT` of log lines: text or json")
	f.StringVar(&c.File, "log-file", c.File, "`FILE` to append the log to; it may be rotated, truncated or deleted at any time")
	setting.DescribeDefault(f, "log-file", "standard error")
	setting.Machine(f, "log-level", "log-format", "log-file")
}

// levelName is a slog.Level that parses user input.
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
	usual slog.Level  // the configured level
	back  *time.Timer // restores usual; nil = no override is due to expire
	until time.Time
}

// Of returns the Log behind a logger, or nil if the logger did not come from Open.
func Of(l *slog.Logger) *Log {
	if h, ok := l.Handler().(*collapse); ok {
		return h.repeats.log
	}
	return nil
}

// Open starts a log. It fails if Format is unknown or File cannot be written.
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
		// Bypass the level filter: losses must be reported even if only errors are logged.
		r := slog.NewRecord(time.Now(), slog.LevelWarn, "log lines were lost", 0)
		r.AddAttrs(slog.Uint64("lines", lost))
		handler(&line).Handle(context.Background(), r)
		return line.Bytes()
	})
	r, root := newRepeats(), handler(q)
	r.log = &Log{Logger: slog.New(&collapse{next: root, root: root, repeats: r}), level: level, queue: q, repeats: r, usual: cfg.Level}
	return r.log, nil
}

// Reopen reopens the log file. Operators trigger it with SIGHUP.
func (l *Log) Reopen() {
	select {
	case l.queue.reopen <- struct{}{}:
	default: // a reopen is already pending
	}
}

// SetLevel sets the configured level and cancels any override by Vary.
func (l *Log) SetLevel(least slog.Level) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.usual = least
	l.settleLocked()
}

// settleLocked restores the configured level; mu is held.
func (l *Log) settleLocked() {
	if l.back != nil {
		l.back.Stop()
		l.back = nil
	}
	l.level.Set(l.usual)
}

// Vary sets the minimum level to least for the duration lasts, or until the next SetLevel if lasts is 0. An empty least changes nothing.
// It returns the current level and the override's remaining time, if it expires. It fails for an unknown level or a nil Log.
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
				if l.back == timer { // otherwise the level was changed again meanwhile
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

// Close flushes the queue for at most a second and stops the log. Later lines are lost.
func (l *Log) Close() {
	l.SetLevel(l.level.Level())
	l.repeats.close()
	l.queue.close(time.Second)
}
