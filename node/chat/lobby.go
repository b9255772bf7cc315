package chat

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"
	"google.golang.org/protobuf/proto"

	"teahouse/node/topic"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/panics"
	"teahouse/pkg/retry"
	"teahouse/pkg/wire/wirepb"
)

const (
	maxWaiting = 256 // lines that wait for the database; beyond it BUSY
	// Everybody in the lobby hears every line, so a node takes only so many from all players together.
	loudLines, loudEvery = 60, 50 * time.Millisecond
	// keepWithin is how long the lobby waits for the database before it talks on without it; tryAgain how long until that is asked again.
	keepWithin = time.Second
	tryAgain   = 2 * time.Second
	mutesEvery = 5 * time.Second
	// newestFor is how long newcomers are shown the same lines. Who lacks some sees that by the next line's number.
	newestFor = 200 * time.Millisecond
	maxMuted  = 10_000
)

// lobby keeps and publishes lines. What comes while a batch is written is the next one.
type lobby struct {
	s       *Service
	waiting chan spoken
	loud    *rate.Limiter
	away    atomic.Bool // the database does not answer

	mu     sync.Mutex
	newest *wirepb.EnterChatReply // for a moment, because after a gateway's end all come at once
	looked time.Time              // when that was read
	recent []game.Line            // that this node has published, for when the database is away
	muted  map[game.PlayerID]bool // as the database has said lately
}

// spoken is a line that waits, with its player's call.
type spoken struct {
	player  game.PlayerID
	want    *wirepb.SayRequest
	known   string // the player's name, if nobody else knows it
	account bool
	reply   func(*linkpb.Response)
}

func newLobby(s *Service) *lobby {
	return &lobby{
		s: s, waiting: make(chan spoken, maxWaiting), loud: rate.NewLimiter(rate.Every(loudEvery), loudLines),
		muted: make(map[game.PlayerID]bool),
	}
}

// take puts a line behind the others, and never waits.
func (l *lobby) take(line spoken) {
	if l.loud.AllowN(l.s.cfg.Now(), 1) {
		select {
		case l.waiting <- line:
			return
		default:
		}
	}
	l.s.refused.Add(1)
	refuse(line.reply, game.Errorf(wirepb.Code_BUSY, "the lobby's rate limit is exceeded: retry shortly"))
}

func (l *lobby) run(ctx context.Context) error {
	var watching sync.WaitGroup
	defer watching.Wait()
	watching.Go(func() { l.watch(ctx) })
	for {
		select {
		case <-ctx.Done():
			return nil
		case first := <-l.waiting:
			batch := []spoken{first}
			for len(l.waiting) > 0 && len(batch) < maxLines {
				batch = append(batch, <-l.waiting)
			}
			l.publish(ctx, batch)
		}
	}
}

// publish checks a batch, stores it if the database answers, and sends it to the lobby.
func (l *lobby) publish(ctx context.Context, batch []spoken) {
	var lines []game.Line
	var from []spoken
	var speakers []game.PlayerID
	for _, b := range batch {
		speakers = append(speakers, b.player)
	}
	names := l.s.cfg.Names.Of(ctx, speakers...)
	admit := l.s.admission(ctx, speakers...)
	for _, b := range batch {
		if err := admit(b.player); err != nil && !b.account {
			refuse(b.reply, err)
			continue
		}
		var line game.Line
		err := panics.Try(func() (err error) {
			line, err = l.s.clean(b.player, b.want, cmp.Or(names[b.player], b.known))
			return err
		})
		if err != nil {
			refuse(b.reply, err)
			continue
		}
		lines, from = append(lines, line), append(from, b)
	}
	kept := l.keep(ctx, lines)
	for i, line := range kept {
		if line.Key == 0 {
			refuse(from[i].reply, l.s.mutedUntil(ctx, from[i].player))
			continue
		}
		l.s.said.Add(1)
		if line.Number == 0 {
			l.s.unkept.Add(1)
		}
		l.s.cfg.Publish(topic.Lobby, notice(&wirepb.Said{Line: shown(line), Place: &wirepb.Said_Lobby{Lobby: true}}))
		answer(from[i].reply, &wirepb.SayReply{Line: shown(line)})
	}
}

