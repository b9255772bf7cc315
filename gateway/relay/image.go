package relay

import (
	"teahouse/gateway/session/imagepb"
	"teahouse/pkg/cluster/kept"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// Image serializes the session for a hot restart.
func (s *Session) Image() *imagepb.Signals {
	m := &imagepb.Signals{Table: uint64(s.table), Number: s.number, Grants: s.grants, Marks: s.marks.messages()}
	for _, k := range s.own.After(kept.Mark{}) {
		m.Kept = append(m.Kept, &linkpb.Signal{Series: k.Series, Number: k.Number, Value: k.Value, Audience: uint32(k.Audience)})
	}
	return m
}

// Adopt reverses Image. The session's next attach brings it up to date.
func Adopt(m *imagepb.Signals) *Session {
	s := &Session{hand: hand{table: game.TableID(m.Table), grants: m.Grants}, number: m.Number}
	for seat, mark := range m.Marks[:min(len(m.Marks), len(s.marks))] {
		s.marks[seat] = kept.Mark{Series: mark.Series, Number: mark.Number}
	}
	for _, k := range m.Kept {
		s.own.Add(kept.Signal{Mark: markOf(k), Value: k.Value, Audience: game.Audience(k.Audience)})
	}
	return s
}
