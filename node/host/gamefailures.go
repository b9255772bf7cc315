package host

import (
	"strings"
	"time"

	"teahouse/pkg/health"
)

// failureShown is how long a failed call of a game remains a problem.
const failureShown = 10 * time.Minute

// observeGameFailures adds the latest failure of each script, and of each shard's Go games.
func (n *node) observeGameFailures(c *health.Conditions) {
	for _, pool := range n.scripts {
		if f := pool.LastFailure(); f != nil && time.Since(f.At) < failureShown {
			name := pool.Describe().Name
			c.Add(health.GameFailed, name, "%s has failed in %s: %.200q", name, f.Function, headline(f.What))
		}
	}
	for _, r := range n.member.Replicas() {
		if f := r.Shard.LastGameFailure(); f != nil && time.Since(f.At) < failureShown {
			c.Add(health.GameFailed, f.Game, "%s has failed at table %v: %.200q", f.Game, f.Table, headline(f.What))
		}
	}
}

// headline returns the line of a stack trace that names the exception: the last in Python, and otherwise the first.
func headline(trace string) string {
	lines := strings.Split(strings.TrimSpace(trace), "\n")
	if strings.HasPrefix(trace, "Traceback") {
		return lines[len(lines)-1]
	}
	return lines[0]
}
