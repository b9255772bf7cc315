package link

import (
	"syscall"
	"time"
)

// loadPeriod is the time over which CPU use is averaged.
const loadPeriod = 25 * time.Millisecond

// load detects whether this process is short of CPU. Only then is a flush window worth its delay, because an idle Go process
// sleeps for at least a millisecond, however short the requested time.
type load struct {
	cpu   func() time.Duration
	cores int

	at, used time.Duration // time of the last sample, and the CPU time used until then
	high     bool
}

// busy reports whether the process used two thirds of its cores between the last two samples.
func (l *load) busy(now time.Duration) bool {
	if elapsed := now - l.at; elapsed >= loadPeriod {
		used := l.cpu()
		l.high = 3*(used-l.used) >= 2*time.Duration(l.cores)*elapsed
		l.at, l.used = now, used
	}
	return l.high
}

// ProcessCPU returns the CPU time that this process has used.
func ProcessCPU() time.Duration {
	var u syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &u) // fails only on wrong arguments
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
