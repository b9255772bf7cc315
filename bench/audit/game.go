package audit

import (
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/gomoku"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/wire/wirepb"
)

// played is what a table was opened with, according to its seats; nil if they were told
// nothing.
func played(t Table) *wirepb.Opened {
	for _, s := range t.Seats {
		if payload, ok := s.Stream.at(1); ok {
			var m wirepb.TableEvent
			if proto.Unmarshal(payload, &m) == nil && m.GetOpened() != nil {
				return m.GetOpened()
			}
		}
		for _, snap := range s.Stream.snapshots {
			var m wirepb.TableView
			if proto.Unmarshal(snap.payload, &m) == nil && m.GetOpened() != nil {
				return m.GetOpened()
			}
		}
	}
	return nil
}

// choose picks the rules to replay with.
func (c *checker) choose(o *wirepb.Opened) (err error) {
	c.zeroSum = o.GetScoring() == ""
	switch name := o.GetGame(); name {
	case tablegame.Name, "":
		c.game, err = tablegame.New(tablegame.Config{Observe: c.known.Observe})
	case gomoku.Name:
		c.game, c.open = gomoku.New(), true
	default:
		if c.open = true; c.table.Games != nil {
			c.game = c.table.Games(name)
		}
	}
	return err
}
