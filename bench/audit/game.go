package audit

import (
	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game/script"
	"teahouse/pkg/gomoku"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/wire/wirepb"
)

// played returns the table's Opened event as any seat received it, or nil if none did.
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
	if c.NewerTables > 0 { // run is repeating the audit of a later release's table without rules
		c.open = true
		return nil
	}
	before := beforeDeal(c.table)
	if hasSeatRecords(c.table) || before.GetDataWithheld() && len(before.GetScript()) == 0 {
		c.open, c.WithheldTables = true, 1
		return nil
	}
	switch name := o.GetGame(); name {
	case tablegame.Name, "":
		c.game, err = tablegame.New(tablegame.Config{Observe: c.known.Observe})
	case gomoku.Name:
		c.game, c.open = gomoku.New(), true
	default:
		c.open = true
		if description := before.GetScript(); len(description) > 0 {
			c.Scripted = true
			c.game, err = script.Decode(description)
		} else if c.table.Games != nil {
			c.game = c.table.Games(name)
		}
	}
	if err == nil && c.game != nil && before.GetGameVersion() > c.game.Version() {
		c.game, c.open, c.NewerTables = nil, true, 1
	}
	return err
}

// beforeDeal returns the table as one of its archives records it; nil if there is none.
func beforeDeal(t Table) *tablepb.Table {
	for _, h := range t.Hands {
		var a wirepb.HandArchive
		var before tablepb.Table
		if proto.Unmarshal(h.Archive, &a) == nil && proto.Unmarshal(a.GetSnapshot(), &before) == nil && len(before.GetSeats()) > 0 {
			return &before
		}
	}
	return nil
}
