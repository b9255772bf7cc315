package state

import (
	"cmp"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/versions"
)

// Every table starts from a coordpb.RoomPlay: a queue's mode, a room's settings, a rematch or a backend's order. It holds the
// overrides, which the shard's leader applies to the game's declaration (node/internal/policy).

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

// declaration finds a game's declaration, or returns nil.
func declaration(s *coordpb.Settings, name string) *coordpb.Declaration {
	for _, d := range s.GetGames() {
		if d.GetGame() == name {
			return d
		}
	}
	return nil
}

// queuePlay returns what the tables of a queue's mode play.
func (s *State) queuePlay(key modeKey) *coordpb.RoomPlay {
	q := s.queueSettings(key.name)
	m := mode(q, key.mode)
	if m == nil {
		return nil
	}
	return &coordpb.RoomPlay{
		Game: m.GetGame(), Rules: m.GetRules(), Seats: cmp.Or(m.GetSeats(), s.settings.GetSeats()), MinSeats: m.GetMinSeats(), Bots: !m.GetNoBots(),
		Timers: q.GetTimers(), Untimed: q.GetUntimed(), Conceal: q.Conceal, DesertedMs: q.GetDesertedMs(), Open: m.GetOpen(),
	}
}

// describe returns the creation of the table that tickets have got, without its place in an outbox.
func (s *State) describe(id game.TableID, tickets []*ticket, bots int, seed []byte) *linkpb.CreateTable {
	key, own := tickets[0].key, tickets[0].play
	play, random := own, derive(seed, "seats", id)
	if play == nil {
		play = s.queuePlay(key.modeKey)
	}
	played, order := cmp.Or(mode(s.queueSettings(key.name), key.mode), &coordpb.Mode{Game: play.GetGame()}), play.GetOrder()
	seats := s.seats(tickets, bots, declaration(s.settings, play.GetGame()), random)
	rated := own == nil || order.GetRated()
	var open *linkpb.OpenSeats
	if play.GetOpen() {
		open, seats = s.openTerms(key, play), s.beginStays(seats)
	}
	return &linkpb.CreateTable{
		Table: uint64(id), Secret: derive(seed, "secret", id), Queue: key.name, Hands: key.hands, Stake: key.stake,
		Game: play.GetGame(), GameVersion: s.gameVersion(played), Rules: play.GetRules(),
		Seats: seats, Dealer: firstDealer(tickets[0], seats, random[0]), Open: open, Unrated: !rated || open != nil,
		Timers: play.GetTimers(), Untimed: play.GetUntimed(), Conceal: play.Conceal, DesertedMs: play.GetDesertedMs(),
		WatchS: play.GetWatchS(), Unwatched: play.GetUnwatched(), Data: play.GetData(), Key: order.GetKeyText(),
	}
}

// again returns the settings of a rematch: those of the table's queue, without a stake. It returns nil if the table was not the
// player's last, or is no longer offered.
func (s *State) again(p *player, table game.TableID) *coordpb.RoomPlay {
	play := s.queuePlay(p.played.modeKey)
	if table == 0 || p.played.table != table || play == nil || s.queueSettings(p.played.name).GetAlone() {
		return nil
	}
	play.Hands = p.played.hands
	if !s.allows(versions.Policies) {
		play.Untimed, play.Conceal, play.DesertedMs = false, nil, 0
	}
	return play
}

// inherit returns a room's new settings with those of the old ones that a host cannot set, such as a rematch has from its queue.
func inherit(next, old *coordpb.RoomPlay) *coordpb.RoomPlay {
	if next.GetQueue() != "" || next.GetGame() != old.GetGame() {
		return next
	}
	next = proto.CloneOf(next)
	next.Conceal, next.DesertedMs = old.Conceal, old.DesertedMs
	if t := old.GetTimers(); t != nil {
		next.Timers = cmp.Or(next.Timers, &linkpb.Timers{})
		if !next.Timers.Correspondence { // which has no auto-play
			next.Timers.NoAuto, next.Timers.Auto, next.Timers.AutoAfter, next.Timers.AutoMs = t.NoAuto, t.Auto, t.AutoAfter, t.AutoMs
		}
		if next.Open {
			next.Timers.CloseAfterMs = t.CloseAfterMs
		}
		if old.WatchS == 0 && next.WatchS == 0 { // with a delay, the host decides about spectators
			next.Timers.Spectators = t.Spectators
		}
	}
	return next
}

// closed reports whether the tables with these settings admit no spectators.
func (s *State) closed(play *coordpb.RoomPlay) bool {
	return play.GetUnwatched() || !play.GetTimers().Admits(!declaration(s.settings, play.GetGame()).GetNoSpectators())
}

// teamsAt returns the team of each seat at a table of a game, or nil.
func teamsAt(d *coordpb.Declaration, seats uint32) []uint32 {
	if int(seats) > len(d.GetTeams()) { // also if the game has changed since the queue was configured
		return nil
	}
	return d.GetTeams()[:seats]
}

// NeedsPolicy reports whether a game would give wrong results, or reveal secrets, below LevelPolicy.
func NeedsPolicy(t game.Traits) bool {
	p := t.Policy
	return p != nil && (len(p.Teams) > 0 || p.Increment != 0 || p.NoSpectators)
}
