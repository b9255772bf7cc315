package shard

import (
	"time"

	"teahouse/pkg/game"
)

// Meter measures the node's load, as node/load/measure does.
type Meter interface {
	Applied(shard game.GroupID, took time.Duration)
	Committed(shard game.GroupID, commands, limit int, took time.Duration)
	Played(id game.TableID, took time.Duration, move bool)
	Unattended(id game.TableID)
	Relayed(id game.TableID, took time.Duration)
}

// played tells the meter of the leader's work for a table since began.
func (s *Shard) played(id game.TableID, began time.Time, move bool) {
	if s.cfg.Meter != nil {
		s.cfg.Meter.Played(id, s.cfg.Now().Sub(began), move)
	}
}

// MatchMemory returns the part of Config.MaxMatchBytes that the correspondence matches take on this replica.
func (s *Shard) MatchMemory() float64 {
	return float64(s.matchBytes.Load()) / float64(s.cfg.MaxMatchBytes)
}
