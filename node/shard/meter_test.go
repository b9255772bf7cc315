package shard

import (
	"math"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/load/measure"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// The price of a table is learned from its moves, so one at which mostly bots play must not seem quiet.
func TestBotsMovesAreMeasured(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		meter := measure.New(measure.Config{
			CPU:    func() (used, waited time.Duration, cores float64) { return 0, 0, 1 },
			Paused: func(time.Duration) time.Duration { return 0 },
		})
		go meter.Run(t.Context())
		measured := make(chan float64)
		over := make(chan struct{})
		go func() {
			var moves float64
			for last := meter.Report(); ; {
				select {
				case <-time.After(measure.Period / 2):
				case <-over:
					measured <- moves
					return
				}
				if u := meter.Report(); u != last {
					last = u
					for _, use := range u.Resources[0].Tables {
						moves += float64(use.Moves)
					}
				}
			}
		}()

		c := newCluster(t, 3, func(cfg *Config) { cfg.Meter = meter })
		defer c.close()
		c.lead(0)
		c.create(createTable(1, "slow", `{"hold_ms":700,"limit_ms":5000}`, 2, 11, 0, 0, 0), false)
		own := len(playAll(c, 1, 11)[0].acked)
		time.Sleep(2 * measure.Period)
		close(over)
		if moves := int(math.Round(<-measured)); own == 0 || moves < 2*own {
			t.Errorf("%d moves are measured, and the player beside three bots has made %d", moves, own)
		}
	})
}

// unattendedTables notes which tables are reported as unattended.
type unattendedTables struct {
	Meter
	tables sync.Map
}

func (d *unattendedTables) Unattended(id game.TableID) { d.tables.Store(id, true) }

func TestTableIsMeasuredAsUnattendedOnlyWithoutItsPlayers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		meter := &unattendedTables{Meter: measure.New(measure.Config{CPU: func() (used, waited time.Duration, cores float64) { return 0, 0, 1 }})}
		c := newCluster(t, 3, func(cfg *Config) { cfg.Meter = meter })
		defer c.close()
		c.lead(0)
		played, left := createTable(1, "slow", `{"hold_ms":700,"limit_ms":5000}`, 2, 11, 0, 0, 0), createTable(2, "slow", `{"hold_ms":700,"limit_ms":5000}`, 2, 12, 0, 0, 0)
		c.create(played, false)
		c.create(left, false)
		playAll(c, 1, 11)
		time.Sleep(10 * time.Minute)
		for table, want := range map[*linkpb.CreateTable]bool{played: false, left: true} {
			if _, got := meter.tables.Load(game.TableID(table.GetTable())); got != want {
				t.Errorf("table %d: unattended is %t", table.GetTable(), got)
			}
		}
	})
}
