package host

import (
	"strings"
	"time"

	"teahouse/pkg/admin/health"
)

// failureShown is how long a failed call of a game remains a problem.
const failureShown = 10 * time.Minute

// observeGameFailures adds the latest failure of each function of a script and of each shard's Go games, and each shard's latest voided table.
func (n *node) observeGameFailures(c *health.Conditions) {
	for _, pool := range n.scripts {
		name := pool.Describe().Name
		for _, f := range pool.FailuresSince(time.Now().Add(-failureShown)) {
			c.Add(health.GameFailed, name+" "+f.Function, "%s has failed in %s: %.200q", name, f.Function, headline(f.What))
		}
	}
	for _, r := range n.member.Replicas() {
		if f := r.Shard.LastGameFailure(); f != nil && time.Since(f.At) < failureShown {
			c.Add(health.GameFailed, f.Game, "%s has failed at table %v: %.200q", f.Game, f.Table, headline(f.What))
		}
		if f := r.Shard.LastVoided(); f != nil && time.Since(f.At) < failureShown {
			c.Add(health.TableBroken, f.Game, "has voided table %v, because %s has failed: %.200q", f.Table, f.Game, headline(f.What))
		}
	}
}

// headline returns the line of a stack trace that names the exception: the last in Python, and otherwise the first.
func headline(trace string) string {
	lines := strings.Split(strings.TrimSpace(trace), "\n")
	if strings.Contains(trace, "Traceback (most recent call last):") {
		return lines[len(lines)-1]
	}
	return lines[0]
}
