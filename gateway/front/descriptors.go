package front

import "fmt"

const (
	// inner is the number of file descriptors reserved for links, registry, status, database and logs.
	inner = 256
	// usual is the default limit on clients. It also limits their memory.
	usual = 50_000
	// minRoom is the fewest descriptors that a gateway needs: its own, those of refused connections, and a few for clients.
	minRoom = inner + maxRefusals + 16
)

// Room holds the limit on open files, and the number of clients that it allows.
type Room struct{ Descriptors, Clients int }

// Most returns the number of descriptors available for connections. Connections inherited in a hot restart may exceed Clients
// up to this number; see Door.Readmit.
func (r Room) Most() int { return r.Descriptors - inner }

// Descriptors raises this process's limit on open files as far as allowed, and computes how many clients fit beside the
// gateway's own needs. wanted caps that number; 0 or less means the default of 50,000.
func Descriptors(wanted int) (Room, error) {
	limit, err := raise()
	if err != nil {
		return Room{}, fmt.Errorf("front: limit of open files: %w", err)
	}
	return room(limit, wanted)
}

func room(limit uint64, wanted int) (Room, error) {
	descriptors := int(min(limit, 1<<30))
	if descriptors < minRoom {
		return Room{}, fmt.Errorf("front: %d open files are allowed, and a gateway needs %d: raise the limit (ulimit -n, LimitNOFILE)", descriptors, minRoom)
	}
	if wanted <= 0 {
		wanted = usual
	}
	return Room{descriptors, min(wanted, descriptors-inner-maxRefusals)}, nil
}
