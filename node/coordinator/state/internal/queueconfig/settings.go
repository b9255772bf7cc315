package queueconfig

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/rooms"
	"teahouse/node/coordinator/state/internal/topology"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

// Settings are what a leader writes into the log for all replicas, see coordinator.Config.
type Settings struct {
	Queues              []Queue
	Limits              Limits
	LedShards, Replicas int
}

// Limits caps the size of the state. Zero fields take the default.
type Limits struct {
	Tickets int // tickets waiting in all queues together; default 20,000
	// Queues limits the kinds of tables (queue, mode, stake, hands) that tickets wait for; default
	// 1024. What the queues offer must fit in it, so that players cannot use it up.
	Queues       int
	Idle         int           // idle players kept (no ticket, table, room, match or challenge), separately for newcomers and others; default 100,000
	Pending      int           // unconfirmed tables of one shard; default 256
	Tables       int           // tables in the cluster; default 100,000
	Rooms        int           // rooms in the cluster; default 10,000
	OriginIdle   int           // like Idle, per IP address; default 10,000
	OriginBusy   int           // players of one address with a ticket, a table or a room; default 2000
	Remember     time.Duration // idle players are forgotten this long after their last login; default 30 days
	Absence      time.Duration // a ticket expires when its player is offline for this long; default 10 s
	PassOver     time.Duration // a shard that refused a table gets none for this long; default 5 s
	Stuck        time.Duration // a shard with an unconfirmed table older than this gets none; default 1 s
	SlackPercent int           // allowed load of a shard above the mean; default 10, which keeps a node within 25 % plus one table

	// Correspondence matches count against none of the above. Tickets limits their waiting tickets separately.
	Matches       int // matches in the cluster; default 200,000
	ShardMatches  int // matches on one shard; default 100,000
	OriginMatches int // seats and tickets that the players of one address have asked for; default 2000
}

const (
	DefaultSeats = 4 // seats of a table whose mode does not give a number
	MaxSeats     = 8 // seat limit below level 10; from then on it is game.MaxSeats
)

// Message returns the settings in the format of a level.
func (c Settings) Message(level uint32) *coordpb.Settings {
	s := &coordpb.Settings{
		Seats:        DefaultSeats,
		MaxTickets:   uint32(c.Limits.Tickets),
		MaxQueues:    uint32(c.Limits.Queues),
		MaxIdle:      uint32(c.Limits.Idle),
		MaxPending:   uint32(c.Limits.Pending),
		PassOverMs:   uint32(c.Limits.PassOver.Milliseconds()),
		StuckMs:      uint32(c.Limits.Stuck.Milliseconds()),
		SlackPercent: uint32(c.Limits.SlackPercent),
	}
	if versions.Presence.At(level) {
		s.MaxTables, s.MaxOriginIdle = uint32(c.Limits.Tables), uint32(c.Limits.OriginIdle)
		s.MaxOriginBusy, s.MaxAbsenceS = uint32(c.Limits.OriginBusy), uint32(c.Limits.Remember.Seconds())
	}
	if versions.Scaling.At(level) {
		s.LedShards, s.Replicas = uint32(c.LedShards), uint32(c.Replicas)
	}
	if versions.Rooms.At(level) {
		s.MaxRooms = uint32(c.Limits.Rooms)
	}
	if versions.Policies.At(level) {
		s.MaxMatches, s.MaxShardMatches, s.MaxOriginMatches = uint32(c.Limits.Matches), uint32(c.Limits.ShardMatches), uint32(c.Limits.OriginMatches)
	}
	s.Queues = QueueMessages(c.Queues, level)
	return s
}

