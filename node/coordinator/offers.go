package coordinator

import (
	"slices"
	"time"

	"teahouse/node/coordinator/state"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// offerLasts is how long a login repeats a rematch offer. The web client withdraws its request after that time.
const offerLasts = time.Minute

// recentOffers holds the rematch offers of the last one or two offerLasts by table, for players that were disconnected when one was
// made. They stay out of the log, as declines do, and a new leader starts without them.
type recentOffers struct {
	newer, older map[game.TableID][]recentOffer
	since        time.Time // when newer was started
}

type recentOffer struct {
	state.Offer
	expires time.Time
}

func (r *recentOffers) put(o state.Offer, now time.Time) {
	if r.newer == nil || now.Sub(r.since) >= offerLasts {
		r.older, r.newer, r.since = r.newer, make(map[game.TableID][]recentOffer), now
	}
	table := game.TableID(o.News.Table)
	r.newer[table] = append(r.newer[table], recentOffer{o, now.Add(offerLasts)})
}

// drop forgets a table's offers. One player's decline ends the rematch for all.
func (r *recentOffers) drop(table game.TableID) {
	delete(r.newer, table)
	delete(r.older, table)
}

// openOffers returns the rematch offers that still wait for a player's answer.
func (c *Coordinator) openOffers(id game.PlayerID) (open []*wirepb.RematchOffered) {
	c.mu.Lock()
	defer c.mu.Unlock()
	table := c.state.UnansweredRematch(id)
	for _, o := range slices.Concat(c.offers.older[table], c.offers.newer[table]) {
		if slices.Contains(o.To, id) && c.cfg.Now().Before(o.expires) && c.state.Awaits(o.Offer) {
			open = append(open, o.News)
		}
	}
	return open
}
