// Package hashicorp adapts hashicorp/raft's logger and entry timestamps to the forms that this project uses.
package hashicorp

import (
	"context"
	"io"
	"log"
	"log/slog"
	"slices"

	"github.com/hashicorp/go-hclog"
)

// Logger returns a logger for raft. Raft reports every failed heartbeat of every group as an error, so its errors become
// warnings, and all lower levels become debug lines. Package raftgroup logs the important events itself.
func Logger(l *slog.Logger) hclog.Logger { return logger{l} }

type logger struct{ l *slog.Logger }

func (a logger) Log(level hclog.Level, msg string, args ...any) {
	to := slog.LevelDebug
	if level >= hclog.Error {
		to = slog.LevelWarn
	}
	if !a.l.Enabled(context.Background(), to) {
		return
	}
	if i := slices.Index(args, any("backoff time")); i >= 0 { // it is meaningless, because the transport paces the heartbeats
		args = slices.Concat(args[:i], args[i+2:])
	}
	a.l.Log(context.Background(), to, msg, args...)
}

func (a logger) Trace(string, ...any)                                  {}
func (a logger) Debug(msg string, args ...any)                         { a.Log(hclog.Debug, msg, args...) }
func (a logger) Info(msg string, args ...any)                          { a.Log(hclog.Info, msg, args...) }
func (a logger) Warn(msg string, args ...any)                          { a.Log(hclog.Warn, msg, args...) }
func (a logger) Error(msg string, args ...any)                         { a.Log(hclog.Error, msg, args...) }
func (a logger) IsTrace() bool                                         { return false }
func (a logger) IsDebug() bool                                         { return a.l.Enabled(context.Background(), slog.LevelDebug) }
func (a logger) IsInfo() bool                                          { return a.IsDebug() }
func (a logger) IsWarn() bool                                          { return a.IsDebug() }
func (a logger) IsError() bool                                         { return a.l.Enabled(context.Background(), slog.LevelWarn) }
func (a logger) ImpliedArgs() []any                                    { return nil }
func (a logger) With(args ...any) hclog.Logger                         { return logger{a.l.With(args...)} }
func (a logger) Name() string                                          { return "raft" }
func (a logger) Named(string) hclog.Logger                             { return a }
func (a logger) ResetNamed(string) hclog.Logger                        { return a }
func (a logger) SetLevel(hclog.Level)                                  {}
func (a logger) GetLevel() hclog.Level                                 { return hclog.Debug }
func (a logger) StandardWriter(*hclog.StandardLoggerOptions) io.Writer { return io.Discard }
func (a logger) StandardLogger(*hclog.StandardLoggerOptions) *log.Logger {
	return log.New(io.Discard, "", 0)
}
