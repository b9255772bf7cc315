package access

import "slices"

// The history holds up to 32,768 entries, which take less than 9 MiB even if each Cause.Detail has the maximum length.
const (
	bucketBits = 10
	bucketSize = 32
	perPlayer  = 5
)

// history is a hash table of players' last disconnects. A full bucket forgets its oldest entry. A player that reconnects in a loop
// replaces only its own entries.
type history [1 << bucketBits][]entry // each bucket is sorted oldest first

func (h *history) bucket(player uint64) *[]entry {
	return &h[player*0x9e3779b97f4a7c15>>(64-bucketBits)] // Fibonacci hashing, because player ids are based on timestamps
}

// add accepts entries in any order, since those of the previous process arrive late.
func (h *history) add(e entry) {
	e.Name = ""
	bucket := h.bucket(e.Player)
	own, oldestOwn, at := 0, 0, len(*bucket)
	for i, other := range slices.Backward(*bucket) {
		if other.Player == e.Player {
			own++
			oldestOwn = i
		}
		if other.closed > e.closed {
			at = i
		}
	}
	evict := 0
	switch {
	case own == perPlayer:
		evict = oldestOwn
	case len(*bucket) < bucketSize:
		grown := make([]entry, 0, len(*bucket)+1) // grow by one, because append could allocate more than bucketSize
		*bucket = slices.Insert(append(grown, *bucket...), at, e)
		return
	}
	if evict < at { // if e is older than the entry to evict, drop e instead
		*bucket = slices.Insert(slices.Delete(*bucket, evict, evict+1), at-1, e)
	}
}
