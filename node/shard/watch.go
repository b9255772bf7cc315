package shard

import (
	"cmp"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/relay"
	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	// maxShows limits the tables of a shard that have spectators at one time, because each is replayed for them.
	maxShows = 200
	// showEvery is how often shows advance, and so the most that is added to the spectator delay.
	showEvery = 250 * time.Millisecond
	// watchAnswer is the timeout of a gateway's long poll; the gateway then asks again.
	watchAnswer = 4 * time.Second
	// unwatchedFor is how long a show is kept without a request.
	unwatchedFor = 20 * time.Second
)

// show is the delayed replay of a table for the gateways that have spectators. Only the leader has shows. The next leader builds the
// same ones from the same records, except for hands that have already ended.
type show struct {
	show  *table.Show  // owned by a worker while it plays
	table *table.Table // guarded by Shard.mu; the shard may remove it before the show has ended
	asks  []watchAsk   // long polls without a reply
	asked uint64       // log time of the last request
	delay time.Duration

	// As of the recordings that the show has:
	openHand     uint32        // the hand in play; 0 = none
	signalsUntil time.Duration // the signals of that hand that have arrived by then are old enough
}

type watchAsk struct {
	ask   *linkpb.Watch
	until uint64 // log time
	reply func(*linkpb.Response)
}

// handleWatch serves a gateway's long poll for a table's spectators. It needs no log entry: a leader that has been replaced may show
// less, but nothing wrong.
func (s *Shard) handleWatch(req *linkpb.Request, reply func(*linkpb.Response), looked bool) error {
	id := game.TableID(req.GetTable())
	ask := &linkpb.Watch{}
	if err := decode(req, ask); err != nil {
		return err
	}
	switch now, before := s.known.has(id); {
	case id.Shard() != s.cfg.Group:
		return game.Errorf(wirepb.Code_BAD_REQUEST, "table %v does not belong to shard %d", id, s.cfg.Group)
	case now || before: // a show may last longer than its table
	case looked:
		return game.Errorf(wirepb.Code_TABLE_UNAVAILABLE, "the table is not here yet")
	default:
		return s.look(
			func() { replyIfError(s.handleWatch(req, reply, true), reply) },
			func(r *table.Reply) { reply(response(r)) },
		)
	}
	return refused(s.put(item{
		answer: func(r *table.Reply) { reply(response(r)) },
		after:  func(l *leadership) { replyIfError(l.watch(id, ask, reply), reply) },
	}))
}

func (l *leadership) watch(id game.TableID, ask *linkpb.Watch, reply func(*linkpb.Response)) error {
	sh := l.shows[id]
	if sh == nil {
		if len(l.shows) >= maxShows {
			return game.Errorf(wirepb.Code_BUSY, "%d tables are watched here", len(l.shows))
		}
		l.s.mu.Lock()
		t := l.s.state.Table(id)
		if t == nil {
			l.s.mu.Unlock()
			return game.Errorf(wirepb.Code_TABLE_GONE, "the table is over")
		}
		var made *table.Show
		err := l.s.inspectLocked(t, func() (err error) {
			if made, err = table.NewShow(t); err == nil {
				t.Watch() // so that a match stays decoded
			}
			return err
		})
		l.s.mu.Unlock()
		if err != nil {
			return err
		}
		sh = &show{show: made, table: t, delay: cmp.Or(t.Delay(), l.s.cfg.WatchDelay)}
		l.shows[id] = sh
		l.s.signals.use(func(r *relay.Relay) { r.Watch(id) })
		l.after(0, func() { l.playOn(id, sh) })
	}
	sh.asked = l.now()
	sh.asks = append(sh.asks, watchAsk{ask, l.now() + uint64(watchAnswer/time.Millisecond), reply})
	return nil
}

