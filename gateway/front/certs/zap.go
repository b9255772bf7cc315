package certs

import (
	"context"
	"log/slog"
	"slices"
	"strings"

	"go.uber.org/zap/zapcore"
)

// errorsOnly is a zap core for certmagic, which supports no other logger. It passes errors to slog and drops everything else.
type errorsOnly struct {
	log  *slog.Logger
	with []zapcore.Field
}

func (errorsOnly) Enabled(l zapcore.Level) bool { return l >= zapcore.ErrorLevel }
func (errorsOnly) Sync() error                  { return nil }

func (c errorsOnly) With(f []zapcore.Field) zapcore.Core {
	return errorsOnly{c.log, append(slices.Clip(c.with), f...)}
}

func (c errorsOnly) Check(e zapcore.Entry, to *zapcore.CheckedEntry) *zapcore.CheckedEntry {
	if c.Enabled(e.Level) {
		return to.AddCore(e, c)
	}
	return to
}

func (c errorsOnly) Write(e zapcore.Entry, f []zapcore.Field) error {
	all := zapcore.NewMapObjectEncoder()
	for _, f := range append(slices.Clip(c.with), f...) {
		if err, ok := f.Interface.(error); ok && strings.Contains(err.Error(), context.Canceled.Error()) {
			return nil // canceled by shutdown, and the next process retries; certmagic does not always wrap this error
		}
		f.AddTo(all)
	}
	c.log.Error("ACME client: "+e.Message, "details", all.Fields)
	return nil
}
