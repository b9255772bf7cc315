//go:build !linux || !(amd64 || arm64)

package teardown

import "log/slog"

// Async does nothing on this system.
func Async(*slog.Logger) (stop func()) { return func() {} }
