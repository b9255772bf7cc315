package delta

import (
	"bytes"
	"encoding/binary"
	"math/bits"
	"slices"
	"sync"
)

const (
	// minCopy is the shortest copy, in bytes. It is more than a copy takes to encode, so a delta is hardly ever longer than its result.
	minCopy = 8
	// longCopy is the length from which a copy is unlikely to be a coincidence, even on a board of few symbols.
	longCopy = 64
	// The old bytes are indexed every shortStride bytes for copies of minCopy, and every longStride bytes for those of longCopy.
	shortStride, longStride = 4, 31
	// drift is the largest shift that is tried without an index, as after a number has gained a digit.
	drift = 16
	// On a game map of similar tiles, even long copies match by coincidence. To find the true shift, the matcher searches for the
	// next probe bytes within reach bytes of where the last copy of that length would continue.
	probe, reach = 1 << 10, 32 << 10
	// searchPasses limits the bytes that all such searches scan, in multiples of the input's length.
	searchPasses = 4

	multiplier = 0x9E3779B97F4A7C15
)

// matcher finds earlier occurrences of the bytes at an offset.
type matcher struct {
	all   []byte  // the old bytes, then the new ones
	index []int32 // by hash of minCopy or longCopy bytes: an offset in all
	shift int     // reduces a hash to the size of index

	anchor int  // distance of the last copy of at least probe bytes
	misses uint // number of shorter copies since anchor was set
	effort int  // bytes that searches may still scan
}

var matchers = sync.Pool{New: func() any { return new(matcher) }}

// Diff returns the delta from old to now. Equal arguments give equal deltas.
func Diff(old, now []byte) []byte {
	m := matchers.Get().(*matcher)
	defer matchers.Put(m)
	m.reset(old, now)
	all := m.all
	out := binary.AppendUvarint(make([]byte, 0, 128), uint64(len(now)))
	literal, aligned := len(old), len(old) // aligned is the distance of the last long copy
	for at := literal; at+minCopy <= len(all); {
		distance, n := m.longest(at, aligned, len(now))
		if n < minCopy {
			at++
			continue
		}
		end := at + n
		for at > literal && at > distance && all[at-1] == all[at-1-distance] {
			at--
		}
		if end-at >= longCopy {
			aligned = distance
		}
		out = appendLiteral(out, all[literal:at])
		out = binary.AppendUvarint(binary.AppendUvarint(out, uint64(end-at)), uint64(at-distance))
		at, literal = end, end
	}
	return append(appendLiteral(out, all[literal:]), 0)
}

func appendLiteral(b, literal []byte) []byte {
	return append(binary.AppendUvarint(b, uint64(len(literal))), literal...)
}

func (m *matcher) reset(old, now []byte) {
	m.all = append(append(slices.Grow(m.all[:0], len(old)+len(now)), old...), now...)
	width := max(11, bits.Len(uint(len(m.all)/(2*shortStride))))
	m.index, m.shift = slices.Grow(m.index[:0], 1<<width)[:1<<width], 64-width
	clear(m.index)
	m.anchor, m.misses, m.effort = len(old), 0, searchPasses*len(m.all)
	for at := 0; at+minCopy <= len(old); at += shortStride {
		*m.short(at) = int32(at)
	}
	for at := 0; at+longCopy <= len(old); at += longStride {
		*m.long(at) = int32(at)
	}
}

func (m *matcher) word(at int) uint64 { return binary.LittleEndian.Uint64(m.all[at:]) }

func (m *matcher) short(at int) *int32 { return &m.index[m.word(at)*multiplier>>m.shift] }

func (m *matcher) long(at int) *int32 {
	var hash uint64
	for i := 0; i < longCopy; i += 8 {
		hash = (bits.RotateLeft64(hash, 29) ^ m.word(at+i)) * multiplier
	}
	return &m.index[hash>>m.shift]
}

// longest returns the distance and length of the best copy for the offset at, and indexes that offset. aligned and tail are candidate
// distances: the first continues the last long copy, and the second lines up the ends of the old and new bytes.
func (m *matcher) longest(at, aligned, tail int) (distance, n int) {
	try := func(d int) {
		if d <= 0 || d > at || at+n == len(m.all) || m.all[at+n] != m.all[at+n-d] {
			return
		}
		if length := m.common(at-d, at); length > n {
			distance, n = d, length
		}
	}
	lookUp := func(slot *int32) {
		try(at - int(*slot))
		*slot = int32(at)
	}
	try(aligned)
	try(m.anchor)
	try(tail)
	lookUp(m.short(at))
	if n < minCopy {
		return 0, 0
	}
	if at+longCopy <= len(m.all) {
		lookUp(m.long(at))
	}
	for d := 1; d <= drift; d++ {
		try(aligned + d)
		try(aligned - d)
	}
	if m.misses++; n < probe && bits.OnesCount(m.misses) == 1 { // search only after 1, 2, 4, 8, ... short copies
		try(m.search(at))
	}
	if n >= probe {
		m.anchor, m.misses = distance, 0
	}
	return distance, n
}

// search returns the distance of a copy of probe bytes near the anchor, or 0.
func (m *matcher) search(at int) int {
	if at+probe > len(m.all) || m.effort <= 0 {
		return 0
	}
	from, to := max(at-m.anchor-reach, 0), min(at-m.anchor+reach, at)
	m.effort -= to - from
	if i := bytes.Index(m.all[from:to], m.all[at:at+probe]); i >= 0 {
		return at - from - i
	}
	return 0
}

// common counts the equal bytes at two offsets, of which from is the lower.
func (m *matcher) common(from, at int) (n int) {
	for ; at+n+8 <= len(m.all); n += 8 {
		if x := m.word(from+n) ^ m.word(at+n); x != 0 {
			return n + bits.TrailingZeros64(x)/8
		}
	}
	for at+n < len(m.all) && m.all[from+n] == m.all[at+n] {
		n++
	}
	return n
}
