package peer

import (
	"errors"
	"strconv"
	"time"

	"teahouse/pkg/internal/pause"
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

// Stretch applies Config.TimeoutMultiplier to a timeout.
func (t *Transport) Stretch(timeout time.Duration) time.Duration {
	return timeout * time.Duration(max(t.cfg.TimeoutMultiplier, 1))
}

// Pauses returns the detector of this process's pauses.
func (t *Transport) Pauses() *pause.Detector { return &t.pauses }
