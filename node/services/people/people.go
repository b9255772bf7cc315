// Package people implements friends with their presence, invitations, public profiles and operators' announcements: the methods
// friend.*, player.profile and news.list.
//
//	s, err := people.New(people.Config{People: db.People, News: db.People, Results: db.Results, Pool: pool, Tell: tell, …})
//	handler := s.Handlers()["friend.list"]
//	s.Moved(player, wirepb.Friend_PLAYING) // notifies the player's friends
//
// Without the database, lists are unavailable and nothing can be changed; news.list returns the announcements that were read last.
// Redis is not needed. Pushes are only hints; the lists are authoritative.
//
// A player's list omits outgoing friend requests, and a request by name is answered before the name is looked up. So requests reveal
// neither which names exist nor which players have blocked the sender. Only node/host imports the package.
package people

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"time"

	"golang.org/x/time/rate"
	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/home"
	"teahouse/node/runtime/memo"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/rating"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const (
	maxFriends = 200
	freeAsks   = 10
	asksEvery  = 10 * time.Second
	maxAskers  = 10_000 // players with a rate limiter; the least active are evicted
	maxRecent  = 10
	maxRead    = 50 // recent hands that are searched for public ones
	maxNews    = 20
	newsEvery  = 5 * time.Second
	maxRoom    = 999_999 // codes have six digits
	withinPush = 3 * time.Second
)

// Results has the totals and hands that a profile shows.
type Results interface {
	Hands(ctx context.Context, player game.PlayerID, before uint64, limit int) ([]store.HandLine, error)
	Profile(ctx context.Context, player game.PlayerID) (store.Profile, error)
}

type Config struct {
	People  store.People // required
	News    store.News   // required
	Results Results      // required
	Pool    home.Pool    // required
	Names   home.Names   // required
	// Standings is store.Standings.Standings. Required.
	Standings func(ctx context.Context, players []game.PlayerID, since int) ([]store.Standing, error)
	// Find returns the player whose account has a name, else store.ErrNotFound. Required.
	Find func(ctx context.Context, name string) (game.PlayerID, error)
	// FriendsOf returns the friends of several players, without open requests. Default: one call of People.Friends for each player.
	FriendsOf func(ctx context.Context, players []game.PlayerID) (map[game.PlayerID][]game.PlayerID, error)
	// Public lists the queues whose results appear in public profiles. Default: none.
	Public func() []string
	// Tell sends a notice to the given players that are online, and returns those. Here returns their presence. Default: all are offline.
	Tell func(ctx context.Context, players []game.PlayerID, n *wirepb.Notice) []game.PlayerID
	Here func(ctx context.Context, players []game.PlayerID) map[game.PlayerID]wirepb.Friend_Presence
	// Unannounced asks for another call of Moved later, because the player's friends could not be notified. Default: they are not.
	Unannounced func(game.PlayerID)
	// Tables returns the tables at which players sit, as far as that is known.
	Tables func(context.Context, ...game.PlayerID) map[game.PlayerID]game.TableID
	// Seated reports whether a player has a seat at a live table, even one that cannot be watched. Default: no player has.
	Seated func(context.Context, game.PlayerID) bool
	// Kicked reports whether a member's room, which has this code, has kicked another player. Default: it has not.
	Kicked func(ctx context.Context, member game.PlayerID, room uint32, other game.PlayerID) bool
	// Publish sends a notice to all subscribers of a topic. Default: it is dropped.
	Publish func(topic string, n *wirepb.Notice)
	Now     func() time.Time // default time.Now
	Logger  *slog.Logger     // default none
}

// Service is safe for concurrent use.
type Service struct {
	cfg    Config
	calls  *home.Calls
	askers *memo.Cache[game.PlayerID, *rate.Limiter]
	moves  [presenceLanes]home.Batcher[move]

	mu   sync.Mutex // held while announcements are read, so that concurrent callers share the query
	news *wirepb.NewsReply
	read time.Time
}

