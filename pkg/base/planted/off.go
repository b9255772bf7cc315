//go:build !planted

package planted

import "time"

// Is reports whether the bug is enabled, which it never is in this build.
func Is(Bug) bool { return false }

// SetBack returns the simulated setback of the wall clock, which is 0 in this build.
func SetBack() time.Duration { return 0 }