// keep returns the lines as they are told; those of muted players are empty.
func (l *lobby) keep(ctx context.Context, lines []game.Line) []game.Line {
	if len(lines) == 0 {
		return nil
	}
	if !l.away.Load() {
		ctx, cancel := context.WithTimeout(ctx, keepWithin)
		defer cancel()
		kept, err := l.s.cfg.Talks.Say(ctx, lines)
		if err == nil {
			l.mu.Lock()
			defer l.mu.Unlock()
			for i, line := range kept {
				if line.Number == 0 {
					kept[i], l.muted[line.Player] = game.Line{}, true
				} else {
					l.rememberLocked(line)
				}
			}
			return kept
		}
		l.lost(err)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	said := slices.Clone(lines)
	for i, line := range said {
		same := func(r game.Line) bool { return r.Player == line.Player && r.Key == line.Key }
		if l.muted[line.Player] {
			said[i] = game.Line{}
		} else if j := slices.IndexFunc(l.recent, same); j >= 0 { // sent again
			said[i] = l.recent[j]
		} else {
			l.rememberLocked(line)
		}
	}
	return said
}

func (l *lobby) rememberLocked(line game.Line) {
	if len(l.recent) >= maxLines {
		l.recent = slices.Delete(l.recent, 0, 1)
	}
	l.recent = append(l.recent, line)
}

// lost notes that the database does not answer.
func (l *lobby) lost(err error) {
	if !l.away.Swap(true) {
		l.s.cfg.Logger.Warn("cannot save lobby messages; chat continues without history", "error", err)
	}
}

// watch polls the mutes, the limit on public chat and the database's health until ctx ends.
func (l *lobby) watch(ctx context.Context) {
	for {
		muted, err := l.mutes(ctx)
		pause := mutesEvery
		switch {
		case ctx.Err() != nil:
			return
		case err != nil:
			l.lost(err)
			pause = tryAgain
		default:
			l.mu.Lock()
			l.muted = muted
			l.mu.Unlock()
			if l.away.Swap(false) {
				l.s.cfg.Logger.Info("lobby messages are being saved again")
			}
			l.s.admission(ctx) // refreshes the limit
		}
		if !retry.Sleep(ctx, pause) {
			return
		}
	}
}

func (l *lobby) mutes(ctx context.Context) (map[game.PlayerID]bool, error) {
	ctx, cancel := context.WithTimeout(ctx, keepWithin)
	defer cancel()
	players, err := l.s.cfg.Talks.Muted(ctx, l.s.cfg.Now(), maxMuted)
	muted := make(map[game.PlayerID]bool, len(players))
	for _, p := range players {
		muted[p] = true
	}
	return muted, err
}

// Line is what others at a table, or in a room, see of a text or an emote. Who is muted is known from some seconds ago. Play waits while it looks
// at a text: so it looks at few of a player, and whatever he sends does not end the process.
func (s *Service) Line(player game.PlayerID, text string, emote wirepb.ChatLine_Emote) (line *wirepb.ChatLine, err error) {
	s.lobby.mu.Lock()
	silent := s.lobby.muted[player]
	s.lobby.mu.Unlock()
	if silent {
		return nil, muted()
	}
	if err := s.often(s.sitters, player, looksEvery, freeLooks); err != nil {
		return nil, err
	}
	err = panics.Try(func() (err error) {
		line, err = s.cfg.Words().Line(text, emote)
		return err
	})
	if _, panicked := errors.AsType[*panics.Panic](err); panicked {
		s.cfg.Logger.Error("cannot decode a chat message", "player", player, "error", err)
		return nil, game.Errorf(wirepb.Code_INTERNAL, "the message cannot be decoded")
	}
	return line, err
}

// read returns the newest lines of the database.
func (l *lobby) read(ctx context.Context, limit int) ([]game.Line, uint64, error) {
	ctx, cancel := context.WithTimeout(ctx, keepWithin)
	defer cancel()
	return l.s.cfg.Talks.Lines(ctx, 0, 0, 0, newest, limit)
}

// enter answers chat.enter: the gateway, which sees that, brings the topic to the session.
func (s *Service) enter(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	want := new(wirepb.EnterChatRequest)
	if s.lobby.away.Load() && req.Player != 0 && proto.Unmarshal(req.Payload, want) == nil {
		limit, err := limitOf(want.Limit)
		if err != nil {
			refuse(reply, err)
			return
		}
		answer(reply, s.lobby.remembered(limit)) // nothing that waits for the database stands before it
		return
	}
	if newest := s.lobby.justRead(); newest != nil && req.Player != 0 && len(req.Payload) == 0 {
		answer(reply, newest)
		return
	}
	s.calls.Answer(req, want, reply, func(ctx context.Context) (proto.Message, error) {
		limit, err := limitOf(want.Limit)
		if err != nil {
			return nil, err
		}
		looked := s.cfg.Now()
		lines, last, err := s.lobby.read(ctx, limit)
		if err != nil {
			s.lobby.lost(err)
			return s.lobby.remembered(limit), nil
		}
		r := &wirepb.EnterChatReply{Lines: allShown(lines), Last: last}
		if want.Limit == 0 {
			s.lobby.mu.Lock()
			s.lobby.newest, s.lobby.looked = r, looked
			s.lobby.mu.Unlock()
		}
		return r, nil
	})
}

// justRead is what newcomers who name no limit are shown, if it was read a moment ago.
func (l *lobby) justRead() *wirepb.EnterChatReply {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.s.cfg.Now().Sub(l.looked) >= newestFor {
		return nil
	}
	return l.newest
}

func (l *lobby) remembered(limit int) *wirepb.EnterChatReply {
	l.mu.Lock()
	defer l.mu.Unlock()
	lines := l.recent[max(0, len(l.recent)-limit):]
	r := &wirepb.EnterChatReply{Lines: allShown(lines), Forgetful: true}
	for _, line := range lines {
		r.Last = max(r.Last, line.Number)
	}
	return r
}

func answer(reply func(*linkpb.Response), m proto.Message) {
	payload, err := proto.Marshal(m)
	if err != nil {
		reply(&linkpb.Response{Code: wirepb.Code_INTERNAL, Detail: err.Error()})
		return
	}
	reply(&linkpb.Response{Payload: payload})
}
