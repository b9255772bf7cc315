package peer

import (
	"errors"
	"strconv"
	"time"

	"teahouse/pkg/cluster/pause"
)

// Multiplier is the value of --timeout-multiplier. 0 means 1.
type Multiplier uint8

// String implements pflag.Value.
func (m Multiplier) String() string { return strconv.Itoa(int(max(m, 1))) }

// Type implements pflag.Value.
func (Multiplier) Type() string { return "int" }

// Set implements pflag.Value.
func (m *Multiplier) Set(text string) error {
	n, err := strconv.Atoi(text)
	if err != nil || n < 1 || n > 10 {
		return errors.New("must be a whole number from 1 to 10")
	}
	*m = Multiplier(n)
	return nil
}

// Times returns a timeout multiplied by m.
func (m Multiplier) Times(timeout time.Duration) time.Duration {
	return timeout * time.Duration(max(m, 1))
}

// Multiplier returns Config.TimeoutMultiplier.
func (t *Transport) Multiplier() Multiplier { return t.cfg.TimeoutMultiplier }

// Stretch returns how long to wait now for an answer that normally comes within timeout. It applies Config.TimeoutMultiplier, and
// adds to that while most nodes are starved.
func (t *Transport) Stretch(timeout time.Duration) time.Duration {
	return t.Multiplier().Times(timeout) + t.sharedSlack()
}

// Slack returns how much longer to wait for a silent peer, because this process keeps being paused, or most of the voters are starved.
// No voters stand for all nodes.
func (t *Transport) Slack(voters ...string) time.Duration {
	return max(t.pauses.Slack(), t.sharedSlack(voters...))
}

func (t *Transport) sharedSlack(voters ...string) time.Duration {
	t.Hear(t.cfg.Server, t.pauses.Starved())
	return t.nodes.Slack(voters...)
}

// Hear records the pause.Detector.Starved of a process with this server id. Only nodes have one, and only they count.
func (t *Transport) Hear(server string, starved time.Duration) {
	if server != "" {
		t.nodes.Hear(server, starved)
	}
}

// Pauses returns the detector of this process's pauses.
func (t *Transport) Pauses() *pause.Detector { return &t.pauses }
