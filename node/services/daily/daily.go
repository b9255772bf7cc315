// Package daily deals every player the same hand once a day, against the same strong bots (daily.get, daily.play).
//
//	s, err := daily.New(daily.Config{Dailies: store, Games: games, Pool: pool, Now: time.Now, TimeZone: zone, Names: names, Logger: log})
//	dispatch.Handle("daily.play", s.Play)
//
// A day's secret is stored in the database one day ahead, and the commitment to it is public from then on. The seed is revealed when
// the day is open, which is Grace after its end. Until then no player gets a record of the hand, even after playing it, because the
// player might have a second account. Players can still tell others what they saw at the table; that is a known limitation.
//
// A daily hand needs no shard, since only its player advances it. It is a node/table table, stored in the database between moves. So
// any node can continue it, and a stored move cannot be taken back. Of two answers to one prompt, the first to be stored counts.
//
// Bots run within the compute limit of home.Thinkers. node/host wires the package.
package daily

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/duty"
	"teahouse/node/runtime/home"
	"teahouse/node/table"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/fair"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// Grace is how long after the end of a day a player may still finish a started hand.
const Grace = 30 * time.Minute

// beat is the granularity to which the response time of daily.play is padded.
const beat = 50 * time.Millisecond

// recentDays is how many of a player's recent results daily.get returns.
const recentDays = 30

type Config struct {
	Dailies  store.Dailies        // required
	Games    map[string]game.Game // by name; required
	Game     string               // the game of the daily hand; default mahjong
	Pool     home.Pool            // required
	Now      func() time.Time     // required
	TimeZone *time.Location       // time zone of the day boundaries; nil = UTC
	Names    home.Names           // looks up players' names
	Thinkers *home.Thinkers       // default: a limit that is not shared with other services
	Timeout  time.Duration        // limit for one call; default 3 s
	Logger   *slog.Logger         // default none
}

// Service is safe for concurrent use.
type Service struct {
	cfg   Config
	calls *home.Calls
}

// New validates cfg and returns the service.
func New(cfg Config) (*Service, error) {
	if cfg.Dailies == nil || len(cfg.Games) == 0 || cfg.Now == nil {
		return nil, errors.New("daily: store, games and a clock are required")
	}
	if cfg.Thinkers == nil {
		cfg.Thinkers = home.NewThinkers()
	}
	if cfg.Game == "" {
		cfg.Game = "mahjong"
	}
	calls, err := home.New(home.Config{Pool: cfg.Pool, Timeout: cfg.Timeout, Logger: cfg.Logger})
	if err != nil {
		return nil, fmt.Errorf("daily: %w", err)
	}
	return &Service{cfg, calls}, nil
}

const dayLength = 24 * time.Hour

// today returns the current day's number, and when it ends.
func (s *Service) today() (day int32, ends time.Time) {
	now := s.cfg.Now()
	clock := store.DayClock(now, s.cfg.TimeZone)
	day = int32(clock.Unix() / int64(dayLength/time.Second))
	return day, s.ends(day)
}

// ends returns when a day ends. A change to or from daylight saving time makes a day an hour shorter or longer.
func (s *Service) ends(day int32) time.Time {
	zone := s.cfg.TimeZone
	if zone == nil {
		zone = time.UTC
	}
	y, m, d := time.Unix(int64(day+1)*int64(dayLength/time.Second), 0).UTC().Date()
	return time.Date(y, m, d, 0, 0, 0, 0, zone)
}

// Open reports whether the hand of a day is public.
func (s *Service) Open(day int32) bool { return !s.cfg.Now().Before(s.ends(day).Add(Grace)) }

// Run creates each day's hand on the day before, even without requests, so that its commitment predates the day.
func (s *Service) Run(ctx context.Context) error {
	for tick := time.NewTicker(time.Hour); ; {
		day, _ := s.today()
		asking, done := context.WithTimeout(ctx, time.Minute)
		_, err := s.deal(asking, day+1)
		done()
		duty.DailyHand.End(ctx, err)
		if err != nil && ctx.Err() == nil && s.cfg.Logger != nil {
			s.cfg.Logger.Warn("cannot prepare tomorrow's daily hand", "err", err)
		}
		select {
		case <-ctx.Done():
			tick.Stop()
			return nil
		case <-tick.C:
		}
	}
}

