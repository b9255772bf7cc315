//go:build !linux

package edge

import "time"

// cutUnread does nothing on this platform. A client that does not read is disconnected once its pending output exceeds the limit.
func cutUnread(int, time.Duration) error { return nil }
