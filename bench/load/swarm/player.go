package swarm

import (
	"cmp"
	"context"
	"errors"
	"math"
	"math/rand/v2"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/bench/audit"
	"teahouse/bench/harness/outage"
	"teahouse/pkg/base/rawio"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/client"
	"teahouse/pkg/client/engine"
	"teahouse/pkg/game"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// program names the swarm's clients to the gateway.
const program = "teahouse-bench"

// player is a simulated client that logs in as a guest.
type player struct {
	s      *Swarm
	index  int
	rand   *rand.Rand // owned by run
	lane   *lane
	phone  *phone         // nil = the player drops no connection
	client *client.Client // nil while the player is logged out
	id     game.PlayerID

	newest  atomic.Pointer[client.Client] // the current client, for the auditors; closed while the player has vanished
	gateway atomic.Pointer[string]        // name of the gateway that it is connected to
	absent  atomic.Bool                   // the player has never logged in
	lost    atomic.Bool                   // the player has lost a connection at least once
	closing atomic.Bool                   // the player is disconnecting on purpose; see hangUp
	seat    atomic.Pointer[seat]          // records the pushes of the current table; nil = at no table
	moving  atomic.Uint64                 // table of the unanswered move, or 0
	movedAt atomic.Int64                  // when that move was sent, in nanoseconds since Swarm.made

	signalledAt atomic.Int64 // when the player last sent a signal, like movedAt; 0 = never
	connections atomic.Int64 // how many it has logged in on
	leaderless  atomic.Bool  // the gateway has said that the player's table has no leader
	introduced  bool         // the player script has the player's seed; owned by run

	phaseEnd atomic.Int64 // end of the timed phase at the player's table, in nanoseconds since Swarm.made; a past time = none
	account  account
	past     past
	watch    watch
	comeback comeback
	parking  parking
	sitting  *sitting // nil between rounds; owned by run
	refusals int      // refusals in a row; owned by run
	cut      *sitting // the sitting that the wind-down's time limit interrupted; owned by run, and then by Run

	// owned by run, and then by Run
	seating    seating
	readySince time.Time    // start of the wait for a hand at an open table; zero = not waiting
	earlier    client.Stats // statistics of the clients that the player has closed
}

// seat records a player's time at one table.
type seat struct {
	table   game.TableID
	heard   *heard // nil at an open table, whose players do not receive the same events
	mahjong bool   // immutable

	shed atomic.Bool // the player must give up the round; see Swarm.Shed

	mu      sync.Mutex
	heardAt time.Time // time of the latest push
	tiles   tiles
	attach  uint64 // id of the last table.attach
	audit.Seat
}

// id returns the seat's table, or 0 once the player has left it.
func (s *seat) id() game.TableID {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.table
}

// note records a push. It returns false if the push is for another table.
func (s *seat) note(p *wirepb.Push, now time.Time) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case p.Table != uint64(s.table):
		return false
	case p.Kind == wirepb.Push_EVENT:
		s.Stream.Event(p.Number, p.Payload, now)
		s.Stream.Pack()
	case p.Kind == wirepb.Push_SNAPSHOT:
		s.Stream.Snapshot(p.Number, p.Payload)
	}
	s.heardAt = now
	return true
}

// replied notes the reply to an attach.
func (s *seat) replied(r *wirepb.Reply) {
	s.mu.Lock()
	defer s.mu.Unlock()
	attached := r.Code == wirepb.Code_OK || r.Code == wirepb.Code_RESUME_INVALID
	if attached && r.Id == s.attach {
		s.Stream.Attached()
	}
}

func newPlayer(s *Swarm, index int) *player {
	return &player{s: s, index: index, rand: rand.New(rand.NewPCG(s.cfg.Seed, uint64(index)))}
}

func (p *player) gatewayName() string {
	if name := p.gateway.Load(); name != nil {
		return *name
	}
	return ""
}

// dialer returns the dial function for one player.
func (s *Swarm) dialer() dialFunc {
	if s.cfg.Dial != nil {
		return s.cfg.Dial
	}
	dial := s.cfg.From.Dialer()
	return func(ctx context.Context, addr string) (net.Conn, error) {
		conn, err := dial(ctx, addr)
		return rawio.Conn(conn), err
	}
}

