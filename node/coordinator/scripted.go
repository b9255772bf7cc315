//go:build scripted

package coordinator

import (
	"os"
	"time"
)

// roomAbsence lets browser tests shorten the time after which a room removes a disconnected member. It exists only in builds with the
// tag "scripted".
func roomAbsence() time.Duration {
	d, _ := time.ParseDuration(os.Getenv("TEAHOUSE_ROOM_ABSENCE")) // 0 if it is not set
	return d
}
