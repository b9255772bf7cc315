// Package queueconfig parses and validates queues and limits, and owns those that are in force. It answers what a queue offers,
// and knows nothing of the tickets that wait in it.
package queueconfig

import (
	"cmp"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/ledger"
	"teahouse/node/coordinator/match"
	"teahouse/node/coordinator/state/internal/env"
	"teahouse/node/coordinator/state/internal/records"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// Private is the queue name of the tables that rooms, challenges and backends start. No configured queue has it.
const Private = ledger.Private

// The rating window of a queue that configures none.
const defaultWindow, defaultWiden, defaultMaxWindow = 200, 50, 2000

// ModeKey names a mode of a queue.
type ModeKey struct{ Queue, Mode string }

// Key is what tickets must have in common to be paired.
type Key struct {
	ModeKey
	Stake, Hands uint32
}

// Compare orders keys.
func (k Key) Compare(o Key) int {
	return cmp.Or(cmp.Compare(k.Queue, o.Queue), cmp.Compare(k.Mode, o.Mode), cmp.Compare(k.Stake, o.Stake), cmp.Compare(k.Hands, o.Hands))
}

// KeyOf returns the key of a room's or backend's settings. The mode of a private table is its game.
func KeyOf(play *coordpb.RoomPlay) Key {
	if play.GetQueue() == "" {
		return PrivateKey(play)
	}
	return Key{ModeKey{play.Queue, play.Mode}, play.Stake, play.Hands}
}

// PrivateKey returns the key of a private table with these settings, whatever queue they come from.
func PrivateKey(play *coordpb.RoomPlay) Key {
	return Key{ModeKey{Private, play.GetGame()}, 1, play.GetHands()}
}

// Config holds the queues and limits that are in force.
type Config struct {
	env      *env.Env
	playable func(game string) bool

	// The settings are nil until the first leader sets them, and always valid afterwards. They are replaced and never modified,
	// because snapshots share them.
	settings *coordpb.Settings
}

// New returns a Config without settings. playable reports whether every member knows a game.
func New(e *env.Env, playable func(game string) bool) *Config {
	return &Config{env: e, playable: playable}
}

// Settings returns the settings in force. The caller must not change them.
func (c *Config) Settings() *coordpb.Settings { return c.settings }

// Adopt puts the settings of a new leader or a snapshot into force, if they are valid. From level 3 on the queues belong to the
// cluster, so those in force stay.
func (c *Config) Adopt(settings *coordpb.Settings) (valid bool) {
	if !validSettings(settings) {
		return false
	}
	next := proto.CloneOf(settings)
	if own := c.settings.GetQueues(); c.env.Allows(versions.Presence) && HaveChoices(own) {
		next.Queues = own
	}
	c.settings = next
	return true
}

// ReplaceQueues puts an operator's queues into force, if they are valid.
func (c *Config) ReplaceQueues(m *coordpb.Queues) (valid bool) {
	next := proto.CloneOf(c.settings)
	next.Queues = proto.CloneOf(m).GetQueues()
	if !c.env.Allows(versions.Presence) || len(next.Queues) == 0 || !validSettings(next) {
		return false
	}
	c.settings = next
	return true
}

// HaveChoices reports whether queues say what players may choose, as they do from level 2 on.
func HaveChoices(queues []*coordpb.Queue) bool {
	return len(queues) > 0 && len(queues[0].GetStakes()) > 0
}

// Queue returns the named queue, or nil.
func (c *Config) Queue(name string) *coordpb.Queue {
	return records.Find(c.settings.GetQueues(), func(q *coordpb.Queue) bool { return q.GetName() == name })
}

// Mode returns a queue's mode, or nil.
func (c *Config) Mode(key ModeKey) *coordpb.Mode { return findMode(c.Queue(key.Queue), key.Mode) }

func findMode(q *coordpb.Queue, name string) *coordpb.Mode {
	return records.Find(q.GetModes(), func(m *coordpb.Mode) bool { return m.GetName() == name })
}

// ModeOfGame returns the first mode of a queue that plays a game, or else the game's name, as at a private table.
func (c *Config) ModeOfGame(queue, name string) ModeKey {
	for _, m := range c.Queue(queue).GetModes() {
		if m.GetGame() == name {
			return ModeKey{queue, m.GetName()}
		}
	}
	return ModeKey{queue, name}
}

// Request is a message that names a queue and a player's choices, of which zero values mean the defaults.
type Request interface {
	GetQueue() string
	GetMode() string
	GetHands() uint32
}

// Resolve fills in the defaults of a live or correspondence queue, or says why it does not offer what is requested.
func (c *Config) Resolve(r Request, stake uint32, correspondence bool) (Key, game.Code) {
	q := c.Queue(r.GetQueue())
	if q == nil || q.GetTimers().GetCorrespondence() != correspondence {
		return Key{}, wirepb.Code_QUEUE_UNKNOWN
	}
	m := findMode(q, cmp.Or(r.GetMode(), q.GetModes()[0].GetName()))
	k := Key{
		ModeKey: ModeKey{q.GetName(), m.GetName()},
		Stake:   cmp.Or(stake, first(q.GetStakes()), 1),
		Hands:   cmp.Or(r.GetHands(), m.GetHands(), first(q.GetHands()), q.GetDefaultHands()),
	}
	switch {
	case m == nil || !c.playable(m.GetGame()):
		return k, wirepb.Code_QUEUE_UNKNOWN
	case len(q.GetStakes()) > 0 && !slices.Contains(q.GetStakes(), k.Stake):
		return k, wirepb.Code_STAKE_UNKNOWN
	case len(q.GetHands()) > 0 && !OffersHands(q, m, k.Hands):
		return k, wirepb.Code_HANDS_UNKNOWN
	case k.Stake > MaxStake || k.Hands > max(q.GetMaxHands(), m.GetHands()):
		return k, wirepb.Code_BAD_REQUEST
	}
	return k, wirepb.Code_OK
}

// first returns the first number of a list, or 0.
func first(list []uint32) uint32 {
	if len(list) == 0 {
		return 0
	}
	return list[0]
}

// Offers reports whether a ticket may still wait for this key after the queues have changed.
func (c *Config) Offers(k Key, correspondence bool) bool {
	if k.Queue == Private {
		return true
	}
	q, m := c.Queue(k.Queue), c.Mode(k.ModeKey)
	return m != nil && q.GetTimers().GetCorrespondence() == correspondence && slices.Contains(q.GetStakes(), k.Stake) && OffersHands(q, m, k.Hands)
}

// ExcludesBot reports whether a player with this name is a bot account that a queue does not admit. A queue that seats each player
// alone admits all.
func (c *Config) ExcludesBot(queue, name string) bool {
	if !strings.HasPrefix(name, store.BotName) || !c.env.Allows(versions.Rooms) {
		return false
	}
	q := c.Queue(queue)
	return !q.GetOpenToBots() && !q.GetAlone()
}

// ForPractice reports whether a queue is solo, untimed or private. A player that finishes such a round still counts as a newcomer.
func (c *Config) ForPractice(queue string) bool {
	q := c.Queue(queue)
	return q.GetAlone() || q.GetUntimed() || queue == Private
}

// LowestFloor returns the points that the lowest stake of a mode needs; 0 = none.
func (c *Config) LowestFloor(key ModeKey) uint64 {
	q := c.Queue(key.Queue)
	if len(q.GetStakes()) == 0 {
		return 0
	}
	return uint64(findMode(q, key.Mode).GetFloor()) * uint64(slices.Min(q.GetStakes()))
}

// CheckPoints refuses a stake that a player's points do not cover, and returns the points that it needs. If the database was down,
// points is nil and only the lowest stake is allowed.
func (c *Config) CheckPoints(key Key, points *int64) (floor uint64, code game.Code) {
	lowest := c.LowestFloor(key.ModeKey)
	if lowest == 0 {
		return 0, wirepb.Code_OK
	}
	floor = uint64(c.Mode(key.ModeKey).GetFloor()) * uint64(key.Stake)
	switch {
	case points == nil && floor > lowest:
		return floor, wirepb.Code_UNAVAILABLE
	case points != nil && *points < int64(floor):
		return floor, wirepb.Code_POINTS_LOW
	}
	return floor, wirepb.Code_OK
}

// DefaultRating stands for a rating that is unknown because the database was down. It is a newcomer's, and all builds must agree on it.
func (c *Config) DefaultRating() int64 {
	if !c.env.Allows(versions.Rooms) { // below that level, every ticket has this rating
		return 1500
	}
	return 1000
}

// reserveMs is the longest that a live ticket waits as the company of an older one.
const reserveMs = 30_000

// Matcher returns the matcher's settings for a mode. Those of a mode that is no longer offered pair no ticket.
func (c *Config) Matcher(key ModeKey) match.Settings {
	q, m := c.Queue(key.Queue), c.Mode(key)
	if m == nil {
		return match.Settings{}
	}
	settings := match.Settings{
		Seats:  int(cmp.Or(m.GetSeats(), c.settings.GetSeats())),
		Window: q.GetWindow(), WidenPerSecond: q.GetWidenPerSecond(), MaxWindow: q.GetMaxWindow(),
		BotsAfterMs: q.GetBotsAfterMs(), Alone: q.GetAlone(),
		MinSeats: int(m.GetMinSeats()), StartAfterMs: StartAfter(q, m),
	}
	widens := settings.WidenPerSecond != 0 && settings.MaxWindow != 0
	if settings.Window == 0 && !widens && !q.GetZeroWindow() && c.env.Allows(versions.Policies) { // the configuration omits the window
		settings.MaxWindow, settings.WidenPerSecond = cmp.Or(settings.MaxWindow, defaultMaxWindow), cmp.Or(settings.WidenPerSecond, defaultWiden)
		settings.Window = min(defaultWindow, settings.MaxWindow)
	}
	if c.env.Allows(versions.Reservations) && !q.GetTimers().GetCorrespondence() {
		settings.ReserveMs = reserveMs
	}
	for seat, team := range Teams(c.Declaration(m.GetGame()), uint32(settings.Seats)) {
		settings.Teams[seat] = uint8(team)
	}
	return settings
}
