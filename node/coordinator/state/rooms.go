package state

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"math"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/internal/policy"
	"teahouse/pkg/game"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

// ownTables is the queue in which the tickets stand by which rooms play for themselves. No operator's queue has its name.
const ownTables = "private"

const (
	roomCodes     = 999_999    // from 1 on
	maxKicked     = 16         // players that a room remembers
	rematchWithin = 2 * 60_000 // ms of log time in which those of a table find each other
)

// room is where people meet to play together. Its lists are replaced, never modified, because snapshots share them.
type room struct {
	code     uint32
	revision uint64       // of all rooms together, so it never goes back for a player either
	members  []roomMember // by their coming; the first is the host. Never empty
	play     *coordpb.RoomPlay
	seen     uint64       // the revision since which play is the same
	ticket   uint64       // everybody's while it waits or has no confirmed table; 0 = none
	table    game.TableID // to which the last one has led, while one of them is there or it is the room's open table
	kicked   []game.PlayerID
	rematch  game.TableID // whose players may come until then; 0 = none
	until    uint64

	next    *coordpb.Lineup // as in coordpb.Room, like rotates; never modified
	rotates bool
}

type roomMember struct {
	player      game.PlayerID
	ready, away bool
	seat        uint32 // chosen, from 1; 0 = any
}

// played is the newest table of a player that a queue has made.
type played struct {
	table game.TableID
	modeKey
	hands uint32
	seat  uint32 // from 1, at a table with teams

	lineup  *coordpb.Lineup // as in coordpb.Played, like offered; never modified
	offered bool
}

func (r *room) find(id game.PlayerID) int {
	return slices.IndexFunc(r.members, func(m roomMember) bool { return m.player == id })
}

// mark changes what is known of one member.
func (r *room) mark(i int, change func(*roomMember)) {
	r.members = slices.Clone(r.members)
	change(&r.members[i])
}

// unready takes back everybody's consent.
func (r *room) unready() {
	r.members = slices.Clone(r.members)
	for i := range r.members {
		r.members[i].ready = false
	}
}

// left forgets the table once nobody of the room is there.
func (r *room) left(table game.TableID, players func(game.PlayerID) *player) {
	if r.table == table && !slices.ContainsFunc(r.members, func(m roomMember) bool { return players(m.player).table == table }) {
		r.table = 0
	}
}

func (r *room) somebodyAway() bool {
	return slices.ContainsFunc(r.members, func(m roomMember) bool { return m.away })
}

// changed gives the room its next revision. Everybody in it is told.
func (s *State) changed(r *room, e *Effects) {
	s.lastRevision = s.fresh(s.lastRevision)
	r.revision = s.lastRevision
	if !slices.Contains(e.rooms, r) {
		e.rooms = append(e.rooms, r)
	}
}

// roomAct does what a player wants about rooms.
func (s *State) roomAct(a *coordpb.RoomAct, e *Effects) Result {
	if !s.allows(versions.Rooms) {
		return Result{Code: wirepb.Code_UNAVAILABLE}
	}
	return s.decide(a.GetPlayer(), a.GetEpoch(), a.GetNumber(), fingerprint(a), func(p *player) Result {
		p.openTables = p.openTables || a.GetOpenTables()
		var code game.Code
		switch a.GetWhat().(type) {
		case *coordpb.RoomAct_Create, *coordpb.RoomAct_Enter, *coordpb.RoomAct_Rematch:
			code = s.come(p, a, e)
		default:
			code = s.inRoom(p, p.room, a, e)
		}
		if code == wirepb.Code_OK && s.openTableOf(p) != nil {
			return Result{Ticket: p.ticket} // for Reminder
		}
		return Result{Code: code}
	})
}

