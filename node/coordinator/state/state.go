package state

import (
	"cmp"
	"fmt"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/token"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

// State is the replicated state. It is pure: it uses no clock and cannot read random bytes, and nothing depends on
// the iteration order of a map.
type State struct {
	now      uint64 // log time in ms
	cluster  string // "" until the birth
	settings *coordpb.Settings
	members  *linkpb.Members // replaced, never modified
	shards   []*shard        // shards[i].id is i+1

	replacing *replacement // nil = no node's disk is being replaced; never modified in place

	// From level 4 on. Lists of names are replaced, never modified.
	voters      []string            // in this group; nil = the first members by name
	arranging   uint64              // number of the member list whose nodes this group is to get; 0 = it has them
	matchClocks *linkpb.MatchClocks // never modified
	hold        bool                // the planner does nothing
	votes       uint32              // as in placement.Cluster; from level 8 on, like manual
	manual      bool                // an operator has to let new nodes in

	lastPlayer, lastTicket uint64
	// lastEpoch is the newest of all players. One that was forgotten therefore
	// never gets an epoch that it had before.
	lastEpoch uint64

	// players are remembered from their login on, so a player that is not in the map was forgotten,
	// and every epoch that it can name is too old.
	players  records[game.PlayerID, player, *player]
	visitors visitors
	tickets  map[uint64]*ticket
	queues   map[queueKey]*queue                          // each has a waiting ticket
	tables   records[game.TableID, roomTable, *roomTable] // confirmed ones
	seated   map[modeKey]int                              // players bound to those tables; no entry is 0
	waiting  int                                          // tickets in queues

	// From level 6 on.
	rooms        map[uint32]*room       // by code
	rematches    map[game.TableID]*room // those that await who sat at a table
	lastRevision uint64                 // of all rooms
	maintenance  *coordpb.Maintenance   // nil = none is planned; never modified
	barred       uint64                 // until then somebody may not queue: time has to pass

	// revoked are the logins that have been ended before their time. They go once no token of theirs would be
	// good any more, at the full hours of log time.
	revoked token.Revocations

	receipts receipts // from level 10 on

	correspondence               // from level 11 on
	transfers      transfers     // from level 12 on
	challenges     challengeBook // the same
	open           openTables    // the same

	waits waits // soft: in no snapshot
}

type player struct {
	id          game.PlayerID
	name        string
	epoch       uint64 // of the newest login or resume; 0 = remembered only for a correspondence match
	gateway     string // of that login or resume: pushes go there
	session     uint64
	device      uint64       // which resumed last, 0 = unknown
	attempt     uint64       // the device's last one
	displaced   []uint64     // devices whose sessions were superseded, newest first; replaced, never modified
	family      uint64       // of the newest session's tokens; 0 = not known
	openTables  bool         // that session's client understands open tables; from level 12 on
	ticket      uint64       // waiting, or matched but the table is not confirmed
	table       game.TableID // confirmed; then ticket is 0
	last        *pair        // nil = no queue command decided in this epoch
	lost        lost         // until the player queues again
	room        *room        // nil = in none
	played      played       // for a rematch; from level 6 on
	abandoned   uint32       // rounds in a row that auto-play has finished for him; from level 6 on
	barredUntil uint64       // log time
	rating      int64        // as others see it, when he last queued; 0 = not known; from level 7 on

	// From level 11 on. The lists are replaced, never modified.
	matches      []game.TableID      // ids of correspondence matches, sorted
	matchTickets []uint64            // waiting correspondence tickets, sorted
	challenges   []uint64            // waiting ones that the player has sent or accepted, sorted
	matchKeys    []*coordpb.MatchKey // of the latest joins and challenges, oldest first
	revoked      bool                // family has been revoked

	origin   uint64 // of the newest login; 0 = not counted
	seen     uint64 // log time of the last visit; 0 below level 3
	newcomer bool   // no table of his has ended
	standing standing
}

// pair is the last decided queue command and its answer.
type pair struct {
	number uint64
	hash   [32]byte
	result Result
}

type ticket struct {
	id       uint64          // queues are sorted by it, so a ticket that comes back gets its old place
	players  []game.PlayerID // one, or all of a room; never modified
	rating   int64
	joinedMs uint64
	key      queueKey
	table    game.TableID // the number of its outbox item; 0 = waiting in its queue
	away     bool         // a player is not there now: the ticket keeps its place and gets no table

	room *room             // whose it is; nil = of one player
	play *coordpb.RoomPlay // at a table of the room's own; nil = what the queue plays

	// seats has an entry for each player of a correspondence ticket, whose joinedMs is Unix time. It is never modified.
	seats []*coordpb.MatchSeat
}

// modeKey names a mode of a queue.
type modeKey struct{ name, mode string }

// queueKey is what players must have in common to be matched.
type queueKey struct {
	modeKey
	stake, hands uint32
}

func (k queueKey) compare(o queueKey) int {
	return cmp.Or(cmp.Compare(k.name, o.name), cmp.Compare(k.mode, o.mode),
		cmp.Compare(k.stake, o.stake), cmp.Compare(k.hands, o.hands))
}

type queue struct {
	tickets []*ticket // by id
}

type shard struct {
	id           game.GroupID
	replicas     []string
	lastSeq      uint64     // number of the newest creation
	refusedUntil uint64     // log time until which the shard gets no table
	outbox       []*pending // by number
	open         int        // confirmed live tables

	matches             int    // correspondence matches, confirmed or not
	starting            int    // those of them in the outbox, and a transfer's reservation
	matchesRefusedUntil uint64 // as refusedUntil, for them
	fullUntil           uint64 // the same, at the shard's limit in bytes

	first     []string // who begins the group, as in coordpb.Shard; nil = the replicas
	arranging uint64   // as state.arranging
	filling   []string // replicas that the group is to get with it
	state     coordpb.Shard_State
	ending    bool // retires because an operator wants it
}

// firstReplicas returns who begins the group, as in coordpb.Shard.
func (sh *shard) firstReplicas() []string {
	if sh.first == nil {
		return sh.replicas
	}
	return sh.first
}

// pendingLive counts the live tables in the outbox.
func (sh *shard) pendingLive() int { return len(sh.outbox) - sh.starting - sh.arriving() }

// pending is a table, or an arrival at one, that its shard has not confirmed.
type pending struct {
	create  *linkpb.CreateTable // never modified: it is read without the lock
	tickets []*ticket
	sinceMs uint64
}

func (p *pending) table() game.TableID { return game.TableID(p.create.Table) }

// roomTable is a confirmed table.
type roomTable struct {
	id         game.TableID
	modeKey                    // empty = confirmed at level 1
	players    []game.PlayerID // bound to it
	owner, key string          // the backend that created it, and its idempotency key; from level 11 on
	unwatched  bool            // it admits no spectators; from level 11 on
	chairs     *chairs         // nil = it is not open
}

// Result is the answer to one command.
type Result struct {
	Code   game.Code
	Player game.PlayerID
	Name   string
	Epoch  uint64
	Ticket uint64
	Table  game.TableID
	Lost   lost

	Floor  uint64 // with POINTS_LOW, as points
	Points int64

	Room uint32 // code; with a login

	Detail string // why a call about a challenge is refused
}

// notice tells a player that its ticket has a table or, with a code, that it has ended; or why he is out of his room.
type notice struct {
	player         game.PlayerID // of who is out
	gateway        string
	session, epoch uint64
	ticket         uint64
	table          game.TableID
	code           game.Code
	revision       uint64 // of the rooms, since which he is out
	open           bool   // the table is
}

// superseded tells a session that its player has a newer one.
type superseded struct {
	gateway        string
	session, epoch uint64
	newer          uint64 // epoch of the new one
}

// wait says for how long a ticket has waited for its table.
type wait struct {
	key waitKind
	ms  uint64
}

// Effects are the results of one batch.
type Effects struct {
	Results       []Result // one for each command
	notices       []notice
	lost          []notice
	superseded    []superseded
	Outbox        []game.GroupID // shards whose outbox has new creations
	Viewed        bool           // the view changed
	waits         []wait         // of the tickets that have got a table
	rooms         []*room        // that have changed; some may be gone
	out           []notice       // to those who are in no room any more
	matchNews     []matchNotice
	challengeNews []challengeNotice
	offers        []offer
	started       []*linkpb.CreateTable // the first tables of correspondence matches, once confirmed
}

// Waited is how long the tickets had waited that have got a table, in ms.
func (e *Effects) Waited() (all []uint64) {
	for _, w := range e.waits {
		all = append(all, w.ms)
	}
	return all
}

// Unqueued counts the tickets that have ended although their players did not ask for it.
func (e *Effects) Unqueued() int { return len(e.lost) }

// New makes the state before the first entry.
func New() *State {
	return &State{
		members:  &linkpb.Members{},
		visitors: newVisitors(),
		tickets:  make(map[uint64]*ticket),
		queues:   make(map[queueKey]*queue),
		seated:   make(map[modeKey]int),

		rooms: make(map[uint32]*room), rematches: make(map[game.TableID]*room),

		correspondence: newCorrespondence(), challenges: newChallengeBook(), open: newOpenTables(),
	}
}

// Read decodes an entry. unknown says what in it this binary does not know; then no part of it may take effect.
func Read(data []byte) (b *coordpb.Batch, unknown string) {
	b = new(coordpb.Batch)
	if err := proto.Unmarshal(data, b); err != nil {
		return nil, "an entry that is not a batch"
	}
	for i, c := range b.GetCommands() {
		if c.GetBody() == nil {
			return nil, fmt.Sprintf("command %d without a known body", i)
		}
	}
	return b, versions.Unknown(b)
}

// Apply runs one batch.
func (s *State) Apply(b *coordpb.Batch) *Effects {
	before, list := s.now, s.members
	s.now += uint64(b.GetAdvanceMs())
	if s.now/expireEvery != before/expireEvery {
		s.revoked.Expire(s.now)
	}
	e := &Effects{Results: make([]Result, 0, len(b.GetCommands()))}
	for _, c := range b.GetCommands() {
		e.Results = append(e.Results, s.command(c, e))
	}
	if e.Viewed && s.members == list && versions.Voters.At(Level(list)) { // views go by the list's number
		s.change(e)
	}
	s.waits.note(e.waits, s.now)
	return e
}

func (s *State) command(c *coordpb.Command, e *Effects) Result {
	switch c := c.GetBody().(type) {
	case *coordpb.Command_Birth:
		return s.birth(c.Birth, e)
	case *coordpb.Command_TookOver:
		return s.tookOver(c.TookOver)
	}
	if !s.ready() {
		return Result{Code: wirepb.Code_UNAVAILABLE}
	}
	switch c := c.GetBody().(type) {
	case *coordpb.Command_Guest:
		return s.guest(c.Guest)
	case *coordpb.Command_Resume:
		return s.resume(c.Resume, e)
	case *coordpb.Command_Join:
		return s.join(c.Join)
	case *coordpb.Command_Cancel:
		return s.cancel(c.Cancel, e)
	case *coordpb.Command_Binding:
		return s.binding(c.Binding)
	case *coordpb.Command_Match:
		return s.match(c.Match, e)
	case *coordpb.Command_Created:
		return s.created(c.Created, e)
	case *coordpb.Command_Ended:
		return s.ended(c.Ended, e)
	case *coordpb.Command_Replace:
		return s.replace(c.Replace, e)
	case *coordpb.Command_Replaced:
		return s.replaced(c.Replaced, e)
	case *coordpb.Command_Level:
		return s.raise(c.Level, e)
	case *coordpb.Command_Presence:
		return s.presence(c.Presence, e)
	case *coordpb.Command_Distrust:
		return s.distrust(c.Distrust, e)
	case *coordpb.Command_Queues:
		return s.replaceQueues(c.Queues, e)
	case *coordpb.Command_Revoke:
		return s.revoke(c.Revoke, e)
	case *coordpb.Command_Rename:
		return s.rename(c.Rename, e)
	case *coordpb.Command_Room:
		return s.roomAct(c.Room, e)
	case *coordpb.Command_MatchClocks:
		return s.orderClocks(c.MatchClocks, e)
	case *coordpb.Command_Maintenance:
		return s.maintain(c.Maintenance, e)
	case *coordpb.Command_Place:
		return s.placeTogether(c.Place, e)
	case *coordpb.Command_Open:
		return s.openTable(c.Open, e)
	case *coordpb.Command_Unseat:
		return s.unseat(c.Unseat)
	case *coordpb.Command_MatchJoin:
		return s.joinMatch(c.MatchJoin)
	case *coordpb.Command_MatchCancel:
		return s.cancelMatch(c.MatchCancel, e)
	case *coordpb.Command_MatchTickets:
		return s.startMatches(c.MatchTickets, e)
	case *coordpb.Command_Challenge:
		return s.challengeAct(c.Challenge, e)
	case *coordpb.Command_ChallengeUpkeep:
		return s.challengeUpkeep(c.ChallengeUpkeep, e)
	case *coordpb.Command_Restore:
		return s.restoreMatch(c.Restore, e)
	case *coordpb.Command_Transfer:
		return s.transferStep(c.Transfer, e)
	case *coordpb.Command_Arrange:
		return s.arrange(c.Arrange, e)
	case *coordpb.Command_Arranged:
		return s.arranged(c.Arranged, e)
	case *coordpb.Command_Stalled:
		return s.setStalled(c.Stalled, e)
	case *coordpb.Command_Tend:
		return s.tend(c.Tend, e)
	}
	return Result{Code: wirepb.Code_UNKNOWN_METHOD} // unreachable: Apply halts at an unknown command
}

// ready reports whether the cluster has members and settings.
func (s *State) ready() bool { return s.cluster != "" && s.settings != nil }

// Counts returns what it holds now.
func (s *State) Counts() Holds {
	c := Holds{
		NowMs: s.now, Players: s.players.len(), Idle: s.visitors.idle(),
		Waiting: s.waiting, Queues: len(s.queues), Tables: s.tables.len(), Rooms: len(s.rooms), Revoked: s.revoked.Len(),
		MaxTables: int(s.settings.GetMaxTables()),
		Matches:   s.matches.len(), MatchTickets: len(s.matchTickets), MaxMatches: int(s.settings.GetMaxMatches()),
	}
	for _, sh := range s.shards {
		c.Pending += sh.pendingLive()
	}
	return c
}

// View says which nodes are members and where the shards are.
func (s *State) View() *coordpb.View {
	v := &coordpb.View{
		Cluster: s.cluster, Members: s.members, Replacement: s.replacing.message(),
		Voters: s.votersNow(), Arranging: s.arranging, Hold: s.hold, MatchClocks: s.matchClocks, Votes: s.votes, Manual: s.manual,
	}
	for _, sh := range s.shards {
		if sh.state != coordpb.Shard_CLOSED {
			v.Shards = append(v.Shards, &coordpb.Shard{Id: uint32(sh.id), Replicas: sh.replicas, First: sh.firstReplicas(), Arranging: sh.arranging})
		}
	}
	return v
}

// shard returns the shard with this id, or nil.
func (s *State) shard(id game.GroupID) *shard {
	if id < 1 || int64(id) > int64(len(s.shards)) {
		return nil
	}
	return s.shards[id-1]
}

// Holds is what a state holds.
type Holds struct {
	NowMs   uint64 // log time
	Players int    // remembered
	Idle    int    // players among them without ticket or table
	Waiting int    // tickets in a queue
	Queues  int    // with a waiting ticket
	Pending int    // tables not confirmed by their shard yet
	Tables  int    // confirmed, not ended
	Rooms   int
	Revoked int // logins that were ended before their time

	MaxTables int // limit on Pending + Tables that the leader has replicated; 0 = none

	// Correspondence matches and their tickets count in none of the above.
	Matches, MatchTickets int
	MaxMatches            int // limit on Matches, like MaxTables
}
