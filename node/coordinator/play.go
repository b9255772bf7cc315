package coordinator

import (
	"cmp"
	"errors"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/node/table/policy"
	"teahouse/pkg/base/utf8json"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	maxRoomRules = 4096    // bytes
	maxRoomData  = 8 << 10 // bytes; less than a backend's, because any guest can fill a room
	maxWatch     = 3600    // seconds of spectator delay
)

// origin holds what depends on whether a room or a backend creates a private table.
type origin struct {
	room  bool
	hands uint32 // the round's length if neither the request nor the game names one

	// A backend's settings, which a room lacks:
	autoPlay, spectators, aborts, timeCredit *bool
	closeAfterMs                             uint32
	rated                                    bool
}

var fromRoom, fromBackend = origin{room: true, hands: 4}, origin{hands: 1}

func invalid(format string, args ...any) error {
	return game.Errorf(wirepb.Code_RULES_INVALID, format, args...)
}

// readPlay checks the settings of a room.
func (c *Coordinator) readPlay(m *wirepb.RoomPlay) (*coordpb.RoomPlay, error) {
	if m.GetQueue() != "" {
		if m.GetCorrespondence() {
			return nil, invalid("a correspondence room has a private table and no queue")
		}
		if m.GetWatchS() != 0 || m.GetUnwatched() || len(m.GetData()) > 0 {
			return nil, invalid("watch_s, unwatched and data need a private table; a party plays with its queue's settings")
		}
		if len(m.GetQueue()) > state.MaxQueueName || len(m.GetMode()) > state.MaxQueueName {
			return nil, game.Errorf(wirepb.Code_QUEUE_UNKNOWN, "a name is too long")
		}
		return &coordpb.RoomPlay{Queue: m.GetQueue(), Mode: m.GetMode(), Stake: m.GetStake(), Hands: m.GetHands()}, nil
	}
	return c.readPrivate(cmp.Or(m, &wirepb.RoomPlay{}), fromRoom)
}

// readPrivate checks the settings of a private table. The log gets the complete rules, so that no replica needs the game.
func (c *Coordinator) readPrivate(m *wirepb.RoomPlay, from origin) (*coordpb.RoomPlay, error) {
	switch {
	case m.WatchS > maxWatch:
		return nil, invalid("a spectator delay (watch_s) of %d seconds, at most %d", m.WatchS, maxWatch)
	case len(m.Rules) > maxRoomRules:
		return nil, invalid("rules of %d bytes, at most %d", len(m.Rules), maxRoomRules)
	case c.cfg.Play == nil:
		return nil, invalid("no games")
	}
	rules, seats, err := c.cfg.Play(m.Game, m.Rules)
	if err != nil {
		return nil, invalid("%v", err)
	}
	traits := game.Traits{MinSeats: seats, Scoring: game.ZeroSum}
	if c.cfg.Traits != nil {
		traits = c.cfg.Traits(m.Game)
	}
	declared := cmp.Or(traits.Policy, &game.Policy{})
	play := &coordpb.RoomPlay{
		Game: m.Game, Rules: rules, Seats: uint32(seats), Bots: m.Bots,
		WatchS: m.WatchS, Unwatched: m.Unwatched,
	}
	if opened := m.WatchS != 0 || from.spectators != nil; !opened {
		play.Unwatched = true // as policy.Private has it
	}
	if play.Open, err = readOpen(m, from, declared); err != nil {
		return nil, err
	}
	if play.Hands, err = policy.RoundHands(declared, play.Open, m.Hands, from.hands); err != nil {
		return nil, err
	}
	untimed := from.room && declared.UntimedRooms
	if err := readOverrides(play, m, from, untimed); err != nil {
		return nil, err
	}
	if declared.OpenSeats && !play.Open && !m.Correspondence { // store that the table is not open, so that the room shows it
		play.Timers = cmp.Or(play.Timers, &linkpb.Timers{})
		play.Timers.OpenSeats = new(false)
	}
	if declared.NoSpectators && m.WatchS != 0 { // a host admits spectators by naming their delay
		play.Timers = cmp.Or(play.Timers, &linkpb.Timers{})
		play.Timers.Spectators = new(true)
	}
	if play.Data, err = readData(m.Data); err != nil {
		return nil, err
	}
	if from.room && len(play.Data) > maxRoomData {
		return nil, invalid("data of %d bytes, at most %d", len(play.Data), maxRoomData)
	}
	if c.cfg.Traits == nil {
		return play, nil
	}
	return play, readSeats(play, m, traits)
}