// New validates cfg and returns a Service.
func New(cfg Config) (*Service, error) {
	if cfg.People == nil || cfg.News == nil || cfg.Results == nil || cfg.Standings == nil || cfg.Names.Remembered == nil || cfg.Names.Stored == nil || cfg.Find == nil {
		return nil, errors.New("people: people, news, results, names and find are required")
	}
	if cfg.Public == nil {
		cfg.Public = func() []string { return nil }
	}
	if cfg.Tell == nil {
		cfg.Tell = func(context.Context, []game.PlayerID, *wirepb.Notice) []game.PlayerID { return nil }
	}
	if cfg.Unannounced == nil {
		cfg.Unannounced = func(game.PlayerID) {}
	}
	if cfg.Tables == nil {
		cfg.Tables = func(context.Context, ...game.PlayerID) map[game.PlayerID]game.TableID { return nil }
	}
	if cfg.Seated == nil {
		cfg.Seated = func(context.Context, game.PlayerID) bool { return false }
	}
	if cfg.Kicked == nil {
		cfg.Kicked = func(context.Context, game.PlayerID, uint32, game.PlayerID) bool { return false }
	}
	if cfg.Here == nil {
		cfg.Here = func(context.Context, []game.PlayerID) map[game.PlayerID]wirepb.Friend_Presence { return nil }
	}
	if cfg.Publish == nil {
		cfg.Publish = func(string, *wirepb.Notice) {}
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	calls, err := home.New(home.Config{Pool: cfg.Pool, Logger: cfg.Logger})
	if err != nil {
		return nil, fmt.Errorf("people: %w", err)
	}
	s := &Service{cfg: cfg, calls: calls, askers: memo.New(memo.Options[game.PlayerID, *rate.Limiter]{MaximumSize: maxAskers})}
	for i := range s.moves {
		s.moves[i] = home.Batcher[move]{Pool: cfg.Pool, Handle: s.announce, MaxBatch: maxMoves, MaxQueued: maxQueuedMoves, Logger: cfg.Logger}
	}
	return s, nil
}

// Handler answers a request from a gateway once, from any goroutine.
type Handler = func(gateway string, req *linkpb.Request, reply func(*linkpb.Response))

// Handlers returns the handlers by method name.
func (s *Service) Handlers() map[string]Handler {
	return map[string]Handler{
		wirepb.MethodFriendList:    handler(s, s.friends),
		wirepb.MethodFriendAsk:     handler(s, s.ask),
		wirepb.MethodFriendDrop:    handler(s, s.drop),
		wirepb.MethodFriendInvite:  handler(s, s.invite),
		wirepb.MethodPlayerProfile: handler(s, s.person),
		wirepb.MethodNewsList:      s.listNews,
	}
}

func handler[Q any, P interface {
	*Q
	proto.Message
}, R proto.Message](s *Service, f func(context.Context, game.PlayerID, P) (R, error)) Handler {
	return func(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
		want := P(new(Q))
		s.calls.Answer(req, want, reply, func(ctx context.Context) (proto.Message, error) {
			return f(ctx, game.PlayerID(req.Player), want)
		})
	}
}

// often applies a player's rate limit for friend requests and invitations.
func (s *Service) often(player game.PlayerID) error {
	limit := s.askers.GetOrCreate(player, func() *rate.Limiter {
		return rate.NewLimiter(rate.Every(asksEvery), freeAsks)
	})
	if !limit.AllowN(s.cfg.Now(), 1) {
		return game.Errorf(wirepb.Code_TOO_OFTEN, "rate limit for friend requests and invitations exceeded: retry shortly")
	}
	return nil
}

// stateOf converts a friendship's state to the protocol's.
func stateOf(s store.FriendState) wirepb.Friend_State {
	switch s {
	case store.AskedFriend:
		return wirepb.Friend_ASKED
	case store.AsksFriend:
		return wirepb.Friend_ASKS
	case store.Friends:
		return wirepb.Friend_FRIENDS
	}
	return wirepb.Friend_NONE
}

func (s *Service) friends(ctx context.Context, player game.PlayerID, _ *wirepb.FriendsRequest) (*wirepb.FriendsReply, error) {
	all, err := s.cfg.People.Friends(ctx, player)
	if err != nil {
		return nil, err
	}
	var listed, friends []game.PlayerID
	for _, f := range all {
		if f.State != store.AskedFriend {
			listed = append(listed, f.Player)
		}
		if f.State == store.Friends {
			friends = append(friends, f.Player)
		}
	}
	names, here := s.cfg.Names.Of(ctx, listed...), s.cfg.Here(ctx, friends)
	answer := new(wirepb.FriendsReply)
	for _, f := range all {
		if f.State != store.AskedFriend {
			friend := &wirepb.Friend{Player: uint64(f.Player), Name: names[f.Player], State: stateOf(f.State), Presence: here[f.Player]}
			answer.Friends = append(answer.Friends, friend)
		}
	}
	s.seat(ctx, answer.Friends...)
	return answer, nil
}

func (s *Service) ask(ctx context.Context, player game.PlayerID, want *wirepb.AskFriendRequest) (*wirepb.AskFriendReply, error) {
	if (want.Player == 0) == (want.Name == "") || want.Player == uint64(player) {
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "want another player, by id or by name")
	}
	if err := s.often(player); err != nil {
		return nil, err
	}
	if want.Player != 0 {
		return new(wirepb.AskFriendReply), s.befriend(ctx, player, game.PlayerID(want.Player))
	}
	other, err := s.cfg.Find(ctx, want.Name)
	if err != nil && !errors.Is(err, store.ErrNotFound) {
		return nil, err
	}
	if err := s.checkNotBlocked(ctx, player, other); err != nil {
		return nil, err
	}
	// Reply before the write, so that neither the reply nor its timing reveals whether the name exists.
	err = s.cfg.Pool.Submit(func() {
		if other == 0 || other == player {
			return
		}
		ctx, cancel := context.WithTimeout(context.Background(), withinPush)
		defer cancel()
		err := s.befriend(ctx, player, other)
		if err != nil && !errors.Is(err, store.ErrNotFound) {
			s.cfg.Logger.Warn("cannot deliver a friend request", "by", player, "error", err)
		}
	})
	if err != nil {
		return nil, game.Errorf(wirepb.Code_BUSY, "too many concurrent requests: retry shortly")
	}
	return new(wirepb.AskFriendReply), nil
}

