package archive

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/memo"
	"teahouse/node/table"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const (
	// analysedBytes limits the cache of analyses.
	analysedBytes = 16 << 20
	// worstMoves is how many of a seat's moves are marked as the worst.
	worstMoves = 3
)

// analysis is the cache key for the analysis of one seat of a hand, as one player may read it.
type analysis struct {
	reading
	seat int
}

func analyses() *memo.Cache[analysis, *wirepb.AnalyseReply] {
	return memo.New(memo.Options[analysis, *wirepb.AnalyseReply]{
		MaximumWeight: analysedBytes,
		Weigher: func(_ analysis, a *wirepb.AnalyseReply) uint32 {
			return uint32(proto.Size(a) + eventBytes*(1+len(a.Judgements)))
		},
	})
}

// Analyse answers archive.analyse.
func (s *Service) Analyse(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	var want wirepb.AnalyseRequest
	s.calls.Answer(req, &want, reply, func(ctx context.Context) (proto.Message, error) {
		player := game.PlayerID(req.Player)
		told, err := s.told(ctx, want.Table, want.Hand, player) // has the seats, and is usually cached because the player is viewing the hand
		if err != nil {
			return nil, err
		}
		seat := int(want.Seat) - 1
		if want.Seat == 0 {
			seat = slices.Index(told.Players, player)
		}
		if seat < 0 || seat >= len(told.Players) {
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "no such seat")
		}
		if told.Info.Partial && seat != int(told.Info.Seat)-1 {
			return nil, game.Errorf(wirepb.Code_NOT_FOUND, "this hand's replay is private, so only your own seat can be analysed")
		}
		g, _ := s.games(told.Info.Opened.Game)
		judge, can := g.(game.Reviewer)
		if !can {
			return nil, game.Errorf(wirepb.Code_NOT_FOUND, "this game has no bot that can analyse a hand")
		}
		of := analysis{reading{store.HandKey{Cluster: s.cluster, Table: game.TableID(want.Table), Hand: want.Hand}, player}, seat}
		if known, there := s.analysed.GetIfPresent(of); there {
			return known, nil
		}
		leave, err := s.thinkers.Enter(ctx, player) // before Get, so that callers waiting for the same analysis count too
		if err != nil {
			return nil, err
		}
		defer leave()
		return s.analysed.Get(ctx, of, func(ctx context.Context, of analysis) (*wirepb.AnalyseReply, error) {
			record, filter, err := s.source(ctx, variant{reading: of.reading, scope: permitted})
			if err != nil {
				return nil, err
			}
			reply, err := analyse(ctx, record, s.games, judge, of.seat)
			if err == nil && filter != nil {
				err = filter.renumber(record, s.games, reply.Judgements)
			}
			if _, told := errors.AsType[*game.Error](err); err != nil && !told {
				s.calls.Logger().Error("cannot analyse a hand", "table", of.key.Table, "hand", of.key.Hand, "err", err)
				return nil, game.Errorf(wirepb.Code_INTERNAL, "")
			}
			return reply, err
		})
	})
}

// analyse evaluates all moves of a seat.
func analyse(ctx context.Context, record []byte, games func(string) (game.Game, bool), judge game.Reviewer, seat int) (*wirepb.AnalyseReply, error) {
	decisions, err := table.Decisions(record, games, seat)
	if err != nil {
		return nil, err
	}
	reply, sum := new(wirepb.AnalyseReply), 0.0
	losses := make([]float64, len(decisions))
	for i, d := range decisions {
		if ctx.Err() != nil {
			return nil, game.Errorf(wirepb.Code_BUSY, "the analysis is still running: retry shortly")
		}
		r, err := judge.Review(d.Rules, d.View, d.Prompt, d.Move)
		if err != nil {
			return nil, err
		}
		reply.Judgements = append(reply.Judgements, &wirepb.Judgement{Step: d.Step, Game: r.Payload})
		if r.Choice {
			reply.Choices++
			sum += r.Accuracy
			losses[i] = r.Loss
		}
	}
	if reply.Choices > 0 {
		reply.Accuracy = uint32(math.Round(1000 * sum / float64(reply.Choices)))
	}
	order := make([]int, len(losses))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(losses[b], losses[a]) })
	for place, i := range order[:min(worstMoves, len(order))] {
		if losses[i] > 0 {
			reply.Judgements[i].Worst = uint32(place + 1)
		}
	}
	return reply, nil
}
