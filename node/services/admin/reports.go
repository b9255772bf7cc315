package admin

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// maxResolution limits the length of a moderator's note, in characters.
const maxResolution = 500

func (s *Service) listReports(c service.Call[linkpb.ListReports]) {
	s.query(c.Reply, func(ctx context.Context) (proto.Message, error) {
		q := store.CaseQuery{About: game.PlayerID(c.Body.About), Resolved: c.Body.Resolved, Limit: pageSize}
		if c.Body.BeforeUnixMs != 0 {
			q.Before = time.UnixMilli(c.Body.BeforeUnixMs)
		}
		cases, next, err := s.cfg.Moderation.Cases.Cases(ctx, q)
		if err != nil {
			return nil, err
		}
		var players []game.PlayerID
		for _, one := range cases {
			players = append(players, one.By, one.About)
			for _, l := range one.Lines {
				if l.Name == "" { // the report stores only this speaker's ID, so look the name up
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

func reportOf(c store.Case, names map[game.PlayerID]string) *linkpb.PlayerReport {
	r := &linkpb.PlayerReport{
		Id: c.ID, Kind: string(c.Kind), AtUnixMs: unixMs(c.At), By: uint64(c.By), ByName: names[c.By], About: uint64(c.About), AboutName: names[c.About],
		Reason: c.Text, Table: uint64(c.Table), Hand: c.Hand, Room: c.Room, ResolvedUnixMs: unixMs(c.Resolved), Resolution: c.Resolution,
	}
	for _, l := range c.Lines {
		line := lineOf(l)
		line.Name, line.Reported = cmp.Or(l.Name, names[l.Player]), l.Number == c.Number
		if line.Reported {
			r.AboutName = cmp.Or(r.AboutName, l.Name)
		}
		r.Lines = append(r.Lines, line)
	}
	return r
}

func lineOf(l store.Line) *linkpb.ReportedLine {
	line := &linkpb.ReportedLine{Number: l.Number, Player: uint64(l.Player), Name: l.Name, Text: l.Text, AtUnixMs: unixMs(l.At)}
	if l.Emote != 0 {
		line.Emote = strings.ToLower(wirepb.ChatLine_Emote(l.Emote).String())
	}
	return line
}

// evidence reads all seats of a replay, in the name of one of the hand's players. So the store withholds it from the moderator too
// until the round is over.
func (s *Service) evidence(c service.Call[linkpb.Evidence]) {
	s.work(queryTimeout, c.Reply, func(ctx context.Context, reply service.Reply) {
		m, table := s.cfg.Moderation, game.TableID(c.Body.Table)
		seats, err := m.Cases.TableResults(ctx, s.cfg.Cluster, table)
		i := slices.IndexFunc(seats, func(r store.SeatResult) bool { return r.Hand == c.Body.Hand && r.Player != 0 })
		switch {
		case err != nil:
			reply(s.response(nil, err))
		case i < 0 && len(m.Seated(table)) > 0:
			reply(service.Refuse(wirepb.Code_NOT_OVER, "the replay is not available until the round ends"))
		case i < 0:
			reply(service.Refuse(wirepb.Code_NOT_FOUND, "this hand has no record: it is unfinished, void or expired"))
		default:
			want := &wirepb.EventsRequest{Table: c.Body.Table, Hand: c.Body.Hand, From: c.Body.From}
			if !c.Body.WholeViews {
				want.Deltas = proto.Uint32(1)
			}
			payload, _ := proto.Marshal(want) // cannot fail: the message holds only numbers
			s.cfg.Replay(s.cfg.Node, &linkpb.Request{Method: c.Request.Method, Player: uint64(seats[i].Player), Payload: payload}, func(r *linkpb.Response) {
				if r.Code == wirepb.Code_OK {
					r = service.OK(&linkpb.EvidenceReply{Events: r.Payload})
				}
				reply(r)
			})
		}
	})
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
		err := s.cfg.Moderation.Cases.Resolve(ctx, c.Body.Id, c.Body.Note, at)
		if errors.Is(err, store.ErrNotFound) {
			return nil, game.Errorf(wirepb.Code_NOT_FOUND, "no report has this ID")
		}
		return new(linkpb.ResolveReportReply), err
	})
}