// checkNotBlocked returns store.ErrBlocked if the player has blocked the other. It takes as long if the other does not exist.
func (s *Service) checkNotBlocked(ctx context.Context, player, other game.PlayerID) error {
	blocked, err := s.cfg.People.Blocked(ctx, player)
	if slices.Contains(blocked, other) {
		return store.ErrBlocked
	}
	return err
}

func (s *Service) befriend(ctx context.Context, player, other game.PlayerID) error {
	state, fresh, err := s.cfg.People.Ask(ctx, player, other, maxFriends, s.cfg.Now())
	if errors.Is(err, store.ErrFull) {
		return game.Errorf(wirepb.Code_FRIENDS_FULL, "at most %d friends and requests", maxFriends)
	}
	if err != nil || !fresh {
		return err
	}
	if state == store.Friends {
		s.tell(ctx, other, player, wirepb.Friend_FRIENDS)
		s.tell(ctx, player, other, wirepb.Friend_FRIENDS)
	} else {
		s.tell(ctx, other, player, wirepb.Friend_ASKS)
	}
	return nil
}

// tell notifies a player of the new state of the friendship with another player.
func (s *Service) tell(ctx context.Context, player, about game.PlayerID, state wirepb.Friend_State) {
	f := &wirepb.Friend{Player: uint64(about), Name: s.cfg.Names.Of(ctx, about)[about], State: state}
	if state == wirepb.Friend_FRIENDS {
		f.Presence = s.cfg.Here(ctx, []game.PlayerID{about})[about]
		s.seat(ctx, f)
	}
	s.cfg.Tell(ctx, []game.PlayerID{player}, &wirepb.Notice{Body: &wirepb.Notice_Friend{Friend: f}})
}

func (s *Service) drop(ctx context.Context, player game.PlayerID, want *wirepb.DropFriendRequest) (*wirepb.DropFriendReply, error) {
	return new(wirepb.DropFriendReply), s.cfg.People.Drop(ctx, player, game.PlayerID(want.Player))
}

// standing returns the state of a player's friendship with another.
func (s *Service) standing(ctx context.Context, player, other game.PlayerID) (store.FriendState, error) {
	all, err := s.cfg.People.Friends(ctx, player)
	for _, f := range all {
		if f.Player == other {
			return f.State, err
		}
	}
	return store.NoFriend, err
}