// readOpen reports whether a private table is open, which means that players come and go between hands. Settings that rule out
// open seats override the game's default.
func readOpen(m *wirepb.RoomPlay, from origin, declared *game.Policy) (bool, error) {
	var excludedBy string
	switch {
	case m.Correspondence:
		excludedBy = "a correspondence match"
	case from.rated:
		excludedBy = "a rated table"
	case len(declared.Teams) > 0:
		excludedBy = "a game with teams"
	}
	if m.GetOpenSeats() && excludedBy != "" {
		return false, invalid("%s cannot have open seats", excludedBy)
	}
	return *cmp.Or(m.OpenSeats, &declared.OpenSeats) && excludedBy == "", nil
}

// readOverrides checks and stores the overrides of a private table. untimed is the default for a request that names no times.
func readOverrides(play *coordpb.RoomPlay, m *wirepb.RoomPlay, from origin, untimed bool) error {
	o := policy.Overrides{Reserve: duration(m.ReserveMs), Increment: duration(m.IncrementMs), Correspondence: m.Correspondence}
	var problem *policy.Problem
	if m.TurnMs != nil {
		problem = o.SetTurnLimit(*duration(m.TurnMs))
	}
	untimed = untimed && o == policy.Overrides{}
	play.Untimed, o.Spectators = *cmp.Or(m.Untimed, &untimed), from.spectators
	if from.autoPlay != nil {
		o.AutoPlay, o.NoAutoPlay = *from.autoPlay, !*from.autoPlay
	}
	if from.aborts != nil && *from.aborts { // false need not be stored: it is a backend's default
		o.Aborts = from.aborts
	}
	o.CloseAfter, o.TimeCredit = *duration(&from.closeAfterMs), from.timeCredit
	play.Timers = o.Message(versions.Levels().Max)
	problem = cmp.Or(o.Check(play.Untimed), problem)
	switch {
	case problem == nil:
		return nil
	case problem.OutOfRange && !from.room:
		return game.Errorf(wirepb.Code_BAD_REQUEST, "%v", problem)
	}
	return invalid("%v", problem)
}

func duration(ms *uint32) *time.Duration {
	if ms == nil {
		return nil
	}
	return new(time.Duration(*ms) * time.Millisecond)
}

// readData returns setup data without white space and optional escapes, which its limits do not count. null is no data. The error
// does not quote the data, which is private.
func readData(data []byte) ([]byte, error) {
	if len(data) == 0 {
		return nil, nil
	}
	compact, err := utf8json.Compact(data)
	switch {
	case err != nil:
		return nil, invalid("the data %v", err)
	case string(compact) == "null":
		return nil, nil
	}
	return compact, nil
}

// validate asks the game whether a private table may start with s, and calls done once, from any goroutine. If the game has no
// validation, setup data is accepted from a backend, but not from a room's host.
func (c *Coordinator) validate(name string, s game.Setup, from origin, done func(error)) {
	c.cfg.Validate(name, s, func(err error) {
		switch code := game.CodeOf(err, wirepb.Code_RULES_INVALID); {
		case errors.Is(err, game.ErrNoValidation) && from.room && s.Data != nil:
			done(invalid("%s takes no data from a room", name))
		case err == nil, errors.Is(err, game.ErrNoValidation):
			done(nil)
		case code == wirepb.Code_BUSY, code == wirepb.Code_UNAVAILABLE, code == wirepb.Code_TABLE_UNAVAILABLE:
			done(game.Errorf(wirepb.Code_UNAVAILABLE, "%s cannot check the table's settings now; retry shortly", name))
		default:
			if coded, ok := errors.AsType[*game.Error](err); ok {
				err = errors.New(coded.Detail)
			}
			done(invalid("%.500s", string([]rune(err.Error())))) // a protobuf string must be UTF-8
		}
	})
}

// readSeats applies a game's traits, and the part of its seat range that a room asks for.
func readSeats(play *coordpb.RoomPlay, m *wirepb.RoomPlay, t game.Traits) error {
	least, most := uint32(t.MinSeats), play.Seats
	switch {
	case t.NoBots && play.Bots:
		return game.Errorf(wirepb.Code_RULES_INVALID, "%s has no bots", play.Game)
	case least == most && (cmp.Or(m.GetMinSeats(), most) != most || cmp.Or(m.GetSeats(), most) != most):
		return invalid("%s has exactly %d seats", play.Game, most)
	case least == most:
		return nil
	}
	play.MinSeats, play.Seats = cmp.Or(m.GetMinSeats(), least), cmp.Or(m.GetSeats(), most)
	if play.MinSeats < least || play.MinSeats > play.Seats || play.Seats > most {
		return game.Errorf(wirepb.Code_RULES_INVALID, "%d to %d seats, and %s has %d to %d", play.MinSeats, play.Seats, play.Game, least, most)
	}
	return nil
}
