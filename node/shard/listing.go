package shard

import (
	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// moment returns the present in match time and on the wall clock. The caller holds Shard.mu.
func (l *leadership) moment() table.Moment {
	return table.Moment{LogMS: l.now() - l.matchesBehind(), Wall: l.Now()}
}

// handleReadMatches describes a player's correspondence matches without a log entry. It runs on the loop, which knows the
// current log time, and after the commands that arrived before it.
func (s *Shard) handleReadMatches(req *linkpb.Request, reply func(*linkpb.Response)) error {
	var m linkpb.ReadMatches
	if err := decode(req, &m); err != nil {
		return err
	}
	answer := func(r *table.Reply) { reply(response(r)) }
	return refused(s.put(item{answer: answer, after: func(l *leadership) {
		out := new(linkpb.ReadMatchesReply)
		if m.GetAudience() && len(m.GetTables()) == 1 { // the error is ignored: the listing below shows whether the player has a seat
			out.Audience, _ = s.audience(game.TableID(m.GetTables()[0]), game.PlayerID(m.GetPlayer()), anyEpoch, 0)
		}
		s.mu.Lock()
		for _, id := range m.GetTables() {
			if t := s.state.Outline(game.TableID(id)); t != nil {
				if listed := t.Listing(game.PlayerID(m.GetPlayer()), l.moment()); listed != nil {
					out.Matches = append(out.Matches, listed)
				}
			}
		}
		s.mu.Unlock()
		payload, err := proto.Marshal(out)
		if err != nil {
			answer(internalError("the matches cannot be encoded"))
			return
		}
		answer(&table.Reply{Payload: payload})
	}}))
}

// announceTurns notifies the players of the turns and draw offers that began after a change and are still open.
// The caller holds Shard.mu.
func (l *leadership) announceTurns(t *table.Table, after uint64) {
	var told [game.MaxSeats]bool
	for _, turn := range t.UnsavedTurns(after, l.moment()) {
		switch m := t.Listing(turn.Player, l.moment()); {
		case turn.OfferedBy != 0 && m.GetDrawOffered():
			news := &wirepb.MatchNews{Id: m.GetId(), Body: &wirepb.MatchNews_DrawOffered{DrawOffered: true}}
			l.s.cfg.Tell(turn.Player, &wirepb.Notice{Body: &wirepb.Notice_MatchNews{MatchNews: news}})
		case turn.OfferedBy == 0 && m.GetYourTurn() && !told[turn.Seat]:
			told[turn.Seat] = true
			l.s.cfg.Notify(turn.Player, &wirepb.MatchChanged{
				Kind: wirepb.MatchChanged_YOUR_TURN, Id: m.GetId(), Table: m.GetTable(), DeadlineUnixMs: m.GetDeadlineUnixMs(),
			})
		}
	}
}

// announceResult notifies the players of a finished match.
func (l *leadership) announceResult(r *store.MatchResult) {
	for _, player := range r.Players {
		if player != 0 {
			l.s.cfg.Notify(player, &wirepb.MatchChanged{Kind: wirepb.MatchChanged_FINISHED, Id: uint64(r.Match)})
		}
	}
}