// playOn fetches the table's recordings and has a worker replay the part that is older than the delay. It reschedules itself until
// the show has had no request for unwatchedFor.
func (l *leadership) playOn(id game.TableID, sh *show) {
	now := l.now()
	if now-sh.asked > uint64(unwatchedFor/time.Millisecond) {
		l.endShow(id, sh, game.Errorf(wirepb.Code_UNAVAILABLE, "the table has no spectators"))
		return
	}
	l.s.mu.Lock()
	ended, open := sh.table.Watch()
	now -= l.behind(sh.table)
	sh.openHand, sh.signalsUntil = 0, l.s.cfg.Now().Sub(l.s.started)-sh.delay
	if sh.table.Phase() == tablepb.Phase_PLAYING {
		_, sh.openHand = sh.table.Opened()
	}
	var last *wirepb.TableView
	err := l.s.inspectLocked(sh.table, func() error {
		if sh.table.Phase() >= tablepb.Phase_ENDED {
			last = sh.table.PublicView()
		}
		return nil
	})
	l.s.mu.Unlock()
	if err != nil {
		l.endShow(id, sh, err)
		return
	}
	err = l.pooled(func() {
		err := panics.Try(func() error {
			sh.show.Hear(ended, open)
			err := sh.show.Play(now - min(now, uint64(sh.delay/time.Millisecond)))
			if last != nil && err == nil {
				sh.show.End(last)
			}
			return err
		})
		l.Post(func() {
			if err != nil {
				l.s.cfg.Logger.Error("cannot show a table to spectators", "table", id.String(), "error", err)
				l.endShow(id, sh, game.Errorf(wirepb.Code_INTERNAL, "the table cannot be shown"))
				return
			}
			l.tellWatchers(id, sh)
			l.after(showEvery, func() { l.playOn(id, sh) })
		})
	})
	if err != nil {
		l.after(poolRetry, func() { l.playOn(id, sh) })
	}
}

// tellWatchers answers the long polls that have new items or messages, or have timed out.
func (l *leadership) tellWatchers(id game.TableID, sh *show) {
	lines, chat := l.s.readSpectatorChat(id, sh.table)
	release := l.s.releaseSignals(id, sh)
	waiting := sh.asks[:0]
	for _, a := range sh.asks {
		m := sh.show.After(a.ask.GetHand(), a.ask.GetFrom())
		m.Said = slices.DeleteFunc(slices.Clone(lines), func(line *wirepb.ChatLine) bool { return line.Number <= a.ask.GetSaid() })
		var signals []*wirepb.Signal
		l.s.signals.use(func(r *relay.Relay) { signals = r.Released(id, a.ask.GetRelease()) })
		if len(m.Items) == 0 && len(m.Said) == 0 && len(signals) == 0 && !m.Over && l.now() < a.until {
			waiting = append(waiting, a)
			continue
		}
		m.Table = uint64(id)
		m = link.ThinWatched(m, sh.show.After(m.Hand, 0).Items)
		m.Signals = signals
		payload, err := proto.Marshal(&linkpb.WatchAnswer{Watched: m, DelayMs: uint32(sh.delay / time.Millisecond), Chat: chat, Release: release})
		if err != nil {
			replyIfError(err, a.reply)
			continue
		}
		a.reply(&linkpb.Response{Payload: payload})
	}
	clear(sh.asks[len(waiting):])
	sh.asks = waiting
}

func (l *leadership) endShow(id game.TableID, sh *show, why error) {
	for _, a := range sh.asks {
		replyIfError(why, a.reply)
	}
	sh.asks = nil
	delete(l.shows, id)
	l.s.signals.use(func(r *relay.Relay) { r.Unwatch(id) })
	l.s.mu.Lock()
	sh.table.Unwatch()
	l.s.rest(id)
	l.s.mu.Unlock()
}

// endShows ends all shows when the leadership ends. Gateways then ask the next leader.
func (l *leadership) endShows() {
	for id, sh := range l.shows {
		l.endShow(id, sh, refused(wirepb.Code_NOT_LEADER))
	}
}
