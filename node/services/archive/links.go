package archive

import (
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const (
	// maxLinks is how many links a player may have.
	maxLinks = 100
	// maxToken limits the bytes of a link token in a request. Real tokens are shorter.
	maxToken = 64
)

// Share answers archive.share.
func (s *Service) Share(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	var want wirepb.ShareRequest
	s.calls.Answer(req, &want, reply, func(ctx context.Context) (proto.Message, error) {
		key, err := s.key(want.Table, want.Hand)
		if err != nil {
			return nil, err
		}
		player := game.PlayerID(req.Player)
		link, had, err := s.links.Share(ctx, store.Link{Token: rand.Text(), Key: key, Player: player, Made: time.Now()}, maxLinks)
		if err != nil {
			return nil, refused(err)
		}
		hidden, err := s.links.Hidden(ctx, []game.PlayerID{player})
		return &wirepb.ShareReply{Link: link.Token, Hidden: len(hidden) > 0, Full: had >= maxLinks, Ended: had > maxLinks}, err
	})
}

// Links answers archive.links.
func (s *Service) Links(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	s.calls.Answer(req, new(wirepb.LinksRequest), reply, func(ctx context.Context) (proto.Message, error) {
		player := game.PlayerID(req.Player)
		links, err := s.links.Links(ctx, player)
		if err != nil {
			return nil, err
		}
		hidden, err := s.links.Hidden(ctx, []game.PlayerID{player})
		answer := &wirepb.LinksReply{Hidden: len(hidden) > 0}
		for _, l := range links {
			answer.Links = append(answer.Links, &wirepb.Link{Link: l.Token, Table: uint64(l.Key.Table), Hand: l.Key.Hand, TimeMs: l.Made.UnixMilli()})
		}
		return answer, err
	})
}

// Unshare answers archive.unshare.
func (s *Service) Unshare(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	var want wirepb.UnshareRequest
	s.calls.Answer(req, &want, reply, func(ctx context.Context) (proto.Message, error) {
		if len(want.Link) > maxToken {
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "the link is too long")
		}
		return &wirepb.UnshareReply{}, s.links.Unshare(ctx, game.PlayerID(req.Player), want.Link)
	})
}

// Hide answers archive.hide.
func (s *Service) Hide(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	var want wirepb.HideRequest
	s.calls.Answer(req, &want, reply, func(ctx context.Context) (proto.Message, error) {
		return &wirepb.HideReply{}, s.links.Hide(ctx, game.PlayerID(req.Player), want.Hidden)
	})
}

// Shared answers archive.shared, which needs no login.
func (s *Service) Shared(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	var want wirepb.SharedRequest
	s.calls.Login(req, &want, reply, func(ctx context.Context) (proto.Message, error) {
		if want.Link == "" || len(want.Link) > maxToken {
			return nil, game.Errorf(wirepb.Code_NOT_FOUND, "no such link")
		}
		link, err := s.links.Linked(ctx, want.Link)
		if err != nil {
			return nil, refused(err)
		}
		events := &wirepb.EventsRequest{Table: uint64(link.Key.Table), Hand: link.Key.Hand, From: want.From, Deltas: want.Deltas}
		told, total, err := s.part(ctx, events, link.Player, permitted)
		if err != nil {
			return nil, err
		}
		answer := page(told, total, want.From, int(told.Info.Seat))
		if answer.Hand != nil {
			hidden, err := s.links.Hidden(ctx, told.Players)
			if err != nil {
				return nil, err
			}
			answer.Hand.Opened = proto.CloneOf(answer.Hand.Opened)
			for _, seat := range answer.Hand.Opened.Seats {
				if slices.Contains(hidden, game.PlayerID(seat.Player)) {
					seat.Name, seat.Rating = "", 0
				}
				seat.Player = 0 // the id would let any viewer look the player up
			}
		}
		return answer, nil
	})
}

// refused converts a store's error into the error for the player.
func refused(err error) error {
	switch {
	case errors.Is(err, store.ErrNotFound):
		return game.Errorf(wirepb.Code_NOT_FOUND, "no such hand, or no such link")
	case errors.Is(err, store.ErrNotOver):
		return game.Errorf(wirepb.Code_NOT_OVER, "hand not available until its round ends (for a daily hand, until the day ends)")
	}
	return err
}
