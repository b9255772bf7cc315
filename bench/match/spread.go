package match

import (
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"text/tabwriter"
	"time"

	"teahouse/node/match"
)

// SpreadConfig describes the simulated arrivals. Zero fields mean their defaults.
type SpreadConfig struct {
	Arrivals []float64     // players per second, one result row each; default 0.2, 1, 5 and 25
	Lasts    time.Duration // simulated duration; default an hour
	Spread   float64       // standard deviation of the ratings, around 1000; default 300
	Parties  float64       // share of tickets with two players; 0 = none
	Settings match.Settings
	Seed     uint64
}

// SpreadRow is the result for one arrival rate. Waits are in milliseconds. A spread is the difference between the highest and the
// lowest rating at a table.
type SpreadRow struct {
	Arrivals               float64
	Tables                 int
	WaitMedian, Wait95     uint64
	PartyMedian            uint64  // median wait of parties
	SpreadMedian, Spread95 int64   // rating spreads of tables with two or more tickets
	Bots                   float64 // fraction of seats filled by bots
	Waiting                int     // tickets still queued at the end; the wait figures include them
}

// Spread simulates matchmaking at several arrival rates, and measures the waits and the rating spreads.
func Spread(cfg SpreadConfig) []SpreadRow {
	if cfg.Arrivals == nil {
		cfg.Arrivals = []float64{0.2, 1, 5, 25}
	}
	if cfg.Lasts == 0 {
		cfg.Lasts = time.Hour
	}
	if cfg.Spread == 0 {
		cfg.Spread = 300
	}
	if cfg.Settings.Seats == 0 { // the settings of the queue for human players
		cfg.Settings = match.Settings{Seats: 4, Window: 200, WidenPerSecond: 50, MaxWindow: 2000, BotsAfterMs: 10_000}
	}
	var rows []SpreadRow
	for _, rate := range cfg.Arrivals {
		rows = append(rows, cfg.run(rate))
	}
	return rows
}

// tick is the interval between two runs of the matcher, in ms.
const tick = 100

func (cfg SpreadConfig) run(rate float64) SpreadRow {
	random := rand.New(rand.NewPCG(cfg.Seed, 1))
	row := SpreadRow{Arrivals: rate}
	var waiting []match.Ticket
	var waits, parties []uint64
	waited := func(t match.Ticket, until uint64) {
		waits = append(waits, until-t.JoinedMs)
		if t.People > 1 {
			parties = append(parties, until-t.JoinedMs)
		}
	}
	end := uint64(cfg.Lasts.Milliseconds())
	var spreads []int64
	var id uint64
	seats := 0
	next := 0.0 // arrival time of the next ticket, in ms
	for now := uint64(0); now < end; now += tick {
		for ; next <= float64(now); next += random.ExpFloat64() * 1000 / rate {
			id++
			t := match.Ticket{ID: id, Rating: int64(1000 + cfg.Spread*random.NormFloat64()), JoinedMs: now, People: 1}
			if random.Float64() < cfg.Parties {
				t.People = 2
				next += random.ExpFloat64() * 1000 / rate
			}
			waiting = append(waiting, t)
		}
		seated := map[uint64]bool{}
		for _, table := range match.Run(waiting, now, cfg.Settings).Tables {
			row.Tables++
			row.Bots += float64(table.Bots)
			seats += cfg.Settings.Seats
			var ratings []int64
			for _, n := range table.Tickets {
				t := waiting[slices.IndexFunc(waiting, func(t match.Ticket) bool { return t.ID == n })]
				seated[n] = true
				waited(t, now)
				ratings = append(ratings, t.Rating)
			}
			if len(ratings) > 1 {
				spreads = append(spreads, slices.Max(ratings)-slices.Min(ratings))
			}
		}
		waiting = slices.DeleteFunc(waiting, func(t match.Ticket) bool { return seated[t.ID] })
	}
	for _, t := range waiting {
		waited(t, end)
	}
	row.WaitMedian, row.Wait95 = at(waits, 50), at(waits, 95)
	row.PartyMedian = at(parties, 50)
	row.SpreadMedian, row.Spread95 = at(spreads, 50), at(spreads, 95)
	row.Bots /= float64(max(1, seats))
	row.Waiting = len(waiting)
	return row
}

// at sorts all and returns a percentile, or 0 if all is empty.
func at[T uint64 | int64](all []T, percent int) T {
	if len(all) == 0 {
		return 0
	}
	slices.Sort(all)
	return all[min(len(all)-1, len(all)*percent/100)]
}

// PrintSpread writes the rows as a table.
func PrintSpread(w io.Writer, rows []SpreadRow) error {
	out := tabwriter.NewWriter(w, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintln(out, "players/s\ttables\twait p50\tp95\tparties p50\trating spread p50\tp95\tbots\tstill waiting\t")
	seconds := func(ms uint64) string { return fmt.Sprintf("%.1f s", float64(ms)/1000) }
	for _, r := range rows {
		fmt.Fprintf(out, "%g\t%d\t%s\t%s\t%s\t%d\t%d\t%.0f %%\t%d\t\n", r.Arrivals, r.Tables, seconds(r.WaitMedian), seconds(r.Wait95), seconds(r.PartyMedian),
			r.SpreadMedian, r.Spread95, 100*r.Bots, r.Waiting)
	}
	return out.Flush()
}