// deal returns the deal of a day. The first call for a day creates it.
func (s *Service) deal(ctx context.Context, day int32) (store.Daily, error) {
	g, ok := s.cfg.Games[s.cfg.Game]
	if !ok {
		return store.Daily{}, game.Errorf(wirepb.Code_NOT_FOUND, "no daily hand")
	}
	rules, err := g.Rules(nil)
	if err != nil {
		return store.Daily{}, err
	}
	secret := make([]byte, fair.SeedLen)
	_, _ = rand.Read(secret) // never fails
	return s.cfg.Dailies.Daily(ctx, store.Daily{Day: day, Secret: secret, Game: s.cfg.Game, Version: g.Version(), Rules: rules})
}

// seed returns the seed that a day's commitment covers.
func seed(d store.Daily) [fair.SeedLen]byte { return table.HandSeed(d.Secret, 1) }

func commitment(d store.Daily) []byte {
	hash := fair.Commitment(seed(d), uint64(store.DailyTable(d.Day)), 1)
	return hash[:]
}

// Get answers daily.get.
func (s *Service) Get(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	var want wirepb.DailyRequest
	s.calls.Answer(req, &want, reply, func(ctx context.Context) (proto.Message, error) {
		return s.get(ctx, want.Day, game.PlayerID(req.Player))
	})
}

func (s *Service) get(ctx context.Context, wanted uint32, player game.PlayerID) (*wirepb.DailyReply, error) {
	today, _ := s.today()
	day := today
	if wanted != 0 {
		if wanted > uint32(today) {
			return nil, game.Errorf(wirepb.Code_NOT_FOUND, "that day has not started yet")
		}
		day = int32(wanted)
	}
	var d store.Daily
	var err error
	if day == today {
		d, err = s.deal(ctx, day)
	} else {
		d, err = s.cfg.Dailies.Dealt(ctx, day)
	}
	if err != nil {
		return nil, refused(err)
	}
	ends := s.ends(day)
	r := &wirepb.DailyReply{
		Day: uint32(day), Today: uint32(today), EndsMs: uint64(ends.UnixMilli()), OpensMs: uint64(ends.Add(Grace).UnixMilli()),
		Commitment: commitment(d), Game: d.Game, Rules: d.Rules,
	}
	if day == today {
		next, err := s.deal(ctx, day+1)
		if err != nil {
			return nil, err
		}
		r.NextCommitment = commitment(next)
	}
	recent, err := s.cfg.Dailies.Attempts(ctx, player, recentDays)
	if err != nil {
		return nil, err
	}
	for _, a := range recent {
		if a.Day == day {
			r.Mine = result(a)
		}
		r.Recent = append(r.Recent, result(a))
	}
	if r.Mine == nil && day != today && len(recent) == recentDays {
		switch a, err := s.cfg.Dailies.Attempt(ctx, day, player); {
		case err == nil:
			r.Mine = result(a)
		case !errors.Is(err, store.ErrNotFound):
			return nil, err
		}
	}
	open := s.Open(day)
	if open {
		told := seed(d)
		r.Seed = told[:]
	}
	if open || r.Mine.GetDone() {
		scores, err := s.cfg.Dailies.Scores(ctx, day)
		if err != nil {
			return nil, err
		}
		r.Field = field(scores, r.Mine)
	}
	return r, nil
}

func result(a store.Attempt) *wirepb.DailyResult {
	return &wirepb.DailyResult{Day: uint32(a.Day), Done: a.Done, Points: a.Points, Streak: uint32(a.Streak)}
}

// field compares a result with all others on the same deal. Without a finished result it gives only the overall figures.
func field(scores []store.Scored, mine *wirepb.DailyResult) *wirepb.DailyField {
	f := new(wirepb.DailyField)
	sum := int64(0)
	for _, s := range scores { // scores are sorted, lowest first
		f.Players += uint32(s.Players)
		f.Best = s.Points
		sum += s.Points * s.Players
		switch {
		case !mine.GetDone():
		case s.Points < mine.Points:
			f.Below += uint32(s.Players)
		case s.Points == mine.Points:
			f.Same = uint32(s.Players)
		}
	}
	if f.Players > 0 {
		f.MeanCents = sum * 100 / int64(f.Players)
	}
	return f
}

// Play answers daily.play.
func (s *Service) Play(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	want := new(wirepb.DailyPlayRequest)
	s.calls.Answer(req, want, reply, func(ctx context.Context) (proto.Message, error) {
		player, began := game.PlayerID(req.Player), time.Now()
		leave, err := s.cfg.Thinkers.Enter(ctx, player)
		if err != nil {
			return nil, err
		}
		// Pad the response time: the bots' thinking time would reveal whether one had a secret prompt.
		defer func() { time.Sleep(beat - time.Since(began)%beat) }()
		defer leave()
		return s.play(ctx, want, player)
	})
}

