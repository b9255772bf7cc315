package audit

import (
	"math"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// CheckOrder returns what the seats' listeners have found. It needs no record.
func CheckOrder(id game.TableID, seats []*Seat) (r Result) {
	for _, s := range seats {
		l := &s.Signals
		r.Signals = r.Signals || l.received > 0
		r.SignalsDuplicated += l.duplicated
		r.SignalsOutOfOrder += l.reordered
		r.SignalsMisdelivered += l.invented
		r.SignalsReceived += l.received
		r.SignalsUnknown += l.unknown
		if l.duplicated+l.reordered+l.invented > 0 {
			r.note("table %v player %d: %d signals came twice, %d out of order, and %d were never sent", id, s.Player, l.duplicated, l.reordered, l.invented)
		}
	}
	return r
}

// checkAudiences checks that the rules let each seat hear the signals that it has received, as of their senders' latest events.
func (c *checker) checkAudiences() {
	hands := make(map[uint32]*audiences)
	for _, s := range c.table.Seats {
		for _, got := range s.Signals.receipts {
			if _, read := hands[got.hand]; !read {
				hands[got.hand] = replayAudiences(c.table.Hands[got.hand].Archive, c.game)
			}
			a := hands[got.hand]
			if a == nil {
				continue
			}
			if got.after != 0 {
				c.SignalsConfirmed += got.count
			}
			c.Signals = true
			if !a.allow(got, s.Player) {
				c.SignalsMisdelivered += got.count
				c.note("table %v hand %d player %d: received %d signals of seat %d without being in their audience", c.table.ID, got.hand, s.Player, got.count, got.sender)
			}
		}
	}
}

// audiences are those of a hand's signals after each of its steps.
type audiences struct {
	seats []*tablepb.Seat
	steps []audienceStep
}

type audienceStep struct {
	last []uint64        // by seat: the number of its latest event
	to   []game.Audience // by sender; nil = no signal is allowed
}

// replayAudiences returns nil if the hand cannot be replayed.
func replayAudiences(archive []byte, rules game.Game) *audiences {
	var record wirepb.HandArchive
	var before tablepb.Table
	if archive == nil || rules == nil || proto.Unmarshal(archive, &record) != nil || proto.Unmarshal(record.GetSnapshot(), &before) != nil {
		return nil
	}
	a := &audiences{seats: before.GetSeats()}
	var last []uint64
	for _, seat := range a.seats {
		last = append(last, seat.GetDropped())
	}
	a.steps = []audienceStep{{last: slices.Clone(last)}}
	err := table.ReplayEach(archive, rules, func(_ *wirepb.ArchiveEntry, t *table.Table) {
		for seat := range last {
			for _, told := range t.Events(seat, last[seat]) {
				last[seat] = told.Number
			}
		}
		_, to := t.SignalAudiences()
		a.steps = append(a.steps, audienceStep{slices.Clone(last), slices.Clone(to)})
	})
	if err != nil {
		return nil
	}
	return a
}

// allow reports whether a player could hear the sender at a step that fits the sender's event. An event within a step fits both the
// step and the one before it.
func (a *audiences) allow(got receipt, listener game.PlayerID) bool {
	seat := slices.IndexFunc(a.seats, func(s *tablepb.Seat) bool { return s.GetPlayer() == uint64(listener) })
	if seat < 0 {
		seat = game.Public
	}
	for i, step := range a.steps {
		if got.sender >= len(step.to) || !step.to[got.sender].Has(seat) {
			continue
		}
		previous, next := a.steps[i-1].last[got.sender], uint64(math.MaxUint64)
		if i+1 < len(a.steps) {
			next = a.steps[i+1].last[got.sender]
		}
		if got.after == 0 || got.after == step.last[got.sender] || previous < got.after && got.after < next {
			return true
		}
	}
	return false
}
