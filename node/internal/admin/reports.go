package admin

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"time"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	"teahouse/node/internal/service"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// maxResolution is the length of a moderator's note in characters.
const maxResolution = 500

func (s *Service) listReports(c service.Call[linkpb.ListReports]) {
	s.query(c.Reply, func(ctx context.Context) (proto.Message, error) {
		q := game.CaseQuery{About: game.PlayerID(c.Body.About), Resolved: c.Body.Resolved, Limit: pageSize}
		if c.Body.BeforeUnixMs != 0 {
			q.Before = time.UnixMilli(c.Body.BeforeUnixMs)
		}
		cases, next, err := s.cfg.Moderation.Store.Cases(ctx, q)
		if err != nil {
			return nil, err
		}
		var players []game.PlayerID
		for _, one := range cases {
			players = append(players, one.By, one.About)
			for _, l := range one.Lines {
				if l.Name == "" { // the report has other accounts by ID only
					players = append(players, l.Player)
				}
			}
		}
		out, names := &linkpb.ListReportsReply{NextUnixMs: unixMs(next)}, s.names(ctx, players)
		for _, one := range cases {
			out.Reports = append(out.Reports, reportOf(one, names))
		}
		return out, nil
	})
}

func reportOf(c game.Case, names map[game.PlayerID]string) *linkpb.PlayerReport {
	r := &linkpb.PlayerReport{
		Id: c.ID, Kind: string(c.Kind), AtUnixMs: unixMs(c.At), By: uint64(c.By), ByName: names[c.By], About: uint64(c.About), AboutName: names[c.About],
		Reason: c.Text, Table: uint64(c.Table), Hand: c.Hand, Room: c.Room, ResolvedUnixMs: unixMs(c.Resolved), Resolution: c.Resolution,
	}
	for _, l := range c.Lines {
		line := &linkpb.ReportedLine{
			Player: uint64(l.Player), Name: cmp.Or(l.Name, names[l.Player]), Text: l.Text, AtUnixMs: unixMs(l.At), Reported: l.Number == c.Number,
		}
		if l.Emote != 0 {
			line.Emote = strings.ToLower(wirepb.ChatLine_Emote(l.Emote).String())
		}
		if line.Reported {
			r.AboutName = cmp.Or(r.AboutName, l.Name)
		}
		r.Lines = append(r.Lines, line)
	}
	return r
}

func (s *Service) resolveReport(c service.Call[linkpb.ResolveReport]) {
	s.query(c.Reply, func(ctx context.Context) (proto.Message, error) {
		if utf8.RuneCountInString(c.Body.Note) > maxResolution {
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "the note exceeds %d characters", maxResolution)
		}
		var at time.Time
		if !c.Body.Reopen {
			at = time.Now()
		}
		err := s.cfg.Moderation.Store.Resolve(ctx, c.Body.Id, c.Body.Note, at)
		if errors.Is(err, game.ErrNotFound) {
			return nil, game.Errorf(wirepb.Code_NOT_FOUND, "no report has this ID")
		}
		return new(linkpb.ResolveReportReply), err
	})
}
