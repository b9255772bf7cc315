package script

import (
	"bytes"
	"encoding/binary"
	"errors"
	"math"
	"time"

	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/internal/turns"
)

// maxFrame bounds an encoded frame.
const maxFrame = budget.Position

var errDamaged = errors.New("script: damaged position")

// frame returns the frame of a position whose shape has been checked.
func (p *Position) frame(seats int) turns.Frame {
	f := turns.Frame{Public: p.Public, Seats: make([]turns.Seat, seats), Stage: p.Stage, Scores: p.Result, Unrated: p.Unrated && p.Result != nil}
	f.Finished, f.NoIncrement = turns.SeatsOf(p.Finished...), p.NoIncrement
	f.Release = p.Release
	f.Audiences, _ = p.audiences(seats) // Description.Check reports the error
	active := turns.SeatsOf(p.Active...)
	if p.Result != nil {
		active = 0
	} else if p.Phase != nil {
		f.Phase = turns.Phase{Key: p.Phase.Key, Limit: duration(p.Phase.LimitMS), KeepPrompts: p.Phase.KeepPrompts}
	}
	for seat := range f.Seats {
		s := &f.Seats[seat]
		if s.View = p.Public; len(p.Views) > 0 && !absent(p.Views[seat]) {
			s.View = p.Views[seat]
		}
		if s.Active = active.Has(seat); !s.Active {
			continue
		}
		if len(p.Moves) > 0 && !absent(p.Moves[seat]) {
			s.Moves = p.Moves[seat]
			if bytes.HasPrefix(bytes.TrimSpace(s.Moves[1:]), []byte("]")) {
				s.Moves = []byte(turns.NoMoves)
			}
		}
		if len(p.Prompts) > 0 {
			q := p.Prompts[seat]
			s.Terms = turns.Terms{Limit: duration(q.LimitMS), Optional: q.Optional, Secret: q.Secret}
		}
	}
	return f
}

// duration converts milliseconds without overflow.
func duration(ms int64) time.Duration {
	const most = math.MaxInt64 / int64(time.Millisecond)
	return time.Duration(min(max(ms, -most), most)) * time.Millisecond
}

// encodeFrame encodes a frame so that replicas parse no JSON. The fields that were added after each of the releases 0.3.0 to 0.7.0
// form one extension per release, as does each kind of audience. An extension is present only if needed, and is flagged by a bit above
// those of the active seats. The carried value is not encoded.
func encodeFrame(f *turns.Frame, sizeHint int) []byte {
	var active turns.Seats
	extended := f.Phase != turns.Phase{} || f.Unrated || f.Forfeits != turns.Forfeits{}
	for seat, s := range f.Seats {
		if s.Active {
			active |= turns.SeatsOf(seat)
		}
		extended = extended || s.Terms != turns.Terms{}
	}
	ofRound := f.Finished != 0 || f.NoIncrement || f.EndsRound
	b := binary.AppendVarint(make([]byte, 0, sizeHint+64), f.Stage)
	extensions := bit(extended) | bit(ofRound)<<1 | bit(f.Exempt != 0)<<2 | bit(f.Release != 0)<<3 | bit(f.CutShort)<<4
	extensions |= bit(f.Audiences.Signals != nil)<<5 | bit(f.Audiences.Chat != nil)<<6
	b = binary.AppendUvarint(b, uint64(active)|extensions<<len(f.Seats))
	if ofRound {
		b = appendUints(b, uint64(f.Finished), bit(f.NoIncrement), bit(f.EndsRound))
	}
	if extended {
		b = appendUints(b, bit(f.Unrated), uint64(f.Out), uint64(f.Last), uint64(f.Resigned), uint64(f.Spared))
		b = appendUints(appendBytes(b, []byte(f.Phase.Key)), uint64(f.Phase.Limit.Milliseconds()), bit(f.Phase.KeepPrompts))
		for _, s := range f.Seats {
			b = appendUints(b, uint64(s.Limit.Milliseconds()), bit(s.Optional), bit(s.Secret))
		}
	}
	if f.Exempt != 0 {
		b = appendUints(b, uint64(f.Exempt))
	}
	if f.Release != 0 {
		b = appendUints(b, f.Release)
	}
	b = appendAudiences(appendAudiences(b, f.Audiences.Signals), f.Audiences.Chat)
	for _, score := range f.Scores { // present if there is neither an active seat nor a phase
		b = binary.AppendVarint(b, score)
	}
	b = appendBytes(b, f.Public)
	for _, s := range f.Seats {
		if bytes.Equal(s.View, f.Public) {
			s.View = nil
		}
		b = appendBytes(appendBytes(b, s.View), s.Moves)
	}
	return b
}