// viewed returns the named game if players keep its whole view, or else nil.
func (p *player) viewed(name string) game.Game {
	if name == tablegame.Name && !p.lane.churns() {
		return nil // seat.tiles tracks the player's tiles instead
	}
	if p.s.scripted(p.lane) {
		return nil // the actor tracks the view instead
	}
	return p.s.games(name)
}

// consume reports whether it has handled a push without waking the player, as it does for most mahjong events. player.received
// still records them for the audit.
func (p *player) consume(at int, push *wirepb.Push) bool {
	s := p.seat.Load()
	if s == nil || !s.mahjong {
		return false
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.tiles.follow(at, push) && p.s.cfg.Proof == nil
}

// connect gives the player a new client. Without a token it logs in as a new guest.
func (p *player) connect(ctx context.Context, token string) error {
	name := store.LoadTestName(p.s.run, p.index+1)
	if p.s.cfg.Ranked {
		name = ""
	}
	c, err := client.Dial(ctx, client.Config{
		OpenTables: true, Signals: p.s.script != nil, Token: token,
		Addr: p.s.addr, Name: name, Program: program, Games: p.viewed, Logger: p.s.cfg.Logger, Dial: p.phone.wrap(p.s.dialer()),
		Hooks: client.Hooks{
			Received: p.received, Sent: p.sent, Noticed: p.noticed, Consume: p.consume, Receivable: p.parking.wake,
			Resumed: p.connected, Departed: p.connected, SignalsDropped: p.s.signals.dropped,
			MoveAnswered: func(_ game.TableID, _ uint64, code wirepb.Code, took time.Duration) {
				if code == wirepb.Code_OK {
					if p.moving.Load() == 0 { // such as a resignation or a switch to auto-play, which is no play
						return
					}
					p.lane.played.Store(true)
				}
				p.s.meter.move(p.index, code, took)
				if code == wirepb.Code_OK && len(p.s.lanes) > 1 && closed(p.s.playing) {
					p.s.meter.moveIn(p.lane, took)
				}
				p.s.pacer.observe(took)
				if f := p.s.cfg.Answered; f != nil {
					f(took, p.lost.Load())
				}
			},
			Disconnected: p.disconnected,
		},
	})
	if err != nil {
		return err
	}
	p.client = c
	p.newest.Store(c)
	p.connected()
	return nil
}

func (p *player) noticed(n *wirepb.Notice) {
	p.s.meter.noticed(n)
	if waiting := n.GetWaiting(); waiting != nil {
		p.leaderless.Store(!waiting.Over)
	}
}

func (p *player) connected() {
	p.connections.Add(1)
	if p.phone.online() {
		p.s.meter.resumed.Add(1)
	}
}

func (p *player) disconnected(why error) {
	dropped := p.phone.offline()
	if p.closing.Load() || p.s.deaf.Load() {
		return
	}
	p.lost.Store(true)
	if dropped {
		p.s.meter.dropped.Add(1)
	} else {
		p.s.meter.lost(why)
	}
	now := time.Now()
	p.watch.do(func(k *outage.Keeper) { k.Lost(now) })
	p.comeback.lost(now, p.seat.Load() != nil, dropped)
}

// received sees every message, before the client acts on it.
func (p *player) received(e *wirepb.Envelope) {
	if p.s.deaf.Load() {
		return // the run is over
	}
	if e.GetSignal() != nil || e.GetPong() != nil && e.GetPong().Nonce == engine.ProbeNonce {
		return // see sent
	}
	now := time.Now()
	if e.GetPush() == nil {
		p.watch.do(func(k *outage.Keeper) { k.Received(e, now) })
		if p.comeback.received(e, now) {
			p.comeback.end(&p.s.meter, now)
		}
	}
	if limited := e.GetReply().GetCode() == wirepb.Code_TOO_OFTEN || e.GetBye().GetCode() == wirepb.Code_TOO_OFTEN; limited && p.s.meter.limited.Add(1) == 1 {
		p.s.cfg.Logger.Warn("the gateway's rate limits are slowing the swarm; add this machine's address to the gateway's --trust")
	}
	switch b := e.Body.(type) {
	case *wirepb.Envelope_Push:
		if b.Push.Kind == wirepb.Push_SNAPSHOT {
			p.s.meter.snapshots.Add(1)
		}
		if b.Push.Kind == wirepb.Push_NOTICE {
			p.notice(b.Push)
		} else if s := p.seat.Load(); s != nil && s.note(b.Push, now) {
			p.leaderless.Store(false)
			if since, late := s.heard.push(p.s, p.id, b.Push, now); late {
				p.watch.do(func(k *outage.Keeper) { k.Late(since, now) })
			}
		} else {
			p.s.book.stray("player %d: received %v for table %v without a seat there", p.id, b.Push.Kind, game.TableID(b.Push.Table))
		}
	case *wirepb.Envelope_Reply:
		if s := p.seat.Load(); s != nil {
			s.replied(b.Reply)
		}
	case *wirepb.Envelope_Welcome:
		name, _, _ := strings.Cut(b.Welcome.Gateway, "/") // the part after the slash names the gateway's process
		p.gateway.Store(&name)
	}
}

// sent sees every message on its way to the gateway.
func (p *player) sent(e *wirepb.Envelope) {
	if e.GetSignal() != nil || e.GetPing() != nil && e.GetPing().Nonce == engine.ProbeNonce {
		return // the actor measures signals. Their probes may follow on a lost connection, and would seem to wait forever
	}
	now, call := time.Now(), e.GetCall()
	if strings.HasPrefix(call.GetMethod(), "archive.") {
		return // a slow download for the audit must not count as an outage of the player
	}
	p.watch.do(func(k *outage.Keeper) { k.Sent(e, now) })
	p.comeback.sent(e, now)
	if call.GetMethod() != "table.attach" {
		return
	}
	m := &wirepb.AttachRequest{}
	if s := p.seat.Load(); s != nil && proto.Unmarshal(call.Payload, m) == nil {
		s.mu.Lock()
		defer s.mu.Unlock()
		if call.Table == uint64(s.table) {
			s.attach = call.Id
			s.Stream.Again(m.LastEvent)
		}
	}
}

// over reports whether steady play has ended.
func (s *Swarm) over() bool { return closed(s.ended) }

func closed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

// run plays rounds until steady play ends or the player is surplus, and finishes the last one unless ctx ends first. It stops waiting
// in the queue when queueing ends. It returns false if the player has parked (released its goroutine until the next event), and is
// then called again.
func (p *player) run(ctx, queueing context.Context) (ended bool) {
	for {
		if p.sitting == nil && !p.s.over() && p.s.crew.dismiss(p) {
			return true
		}
		err := p.round(ctx, queueing)
		switch {
		case err == errParked:
			return false
		case ctx.Err() != nil:
			return true
		case err == nil:
			p.refusals = 0
		default:
			p.s.meter.failed(err)
			if p.client == nil || closed(p.client.Done()) { // the client has stopped for good, for example because it was superseded
				p.s.turnout.quit.Add(1)
				return true
			}
			retry.Sleep(ctx, p.backOff())
		}
		if p.s.over() {
			return true
		}
	}
}

// round queues and plays one round, or continues the one in which the player parked.
func (p *player) round(ctx, queueing context.Context) error {
	if p.sitting == nil {
		if p.s.book.full() {
			p.s.warnBacklog.Do(func() {
				p.s.cfg.Logger.Warn("the audit is behind; players pause between rounds, which lowers the load")
			})
			p.s.turnout.paused.Add(1)
			retry.Sleep(ctx, retryPause)
			p.s.turnout.paused.Add(-1)
			return nil
		}
		p.beginWait()
		id, err := p.queue(ctx, queueing)
		if err != nil || id == 0 {
			return err
		}
		if err := p.sit(id).attach(ctx); err != nil {
			return p.stand(ctx, err)
		}
	}
	err := p.sitting.proceed(ctx)
	switch err {
	case errParked:
		return err
	case errVanishing:
		return p.vanish(ctx, queueing)
	}
	return p.stand(ctx, err)
}

// retryPause is the least pause after a refusal.
const retryPause = 100 * time.Millisecond

// backOff returns a random pause that doubles with each refusal in a row, up to 3.2 s, so that refused players do not return together.
func (p *player) backOff() time.Duration {
	least := retryPause << min(p.refusals, 4)
	p.refusals++
	return least + time.Duration(p.rand.Int64N(int64(least)))
}

// queue waits for a table; it returns 0 if the play was over first, or the player was recalled.
func (p *player) queue(ctx, queueing context.Context) (game.TableID, error) {
	if p.s.over() {
		return 0, nil
	}
	p.seating.begin()
	queueing, done := p.s.crew.inLine(queueing, p.lane)
	defer done()
	ticket, err := p.client.Join(ctx, &wirepb.JoinRequest{Queue: p.lane.queue.GetName(), Mode: p.lane.mode.GetName(), Hands: p.lane.hands})
	if err != nil {
		if game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_AT_TABLE {
			p.s.meter.failed(err)
			return p.boundTo(p.client.Table()), nil // return to the player's table
		}
		return 0, err
	}
	id, err := p.client.WaitMatched(queueing)
	if err == nil {
		return p.found(id), nil
	}
	if ctx.Err() != nil || !errors.Is(err, context.Canceled) {
		return 0, err
	}
	switch err := p.client.Cancel(ctx, ticket); game.CodeOf(err, wirepb.Code_OK) {
	case wirepb.Code_AT_TABLE:
		return p.boundTo(p.client.Table()), nil // matched after all: play it out
	case wirepb.Code_NO_TICKET:
		return 0, nil
	default:
		return 0, err
	}
}

// sit starts to record what a table pushes.
func (p *player) sit(id game.TableID) *sitting {
	seat := &seat{table: id, heardAt: time.Now(), Seat: audit.Seat{Player: p.id, Out: p.out}}
	if !p.lane.churns() {
		seat.heard, seat.mahjong = p.s.hearing.at(id), p.lane.mode.GetGame() == tablegame.Name
	}
	p.seat.Store(seat)
	p.sitting = &sitting{player: p, seat: seat}
	return p.sitting
}

// out returns for how long between from and to the player could not act, because of a cluster outage or lag in the load generator.
func (p *player) out(from, to time.Time) time.Duration {
	return p.s.lag.out(from, to, p.watch.out)
}

// stand ends the player's time at a table, and returns err. It passes the seat's record to the audit, unless ctx has interrupted the
// round: the seat then keeps recording pushes until cutOff is called.
func (p *player) stand(ctx context.Context, err error) error {
	s := p.sitting
	p.sitting = nil
	if err == nil || ctx.Err() == nil {
		s.rise()
		return err
	}
	s.seat.mu.Lock()
	defer s.seat.mu.Unlock()
	s.seat.Cut = time.Now() // the player answers no prompt from now on
	s.ending = max(s.ending, s.interruptedLocked(s.seat.Cut))
	p.cut = s
	return err
}

// cutOff passes the player's last seat record to the audit, if the wind-down's time limit interrupted that round.
func (p *player) cutOff() {
	if p.cut != nil {
		p.cut.rise()
	}
}

// rise passes the seat's record to the audit.
func (s *sitting) rise() {
	p, seat := s.player, s.seat
	p.seat.Store(nil)
	p.leaderless.Store(false)
	p.comeback.end(&p.s.meter, time.Now())
	seat.mu.Lock()
	defer seat.mu.Unlock()
	id := seat.table
	seat.table = 0 // a goroutine that still holds the seat records no more pushes
	for _, m := range seat.Moves {
		if m.Number != 0 {
			p.s.cfg.Acknowledged(id, p.id, m)
		}
	}
	record := new(seat.Seat) // a copy, so that the audit does not keep the rest of the seat in memory
	if p.lane.churns() {
		p.s.book.stayed(id, record, s.release)
		return
	}
	p.s.hearing.left(id, p.id)
	p.s.book.left(id, record, s.companions, s.ending)
}

// thinkTime draws a think time of at most half of a prompt's limit; 0 = it has none.
func (p *player) thinkTime(limit time.Duration) time.Duration {
	return min(cmp.Or(limit, math.MaxInt64)/2, time.Duration(p.rand.ExpFloat64()*float64(p.s.cfg.Pace)))
}

// think waits for a think time, or for the move's turn in an open loop, which it returns as due. The wind-down may end the wait
// early. It waits for at most half of the prompt's limit (0 = none), because the audit reports a prompt that times out.
func (p *player) think(ctx context.Context, limit time.Duration) (due time.Time) {
	if limit == 0 {
		limit = math.MaxInt64
	}
	d := limit / 2
	switch {
	case p.s.rate == nil && p.s.cfg.Pace == 0:
		return due
	case p.s.rate == nil:
		d = p.thinkTime(limit)
	case !p.s.over(): // the schedule applies until steady play ends; in the wind-down, the pacer sets the rate
		if turn := p.s.rate.Take(time.Now()); time.Until(turn) <= d {
			d, due = time.Until(turn), turn
		} else {
			p.s.meter.early.Add(1)
		}
	}
	if !p.s.pacer.wait(ctx, d) || p.s.over() {
		return time.Time{}
	}
	return due
}
