package policy

import (
	"cmp"
	"slices"
	"time"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

// narrowSeats is the most seats that a table can have below cluster level versions.OpenGames.
const narrowSeats = 8

// DefaultCloseAfter is how long an open table stays without any player, unless it has a time of its own.
const DefaultCloseAfter = 2 * time.Minute

// Game holds the properties of a game that a policy depends on. The zero value stands for a game that the node lacks.
type Game struct {
	game.Traits
	Seats      int  // seats at the game's largest table
	ChessClock bool // it declares a reserve and an increment, but no limit per prompt
	Scripted   bool
	Guarded    bool // a third party's Go game
}

// Needs returns the feature with the highest level among those that a new table uses, and describes it.
func Needs(spec *linkpb.CreateTable, g Game) (f versions.Feature, what string) {
	t, seats := cmp.Or(spec.Timers, &linkpb.Timers{}), spec.GetSeats()
	teamOrData := func(s *linkpb.Seat) bool { return s.GetTeam() != 0 || len(s.GetData()) > 0 }
	rated := func(s *linkpb.Seat) bool { return s.GetRating() != 0 }
	switch {
	case spec.RatingPool != "":
		return versions.Liveness, "a mode with its own rating"
	case t.NoTimeCredit:
		return versions.Liveness, "a table without time credit"
	case spec.Open != nil, t.OpenSeats != nil, t.CloseAfterMs != 0:
		return versions.OpenTables, "an open table"
	case t.Aborts != nil, NeedsRounds(g.Policy):
		return versions.Rounds, "this game, or a setting for aborts"
	case t.Correspondence:
		return versions.Matches, "a correspondence match"
	case t.IncrementMs != nil, t.NoTurnLimit, t.Auto, t.Spectators != nil:
		return versions.Policies, "an increment, a chess clock, or an override of auto-play or spectators"
	case len(spec.Data) > 0, spec.Key != "", slices.ContainsFunc(seats, teamOrData):
		return versions.Policies, "a table with teams, setup data or a backend's key"
	case spec.Timers != nil:
		return versions.OpenGames, "a table with its own times"
	case g.Scripted, g.Scoring.Wire() != "", g.MinSeats != g.Seats, max(g.Seats, len(seats)) > narrowSeats:
		return versions.OpenGames, "this game"
	case spec.Conceal != nil, spec.DesertedMs != 0:
		return versions.QueueTiming, "per-queue timing"
	case spec.WatchS != 0, spec.Unwatched, slices.ContainsFunc(seats, rated):
		return versions.Spectators, "restricting spectators or showing ratings"
	case spec.Unrated:
		return versions.Rooms, "an unrated table"
	case spec.Untimed:
		return versions.Clocks, "an untimed table"
	}
	return versions.FirstLevel, "a table"
}

// Resolve turns t, which holds the node's defaults, into the policy of a new table. The game's declaration replaces the
// defaults, and the overrides in spec replace both. The result has only fields that the cluster level knows.
func Resolve(t *tablepb.Timing, g Game, spec *linkpb.CreateTable, level uint32) {
	over, c := cmp.Or(spec.Timers, &linkpb.Timers{}), t.Clock
	t.AutoMs, t.WatchS, t.Unwatched = *cmp.Or(over.AutoMs, &t.AutoMs), spec.GetWatchS(), spec.GetUnwatched()
	t.Budgeted = versions.Budgets.At(level)
	t.Checked = g.Guarded && versions.OpenGames.At(level)
	c.Untimed, c.Unrated, c.TurnMs, c.NoAuto, c.AutoAfter = spec.GetUntimed(), spec.GetUnrated(), over.TurnMs, over.NoAuto, over.AutoAfter
	c.ReserveMs = *cmp.Or(over.ReserveMs, optionalMS(g.Reserve), &c.ReserveMs)
	if !versions.Desertion.At(level) {
		t.DesertedMs = 0
	}
	if !versions.Clocks.At(level) {
		t.Clock = nil
	}
	if !versions.Policies.At(level) {
		return
	}
	declared := cmp.Or(g.Policy, &game.Policy{})
	t.Unwatched = t.Unwatched || !over.Admits(!declared.NoSpectators) || Private(spec)
	c.Declared, c.HiddenClocks, c.NoTurnLimit = true, declared.HiddenClocks, over.NoTurnLimit
	c.IncrementMs = *cmp.Or(over.IncrementMs, new(ms(declared.Increment)))
	absence := declared.Absence
	if rated := !c.Unrated && !c.Untimed; rated && declared.RatedWaits && versions.Returns.At(level) {
		absence = game.AbsenceWait
	}
	c.NoAuto = waits(g, absence, over, c.IncrementMs)
	if over.Correspondence {
		correspond(t, over)
	}
	if versions.LateRules.At(level) {
		c.Late = late(c, g)
	}
	if versions.Rounds.At(level) {
		t.Rounds = rounds(g, declared, spec)
		t.Rounds.Endings = versions.Endings.At(level)
		t.Rounds.TracksPresence = versions.Returns.At(level)
	}
	if versions.FairResults.At(level) {
		t.Rounds.FairResults, t.Rounds.UnratedBots = true, len(declared.BotStrengths) == 0
		c.Strength = uint32(botStrength(declared.BotStrengths, game.Strength(c.Strength)))
	}
	if versions.Liveness.At(level) {
		t.Rounds.JudgesQuitters, t.Rounds.RatingPool = true, spec.GetRatingPool()
		t.Rounds.Inventories = inventoryTerms(declared.Inventory, spec)
		c.TimeCredit = !over.Correspondence && !over.NoTimeCredit
	}
	if versions.PrivateTables.At(level) {
		t.Rounds.TellsUnwatched = true
	}
	if versions.Leavers.At(level) {
		t.Rounds.Leavers = true
	}
	if versions.OwnPlay.At(level) {
		t.Rounds.OwnPlay = true
	}
	if versions.CurrentInventories.At(level) && t.Rounds.Inventories != nil {
		t.Rounds.Inventories.Current = true
	}
	if versions.PrivateReplays.At(level) {
		t.Rounds.PrivateReplays = !declared.OpenReplays
	}
	if versions.Shares.At(level) {
		t.Rounds.Shares = true
	}
}

// botStrength returns the declared strength that is nearest to the node's, or the weaker of two. Without any, it returns the node's.
func botStrength(declared []game.Strength, node game.Strength) game.Strength {
	if len(declared) == 0 {
		return node
	}
	distance := func(s game.Strength) game.Strength { return max(s, node) - min(s, node) }
	return slices.MinFunc(declared, func(a, b game.Strength) int { return cmp.Or(cmp.Compare(distance(a), distance(b)), cmp.Compare(a, b)) })
}

// rounds returns the part of a policy that versions.Rounds adds.
func rounds(g Game, declared *game.Policy, spec *linkpb.CreateTable) *tablepb.Rounds {
	r := &tablepb.Rounds{OpenEnded: declared.EndsRound, DrawOffers: declared.DrawOffers}
	if open := spec.GetOpen(); open != nil {
		r.OpenEnded = true
		r.Open = &linkpb.OpenSeats{
			Chairs: open.Chairs, MinSeats: max(open.MinSeats, uint32(g.MinSeats), 1), CloseAfterMs: cmp.Or(open.CloseAfterMs, ms(DefaultCloseAfter)),
		}
		if !g.NoBots {
			r.Open.Bots = open.Bots
		}
		return r
	}
	allowed := spec.GetKey() == "" // at a backend's table (one with a key), aborts are off by default
	if over := spec.GetTimers(); over != nil && over.Aborts != nil {
		allowed = *over.Aborts
	}
	r.Aborts = allowed && declared.PerfectInformation && spec.GetStake() <= 1
	return r
}

// waits reports whether a table leaves an absent player's seat alone until its deadline.
func waits(g Game, declared game.Absence, over *linkpb.Timers, increment uint32) bool {
	asked := over.Auto || over.AutoAfter != 0
	switch {
	case over.NoAuto:
		return true
	case asked && !g.NoBots: // the overrides ask for auto-play; in a game without bots it would forfeit before the deadline
		return false
	case declared != "":
		return declared == game.AbsenceWait
	}
	return g.NoBots || increment > 0
}

// correspond adapts a policy to a correspondence match. The times of the game and the node are meant for live play, so only the overrides
// count, and the first deal waits for no player.
func correspond(t *tablepb.Timing, over *linkpb.Timers) {
	t.AttachMs, t.NonceMs, t.DesertedMs = 0, 0, 0
	c := t.Clock
	c.Correspondence, c.NoAuto, c.AutoAfter = true, true, 0
	c.TurnMs = cmp.Or(over.TurnMs, ms(game.DefaultCorrespondenceTurn))
	c.ReserveMs, c.IncrementMs = over.GetReserveMs(), over.GetIncrementMs()
	c.NoTurnLimit = over.NoTurnLimit && c.ReserveMs > 0
}

// MatchTurn returns the time for a turn of a correspondence match, as players see it; 0 = only the reserve runs.
func MatchTurn(over *linkpb.Timers) uint32 {
	if over.GetNoTurnLimit() {
		return 0
	}
	return cmp.Or(over.GetTurnMs(), ms(game.DefaultCorrespondenceTurn))
}

// late decides what a missed deadline does. The game's own timeout rule always applies. Without one, a bot moves for the player, but
// only under a plain turn limit: on a chess clock or in a correspondence match, that would let a player win without moving.
func late(c *tablepb.Clock, g Game) tablepb.Clock_Late {
	plainTurns := c.TurnMs != 0 && min(c.ReserveMs, c.IncrementMs) == 0 // overrides have replaced the game's chess clock
	chessClock := c.NoTurnLimit || g.ChessClock && !plainTurns
	switch {
	case !g.NoTimeout:
		return tablepb.Clock_LATE_TIMEOUT
	case c.Correspondence:
		return tablepb.Clock_LATE_RESIGN
	case !chessClock:
		return tablepb.Clock_LATE_TIMEOUT
	case g.JSON || g.Forfeits:
		return tablepb.Clock_LATE_FORFEIT
	}
	return tablepb.Clock_LATE_RESIGN // the game cannot end a hand against a seat
}