// decodeFrame is the inverse of encodeFrame. The frame points into raw.
func decodeFrame(raw []byte, seats int) (turns.Frame, error) {
	r := reader{rest: raw}
	f := turns.Frame{Seats: make([]turns.Seat, seats), Stage: r.int()}
	active := r.seats(seats + 7)
	f.CutShort = active.Has(seats + 4)
	active &^= turns.SeatsOf(seats + 4)
	if active.Has(seats + 1) {
		active &^= turns.SeatsOf(seats + 1)
		f.Finished, f.NoIncrement, f.EndsRound = r.seats(seats), r.bool(), r.bool()
	}
	if active.Has(seats) {
		active &^= turns.SeatsOf(seats)
		f.Unrated, f.Forfeits = r.bool(), turns.Forfeits{Out: r.seats(seats), Last: r.seats(seats), Resigned: r.seats(seats), Spared: r.seats(seats)}
		f.Phase = turns.Phase{Key: string(r.bytes()), Limit: r.limit(), KeepPrompts: r.bool()}
		for seat := range f.Seats {
			f.Seats[seat].Terms = turns.Terms{Limit: r.limit(), Optional: r.bool(), Secret: r.bool()}
		}
	}
	if active.Has(seats + 2) {
		active &^= turns.SeatsOf(seats + 2)
		f.Exempt = r.seats(seats)
	}
	if active.Has(seats + 3) {
		active &^= turns.SeatsOf(seats + 3)
		f.Release = r.uint(math.MaxUint64)
	}
	if active.Has(seats + 5) {
		f.Audiences.Signals = r.audiences(seats)
	}
	if active.Has(seats + 6) {
		f.Audiences.Chat = r.audiences(seats)
	}
	active &^= turns.SeatsOf(seats+5, seats+6)
	if active == 0 && f.Phase.Limit == 0 {
		for range seats {
			f.Scores = append(f.Scores, r.int())
		}
	}
	f.Public = r.bytes()
	for seat := range f.Seats {
		s := &f.Seats[seat]
		if s.View, s.Moves, s.Active = r.bytes(), r.bytes(), active.Has(seat); len(s.View) == 0 {
			s.View = f.Public
		}
	}
	return f, r.end()
}

func bit(set bool) uint64 {
	if set {
		return 1
	}
	return 0
}

func appendUints(b []byte, values ...uint64) []byte {
	for _, v := range values {
		b = binary.AppendUvarint(b, v)
	}
	return b
}

func appendBytes(b, value []byte) []byte {
	return append(binary.AppendUvarint(b, uint64(len(value))), value...)
}

// reader decodes varints and byte strings. After an error it returns zero values.
type reader struct {
	rest   []byte
	failed bool
}

func (r *reader) skip(n int, ok bool) bool {
	if r.failed = r.failed || !ok; !r.failed {
		r.rest = r.rest[n:]
	}
	return !r.failed
}

func (r *reader) uint(most uint64) uint64 {
	if v, n := binary.Uvarint(r.rest); r.skip(n, n > 0 && v <= most) {
		return v
	}
	return 0
}

func (r *reader) bool() bool              { return r.uint(1) == 1 }
func (r *reader) seats(n int) turns.Seats { return turns.Seats(r.uint(1<<n - 1)) }
func (r *reader) limit() time.Duration {
	return duration(int64(r.uint(uint64(turns.MaxLimit.Milliseconds()))))
}

func (r *reader) int() int64 {
	if v, n := binary.Varint(r.rest); r.skip(n, n > 0) {
		return v
	}
	return 0
}

func (r *reader) bytes() []byte {
	n := int(r.uint(uint64(len(r.rest))))
	if rest := r.rest; r.skip(n, n <= len(rest)) && n > 0 {
		return rest[:n:n]
	}
	return nil
}

func (r *reader) end() error {
	if r.failed || len(r.rest) > 0 {
		return errDamaged
	}
	return nil
}
