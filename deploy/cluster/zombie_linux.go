package cluster

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"golang.org/x/sys/unix"
)

// awaitDeath waits until the child process pid is dead. It leaves the process a zombie, so that the system
// does not reuse its id yet.
func awaitDeath(pid int) {
	for errors.Is(unix.Waitid(unix.P_PID, pid, nil, unix.WEXITED|unix.WNOWAIT, nil), unix.EINTR) {
	}
}

// dead reports whether the child process pid, which was not waited for, is dead.
func dead(pid int) bool {
	var info unix.Siginfo
	err := unix.Waitid(unix.P_PID, pid, &info, unix.WEXITED|unix.WNOWAIT|unix.WNOHANG, nil)
	return err == nil && info.Signo != 0
}

// awaitPaused waits up to a second for SIGSTOP to take effect on a process group. On a busy machine, a process may keep
// running for a moment after the signal.
func awaitPaused(group int) {
	for start := time.Now(); isRunning(group) && time.Since(start) < time.Second; time.Sleep(time.Millisecond) {
	}
}

// isRunning reports whether a process of the group has not been stopped yet.
func isRunning(group int) bool {
	stats, _ := filepath.Glob("/proc/[0-9]*/stat")
	for _, file := range stats {
		text, err := os.ReadFile(file)
		if err != nil {
			continue // it has ended
		}
		var state rune
		var parent, own int
		fmt.Sscanf(string(text[bytes.LastIndexByte(text, ')')+1:]), " %c %d %d", &state, &parent, &own)
		if own == group && state != 'T' && state != 'Z' {
			return true
		}
	}
	return false
}
