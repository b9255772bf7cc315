//go:build !scripted

package coordinator

import "time"

// roomAbsence is state.Attendance.RoomAbsence.
func roomAbsence() time.Duration { return 0 }