// fingerprint tells acts apart. What the leader adds to one does not count.
func fingerprint(a *coordpb.RoomAct) [32]byte {
	play := a.GetCreate()
	if play == nil {
		play = a.GetChange()
	}
	var seats []byte // empty below LevelWide
	if play.GetMinSeats() != 0 {
		seats = fmt.Appendf(nil, "%d-%d ", play.GetMinSeats(), play.GetSeats())
	}
	if t := play.GetTimers(); t != nil || play.GetUntimed() || len(play.GetData()) > 0 || a.GetSeat() != nil { // from LevelPolicy on
		seats = fmt.Appendf(seats, "%d %d %d %v %q %v %d ",
			t.GetTurnMs(), t.GetReserveMs(), t.GetIncrementMs(), play.GetUntimed(), play.GetData(), a.GetSeat() != nil, a.GetSeat().GetSeat())
	}
	if a.GetCorrespondence() || play.GetTimers().GetCorrespondence() { // the same
		seats = append(seats, "correspondence "...)
	}
	if a.GetSit() || play.GetOpen() { // from level 12 on
		seats = append(seats, "open "...)
	}
	return sha256.Sum256(fmt.Appendf(seats, "room %v %d %v %d %v %d %v %d %q %q %d %v %q %q %d",
		a.GetCreate() != nil, a.GetEnter(), a.GetLeave(), a.GetReady(), a.GetChange() != nil, a.GetKick(), a.GetStart(), a.GetRematch(),
		play.GetGame(), play.GetRules(), play.GetHands(), play.GetBots(), play.GetQueue(), play.GetMode(), play.GetStake()))
}

// come takes a player into a room: a new one, or that of others, where the player also gets a seat if its open table has one.
func (s *State) come(p *player, a *coordpb.RoomAct, e *Effects) game.Code {
	table := game.TableID(a.GetRematch())
	r := s.privateRoomOf(p, table)
	switch {
	case r != nil && r == p.room:
		s.offerRematch(p, r, e)
		return wirepb.Code_OK
	case p.room != nil:
		return wirepb.Code_IN_ROOM
	case p.ticket != 0:
		return wirepb.Code_ALREADY_QUEUED
	}
	if most := int(s.settings.GetMaxOriginBusy()); most > 0 && !p.standing.busy && s.visitors.busy(p.origin) >= most {
		return wirepb.Code_QUEUE_FULL
	}
	play, code := s.offer(a.GetCreate())
	if code != wirepb.Code_OK {
		return code
	}
	switch a.GetWhat().(type) {
	case *coordpb.RoomAct_Enter:
		if r = s.rooms[a.GetEnter()]; r == nil || slices.Contains(r.kicked, p.id) { // who was sent out is told no more than a stranger
			return wirepb.Code_ROOM_UNKNOWN
		}
	case *coordpb.RoomAct_Rematch:
		if r != nil {
			break
		}
		if play = s.again(p, table); play == nil {
			return wirepb.Code_NOT_FOUND
		}
		switch r = s.rematches[table]; {
		case r == nil:
		case s.now >= r.until: // the next one is where they meet
			delete(s.rematches, table)
			r.rematch, r = 0, nil
		case slices.Contains(r.kicked, p.id): // the others still meet there
			table, r = 0, nil
		}
	}
	if r != nil {
		play = r.play
	}
	opens := r == nil
	switch {
	case play.GetOpen() && !p.openTables:
		return wirepb.Code_VERSION_UNSUPPORTED
	case opens && len(s.rooms) >= int(s.settings.GetMaxRooms()):
		return wirepb.Code_QUEUE_FULL
	case opens:
		r = &room{code: s.freeCode(a.GetRandom()), play: play}
		s.rooms[r.code] = r
		if table != 0 {
			r.rematch, r.until = table, s.now+rematchWithin
			s.rematches[table] = r
		}
		if last := p.played.lineup; a.GetRematch() != 0 && last != nil {
			r.rotates = true
			s.passOn(r, last)
		}
	case r.ticket != 0 && play.GetOpen() && play.GetQueue() == "": // its table is about to run
		return wirepb.Code_BUSY
	case len(r.members) >= int(play.GetSeats()) || r.ticket != 0:
		return wirepb.Code_ROOM_FULL
	}
	r.members = append(slices.Clone(r.members), roomMember{player: p.id})
	p.room = r
	if a.GetRematch() != 0 {
		r.choose(p.id, r.rematchSeat(p)) // unless it is taken
	}
	if a.GetRematch() != 0 && table != 0 {
		s.offerRematch(p, r, e)
	}
	s.sit(p, r, e) // a member without a seat can try room.sit later
	s.changed(r, e)
	if opens {
		r.seen = r.revision
	}
	return wirepb.Code_OK
}

// freeCode returns a code that no room has.
func (s *State) freeCode(random uint64) uint32 {
	for {
		code := uint32(random%roomCodes) + 1
		if s.rooms[code] == nil {
			return code
		}
		random = random*6364136223846793005 + 1442695040888963407 // the next of a sequence that visits all numbers
		random ^= random >> 33
	}
}

