package queueconfig

import (
	"cmp"
	"maps"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/records"
	"teahouse/node/table/policy"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Every table starts from a coordpb.RoomPlay: a queue's mode, a room's settings, a rematch or a backend's order. It holds the
// overrides, which the shard's leader applies to the game's declaration (node/table/policy).

// Declarations returns what the coordinator's replicas need to know about games, sorted by name.
func Declarations(games map[string]game.Traits) (all []*coordpb.Declaration) {
	for _, name := range slices.Sorted(maps.Keys(games)) {
		if p := games[name].Policy; p != nil {
			all = append(all, &coordpb.Declaration{
				Game: name, Title: p.Title, Help: p.Help, Teams: p.SeatTeams(),
				UntimedRooms: p.UntimedRooms, NoSpectators: p.NoSpectators, TakesData: p.TakesData,
			})
		}
	}
	return all
}

// NeedsPolicy reports whether a game would give wrong results, or reveal secrets, below level 11.
func NeedsPolicy(t game.Traits) bool {
	p := t.Policy
	if p == nil {
		return false
	}
	return len(p.Teams) > 0 || p.Increment != 0 || p.NoSpectators
}

// Declaration returns a game's declaration, or nil.
func (c *Config) Declaration(name string) *coordpb.Declaration {
	return records.Find(c.settings.GetGames(), func(d *coordpb.Declaration) bool { return d.GetGame() == name })
}

// Teams returns the team of each seat at a table of a game, or nil.
func Teams(d *coordpb.Declaration, seats uint32) []uint32 {
	if int(seats) > len(d.GetTeams()) { // also if the game has changed since the queue was configured
		return nil
	}
	return d.GetTeams()[:seats]
}

// Play returns what the tables of a queue's mode play, or nil.
func (c *Config) Play(key ModeKey) *coordpb.RoomPlay {
	q, m := c.Queue(key.Queue), c.Mode(key)
	if m == nil {
		return nil
	}
	return &coordpb.RoomPlay{
		Game: m.GetGame(), Rules: m.GetRules(), Seats: cmp.Or(m.GetSeats(), c.settings.GetSeats()), MinSeats: m.GetMinSeats(), Bots: !m.GetNoBots(),
		Timers: q.GetTimers(), Untimed: q.GetUntimed(), Conceal: q.Conceal, DesertedMs: q.GetDesertedMs(), Open: m.GetOpen(),
	}
}

// Complete fills in the settings of a room that is to wait in a queue, from what that queue offers now. It returns the settings of a
// private table unchanged.
func (c *Config) Complete(play *coordpb.RoomPlay) (*coordpb.RoomPlay, game.Code) {
	if play.GetQueue() == "" {
		return play, wirepb.Code_OK
	}
	key, code := c.Resolve(play, play.Stake, false)
	if code != wirepb.Code_OK {
		return nil, code
	}
	q, m := c.Queue(key.Queue), c.Mode(key.ModeKey)
	if q.GetAlone() {
		return nil, wirepb.Code_QUEUE_UNKNOWN
	}
	return &coordpb.RoomPlay{
		Queue: key.Queue, Mode: key.Mode, Stake: key.Stake, Hands: key.Hands, Bots: q.GetBotsAfterMs() > 0,
		Game: m.GetGame(), Rules: m.GetRules(), Seats: cmp.Or(m.GetSeats(), c.settings.GetSeats()), MinSeats: m.GetMinSeats(), Open: m.GetOpen(),
	}, wirepb.Code_OK
}

// Unwatched reports whether these settings, or their game, forbid spectators. See also policy.Private.
func (c *Config) Unwatched(play *coordpb.RoomPlay) bool {
	return play.GetUnwatched() || !play.GetTimers().Admits(!c.Declaration(play.GetGame()).GetNoSpectators())
}

// Show returns the settings of a room or challenge as its players see them.
func (c *Config) Show(play *coordpb.RoomPlay) *wirepb.RoomPlay {
	if complete, code := c.Complete(play); code == wirepb.Code_OK { // otherwise the start will report the code
		play = complete
	}
	declared, private := c.Declaration(play.GetGame()), play.GetQueue() == ""
	closed := c.Unwatched(play) || play.GetWatchS() == 0
	shown := &wirepb.RoomPlay{
		Game: play.GetGame(), Rules: play.GetRules(), Hands: play.GetHands(), Bots: play.GetBots(), Seats: play.GetSeats(), MinSeats: play.GetMinSeats(),
		Queue: play.GetQueue(), Mode: play.GetMode(), Stake: play.GetStake(), WatchS: play.GetWatchS(), Unwatched: private && closed,
		Title: declared.GetTitle(), Help: declared.GetHelp(), Teams: Teams(declared, play.GetSeats()), HasData: len(play.GetData()) > 0,
	}
	if mayBeUntimed := play.GetUntimed() || declared.GetUntimedRooms(); private && mayBeUntimed {
		shown.Untimed = new(play.GetUntimed())
	}
	if play.GetOpen() {
		shown.OpenSeats = new(true)
	}
	if t := play.GetTimers(); t != nil {
		shown.OpenSeats = cmp.Or(shown.OpenSeats, t.OpenSeats)
		shown.ReserveMs, shown.IncrementMs, shown.Correspondence = t.ReserveMs, t.IncrementMs, t.Correspondence
		if t.Correspondence {
			shown.TurnMs = new(policy.MatchTurn(t))
		} else if t.TurnMs != 0 || t.NoTurnLimit {
			shown.TurnMs = new(t.TurnMs)
		}
	}
	return shown
}
