package session

import (
	"encoding"
	"errors"
	"fmt"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/conn/limit"
	"teahouse/gateway/relay"
	"teahouse/gateway/session/imagepb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// ImageVersion is the version of the serialized sessions (images) that this build writes, and the newest that it reads.
// Raise it when adding something that an older build must not ignore, and keep reading the older versions (see testdata).
const ImageVersion = 1

// busyLocked reports whether the client has a call in flight. The gateway's own calls do not delay a handover, because the
// next process repeats them.
func (s *session) busyLocked() bool { return s.caller != nil && s.calls > 0 }

// imageLocked serializes the session. The caller must be the session's reader, and no client call may be in flight.
func (s *session) imageLocked(now time.Time) (*imagepb.Session, error) {
	m := &imagepb.Session{
		Version: ImageVersion, Id: s.id, Token: s.token, Origin: s.origin, Greeted: s.state != fresh, Frames: int64(s.frames.Left(now)),
		ViewDeltas: s.deltas, OpenTables: s.openTables, TableMoves: s.tableMoves, Signals: s.takesSignals,
	}
	if s.framer != (wire.Framer)(wire.Binary{}) {
		f, ok := s.framer.(encoding.BinaryMarshaler)
		if !ok {
			return nil, errors.New("its framing cannot be passed on")
		}
		var err error
		if m.Framer, err = f.MarshalBinary(); err != nil {
			return nil, err
		}
	}
	if s.in != nil {
		m.Input = append(m.Input, s.in.buf[s.in.r:s.in.w]...)
	}
	if s.out.begun != nil {
		m.Output = append(m.Output, (*s.out.begun)[s.out.sent:]...)
	}
	if s.out.buf != nil {
		m.Output = append(m.Output, *s.out.buf...)
	}
	at := s.hub.moment(now)
	m.Heard, m.Came, m.Said = int64(s.heard.since(at)), int64(s.came.since(at)), int64(s.out.said.since(at))
	if s.begun != 0 {
		m.Begun = max(1, int64(s.begun.since(at)))
	}
	if s.caller != nil {
		m.Caller = s.callerLocked(now)
	}
	return m, nil
}

func (s *session) callerLocked(now time.Time) *imagepb.Caller {
	c := s.caller
	m := &imagepb.Caller{
		Player: uint64(s.player), Epoch: s.epoch.Load(), Lobby: s.lobby.Load(),
		AliasName: uint64(c.alias.clientTable), AliasTable: uint64(c.alias.table),
		Stream: &imagepb.Stream{
			Table: uint64(c.stream.table), Last: c.stream.last, Rewind: c.stream.rewind, Waiting: c.stream.waiting, Released: c.stream.released,
			Correspondence: c.stream.correspondence,
		},
		Binding: &imagepb.Binding{Ticket: c.binding.ticket, Newest: c.binding.newest, Told: uint64(c.binding.told), News: c.binding.news},
		Room:    c.room.code, RoomRevision: c.room.revision,
		Calls: int64(c.often.Left(now)), Attaches: int64(c.attach.Left(now)), Hints: int64(c.hints.Left(now)), Challenges: int64(c.challenges.Left(now)),
		Reading: &imagepb.Reading{Unread: uint32(c.reading.unread), Before: uint32(c.reading.before), Nonce: c.reading.nonce},
		Lag:     &imagepb.Lag{Asked: c.lag.asked, Out: c.lag.out, Taken: c.lag.measured},
	}
	if c.deferred.of(c.stream.table) { // step back one event, so that the next process fetches the deferred Released again
		m.Stream.Last--
	}
	if c.signals != nil {
		m.Signals = c.signals.Image()
	}
	if c.lag.asked > 0 {
		m.Lag.Sent = int64(now.Sub(c.lag.sent))
	}
	for _, trip := range c.lag.trips {
		m.Lag.Trips = append(m.Lag.Trips, int64(trip))
	}
	if c.family.known != nil {
		m.Family = proto.CloneOf(c.family.known)
	}
	if !c.family.asking { // if a renewal is in flight, Renew stays 0 and the next process repeats it at once
		m.Renew = int64(max(0, c.family.next.Sub(now)))
	}
	return m
}

// adopted rebuilds a session from its image, without a connection.
func (h *Hub) adopted(from Visitor, m *imagepb.Session, now time.Time) (*session, error) {
	if m.GetVersion() < 1 || m.Version > ImageVersion || m.Id == 0 {
		return nil, fmt.Errorf("session: an image of version %d: this build reads 1 to %d", m.GetVersion(), ImageVersion)
	}
	via := Via{Token: m.Token, Input: m.Input}
	if len(m.Framer) > 0 {
		if h.cfg.Framer == nil {
			return nil, errors.New("session: unsupported client framing")
		}
		var err error
		if via.Framer, err = h.cfg.Framer(m.Framer); err != nil {
			return nil, err
		}
	}
	s := newSession(h, from, via, nil)
	s.id, s.origin, s.deltas, s.openTables = m.Id, m.Origin, m.ViewDeltas, m.OpenTables
	s.tableMoves, s.takesSignals = m.TableMoves, m.Signals && h.cfg.Leaders != nil
	s.frames = limit.Used(time.Duration(m.Frames), now)
	at := h.moment(now)
	before := func(ago int64) moment { return at - moment(ago) }
	s.heard, s.came, s.out.said = before(m.Heard), before(m.Came), before(m.Said)
	if m.Begun != 0 {
		if s.begun = before(m.Begun); s.begun == 0 {
			s.begun = 1
		}
		s.input().kept = true // makes the next complete frame clear s.begun; that frame may already be in the input
	}
	if len(m.Output) > 0 {
		s.out.buf = &m.Output
		s.out.admit(len(m.Output))
	}
	if m.Greeted {
		s.state = greeted
	}
	if c := m.Caller; c != nil {
		s.adoptCaller(c, now)
	}
	return s, nil
}

func (s *session) adoptCaller(m *imagepb.Caller, now time.Time) {
	used := func(left int64) limit.Bucket { return limit.Used(time.Duration(left), now) }
	c := &caller{
		alias: alias{game.TableID(m.AliasName), game.TableID(m.AliasTable)},
		stream: stream{
			table: game.TableID(m.Stream.GetTable()), last: m.Stream.GetLast(), rewind: m.Stream.GetRewind(), waiting: m.Stream.GetWaiting(),
			released: m.Stream.GetReleased(), correspondence: m.Stream.GetCorrespondence(),
			wanted: m.Stream.GetTable() != 0, // attach again, because pushes during the handover were dropped
		},
		binding: binding{ticket: m.Binding.GetTicket(), newest: m.Binding.GetNewest(), told: game.TableID(m.Binding.GetTold()), news: m.Binding.GetNews()},
		room:    membership{m.Room, m.RoomRevision},
		often:   used(m.Calls), attach: used(m.Attaches), hints: used(m.Hints), challenges: used(m.Challenges),
		reading: reading{unread: int(m.Reading.GetUnread()), before: int(m.Reading.GetBefore()), nonce: m.Reading.GetNonce()},
		lag:     lag{asked: m.Lag.GetAsked(), out: m.Lag.GetOut(), measured: m.Lag.GetTaken()},
		family:  family{known: m.Family, next: now.Add(time.Duration(m.Renew))},
	}
	if c.lag.asked > 0 {
		c.lag.sent = now.Add(-time.Duration(m.Lag.Sent))
	}
	for i, trip := range m.Lag.GetTrips()[:min(len(m.Lag.GetTrips()), lagSamples)] {
		c.lag.trips[i] = time.Duration(trip)
	}
	if m.Signals != nil && s.takesSignals {
		c.signals = &signals{Session: relay.Adopt(m.Signals)}
	}
	s.caller = c
	if m.Player != 0 {
		s.state, s.player = open, game.PlayerID(m.Player)
		s.epoch.Store(m.Epoch)
	}
	s.lobby.Store(m.Lobby)
}

// Adopt continues a session that another process, or this one, has released (see Leavers). On success the Hub owns fd.
// On error the caller keeps fd, and from.Leave is not called. Adopt requires Config.Loops.
func (h *Hub) Adopt(fd int, from Visitor, m *imagepb.Session) error {
	if h.cfg.Loops == nil {
		return fmt.Errorf("session: without loops: %w", errors.ErrUnsupported)
	}
	s, err := h.adopted(from, m, h.cfg.Now())
	if err != nil {
		return err
	}
	c := h.cfg.Loops.Own(fd, s)
	s.line = c
	if err := h.readmit(s); err != nil {
		return err
	}
	if seen := m.GetCaller().GetWatching(); seen != nil {
		h.watchOn(viewer{s, seen}) // before any input is handled: the client may have sent an unwatch or disconnected
	}
	s.proceed()
	if c.Watch() != nil {
		s.gone(c)
	}
	return nil
}

// readmit registers a session that already has an id.
func (h *Hub) readmit(s *session) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.sessions[s.id] != nil {
		return fmt.Errorf("session: %d is here already", s.id)
	}
	h.addLocked(s)
	h.stats.adopted.Add(1)
	return nil
}

// proceed restarts an adopted session. It must run before new input is read from the client.
func (s *session) proceed() {
	if s.state == open {
		h := s.hub
		if h.cfg.Nodes != nil {
			h.topics.mu.Lock()
			h.topics.book.Behind(s.player, s.epoch.Load())
			h.topics.mu.Unlock()
		}
		if older := h.claim(s, s.player, s.epoch.Load()); older != nil {
			older.bye(wirepb.Code_SUPERSEDED, superseded)
		}
		s.endIfRevoked() // this process may already have received the revocation
	}
	s.goAway()
	s.mu.Lock()
	if s.out.size() > 0 {
		s.line.Wake()
	}
	s.unlock()
	s.reattach()
	s.handle() // input that the previous process read but did not handle
	s.pause()
}
