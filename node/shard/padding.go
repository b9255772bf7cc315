package shard

import (
	"cmp"
	"slices"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
)

// paddingParams describes how holds (a game's pauses for secret prompts) are padded. The padding is derived from the times that
// players take to decline a secret prompt. Hiding the longest times as well as the others would cost the most, so long paddings
// are made rare. They still occur, so that a long hold does not prove that a seat was prompted.
type paddingParams struct {
	below float64 // a quantile of the times; paddings above it are rare
	rest  float64 // the frequency of those paddings, relative to how often players take that long
	asked uint32  // percentage of the holds with a secret prompt that are padded too
}

// usual returns the parameters for queues with Conceal. BenchmarkTimeTells measures the trade-off curve that they were chosen from.
func usual() paddingParams { return paddingParams{below: 0.90, rest: 0.10, asked: 10} }

const (
	coverSteps = 32 // intervals between the quantiles that a table is given

	// maxTimes is how many samples of each kind a queue keeps. With fewer than minTimes, the typical values are used.
	maxTimes, minTimes = 512, 64
	// maxQueues limits the queues that have their own samples; further queues are recorded under one shared key. Queue names
	// come from the coordinator, not from players.
	maxQueues = 64
)

// typical holds evenly spaced quantiles of the time that players take to decline a secret prompt, in ms. typicalOpen is their mean
// time for a public prompt. Measured times are clamped to between half and twice these values, so that a player with many hands can
// neither slow down all others nor defeat the padding.
var typical = [...]uint32{
	730, 1006, 1142, 1255, 1361, 1464, 1570, 1681, 1800, 1931, 2078, 2250, 2458, 2728, 3112, 3794, 5800,
}

const typicalOpen = 3400

// responseTimes holds the recent response times of each queue's players. They come from the entries that this replica applies, and are
// neither in snapshots nor used when applying commands: the leader writes the resulting distribution into each table that it creates.
type responseTimes map[string]*queueResponseTimes

type queueResponseTimes struct{ declined, open times }

// note records the time of an answer.
func (h responseTimes) note(queue string, a table.Answer) {
	if a.MS == 0 || a.Secret && !a.Declined {
		return
	}
	q := h[queue]
	if q == nil {
		if len(h) >= maxQueues {
			queue = ""
		}
		if q = h[queue]; q == nil {
			q = new(queueResponseTimes)
			h[queue] = q
		}
	}
	if a.Secret {
		q.declined.add(a.MS)
	} else {
		q.open.add(a.MS)
	}
}

// cover returns the distribution from which a new table of the queue draws its padding.
func (h responseTimes) cover(queue string, p paddingParams) *tablepb.Cover {
	q := cmp.Or(h[queue], h[""], new(queueResponseTimes)) // "" is the shared key of the queues beyond maxQueues
	declined := slices.Sorted(slices.Values(q.declined.last))
	c := &tablepb.Cover{AskedPercent: p.asked, OpenMs: typicalOpen}
	slope := p.rest + (1-p.rest)/p.below
	for i := range coverSteps + 1 {
		part := float64(i) / coverSteps
		u := part / slope
		if u > p.below {
			u = p.below + (part-slope*p.below)/p.rest
		}
		ms := quantile(typical[:], u)
		if len(declined) >= minTimes {
			ms = min(max(quantile(declined, u), ms/2), ms*2)
		}
		c.LengthsMs = append(c.LengthsMs, ms)
	}
	if n := len(q.open.last); n >= minTimes {
		sum := uint64(0)
		for _, ms := range q.open.last {
			sum += uint64(ms)
		}
		c.OpenMs = min(max(uint32(sum/uint64(n)), typicalOpen/2), typicalOpen*2)
	}
	return c
}

// quantile returns the u-quantile of an ascending list, with linear interpolation.
func quantile(sorted []uint32, u float64) uint32 {
	at := min(max(u, 0), 1) * float64(len(sorted)-1)
	i := min(int(at), len(sorted)-2)
	low, high := float64(sorted[i]), float64(sorted[i+1])
	return uint32(low + (high-low)*(at-float64(i)))
}

// times is a ring buffer of the last maxTimes samples, in milliseconds.
type times struct {
	last []uint32
	next int // the index to overwrite once last is full
}

func (t *times) add(ms uint32) {
	if len(t.last) < maxTimes {
		t.last = append(t.last, ms)
		return
	}
	t.last[t.next] = ms
	t.next = (t.next + 1) % maxTimes
}