// inRoom applies a member's command to the member's room, which is nil if the player has none.
func (s *State) inRoom(p *player, r *room, a *coordpb.RoomAct, e *Effects) game.Code {
	if r == nil {
		return wirepb.Code_NO_ROOM
	}
	host, plays := r.members[0].player == p.id, a.GetStart() || a.GetReady() != 0
	switch {
	case s.seating(r):
		return wirepb.Code_AT_TABLE
	case plays && r.play.GetOpen() && !p.openTables:
		return wirepb.Code_VERSION_UNSUPPORTED
	case plays && !r.correspondence() && s.makesWay(p):
		return wirepb.Code_BUSY
	}
	switch what := a.GetWhat().(type) {
	case *coordpb.RoomAct_Sit:
		if code := s.sit(p, r, e); code != wirepb.Code_OK {
			return code
		}
	case *coordpb.RoomAct_Leave:
		s.exit(p, wirepb.Code_OK, e)
		return wirepb.Code_OK
	case *coordpb.RoomAct_Ready:
		if what.Ready != 0 && what.Ready != r.seen {
			return wirepb.Code_ROOM_CHANGED
		}
		if what.Ready != 0 && r.correspondence() && !a.GetCorrespondence() {
			return wirepb.Code_BAD_REQUEST
		}
		r.mark(r.find(p.id), func(m *roomMember) { m.ready = what.Ready != 0 })
	case *coordpb.RoomAct_Change:
		play, code := s.offer(what.Change)
		switch {
		case !host:
			return wirepb.Code_NOT_HOST
		case r.ticket != 0:
			return wirepb.Code_ALREADY_QUEUED
		case code != wirepb.Code_OK:
			return code
		case play.GetOpen() && !p.openTables:
			return wirepb.Code_VERSION_UNSUPPORTED
		case len(r.members) > int(play.GetSeats()):
			return wirepb.Code_ROOM_FULL
		}
		if s.allows(versions.Policies) {
			play = inherit(play, r.play)
		}
		r.unready()
		for i, m := range r.members {
			if play.GetGame() != r.play.GetGame() || play.GetQueue() != "" || m.seat > play.GetSeats() {
				r.members[i].seat = 0
			}
		}
		if play.GetGame() != r.play.GetGame() {
			r.next, r.rotates = nil, false
		}
		r.play = play
		s.changed(r, e)
		r.seen = r.revision
		return wirepb.Code_OK
	case *coordpb.RoomAct_Seat:
		if code := r.choose(p.id, what.Seat.GetSeat()); code != wirepb.Code_OK {
			return code
		}
		r.rotates = false
	case *coordpb.RoomAct_Kick:
		other, table := s.players.get(game.PlayerID(what.Kick)), s.ownOpenTable(r)
		seated := other != nil && table != nil && s.openTableOf(other) == table
		switch {
		case !host:
			return wirepb.Code_NOT_HOST
		case other == nil, other == p, other.room != r && !seated:
			return wirepb.Code_NOT_FOUND
		}
		r.kicked = append(slices.Clone(r.kicked[max(0, len(r.kicked)+1-maxKicked):]), other.id)
		if seated {
			s.dismiss(other)
		}
		if other.room == r {
			s.exit(other, wirepb.Code_KICKED, e)
		}
		return wirepb.Code_OK
	case *coordpb.RoomAct_Start:
		if !host {
			return wirepb.Code_NOT_HOST
		}
		if r.correspondence() {
			return s.startRoomMatch(r, a, e)
		}
		if code := s.start(r, a.GetPurses()); code != wirepb.Code_OK {
			return code
		}
	}
	s.changed(r, e)
	return wirepb.Code_OK
}

