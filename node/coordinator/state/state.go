package state

import (
	"fmt"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/capacity"
	"teahouse/node/coordinator/state/internal/challenges"
	"teahouse/node/coordinator/state/internal/env"
	"teahouse/node/coordinator/state/internal/matches"
	"teahouse/node/coordinator/state/internal/outbox"
	"teahouse/node/coordinator/state/internal/players"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/receipts"
	"teahouse/node/coordinator/state/internal/rooms"
	"teahouse/node/coordinator/state/internal/tables"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/node/coordinator/state/internal/topology"
	"teahouse/node/coordinator/state/internal/transfers"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/wire/wirepb"
)

// State is the replicated state. It is pure: it uses no clock and cannot read random bytes, and nothing depends on
// the iteration order of a map.
type State struct {
	now uint64  // log time in ms
	env env.Env // gives the components below access to the log time, the cluster level and the limits

	topology     *topology.Topology
	config       *queueconfig.Config
	players      *players.Registry
	live         *tickets.Book // live tickets; a paired one stays until its shard has answered
	matchTickets *tickets.Book // correspondence tickets; a paired one leaves at once, and returns if its shard refuses the match
	rooms        *rooms.List
	outboxes     *outbox.Set
	tables       *tables.Directory
	matches      *matches.Directory
	challenges   *challenges.Book
	receipts     receipts.Log
	transfers    transfers.Log
	capacity     capacity.Planner

	lastID       uint64               // last id of the sequence that tickets, challenges and stays share
	maintenance  *coordpb.Maintenance // planned or running maintenance, or nil; never modified
	matchesFound bool                 // a restored cluster has found all its saved correspondence matches and assigned them to their players
	carried      uint64               // number of the records that a restored cluster has got back
	nodesWanted  *coordpb.NodesWanted // nil = not decided yet; never modified
	spending     []*coordpb.Spending  // the games whose hands have spent from inventories, by name; replaced, never modified

	// These are in no snapshot, and decide nothing that is replicated.
	forfeitChanges uint64 // rises whenever Forfeits may list more seats of matches
	holdChanges    uint64 // rises whenever a live table may have let go of an inventory that a match waits for
	waits          waits
}

// New makes the state before the first entry.
func New() *State {
	s := &State{
		topology: topology.New(), live: tickets.NewBook(), matchTickets: tickets.NewBook(),
		matches: matches.NewDirectory(), challenges: challenges.NewBook(),
	}
	s.config = queueconfig.New(&s.env, s.topology.Playable)
	s.env = env.Env{Now: s.Now, Level: s.topology.Level, Settings: s.config.Settings}
	s.players, s.rooms, s.outboxes = players.NewRegistry(&s.env), rooms.NewList(&s.env), outbox.NewSet(&s.env)
	s.tables = tables.NewDirectory(s.config.Play, s.closing)
	s.capacity = capacity.Planner{Env: &s.env, Topology: s.topology, Outboxes: s.outboxes, Tables: s.tables, Matches: s.matches, Transfers: &s.transfers}
	return s
}

// Read decodes a log entry. If unknown is not empty, it names a part that this binary cannot read, and the entry must not be applied.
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

// expireEvery is how often expired revocations are dropped, in ms of log time.
const expireEvery = uint64(time.Hour / time.Millisecond)

// Apply runs one batch.
func (s *State) Apply(b *coordpb.Batch) *Effects {
	before := s.now
	s.now += uint64(b.GetAdvanceMs())
	if s.now/expireEvery != before/expireEvery {
		s.players.ExpireRevocations()
	}
	e := &Effects{Results: make([]Result, len(b.GetCommands()))}
	s.expireClaims(e)
	for i, c := range b.GetCommands() {
		s.command(c, &e.Results[i], e)
	}
	e.Viewed = s.topology.Commit()
	s.waits.note(e.waits, s.now)
	return e
}

