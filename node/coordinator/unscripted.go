//go:build !scripted

package coordinator

import "time"

// roomAbsence returns the override for state.Attendance.RoomAbsence. Normal builds have none.
func roomAbsence() time.Duration { return 0 }
