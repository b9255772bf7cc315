package audit

import (
	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game/script"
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
		c.open = true
		if description := scripted(c.table); description != nil {
			c.Scripted = true
			c.game, err = script.Decode(description)
		} else if c.table.Games != nil {
			c.game = c.table.Games(name)
		}
	}
	return err
}

// scripted returns the description of a scripted game, which its archives carry; nil for other games.
func scripted(t Table) []byte {
	for _, h := range t.Hands {
		var a wirepb.HandArchive
		var before tablepb.Table
		if proto.Unmarshal(h.Archive, &a) == nil && proto.Unmarshal(a.GetSnapshot(), &before) == nil && len(before.GetScript()) > 0 {
			return before.GetScript()
		}
	}
	return nil
}