// command applies one command, and writes its answer to r.
func (s *State) command(c *coordpb.Command, r *Result, e *Effects) {
	if ready := s.topology.Cluster() != "" && s.config.Settings() != nil; !ready && !initializes(c) {
		r.Code = wirepb.Code_UNAVAILABLE
		return
	}
	switch c := c.GetBody().(type) {
	// Logins.
	case *coordpb.Command_Guest:
		*r = s.login(s.players.NewGuest(c.Guest.GetName()), c.Guest.GetPlace(), 0)
	case *coordpb.Command_Resume:
		*r = s.resume(c.Resume, e)
	case *coordpb.Command_Rename:
		s.rename(c.Rename, e)
	case *coordpb.Command_Revoke:
		r.Code = s.revoke(c.Revoke, e)

	// Live tickets, rooms and tables.
	case *coordpb.Command_Join:
		*r = resultOf(s.join(c.Join))
	case *coordpb.Command_Cancel:
		*r = resultOf(s.cancel(c.Cancel, e))
	case *coordpb.Command_Binding:
		*r = s.binding(c.Binding)
	case *coordpb.Command_Presence:
		s.presence(c.Presence, e)
	case *coordpb.Command_Room:
		*r = resultOf(s.roomAct(c.Room, e))
	case *coordpb.Command_Match:
		r.Code = s.pair(c.Match.GetSeed(), e)
	case *coordpb.Command_Created:
		r.Code = s.answered(c.Created, e)
		s.noteHoldChange()
	case *coordpb.Command_Ended:
		s.ended(c.Ended, e)
		s.noteHoldChange()
	case *coordpb.Command_Spending:
		r.Code = s.noteSpending(c.Spending)

	// Backends.
	case *coordpb.Command_Place:
		*r = s.placeTogether(c.Place, e)
	case *coordpb.Command_Open:
		r.Code = s.order(c.Open, e)
	case *coordpb.Command_Unseat:
		*r = s.unseat(c.Unseat)

	// Correspondence play.
	case *coordpb.Command_MatchJoin:
		r.Ticket, r.Code = s.joinMatch(c.MatchJoin)
	case *coordpb.Command_MatchCancel:
		r.Code = s.cancelMatch(c.MatchCancel, e)
	case *coordpb.Command_MatchTickets:
		r.Code = s.pairMatches(c.MatchTickets, e)
	case *coordpb.Command_Challenge:
		*r = s.challengeAct(c.Challenge, e)
	case *coordpb.Command_ChallengeUpkeep:
		s.challengeUpkeep(c.ChallengeUpkeep, e)
	case *coordpb.Command_Block:
		s.block(c.Block, e)
	case *coordpb.Command_WithdrawChallenges:
		r.Ticket = uint64(s.withdrawChallenges(c.WithdrawChallenges, e)) // read through Result.Withdrawn
	case *coordpb.Command_Restore:
		r.Code = s.restoreMatch(c.Restore, e)
	case *coordpb.Command_Carry:
		r.Code = s.carry(c.Carry, e)
	case *coordpb.Command_Transfer:
		r.Code = s.transferStep(c.Transfer, e)
	case *coordpb.Command_MatchClocks:
		r.Code = s.topology.SetMatchClocks(c.MatchClocks)

	// The cluster.
	case *coordpb.Command_Birth:
		r.Code = s.bootstrap(c.Birth)
	case *coordpb.Command_TookOver:
		r.Code = s.adoptSettings(c.TookOver.GetSettings())
	case *coordpb.Command_Queues:
		r.Code = s.replaceQueues(c.Queues, e)
	case *coordpb.Command_Maintenance:
		r.Code = s.maintain(c.Maintenance, e)
	case *coordpb.Command_Level:
		r.Code = s.raise(c.Level)
	case *coordpb.Command_Replace:
		r.Code = s.topology.Register(c.Replace, s.config.Settings())
	case *coordpb.Command_Replaced:
		s.topology.Replaced(c.Replaced)
	case *coordpb.Command_Distrust:
		r.Code = s.topology.RevokeCertificate(c.Distrust)
	case *coordpb.Command_GatewayDrain:
		r.Code = s.topology.DrainGateway(c.GatewayDrain)
	case *coordpb.Command_Tend:
		r.Code = s.topology.Configure(c.Tend, s.config.Settings())
	case *coordpb.Command_Arrange:
		r.Code = s.arrange(c.Arrange, e)
	case *coordpb.Command_Arranged:
		if s.topology.Arranged(c.Arranged) {
			s.shardOpened()
		}
	case *coordpb.Command_Stalled:
		r.Code = s.setStalled(c.Stalled.GetShards(), e)
	case *coordpb.Command_Headroom:
		r.Code = s.setHeadroom(c.Headroom)
	case *coordpb.Command_NodesWanted:
		r.Code = s.setNodesWanted(c.NodesWanted)

	default: // unreachable: a replica halts at a command that Read does not know
		r.Code = wirepb.Code_UNKNOWN_METHOD
	}
}

// initializes reports whether a command is one of the two that give a new cluster its members and its settings.
func initializes(c *coordpb.Command) bool {
	switch c.GetBody().(type) {
	case *coordpb.Command_Birth, *coordpb.Command_TookOver:
		return true
	}
	return false
}

// nextID returns the id of a new ticket, challenge or stay.
func (s *State) nextID() uint64 {
	s.lastID = s.env.NextID(s.lastID)
	return s.lastID
}
