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
	"teahouse/pkg/game/budget"
	"teahouse/pkg/store"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

const (
	// pageEvents is the most events in one reply.
	pageEvents = 200
	// retoldBytes limits the cache of complete replays, which never change.
	retoldBytes = 32 << 20
	// longBytes limits the cache of replays that are unfinished, or too large to keep whole.
	longBytes = 12 * budget.Record
	// eventBytes is an event's overhead in memory, besides its payloads.
	eventBytes = 300
)

// reading identifies a hand and the player who reads it.
type reading struct {
	key    store.HandKey
	reader game.PlayerID
}

// variant is the cache key of a replay: the hand, its reader, and the form of its events.
type variant struct {
	reading
	deltas bool
	scope  scope
}

// replayed is a cache entry for the replay of a hand.
type replayed struct {
	*replayWindow
	bytes int // its weight in the cache that holds it
	long  int // its weight in Service.long; 0 if the first call has completed the replay
}

// retellings caches replays, so that further pages and other readers of the same link do not repeat them.
func retellings(bytes uint64) *memo.Cache[variant, replayed] {
	return memo.New(memo.Options[variant, replayed]{MaximumWeight: bytes, Weigher: func(_ variant, r replayed) uint32 { return uint32(r.bytes) }})
}

// Events answers archive.events.
func (s *Service) Events(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	s.events(req, reply, s.scopeOf)
}

// Evidence is Events with every seat, whatever the game declares. It is for operators, and must not serve a client's call.
func (s *Service) Evidence(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	s.events(req, reply, func(*wirepb.EventsRequest) scope { return allSeats })
}

func (s *Service) events(req *linkpb.Request, reply func(*linkpb.Response), scopeOf func(*wirepb.EventsRequest) scope) {
	var want wirepb.EventsRequest
	s.calls.Answer(req, &want, reply, func(ctx context.Context) (proto.Message, error) {
		told, total, err := s.part(ctx, &want, game.PlayerID(req.Player), scopeOf(&want))
		if err != nil {
			return nil, err
		}
		answer := page(told, total, want.From, 1+slices.Index(told.Players, game.PlayerID(req.Player)))
		if answer.Hand == nil {
			return answer, nil
		}
		names, err := s.links.Called(ctx, store.HandKey{Cluster: s.cluster, Table: game.TableID(want.Table), Hand: want.Hand})
		answer.Hand.Opened = proto.CloneOf(answer.Hand.Opened)
		for _, seat := range answer.Hand.Opened.GetSeats() {
			seat.Name = cmp.Or(names[game.PlayerID(seat.Player)], seat.Name)
		}
		return answer, err
	})
}

// told returns a hand without its events, for one of its players.
func (s *Service) told(ctx context.Context, id uint64, hand uint32, reader game.PlayerID) (*table.Told, error) {
	told, _, err := s.part(ctx, &wirepb.EventsRequest{Table: id, Hand: hand, From: math.MaxUint32}, reader, permitted)
	return told, err
}

// part returns a hand with some of its events from want.From on, and the number of all of them.
func (s *Service) part(ctx context.Context, want *wirepb.EventsRequest, reader game.PlayerID, seats scope) (*table.Told, int, error) {
	key, err := s.key(want.Table, want.Hand)
	if err != nil {
		return nil, 0, err
	}
	of := variant{reading{key, reader}, want.GetDeltas() != 0, seats}
	r, found := s.long.GetIfPresent(of)
	if !found {
		if r, err = s.retold.Get(ctx, of, s.retell); err != nil {
			return nil, 0, err
		}
		if r.long > 0 {
			s.long.Set(of, replayed{replayWindow: r.replayWindow, bytes: r.long})
			s.retold.Invalidate(of)
		}
	}
	told, total, err := r.read(ctx, int(min(want.From, math.MaxInt32)))
	return told, total, s.unplayable(of, err)
}

// retell reads a record and replays as much of it as the call has time for.
func (s *Service) retell(ctx context.Context, of variant) (replayed, error) {
	data, filter, err := s.source(ctx, of)
	if err != nil {
		return replayed{}, err
	}
	s.reads.Add(1)
	r := &replayWindow{
		open: func() (*table.Teller, error) { return table.NewTeller(data, s.games) }, deltas: of.deltas, filter: filter, turn: make(chan struct{}, 1),
	}
	switch _, _, err := r.read(ctx, 0); {
	case err != nil && err != errReplaying:
		return replayed{}, s.unplayable(of, err)
	case r.open != nil:
		return replayed{r, 1, 2*len(data) + windowBytes + 2*budget.Position}, nil
	}
	return replayed{replayWindow: r, bytes: proto.Size(r.hand.Info) + r.size}, nil
}

// unplayable logs why a replay has failed: the record is damaged, or this build lacks its game or version.
func (s *Service) unplayable(of variant, err error) error {
	if err == nil || err == errReplaying || game.CodeOf(err, wirepb.Code_INTERNAL) == wirepb.Code_NOT_FOUND { // NOT_FOUND is expected after a rollback
		return err
	}
	s.calls.Logger().Error("cannot replay a hand's record", "table", of.key.Table, "hand", of.key.Hand, "err", err)
	return game.Errorf(wirepb.Code_INTERNAL, "")
}

// page makes a reply of the first events in t, which start at the index from. seat is the reader's seat plus 1, or 0 for none.
func page(t *table.Told, total int, from uint32, seat int) *wirepb.EventsReply {
	reply := &wirepb.EventsReply{Total: uint32(total), Events: t.Events[:min(pageEvents, len(t.Events))]}
	if from == 0 {
		reply.Hand = &wirepb.HandInfo{
			Table: t.Info.Table, Hand: t.Info.Hand, Opened: t.Info.Opened, Dealer: t.Info.Dealer,
			Scores: t.Info.Scores, Totals: t.Info.Totals, Summary: t.Info.Summary, Seat: uint32(seat), Partial: t.Info.Partial,
		}
	}
	size := proto.Size(reply.Hand)
	for i, e := range reply.Events {
		if size += proto.Size(e) + 4; size > wire.PageBytes && i > 0 {
			reply.Events = reply.Events[:i]
			break
		}
	}
	return reply
}

// key returns the key of a hand. It rejects a table or hand number of 0.
func (s *Service) key(id uint64, hand uint32) (store.HandKey, error) {
	if id == 0 || hand == 0 {
		return store.HandKey{}, game.Errorf(wirepb.Code_BAD_REQUEST, "table and hand numbers start at 1")
	}
	return store.HandKey{Cluster: s.cluster, Table: game.TableID(id), Hand: hand}, nil
}

// record reads the archive of a hand that a player sat at.
func (s *Service) record(ctx context.Context, key store.HandKey, player game.PlayerID) ([]byte, error) {
	if day, is := store.DailyOf(key.Table); is && s.daily != nil {
		if key.Hand != 1 {
			return nil, refused(store.ErrNotFound)
		}
		data, err := s.daily.Record(ctx, day, player)
		return data, refused(err)
	}
	data, err := s.results.Archive(ctx, key, player)
	if errors.Is(err, store.ErrNotFound) {
		if r, older := s.restores().After(key.Table); older {
			return nil, game.Errorf(wirepb.Code_NOT_FOUND, "You have no such hand. %v Later hands are lost.", r)
		}
	}
	return data, refused(err)
}
