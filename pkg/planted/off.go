//go:build !planted

package planted

import "time"

// Is reports whether the bug is in force: never, in this build.
func Is(Bug) bool { return false }

// SetBack is by how much the wall clock has been set back: never, in this build.
func SetBack() time.Duration { return 0 }
