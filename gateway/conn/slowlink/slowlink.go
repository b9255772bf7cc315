// Package slowlink sizes the gateway's deadlines so that any legal message gets through a steady link of 32 kbit/s.
package slowlink

import "time"

// bytesPerSecond leaves a quarter of the link to packet headers and retransmissions.
const bytesPerSecond = 3000

// Time returns how long the link may take for so many bytes.
func Time(bytes int) time.Duration { return time.Duration(bytes) * time.Second / bytesPerSecond }
