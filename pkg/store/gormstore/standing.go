package gormstore

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"gorm.io/gorm"

	"teahouse/pkg/game/rating"
	"teahouse/pkg/store"
)

// allModes is the mode key of the rating that covers all rounds. Other standings are per mode.
const allModes = ""

// skill is a player's rating in a mode.
type skill struct {
	Player    int64  `gorm:"primaryKey;autoIncrement:false"`
	Mode      string `gorm:"primaryKey"`
	Mu        float64
	Sigma     float64
	Rounds    uint64
	ReachedMs int64 // when the displayed rating last changed
}

// gain is a player's score in a mode on one day; day 0 = all time.
type gain struct {
	Player    int64  `gorm:"primaryKey;autoIncrement:false"`
	Day       int32  `gorm:"primaryKey;autoIncrement:false"`
	Mode      string `gorm:"primaryKey"`
	Score     int64
	ReachedMs int64 // when it last changed; 0 = it never did
}

// changedPlayer marks a player whose leaderboard entries are stale. Settlement is the last hand that changed them, or is 0 or
// negative after another change, such as a ban.
type changedPlayer struct {
	Player     int64 `gorm:"primaryKey;autoIncrement:false"`
	Settlement int64
}

// dayOf numbers days from 1970 on.
func dayOf(t time.Time) int32 { return int32(t.Unix() / (24 * 60 * 60)) }

// addGains adds hands to the daily and all-time scores. The caller holds the locks of the players' rows.
func (s *ResultStore) addGains(tx *gorm.DB, hands []*unsettled, ids []int64) error {
	type key struct {
		player int64
		day    int32
		mode   string
	}
	days, modes := []int32{0}, []string(nil)
	for _, h := range hands {
		days = append(days, dayOf(store.DayClock(h.Finished, s.cfg.TimeZone)))
		modes = append(modes, h.pool())
	}
	var old []gain
	if err := tx.Where("player IN ? AND day IN ? AND mode IN ?", ids, distinct(days), distinct(modes)).Find(&old).Error; err != nil {
		return err
	}
	before := make(map[key]gain, len(old))
	for _, g := range old {
		before[key{g.Player, g.Day, g.Mode}] = g
	}
	after := make(map[key]gain)
	for i, h := range hands {
		for seat, id := range h.Players {
			if id == 0 {
				continue
			}
			for _, day := range []int32{0, days[i+1]} {
				k := key{int64(id), day, h.pool()}
				g, met := after[k]
				if !met {
					g = before[k]
					g.Player, g.Day, g.Mode = k.player, k.day, k.mode
				}
				if g.Score += h.Scores[seat]; h.Scores[seat] != 0 {
					g.ReachedMs = h.Finished.UnixMilli()
				}
				after[k] = g
			}
		}
	}
	return upsert(tx, sorted(after, func(a, b gain) int {
		return cmp.Or(cmp.Compare(a.Player, b.Player), cmp.Compare(a.Day, b.Day), cmp.Compare(a.Mode, b.Mode))
	}))
}

// merits returns the values by which the seats of a rated round are ranked; higher is better.
func merits(r store.HandResult) []int64 {
	places := r.Places
	if r.SidePlaces != nil {
		places = r.SidePlaces
	}
	if places == nil {
		return r.Totals
	}
	all := make([]int64, len(places))
	for seat, place := range places {
		all[seat] = -int64(place)
	}
	return all
}

// ratingsAfter returns the seats' new ratings. Quitters and their defeated sides are rated in separate calculations, so that their
// penalty raises no other seat's rating beyond an ordinary win.
func ratingsAfter(r store.HandResult, before []rating.Rating) []rating.Rating {
	after := rating.TeamRound(before, merits(r), r.Teams)
	for _, seat := range r.Defeated {
		after[seat] = rating.Last(before, r.Teams, seat)
	}
	for _, seat := range slices.Concat(r.Resigned, r.Forfeited) {
		after[seat] = rating.Quit(before, r.Teams, seat)
	}
	return after
}

// pool returns the key of the rating and the gains that a hand counts for, besides allModes. The column's name is mode.
func (h *unsettled) pool() string { return cmp.Or(h.Pool, h.Mode) }

// rate updates the players' ratings for the rounds that these hands complete. The caller holds the locks of their rows.
func rate(tx *gorm.DB, hands []*unsettled) error {
	type key struct {
		player int64
		mode   string
	}
	var players []int64
	modes := []string{allModes}
	for _, h := range hands {
		if len(h.Totals) == 0 {
			continue
		}
		modes = append(modes, h.pool())
		for _, id := range h.Players {
			if id != 0 {
				players = append(players, int64(id))
			}
		}
	}
	if len(players) == 0 {
		return nil
	}
	var old []skill
	if err := tx.Where("player IN ? AND mode IN ?", distinct(players), distinct(modes)).Find(&old).Error; err != nil {
		return err
	}
	known := make(map[key]skill, len(old))
	for _, s := range old {
		known[key{s.Player, s.Mode}] = s
	}
	rated := make(map[key]skill)
	for _, h := range hands {
		if len(h.Totals) == 0 {
			continue
		}
		h.ratings = make([]*store.RatingChange, len(h.Players))
		for _, mode := range distinct([]string{allModes, h.pool()}) {
			before := make([]rating.Rating, len(h.Players))
			for seat, id := range h.Players {
				before[seat] = rating.Bot(h.Bots)
				if id != 0 {
					before[seat] = known[key{int64(id), mode}].rating()
				}
			}
			after := ratingsAfter(h.HandResult, before)
			for seat, id := range h.Players {
				if id == 0 {
					continue
				}
				if mode == h.pool() {
					h.ratings[seat] = &store.RatingChange{Before: before[seat].Shown(), After: after[seat].Shown()}
				}
				k := key{int64(id), mode}
				s := known[k]
				if s.Rounds == 0 || after[seat].Shown() != before[seat].Shown() {
					s.ReachedMs = h.Finished.UnixMilli()
				}
				s = skill{k.player, mode, after[seat].Mu, after[seat].Sigma, s.Rounds + 1, s.ReachedMs}
				known[k], rated[k] = s, s
			}
		}
	}
	return upsert(tx, sorted(rated, func(a, b skill) int {
		return cmp.Or(cmp.Compare(a.Player, b.Player), cmp.Compare(a.Mode, b.Mode))
	}))
}

// distinct returns each value once, ascending.
func distinct[T cmp.Ordered](values []T) []T {
	return slices.Compact(slices.Sorted(slices.Values(values)))
}

// sorted returns the values of m in a fixed order, so that all transactions lock rows in that order.
func sorted[K comparable, V any](m map[K]V, compare func(a, b V) int) []V {
	return slices.SortedFunc(maps.Values(m), compare)
}

// rating returns the stored rating, or a newcomer's if no round has been rated.
func (s skill) rating() rating.Rating {
	if s.Rounds == 0 {
		return rating.Newcomer()
	}
	return rating.Rating{Mu: s.Mu, Sigma: s.Sigma}
}

// markChanged queues players for a leaderboard update. settlements has the last hand that changed each; 0 = none.
func markChanged(tx *gorm.DB, ids []int64, settlements map[int64]int64) error {
	rows := make([]changedPlayer, len(ids))
	for i, id := range ids {
		rows[i] = changedPlayer{id, settlements[id]}
	}
	return upsert(tx, rows)
}
