package game

import (
	"fmt"
	"regexp"
)

// LoadTestPrefix begins the names of the guests of a load test. No account can have it.
const LoadTestPrefix = "loadtest-"

var loadTestName = regexp.MustCompile(`^` + LoadTestPrefix + `[0-9a-f]{4}-[0-9]{1,9}$`)

// LoadTestName returns the name of one guest of a load test. That guest's hands are settled as usual, but it appears on no leaderboard.
func LoadTestName(run uint16, index int) string {
	return fmt.Sprintf("%s%04x-%d", LoadTestPrefix, run, index)
}

// IsLoadTest reports whether a name comes from LoadTestName.
func IsLoadTest(name string) bool { return loadTestName.MatchString(name) }
