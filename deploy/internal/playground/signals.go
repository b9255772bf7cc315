package playground

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// The playground relays signals between its frames by the rules' lists, and shows each in the console. Signals are no moves, so going
// back forgets the kept ones. Of a cluster's default limits it applies those on size, and not that on the rate.
const (
	maxSignal = 1 << 10
	maxKept   = 256 << 10
)

// keptSignal is a signal for the frames that attach later.
type keptSignal struct {
	*wirepb.Signal
	audience game.Audience // when it was sent
}

// audiences returns who hears each seat now. r may be nil.
func (r *run) audiences() game.Audiences {
	if r == nil || r.table.Over() {
		return game.Audiences{}
	}
	return r.hand.Audiences(len(r.setup.Players))
}

// hearers names those in an audience besides the sender. public is the name of game.Public.
func (r *run) hearers(a game.Audience, sender int, public string) string {
	var names []string
	for seat := range r.setup.Players {
		if seat != sender && a.Has(seat) {
			names = append(names, fmt.Sprint("seat ", seat))
		}
	}
	if a.Has(game.Public) && public != "" {
		names = append(names, public)
	}
	if names == nil {
		return "nobody"
	}
	return strings.Join(names, ", ")
}

// describeAudiences says who gets a seat's signals and chat. A text is empty if the rules have no such list now. r may be nil.
func (r *run) describeAudiences(seat int) (signals, chat string) {
	all := r.audiences()
	if all.Signals != nil {
		signals = r.hearers(all.Signals[seat], seat, "spectators")
	}
	if all.Chat != nil && r.setup.OpenSeats {
		chat = r.hearers(all.Chat[seat], seat, "players not dealt in")
	} else if all.Chat != nil {
		chat = r.hearers(all.Chat[seat], seat, "")
	}
	return signals, chat
}

// signalLocked relays a signal of a seat. It returns why the signal is dropped, or 0.
func (s *session) signalLocked(seat int, m *wirepb.Signal) wirepb.SignalsDropped_Reason {
	r := s.run
	bySeat := r.audiences().Signals
	switch {
	case len(m.Value) > maxSignal:
		return wirepb.SignalsDropped_SIZE
	case !m.Clear && !json.Valid(m.Value):
		return wirepb.SignalsDropped_MALFORMED
	case seat < 0 || seat >= len(bySeat), bySeat[seat] == 0 && !m.Clear:
		return wirepb.SignalsDropped_NOT_ALLOWED
	case m.Keep && r.keptBytes()+len(m.Value) > maxKept:
		return wirepb.SignalsDropped_KEPT_FULL
	}
	out := &wirepb.Signal{Seat: uint32(seat), Value: m.Value, Clear: m.Clear}
	if m.Clear {
		r.kept = slices.DeleteFunc(r.kept, func(k keptSignal) bool { return k.Seat == out.Seat })
	}
	if m.Keep || m.Clear {
		r.numbered++
		out.Series, out.Number = s.logins, r.numbered
		r.kept = append(r.kept, keptSignal{out, bySeat[seat]})
	}
	for c := range s.clients {
		if c.seat != seat && bySeat[seat].Has(c.seat) {
			c.signal(out)
			c.showSignals(s.revision, out)
		}
	}
	text := string(m.Value)
	if m.Clear {
		text = "clears its kept signals"
	}
	s.log.add(signalled, fmt.Sprintf("Seat %d → %s: %s", seat, r.hearers(bySeat[seat], seat, "spectators"), text))
	return 0
}

func (r *run) keptBytes() (n int) {
	for _, k := range r.kept {
		n += len(k.Value)
	}
	return n
}

// keptFor returns the kept signals that a seat, or game.Public, may see.
func (r *run) keptFor(seat int) (all []*wirepb.Signal) {
	bySeat := r.audiences().Signals
	if bySeat == nil {
		return nil
	}
	for _, k := range r.kept {
		audience := k.audience & bySeat[k.Seat]
		if int(k.Seat) == seat || audience.Has(seat) {
			all = append(all, k.Signal)
		}
	}
	return all
}

// signal sends a signal to a client that is attached and understands it.
func (c *client) signal(m *wirepb.Signal) {
	if c.attached && c.signals {
		c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Signal{Signal: m}})
	}
}

// showSignals sends signals to a client that watches and understands them.
func (c *client) showSignals(revision int, all ...*wirepb.Signal) {
	if c.watched != 0 && c.signals && len(all) > 0 {
		c.notify(&wirepb.Notice{Body: &wirepb.Notice_Watched{Watched: &wirepb.Watched{Table: c.watched, Hand: uint32(revision), Signals: all}}})
	}
}

// signalFromFrameLocked relays a client's signal, or tells the client and the author why not.
func (s *session) signalFromFrameLocked(c *client, m *wirepb.Signal) {
	reason := wirepb.SignalsDropped_NOT_ALLOWED
	if c.attached {
		reason = s.signalLocked(c.seat, m)
	}
	if reason != 0 {
		s.log.add(signalled, fmt.Sprintf("Seat %d: %v", c.seat, dropped(reason)))
		c.send(&wirepb.Envelope{Body: &wirepb.Envelope_SignalsDropped{SignalsDropped: &wirepb.SignalsDropped{Reason: reason, Count: 1}}})
	}
}

// dropped explains a reason to the author. It returns nil for 0.
func dropped(reason wirepb.SignalsDropped_Reason) error {
	if reason == 0 {
		return nil
	}
	return fmt.Errorf("the signal is dropped: %s", map[wirepb.SignalsDropped_Reason]string{
		wirepb.SignalsDropped_SIZE:        fmt.Sprintf("it has more than %d bytes", maxSignal),
		wirepb.SignalsDropped_MALFORMED:   "it is not JSON",
		wirepb.SignalsDropped_NOT_ALLOWED: "the rules let nobody hear the seat now",
		wirepb.SignalsDropped_KEPT_FULL:   fmt.Sprintf("a table keeps at most %d bytes", maxKept),
	}[reason])
}
