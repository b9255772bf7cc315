//go:build planted

package planted

import (
	"sync/atomic"
	"time"
)

var chosen atomic.Uint32

// Is reports whether the bug is enabled.
func Is(b Bug) bool { return Bug(chosen.Load()) == b }

// Choose enables a bug, replacing the previous one.
func Choose(b Bug) { chosen.Store(uint32(b)) }

var setBack atomic.Int64

// SetBack returns the simulated setback of the wall clock. Tests cannot change the real clock, so bugs that read it use this.
func SetBack() time.Duration { return time.Duration(setBack.Load()) }

// SetClockBack sets the total simulated setback of the wall clock.
func SetClockBack(d time.Duration) { setBack.Store(int64(d)) }
