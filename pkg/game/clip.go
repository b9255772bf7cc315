package game

import "strconv"

const (
	// ClipsBucket is the bucket for the video clips that players upload.
	ClipsBucket = "teahouse-clips"
	// ClipsPath is the URL path under which gateways and nodes serve clips.
	ClipsPath = "/clips/"
)

// ClipsOf returns the prefix of the object names of a player's clips.
func ClipsOf(player PlayerID) string { return strconv.FormatUint(uint64(player), 10) + "-" }
