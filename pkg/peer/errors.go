package peer

import (
	"errors"
	"fmt"
)

var (
	// ErrStranger refuses a process that has not proved that it belongs to this cluster. The text names both.
	ErrStranger = errors.New("peer: not of this cluster")
	// ErrRefused refuses a process of this cluster: it is not the one that was wanted, speaks no common
	// version, or is out of date. The text names both.
	ErrRefused = errors.New("peer: refused")
	// ErrOutdated refuses a server that others have seen at a later start: its data folder is an older copy.
	ErrOutdated = fmt.Errorf("%w: peers have seen a later start of this server, so its data directory is an outdated copy", ErrRefused)
)