func (s *Service) invite(ctx context.Context, player game.PlayerID, want *wirepb.InviteRequest) (*wirepb.InviteReply, error) {
	if want.Room == 0 || want.Room > maxRoom {
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "no room has this code")
	}
	if err := s.often(player); err != nil {
		return nil, err
	}
	friend := game.PlayerID(want.Player)
	if err := s.checkNotBlocked(ctx, player, friend); err != nil {
		return nil, err
	}
	state, err := s.standing(ctx, player, friend)
	if err != nil {
		return nil, err
	}
	if state != store.Friends {
		return nil, game.Errorf(wirepb.Code_NOT_FOUND, "only friends can be invited")
	}
	if s.cfg.Kicked(ctx, player, want.Room, friend) {
		return nil, game.Errorf(wirepb.Code_KICKED, "the host has removed this friend from the room")
	}
	by := &wirepb.Person{Player: uint64(player), Name: s.cfg.Names.Of(ctx, player)[player]}
	reached := s.cfg.Tell(ctx, []game.PlayerID{friend}, &wirepb.Notice{Body: &wirepb.Notice_Invited{Invited: &wirepb.Invited{By: by, Room: want.Room}}})
	return &wirepb.InviteReply{There: len(reached) > 0}, nil
}

// seat fills in the tables of the friends who are playing.
func (s *Service) seat(ctx context.Context, friends ...*wirepb.Friend) {
	var playing []game.PlayerID
	for _, f := range friends {
		if f.Presence == wirepb.Friend_PLAYING {
			playing = append(playing, game.PlayerID(f.Player))
		}
	}
	tables := s.cfg.Tables(ctx, playing...)
	for _, f := range friends {
		f.Table = uint64(tables[game.PlayerID(f.Player)])
	}
}

// person answers player.profile.
func (s *Service) person(ctx context.Context, player game.PlayerID, want *wirepb.PersonRequest) (*wirepb.PersonReply, error) {
	other := game.PlayerID(want.Player)
	if other == 0 {
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "want a player")
	}
	p, err := s.cfg.Results.Profile(ctx, other)
	if errors.Is(err, store.ErrNotFound) {
		p, err = store.Profile{Rating: rating.Newcomer().Shown()}, nil
	}
	if err != nil {
		return nil, err
	}
	name := s.cfg.Names.Of(ctx, other)[other]
	if name == "" {
		return nil, game.Errorf(wirepb.Code_NOT_FOUND, "no player has this ID")
	}
	answer := &wirepb.PersonReply{Player: want.Player, Name: name, Rating: p.Rating, Score: p.Score, Hands: p.Hands}
	standings, err := s.cfg.Standings(ctx, []game.PlayerID{other}, 1<<30) // a first day far in the future: no daily gains are needed
	if err != nil {
		return nil, err
	}
	if len(standings) > 0 {
		won := make(map[string]int64)
		for _, g := range standings[0].Gains {
			won[g.Mode] += g.Score
		}
		for _, k := range standings[0].Skills {
			if k.Mode != "" {
				answer.Modes = append(answer.Modes, &wirepb.ModeRecord{Mode: k.Mode, Rating: k.Rating, Score: won[k.Mode]})
			}
		}
	}
	hands, err := s.cfg.Results.Hands(ctx, other, 0, maxRead)
	if err != nil {
		return nil, err
	}
	public := s.cfg.Public()
	for _, h := range hands {
		if len(answer.Recent) < maxRecent && slices.Contains(public, h.Queue) {
			answer.Recent = append(answer.Recent, &wirepb.PublicHand{Queue: h.Queue, Score: h.Score, FinishedUnixMs: h.Finished.UnixMilli()})
		}
	}
	if other == player { // a browser tab without the session reads the player's own presence before it takes the session over
		answer.Friend = &wirepb.Friend{Player: want.Player, Name: name, Presence: s.cfg.Here(ctx, []game.PlayerID{player})[player]}
		if answer.Friend.Presence == wirepb.Friend_ONLINE && s.cfg.Seated(ctx, player) { // the session may be showing a correspondence match while the player has a live seat
			answer.Friend.Presence = wirepb.Friend_PLAYING
		}
		return answer, nil
	}
	state, err := s.standing(ctx, player, other)
	if err != nil {
		return nil, err
	}
	answer.Friend = &wirepb.Friend{Player: want.Player, Name: name, State: stateOf(state)}
	if state == store.Friends {
		answer.Friend.Presence = s.cfg.Here(ctx, []game.PlayerID{other})[other]
		s.seat(ctx, answer.Friend)
	}
	blocked, err := s.cfg.People.Blocked(ctx, player)
	answer.Blocked = slices.Contains(blocked, other)
	return answer, err
}
