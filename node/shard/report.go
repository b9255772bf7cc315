package shard

import (
	"context"
	"strings"
	"unicode/utf8"

	"teahouse/pkg/base/panics"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// maxReport is the maximum length of a report, in characters.
const maxReport = 500

// handleReport stores a player's report about another. The seats of a hand never change, so it needs no log entry, and a leader that
// has been replaced may handle it too.
func (s *Shard) handleReport(req *linkpb.Request, reply func(*linkpb.Response)) error {
	var m wirepb.ReportRequest
	if err := decode(req, &m); err != nil {
		return err
	}
	text := strings.TrimSpace(m.GetText())
	if text == "" || utf8.RuneCountInString(text) > maxReport {
		return game.Errorf(wirepb.Code_BAD_REQUEST, "a report must be 1 to %d characters", maxReport)
	}
	id := game.TableID(req.GetTable())
	r := store.Report{
		Cluster: s.cfg.Cluster, Table: id, Hand: m.GetHand(), By: game.PlayerID(req.GetPlayer()), Text: text, At: s.cfg.Now(),
	}
	err := s.cfg.Pool.Go(func() {
		ctx, cancel := context.WithTimeout(context.Background(), s.cfg.JobTimeout)
		defer cancel()
		s.mu.Lock()
		t := s.state.Outline(id)
		if t != nil {
			r.Table, r.About = t.MatchID(), t.PlayerAt(m.GetHand(), m.GetSeat()) // a hand is stored under its match
		}
		s.mu.Unlock()
		if t == nil {
			replyIfError(game.Errorf(wirepb.Code_TABLE_GONE, "the table is over"), reply)
			return
		}
		if r.About == 0 || r.About == r.By {
			replyIfError(game.Errorf(wirepb.Code_BAD_REQUEST, "seat %d is not another human player, or the hand is too old", m.GetSeat()), reply)
			return
		}
		if err := panics.Try(func() error { return s.cfg.Reports.Report(ctx, r) }); err != nil {
			s.cfg.Logger.Error("cannot save a player's report", "table", id.String(), "about", r.About, "err", err)
			reply(&linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: "the report could not be stored"})
			return
		}
		reply(&linkpb.Response{})
	})
	if err != nil {
		return game.Errorf(wirepb.Code_BUSY, "too many requests in progress: retry shortly")
	}
	return nil
}
