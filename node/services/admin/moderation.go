package admin

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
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

// Moderation holds the data sources of the search, the player page, the reports inbox and the list of clips.
type Moderation struct {
	Cases         CaseStore
	Accounts      AccountReader
	Results       ResultReader
	Clips         ClipStore
	InventoriesOf func(context.Context, game.PlayerID) (map[string]string, error)
	MutedUntil    func(ctx context.Context, player game.PlayerID, now time.Time) (time.Time, error)

	Names   func(context.Context, ...game.PlayerID) map[game.PlayerID]string
	NameKey func(prefix string) string         // converts a name prefix to the prefix of its stored key (login.SearchKey)
	Seated  func(game.TableID) []game.PlayerID // lists the players at a running table
	MatchOf func(game.TableID) game.TableID    // returns the id of the match at a table, or else the table's own id; optional
	Named   func(name string) []game.PlayerID  // finds recently active players by name, including guests who are not in the database
}

// CaseStore has players' reports, and answers moderators' searches.
type CaseStore interface {
	SearchPlayers(ctx context.Context, key, prefix string, limit int) ([]store.Listing, error)
	TableResults(ctx context.Context, cluster string, table game.TableID) ([]store.SeatResult, error)
	Sanctions(ctx context.Context, cluster string, player game.PlayerID, limit int) ([]store.Deed, error)
	Cases(context.Context, store.CaseQuery) ([]store.Case, time.Time, error)
	Resolve(ctx context.Context, id, note string, at time.Time) error
}

// AccountReader reads players' accounts and bans.
type AccountReader interface {
	Account(context.Context, game.PlayerID) (store.Account, error)
	BanOf(context.Context, game.PlayerID) (store.Ban, error)
}

// ResultReader reads players' totals and hands.
type ResultReader interface {
	Profile(context.Context, game.PlayerID) (store.Profile, error)
	Hands(ctx context.Context, player game.PlayerID, before uint64, limit int) ([]store.HandLine, error)
}

// ClipStore has the names of clips.
type ClipStore interface {
	Buckets(context.Context) ([]store.Bucket, error)
	Objects(ctx context.Context, bucket uint64, prefix, from string, limit int) ([]store.Object, error)
	Object(ctx context.Context, bucket uint64, name string) (store.Object, error)
	Remove(ctx context.Context, o store.Object, gone time.Time) error
}

const (
	pageSize = 20 // items in one page of a list
	maxQuery = 64 // length of a search query, in characters
)

// search treats the query as the start of a name, as a player ID and as a table ID, because a name may consist of digits.
func (s *Service) search(c service.Call[linkpb.Search]) {
	s.query(c.Reply, func(ctx context.Context) (proto.Message, error) {
		query, m := strings.TrimSpace(c.Body.Query), s.cfg.Moderation
		if query == "" || utf8.RuneCountInString(query) > maxQuery {
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "search for a name or an ID of 1 to %d characters", maxQuery)
		}
		out := new(linkpb.SearchReply)
		number, _ := strconv.ParseUint(query, 10, 63)
		if number != 0 {
			match, _, err := s.identify(ctx, game.PlayerID(number))
			if err != nil {
				return nil, err
			}
			if match.Name != "" {
				out.Players = append(out.Players, match)
			}
		}
		named, err := m.Cases.SearchPlayers(ctx, m.NameKey(query), query, pageSize+1)
		if err != nil {
			return nil, err
		}
		active := m.Named(query)
		for _, id := range active[:min(len(active), pageSize+1)] {
			if slices.ContainsFunc(named, func(p store.Listing) bool { return p.Player == id }) {
				continue
			}
			p, _, err := s.identify(ctx, id)
			if err != nil {
				return nil, err
			}
			named = slices.Insert(named, 0, store.Listing{Player: id, Name: p.Name, Account: p.Account, Banned: p.Banned})
		}
		out.More = len(named) > pageSize
		for _, p := range named[:min(len(named), pageSize)] {
			if uint64(p.Player) != number {
				out.Players = append(out.Players, &linkpb.PlayerMatch{Player: uint64(p.Player), Name: p.Name, Account: p.Account, Banned: p.Banned})
			}
		}
		table, err := game.ParseTableID(query)
		if err != nil {
			table = game.TableID(number)
		}
		if table.Shard() == 0 {
			return out, nil
		}
		out.Table, err = s.table(ctx, table)
		return out, err
	})
}

