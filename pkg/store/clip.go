package store

import (
	"strconv"

	"teahouse/pkg/game"
)

// ClipsBucket is the bucket for the video clips that players upload.
const ClipsBucket = "teahouse-clips"

// ClipsOf returns the prefix of the object names of a player's clips.
func ClipsOf(player game.PlayerID) string { return strconv.FormatUint(uint64(player), 10) + "-" }