// offer completes what a room is to play by what its queue offers now. A table of its own is complete.
func (s *State) offer(play *coordpb.RoomPlay) (*coordpb.RoomPlay, game.Code) {
	if play.GetQueue() == "" {
		return play, wirepb.Code_OK
	}
	key, code := s.queueKey(&coordpb.Join{Queue: play.GetQueue(), Mode: play.GetMode(), Stake: play.GetStake(), Hands: play.GetHands()})
	if code != wirepb.Code_OK {
		return nil, code
	}
	q := s.queueSettings(key.name)
	if q.GetAlone() {
		return nil, wirepb.Code_QUEUE_UNKNOWN
	}
	m := mode(q, key.mode)
	return &coordpb.RoomPlay{
		Queue: key.name, Mode: key.mode, Stake: key.stake, Hands: key.hands, Bots: q.GetBotsAfterMs() > 0,
		Game: m.GetGame(), Rules: m.GetRules(), Seats: cmp.Or(m.GetSeats(), s.settings.GetSeats()), MinSeats: m.GetMinSeats(), Open: m.GetOpen(),
	}, wirepb.Code_OK
}

// start gives everybody in the room one ticket. purses are the points that are known.
func (s *State) start(r *room, purses []*coordpb.Purse) game.Code {
	if r.ticket != 0 {
		return wirepb.Code_ALREADY_QUEUED
	}
	play, code := s.offer(r.play)
	if code != wirepb.Code_OK {
		return code
	}
	t := &ticket{joinedMs: s.now, room: r}
	if play.GetQueue() == "" {
		t.play = play
		t.key = queueKey{modeKey: modeKey{ownTables, play.GetGame()}, stake: 1, hands: play.GetHands()}
	} else {
		t.key = queueKey{modeKey: modeKey{play.GetQueue(), play.GetMode()}, stake: play.GetStake(), hands: play.GetHands()}
	}
	for i, m := range r.members {
		p := s.players.get(m.player)
		if play.GetOpen() && !p.openTables {
			return wirepb.Code_VERSION_UNSUPPORTED
		}
		if m.away || p.table != 0 || p.ticket != 0 || i > 0 && !m.ready {
			return wirepb.Code_ROOM_UNREADY
		}
		t.players = append(t.players, p.id)
		if refusal, kept := s.keptOut(p); kept && (t.play == nil || refusal.Code == wirepb.Code_MAINTENANCE) {
			return refusal.Code
		}
		if t.play == nil && s.keepsOut(play.GetQueue(), p) {
			return wirepb.Code_QUEUE_UNKNOWN
		}
		if t.play == nil {
			var points *int64
			if has := purse(purses, p.id); has != nil {
				points = &has.Points
			}
			if refusal, poor := s.tooPoor(t.key, points); poor {
				return refusal.Code
			}
			if points == nil && len(purses) > 0 && s.floor(t.key) > 0 { // he has come while the others' were looked up
				return wirepb.Code_UNAVAILABLE
			}
		}
	}
	switch {
	case len(t.players) > int(play.GetSeats()):
		return wirepb.Code_ROOM_FULL
	case t.play != nil && t.bots() > 0 && !play.GetBots() && !play.GetOpen():
		return wirepb.Code_ROOM_UNREADY
	case !s.playable(play.GetGame()) || s.waiting >= int(s.settings.GetMaxTickets()):
		return wirepb.Code_QUEUE_FULL
	case s.queues[t.key] == nil && t.play == nil && len(s.queues) >= int(s.settings.GetMaxQueues()):
		return wirepb.Code_QUEUE_FULL
	}
	t.rating = s.partyRating(t.players, purses)
	s.rateAll(t.players, purses)
	s.lastTicket = s.fresh(s.lastTicket)
	t.id = s.lastTicket
	s.tickets[t.id] = t
	for _, id := range t.players {
		p := s.players.get(id)
		p.ticket, p.lost = t.id, lost{}
	}
	r.ticket, r.table = t.id, 0
	r.unready()
	s.enqueue(t)
	return wirepb.Code_OK
}

// seating reports whether the room's table is just being made. Until that is confirmed or refused the same people stay in it.
func (s *State) seating(r *room) bool {
	t := s.tickets[r.ticket]
	return t != nil && t.table != 0
}

// rate notes how others see a player rated.
func (s *State) rate(p *player, rating int64) {
	if s.allows(versions.Spectators) {
		p.rating = rating
	}
}

// rateAll notes the ratings of players who start together. From LevelPolicy on, a rating that is not known replaces that of the
// previous game.
func (s *State) rateAll(players []game.PlayerID, purses []*coordpb.Purse) {
	for _, has := range purses {
		if p := s.players.get(game.PlayerID(has.GetPlayer())); p != nil {
			s.rate(p, has.GetRating())
		}
	}
	for _, id := range players {
		if purse(purses, id) == nil && s.allows(versions.Policies) {
			s.players.get(id).rating = 0
		}
	}
}