// table describes a table or a correspondence match, and returns nil for one that neither runs nor has a settled hand.
func (s *Service) table(ctx context.Context, id game.TableID) (*linkpb.TableMatch, error) {
	m := s.cfg.Moderation
	seated := m.Seated(id)
	if m.MatchOf != nil {
		id = m.MatchOf(id)
	}
	results, err := m.Cases.TableResults(ctx, s.cfg.Cluster, id)
	if err != nil || len(seated)+len(results) == 0 {
		return nil, err
	}
	out, names := &linkpb.TableMatch{Table: uint64(id)}, m.Names(ctx, seated...)
	for _, p := range seated {
		out.Seated = append(out.Seated, &linkpb.PlayerMatch{Player: uint64(p), Name: names[p]})
	}
	for _, r := range results {
		out.Scores = append(out.Scores, &linkpb.SettledSeat{
			Table: uint64(id), Hand: r.Hand, Player: uint64(r.Player), Name: r.Name, Score: r.Score, Queue: r.Queue, FinishedUnixMs: unixMs(r.Finished),
		})
	}
	return out, nil
}

// identify looks a player up. The name is empty if the player is unknown.
func (s *Service) identify(ctx context.Context, id game.PlayerID) (match *linkpb.PlayerMatch, registered time.Time, err error) {
	a, err := s.cfg.Moderation.Accounts.Account(ctx, id)
	if errors.Is(err, store.ErrNotFound) {
		ban, err := s.cfg.Moderation.Accounts.BanOf(ctx, id)
		return &linkpb.PlayerMatch{Player: uint64(id), Name: cmp.Or(s.cfg.Moderation.Names(ctx, id)[id], ban.Name), Banned: ban.Guest}, registered, err
	}
	return &linkpb.PlayerMatch{Player: uint64(id), Name: a.Name, Account: true, Banned: a.Banned}, a.Created, err
}

func (s *Service) showPlayer(c service.Call[linkpb.ShowPlayer]) {
	s.query(c.Reply, func(ctx context.Context) (proto.Message, error) {
		id, m, now := game.PlayerID(c.Body.Player), s.cfg.Moderation, time.Now()
		if id == 0 { // 0 is not a player: the scores of all bots are stored under it
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "want a player ID")
		}
		match, registered, err := s.identify(ctx, id)
		if err != nil {
			return nil, err
		}
		profile, err := m.Results.Profile(ctx, id)
		if errors.Is(err, store.ErrNotFound) {
			err = nil
		}
		ban, banErr := m.Accounts.BanOf(ctx, id)
		muted, muteErr := m.MutedUntil(ctx, id, now)
		hands, handsErr := m.Results.Hands(ctx, id, c.Body.HandsBefore, pageSize+1)
		sanctions, sanctionsErr := m.Cases.Sanctions(ctx, s.cfg.Cluster, id, maxSanctions)
		inventories, inventoriesErr := m.InventoriesOf(ctx, id)
		if err := cmp.Or(err, banErr, muteErr, handsErr, sanctionsErr, inventoriesErr); err != nil {
			return nil, err
		}
		if match.Name == "" && !match.Banned && muted.IsZero() && len(hands)+len(sanctions)+len(inventories) == 0 {
			return nil, unknownPlayer(id)
		}
		out := &linkpb.ShowPlayerReply{
			Player: match, RegisteredUnixMs: unixMs(registered), MutedUntilUnixMs: unixMs(muted), MutedIndefinitely: muted.After(now.AddDate(50, 0, 0)),
			Rating: profile.Rating, Score: profile.Score, HandsPlayed: profile.Hands, BannedUntilUnixMs: unixMs(ban.Until), Inventories: inventories,
		}
		if len(hands) > pageSize {
			hands, out.NextHands = hands[:pageSize], hands[pageSize-1].ID
		}
		for _, h := range hands {
			out.Hands = append(out.Hands, &linkpb.SettledSeat{
				Table: uint64(h.Table), Hand: h.Hand, Player: uint64(id), Score: h.Score, Queue: h.Queue, FinishedUnixMs: unixMs(h.Finished),
			})
		}
		for _, d := range sanctions {
			if holder, _, named := strings.Cut(d.From, " at "); named { // prefer the admin token's name, because all tokens share one certificate
				d.Who = holder
			}
			out.Sanctions = append(out.Sanctions, &linkpb.Sanction{AtUnixMs: unixMs(d.At), Operator: d.Who, Action: d.What})
		}
		return out, nil
	})
}

// names returns the current names of players. The list may contain duplicates.
func (s *Service) names(ctx context.Context, players []game.PlayerID) map[game.PlayerID]string {
	slices.Sort(players)
	return s.cfg.Moderation.Names(ctx, slices.Compact(players)...)
}

// unixMs returns t in Unix milliseconds, or 0 for the zero time.
func unixMs(t time.Time) int64 {
	if t.IsZero() {
		return 0
	}
	return t.UnixMilli()
}

// maxSanctions limits the history that is shown with a player.
const maxSanctions = 1000
