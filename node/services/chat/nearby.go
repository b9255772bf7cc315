package chat

import (
	"context"
	"errors"
	"time"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// ReportNearby answers a table.talk or room.talk request that reports a message. lines are the messages of that table or room
// that the player has received. It does not block.
func (s *Service) ReportNearby(req *linkpb.Request, table game.TableID, room uint32, lines []*wirepb.ChatLine, reply func(*linkpb.Response)) {
	want, player := new(wirepb.TalkRequest), game.PlayerID(req.Player)
	s.calls.Answer(req, want, reply, func(ctx context.Context) (proto.Message, error) {
		if utf8.RuneCountInString(want.Reason) > maxReason || want.Text != "" || want.Emote != 0 {
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "a report has a reason of at most %d characters, and no text or emote", maxReason)
		}
		if s.cfg.ComplainNearby == nil {
			return nil, game.Errorf(wirepb.Code_UNKNOWN_METHOD, "this server does not take reports")
		}
		if err := s.checkRate(s.speakers, player, linesEvery, freeLines); err != nil {
			return nil, err
		}
		c := store.NearbyComplaint{By: player, Table: table, Room: room, Number: want.Report, Text: want.Reason, At: s.cfg.Now()}
		for _, l := range lines {
			c.Lines = append(c.Lines, store.Line{
				Number: l.Number, Player: game.PlayerID(l.Player), Name: l.Name, Text: l.Text, Emote: int32(l.Emote), At: time.UnixMilli(l.TimeMs),
			})
		}
		err := s.cfg.ComplainNearby(ctx, c)
		if errors.Is(err, store.ErrNotFound) {
			return nil, game.Errorf(wirepb.Code_NOT_FOUND, "only a recent message of another player can be reported")
		}
		return &wirepb.TalkReply{Reported: true}, err
	})
}
