package matches

import (
	"context"
	"errors"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// finishedPerPage is the page size of match.list when it lists finished matches.
const finishedPerPage = 20

// listFinished returns a page of a player's finished matches. before is the last match of the previous page.
func (s *Service) listFinished(ctx context.Context, player game.PlayerID, before game.TableID) (*wirepb.MatchListReply, error) {
	results, err := s.cfg.Store.PastMatches(ctx, player, before, finishedPerPage)
	if err != nil {
		return nil, err
	}
	matches, err := summariesOf(results, player)
	s.markUnread(ctx, player, matches)
	return &wirepb.MatchListReply{Matches: matches}, err
}

func summariesOf(results []store.MatchResult, player game.PlayerID) (matches []*wirepb.Match, err error) {
	for _, r := range results {
		m, err := summaryOf(r, player)
		if err != nil {
			return nil, err
		}
		matches = append(matches, m)
	}
	return matches, nil
}

// summaryOf returns a result as one of its players sees it in a list.
func summaryOf(r store.MatchResult, player game.PlayerID) (*wirepb.Match, error) {
	m := new(wirepb.Match)
	err := proto.Unmarshal(r.Summary, m)
	m.Seat = uint32(slices.Index(r.Players, player))
	return m, err
}

// Result answers match.result.
func (s *Service) Result(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	var want wirepb.MatchResultRequest
	s.calls.Answer(req, &want, reply, func(ctx context.Context) (proto.Message, error) {
		player, id := game.PlayerID(req.GetPlayer()), game.TableID(want.GetId())
		r, err := s.cfg.Store.PastMatch(ctx, player, id)
		if errors.Is(err, store.ErrNotFound) {
			return nil, s.explainMissing(ctx, id)
		}
		if err != nil {
			return nil, err
		}
		m, err := summaryOf(r, player)
		if err != nil {
			return nil, err
		}
		view, err := viewOf(r, m)
		view.Seat = m.Seat
		return &wirepb.MatchResultReply{View: view, Match: m}, err
	})
}

// explainMissing returns the refusal for a match of which the player has no result.
func (s *Service) explainMissing(ctx context.Context, match game.TableID) error {
	r, err := s.cfg.History.Lost(ctx, match)
	if err == nil {
		return game.Errorf(wirepb.Code_TABLE_GONE, "%s", r.Loss())
	}
	if !errors.Is(err, store.ErrNotFound) {
		return err
	}
	return game.Errorf(wirepb.Code_NOT_FOUND, "you have no result of match %d", uint64(match))
}

// viewOf returns the view of a result. Releases up to 0.5.0 delete it once all players have seen it, and the view then has only what
// the summary m says.
func viewOf(r store.MatchResult, m *wirepb.Match) (*wirepb.TableView, error) {
	if len(r.View) > 0 {
		view := new(wirepb.TableView)
		return view, proto.Unmarshal(r.View, view)
	}
	return &wirepb.TableView{
		Opened: &wirepb.Opened{Game: m.Game, Title: m.Title, Seats: m.Seats, Hands: m.Hands, Match: m.Id}, Hand: m.Hand, Totals: m.Totals,
		AutoPlay: make([]bool, len(m.Seats)), RoundEnded: true, Released: true, Voided: m.Ending == wirepb.Ending_ENDING_VOIDED,
		Places: m.Places, Ending: m.Ending, Reason: m.Reason, Drawn: m.Drawn, Aborted: m.Aborted, LostOnTime: m.LostOnTime, SeatResults: m.SeatResults,
	}, nil
}

// Seen answers match.seen.
func (s *Service) Seen(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	var want wirepb.MatchSeenRequest
	s.calls.Answer(req, &want, reply, func(ctx context.Context) (proto.Message, error) {
		return new(wirepb.MatchSeenReply), s.cfg.Results.SeeMatch(ctx, game.PlayerID(req.GetPlayer()), game.TableID(want.GetId()))
	})
}