func (s *Service) play(ctx context.Context, want *wirepb.DailyPlayRequest, player game.PlayerID) (*wirepb.DailyPlayReply, error) {
	today, _ := s.today()
	day := int32(want.Day)
	if want.Day > uint32(today) || s.Open(day) {
		return nil, game.Errorf(wirepb.Code_NOT_FOUND, "that day is over or has not started yet")
	}
	a, err := s.cfg.Dailies.Attempt(ctx, day, player)
	if errors.Is(err, store.ErrNotFound) && day == today && want.Number == 0 {
		a, err = s.begin(ctx, day, player)
	}
	if err != nil {
		return nil, refused(err)
	}
	at, err := s.back(a)
	if err != nil {
		return nil, err
	}
	if want.Last != 0 && len(at.events(want.Last-1)) == 0 { // as after a restore from a dump
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "this hand has no event %d: resume it with last = 0", want.Last)
	}
	if want.Number != 0 {
		if err := s.answer(ctx, want, &a, at); err != nil {
			return nil, err
		}
	}
	return &wirepb.DailyPlayReply{Events: at.events(want.Last), NextNumber: uint64(a.Answers) + 1}, nil
}

func (s *Service) begin(ctx context.Context, day int32, player game.PlayerID) (store.Attempt, error) {
	d, err := s.deal(ctx, day)
	if err != nil {
		return store.Attempt{}, err
	}
	at, err := sit(s.cfg.Games[d.Game], d, player, s.cfg.Names.Of(ctx, player)[player])
	if err != nil {
		return store.Attempt{}, err
	}
	if err := at.goOn(ctx); err != nil {
		return store.Attempt{}, err
	}
	a := store.Attempt{Day: day, Player: player, AtMs: s.cfg.Now().UnixMilli()}
	if a.State, err = at.state(); err != nil {
		return store.Attempt{}, err
	}
	return s.cfg.Dailies.Begin(ctx, a)
}

func (s *Service) back(a store.Attempt) (*solo, error) {
	at, err := back(a.State, func(name string) (game.Game, bool) {
		g, ok := s.cfg.Games[name]
		return g, ok
	}, a.Player)
	if err != nil { // a newer build wrote the stored state, or the state is corrupt
		s.calls.Logger().Error("cannot resume a daily hand", "day", a.Day, "player", a.Player, "err", err)
		return nil, game.Errorf(wirepb.Code_INTERNAL, "")
	}
	return at, nil
}

// answer applies the player's move and the bots' replies, and stores the result. A resend changes nothing and succeeds.
func (s *Service) answer(ctx context.Context, want *wirepb.DailyPlayRequest, a *store.Attempt, at *solo) error {
	if want.Prompt == 0 { // a daily hand takes no unprompted command, such as turning on auto-play or sending a nonce for the deal
		return game.Errorf(wirepb.Code_NOT_OFFERED, "only answers to prompts are accepted")
	}
	if err := at.answer(want.Number, want.Prompt, want.Move); err != nil || want.Number == uint64(a.Answers) {
		return err
	}
	if err := at.goOn(ctx); err != nil {
		return err
	}
	next := *a
	next.Answers++
	if r, over := at.result(); over {
		next.Done, next.Points = true, r.Scores[at.seat]
	}
	var err error
	if next.State, err = at.state(); err != nil {
		return err
	}
	stored, err := s.cfg.Dailies.Answer(ctx, next)
	if errors.Is(err, store.ErrReplaced) {
		return game.Errorf(wirepb.Code_PROMPT_GONE, "the prompt was answered from another session")
	}
	if err == nil {
		*a = stored
	}
	return err
}

// Record returns the archive of a player's hand, once that day's hand is public (see Open).
func (s *Service) Record(ctx context.Context, day int32, player game.PlayerID) ([]byte, error) {
	a, err := s.cfg.Dailies.Attempt(ctx, day, player)
	switch {
	case err != nil:
		return nil, err
	case !a.Done || !s.Open(day):
		return nil, store.ErrNotOver
	}
	at, err := s.back(a)
	if err != nil {
		return nil, err
	}
	r, _ := at.result()
	return r.Archive, nil
}

func refused(err error) error {
	if errors.Is(err, store.ErrNotFound) {
		return game.Errorf(wirepb.Code_NOT_FOUND, "there is no hand for that day")
	}
	return err
}
