package peer

import (
	"errors"
	"fmt"
)

var (
	// ErrStranger refuses a process that has not authenticated as a member of this cluster. The wrapping error gives the details.
	ErrStranger = errors.New("peer: not of this cluster")
	// ErrRefused refuses a process of this cluster: it is not the expected one, has no protocol version in common, or is
	// outdated. The wrapping error gives the details.
	ErrRefused = errors.New("peer: refused")
	// ErrOutdated refuses a server of which peers have seen a later start, so its data directory must be an older copy.
	ErrOutdated = fmt.Errorf("%w: peers have seen a later start of this server, so its data directory is an outdated copy", ErrRefused)
)
