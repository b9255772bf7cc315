package table

import (
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// events appends to the members' streams, and pushes each event to the attached session.
type events struct {
	facts
	cmd    *command // gives the time, and gets the pushes
	marked int      // the number of pushes to keep if the game fails; see mark

	// The listeners of a replay, which hear a step regardless of which seats receive its events. They may be nil.
	onStep   func(game.Step)
	onAuto   func(*wirepb.AutoPlayChanged) // called for each public auto-play switch
	onPublic func(event []byte)            // called with each public TableEvent
}

// sendStep appends a step's events to the streams. turn, unless it is nil, goes with each seat's last event, or alone.
func (ev *events) sendStep(step game.Step, turn []byte) {
	if ev.onStep != nil {
		ev.onStep(step)
	}
	var told [game.MaxSeats]int // 1-based index of each seat's last event in the step; 0 = none
	if turn != nil {
		for n, e := range step.Events {
			for i, payload := range e.Seats {
				if payload != nil {
					told[i] = n + 1
				}
			}
		}
	}
	for n, e := range step.Events {
		var last, event []byte // most events have the same payload for all seats: encode it once
		var lastTurn bool
		for i, payload := range e.Seats {
			if payload == nil {
				continue
			}
			withTurn := turn != nil && told[i] == n+1
			if event == nil || !sameSlice(payload, last) || withTurn != lastTurn {
				last, lastTurn = payload, withTurn
				if withTurn {
					event = encodeGame(payload, turn)
				} else {
					event = encodeGame(payload, nil)
				}
			}
			ev.emit(i, event)
		}
	}
	for i := range ev.seats {
		if turn != nil && told[i] == 0 {
			ev.emit(i, turn)
		}
	}
	if ev.onPublic == nil && len(ev.roster.watchers()) == 0 {
		return
	}
	for _, e := range step.Events {
		if e.Public != nil {
			ev.publish(encodeGame(e.Public, nil))
		}
	}
	if turn != nil {
		ev.publish(turn)
	}
}

// broadcast adds an event to every stream.
func (ev *events) broadcast(e *wirepb.TableEvent) {
	payload := encode(e)
	for i := range ev.seats {
		ev.emit(i, payload)
	}
	ev.publish(payload)
}

// publish passes a public event to those that have no seat: bystanders and spectators.
func (ev *events) publish(payload []byte) {
	for _, s := range ev.roster.watchers() {
		ev.emitTo(noSeat, s, payload)
	}
	if ev.onPublic != nil {
		ev.onPublic(payload)
	}
}

// emit adds an event to one stream, pushes it if the seat is attached, and returns its number.
func (ev *events) emit(seat int, payload []byte) uint64 {
	return ev.emitTo(seat, ev.seats[seat], payload)
}

// emitTo is like emit, but also works for a bystander, whose seat is noSeat.
func (ev *events) emitTo(seat int, s *seat, payload []byte) uint64 {
	n := s.stream.append(payload, ev.cmd.now)
	ev.push(seat, s, wirepb.Push_EVENT, n, payload)
	return n
}

func (ev *events) push(seat int, s *seat, kind wirepb.Push_Kind, number uint64, payload []byte) {
	if !s.Attached || s.Displaced() || ev.cmd.noOutput {
		return
	}
	ev.cmd.out.Pushes = append(ev.cmd.out.Pushes, Push{
		Seat: seat, Gateway: s.gateway, Session: s.session, Epoch: s.epoch,
		Kind: kind, Number: number, Payload: payload,
	})
}

// mark sets the point to which rollBack returns.
func (ev *events) mark() {
	ev.marked = len(ev.cmd.out.Pushes)
	for _, s := range ev.members {
		s.mark = s.stream.last()
	}
}

// rollBack removes the events and pushes since the last mark.
func (ev *events) rollBack() {
	ev.cmd.out.Pushes = ev.cmd.out.Pushes[:ev.marked]
	for _, s := range ev.members {
		s.stream.rollBack(s.mark)
	}
}

// forget drops the events of all streams. A client that is behind gets a view instead.
func (ev *events) forget() {
	for _, s := range ev.members {
		s.stream.forget()
	}
}

// attached returns the seat that a Detach or Displace command applies to. It is nil if there is none, as when the player has attached again.
func (ev *events) attached(index uint32, attachment uint64) (int, *seat) {
	for i, s := range ev.members {
		atSeat, newest := i == int(index), s.attachment == attachment
		found := atSeat && newest
		if attachment == 0 {
			found = atSeat
		} else if ev.roster != nil { // the seats may have changed since the proposal
			found = newest
		}
		if found {
			return i, s
		}
	}
	return noSeat, nil
}
