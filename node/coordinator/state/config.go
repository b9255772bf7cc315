package state

import (
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// The configuration of queues, under its released names. The package internal/queueconfig describes the fields.
type (
	// Settings are what a leader writes into the log for all replicas, see coordinator.Config.
	Settings = queueconfig.Settings
	// Limits limit the size of the state. Zero fields take the default.
	Limits = queueconfig.Limits
	// Queue configures a queue.
	Queue = queueconfig.Queue
	// Mode is one way to play in a queue.
	Mode = queueconfig.Mode
	// Timers are a queue's overrides for its tables.
	Timers = queueconfig.Timers
)

const (
	MaxQueueFile = queueconfig.MaxQueueFile // bytes of a queues.json
	MaxQueueName = queueconfig.MaxQueueName // bytes of a queue's or a mode's name
	MaxHands     = queueconfig.MaxHands     // hands of a round, unless its table is open or its rules end it
	MaxSeats     = queueconfig.MaxSeats     // seats of a table below LevelWide; from then on the limit is game.MaxSeats
)

// DefaultQueues returns the live queues of a cluster that configures none.
func DefaultQueues() []Queue { return queueconfig.DefaultQueues() }

// WithCorrespondence adds the default queue for correspondence matches, unless its name is taken.
func WithCorrespondence(queues []Queue) []Queue { return queueconfig.WithCorrespondence(queues) }

// WithGames adds games to the default queues.
func WithGames(queues []Queue, games []game.Game) []Queue {
	return queueconfig.WithGames(queues, games)
}

// ReadQueues reads a queues.json. complete fills in what a mode's game says: the whole rules and the seats.
func ReadQueues(file []byte, complete func(*Mode) error) ([]Queue, error) {
	return queueconfig.ReadQueues(file, complete)
}

// QueuesFile writes queues as a queues.json.
func QueuesFile(queues []*coordpb.Queue) ([]byte, error) { return queueconfig.QueuesFile(queues) }

// QueueMessages returns the queues that are offered at a level, in its format.
func QueueMessages(queues []Queue, level uint32) []*coordpb.Queue {
	return queueconfig.QueueMessages(queues, level)
}

// Declarations returns what the coordinator's replicas need to know about games, sorted by name.
func Declarations(games map[string]game.Traits) []*coordpb.Declaration {
	return queueconfig.Declarations(games)
}

// adoptSettings applies a new leader's settings.
func (s *State) adoptSettings(settings *coordpb.Settings) game.Code {
	if !s.config.Adopt(settings) {
		return wirepb.Code_BAD_REQUEST
	}
	s.players.Evict()
	return wirepb.Code_OK
}

// replaceQueues puts other queues into force. Tickets for what is no longer offered end, and tables continue.
func (s *State) replaceQueues(m *coordpb.Queues, e *Effects) game.Code {
	if !s.config.ReplaceQueues(m) {
		return wirepb.Code_BAD_REQUEST
	}
	for _, t := range s.live.ByQueue() {
		if s.config.Offers(t.Key, false) {
			s.endIfUnsupported(t, e)
		} else {
			s.endTicket(t, 0, wirepb.Code_QUEUE_CLOSED, e)
		}
	}
	s.tables.QueuesChanged()
	for _, t := range s.matchTickets.OldestFirst(func(t *tickets.Ticket) bool { return !s.config.Offers(t.Key, true) }) {
		s.endMatchTicket(t, 0, wirepb.Code_QUEUE_CLOSED, e)
	}
	s.players.Evict()
	return wirepb.Code_OK
}

// MaxTesters limits the players that may play during a maintenance.
const MaxTesters = 1000

// maintain plans a maintenance, begins it or ends it. Once it has begun, only testers get tables. Rounds are played to their end, and
// open tables close after their current hand. A leader's command begins it, and no clock, so that all replicas agree.
func (s *State) maintain(m *coordpb.Maintenance, e *Effects) game.Code {
	if !s.env.Allows(versions.Rooms) || len(m.GetTesters()) > MaxTesters {
		return wirepb.Code_UNAVAILABLE
	}
	s.maintenance = m
	s.forfeitChanges++
	if m.GetFromUnixMs() == 0 {
		s.maintenance = nil
	}
	for _, t := range s.live.ByQueue() {
		if !s.admits(t.Players...) {
			s.endTicket(t, 0, wirepb.Code_MAINTENANCE, e)
		}
	}
	s.players.Evict()
	return wirepb.Code_OK
}

// admits reports whether maintenance lets all these players get a table.
func (s *State) admits(ids ...game.PlayerID) bool {
	noTester := func(id game.PlayerID) bool { return !slices.Contains(s.maintenance.GetTesters(), uint64(id)) }
	return !s.maintenance.GetBegun() || !slices.ContainsFunc(ids, noTester)
}

// Maintenance says what is planned, and how many players still wait or play.
func (s *State) Maintenance() *linkpb.MaintainReply {
	m := s.maintenance
	out := &linkpb.MaintainReply{FromUnixMs: m.GetFromUnixMs(), Begun: m.GetBegun(), Testers: m.GetTesters(), Waiting: uint32(s.live.Waiting())}
	for _, n := range s.tables.Seated() {
		out.Playing += uint32(n)
	}
	return out
}
