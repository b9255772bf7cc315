package account

import (
	"context"
	"errors"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// maxDailyResults is ten years of daily hands, which fit one reply.
const maxDailyResults = 3660

// Records reads what account.records returns besides Config.Ratings.
type Records struct {
	Inventories func(context.Context, game.PlayerID) (map[string]string, error) // JSON by game
	Attempts    func(ctx context.Context, player game.PlayerID, most int) ([]store.Attempt, error)
	Logins      func(context.Context, game.PlayerID) ([]store.ExternalLogin, error)
}

// Records answers account.records. It fails if any part cannot be read, so that an export is never incomplete without a sign.
func (s *Service) Records(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	s.calls.Answer(req, new(wirepb.RecordsRequest), reply, func(ctx context.Context) (proto.Message, error) {
		player, read := game.PlayerID(req.Player), s.cfg.Records
		inventories, inventoriesErr := read.Inventories(ctx, player)
		ratings, ratingsErr := s.cfg.Ratings(ctx, []game.PlayerID{player})
		attempts, attemptsErr := read.Attempts(ctx, player, maxDailyResults)
		logins, loginsErr := read.Logins(ctx, player)
		if err := errors.Join(inventoriesErr, ratingsErr, attemptsErr, loginsErr); err != nil {
			return nil, err
		}
		all := new(wirepb.RecordsReply)
		for _, name := range slices.Sorted(maps.Keys(inventories)) {
			all.Inventories = append(all.Inventories, &wirepb.GameInventory{Game: name, Json: inventories[name]})
		}
		for _, mode := range slices.Sorted(maps.Keys(ratings[player])) {
			all.Ratings = append(all.Ratings, &wirepb.ModeRating{Mode: mode, Rating: ratings[player][mode]})
		}
		for _, a := range attempts {
			all.Daily = append(all.Daily, &wirepb.DailyResult{Day: uint32(a.Day), Done: a.Done, Points: a.Points, Streak: uint32(a.Streak)})
		}
		for _, l := range logins {
			all.Logins = append(all.Logins, &wirepb.ProviderLogin{Issuer: l.Issuer, Subject: l.Subject})
		}
		return all, nil
	})
}
