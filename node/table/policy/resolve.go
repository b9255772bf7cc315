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

// Resolve turns t, which holds the node's defaults, into the policy of a new table. The game's declaration replaces the
// defaults, and the overrides in spec replace both. The result has only fields that the cluster level knows.
func Resolve(t *tablepb.Timing, g Game, spec *linkpb.CreateTable, level uint32) {
	over, c := cmp.Or(spec.Timers, &linkpb.Timers{}), t.Clock
	t.AutoMs, t.WatchS = *cmp.Or(over.AutoMs, &t.AutoMs), spec.GetWatchS()
	declared := cmp.Or(g.Policy, &game.Policy{})
	t.Budgeted, t.Checked = true, g.Guarded
	t.Unwatched = spec.GetUnwatched() || !over.Admits(!declared.NoSpectators) || Private(spec)
	c.Untimed, c.Unrated, c.TurnMs, c.AutoAfter = spec.GetUntimed(), spec.GetUnrated(), over.TurnMs, over.AutoAfter
	c.ReserveMs = *cmp.Or(over.ReserveMs, optionalMS(g.Reserve), &c.ReserveMs)
	c.Declared, c.HiddenClocks, c.NoTurnLimit = true, declared.HiddenClocks, over.NoTurnLimit
	c.IncrementMs = *cmp.Or(over.IncrementMs, new(ms(declared.Increment)))
	absence := declared.Absence
	if rated := !c.Unrated && !c.Untimed; rated && declared.RatedWaits {
		absence = game.AbsenceWait
	}
	c.NoAuto = waits(g, absence, over, c.IncrementMs)
	if over.Correspondence {
		correspond(t, over)
	}
	c.Late = late(c, g)
	c.Strength = uint32(botStrength(declared.BotStrengths, game.Strength(c.Strength)))
	c.TimeCredit = !over.Correspondence && !over.NoTimeCredit

	r := rounds(g, declared, spec)
	r.UnratedBots, r.RatingPool = len(declared.BotStrengths) == 0, spec.GetRatingPool()
	r.Inventories = inventoryTerms(declared.Inventory, spec)
	r.Endings, r.TracksPresence, r.FairResults, r.JudgesQuitters, r.Leavers = true, true, true, true, true // tables of earlier releases lack these
	r.TellsUnwatched = versions.PrivateTables.At(level)
	r.OwnPlay = versions.OwnPlay.At(level)
	r.TrueResults = versions.TrueResults.At(level)
	r.PrivateReplays = versions.PrivateReplays.At(level) && !declared.OpenReplays
	r.Shares = versions.Shares.At(level)
	if r.Inventories != nil {
		r.Inventories.Current = versions.CurrentInventories.At(level)
	}
	t.Rounds = r
}

// botStrength returns the declared strength that is nearest to the node's, or the weaker of two. Without any, it returns the node's.
func botStrength(declared []game.Strength, node game.Strength) game.Strength {
	if len(declared) == 0 {
		return node
	}
	distance := func(s game.Strength) game.Strength { return max(s, node) - min(s, node) }
	return slices.MinFunc(declared, func(a, b game.Strength) int { return cmp.Or(cmp.Compare(distance(a), distance(b)), cmp.Compare(a, b)) })
}

// rounds returns the policy's rules for the round's length, open seats, draw offers and aborts.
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
