package script

import (
	"encoding/binary"
	"math/bits"
)

// A delta encodes a frame by the one before it, so that the log and the archive do not repeat every view at every move.
// It is LZ77 with the old frame as dictionary: the new length, then pairs of a literal and a copy (length, and unless that
// is 0 the offset in the old frame followed by the new one). compress/flate would reset about 1 MB of tables per move.

const (
	minCopy = 8
	// minHashBits sizes the index of a small frame, which stays on the stack.
	minHashBits = 11
	// stride is the distance between the indexed offsets of the old frame.
	stride = 4
)

func diff(old, now []byte) []byte {
	all := append(append(make([]byte, 0, len(old)+len(now)), old...), now...)
	var small [1 << minHashBits]int32
	seen, hashBits := small[:], max(minHashBits, bits.Len(uint(len(all)/(2*stride)))) // by hash: an offset in all
	if hashBits > minHashBits {
		seen = make([]int32, 1<<hashBits)
	}
	word := func(at int) uint64 { return binary.LittleEndian.Uint64(all[at:]) }
	slot := func(at int) *int32 { return &seen[word(at)*0x9E3779B97F4A7C15>>(64-hashBits)] }
	for at := 0; at+minCopy <= len(old); at += stride {
		*slot(at) = int32(at)
	}
	out := binary.AppendUvarint(make([]byte, 0, 128), uint64(len(now)))
	literal, distance := len(old), len(old)
	for at := literal; at+minCopy <= len(all); {
		s := slot(at)
		from := at - distance // after a change in place, the last copy continues
		if distance == 0 || word(from) != word(at) {
			from = int(*s)
		}
		if *s = int32(at); from >= at || word(from) != word(at) {
			at++
			continue
		}
		distance = at - from
		end := at + minCopy
		for end < len(all) && all[end] == all[end-distance] {
			end++
		}
		for at > literal && at > distance && all[at-1] == all[at-1-distance] {
			at--
		}
		out = appendBytes(out, all[literal:at])
		out = binary.AppendUvarint(binary.AppendUvarint(out, uint64(end-at)), uint64(at-distance))
		at, literal = end, end
	}
	return append(appendBytes(out, all[literal:]), 0)
}

func patch(old, delta []byte) ([]byte, error) {
	r := reader{rest: delta}
	size := int(r.uint(maxFrame))
	now := make([]byte, 0, size)
	for {
		now = append(now, r.bytes()...)
		n := int(r.uint(uint64(max(size-len(now), 0))))
		if n == 0 {
			break
		}
		from := int(r.uint(2 * maxFrame))
		if from >= len(old)+len(now) {
			return nil, errDamaged
		}
		for n > 0 { // a copy may overlap its own output
			source := old[min(from, len(old)):]
			if from >= len(old) {
				source = now[from-len(old):]
			}
			part := min(n, len(source))
			now, from, n = append(now, source[:part]...), from+part, n-part
		}
	}
	if len(now) != size {
		return nil, errDamaged
	}
	return now, r.end()
}
