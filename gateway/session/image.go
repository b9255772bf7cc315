package session

import (
	"encoding"
	"errors"
	"fmt"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/limit"
	"teahouse/gateway/session/imagepb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// ImageVersion is that of the images that this build makes, and the newest that it reads. Whoever adds something that an older build must
// not overlook raises it, and keeps reading what there was (see testdata).
const ImageVersion = 1

// busyLocked reports whether a call of the client's is open. What the gateway has asked by itself need not be waited for: whoever takes
// the session over asks again.
func (s *session) busyLocked() bool { return s.caller != nil && s.calls > 0 }

// imageLocked is the session as it stands. Whoever calls it reads the input, and no call is open.
func (s *session) imageLocked(now time.Time) (*imagepb.Session, error) {
	m := &imagepb.Session{
		Version: ImageVersion, Id: s.id, Token: s.token, Origin: s.origin, Greeted: s.state != fresh, Frames: int64(s.frames.Left(now)),
		ViewDeltas: s.deltas, OpenTables: s.openTables, TableMoves: s.tableMoves,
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
		AliasName: uint64(c.alias.name), AliasTable: uint64(c.alias.table),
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
	if c.deferred.of(c.stream.table) { // the next process fetches it again
		m.Stream.Last--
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
	if !c.family.asking { // else whoever has the session now has to ask again
		m.Renew = int64(max(0, c.family.next.Sub(now)))
	}
	return m
}

// adopted is the session of an image, without a connection.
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
	s.tableMoves = m.TableMoves
	s.frames = limit.Used(time.Duration(m.Frames), now)
	at := h.moment(now)
	before := func(ago int64) moment { return at - moment(ago) }
	s.heard, s.came, s.out.said = before(m.Heard), before(m.Came), before(m.Said)
	if m.Begun != 0 {
		if s.begun = before(m.Begun); s.begun == 0 {
			s.begun = 1
		}
		s.input().kept = true // so that the first whole frame stops that clock: the input may hold some that have waited behind a call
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
			wanted: m.Stream.GetTable() != 0, // what was pushed meanwhile went to nobody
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
	s.caller = c
	if m.Player != 0 {
		s.state, s.player = open, game.PlayerID(m.Player)
		s.epoch.Store(m.Epoch)
	}
	s.lobby.Store(m.Lobby)
}

// Adopt goes on with a session that another process, or this one, has given up (see Leavers). The connection is this process's own from
// now on, unless there is an error: then from.Leave is not called either. It takes Config.Loops.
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
		h.watchOn(viewer{s, seen}) // first: he may have said meanwhile that he leaves, or has left altogether
	}
	s.proceed()
	if c.Watch() != nil {
		s.gone(c)
	}
	return nil
}

// readmit lets a session in that has an id.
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

// proceed does what has to be done before anything new comes from the client.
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
		s.endIfRevoked() // this process may have heard of it before
	}
	s.goAway()
	s.mu.Lock()
	if s.out.size() > 0 {
		s.line.Wake()
	}
	s.unlock()
	s.reattach()
	s.handle() // what was read and not handled
	s.pause()
}
