package store

import (
	"fmt"
	"regexp"
)

// LoadTestQueue is the queue for load tests. A player in it meets only its own guests, so its rounds count for no real player,
// whatever its settings say.
const LoadTestQueue = "bench"

// LoadTestPrefix begins the names of the guests of a load test. No account can have it.
const LoadTestPrefix = "loadtest-"

var loadTestName = regexp.MustCompile(`^` + LoadTestPrefix + `[0-9a-f]{4}-[0-9]{1,9}$`)

// LoadTestName returns the name of one guest of a load test. That guest's hands are settled as usual, but it appears on no leaderboard.
func LoadTestName(run uint16, index int) string {
	return fmt.Sprintf("%s%04x-%d", LoadTestPrefix, run, index)
}

// IsLoadTest reports whether a name comes from LoadTestName.
func IsLoadTest(name string) bool { return loadTestName.MatchString(name) }

// Counts reports whether a hand changes its players' ratings, points and statistics. A hand of a load test counts only if all its
// players are the test's guests, whose standings no leaderboard shows.
func (r HandResult) Counts() bool {
	var simulated, people bool
	for seat, id := range r.Players {
		switch {
		case id == 0:
		case IsLoadTest(r.Names[seat]):
			simulated = true
		default:
			people = true
		}
	}
	loadTest := simulated || r.Queue == LoadTestQueue
	return !r.Practice && !(loadTest && people)
}
