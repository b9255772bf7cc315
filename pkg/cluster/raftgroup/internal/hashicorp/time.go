package hashicorp

import "time"

// Nanos converts an entry's AppendedAt to Unix nanoseconds, or 0 for the zero time. Raft uses that time only for its metrics.
func Nanos(t time.Time) int64 {
	if t.IsZero() {
		return 0
	}
	return t.UnixNano()
}

// Time is the inverse of Nanos.
func Time(ns int64) time.Time {
	if ns == 0 {
		return time.Time{}
	}
	return time.Unix(0, ns)
}
