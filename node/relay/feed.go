package relay

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"teahouse/pkg/cluster/kept"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	// feedBytes limits the signals of a table that wait for spectators, or are kept for them. A link's frame holds that many.
	feedBytes = 2 * MaxTableBytes
	// liveReleases is for how many further releases a signal that is not kept waits for the gateways to fetch it.
	liveReleases = 8
)

// feed delays the public signals of a watched table.
type feed struct {
	signals  []delayed // oldest first
	bytes    int
	releases [liveReleases]uint64 // the numbers of the latest ones, oldest first
}

type delayed struct {
	kept.Signal
	hand    uint32
	seat    int
	release uint64 // the release that has included it; 0 = none yet
}

func (f *feed) add(node *Node, hand uint32, seat int, s kept.Signal) {
	cost := kept.Cost(s.Value)
	room := feedBytes
	if s.Number == 0 { // leave room for the kept signals, in which a gap would last
		room /= 2
	}
	if f.bytes+cost > room || !node.has(cost) {
		node.unshown.Add(1)
		return
	}
	s.Value = bytes.Clone(s.Value)
	f.signals = append(f.signals, delayed{Signal: s, hand: hand, seat: seat})
	f.resize(node, cost)
}

func (f *feed) resize(node *Node, more int) {
	f.bytes += more
	node.bytes.Add(int64(more))
}

// Watch starts to collect a table's public signals for spectators, beginning with the kept ones.
func (r *Relay) Watch(id game.TableID) {
	r.Unwatch(id)
	f := new(feed)
	r.feeds[id] = f
	t := r.tables[id]
	if t == nil {
		return
	}
	for i := range t.seats {
		from := &t.seats[i]
		for _, s := range from.log.After(kept.Mark{}) {
			if (s.Audience & from.audience).Has(game.Public) {
				f.add(r.node, t.hand, i, s)
			}
		}
	}
	slices.SortStableFunc(f.signals, func(a, b delayed) int { return cmp.Compare(a.At, b.At) })
}

// Unwatch undoes Watch.
func (r *Relay) Unwatch(id game.TableID) {
	if f := r.feeds[id]; f != nil {
		f.resize(r.node, -f.bytes)
		delete(r.feeds, id)
	}
}

// Release lets spectators have the signals of the hand that they are shown, as far as they arrived until a time. It returns the
// number of this release, for Released.
func (r *Relay) Release(id game.TableID, hand uint32, until time.Duration) uint64 {
	r.release++
	f := r.feeds[id]
	if f == nil {
		return r.release
	}
	var cleared [game.MaxSeats]kept.Mark
	for i := range f.signals {
		s := &f.signals[i]
		if s.release != 0 || s.hand != hand || s.At > until {
			continue
		}
		s.release = r.release
		if len(s.Value) == 0 {
			cleared[s.seat] = s.Mark
		}
	}
	f.signals = slices.DeleteFunc(f.signals, func(s delayed) bool {
		fetched := s.Number == 0 && s.release != 0 && s.release <= f.releases[0]
		void := s.Number != 0 && s.hand == hand && cleared[s.seat].After(s.Mark)
		gone := s.hand < hand || fetched || void
		if gone {
			f.resize(r.node, -kept.Cost(s.Value))
		}
		return gone
	})
	copy(f.releases[:], f.releases[1:])
	f.releases[liveReleases-1] = r.release
	return r.release
}

// Released returns the signals of the releases after the given one. For a release of another term, it returns all kept ones.
// For 0, which a gateway without signals asks for, it returns none.
func (r *Relay) Released(id game.TableID, after uint64) (signals []*wirepb.Signal) {
	f := r.feeds[id]
	if f == nil || after == 0 {
		return nil
	}
	continues := after>>32 == r.release>>32
	for _, s := range f.signals {
		if s.release != 0 && (continues && s.release > after || !continues && s.Number != 0) {
			signals = append(signals, &wirepb.Signal{Value: s.Value, Clear: len(s.Value) == 0, Seat: uint32(s.seat), Number: s.Number, Series: s.Series})
		}
	}
	return signals
}
