//go:build unix

package front

import "golang.org/x/sys/unix"

// raise raises the soft limit on open files to the hard limit, and returns the limit in effect.
func raise() (uint64, error) {
	var l unix.Rlimit
	if err := unix.Getrlimit(unix.RLIMIT_NOFILE, &l); err != nil {
		return 0, err
	}
	if l.Cur < l.Max {
		higher := unix.Rlimit{Cur: l.Max, Max: l.Max}
		if unix.Setrlimit(unix.RLIMIT_NOFILE, &higher) == nil { // some systems reject their own hard limit
			l = higher
		}
	}
	return uint64(l.Cur), nil
}
