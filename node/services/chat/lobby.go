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

	"teahouse/node/runtime/duty"
	"teahouse/node/services/topic"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const (
	maxWaiting = 256 // limit on messages that wait for the database; further ones get BUSY
	// Every message goes to all players in the lobby, so a node also limits the rate of all its players together.
	loudLines, loudEvery = 60, 50 * time.Millisecond
	// keepWithin is how long the lobby waits for the database before it continues without it. tryAgain is the pause before a retry.
	keepWithin = time.Second
	tryAgain   = 2 * time.Second
	mutesEvery = 5 * time.Second
	// newestFor is how long entering players get the same cached history. A client detects missing messages by the next one's number.
	newestFor = 200 * time.Millisecond
	mutesPage = 1000
)

// lobby stores and publishes messages. Those that arrive while a batch is written form the next batch.
type lobby struct {
	s            *Service
	waiting      chan queuedMessage
	lobbyLimiter *rate.Limiter
	databaseDown atomic.Bool // the database is unreachable
	saved        []byte      // the content of Config.File; used only by watch

	mu     sync.Mutex
	newest *wirepb.EnterChatReply // cached briefly, because all clients of a failed gateway enter at once
	looked time.Time              // when newest was read from the database
	recent []store.Line           // the last messages that this node published; the history while the database is unreachable
	muted  map[game.PlayerID]bool // muted players, as last read from the database
}

// queuedMessage is a queued message with its pending call.
type queuedMessage struct {
	player  game.PlayerID
	want    *wirepb.SayRequest
	known   string // the name from the player's token, used if the lookup finds none
	account bool
	reply   func(*linkpb.Response)
}

func newLobby(s *Service) *lobby {
	return &lobby{
		s: s, waiting: make(chan queuedMessage, maxWaiting), lobbyLimiter: rate.NewLimiter(rate.Every(loudEvery), loudLines),
		muted: make(map[game.PlayerID]bool),
	}
}

// take queues a message, or refuses it with BUSY. It never blocks.
func (l *lobby) take(line queuedMessage) {
	if l.lobbyLimiter.AllowN(l.s.cfg.Now(), 1) {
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
			batch := []queuedMessage{first}
			for len(l.waiting) > 0 && len(batch) < maxLines {
				batch = append(batch, <-l.waiting)
			}
			l.publish(ctx, batch)
		}
	}
}

// publish checks a batch, stores it if the database answers, and sends it to the lobby.
func (l *lobby) publish(ctx context.Context, batch []queuedMessage) {
	var lines []store.Line
	var from []queuedMessage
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
		var line store.Line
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

// keep stores messages if it can, and returns them ready to publish. A muted player's message is returned as a zero Line.
func (l *lobby) keep(ctx context.Context, lines []store.Line) []store.Line {
	if len(lines) == 0 {
		return nil
	}
	if !l.databaseDown.Load() {
		ctx, cancel := context.WithTimeout(ctx, keepWithin)
		defer cancel()
		kept, err := l.s.cfg.Talks.Say(ctx, lines)
		if err == nil {
			l.mu.Lock()
			defer l.mu.Unlock()
			for i, line := range kept {
				if line.Number == 0 {
					kept[i], l.muted[line.Player] = store.Line{}, true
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
		same := func(r store.Line) bool { return r.Player == line.Player && r.Key == line.Key }
		if l.muted[line.Player] {
			said[i] = store.Line{}
		} else if j := slices.IndexFunc(l.recent, same); j >= 0 { // a resend
			said[i] = l.recent[j]
		} else {
			l.rememberLocked(line)
		}
	}
	return said
}

func (l *lobby) rememberLocked(line store.Line) {
	if len(l.recent) >= maxLines {
		l.recent = slices.Delete(l.recent, 0, 1)
	}
	l.recent = append(l.recent, line)
}

// lost records that the database is unreachable.
func (l *lobby) lost(err error) {
	if !l.databaseDown.Swap(true) {
		l.s.cfg.Logger.Warn("cannot save lobby messages; chat continues without history", "error", err)
	}
}

// watch polls the mutes, the limit on public chat and the database's health until ctx ends.
func (l *lobby) watch(ctx context.Context) {
	started := false // before the first success, the node may still be proving its database
	for {
		muted, err := l.mutes(ctx)
		pause := mutesEvery
		switch {
		case ctx.Err() != nil:
			return
		case err != nil:
			if started {
				l.lost(err)
			}
			pause = tryAgain
		default:
			started = true
			l.mu.Lock()
			l.muted = muted
			l.mu.Unlock()
			if l.databaseDown.Swap(false) {
				l.s.cfg.Logger.Info("lobby messages are being saved again")
			}
			l.s.admission(ctx) // called only to refresh the cached limit on public chat
		}
		duty.Mutes.End(ctx, cmp.Or(err, l.save()))
		if !retry.Sleep(ctx, pause) {
			return
		}
	}
}

// mutes reads all muted players.
func (l *lobby) mutes(ctx context.Context) (map[game.PlayerID]bool, error) {
	muted := make(map[game.PlayerID]bool)
	for after := game.PlayerID(0); ; {
		players, next, err := l.mutesAfter(ctx, after)
		for _, p := range players {
			muted[p] = true
		}
		if err != nil || next == 0 {
			return muted, err
		}
		after = next
	}
}

// mutesAfter reads a page of muted players.
func (l *lobby) mutesAfter(ctx context.Context, after game.PlayerID) (players []game.PlayerID, next game.PlayerID, err error) {
	ctx, cancel := context.WithTimeout(ctx, keepWithin)
	defer cancel()
	return l.s.cfg.Talks.MutedAfter(ctx, l.s.cfg.Now(), after, mutesPage)
}

// Line returns a text or an emote as the others at a table or in a room will see it. The list of muted players may be a few seconds
// old. Play waits while Line runs, so each player's calls are rate-limited, and a panic on any input is recovered.
func (s *Service) Line(player game.PlayerID, text string, emote wirepb.ChatLine_Emote) (line *wirepb.ChatLine, err error) {
	s.lobby.mu.Lock()
	silent := s.lobby.muted[player]
	s.lobby.mu.Unlock()
	if silent {
		return nil, muted()
	}
	if err := s.checkRate(s.sitters, player, looksEvery, freeLooks); err != nil {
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

// read returns the newest lobby messages from the database.
func (l *lobby) read(ctx context.Context, limit int) ([]store.Line, uint64, error) {
	ctx, cancel := context.WithTimeout(ctx, keepWithin)
	defer cancel()
	return l.s.cfg.Talks.Lines(ctx, 0, 0, 0, newest, limit)
}

// enter answers chat.enter. When the gateway sees the reply, it subscribes the session to the lobby topic.
func (s *Service) enter(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	want := new(wirepb.EnterChatRequest)
	if s.lobby.databaseDown.Load() && req.Player != 0 && proto.Unmarshal(req.Payload, want) == nil {
		limit, err := limitOf(want.Limit)
		if err != nil {
			refuse(reply, err)
			return
		}
		answer(reply, s.lobby.remembered(limit)) // bypasses the pool, whose jobs may be waiting for the database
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

// justRead returns the cached reply for requests without a limit, or nil if it is older than newestFor.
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