// Validate says what is wrong with the settings.
func (c Settings) Validate() error {
	for _, f := range []struct {
		name          string
		value, lo, hi int
	}{
		{"LedShards", c.LedShards, 1, topology.MaxLed},
		{"Replicas", c.Replicas, 1, topology.MaxReplicas},
		{"Limits.Tickets", c.Limits.Tickets, DefaultSeats, 1 << 20},
		{"Limits.Queues", c.Limits.Queues, 1, 1 << 16},
		{"Limits.Idle", c.Limits.Idle, 1, 1 << 24},
		{"Limits.Pending", c.Limits.Pending, 1, 1 << 16},
		{"Limits.SlackPercent", c.Limits.SlackPercent, 0, 1000},
		{"Limits.Tables", c.Limits.Tables, 1, 1 << 24},
		{"Limits.OriginIdle", c.Limits.OriginIdle, 1, 1 << 24},
		{"Limits.Rooms", c.Limits.Rooms, 1, rooms.Codes / 10},
		{"Limits.OriginBusy", c.Limits.OriginBusy, 1, 1 << 24},
		{"Limits.Matches", c.Limits.Matches, 1, 1 << 24},
		{"Limits.ShardMatches", c.Limits.ShardMatches, 1, 1 << 24},
		{"Limits.OriginMatches", c.Limits.OriginMatches, 1, 1 << 24},
	} {
		if f.value < f.lo || f.value > f.hi {
			return fmt.Errorf("coordinator: Config.%s is %d, want %d to %d", f.name, f.value, f.lo, f.hi)
		}
	}
	if c.Limits.Remember < time.Second || c.Limits.Remember.Seconds() > math.MaxUint32 || c.Limits.Absence < 0 {
		return errors.New("coordinator: Limits.Remember or Limits.Absence")
	}
	kinds := 0
	for _, q := range c.Queues {
		if err := q.validate(); err != nil {
			return err
		}
		kinds += len(q.Modes) * len(q.Stakes) * len(q.Hands)
	}
	switch {
	case !validSettings(c.Message(versions.Policies.Level())):
		return errors.New("coordinator: Config.Queues: too many, or a name is used twice")
	case kinds > c.Limits.Queues:
		// Otherwise some players could use the limit up, and others would be refused.
		return fmt.Errorf("coordinator: Config.Queues offer %d kinds of tables, Limits.Queues is %d", kinds, c.Limits.Queues)
	}
	return nil
}

// validSettings reports whether the state machine can work with the settings.
func validSettings(s *coordpb.Settings) bool {
	if s == nil || s.GetSeats() < 1 || s.GetSeats() > MaxSeats || len(s.GetQueues()) > maxQueues {
		return false
	}
	for _, d := range s.GetGames() {
		if slices.ContainsFunc(d.GetTeams(), func(team uint32) bool { return team < 1 || team > game.MaxSeats }) {
			return false
		}
	}
	names := make(map[string]bool)
	for _, q := range s.GetQueues() {
		if q.GetName() == "" || len(q.GetModes()) == 0 || names[q.GetName()] {
			return false
		}
		names[q.GetName()] = true
		mostHands := uint32(maxHands)
		if slices.ContainsFunc(q.GetModes(), OpenEnded) {
			mostHands = game.MaxRoundHands
		}
		if !validChoices(q.GetStakes(), MaxStake) || !validChoices(q.GetHands(), mostHands) {
			return false
		}
		for _, m := range q.GetModes() {
			if m.GetSeats() > game.MaxSeats || m.GetMinSeats() > m.GetSeats() {
				return false
			}
		}
	}
	return true
}

// WithDefaults fills in what is not set.
func (c Settings) WithDefaults() Settings {
	c.Queues = slices.Clone(c.Queues)
	if c.Queues == nil {
		c.Queues = DefaultQueues()
	}
	for i := range c.Queues {
		c.Queues[i] = c.Queues[i].complete()
	}
	l := &c.Limits
	for field, value := range map[*int]int{
		&c.LedShards: 2, &c.Replicas: 3, &l.Tickets: 20_000, &l.Queues: 1024, &l.Idle: 100_000, &l.Pending: 256, &l.SlackPercent: 10,
		&l.Tables: 100_000, &l.Rooms: 10_000, &l.OriginIdle: 10_000, &l.OriginBusy: 2000,
		&l.Matches: 200_000, &l.ShardMatches: 100_000, &l.OriginMatches: 2000,
	} {
		*field = cmp.Or(*field, value)
	}
	l.PassOver, l.Stuck = cmp.Or(l.PassOver, 5*time.Second), cmp.Or(l.Stuck, time.Second)
	l.Remember, l.Absence = cmp.Or(l.Remember, 30*24*time.Hour), cmp.Or(l.Absence, 10*time.Second)
	return c
}
