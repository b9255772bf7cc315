//go:build planted

package planted

import (
	"sync/atomic"
	"time"
)

var chosen atomic.Uint32

// Is reports whether the bug is in force.
func Is(b Bug) bool { return Bug(chosen.Load()) == b }

// Choose puts a bug in force instead of the previous one.
func Choose(b Bug) { chosen.Store(uint32(b)) }

var setBack atomic.Int64

// SetBack is by how much the wall clock has been set back. No test can do that to the machine's, so a bug that goes by it asks here.
func SetBack() time.Duration { return time.Duration(setBack.Load()) }

// SetClockBack sets the wall clock back by so much in all.
func SetClockBack(d time.Duration) { setBack.Store(int64(d)) }
