// Package hashicorp adapts hashicorp/raft's logger and entry timestamps to the forms that this project uses.
package hashicorp

import (
	"context"
	"log/slog"

	"github.com/hashicorp/go-hclog"
)

// Logger returns a logger for raft. Raft reports every failed heartbeat of every group as an error, so its errors become
// warnings, and all lower levels become debug lines. Package raftgroup logs the important events itself.
func Logger(l *slog.Logger) hclog.Logger { return logger{hclog.NewNullLogger(), l} }

type logger struct {
	hclog.Logger // for the methods that write no line
	l            *slog.Logger
}

func (a logger) Log(level hclog.Level, msg string, args ...any) {
	to := slog.LevelDebug
	if level >= hclog.Error {
		to = slog.LevelWarn
	}
	a.l.Log(context.Background(), to, msg, args...)
}

func (a logger) Debug(msg string, args ...any) { a.Log(hclog.Debug, msg, args...) }
func (a logger) Info(msg string, args ...any)  { a.Log(hclog.Info, msg, args...) }
func (a logger) Warn(msg string, args ...any)  { a.Log(hclog.Warn, msg, args...) }
func (a logger) Error(msg string, args ...any) { a.Log(hclog.Error, msg, args...) }
func (a logger) With(args ...any) hclog.Logger { return Logger(a.l.With(args...)) }
func (a logger) Named(string) hclog.Logger     { return a }
