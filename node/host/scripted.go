//go:build scripted

package host

import (
	"fmt"
	"os"
	"time"

	"teahouse/pkg/base/textfile"
	"teahouse/pkg/mahjong/notation"
	"teahouse/pkg/mahjong/tablegame"
)

const scriptVariable = "TEAHOUSE_SCRIPT"

// Script makes the nodes that this process starts deal every mahjong hand from a notation.Scenario file.
// It exists only in builds with the tag "scripted".
func Script(file string) error {
	text, err := textfile.Read(file, 100<<10) // it must fit into an environment variable
	if err != nil {
		return err
	}
	if _, err := notation.ParseScenario(string(text)); err != nil {
		return err
	}
	return os.Setenv(scriptVariable, string(text)) // the content, not the path: all replicas must deal alike, even if the file changes
}

func mahjongConfig() (tablegame.Config, error) {
	text := os.Getenv(scriptVariable)
	if text == "" {
		return tablegame.Config{}, nil
	}
	s, err := notation.ParseScenario(text)
	if err != nil {
		return tablegame.Config{}, fmt.Errorf("%s: %w", scriptVariable, err)
	}
	wait := patience()
	return tablegame.Config{Scenario: &s, Swap: wait, Void: wait, Turn: wait, Claim: wait}, nil
}

// patience is how long tables wait for a move or an absent player; 0 = the default. It is long under a scenario, so that a developer
// has time to inspect the prepared state.
func patience() time.Duration {
	if os.Getenv(scriptVariable) == "" {
		return 0
	}
	return 10 * time.Minute
}

// roomAbsence lets browser tests shorten the time after which a room removes a disconnected member; 0 = the default.
func roomAbsence() time.Duration {
	d, _ := time.ParseDuration(os.Getenv("TEAHOUSE_ROOM_ABSENCE")) // 0 if it is not set
	return d
}