// purse returns what a player has; nil = not known.
func purse(purses []*coordpb.Purse, id game.PlayerID) *coordpb.Purse {
	for _, p := range purses {
		if p.GetPlayer() == uint64(id) {
			return p
		}
	}
	return nil
}

// partyRating is that of people who play together: halfway between their mean and the best of them, because who knows
// the others plays better than alone, and the best one shows them how.
func (s *State) partyRating(players []game.PlayerID, purses []*coordpb.Purse) int64 {
	sum, best := int64(0), int64(math.MinInt64)
	for _, id := range players {
		rating := s.unrated()
		if has := purse(purses, id); has != nil {
			rating = has.GetRating()
		}
		sum, best = sum+rating, max(best, rating)
	}
	return (sum/int64(len(players)) + best) / 2
}

// exit takes a player out of his room, unless it is seating; code says why, if it was not he who wanted it. The caller calls forget.
func (s *State) exit(p *player, code game.Code, e *Effects) {
	r := p.room
	if t := s.tickets[r.ticket]; t != nil {
		s.lose(t, p.id, code, e)
	}
	i := r.find(p.id)
	r.members = slices.Delete(slices.Clone(r.members), i, i+1)
	p.room = nil
	s.lastRevision = s.fresh(s.lastRevision)
	e.out = append(e.out, notice{player: p.id, gateway: p.gateway, session: p.session, epoch: p.epoch, code: code, revision: s.lastRevision})
	if len(r.members) == 0 {
		delete(s.rooms, r.code)
		if s.rematches[r.rematch] == r {
			delete(s.rematches, r.rematch)
		}
	} else {
		s.changed(r, e)
	}
	s.touch(p)
}

// attend notes whether a member of a room is there.
func (s *State) attend(p *player, away bool, e *Effects) {
	r := p.room
	if i := r.find(p.id); r.members[i].away != away {
		r.mark(i, func(m *roomMember) { m.away = away })
		s.changed(r, e)
	}
	if t := s.tickets[r.ticket]; t != nil {
		t.away = r.somebodyAway()
	}
}

// roomMessage is what those in a room know of it.
func (s *State) roomMessage(r *room) *wirepb.Room {
	play, code := s.offer(r.play)
	if code != wirepb.Code_OK { // any more: the start will say so
		play = r.play
	}
	declared := declaration(s.settings, play.GetGame())
	shown := &wirepb.RoomPlay{
		Game: play.GetGame(), Rules: play.GetRules(), Hands: play.GetHands(), Bots: play.GetBots(), Seats: play.GetSeats(), MinSeats: play.GetMinSeats(),
		Queue: play.GetQueue(), Mode: play.GetMode(), Stake: play.GetStake(), WatchS: play.GetWatchS(), Unwatched: play.GetQueue() == "" && s.closed(play),
		Title: declared.GetTitle(), Help: declared.GetHelp(), Teams: teamsAt(declared, play.GetSeats()), HasData: len(play.GetData()) > 0,
	}
	if play.GetQueue() == "" && (play.GetUntimed() || declared.GetUntimedRooms()) {
		shown.Untimed = new(play.GetUntimed())
	}
	if play.GetOpen() {
		shown.OpenSeats = new(true)
	}
	if t := play.GetTimers(); t != nil {
		shown.OpenSeats = cmp.Or(shown.OpenSeats, t.OpenSeats)
		if shown.ReserveMs, shown.IncrementMs = t.ReserveMs, t.IncrementMs; t.TurnMs != 0 || t.NoTurnLimit {
			shown.TurnMs = new(t.TurnMs)
		}
		if shown.Correspondence = t.Correspondence; t.Correspondence {
			shown.TurnMs = new(policy.MatchTurn(t))
		}
	}
	m := &wirepb.Room{Code: r.code, Revision: r.revision, PlayRevision: r.seen, Ticket: r.ticket, Table: uint64(r.table), Play: shown}
	for _, one := range r.members {
		p := s.players.get(one.player)
		member := &wirepb.RoomMember{Player: uint64(p.id), Name: p.name, Ready: one.ready, Away: one.away, Playing: p.table != 0}
		if one.seat != 0 {
			member.Seat = new(one.seat - 1)
		}
		m.Members = append(m.Members, member)
	}
	return m
}
