package shard

import (
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/table"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

func TestConfigIsChecked(t *testing.T) {
	good := (&cluster{t: t, results: &fakeResults{}}).newShard(0, nil).cfg
	for name, spoil := range map[string]func(*Config){
		"group":    func(c *Config) { c.Group = game.Coordinator },
		"games":    func(c *Config) { c.Games = nil },
		"cluster":  func(c *Config) { c.Cluster = "" },
		"node":     func(c *Config) { c.Node = "" },
		"results":  func(c *Config) { c.Results = nil },
		"ended":    func(c *Config) { c.Ended = nil },
		"push":     func(c *Config) { c.Push = nil },
		"announce": func(c *Config) { c.Announce = nil },
		"pool":     func(c *Config) { c.Pool = nil },
		"duration": func(c *Config) { c.DetachAfter = -1 },
		"bound":    func(c *Config) { c.Mailbox = -1 },
	} {
		bad := good
		spoil(&bad)
		if _, err := New(bad); err == nil {
			t.Errorf("%s: accepted", name)
		}
	}
	if tm := good.timing(&linkpb.CreateTable{Queue: "bench"}); tm.GetIntermissionMs() != 0 || tm.GetAttachMs() != 10_000 || tm.GetClock().GetReserveMs() != 0 {
		t.Errorf("timing of bench: %v", tm)
	}
	usual, own := &linkpb.CreateTable{Queue: "standard"}, &linkpb.CreateTable{Queue: "standard", Conceal: new(false), DesertedMs: 7000}
	if !good.table(usual).Conceal || good.table(own).Conceal || good.table(own).Deserted != 7*time.Second {
		t.Errorf("a table has %+v, and one whose queue says otherwise %+v", good.table(usual), good.table(own))
	}
	tm := good.timing(&linkpb.CreateTable{Queue: "standard", Untimed: true})
	if tm.GetIntermissionMs() != 3000 || tm.GetRetentionMs() != 120_000 || tm.GetClock().GetReserveMs() != 20_000 || !tm.GetClock().GetUntimed() || tm.GetClock().GetStrength() != 3 {
		t.Errorf("timing of standard: %v", tm)
	}
}

func TestLagIsRoundedAndCapped(t *testing.T) {
	var cfg Config
	slow := &linkpb.Request{LagMs: 137}
	if cfg.lag(slow) != 120 {
		t.Errorf("lag %d", cfg.lag(slow))
	}
	slow.LagMs = 1 << 31
	if cfg.lag(slow) != table.MaxGrace {
		t.Errorf("lag %d", cfg.lag(slow))
	}
}

// A pool that refuses work delays bots and settlements but stops neither.
func TestFullPool(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var calls atomic.Int64
		c := newCluster(t, 1, nil)
		defer c.close()
		pool := poolFunc(func(f func()) error {
			if calls.Add(1)%3 != 0 {
				return errors.New("full")
			}
			return c.Go(f)
		})
		c.shards[0].cfg.Pool = pool // safe, because no replica leads yet
		c.lead(0)
		c.create(createTable(1, "bench", `{"limit_ms":60000}`, 2, 0, 0, 0, 0), false)
		time.Sleep(time.Minute)
		if n, _ := c.results.count(); n != 2 || c.endings(1) != 1 {
			t.Errorf("%d hands settled, %d endings, %d calls", n, c.endings(1), calls.Load())
		}
	})
}

type poolFunc func(func()) error

func (p poolFunc) Go(f func()) error { return p(f) }
