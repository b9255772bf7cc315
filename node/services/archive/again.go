package archive

import (
	"context"
	"encoding/binary"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/home"
	"teahouse/node/runtime/memo"
	"teahouse/node/table"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const (
	// maxMoves limits a player's moves in a hand that is continued from its archive. No real hand needs as many.
	maxMoves = 200
	// standsBytes limits the cache of hand snapshots, each taken at a player's last prompt.
	standsBytes = 16 << 20
)

// continuedHands returns the cache of continued hands, keyed by request, so that a move does not replay all earlier ones. It is only an
// optimization.
func continuedHands() *memo.Cache[string, []byte] {
	return memo.New(memo.Options[string, []byte]{
		MaximumWeight: standsBytes,
		Weigher:       func(key string, hand []byte) uint32 { return uint32(len(key) + len(hand) + 100) },
	})
}

// Again answers archive.again.
func (s *Service) Again(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	want := new(wirepb.AgainRequest)
	s.calls.Answer(req, want, reply, func(ctx context.Context) (proto.Message, error) {
		player := game.PlayerID(req.Player)
		told, err := s.told(ctx, want.Table, want.Hand, player)
		if err != nil {
			return nil, err
		}
		if told.Info.Partial { // playing on would uncover the deal and the other seats
			return nil, game.Errorf(wirepb.Code_NOT_FOUND, "this hand's replay is private, so it cannot be played on")
		}
		if want.Seat == 0 {
			want.Seat = uint32(slices.Index(told.Players, player) + 1)
		}
		if want.Seat == 0 || int(want.Seat) > len(told.Players) || len(want.Moves) > maxMoves {
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "no such seat, or more than %d moves", maxMoves)
		}
		leave, err := s.thinkers.Enter(ctx, player)
		if err != nil {
			return nil, err
		}
		defer leave()
		return s.again(ctx, want, told, player)
	})
}

// again applies the request's moves, and plays the bots until the player's next prompt.
func (s *Service) again(ctx context.Context, want *wirepb.AgainRequest, told *table.Told, player game.PlayerID) (*wirepb.AgainReply, error) {
	g, _ := s.games(told.Info.Opened.Game)
	line := &home.Line{Game: g, Rules: told.Info.Opened.Rules, Seat: int(want.Seat) - 1}
	answer := new(wirepb.AgainReply)

	// Start from the cached state before the last move, or else from the archive.
	known := len(want.Moves) - 1
	if known >= 0 {
		if stood, ok := s.stands.GetIfPresent(continuedKey(want, known, player)); ok {
			line.Hand, _ = g.Restore(stood)
		}
	}
	if line.Hand == nil {
		record, err := s.record(ctx, store.HandKey{Cluster: s.cluster, Table: game.TableID(want.Table), Hand: want.Hand}, player)
		if err != nil {
			return nil, err
		}
		if line.Hand, err = table.HandAt(record, s.games, want.Step); err != nil {
			return nil, err
		}
		if known < 0 {
			if answer.View, err = proto.Marshal(takenUp(line, told.Info, player)); err != nil {
				return nil, err
			}
		}
		if err := line.GoOn(ctx); err != nil {
			return nil, err
		}
		known = 0
	}
	for _, move := range want.Moves[max(known, 0):] {
		line.Events = nil
		if err := line.Answer(move); err != nil {
			return nil, err
		}
		if err := line.GoOn(ctx); err != nil {
			return nil, err
		}
	}
	answer.Events = line.Events
	if result, over := line.Hand.Result(); over {
		answer.Ended = &wirepb.HandEnded{Hand: want.Hand, Game: result.Summary}
		for _, points := range result.Scores {
			answer.Ended.Scores = append(answer.Ended.Scores, points*int64(told.Info.Opened.Stake))
		}
		answer.Ended.Totals = answer.Ended.Scores
		return answer, nil
	}
	s.stands.Set(continuedKey(want, len(want.Moves), player), line.Hand.Snapshot())
	answer.Prompt = line.Hand.Prompt(line.Seat).Payload
	if adviser, can := g.(game.Adviser); can {
		answer.Hint, _ = adviser.Advise(line.Rules, line.Hand.View(line.Seat), answer.Prompt) // on an error there is just no hint
	}
	return answer, nil
}

// continuedKey returns the cache key of a hand after the first moves of a request. It includes the player, because each player has a
// separate copy of a daily hand.
func continuedKey(want *wirepb.AgainRequest, moves int, player game.PlayerID) string {
	key, err := proto.MarshalOptions{Deterministic: true}.Marshal(&wirepb.AgainRequest{
		Table: want.Table, Hand: want.Hand, Seat: want.Seat, Step: want.Step, Moves: want.Moves[:moves],
	})
	if err != nil {
		panic(err) // cannot fail: it has no strings
	}
	return string(binary.BigEndian.AppendUint64(key, uint64(player)))
}

// takenUp returns the view with which the player continues the hand: bots take the other seats, and there are no time limits.
func takenUp(l *home.Line, info *wirepb.HandInfo, player game.PlayerID) *wirepb.TableView {
	opened := proto.CloneOf(info.Opened)
	opened.Hands, opened.ReserveMs, opened.Limits = info.Hand, 0, nil
	for i, s := range opened.Seats {
		s.Player, s.Strength = 0, uint32(game.Strong)
		if i == l.Seat {
			s.Player, s.Strength = uint64(player), 0
		}
	}
	v := &wirepb.TableView{Opened: opened, Hand: info.Hand, Dealer: info.Dealer, Seat: uint32(l.Seat), Game: l.Hand.View(l.Seat)}
	for range opened.Seats {
		v.Totals, v.AutoPlay, v.Here = append(v.Totals, 0), append(v.AutoPlay, false), append(v.Here, true)
	}
	return v
}
